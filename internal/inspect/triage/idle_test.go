// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings/coverage"
)

func newCronJob(name, image string, isSuspended bool) *unstructured.Unstructured {
	pod := map[string]any{
		"metadata": map[string]any{"labels": map[string]any{"team": "green"}},
		"spec":     map[string]any{"containers": []any{map[string]any{"name": "app", "image": image}}},
	}
	o := &unstructured.Unstructured{Object: map[string]any{"kind": "CronJob", "spec": map[string]any{
		"suspend": isSuspended, "jobTemplate": map[string]any{"spec": map[string]any{"template": pod}},
	}}}
	o.SetNamespace("team-a")
	o.SetName(name)
	return o
}

func TestWhatWillRunNeedsAReport(t *testing.T) {
	const idle = "The workload is idle"
	nightly, report := newCronJob("nightly", "nginx:1.27", false), newReport("CronJob", "nightly")
	paused, oldRevision := newRevision("Deployment", "web", "", 0), newRevision("ReplicaSet", "web-1", "Deployment/web", 0)
	onFedora := newReport("ReplicaSet", "web-1")
	onFedora.Object["report"].(map[string]any)["os"] = map[string]any{"family": "fedora"}
	for name, test := range map[string]struct {
		resources []any
		cause     coverage.Cause
		warning   string
	}{
		"a CronJob":                      {[]any{nightly}, coverage.NeverScanned, coverage.NeverScanned.Describe()},
		"a scanned CronJob":              {[]any{nightly, report}, "", ""},
		"a CronJob with a new tag":       {[]any{newCronJob("nightly", "nginx:2", false), report}, coverage.NeverScanned, "no vulnerability report"},
		"a CronJob with a new digest":    {[]any{newCronJob("nightly", "nginx:1.27@sha256:fe", false), report}, coverage.NeverScanned, "no vulnerability report"},
		"a suspended CronJob":            {[]any{newCronJob("nightly", "nginx:1.27", true)}, "", idle},
		"the same with an old report":    {[]any{newCronJob("nightly", "nginx:2", true), report}, "", "about another image"},
		"the same with a current report": {[]any{newCronJob("nightly", "nginx:1.27", true), report}, "", ""},
		"a Deployment without replicas":  {[]any{paused, oldRevision}, "", idle},
		"the same with a report":         {[]any{paused, oldRevision, newReport("ReplicaSet", "web-1")}, "", ""},
		"the same on Fedora":             {[]any{paused, oldRevision, onFedora}, "", coverage.UnsupportedOS.Describe()},
		"a StatefulSet without pods":     {[]any{newRevision("StatefulSet", "db", "", 0)}, "", idle},
		"a Rollout without replicas":     {[]any{newRevision("ReplicaSet", "canary-1", "Rollout/canary", 0)}, "", idle},
		"a finished Job":                 {[]any{newRevision("Job", "migrate", "", 0)}, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var cause coverage.Cause
			for _, c := range readBasis(t, test.resources...).Unscanned() {
				cause += c.Cause
			}
			g.Expect(cause).To(Equal(test.cause))
			if _, warnings := search(t, xz, test.resources...); test.warning == "" {
				g.Expect(warnings).To(BeEmpty())
			} else {
				g.Expect(warnings).To(ConsistOf(ContainSubstring(test.warning)))
			}
		})
	}
}
