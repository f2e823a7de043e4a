// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestFlaggersFailureCountsOnlyIfItFollowsTheStartOfTheRollout(t *testing.T) {
	for name, c := range map[string]struct {
		failure time.Time
		want    string
	}{
		"an earlier change": {start.Add(-72 * time.Hour), "1.0.1 Starting;"},
		"this change":       {start.Add(time.Minute), "1.0.1 Failed Rejected;"},
	} {
		t.Run(name, func(t *testing.T) {
			g, u := NewWithT(t), newUpdate("staging", "Deployment")
			primary, canary := podSpec{oldTag, "ready", time.Hour}, podSpec{newTag, "ready", time.Second}
			Record(u, observeWorkload(g, u, start, newTag, "", primary, canary))

			o := observeWorkload(g, u, start.Add(2*time.Minute), newTag, "", primary, canary)
			promoted := map[string]any{"type": "Promoted", "status": "False", "lastTransitionTime": c.failure.Format(time.RFC3339)}
			o.SetCanary(&unstructured.Unstructured{Object: map[string]any{
				"status": map[string]any{"phase": "Failed", "lastTransitionTime": o.Time.Format(time.RFC3339), "conditions": []any{promoted}},
			}})
			Record(u, o)

			g.Expect(summarize(u)).To(Equal(c.want))
		})
	}
}

func TestAnAnalysisThatCouldNotRunBlamesNoVersion(t *testing.T) {
	for result, want := range map[string]string{
		"assessed Failed due to failed (2) > failureLimit (1)":                    "1.0.1 Failed Rejected;",
		"assessed Error due to consecutiveErrors (5) > consecutiveErrorLimit (4)": "1.0.1 Blocked Rejected;",
	} {
		t.Run(result, func(t *testing.T) {
			g, u := NewWithT(t), newUpdate("staging", "Rollout")
			stable := podSpec{oldTag, "ready", time.Hour}
			Record(u, observeWorkload(g, u, start, newTag, "", stable, podSpec{newTag, "ready", time.Minute}))

			o := observe(u, start.Add(waitTime))
			containers := []any{map[string]any{"name": "app", "image": "web:" + newTag}}
			aborted := map[string]any{"type": "Progressing", "reason": "RolloutAborted", "message": `Metric "errors" ` + result}
			g.Expect(o.SetWorkload(&unstructured.Unstructured{Object: map[string]any{
				"spec":   map[string]any{"replicas": int64(1), "template": map[string]any{"spec": map[string]any{"containers": containers}}},
				"status": map[string]any{"conditions": []any{aborted}},
			}})).To(Succeed())
			o.AddPod(stable.build(o.Time))
			Record(u, o)

			g.Expect(summarize(u)).To(Equal(want))
		})
	}
}
