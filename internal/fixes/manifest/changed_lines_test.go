// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestADiffChangesOnlyTheVersionIfItHasNoOtherLineOrWord(t *testing.T) {
	running := Image{Tag: "1.0.0"}
	set := Image{Tag: "1.2.0", Digest: "sha256:" + strings.Repeat("a", 64)}
	content := "replicas: 1\r\napp: {image: web:1.0.0, root: false}\r\n"
	places := findPlaces("values.yaml", []byte(content), newSubstitution(running, Image{Tag: "1.0.5"}))
	places[0].Image = running

	const removed, added = "-app: {image: web:1.0.0, root: false}", "+app: {image: web:1.2.0, root: false}"
	for name, test := range map[string]struct {
		lines []string
		want  bool
	}{
		"the version":                {[]string{removed, added}, true},
		"the version and its digest": {[]string{removed, strings.Replace(added, ",", "@"+set.Digest+",", 1)}, true},
		"another digest":             {[]string{removed, strings.Replace(added, ",", "@"+UnknownDigest+",", 1)}, false},
		"another value in the line":  {[]string{removed, strings.Replace(added, "false", "true", 1)}, false},
		"an added line":              {[]string{removed, added, "+hostPID: true"}, false},
		"a removed line":             {[]string{"-replicas: 1", removed, added}, false},
		"the same line elsewhere":    {[]string{removed, added, removed, added}, false},
		"unknown lines":              {nil, false},
	} {
		NewWithT(t).Expect(ChangesOnly(test.lines, places, set)).To(Equal(test.want), name)
	}
}
