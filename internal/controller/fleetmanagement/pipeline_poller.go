// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/inventory"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// defaultDriftInterval is the default interval at which all pipelines are listed.
	defaultDriftInterval = 5 * time.Minute
	// failedListDelay is the minimum time between a failed list request and the next attempt.
	failedListDelay = 10 * time.Second
	// orphanedPolls is the number of consecutive polls for which a pipeline must remain orphaned before it is deleted.
	orphanedPolls = 2
)

// NewPipelineInventory returns an inventory that is populated by the list function. interval is the poll interval, or zero if polling is
// disabled.
func NewPipelineInventory(list func(context.Context) ([]fleetclient.Pipeline, error), c clock.PassiveClock, interval time.Duration) *inventory.Inventory[fleetclient.Pipeline] {
	maxAge := defaultDriftInterval
	if interval > 0 {
		maxAge = 2 * interval // so that reconciliations do not cause additional list requests
	}
	return &inventory.Inventory[fleetclient.Pipeline]{
		List: delayAfterFailure(list, c), Clock: c, MaxAge: maxAge,
		ID:   func(p fleetclient.Pipeline) string { return p.ID },
		Name: func(p fleetclient.Pipeline) string { return p.Name },
		Owner: func(p fleetclient.Pipeline) string {
			if owner, owned := pipelines.OwnerOf(p); owned {
				return owner.String()
			}
			return ""
		},
	}
}

// delayAfterFailure wraps list so that, after a failure, calls return the cached error until failedListDelay has elapsed. This prevents
// each Pipeline from retrying the request on its own. The returned function is not safe for concurrent use.
func delayAfterFailure(list func(context.Context) ([]fleetclient.Pipeline, error), c clock.PassiveClock) func(context.Context) ([]fleetclient.Pipeline, error) {
	var failed error
	var since time.Time
	return func(ctx context.Context) ([]fleetclient.Pipeline, error) {
		if failed != nil && c.Since(since) < failedListDelay {
			return nil, failed
		}
		all, err := list(ctx)
		failed = nil
		// Cache only retryable server failures. The client already pauses after a Wait fault, and a canceled request is not a server
		// failure.
		if err != nil && fault.Of(err, "").Kind == fault.Retry && ctx.Err() == nil && !errors.Is(err, fleetclient.ErrOtherStack) {
			failed, since = err, c.Now()
		}
		return all, err
	}
}

// pipelinePoller lists the pipelines and the collectors at regular intervals, and enqueues all Pipelines after each list request.
type pipelinePoller struct {
	*PipelineSyncer
	// orphaned maps a pipeline's ID to the number of consecutive polls for which it has been orphaned.
	orphaned                        map[string]int
	pipelineLogger, collectorLogger listLogger
}

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (*pipelinePoller) NeedLeaderElection() bool { return true }

// Start implements manager.Runnable.
func (p *pipelinePoller) Start(ctx context.Context) error {
	var ticks <-chan time.Time
	if p.DriftInterval > 0 {
		ticker := p.Clock.NewTicker(p.DriftInterval)
		defer ticker.Stop()
		ticks = ticker.C()
		p.poll(ctx, p.Inventory.Ensure) // list now so that the first reconciliations share one request
	}
	counts := p.Clock.NewTicker(p.CollectorPollInterval)
	defer counts.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticks:
			p.poll(ctx, p.Inventory.Refresh)
		case <-counts.C():
			// Refresh is usually a no-op, because the collector controller has just listed the collectors.
			err := p.Collectors.Refresh(ctx, 2*p.CollectorPollInterval)
			p.collectorLogger.logResult(ctx, "collectors", err)
			if err == nil {
				p.enqueueAll(ctx)
			}
		case <-p.recovered:
			p.enqueueAll(ctx)
		}
	}
}

func (p *pipelinePoller) poll(ctx context.Context, list func(context.Context) error) {
	ctx, _ = p.API.Bind(ctx)
	err := list(ctx)
	p.pipelineLogger.logResult(ctx, "pipelines", err)
	if err != nil {
		return // keep the previous list
	}
	p.deleteOrphans(ctx, p.enqueueAll(ctx))
}

// Recovered invalidates the inventory and enqueues all Pipelines. It does not block. Call it when the credentials change or are accepted
// again after a rejection.
func (s *PipelineSyncer) Recovered() {
	s.Inventory.Forget()
	signal(s.recovered)
}

// ensureListed refreshes the inventory if it is older than the given age. A refresh also enqueues all Pipelines.
func (s *PipelineSyncer) ensureListed(ctx context.Context, age time.Duration) error {
	listed, err := s.Inventory.EnsureWithin(ctx, age)
	if listed {
		s.enqueueAll(ctx)
	}
	return err
}

// enqueueAll enqueues every Pipeline that has not been rejected. It returns all Pipelines, including the rejected ones. The returned
// objects belong to the cache and must not be modified.
func (s *PipelineSyncer) enqueueAll(ctx context.Context) []fleetmanagementv1alpha1.Pipeline {
	var list fleetmanagementv1alpha1.PipelineList
	if err := s.Client.List(ctx, &list, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list Pipelines")
		return nil
	}
	for i := range list.Items {
		p := &list.Items[i]
		// Rejected Pipelines are retried after rejectedRetryDelay, not after each list request.
		if !isRejected(p) {
			s.queue.add(client.ObjectKeyFromObject(p))
		}
	}
	return list.Items
}

// enqueueSelectingBy enqueues the Pipelines whose matchers mention a changed attribute. Otherwise, Applied would ignore their new collectors
// until the next list.
func (s *PipelineSyncer) enqueueSelectingBy(ops []fleetclient.Op) {
	var list fleetmanagementv1alpha1.PipelineList
	if err := s.Client.List(context.Background(), &list, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		logf.Log.Error(err, "Failed to list Pipelines")
	}
	isAffected := func(matcher string) bool {
		return slices.ContainsFunc(ops, func(op fleetclient.Op) bool { return strings.Contains(matcher, op.Key) })
	}
	for i := range list.Items {
		if p := &list.Items[i]; p.Status.Collectors != nil && !isRejected(p) && slices.ContainsFunc(p.Spec.Matchers, isAffected) {
			s.queue.add(client.ObjectKeyFromObject(p))
		}
	}
}

// deleteOrphans counts the pipelines that belong to this cluster but no longer have a Pipeline resource. It also deletes them if GCOrphans
// is set. If the list of existing Pipelines is empty, no pipeline counts as an orphan, because the cluster is probably waiting to be
// restored from a backup.
func (p *pipelinePoller) deleteOrphans(ctx context.Context, existing []fleetmanagementv1alpha1.Pipeline) {
	owners := make(map[types.NamespacedName]bool, len(existing))
	for i := range existing {
		owners[client.ObjectKeyFromObject(&existing[i])] = true
	}
	var orphans []fleetclient.Pipeline
	p.Inventory.All(func(live fleetclient.Pipeline) bool {
		owner, owned := pipelines.OwnerOf(live)
		isOurs := owned && owner.Cluster == p.Cluster && !pipelines.IsGrafanaManaged(live)
		if isOurs && len(existing) > 0 && !owners[types.NamespacedName{Namespace: owner.Namespace, Name: owner.Name}] {
			orphans = append(orphans, live)
		}
		return true
	})
	p.Metrics.setOrphans(len(orphans))
	before := p.orphaned
	p.orphaned = make(map[string]int, len(orphans))
	for _, live := range orphans {
		p.orphaned[live.ID] = before[live.ID] + 1
		if !p.GCOrphans || p.orphaned[live.ID] < orphanedPolls {
			continue
		}
		owner, _ := pipelines.OwnerOf(live)
		key := client.ObjectKey{Namespace: owner.Namespace, Name: owner.Name}
		if err := p.Reader.Get(ctx, key, &fleetmanagementv1alpha1.Pipeline{}); !apierrors.IsNotFound(err) {
			continue // the cache was outdated, or the lookup failed
		}
		ctx := logf.IntoContext(ctx, logf.FromContext(ctx).WithValues("Pipeline", klog.KRef(owner.Namespace, owner.Name)))
		if err := p.deletePipeline(ctx, live.ID, "it is orphaned, because its Pipeline no longer exists"); err != nil {
			pipelineLog(ctx, live).Info("Failed to delete an orphaned pipeline", "error", withoutResponse(err).Error())
		}
	}
}
