// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"slices"
	"strings"
)

// ChangesOnly reports whether the lines of a diff, each after "-" or "+", do nothing but give the places an image's version. They may also
// pin its digest. Lines do not show where they are, so check the places with IsSetTo too.
func ChangesOnly(lines []string, places []Place, image Image) bool {
	normalize := func(changed []string) []string {
		var normalized []string
		for _, line := range changed {
			line = strings.TrimRight(line, "\r")
			if image.Digest != "" {
				line = strings.ReplaceAll(line, "@"+image.Digest, "")
			}
			normalized = append(normalized, line)
		}
		slices.Sort(normalized)
		return normalized
	}
	return len(lines) > 0 && slices.Equal(normalize(lines), normalize(listChangedLines(places, image)))
}

// listChangedLines returns the lines that Candor itself would remove and add for an image's version.
func listChangedLines(places []Place, image Image) []string {
	places = slices.Clone(places)
	originals := map[string][]byte{}
	for i, p := range places {
		places[i].replacement, _ = newSubstitution(p.Image, image).apply(p.word)
		originals[p.File] = p.content
	}

	var changed []string
	for file, content := range applyPlaces(places) {
		edited := strings.Split(string(content), "\n")
		for i, line := range strings.Split(string(originals[file]), "\n") {
			if line != edited[i] {
				changed = append(changed, "-"+line, "+"+edited[i])
			}
		}
	}
	return changed
}
