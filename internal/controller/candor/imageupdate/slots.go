// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"fmt"
	"sync"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// indexScanning selects the ImageUpdates that wait for reports, by the namespace of their Jobs or by anyNamespace. With
// notStarted, it selects those that wait for a scan.
const indexScanning, anyNamespace, notStarted = "scanning", "*", "-"

func scanningKeys(o client.Object) []string {
	switch u := o.(*candorv1alpha1.ImageUpdate); {
	case scan.HoldsSlot(u):
		return []string{anyNamespace, scan.JobNamespace(u)}
	case scan.IsWaiting(u):
		return []string{notStarted}
	default:
		return nil
	}
}

// slotRank is the rank in the work queue of an ImageUpdate that holds a slot, or whose turn has come. A scan takes several
// reconciliations. With a lower rank, each would wait for the searches of all other images, while those images wait for the slot.
const slotRank = int(imageupdate.PriorityNewExploit) + 1

func (r *Reconciler) rankOf(u *candorv1alpha1.ImageUpdate) int {
	if imageupdate.IsScanRunning(u) {
		return slotRank
	}
	return int(imageupdate.ScanPriority(u, r.Clock.Now()))
}

// workers lets a scan reach the running controller. Its fields are set before the first reconciliation.
type workers struct {
	// lifetime ends when the controller stops.
	lifetime context.Context
	queue    workqueue.TypedRateLimitingInterface[reconcile.Request]
}

func (w *workers) wake(key client.ObjectKey) {
	lifecycle.AddRanked(w.queue, reconcile.Request{NamespacedName: key}, slotRank)
}

// scanSlots connects the queue for scans to the stored scans, and to the controller's workers.
type scanSlots struct {
	client  client.Reader
	clock   clock.PassiveClock
	workers *workers

	mu    sync.Mutex
	queue *scan.Queue
}

// restore fills the queue once. It must precede all other methods.
func (s *scanSlots) restore(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.queue != nil {
		return nil
	}
	var all candorv1alpha1.ImageUpdateList
	if err := s.client.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("listing ImageUpdates: %w", err)
	}
	s.queue = scan.NewQueue(all.Items, s.clock.Now())
	return nil
}

// acquire reports whether u can start a scan. Otherwise, u waits in the queue.
func (s *scanSlots) acquire(ctx context.Context, u *candorv1alpha1.ImageUpdate) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	scanning, err := s.listScanning(ctx)
	return err == nil && s.queue.Admit(u, scanning, s.clock.Now()), err
}

func (s *scanSlots) join(u *candorv1alpha1.ImageUpdate) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queue.Join(u, s.clock.Now())
}

func (s *scanSlots) leave(u *candorv1alpha1.ImageUpdate) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queue.Leave(u)
}

// wakeNext enqueues the ImageUpdates whose turn has come, so that no slot stays free until their next poll.
func (s *scanSlots) wakeNext(ctx context.Context) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.queue.IsEmpty() {
		return
	}
	scanning, err := s.listScanning(ctx)
	if err != nil { // that poll reports the error
		return
	}
	for _, key := range s.queue.Next(scanning, s.clock.Now()) {
		s.workers.wake(key)
	}
}

// isAnyWaiting reports whether scan.IsWaiting holds for any ImageUpdate.
func (s *scanSlots) isAnyWaiting(ctx context.Context) (bool, error) {
	var list candorv1alpha1.ImageUpdateList
	if err := s.client.List(ctx, &list, client.MatchingFields{indexScanning: notStarted}, client.Limit(1)); err != nil {
		return false, fmt.Errorf("listing the waiting scans: %w", err)
	}
	return len(list.Items) > 0, nil
}

func (s *scanSlots) listScanning(ctx context.Context) ([]candorv1alpha1.ImageUpdate, error) {
	var list candorv1alpha1.ImageUpdateList
	if err := s.client.List(ctx, &list, client.MatchingFields{indexScanning: anyNamespace}, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing the running scans: %w", err)
	}
	return list.Items, nil
}
