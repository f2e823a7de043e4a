// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const (
	// maxScans is the maximum number of concurrent scans. A namespace has at most one.
	maxScans = 4
	// reservationTime is how long a slot stays reserved if the scan is never stored.
	reservationTime = 30 * time.Second
	// waiterTimeout is how long a namespace keeps its place in the queue after its last request for a slot.
	waiterTimeout = 8 * waitRecheck
	// indexScanning selects the ImageUpdates that wait for reports, by the namespace of their Jobs or by anyNamespace.
	indexScanning, anyNamespace = "scanning", "*"
)

// scanSlots limits the number of concurrent scans, so that candidates do not delay the scans of running workloads. Namespaces get
// the slots in the order in which they asked, so one that has many images cannot take its slot back while others wait.
type scanSlots struct {
	mu sync.Mutex
	// reserved holds the ImageUpdates whose scans may not be in the cache yet.
	reserved map[client.ObjectKey]reservation
	queue    []waiter
}

type reservation struct {
	since time.Time
	// sharedImages is empty unless other namespaces can use the results.
	sharedImages []string
}

// waiter is a namespace that waits for a slot.
type waiter struct {
	namespace   string
	lastRequest time.Time
}

func scanningKeys(o client.Object) []string {
	if u := o.(*candorv1alpha1.ImageUpdate); isScanRunning(u) && len(jobsOf(u)) > 0 {
		return []string{anyNamespace, jobNamespace(u)}
	}
	return nil
}

// referencesOf returns the images that u compares.
func referencesOf(u *candorv1alpha1.ImageUpdate) []string {
	var references []string
	for _, image := range imageupdate.Containers(u) {
		references = append(references, imageupdate.Reference(image))
	}
	return references
}

// acquire reports whether u can start a scan. If so, the slot is reserved until release is called. A shared scan waits for the other
// shared scans that have one of its images, and then uses their results.
func (s *scanSlots) acquire(ctx context.Context, c client.Reader, u *candorv1alpha1.ImageUpdate, isShared bool, now time.Time) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var running candorv1alpha1.ImageUpdateList
	if err := c.List(ctx, &running, client.MatchingFields{indexScanning: anyNamespace}, client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("listing the running scans: %w", err)
	}
	key, namespaces, sharedImages := client.ObjectKeyFromObject(u), sets.New[string](), sets.New[string]()
	maps.DeleteFunc(s.reserved, func(other client.ObjectKey, r reservation) bool {
		return other == key || now.Sub(r.since) > reservationTime
	})
	for other, r := range s.reserved {
		namespaces.Insert(other.Namespace)
		sharedImages.Insert(r.sharedImages...)
	}
	for i := range running.Items {
		other := &running.Items[i]
		namespaces.Insert(other.Namespace)
		if other.Status.Scan.Namespace != "" {
			sharedImages.Insert(referencesOf(other)...)
		}
	}
	own := reservation{since: now}
	if isShared {
		own.sharedImages = referencesOf(u)
	}
	if sharedImages.HasAny(own.sharedImages...) || !s.takeTurn(u.Namespace, namespaces, now) {
		return false, nil
	}
	if s.reserved == nil {
		s.reserved = map[client.ObjectKey]reservation{}
	}
	s.reserved[key] = own
	return true, nil
}

// takeTurn reports whether a slot is free for a namespace after all that have waited longer. Otherwise, the namespace joins the queue,
// unless it is one of the busy ones that have a slot.
func (s *scanSlots) takeTurn(namespace string, busy sets.Set[string], now time.Time) bool {
	if busy.Has(namespace) {
		return false
	}
	s.queue = slices.DeleteFunc(s.queue, func(w waiter) bool { return now.Sub(w.lastRequest) > waiterTimeout })
	place := slices.IndexFunc(s.queue, func(w waiter) bool { return w.namespace == namespace })
	if place < 0 {
		place, s.queue = len(s.queue), append(s.queue, waiter{namespace: namespace})
	}
	if place >= maxScans-busy.Len() {
		s.queue[place].lastRequest = now
		return false
	}
	s.queue = slices.Delete(s.queue, place, place+1)
	return true
}

func (s *scanSlots) release(u *candorv1alpha1.ImageUpdate) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.reserved, client.ObjectKeyFromObject(u))
}
