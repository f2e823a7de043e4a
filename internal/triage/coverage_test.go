// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings/coverage"
)

func scannedAt(report *unstructured.Unstructured, t time.Time) *unstructured.Unstructured {
	report.Object["report"].(map[string]any)["updateTimestamp"] = t.Format(time.RFC3339)
	return report
}

func withSidecar(pod *corev1.Pod) *corev1.Pod {
	pod.Spec.InitContainers = []corev1.Container{{Name: "proxy", Image: "mesh:2"}}
	return pod
}

func TestEachUncoveredContainerHasACause(t *testing.T) {
	fresh := func(kind, name string, ids ...string) any {
		return scannedAt(newReport(kind, name, ids...), noon.Add(-coverage.MaxAge))
	}
	db, finished, invalid := newPod("db-0", "StatefulSet/db", "a"), newPod("job", "", "a"), newReport("StatefulSet", "db")
	finished.Status.Phase, invalid.Object["report"] = corev1.PodSucceeded, "invalid"
	rs := func(name string) any { return newRevision("ReplicaSet", name, "Deployment/web", 1) }
	for name, test := range map[string]struct {
		resources []any
		want      string
	}{
		"a clean report":       {[]any{db, fresh("StatefulSet", "db")}, "db/app:"},
		"a pod that ended":     {[]any{finished}, ""},
		"no report":            {[]any{db, newPod("db-1", "StatefulSet/db", "a")}, "db/app:NeverScanned"},
		"an old report":        {[]any{db, scannedAt(newReport("StatefulSet", "db"), noon.Add(-coverage.MaxAge-time.Second))}, "db/app:ReportOutdated"},
		"an invalid report":    {[]any{db, invalid}, "db/app:ReportInvalid"},
		"a partial report":     {[]any{db, fresh("StatefulSet", "db", "", xz)}, "db/app:ReportInvalid"},
		"one pod that differs": {[]any{newPod("db-1", "StatefulSet/db", "b"), db, fresh("StatefulSet", "db")}, "db/app:OtherImageRunning"},
		"a pod without owner":  {[]any{newPod("debug", "", "a"), fresh("Pod", "debug")}, "debug/app:"},
		"an injected container": {
			[]any{rs("web-1"), withSidecar(newPod("web-1-a", "ReplicaSet/web-1", "a")), fresh("ReplicaSet", "web-1")},
			"web/app: web/proxy:InjectedContainer",
		},
		"a new revision with a new image": {
			[]any{rs("web-1"), rs("web-2"), newPod("web-2-a", "ReplicaSet/web-2", "b"), fresh("ReplicaSet", "web-1")}, "web/app:NeverScanned",
		},
		"a new revision with the same image": {
			[]any{rs("web-1"), rs("web-2"), newPod("web-2-a", "ReplicaSet/web-2", "a"), fresh("ReplicaSet", "web-1")}, "web/app:",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, s := NewWithT(t), NewSearch("")
			fill(s, test.resources)
			checker := coverage.Checker{Cluster: s.inventory, Types: SearchedReportTypes()[:1], Now: noon}
			for _, resource := range test.resources {
				if pod, isPod := resource.(*corev1.Pod); isPod {
					g.Expect(checker.Add(t.Context(), []corev1.Pod{*pod})).To(Succeed())
				}
			}
			var results []string
			for _, c := range checker.Containers() {
				results = append(results, fmt.Sprintf("%s/%s:%s", c.Name, c.Container, c.Cause))
			}
			g.Expect(strings.Join(results, " ")).To(Equal(test.want))
		})
	}
}
