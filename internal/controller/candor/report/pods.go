// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/listwatch"
)

// +kubebuilder:rbac:groups="",resources=pods,verbs=watch

var podFields = []string{
	"metadata.deletionTimestamp", "status.phase", "status.containerStatuses.name", "status.containerStatuses.imageID",
	"status.initContainerStatuses.name", "status.initContainerStatuses.imageID",
}

// watchPods returns a source that enqueues the identities whose outcome depends on a changed pod. It does not cache the pods.
func (r *Reconciler) watchPods(mgr manager.Manager) source.TypedFunc[findings.Identity] {
	return func(ctx context.Context, _ identityQueue) error {
		decode := listwatch.Unstructured(findings.WorkloadKinds[reader.PodKind], podFields)
		pods, err := listwatch.New(mgr.GetConfig(), mgr.GetHTTPClient(), corev1.SchemeGroupVersion.WithResource("pods"), decode,
			func(o any) (any, error) { return o, nil })
		if err != nil {
			return err
		}
		go pods.Follow(ctx, r.Clock, func(pod client.Object) { r.enqueueForPod(ctx, pod.(*unstructured.Unstructured)) },
			func() { r.enqueueEnded(ctx) })
		return nil
	}
}

// enqueueForPod enqueues an ended Finding at once if pod runs an image that had its entries. Other changes are collected for a while,
// because each check lists the workload's pods.
func (r *Reconciler) enqueueForPod(ctx context.Context, pod *unstructured.Unstructured) {
	workload := reader.Ref{Kind: reader.PodKind, Name: pod.GetName()}
	if owner := reader.ControllerOf(pod); owner != (reader.Ref{}) {
		var err error
		if workload, _, err = (reader.Reader{Cluster: r.Cluster}).Resolve(ctx, pod.GetNamespace(), owner); err != nil {
			logf.FromContext(ctx).Error(err, "Failed to find the workload for a pod")
		}
	}
	for _, f := range r.listFindingsNamed(ctx, pod.GetNamespace(), workload.Name) {
		id := findings.IdentityOf(f)
		_, isUnproven := r.unprovenSince.Load(id)
		switch {
		case id.Kind != workload.Kind || !findings.IsManaged(f):
		case runsAnyOf(pod, id.Container, verify.ReturningDigests(&f.Spec)):
			r.queue.Add(id)
		case isUnproven || verify.HasEnded(f.Spec.Observed):
			r.queue.AddAfter(id, longRecheck)
		}
	}
}

func runsAnyOf(object *unstructured.Unstructured, container string, digests []string) bool {
	var pod corev1.Pod
	return len(digests) > 0 && runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &pod) == nil &&
		slices.Contains(digests, reader.RunningDigest(&pod, container))
}

// enqueueEnded enqueues all ended Findings. Unproven ones are checked periodically anyway.
func (r *Reconciler) enqueueEnded(ctx context.Context) {
	items, err := r.Cluster.AllFindings(ctx)
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list Findings")
	}
	for _, f := range items {
		if verify.HasEnded(f.Spec.Observed) && findings.IsManaged(f) {
			lifecycle.AddWithLowPriority(r.queue, findings.IdentityOf(f))
		}
	}
}
