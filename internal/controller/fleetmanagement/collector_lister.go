// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"cmp"
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// listRetryDelay is the delay before a failed list request is retried, unless the fault specifies a different delay.
const listRetryDelay = time.Minute

// collectorLister refreshes the collector cache every PollInterval. When a collector changes, its Collector resource is enqueued.
type collectorLister struct{ *CollectorSyncer }

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (*collectorLister) NeedLeaderElection() bool { return true }

// Start implements manager.Runnable.
func (l *collectorLister) Start(ctx context.Context) error {
	for retryUnsynced := false; ; {
		err := l.API.Available()
		if err == nil {
			err = l.Cache.Refresh(ctx, 0)
		}
		if ctx.Err() != nil {
			return nil
		}
		l.listLogger.logResult(ctx, "collectors", err)
		if err == nil && retryUnsynced {
			l.enqueueMatching(ctx, "", func(c *fleetmanagementv1alpha1.Collector) bool {
				return !meta.IsStatusConditionTrue(c.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced)
			})
		}
		retryUnsynced = err != nil
		wait := l.PollInterval
		if err != nil {
			wait = listRetryDelay
			if f := fault.Of(err, ""); f.Kind == fault.Wait && f.After > 0 {
				wait = f.After
			}
		}
		timer := l.Clock.NewTimer(wait)
		select {
		case <-ctx.Done():
		case <-timer.C():
		case <-l.recovered:
			retryUnsynced = true
		}
		timer.Stop()
	}
}

// Recovered triggers a list request. It does not block. Call it when the credentials change or when Fleet Management accepts them again.
func (s *CollectorSyncer) Recovered() { signal(s.recovered) }

// CheckListed returns an error if the collectors have not been listed yet.
func (s *CollectorSyncer) CheckListed() error {
	if !s.Cache.Listed().IsZero() {
		return nil
	}
	return cmp.Or(s.API.Available(), error(&fault.Fault{
		Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonListCollectorsFailed, Err: errors.New("the collectors in Fleet Management have not been listed yet"),
	}))
}
