// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"maps"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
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
	origins *origins.Reader

	// changes maps the UID of an ImageUpdate to a map from each container with a changed Pod to the number of that change. A stored
	// map is never modified. mu is held to replace one.
	changes *lru.LRUExpireCache
	mu      sync.Mutex
	count   int
	// observations maps observationKeys to readings, and elsewhereKeys to sightings. It also has unreadKeys.
	observations *lru.LRUExpireCache
}

type observationKey struct {
	update    types.UID
	container candorv1alpha1.AffectedContainer
}

// unreadKey marks a result of listUnread that has caused its reading.
type unreadKey struct {
	observationKey
	cause string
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
func (r *podReader) record(ctx context.Context, u *candorv1alpha1.ImageUpdate, renewal rollout.Renewal) time.Duration {
	for c, cause := range r.listUnread(ctx, u) {
		key := unreadKey{observationKey{u.UID, c}, cause}
		if _, isNoted := r.observations.Get(key); !isNoted {
			r.noteChange(u.UID, c)
		}
		r.observations.Add(key, true, 2*obsoleteRetention) // it must outlast the time between two reconciliations
	}

	changes, now := r.listChanges(u.UID), r.Clock.Now()
	var next time.Duration
	for _, c := range rollout.ListContainers(u) {
		maxAge := rollout.Recheck(u, c, now)
		if maxAge == 0 && changes[c] == 0 {
			continue
		}

		o, err := r.observe(ctx, u, c, changes[c], maxAge, renewal)
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to read the Pods of a workload", "workload", c.Kind+"/"+c.Name)
			next = lifecycle.Earliest(next, blockedRecheck)
			continue
		}

		rollout.Record(u, o)
		if interval := o.MaxAge(rollout.Recheck(u, c, now)); interval > 0 {
			next = lifecycle.Earliest(next, lifecycle.UntilTime(o.Time.Add(interval), now))
		}
	}

	for _, end := range renewal.Ends {
		if end.After(now) {
			next = lifecycle.Earliest(next, lifecycle.UntilTime(end, now))
		}
	}
	return next
}

// observe returns the latest reading of a container, unless that is older than the numbered change, than maxAge or than the end of a
// trial. The change and maxAge can be zero.
func (r *podReader) observe(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.AffectedContainer, change int, maxAge time.Duration, renewal rollout.Renewal,
) (*rollout.Observation, error) {
	key, retry := observationKey{u.UID, c}, u.Annotations[candorv1alpha1.AnnotationRetry]
	if cached, isCached := r.observations.Get(key); isCached {
		last := cached.(reading)
		maxAge = last.MaxAge(maxAge)
		isExpired := (maxAge > 0 && r.Clock.Since(last.Time) >= maxAge) || renewal.HasEndBetween(last.Time, r.Clock.Now())
		isExpired = isExpired || (renewal.IsAwaited && !last.Renewal.IsAwaited) // it lacks the rest of a release
		if !isExpired && last.change >= change && last.generation == u.Generation && last.retry == retry {
			o := *last.Observation
			o.Renewal = renewal
			return &o, nil
		}
	}

	o, err := r.read(ctx, u, u.Namespace, c)
	o.Renewal = renewal
	if err == nil && rollout.NeedsRelease(u, o) {
		err = r.Cluster.ObserveRelease(ctx, u.Namespace, o, func(workload reader.Ref) (bool, error) { return r.isDeployedWith(ctx, u, workload) })
	}
	if err != nil {
		return nil, err
	}

	r.observations.Add(key, reading{o, u.Generation, retry, change}, observationTTL)
	return o, nil
}

// isDeployedWith reports whether the resource that deploys u's workloads also deploys another one.
func (r *podReader) isDeployedWith(ctx context.Context, u *candorv1alpha1.ImageUpdate, workload reader.Ref) (bool, error) {
	other := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: u.Namespace}}
	other.Spec.Containers = []candorv1alpha1.AffectedContainer{{Kind: workload.Kind, Name: workload.Name}}
	origin, err := r.origins.Status(ctx, other)
	return err == nil && imageupdate.OriginKey(origin) == imageupdate.OriginKey(u.Status.Origin), err
}

// read requests a workload and its Pods. The namespace can be another than u's.
func (r *podReader) read(ctx context.Context, u *candorv1alpha1.ImageUpdate, namespace string, c candorv1alpha1.AffectedContainer) (*rollout.Observation, error) {
	o := rollout.NewObservation(u, c, r.Clock.Now())
	return o, r.Cluster.Observe(ctx, namespace, o)
}

// listUnread returns the containers that may have a new version, each with a text that changes with that sign. Their Pods can have
// changed while the manager was not watching, and an unready Pod or a CronJob's template causes no further event.
func (r *podReader) listUnread(ctx context.Context, u *candorv1alpha1.ImageUpdate) map[candorv1alpha1.AffectedContainer]string {
	unread := map[candorv1alpha1.AffectedContainer]string{}
	for _, c := range u.Spec.FormerContainers {
		unread[c] = u.Spec.Image.Digest
	}

	for _, candidate := range u.Status.Candidates {
		for _, report := range r.Cluster.Pool.DescribeImage(imageupdate.ProviderOf(u), candidate.Digest) {
			if report.Subject.Namespace != u.Namespace || candidate.Digest == u.Spec.Image.Digest {
				continue
			}
			scanned, _ := r.findContainer(ctx, report.Subject) // a later reconciliation tries again
			for _, c := range u.Spec.Containers {
				if c.Kind == scanned.Kind && c.Name == scanned.Name && c.Container == scanned.Container {
					unread[c] += candidate.Digest
				}
			}
		}
	}
	return unread
}

// findContainer returns the container that a report is about, without its Finding. The result is zero if the workload is gone.
func (r *podReader) findContainer(ctx context.Context, subject findings.Subject) (candorv1alpha1.AffectedContainer, error) {
	workload, exists, err := reader.Reader{Cluster: r.Cluster}.Resolve(ctx, subject.Namespace, reader.Ref{Kind: subject.Kind, Name: subject.Name})
	if !exists {
		return candorv1alpha1.AffectedContainer{}, err
	}
	return candorv1alpha1.AffectedContainer{Kind: workload.Kind, Name: workload.Name, Container: subject.Container}, nil
}

// handleReport enqueues the ImageUpdates of a namespace that have a candidate with one of a report's images.
func (r *podReader) handleReport(ctx context.Context, report *pool.Report) {
	for _, digest := range report.Digests() {
		updates, _ := cache.ListByInformerIndex(ctx, r.cached, &candorv1alpha1.ImageUpdate{}, indexCandidate, digest) // reading the cache does not fail
		for _, u := range updates {
			if u.Namespace == report.GetNamespace() {
				r.workers.queue.AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(u)}, podDelay)
			}
		}
	}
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
