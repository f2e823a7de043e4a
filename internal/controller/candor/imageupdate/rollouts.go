// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// podDelay is how long the changes to a workload's Pods are collected.
	podDelay = 3 * time.Second
	// changeTTL is how long a change to a Pod is remembered. It covers the retries of a reconciliation whose write has failed.
	changeTTL = 10 * time.Minute
	// observationTTL is at least as long as any result of rollout.Recheck.
	observationTTL = time.Hour
)

// podReader keeps status.rollouts current. It holds no Pods: it reads those of a workload when rollout.MayChange or rollout.Recheck say so.
type podReader struct {
	*Sources
	cached  ctrlcache.Cache
	workers *workers

	// changes maps the UID of an ImageUpdate to a map from each container with a changed Pod to the number of that change. A stored
	// map is never modified. mu is held to replace one.
	changes *lru.LRUExpireCache
	mu      sync.Mutex
	count   int
	// observations maps observationKeys to readings, and elsewhereKeys to sightings.
	observations *lru.LRUExpireCache
}

type observationKey struct {
	update    types.UID
	container candorv1alpha1.AffectedContainer
}

// reading is an Observation with the inputs whose change calls for another one.
type reading struct {
	*rollout.Observation
	generation int64
	retry      string
	change     int
}

// record updates u's rollouts, and returns the time until the next reading, or zero. No proposal depends on them, so an error only keeps
// the previous record.
func (r *podReader) record(ctx context.Context, u *candorv1alpha1.ImageUpdate) time.Duration {
	changes, now := r.listChanges(u.UID), r.Clock.Now()
	containers := rollout.ListContainers(u)
	for c := range changes {
		if !slices.Contains(containers, c) { // the scan of the new image was faster than this reconciliation
			containers = append(containers, c)
		}
	}

	var next time.Duration
	for _, c := range containers {
		maxAge := rollout.Recheck(u, c, now)
		if maxAge == 0 && changes[c] == 0 {
			continue
		}

		o, err := r.observe(ctx, u, c, changes[c], maxAge)
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to read the Pods of a workload", "workload", c.Kind+"/"+c.Name)
			next = lifecycle.Earliest(next, blockedRecheck)
			continue
		}

		rollout.Record(u, o, now)
		if interval := o.MaxAge(rollout.Recheck(u, c, now)); interval > 0 {
			next = lifecycle.Earliest(next, lifecycle.UntilTime(o.Time.Add(interval), now))
		}
	}
	return next
}

// observe returns the latest reading of a container, unless that is older than the numbered change or than maxAge. Both can be zero.
func (r *podReader) observe(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer, change int, maxAge time.Duration,
) (*rollout.Observation, error) {
	key, retry := observationKey{u.UID, c}, u.Annotations[candorv1alpha1.AnnotationRetry]
	if cached, isCached := r.observations.Get(key); isCached {
		last := cached.(reading)
		maxAge = last.MaxAge(maxAge)
		isExpired := maxAge > 0 && r.Clock.Since(last.Time) >= maxAge
		if !isExpired && last.change >= change && last.generation == u.Generation && last.retry == retry {
			return last.Observation, nil
		}
	}

	o, err := r.read(ctx, u.Namespace, c)
	if err == nil {
		r.observations.Add(key, reading{o, u.Generation, retry, change}, observationTTL)
	}
	return o, err
}

// read requests a workload and its Pods.
func (r *podReader) read(ctx context.Context, namespace string, c candorv1alpha1.AffectedContainer) (*rollout.Observation, error) {
	o := &rollout.Observation{Container: c, Time: r.Clock.Now()}
	workload := reader.Ref{Kind: c.Kind, Name: c.Name}
	err := r.Cluster.VisitPods(ctx, namespace, workload, func(pods []corev1.Pod) {
		for i := range pods {
			if r.findWorkload(ctx, &pods[i]) == workload {
				o.Add(&pods[i])
			}
		}
	})
	if err != nil {
		return nil, err
	}

	if o.IsEmpty() {
		state, err := r.Cluster.ReadState(ctx, namespace, workload, schema.GroupVersionKind{})
		if err != nil {
			return nil, err
		}
		o.IsGone = state == reader.WorkloadGone
	}

	o.HasPassedDeadline, err = r.Cluster.HasPassedDeadline(ctx, namespace, workload)
	return o, err
}

// findWorkload returns the zero Ref for a Pod whose owner is gone.
func (r *podReader) findWorkload(ctx context.Context, pod client.Object) reader.Ref {
	owner := reader.ControllerOf(pod)
	if owner == (reader.Ref{}) {
		return reader.Ref{Kind: reader.PodKind, Name: pod.GetName()}
	}

	workload, _, err := reader.Reader{Cluster: r.Cluster}.Resolve(ctx, pod.GetNamespace(), owner)
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to find the workload for a pod")
	}
	return workload
}

// workloadKeys returns u's keys in cache.IndexWorkload.
func workloadKeys(u *candorv1alpha1.ImageUpdate) []string {
	var keys []string
	for _, c := range rollout.ListContainers(u) {
		keys = append(keys, cache.BucketKey(u.Namespace, c.Name))
	}
	return keys
}

// handleChange enqueues the ImageUpdates whose record a changed Pod of a workload can change.
func (r *podReader) handleChange(ctx context.Context, workload reader.Ref, pod *corev1.Pod) {
	key := cache.BucketKey(pod.Namespace, workload.Name)
	updates, err := cache.ListByInformerIndex(ctx, r.cached, &candorv1alpha1.ImageUpdate{}, cache.IndexWorkload, key)
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the ImageUpdates for a Pod")
	}

	for _, u := range updates {
		for _, c := range rollout.ListContainers(u) {
			isOfPod := u.Namespace == pod.Namespace && c.Kind == workload.Kind && c.Name == workload.Name
			if isOfPod && rollout.MayChange(u, c, pod, r.Clock.Now()) {
				r.noteChange(u.UID, c)
				r.workers.queue.AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(u)}, podDelay)
			}
		}
	}
}

func (r *podReader) noteChange(update types.UID, c candorv1alpha1.AffectedContainer) {
	r.mu.Lock()
	defer r.mu.Unlock()

	changes := map[candorv1alpha1.AffectedContainer]int{}
	maps.Copy(changes, r.listChanges(update))
	r.count++
	changes[c] = r.count
	r.changes.Add(update, changes, changeTTL)
}

func (r *podReader) listChanges(update types.UID) map[candorv1alpha1.AffectedContainer]int {
	changes, _ := r.changes.Get(update)
	stored, _ := changes.(map[candorv1alpha1.AffectedContainer]int)
	return stored
}
