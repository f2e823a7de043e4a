// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/builder"
)

// workload creates the revisions, pods and reports of one workload, as its controller and Trivy Operator would. Its container is "app".
type workload struct {
	*team
	kind, workloadName string
}

var ownerVersions = map[string]string{
	"Deployment": "apps/v1", "ReplicaSet": "apps/v1", "StatefulSet": "apps/v1", "CronJob": "batch/v1", "Rollout": "argoproj.io/v1alpha1",
	"DeploymentConfig": "apps.openshift.io/v1", "StrimziPodSet": "core.strimzi.io/v1beta2", "Revision": "serving.knative.dev/v1",
	"SparkApplication": "sparkoperator.k8s.io/v1beta2", "Pod": "v1",
}

func controlledBy(kind, name string) []metav1.OwnerReference {
	return []metav1.OwnerReference{{APIVersion: ownerVersions[kind], Kind: kind, Name: name, UID: types.UID(name), Controller: new(true)}}
}

func (t *team) workload(ctx context.Context, kind, name string) workload {
	GinkgoHelper()
	switch kind {
	case "Deployment":
		t.apply(ctx, builder.Deployment(t.name, name))
	case "StatefulSet":
		t.apply(ctx, builder.StatefulSet(t.name, name))
	}
	return workload{t, kind, name}
}

// subject returns the kind and name of the resource that the reports about a revision refer to.
func (w workload) subject(revision int) (kind, name string) {
	switch name := fmt.Sprintf("%s-%d", w.workloadName, revision); w.kind {
	case "DeploymentConfig":
		return "ReplicationController", name
	case "StrimziPodSet":
		return "Pod", name
	case "StatefulSet":
		return w.kind, w.workloadName
	default:
		return "ReplicaSet", name
	}
}

// scale creates or updates a revision. number is the revision number, which a rollback changes.
func (w workload) scale(ctx context.Context, revision, number int, replicas int32, sidecars ...string) {
	GinkgoHelper()
	kind, name := w.subject(revision)
	rs := builder.ReplicaSet(nil, w.name, name, number)
	rs.OwnerReferences, rs.Spec.Replicas, rs.Spec.Template.Spec.Containers = controlledBy(w.kind, w.workloadName), &replicas, nil
	for _, container := range append(sidecars, "app") {
		rs.Spec.Template.Spec.Containers = append(rs.Spec.Template.Spec.Containers, corev1.Container{Name: container, Image: container})
	}
	if kind == "ReplicaSet" {
		w.apply(ctx, rs)
		return
	}
	rs.Annotations = map[string]string{"openshift.io/deployment-config.latest-version": fmt.Sprint(number)}
	w.apply(ctx, &corev1.ReplicationController{ObjectMeta: rs.ObjectMeta, Spec: corev1.ReplicationControllerSpec{Replicas: &replicas, Template: &rs.Spec.Template}})
}

// runPod creates or updates a pod that the workload controls directly. It runs the image with the digest "sha256:" + build.
func (w workload) runPod(ctx context.Context, ordinal int, build string) *corev1.Pod {
	GinkgoHelper()
	return w.runTag(ctx, ordinal, "latest", build)
}

// runTag is like runPod. If the pod is new, its image has the given tag.
func (w workload) runTag(ctx context.Context, ordinal int, tag, build string) *corev1.Pod {
	GinkgoHelper()
	pod := builder.Pod(w.name, fmt.Sprintf("%s-%d", w.workloadName, ordinal), nil, "")
	pod.OwnerReferences, pod.Labels, pod.Spec.Containers[0].Name = controlledBy(w.kind, w.workloadName), map[string]string{"app": w.workloadName}, "app"
	pod.Spec.Containers[0].Image = "nginx:" + tag
	Expect(client.IgnoreAlreadyExists(cluster.Client.Create(ctx, pod.DeepCopy()))).To(Succeed())
	status := fmt.Sprintf(`{"status": {"phase": "Running", "containerStatuses": [{"name": "app", "image": "nginx", "imageID": "mirror.example/nginx@sha256:%s"}]}}`, build)
	Expect(cluster.Client.Status().Patch(ctx, pod, client.RawPatch(types.MergePatchType, []byte(status)))).To(Succeed())
	return pod
}

// report returns a report about a revision that runs the given build. Each entry has the form ID or ID:SEVERITY, and is HIGH by default.
// Like a real image, every build also has a LOW vulnerability.
func (w workload) report(revision int, build string, entries ...string) *unstructured.Unstructured {
	vulnerabilities := []any{builder.Vulnerability("CVE-2005-2541", "tar", "LOW")}
	for _, entry := range entries {
		id, severity, _ := strings.Cut(entry+":HIGH", ":")
		vulnerabilities = append(vulnerabilities, newVulnerabilities(strings.TrimSuffix(severity, ":HIGH"), id)...)
	}
	kind, name := w.subject(revision)
	return builder.VulnerabilityReport(w.name, kind, name, "app", vulnerabilities, builder.Tag(build), builder.UpdatedAt(clock.Now()))
}

// asLatest changes a report's tag to the one that the pods from runPod use.
func asLatest(report *unstructured.Unstructured) *unstructured.Unstructured {
	GinkgoHelper()
	Expect(unstructured.SetNestedField(report.Object, "latest", "report", "artifact", "tag")).To(Succeed())
	return report
}

func (w workload) read(ctx context.Context, provider, container string) *candorv1alpha1.Finding {
	return w.findingFor(ctx, findings.Identity{Provider: provider, Kind: w.kind, Name: w.workloadName, Container: container})()
}

// state waits for the manager, and returns the outcome of the workload's Finding. If the Finding is open, its IDs follow.
func (w workload) state(ctx context.Context) string {
	GinkgoHelper()
	settle(ctx)
	return formatState(w.read(ctx, "trivy", "app"))
}

func formatState(f *candorv1alpha1.Finding) string {
	if f == nil {
		return ""
	}
	var ids []string
	for _, entry := range f.Spec.Evidence.Top {
		if f.Spec.Observed == candorv1alpha1.OutcomeStillPresent {
			ids = append(ids, entry.ID)
		}
	}
	slices.Sort(ids)
	return strings.Join(append([]string{string(f.Status.VerificationOutcome)}, ids...), " ")
}

// omitted returns the status.omitted of the namespace's SignalPolicy.
func (t *team) omitted(ctx context.Context) []candorv1alpha1.Omission {
	GinkgoHelper()
	p := builder.Policy(t.name, "default", nil)
	Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
	return p.Status.Omitted
}

// advance lets time pass, including for the checks that the manager has scheduled.
func advance(ctx context.Context, d time.Duration) {
	GinkgoHelper()
	stepClock(ctx, d)
	settle(ctx)
}
