// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAnotherEditMustSetTheScannedVersionInTheSamePlace(t *testing.T) {
	digest := func(letter string) string { return "sha256:" + strings.Repeat(letter, 64) }
	digests := strings.NewReplacer("OLD", digest("a"), "NEW", digest("b"), "OTHER", digest("c"))
	scanned := Image{Tag: "1.0.5", Digest: digest("b")}
	for base, edits := range map[string]map[string]bool{
		"a: web:1.0.0\nb: worker:1.0.0": {
			"a: web:1.0.5\nb: worker:1.0.0": true,
			"b: worker:2\na: 'web:1.0.5'":   true,
			"a: web:1.0.5@NEW":              true,
			"a: web:1.0.5@OTHER":            false,
			"a: web:1.0.0\nb: worker:1.0.5": false,
			"a: web:2.0.0\nb: web:1.0.5":    false,
			"a: web:2.0.0 # web:1.0.5":      false,
			"a: web:1.0.5-rc1":              false,
			"a: other/web:1.0.5":            false,
			"":                              false,
		},
		"a: web:1.0.0@OLD":                {"a: web:1.0.5@NEW": true, "a: web:1.0.5@OLD": false, "a: web:1.0.5": false},
		"tag: 1.0.0":                      {"tag: 1.0.5\ndigest: NEW": true, "tag: 1.0.5\ndigest: OTHER": false},
		"a: 1.0.0\nb: 1.0.0\nc: {{ .x }}": {"a: 1.0.5\nb: 1.0.0\nc: {{ .x }}": true, "a: 1.0.0\nb: 1.0.5\nc: {{ .x }}": false},
	} {
		running := Image{Tag: "1.0.0", Digest: digest("a")}
		place := findPlaces("a.yaml", []byte(digests.Replace(base)), newSubstitution(running, scanned))[0]
		place.Image = running
		for edit, want := range edits {
			NewWithT(t).Expect(place.IsSetTo([]byte(digests.Replace(edit)), scanned)).To(Equal(want), edit)
		}
	}
}
