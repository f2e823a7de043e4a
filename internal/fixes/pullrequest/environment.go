// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// Environment returns the end of a title, such as " in apps/prod (east)". Different files mean different pull requests, so the edited
// file tells environments apart. root and siblings list the repository's root and the file's directory. cluster can be empty.
func Environment(found manifest.Result, root, siblings []render.Entry, cluster string) string {
	var text string
	file := found.Places[0].File
	if location := locate(file); location != "." && !isOnlyEnvironment(found.Places[0], root, siblings) {
		segments := strings.Split(location, "/")
		for i := range segments {
			segments[i] = plain(segments[i])
		}
		text = " in " + strings.Join(segments, "/")
		if others := len(found.Edits) - 1; others > 0 {
			text += " and " + findings.FormatCount(others, "other file")
		}
	}
	isNamed := slices.Contains(strings.Split(file, "/"), cluster)
	if cluster != "" && !isNamed && !found.IsShared {
		text += " (" + plain(cluster) + ")"
	}
	return text
}

// ChangesOtherEnvironments reports whether other environments can use a file of the edit. o can be nil.
func ChangesOtherEnvironments(found manifest.Result, o *origin.Origin) bool {
	return explainSharing(found, o) != ""
}

// explainSharing returns the reason why other environments can use a file of the edit, or an empty string.
func explainSharing(found manifest.Result, o *origin.Origin) string {
	switch {
	case o != nil && o.SharedTemplate != "" && found.ChangesTemplate:
		return "this pull request edits the template of ApplicationSet " + code(o.SharedTemplate)
	case found.IsShared:
		return "this pull request edits a file outside the origin's own directory"
	case slices.ContainsFunc(found.Places, func(p manifest.Place) bool { return o.SharesThroughTemplate(p.File) }):
		return "ApplicationSet " + code(o.SharedTemplate) + " can use the edited file for other Applications"
	default:
		return ""
	}
}

// maxLine is the length of the longest line that commitlint's conventional rules allow in a commit message.
const maxLine = 100

// JoinTitle returns a title with a result of Environment. A squashed commit gets the title as its subject, so JoinTitle omits the first
// directories if that makes it fit into a line.
func JoinTitle(title, environment string) string {
	const in, omitted = " in ", ".../"
	rest, hasPath := strings.CutPrefix(environment, in)
	for short := title + environment; hasPath; short = title + in + omitted + rest {
		if utf8.RuneCountInString(short) <= maxLine {
			return short
		}
		_, rest, hasPath = strings.Cut(rest, "/")
	}
	return title + environment
}

// locate omits a file's name if Kustomize or Helm prescribes it.
func locate(file string) string {
	switch stem(file) {
	case "kustomization", "values", "Chart":
		return path.Dir(file)
	default:
		return file
	}
}

// isOnlyEnvironment reports whether neither the directory nor the name of a file can stand for an environment.
func isOnlyEnvironment(p manifest.Place, root, siblings []render.Entry) bool {
	directories := 0
	for _, e := range root {
		if e.IsDir && !strings.HasPrefix(e.Name, ".") {
			directories++
		}
	}
	isFlat := directories <= 1 && strings.Count(p.File, "/") <= 1
	hasTellingName := len(siblings) > 1 && locate(p.File) == p.File && stem(p.File) != path.Base(p.Image.Repository)
	return isFlat && !hasTellingName
}

func stem(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }
