// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAnExistingKustomizationLosesNothing(t *testing.T) {
	const added = "- pipelines/logs.yaml\n"
	const own = "# Team A\nresources:\n- ../base # shared\n"
	const complete = "resources:\r\n\r\n    - ./pipelines/logs.yaml\r\n"

	for name, test := range map[string]struct{ stored, want, refusal string }{
		"an earlier export":        {stored: "resources:\n- pipelines/old.yaml\n", want: "resources:\n- pipelines/old.yaml\n" + added},
		"a repository's own":       {stored: own + "patches:\n- path: a.yaml\n", want: own + added + "patches:\n- path: a.yaml\n"},
		"nothing is missing":       {stored: complete, want: complete},
		"an empty list":            {stored: "resources: []\n", want: "resources:\n" + added},
		"a field without a value":  {stored: "resources:\n", want: "resources:\n" + added},
		"no list":                  {stored: "kind: Kustomization\n", want: "kind: Kustomization\nresources:\n" + added},
		"a namespace":              {stored: "namespace: a\n", refusal: "namespace"},
		"a text instead of a list": {stored: "resources: a\n", refusal: "not a list"},
		"an empty file":            {refusal: "not a Kustomization"},
		"invalid YAML":             {stored: "resources: [", refusal: "correct the file"},
	} {
		t.Run(name, func(t *testing.T) {
			extended, paths, err := exportAll(t, options, newCopy(newLive("logs", "x { }"))).ExtendKustomization([]byte(test.stored))
			if test.refusal != "" {
				NewWithT(t).Expect(err).To(MatchError(ContainSubstring(test.refusal)))
			} else {
				NewWithT(t).Expect(string(extended), err).To(Equal(test.want))
				namesFiles := len(paths) > 0
				NewWithT(t).Expect(namesFiles).To(Equal(test.want != test.stored))
			}
		})
	}
}
