// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// ownership is the metadata that a Finding has if the OperatingPolicy sets spec.ownerLabel.
type ownership struct{ owner, severity, previousOwner, changeTime string }

func ownershipOf(f *candorv1alpha1.Finding) ownership {
	if f == nil {
		return ownership{}
	}
	return ownership{
		f.Owner(), f.Labels[candorv1alpha1.LabelSeverity],
		f.Annotations[candorv1alpha1.AnnotationPreviousOwner], f.Annotations[candorv1alpha1.AnnotationOwnerChangeTime],
	}
}

// applyTo replaces f's maps instead of changing them, because f can share them with the Finding that a patch is based on.
func (o ownership) applyTo(f *candorv1alpha1.Finding) {
	if o == ownershipOf(f) {
		return
	}
	merge := func(all, own map[string]string) map[string]string {
		merged := map[string]string{}
		maps.Copy(merged, all)
		maps.Copy(merged, own)
		maps.DeleteFunc(merged, func(key, value string) bool {
			_, isOwn := own[key]
			return isOwn && value == ""
		})
		return merged
	}
	f.Labels = merge(f.Labels, map[string]string{candorv1alpha1.LabelOwner: o.owner, candorv1alpha1.LabelSeverity: o.severity})
	f.Annotations = merge(f.Annotations, map[string]string{
		candorv1alpha1.AnnotationPreviousOwner: o.previousOwner, candorv1alpha1.AnnotationOwnerChangeTime: o.changeTime,
	})
}

// ownerReader determines the owners of Findings.
type ownerReader struct {
	cached  client.Reader
	cluster *reportstore.Cluster
	// watch saves a request for each Finding. It can be nil.
	watch *reportstore.LabelWatch
}

// next returns the ownership that a Finding gets along with the spec of next. current is nil for a new Finding.
func (r ownerReader) next(ctx context.Context, current, next *candorv1alpha1.Finding, now time.Time) (ownership, error) {
	key, err := cache.GetOwnerLabel(ctx, r.cached)
	if next == nil || err != nil {
		return ownership{}, err
	}
	o := ownershipOf(current)
	if key == "" {
		return r.withoutLabel(ctx, o)
	}
	if observed := next.Spec.Observed; observed != "" && observed != candorv1alpha1.OutcomeStale && !verify.IsOpen(observed) {
		o.severity = ""
		return o, nil
	}
	owner, err := r.readOwner(ctx, next, key, o.owner)
	if hasLabels := o.owner != "" || o.severity != ""; hasLabels && owner != o.owner { // the first owner is not a change
		o.previousOwner, o.changeTime = o.owner, now.UTC().Format(time.RFC3339)
	}
	o.owner, o.severity = owner, string(next.Spec.Severity)
	if e := next.Spec.Evidence; e != nil && e.UnsuppressedSeverity != "" {
		o.severity = string(e.UnsuppressedSeverity)
	}
	return o, err
}

// withoutLabel returns what remains of an ownership without spec.ownerLabel. The owner outlasts a deleted OperatingPolicy, because
// recreating that resource must neither close tickets nor erase the owners of closed Findings.
func (r ownerReader) withoutLabel(ctx context.Context, o ownership) (ownership, error) {
	if o == (ownership{}) {
		return o, nil
	}
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, r.cached)
	if operatingPolicy != nil && operatingPolicy.Spec.OwnerLabel == "" {
		return ownership{}, nil
	}
	o.severity = ""
	return o, err
}

// readOwner returns the value of a label on f's workload, or else on its pods, or else on its namespace. If the workload was deleted, f
// keeps its last owner, who is then notified of the end.
func (r ownerReader) readOwner(ctx context.Context, f *candorv1alpha1.Finding, key, last string) (string, error) {
	if f.Spec.Source.ClusterScoped { // the Finding's namespace is not the resource's
		return "", nil
	}
	workload := reader.Ref{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name}
	controllers, err := reader.Reader{Cluster: r.cluster}.Controllers(ctx, f.Namespace, workload)
	if err != nil {
		return "", err
	}
	value, isWatched := r.readWatch(f.Namespace, workload, controllers, key, last)
	if value != "" {
		return value, nil
	}
	namespace, err := cache.GetNamespaceLabels(ctx, r.cached, f.Namespace)
	if err != nil {
		return "", err
	}
	losesOwner := last != "" && last != namespace[key]
	mayAwaitFirstPod := workload.Kind == "CronJob" && f.CreationTimestamp.IsZero()
	if isWatched && !losesOwner && !mayAwaitFirstPod {
		return namespace[key], nil
	}
	// To the watch, a deleted workload or one without pods looks like one whose label was removed.
	value, state, err := r.cluster.ReadLabel(ctx, f.Namespace, workload, key)
	canHavePods := state != reader.WorkloadUnknown || f.Spec.Source.Container != "" || len(controllers) > 1
	switch {
	case state == reader.WorkloadGone:
		return cmp.Or(last, namespace[key]), nil
	case err != nil || value != "" || !losesOwner || !canHavePods:
		return cmp.Or(value, namespace[key]), err
	}
	values, err := r.cluster.ReadPodLabels(ctx, f.Namespace, workload, controllers, key)
	if len(values) == 0 && state == reader.WorkloadUnknown { // only pods show the label of a custom resource
		return last, err
	}
	return cmp.Or(reader.ChooseLabel(values, last), namespace[key]), err
}

// readWatch returns the value on a workload or its pods. The boolean is false if the watch does not know it.
func (r ownerReader) readWatch(namespace string, workload reader.Ref, controllers []reader.Ref, key, last string) (string, bool) {
	if r.watch == nil || r.watch.Key != key {
		return "", false
	}
	if value, isListed := r.watch.Get(namespace, workload); value != "" || !isListed {
		return value, isListed
	}
	values, isListed := r.watch.GetPodLabels(namespace, controllers)
	return reader.ChooseLabel(values, last), isListed
}

// patchOwnership writes only the ownership of a cached Finding, unless it is up to date. f can be nil.
func (r *Reconciler) patchOwnership(ctx context.Context, f *candorv1alpha1.Finding, o ownership) error {
	if f == nil || ownershipOf(f) == o {
		return nil
	}
	base := &candorv1alpha1.Finding{ObjectMeta: f.ObjectMeta}
	next := base.DeepCopy()
	o.applyTo(next)
	if err := r.Client.Patch(ctx, next, client.MergeFrom(withUnreadMetadata(base, next))); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("setting the owner of Finding %s/%s: %w", f.Namespace, f.Name, err)
	}
	return nil
}

// withUnreadMetadata returns the base for a patch. If next has lost its last cached label or annotation, both get a placeholder for those
// that the cache omits. Otherwise, the patch would remove the whole map, including the keys of other clients.
func withUnreadMetadata(base, next *candorv1alpha1.Finding) *candorv1alpha1.Finding {
	base = new(*base)
	keep := func(before, after *map[string]string) {
		if len(*before) > 0 && len(*after) == 0 {
			*before, *after = maps.Clone(*before), map[string]string{"": ""}
			(*before)[""] = ""
		}
	}
	keep(&base.Labels, &next.Labels)
	keep(&base.Annotations, &next.Annotations)
	return base
}

// watchOwnerLabel returns a source that follows spec.ownerLabel in the OperatingPolicy. While the field is set, it also watches that label
// on all workloads.
func (r *Reconciler) watchOwnerLabel(mgr manager.Manager) source.TypedFunc[findings.Identity] {
	type operatingPolicy = *candorv1alpha1.OperatingPolicy
	return func(ctx context.Context, queue identityQueue) error { // an event handler's context ends with the event
		metadataClient, err := metadata.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
		if err != nil {
			return fmt.Errorf("creating a client for the labels of workloads: %w", err)
		}
		use := func(key string) { r.useOwnerLabel(ctx, metadataClient, key) }
		key, _ := cache.GetOwnerLabel(ctx, r.Client) // after an error, the first event has the key
		use(key)
		return source.TypedKind(mgr.GetCache(), &candorv1alpha1.OperatingPolicy{}, handler.TypedFuncs[operatingPolicy, findings.Identity]{
			CreateFunc: func(_ context.Context, e event.TypedCreateEvent[operatingPolicy], _ identityQueue) {
				use(e.Object.Spec.OwnerLabel)
				for _, f := range cache.ListCachedFindings(ctx, r.Client, metav1.NamespaceAll) {
					if e.Object.Spec.OwnerLabel == "" && ownershipOf(f) != (ownership{}) && findings.IsManaged(f) { // see withoutLabel
						lifecycle.AddWithLowPriority(r.queue, findings.IdentityOf(f))
					}
				}
			},
			UpdateFunc: func(_ context.Context, e event.TypedUpdateEvent[operatingPolicy], _ identityQueue) {
				use(e.ObjectNew.Spec.OwnerLabel)
			},
			DeleteFunc: func(context.Context, event.TypedDeleteEvent[operatingPolicy], identityQueue) { use("") },
		}).Start(ctx, queue)
	}
}

// useOwnerLabel replaces the watch and enqueues all Findings if the key has changed. Calls must not be concurrent.
func (r *Reconciler) useOwnerLabel(ctx context.Context, metadataClient metadata.Interface, key string) {
	previous := r.ownerWatch.Load()
	if previous == nil && key == "" || previous != nil && previous.Key == key {
		return
	}
	var next *reportstore.LabelWatch
	if key != "" {
		next = reportstore.WatchLabel(ctx, metadataClient, key, func(namespace string, resource reader.Ref) {
			workload := resource
			if resource.Kind != reader.PodKind { // a pod that is announced is a workload, and reading it would cost a request
				owner, _, _ := reader.Reader{Cluster: r.Cluster}.Resolve(ctx, namespace, resource)
				workload = cmp.Or(owner, resource)
			}
			r.enqueueUnlessEnded(ctx, workload.Kind, &metav1.PartialObjectMetadata{
				ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: workload.Name},
			})
		})
	}
	r.ownerWatch.Store(next)
	if previous != nil {
		previous.Stop()
	}
	for _, id := range r.identitiesForFindings(ctx, metav1.NamespaceAll) {
		lifecycle.AddWithLowPriority(r.queue, id)
	}
}
