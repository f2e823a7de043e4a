// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestCheckPods(t *testing.T) {
	const none, expiring, stillRunning = "no gap", "expiring gap", "still running"
	previous, scanned := candorv1alpha1.Artifact{Tag: "1", Digest: "sha256:old"}, candorv1alpha1.Artifact{Tag: "2", Digest: "sha256:new"}
	movedTag := candorv1alpha1.Artifact{Tag: "1", Digest: "sha256:new"}
	for name, test := range map[string]struct {
		scanned        candorv1alpha1.Artifact
		image, imageID string
		isPartialFix   bool
		want           string
	}{
		"the scanned digest from a mirror":         {scanned, "db:2", "mirror.example:5000/db@sha256:new", false, none},
		"the scanned digest under another tag":     {scanned, "db:stable", "db@sha256:new", false, none},
		"a pinned digest":                          {scanned, "db@sha256:new", "db@sha256:platform", false, none},
		"the previous digest of a moved tag":       {movedTag, "db:1", "db@sha256:old", false, stillRunning},
		"the previous tag, without a digest in it": {scanned, "registry.example:5000/db:1", "sha256:configuration", false, stillRunning},
		"the previous tag, with a report by tag":   {candorv1alpha1.Artifact{Tag: "2"}, "db:1", "db@sha256:old", false, stillRunning},
		"the scanned tag, with a report by tag":    {candorv1alpha1.Artifact{Tag: "2"}, "db:2", "db@sha256:new", false, none},
		"an earlier tag":                           {scanned, "db:0", "db@sha256:older", false, expiring},
		"an earlier tag after a partial fix":       {scanned, "db:0", "db@sha256:older", true, stillRunning},
		"an unknown digest after a partial fix":    {scanned, "db:2", "db@sha256:other", true, none},
		"a new tag with an unknown digest":         {scanned, "db:2", "db@sha256:platform", false, none},
		"a new tag with the previous digest":       {scanned, "db:2", "db@sha256:old", false, stillRunning},
		"a moved tag with an unknown digest":       {movedTag, "db:1", "db@sha256:platform", false, expiring},
	} {
		t.Run(name, func(t *testing.T) {
			v := View{id: findings.Identity{Kind: PodKind, Name: "db", Container: "app"}, parts: []findings.Report{{Artifact: test.scanned}}}
			pod := corev1.Pod{
				ObjectMeta: metav1.ObjectMeta{Name: "db"},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: test.image}}},
				Status:     corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: "app", ImageID: test.imageID}}},
			}
			got := none
			if gap := v.CheckPods(findings.ReportType{}, []corev1.Pod{pod}, previous, !test.isPartialFix); gap != nil && gap.IsStillRunning {
				got = stillRunning
			} else if gap != nil {
				got = expiring
			}
			NewWithT(t).Expect(got).To(Equal(test.want))
		})
	}
}

func TestCheckPodsWaitsForReplacedPodsOnlyIfTheTagMoved(t *testing.T) {
	const waiting = "Pod db-0 is starting or terminating"
	previous := candorv1alpha1.Artifact{Tag: "1", Digest: "sha256:old"}
	for _, c := range []struct {
		name, scannedTag, image, imageID string
		isTerminating                    bool
		want                             string
	}{
		{"a pending pod with a moved tag", "1", "db:1", "", false, waiting},
		{"a terminating pod with a moved tag", "1", "db:1", "db@sha256:old", true, waiting},
		{"a pod that started from the node's copy", "1", "db:1", "db@sha256:old", false, "Pod db-0 still runs the image sha256:old"},
		{"a pod that pulled the moved tag", "1", "db:1", "db@sha256:new", false, ""},
		{"a pending pod with the scanned digest", "1", "db:1@sha256:new", "", false, ""},
		{"a pending pod with a new tag", "2", "db:2", "", false, ""},
		{"a terminating pod after a rollout of a new tag", "2", "db:1", "db@sha256:old", true, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := View{
				id: findings.Identity{Kind: "StatefulSet", Name: "db", Container: "app"}, controllers: map[Ref]bool{{"StatefulSet", "db"}: true},
				parts: []findings.Report{{Artifact: candorv1alpha1.Artifact{Tag: c.scannedTag, Digest: "sha256:new"}}},
			}
			pod := corev1.Pod{
				ObjectMeta: metav1.ObjectMeta{
					Name: "db-0", OwnerReferences: []metav1.OwnerReference{{Kind: "StatefulSet", Name: "db", Controller: new(true)}},
				},
				Spec:   corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: c.image}}},
				Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: "app", ImageID: c.imageID}}},
			}
			if c.isTerminating {
				pod.DeletionTimestamp = &metav1.Time{}
			}
			for _, needsProof := range []bool{true, false} {
				gap := v.CheckPods(findings.ReportType{}, []corev1.Pod{pod}, previous, needsProof)
				if (gap == nil) != (c.want == "") || gap != nil && !strings.HasPrefix(gap.Message, c.want) {
					t.Errorf("with needsProof=%t, the gap is %+v, want %q", needsProof, gap, c.want)
				}
			}
		})
	}
}
