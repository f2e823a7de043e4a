// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/builder"
)

func scannedAt(report *unstructured.Unstructured, t time.Time) *unstructured.Unstructured {
	report.Object["report"].(map[string]any)["updateTimestamp"] = t.Format(time.RFC3339)
	return report
}

func withSidecar(pod *corev1.Pod) *corev1.Pod {
	pod.Spec.InitContainers = []corev1.Container{{Name: "proxy", Image: "mesh:2"}}
	return pod
}

func withImage(pod *corev1.Pod, image string) *corev1.Pod {
	pod.Spec.Containers[0].Image = image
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
		"one pod that differs": {[]any{withImage(newPod("db-1", "StatefulSet/db", "b"), "nginx:1.26"), db, fresh("StatefulSet", "db")}, "db/app:OtherImageRunning"},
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
			g, s := NewWithT(t), NewSearch()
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

func TestTheBasisNamesWhatAnAnswerLacks(t *testing.T) {
	selecting := func(name string) policy.Set {
		return policy.Set{Namespaced: []candorv1alpha1.SignalPolicy{*builder.Policy("team-a", "default", []string{name})}}
	}
	behind := newFinding("web", "HIGH", scanned(-1, high("A")))
	tracked := []candorv1alpha1.Finding{newFinding("web", "HIGH", scanned(-1, high(xz)))}
	behind.Spec.Selection, behind.Spec.Source.Container = "min=HIGH", "app"
	isStopped := func(age time.Duration) bool {
		return IsManagerStopped([]coordinationv1.Lease{{Spec: coordinationv1.LeaseSpec{
			HolderIdentity: new("a"), LeaseDurationSeconds: new(int32(137)), RenewTime: &metav1.MicroTime{Time: noon.Add(-age)},
		}}}, noon)
	}
	const half = "1 of 2 containers are scanned."
	for name, test := range map[string]struct {
		scope            BasisInput
		summary, warning string
	}{
		"a running manager":                       {BasisInput{Policies: selecting("trivy"), Findings: tracked, IsManagerStopped: isStopped(time.Minute)}, half, ""},
		"an expired Lease":                        {BasisInput{Policies: selecting("trivy"), IsManagerStopped: isStopped(time.Hour)}, half, ManagerStopped},
		"an unrecorded ID":                        {BasisInput{Findings: []candorv1alpha1.Finding{behind}}, half, "lacks " + xz},
		"no policy":                               {BasisInput{}, half, "No policy selects namespace team-a"},
		"unreadable policies":                     {BasisInput{LacksPolicies: true}, half, "has no open Finding"},
		"a report without a Finding":              {BasisInput{Policies: selecting("trivy")}, half, "has no open Finding"},
		"a Finding that a selector may omit":      {BasisInput{Policies: selecting("trivy"), LacksFindings: true}, half, ""},
		"a readable policy among unreadable ones": {BasisInput{Policies: selecting("trivy"), Findings: tracked, LacksPolicies: true}, half, ""},
		"a policy without a scanner":              {BasisInput{Policies: selecting(coverage.Provider)}, half, "No policy selects namespace team-a"},
		"unreadable reports":                      {BasisInput{Policies: selecting("rhacs")}, half + " Coverage is unknown for 1 container.", ""},
	} {
		t.Run(name, func(t *testing.T) {
			g, s := NewWithT(t), NewSearch()
			fill(s, []any{
				newPod("db-0", "StatefulSet/db", "b"), newRevision("ReplicaSet", "web-1", "Deployment/web", 1), newPod("web-1-a", "ReplicaSet/web-1", "a"),
				scannedAt(newReport("ReplicaSet", "web-1", xz), noon.Add(-time.Hour)),
			})
			test.scope.Now = noon
			basis, err := s.Basis(t.Context(), test.scope)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(basis.String()).To(Equal(test.summary))
			if test.warning == "" {
				g.Expect(basis.Warnings()).To(BeEmpty())
			} else {
				g.Expect(basis.Warnings()).To(ConsistOf(ContainSubstring(test.warning)))
			}
		})
	}
}
