// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findingsuite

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
	"github.com/candor-dev/candor/test/support/builder"
)

// Workload creates the revisions, pods and reports of one workload, as its controller and Trivy Operator would. Its container is "app".
type Workload struct {
	*Team
	Kind, WorkloadName string
}

var ownerVersions = map[string]string{
	"Deployment": "apps/v1", "ReplicaSet": "apps/v1", "StatefulSet": "apps/v1", "CronJob": "batch/v1", "Rollout": "argoproj.io/v1alpha1",
	"DeploymentConfig": "apps.openshift.io/v1", "StrimziPodSet": "core.strimzi.io/v1beta2", "Revision": "serving.knative.dev/v1",
	"SparkApplication": "sparkoperator.k8s.io/v1beta2", "Pod": "v1",
}

// ControlledBy returns the owner references of a resource that the workload controls.
func ControlledBy(kind, name string) []metav1.OwnerReference {
	return []metav1.OwnerReference{{APIVersion: ownerVersions[kind], Kind: kind, Name: name, UID: types.UID(name), Controller: new(true)}}
}

// Workload returns a Workload. It also creates the resource if that is a Deployment or StatefulSet.
func (t *Team) Workload(ctx context.Context, kind, name string) Workload {
	GinkgoHelper()
	switch kind {
	case "Deployment":
		t.Apply(ctx, builder.Deployment(t.Name, name))
	case "StatefulSet":
		t.Apply(ctx, builder.StatefulSet(t.Name, name))
	}
	return Workload{t, kind, name}
}

// subject returns the kind and name of the resource that the reports about a revision refer to.
func (w Workload) subject(revision int) (kind, name string) {
	switch name := fmt.Sprintf("%s-%d", w.WorkloadName, revision); w.Kind {
	case "DeploymentConfig":
		return "ReplicationController", name
	case "StrimziPodSet":
		return "Pod", name
	case "StatefulSet":
		return w.Kind, w.WorkloadName
	default:
		return "ReplicaSet", name
	}
}

// Scale creates or updates a revision. number is the revision number, which a rollback changes.
func (w Workload) Scale(ctx context.Context, revision, number int, replicas int32, sidecars ...string) {
	GinkgoHelper()
	kind, name := w.subject(revision)
	rs := builder.ReplicaSet(nil, w.Name, name, number)
	rs.OwnerReferences, rs.Spec.Replicas, rs.Spec.Template.Spec.Containers = ControlledBy(w.Kind, w.WorkloadName), &replicas, nil
	for _, container := range append(sidecars, "app") {
		rs.Spec.Template.Spec.Containers = append(rs.Spec.Template.Spec.Containers, corev1.Container{Name: container, Image: container})
	}
	if kind == "ReplicaSet" {
		w.Apply(ctx, rs)
		return
	}
	rs.Annotations = map[string]string{"openshift.io/deployment-config.latest-version": fmt.Sprint(number)}
	w.Apply(ctx, &corev1.ReplicationController{ObjectMeta: rs.ObjectMeta, Spec: corev1.ReplicationControllerSpec{Replicas: &replicas, Template: &rs.Spec.Template}})
}

// RunPod creates or updates a pod that the workload controls directly. It runs the image with the digest "sha256:" + build.
func (w Workload) RunPod(ctx context.Context, ordinal int, build string) *corev1.Pod {
	GinkgoHelper()
	return w.RunTag(ctx, ordinal, "latest", build)
}

// RunTag is like RunPod. If the pod is new, its image has the given tag.
func (w Workload) RunTag(ctx context.Context, ordinal int, tag, build string) *corev1.Pod {
	GinkgoHelper()
	pod := builder.Pod(w.Name, fmt.Sprintf("%s-%d", w.WorkloadName, ordinal), nil, "")
	pod.OwnerReferences, pod.Labels, pod.Spec.Containers[0].Name = ControlledBy(w.Kind, w.WorkloadName), map[string]string{"app": w.WorkloadName}, "app"
	pod.Spec.Containers[0].Image = "nginx:" + tag
	Expect(client.IgnoreAlreadyExists(Cluster.Client.Create(ctx, pod.DeepCopy()))).To(Succeed())
	status := fmt.Sprintf(`{"status": {"phase": "Running", "containerStatuses": [{"name": "app", "image": "nginx", "imageID": "mirror.example/nginx@sha256:%s"}]}}`, build)
	Expect(Cluster.Client.Status().Patch(ctx, pod, client.RawPatch(types.MergePatchType, []byte(status)))).To(Succeed())
	return pod
}

// Report returns a report about a revision that runs the given build. Each entry has the form ID or ID:SEVERITY, and is HIGH by default.
// Like a real image, every build also has a LOW vulnerability.
func (w Workload) Report(revision int, build string, entries ...string) *unstructured.Unstructured {
	vulnerabilities := []any{builder.Vulnerability("CVE-2005-2541", "tar", "LOW")}
	for _, entry := range entries {
		id, severity, _ := strings.Cut(entry+":HIGH", ":")
		vulnerabilities = append(vulnerabilities, NewVulnerabilities(strings.TrimSuffix(severity, ":HIGH"), id)...)
	}
	kind, name := w.subject(revision)
	return builder.VulnerabilityReport(w.Name, kind, name, "app", vulnerabilities, builder.Tag(build), builder.UpdatedAt(Clock.Now()))
}

// AsLatest changes a report's tag to the one that the pods from RunPod use.
func AsLatest(report *unstructured.Unstructured) *unstructured.Unstructured {
	GinkgoHelper()
	Expect(unstructured.SetNestedField(report.Object, "latest", "report", "artifact", "tag")).To(Succeed())
	return report
}

// Read returns the Finding for a provider and container, or nil.
func (w Workload) Read(ctx context.Context, provider, container string) *candorv1alpha1.Finding {
	return w.FindingFor(ctx, findings.Identity{Provider: provider, Kind: w.Kind, Name: w.WorkloadName, Container: container})()
}

// State waits for the manager, and returns the outcome of the workload's Finding. If the Finding is open, its IDs follow.
func (w Workload) State(ctx context.Context) string {
	GinkgoHelper()
	Settle(ctx)
	return FormatState(w.Read(ctx, "trivy", "app"))
}

// FormatState returns a Finding's outcome, followed by its IDs if it is open.
func FormatState(f *candorv1alpha1.Finding) string {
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

// Omitted returns the status.omitted of the namespace's SignalPolicy.
func (t *Team) Omitted(ctx context.Context) []candorv1alpha1.Omission {
	GinkgoHelper()
	p := builder.Policy(t.Name, "default", nil)
	Expect(Cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
	return p.Status.Omitted
}

// Advance lets time pass, including for the checks that the manager has scheduled.
func Advance(ctx context.Context, d time.Duration) {
	GinkgoHelper()
	StepClock(ctx, d)
	Settle(ctx)
}
