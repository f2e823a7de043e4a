// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// maxDeleted limits the deleted Findings that wait for one sink, as during its outage.
	maxDeleted = 10000
	// endDelay is how long the sink of a SignalPolicy collects deleted Findings. It is short, because the namespace may be recreated.
	endDelay = 2 * time.Second
	// endRecheck is the time between the checks of a sink whose namespace was deleted, and maxEndTime is the time after which they end.
	endRecheck, maxEndTime = time.Minute, 24 * time.Hour
)

// deletedFindings holds the results of notify.EndDeleted that one sink has yet to receive. A restart loses them, because only a finalizer
// could keep a Finding, and that would block the deletion of its namespace. The sink of a ClusterSignalPolicy then receives the namespace's
// name instead. The zero value is ready for concurrent use.
type deletedFindings struct {
	mu    sync.Mutex
	byUID map[types.UID]*candorv1alpha1.Finding
}

// add reports whether there was room for f.
func (d *deletedFindings) add(f *candorv1alpha1.Finding) bool {
	d.mu.Lock()
	defer d.mu.Unlock()

	if len(d.byUID) >= maxDeleted {
		return false
	}
	if d.byUID == nil {
		d.byUID = map[types.UID]*candorv1alpha1.Finding{}
	}
	d.byUID[f.UID] = f
	return true
}

func (d *deletedFindings) remove(uid types.UID) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.byUID, uid)
}

// list returns the Findings in a fixed order, so that a repeated message has the same key.
func (d *deletedFindings) list() []*candorv1alpha1.Finding {
	d.mu.Lock()
	defer d.mu.Unlock()

	var list []*candorv1alpha1.Finding
	for _, uid := range slices.Sorted(maps.Keys(d.byUID)) {
		list = append(list, d.byUID[uid])
	}
	return list
}

// record stores a delivered state, as the API server does for a Finding that exists.
func (d *deletedFindings) record(state notify.FindingState) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if f := d.byUID[state.UID]; f != nil {
		f = new(*f) // The sinks of a policy share the Finding.
		f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{state.Key: state.State}
		d.byUID[state.UID] = f
	}
}

// lastSettings is what a program's sink was at its last check. It outlasts a SignalPolicy and a Secret that are deleted with their namespace.
type lastSettings struct {
	target notify.Target
	// destination is nil unless the sink's Secret could be read once.
	destination *Destination
}

// rememberSettings keeps the sink's settings and status. destination is nil if it could not be resolved.
func (m *sinkMemory) rememberSettings(target notify.Target, status candorv1alpha1.SinkStatus, destination *Destination) {
	if format := sinkformat.FormatOf(target.Sink); format.IsChat || format.IsStateless {
		m.last.Store(nil)
		return
	}

	policy := new(*target.Policy)
	policy.Status = candorv1alpha1.SignalPolicyStatus{Sinks: []candorv1alpha1.SinkStatus{status}}
	if last := m.last.Load(); destination == nil && last != nil && last.target.Policy.Generation == policy.Generation {
		destination = last.destination
	}
	m.last.Store(&lastSettings{notify.Target{Cluster: target.Cluster, Page: target.Page, Policy: policy, Sink: target.Sink}, destination})
}

// rememberDeleted keeps a deleted Finding for the sinks of one kind of policy that await its end.
func (r *Reconciler) rememberDeleted(ctx context.Context, f *candorv1alpha1.Finding, queue sinkQueue, isCluster bool) {
	ended := notify.EndDeleted(f, r.Clock.Now())
	if ended == nil {
		return
	}

	governs, delay := func(key SinkKey) bool { return key.Namespace == f.Namespace }, endDelay
	if isCluster { // The labels that have selected the namespace can be gone, so the Finding's status names the policies.
		governs = func(key SinkKey) bool {
			return key.Namespace == "" && slices.Contains(f.Status.ClusterPolicies, key.Policy)
		}
		delay = r.GroupingDelay
	}

	for k, value := range r.memories.Range {
		key, m := k.(SinkKey), value.(*sinkMemory)
		if last := m.last.Load(); last == nil || !governs(key) || !last.target.AwaitsEnd(ended) {
			continue
		}
		if !m.deleted.add(ended) {
			logf.FromContext(ctx).Info("Dropped the Resolved event of a deleted Finding", "Finding", klog.KObj(f), "sink", key.Sink,
				"cause", "too many such events are waiting for the sink")
		}
		queue.AddAfter(key, delay)
	}
}

// endSink is the reconciliation of a sink whose policy is gone. If its namespace was deleted, a program still receives the end of each
// Finding, for up to maxEndTime. endSink returns the time until the next check, or zero once the sink is forgotten.
func (r *Reconciler) endSink(ctx context.Context, key SinkKey) (time.Duration, error) {
	m := r.loadMemory(key)
	last := m.last.Load()
	if key.Namespace == "" || last == nil || last.destination == nil {
		return 0, nil
	}
	if m.endTime.IsZero() {
		if namespace, err := r.readLiveNamespace(ctx, key.Namespace); namespace != nil || err != nil {
			return 0, err
		}
		m.endTime = r.Clock.Now()
	}
	if r.Clock.Since(m.endTime) > maxEndTime {
		return 0, nil
	}

	target := last.target
	target.Deleted = m.deleted.list()
	var err error
	if messages := target.PlanEnds(r.Clock.Now()); len(messages) > 0 {
		m.delivery = &delivery{remaining: messages, firing: firingAlerts{}}
		status := notify.StatusOf(target.Policy, key.Sink)
		err = r.deliver(ctx, target, *last.destination, m, &status)
		m.rememberSettings(target, status, last.destination)
		m.delivery, m.status = nil, nil
	}

	// The Findings can be deleted later than the policy, and the handler needs the sink's memory until then.
	mayGetFindings := len(cache.ListCachedFindings(ctx, r.Client, key.Namespace)) > 0 || r.Clock.Since(m.endTime) < endRecheck
	switch {
	case errors.Is(err, errTurnEnded):
		return time.Millisecond, nil
	case err != nil:
		logf.FromContext(ctx).Error(err, "Failed to send the Resolved events of a deleted namespace")
		return maxShortRetryDelay, nil
	case mayGetFindings:
		return endRecheck, nil
	default:
		return 0, nil
	}
}

// listDeleted returns the value for notify.Target.Deleted, and forgets the other Findings. One that a user has deleted from a namespace
// has not ended, and the report controller recreates it.
func (r *Reconciler) listDeleted(ctx context.Context, target notify.Target, m *sinkMemory) ([]*candorv1alpha1.Finding, error) {
	var list []*candorv1alpha1.Finding
	namespaces := map[string]client.Object{}
	for _, f := range m.deleted.list() {
		if !target.AwaitsEnd(f) {
			m.deleted.remove(f.UID)
			continue
		}

		if _, isRead := namespaces[f.Namespace]; !isRead {
			namespace, err := r.readLiveNamespace(ctx, f.Namespace)
			if err != nil {
				return nil, err
			}
			namespaces[f.Namespace] = namespace
		}

		namespace := namespaces[f.Namespace]
		if namespace == nil || namespace.GetCreationTimestamp().After(f.CreationTimestamp.Time) { // It is gone, or was recreated.
			list = append(list, f)
		} else {
			m.deleted.remove(f.UID)
		}
	}
	return list, nil
}

// readLiveNamespace returns nil for a namespace that is terminating or gone. The cache could be behind the deletion of the Findings.
func (r *Reconciler) readLiveNamespace(ctx context.Context, name string) (client.Object, error) {
	namespace := cache.NamespaceType()
	switch err := r.APIReader.Get(ctx, client.ObjectKey{Name: name}, namespace); {
	case apierrors.IsNotFound(err), namespace.GetDeletionTimestamp() != nil:
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading namespace %s: %w", name, err)
	default:
		return namespace, nil
	}
}
