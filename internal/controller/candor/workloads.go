// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/signals"
)

// +kubebuilder:rbac:groups=apps,resources=replicasets,verbs=get;list;watch
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch
// +kubebuilder:rbac:groups=apps,resources=deployments;statefulsets;daemonsets,verbs=get
// +kubebuilder:rbac:groups=batch,resources=cronjobs,verbs=get
// +kubebuilder:rbac:groups="",resources=pods;replicationcontrollers,verbs=get

const podKind = "Pod"

// intermediateKinds lists the kinds that sit between a workload and its pods in the ownership chain. Reports often refer to an object of
// one of these kinds instead of the workload.
var intermediateKinds = map[string]schema.GroupVersionKind{
	"ReplicaSet": appsv1.SchemeGroupVersion.WithKind("ReplicaSet"),
	"Job":        batchv1.SchemeGroupVersion.WithKind("Job"),
}

// generatedPodName matches pod names with a random suffix. Unlike the names of StatefulSet pods, these names are never reused.
var generatedPodName = regexp.MustCompile(`-[bcdfghjklmnpqrstvwxz2456789]{5}$`)

const (
	// maxPodOwners is the maximum number of cached pod owners.
	maxPodOwners = 16384
	podOwnerTTL  = 10 * time.Minute
)

// objectRef identifies an object within a namespace.
type objectRef struct{ kind, name string }

func (r objectRef) indexKey(namespace string) string { return namespace + "/" + r.kind + "/" + r.name }

// WorkloadResolver finds the workloads that ReplicaSets, Jobs and pods belong to.
type WorkloadResolver struct {
	// cached reads the metadata of ReplicaSets and Jobs from the cache.
	cached cache.Cache
	// live reads pods and workloads directly from the API server, because watching all pods would use too much memory.
	live client.Reader
	// podOwners caches each pod's controller, since a pod's owner rarely changes. Deleted pods map to an empty objectRef.
	podOwners *lru.LRUExpireCache
}

// NewWorkloadResolver returns a WorkloadResolver with an empty cache of pod owners.
func NewWorkloadResolver(cached cache.Cache, live client.Reader, clk clock.PassiveClock) *WorkloadResolver {
	return &WorkloadResolver{cached: cached, live: live, podOwners: lru.NewLRUExpireCacheWithClock(maxPodOwners, clk)}
}

// resolve returns the workload that the given object belongs to. An object without a controller is treated as a workload. The second result
// is false if the object is a pod, ReplicaSet or Job that does not exist. Objects of other kinds are assumed to exist.
func (r *WorkloadResolver) resolve(ctx context.Context, namespace string, object objectRef) (objectRef, bool, error) {
	if object.kind == podKind {
		owner, found, err := r.getPodOwner(ctx, namespace, object.name)
		if !found || err != nil {
			return objectRef{}, false, err
		}
		object = owner
	}
	if _, isIntermediate := intermediateKinds[object.kind]; !isIntermediate {
		return object, true, nil
	}
	metadata := intermediateMetadata(object.kind)
	err := r.cached.Get(ctx, client.ObjectKey{Namespace: namespace, Name: object.name}, metadata, client.UnsafeDisableDeepCopy)
	if apierrors.IsNotFound(err) {
		return objectRef{}, false, nil
	} else if err != nil {
		return objectRef{}, false, fmt.Errorf("reading %s %s/%s: %w", object.kind, namespace, object.name, err)
	}
	return controllerOf(metadata, object), true, nil
}

// getPodOwner returns a pod's controller, or the pod itself if it has none. The second result is false if the pod does not exist.
func (r *WorkloadResolver) getPodOwner(ctx context.Context, namespace, name string) (objectRef, bool, error) {
	key := types.NamespacedName{Namespace: namespace, Name: name}
	if owner, known := r.podOwners.Get(key); known {
		return owner.(objectRef), owner != (objectRef{}), nil
	}
	pod := &metav1.PartialObjectMetadata{}
	pod.SetGroupVersionKind(signals.WorkloadKinds[podKind])
	if err := r.live.Get(ctx, key, pod); apierrors.IsNotFound(err) {
		if generatedPodName.MatchString(name) { // cache the miss, because reports can refer to hundreds of deleted pods
			r.podOwners.Add(key, objectRef{}, podOwnerTTL)
		}
		return objectRef{}, false, nil
	} else if err != nil {
		return objectRef{}, false, fmt.Errorf("reading pod %s: %w", key, err)
	}
	owner := controllerOf(pod, objectRef{podKind, name})
	if owner.kind == "Node" { // a static pod is owned by its node, which is not a workload
		owner = objectRef{podKind, name}
	}
	r.podOwners.Add(key, owner, podOwnerTTL)
	return owner, true, nil
}

// resolveDeletedPod returns the workload that a deleted pod belonged to. It derives the controller's name by stripping the last hyphen and
// suffix from the pod name. The second result is false if no such controller exists.
func (r *WorkloadResolver) resolveDeletedPod(ctx context.Context, namespace, pod string) (objectRef, bool, error) {
	name := pod[:max(strings.LastIndex(pod, "-"), 0)]
	for _, kind := range []string{"ReplicaSet", "Job", "DaemonSet", "StatefulSet"} {
		controller := objectRef{kind, name}
		if _, isIntermediate := intermediateKinds[kind]; !isIntermediate {
			if state, err := r.readState(ctx, namespace, controller, schema.GroupVersionKind{}); err != nil {
				return objectRef{}, false, err
			} else if state != workloadExists && state != workloadTerminating {
				continue
			}
		}
		if workload, exists, err := r.resolve(ctx, namespace, controller); exists || err != nil {
			return workload, exists, err
		}
	}
	return objectRef{}, false, nil
}

// controllerOf returns the controller named in metadata, or the object itself if there is none. Owner references can contain arbitrary
// text, so a reference with an invalid kind or name is ignored.
func controllerOf(metadata *metav1.PartialObjectMetadata, object objectRef) objectRef {
	owner := metav1.GetControllerOfNoCopy(metadata)
	if owner == nil || !signals.ValidObject(owner.Kind, owner.Name) {
		return object
	}
	return objectRef{owner.Kind, owner.Name}
}

// revision pairs a workload, or one of its ReplicaSets, Jobs or pods, with a revision number.
type revision struct {
	objectRef
	number int
}

// listRevisions returns the workload itself, its ReplicaSets and its Jobs.
func (r *WorkloadResolver) listRevisions(ctx context.Context, namespace string, workload objectRef) ([]revision, error) {
	all := []revision{{objectRef: workload}}
	for kind := range intermediateKinds {
		owned, err := listByInformerIndex(ctx, r.cached, intermediateMetadata(kind), indexController, workload.indexKey(namespace))
		if err != nil {
			return nil, fmt.Errorf("listing the %ss owned by %s %s/%s: %w", kind, workload.kind, namespace, workload.name, err)
		}
		for _, o := range owned {
			all = append(all, revision{objectRef{kind, o.Name}, signals.RevisionNumber(o)})
		}
	}
	return all, nil
}

type workloadState int

const (
	workloadExists workloadState = iota
	workloadTerminating
	workloadGone
	// workloadUnknown means that Candor does not recognize this kind of workload or lacks permission to get it.
	workloadUnknown
)

// readState reads the given workload from the API server and returns its state. reportKind is the kind of the provider's reports. It is
// needed only for Pipelines, because a Pipeline is both a workload and a report, and is not listed in signals.WorkloadKinds.
func (r *WorkloadResolver) readState(ctx context.Context, namespace string, workload objectRef, reportKind schema.GroupVersionKind) (workloadState, error) {
	gvk, isKnown := signals.WorkloadKinds[workload.kind]
	if workload.kind == reportKind.Kind {
		gvk, isKnown = reportKind, true
	}
	if !isKnown || !signals.ValidObject(workload.kind, workload.name) {
		return workloadUnknown, nil
	}
	object := &metav1.PartialObjectMetadata{}
	object.SetGroupVersionKind(gvk)
	err := r.live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: workload.name}, object)
	switch {
	case apierrors.IsNotFound(err):
		return workloadGone, nil
	case apierrors.IsForbidden(err):
		return workloadUnknown, nil
	case err != nil:
		return workloadUnknown, fmt.Errorf("reading %s %s/%s: %w", workload.kind, namespace, workload.name, err)
	case !object.DeletionTimestamp.IsZero():
		return workloadTerminating, nil
	default:
		return workloadExists, nil
	}
}

// IntermediateObjects returns empty metadata objects for the ReplicaSet and Job kinds. Use them to configure the manager's cache.
func IntermediateObjects() []client.Object {
	return []client.Object{intermediateMetadata("ReplicaSet"), intermediateMetadata("Job")}
}

func intermediateMetadata(kind string) *metav1.PartialObjectMetadata {
	object := &metav1.PartialObjectMetadata{}
	object.SetGroupVersionKind(intermediateKinds[kind])
	return object
}
