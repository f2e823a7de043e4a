// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const (
	// maxScans is the maximum number of concurrent scans. A namespace has at most one.
	maxScans = 4
	// starvationTime is how long a namespace waits before it gets a scan out of turn.
	starvationTime = time.Hour
	// requestLifetime is how long a request keeps its place, or a slot whose scan was never stored, unless it is repeated.
	requestLifetime = 2 * time.Minute
)

// Queue limits the number of concurrent scans, so that candidates do not delay the scans of running workloads. A free slot goes to the most
// urgent image. One slot at a time goes to a namespace that has had none for too long. A Queue is not safe for concurrent use.
type Queue struct {
	// admitted holds the requests whose scans may not be stored yet.
	waiting, admitted map[types.NamespacedName]*request
}

type request struct {
	key      types.NamespacedName
	priority imageupdate.Priority
	urgency  urgency.Group
	// isRecheck is true if a pull request waits for the scan, and holds budget meanwhile.
	isRecheck bool
	// sharedImages is empty unless other namespaces can use the results.
	sharedImages []string
	// since is the time of the request, or of the namespace's latest scan if that is later.
	since    time.Time
	repeated time.Time
}

func keyOf(u *candorv1alpha1.ImageUpdate) types.NamespacedName {
	return types.NamespacedName{Namespace: u.Namespace, Name: u.Name}
}

func newRequest(u *candorv1alpha1.ImageUpdate, now time.Time) *request {
	r := &request{
		key:       keyOf(u),
		priority:  imageupdate.ScanPriority(u, now),
		urgency:   imageupdate.ScanUrgency(u),
		isRecheck: imageupdate.IsRecheckRequested(u),
		since:     now,
		repeated:  now,
	}
	if u.Spec.ClusterPolicy != "" {
		for _, image := range Containers(u) {
			r.sharedImages = append(r.sharedImages, imageupdate.Reference(image))
		}
	}
	return r
}

// NewQueue returns a Queue with the requests that are stored in ImageUpdates, so that a restart keeps their order.
func NewQueue(updates []candorv1alpha1.ImageUpdate, now time.Time) *Queue {
	q := &Queue{waiting: map[types.NamespacedName]*request{}, admitted: map[types.NamespacedName]*request{}}
	lastScans := map[string]time.Time{}
	for i := range updates {
		u := &updates[i]
		if scan := u.Status.Scan; scan != nil && scan.StartTime.After(lastScans[u.Namespace]) {
			lastScans[u.Namespace] = scan.StartTime.Time
		}
		if !u.Status.ScanRequestTime.IsZero() && !imageupdate.IsScanRunning(u) {
			r := newRequest(u, now)
			r.since = u.Status.ScanRequestTime.Time
			q.waiting[r.key] = r
		}
	}
	for key, r := range q.waiting {
		if last := lastScans[key.Namespace]; last.After(r.since) {
			r.since = last
		}
	}
	return q
}

// Join adds or repeats u's request.
func (q *Queue) Join(u *candorv1alpha1.ImageUpdate, now time.Time) {
	r := newRequest(u, now)
	if earlier := cmp.Or(q.waiting[r.key], q.admitted[r.key]); earlier != nil {
		r.since = earlier.since
	}
	delete(q.admitted, r.key)
	q.waiting[r.key] = r
}

// Leave removes u's request, because its scan is stored, blocked or no longer needed.
func (q *Queue) Leave(u *candorv1alpha1.ImageUpdate) {
	delete(q.waiting, keyOf(u))
	delete(q.admitted, keyOf(u))
}

// IsEmpty reports whether no request waits.
func (q *Queue) IsEmpty() bool { return len(q.waiting) == 0 }

// Admit is like Join, and reserves a slot if it is u's turn. scanning lists the ImageUpdates whose scans have Jobs.
func (q *Queue) Admit(u *candorv1alpha1.ImageUpdate, scanning []candorv1alpha1.ImageUpdate, now time.Time) bool {
	q.Join(u, now)
	key := keyOf(u)
	if !slices.Contains(q.Next(scanning, now), key) {
		return false
	}
	q.admitted[key] = q.waiting[key]
	delete(q.waiting, key)
	for other, r := range q.waiting {
		if other.Namespace == u.Namespace {
			r.since = now
		}
	}
	return true
}

// Next drops the expired requests, and returns the ImageUpdates that get the free slots.
func (q *Queue) Next(scanning []candorv1alpha1.ImageUpdate, now time.Time) []types.NamespacedName {
	if len(scanning) >= maxScans {
		return nil
	}
	isExpired := func(_ types.NamespacedName, r *request) bool { return now.Sub(r.repeated) > requestLifetime }
	maps.DeleteFunc(q.waiting, isExpired)
	maps.DeleteFunc(q.admitted, isExpired)
	running := slices.Collect(maps.Values(q.admitted))
	for i := range scanning {
		if u := &scanning[i]; q.admitted[keyOf(u)] == nil {
			running = append(running, newRequest(u, now))
		}
	}
	var next []types.NamespacedName
	waiting := slices.Collect(maps.Values(q.waiting))
	for len(running) < maxScans {
		waiting = slices.DeleteFunc(waiting, func(r *request) bool { return slices.ContainsFunc(running, r.mustFollow) })
		if len(waiting) == 0 {
			break
		}
		chosen := chooseRequest(waiting, running, now)
		running = append(running, chosen)
		next = append(next, chosen.key)
	}
	return next
}

func chooseRequest(waiting, running []*request, now time.Time) *request {
	first := slices.MinFunc(waiting, (*request).compare)
	longest := slices.MinFunc(waiting, func(a, b *request) int { return cmp.Or(a.since.Compare(b.since), a.compare(b)) })
	isOutOfTurn := func(r *request) bool { return first.compare(r) < 0 }
	if now.Sub(longest.since) < starvationTime || slices.ContainsFunc(running, isOutOfTurn) {
		return first
	}
	for _, r := range waiting {
		if r.key.Namespace == longest.key.Namespace && r.compare(longest) < 0 {
			longest = r
		}
	}
	return longest
}

// mustFollow reports whether r must wait for a running scan. A shared scan waits for those that have one of its images, and then uses
// their results.
func (r *request) mustFollow(running *request) bool {
	isScanned := func(image string) bool { return slices.Contains(running.sharedImages, image) }
	return r.key.Namespace == running.key.Namespace || slices.ContainsFunc(r.sharedImages, isScanned)
}

func (r *request) compare(other *request) int {
	switch {
	case r.priority != other.priority && max(r.priority, other.priority) == imageupdate.PriorityNewExploit:
		return cmp.Compare(other.priority, r.priority)
	case r.isRecheck == other.isRecheck:
		return cmp.Or(r.urgency.Compare(other.urgency), cmp.Compare(r.key.Namespace, other.key.Namespace), cmp.Compare(r.key.Name, other.key.Name))
	case r.isRecheck:
		return -1
	default:
		return 1
	}
}
