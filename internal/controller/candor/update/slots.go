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
)

const (
	// maxScans is the maximum number of concurrent scans. A namespace has at most one.
	maxScans = 4
	// reservationTime is how long a slot stays reserved if the scan is never stored.
	reservationTime = 30 * time.Second
	// waiterTimeout is how long a namespace keeps its place in the queue after its last request for a slot.
	waiterTimeout = 8 * waitRecheck
	// indexScanning has a single key, "true", which selects the ImageUpdates that have a running scan.
	indexScanning = "scanning"
)

// scanSlots limits the number of concurrent scans, so that candidates do not delay the scans of running workloads. Namespaces get
// the slots in the order in which they asked, so one that has many images cannot take its slot back while others wait.
type scanSlots struct {
	mu sync.Mutex
	// reserved holds the ImageUpdates whose scans may not be in the cache yet.
	reserved map[client.ObjectKey]time.Time
	queue    []waiter
}

// waiter is a namespace that waits for a slot.
type waiter struct {
	namespace   string
	lastRequest time.Time
}

func scanningKeys(o client.Object) []string {
	if isScanRunning(o.(*candorv1alpha1.ImageUpdate)) {
		return []string{"true"}
	}
	return nil
}

// acquire reports whether u can start a scan. If so, the slot is reserved until release is called.
func (s *scanSlots) acquire(ctx context.Context, c client.Reader, u *candorv1alpha1.ImageUpdate, now time.Time) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var running candorv1alpha1.ImageUpdateList
	if err := c.List(ctx, &running, client.MatchingFields{indexScanning: "true"}, client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("listing the running scans: %w", err)
	}
	key, namespaces := client.ObjectKeyFromObject(u), sets.New[string]()
	maps.DeleteFunc(s.reserved, func(other client.ObjectKey, since time.Time) bool {
		return other == key || now.Sub(since) > reservationTime
	})
	for other := range s.reserved {
		namespaces.Insert(other.Namespace)
	}
	for i := range running.Items {
		namespaces.Insert(running.Items[i].Namespace)
	}
	if !s.takeTurn(u.Namespace, namespaces, now) {
		return false, nil
	}
	if s.reserved == nil {
		s.reserved = map[client.ObjectKey]time.Time{}
	}
	s.reserved[key] = now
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
