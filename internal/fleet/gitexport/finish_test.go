// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"cmp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

const (
	pipelineHead  = "apiVersion: fleetmanagement.grafana.com/v1alpha1\nkind: Pipeline\n"
	collectorHead = "apiVersion: fleetmanagement.grafana.com/v1alpha1\nkind: Collector\n"
)

func TestFinishChangesOnlyItsOwnLines(t *testing.T) {
	for name, test := range map[string]struct{ before, after string }{
		"a Pipeline with edits": {
			pipelineHead + `metadata:
  annotations:
    fleetmanagement.grafana.com/exported-version: 2030-01-02T15:04:05Z/a7
spec:
    # from Terraform
    source:
        type: Terraform
        namespace: default
    contents: |
        deletionPolicy: Orphan
`, pipelineHead + `metadata:
  annotations:
spec:
    # from Terraform
    deletionPolicy: Delete
    source: {type: Unspecified}
    contents: |
        deletionPolicy: Orphan
`,
		},
		"a source that is the last field": {
			pipelineHead + "spec:\n  contents: x\n  source: {type: Git, namespace: a}\n",
			pipelineHead + "spec:\n  deletionPolicy: Delete\n  source: {type: Unspecified}\n  contents: x\n",
		},
		"several documents": {
			collectorHead + "spec:\n  conflictPolicy: Fail\n  id: a\n---\n" + collectorHead + "spec:\n  conflictPolicy: Skip\n  id: b\n---\n",
			collectorHead + "spec:\n  releasePolicy: Remove\n  id: a\n---\n" + collectorHead + "spec:\n  conflictPolicy: Skip\n  releasePolicy: Remove\n  id: b\n---\n",
		},
		"a deletion policy": {before: pipelineHead + "spec:\n  deletionPolicy: Orphan\n  contents: x\n"},
		"a release policy":  {before: collectorHead + "spec:\n  conflictPolicy: Fail\n  releasePolicy: Restore\n"},
		"another Pipeline":  {before: "apiVersion: tekton.dev/v1\nkind: Pipeline\nspec:\n  tasks: []\n"},
		"only a comment":    {before: "# moved\n"},
	} {
		for _, ending := range []string{"\n", "\r\n"} {
			g := NewWithT(t)
			before, after := strings.ReplaceAll(test.before, "\n", ending), strings.ReplaceAll(cmp.Or(test.after, test.before), "\n", ending)
			for _, text := range []string{before, after} {
				finished, err := Finish([]byte(text))
				g.Expect(string(finished), err).To(Equal(after), name)
			}
		}
	}
}

func TestFinishRefusesAFileThatItWouldDamage(t *testing.T) {
	for text, keyword := range map[string]string{
		collectorHead + "spec: {id: a, conflictPolicy: Fail}\n":                  "line by line",
		pipelineHead + "spec:\n  name: 'a\u2028\u2028\u2028 b'\n  contents: x\n": "line by line",
		pipelineHead + "spec:\n\tcontents: x\n":                                  "line 4",
	} {
		_, err := Finish([]byte(text))
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(keyword)), text)
	}
}

func TestOnlyAnotherToolIsAClearedSource(t *testing.T) {
	text := pipelineHead + "spec: {source: {type: Terraform}}\n---\n" + pipelineHead + "spec: {source: {type: Unspecified}}\n---\n" +
		"apiVersion: tekton.dev/v1\nkind: Pipeline\nspec: {source: {type: Git}}\n---\n"
	NewWithT(t).Expect(ListClearedSources([]byte(text))).To(ConsistOf(BeEquivalentTo("Terraform")))
}
