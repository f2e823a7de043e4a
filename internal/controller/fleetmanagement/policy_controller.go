// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=remoteattributepolicies,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=remoteattributepolicies/status,verbs=update

// maxMatchedIDs is the maximum number of IDs in status.matchedCollectorIDs.
const maxMatchedIDs = 1000

// PolicySyncer records the selected collectors in each RemoteAttributePolicy's status, and whether they have its attributes. The collector
// controller sets the attributes.
type PolicySyncer struct {
	// Client reads from a cache.
	Client    client.Reader
	Selectors *Selectors
	// CheckListed returns an error if the collectors have not been listed yet. This field may be nil.
	CheckListed func() error
	// Tenancy enforces TenantPolicies. If it is nil, none are enforced.
	Tenancy *Tenancy
	Clock   clock.PassiveClock
	Metrics *Metrics
}

// SetupPolicies adds the remoteattributepolicy controller to the manager.
func SetupPolicies(mgr manager.Manager, options controller.Options, s *PolicySyncer) error {
	b := builderFor(mgr, options, "remoteattributepolicy", &fleetmanagementv1alpha1.RemoteAttributePolicy{}).
		Watches(&fleetmanagementv1alpha1.Collector{}, s.Selectors.enqueueSelecting(s.Client, &fleetmanagementv1alpha1.RemoteAttributePolicyList{})).
		Watches(&fleetmanagementv1alpha1.RemoteAttributePolicy{}, handler.Funcs{DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ requestQueue) {
			s.Selectors.forget(e.Object.GetUID())
		}})
	b = s.Tenancy.watch(b, func(ctx context.Context, namespace string) []reconcile.Request {
		return lifecycle.Requests(ctx, s.Client, &fleetmanagementv1alpha1.RemoteAttributePolicyList{}, client.InNamespace(namespace))
	})
	return complete(b, reconcilerFor(mgr, s.Clock, s, "RemoteAttributePolicy", "", s.Metrics, nil), "remoteattributepolicy")
}

// Sync implements lifecycle.Syncer.
func (s *PolicySyncer) Sync(ctx context.Context, p *fleetmanagementv1alpha1.RemoteAttributePolicy) (lifecycle.SyncResult, error) {
	ids, progress, err := s.match(ctx, p)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	p.Status.MatchedCount, p.Status.AppliedCount = int32(len(ids)), int32(progress.Applied) //nolint:gosec // a cluster has fewer than 2^31 objects
	s.setTruncated(p, len(ids))
	p.Status.MatchedCollectorIDs = ids[:min(len(ids), maxMatchedIDs)]

	rules, err := s.Tenancy.Rules(ctx, p.Namespace)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	if violation := rules.CheckSelector(p.Spec.Selector.Matchers, p.Spec.Selector.CollectorIDs); violation != nil {
		message := "This policy's attributes will not be set. "
		if rules.InvalidPolicies() != nil {
			message = "Attribute changes in this namespace are suspended. "
		}
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonTenantForbidden, Status: metav1.ConditionFalse, Message: message + violation.Error()}, nil
	}
	if !progress.IsDone() {
		result := describeUnfinished(progress)
		result.PollAfter = time.Minute // a new priority of another policy can finish this one without changing a Collector
		return result, nil
	}
	if len(ids) > 0 {
		message := fmt.Sprintf("The attributes are set on %d of %s.", progress.Applied, formatCount(len(ids), "collector"))
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonMatched, Message: joinSentences(message, describeOverridden(progress))}, nil
	}
	last := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionReady)
	wasNoMatch := last != nil && last.Reason == fleetmanagementv1alpha1.ReasonNoMatch && last.ObservedGeneration == p.Generation
	if s.CheckListed != nil && !wasNoMatch { // after a restart, the previous result is kept until the collectors are listed
		if err := s.CheckListed(); err != nil {
			return lifecycle.SyncResult{
				Reason: fault.Of(err, fleetmanagementv1alpha1.ReasonListCollectorsFailed).Reason, Status: metav1.ConditionUnknown, Message: err.Error(),
				PollAfter: listRecheckDelay, Silent: true,
			}, nil
		}
	}
	return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonNoMatch, Message: "The selector matches no registered Collector in this namespace."}, nil
}

// match returns the sorted IDs of the selected collectors, and counts those that have the attributes.
func (s *PolicySyncer) match(ctx context.Context, p *fleetmanagementv1alpha1.RemoteAttributePolicy) (ids []string, progress attributes.Progress, err error) {
	compiled, err := s.Selectors.get(p)
	if err != nil {
		return nil, progress, &fault.Fault{
			Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: fmt.Errorf("spec.selector is invalid: %w", err),
		}
	}
	var list fleetmanagementv1alpha1.CollectorList
	if err := s.Client.List(ctx, &list, client.InNamespace(p.Namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		return nil, progress, &fault.Fault{
			Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonListFailed, Err: fmt.Errorf("listing the Collectors in namespace %s: %w", p.Namespace, err),
		}
	}
	progress.Priorities, err = s.listPriorities(ctx, p.Namespace)
	if err != nil {
		return nil, progress, err
	}
	selected, unselected := newPolicyLayer(p), newPolicyLayer(p)
	unselected.Attributes = nil
	for i := range list.Items {
		switch c := &list.Items[i]; {
		case !c.Status.Registered, syncedReason(c) == fleetmanagementv1alpha1.ReasonDuplicateCollectorID:
		case compiled.matches(factsFromStatus(c)):
			ids = append(ids, c.Spec.ID)
			progress.Add(selected, c)
		default:
			progress.Add(unselected, c)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids), progress, nil
}

func (s *PolicySyncer) listPriorities(ctx context.Context, namespace string) (map[string]int32, error) {
	var list fleetmanagementv1alpha1.RemoteAttributePolicyList
	if err := s.Client.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		return nil, fmt.Errorf("listing the RemoteAttributePolicies in namespace %s: %w", namespace, err)
	}
	priorities := make(map[string]int32, len(list.Items))
	for i := range list.Items {
		layer := newPolicyLayer(&list.Items[i])
		priorities[layer.Name] = layer.Priority
	}
	return priorities, nil
}

func newPolicyLayer(p *fleetmanagementv1alpha1.RemoteAttributePolicy) attributes.Layer {
	return attributes.Layer{
		Kind: fleetmanagementv1alpha1.OwnerRemoteAttributePolicy, Name: client.ObjectKeyFromObject(p).String(),
		Priority: p.Spec.Priority, Attributes: p.Spec.Attributes,
	}
}

func (s *PolicySyncer) setTruncated(p *fleetmanagementv1alpha1.RemoteAttributePolicy, matched int) {
	c := metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionTruncated, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonNotTruncated,
		Message: "status.matchedCollectorIDs is complete.",
	}
	if matched > maxMatchedIDs {
		c.Status, c.Reason = metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonMatchedIDsTruncated
		c.Message = fmt.Sprintf("status.matchedCollectorIDs contains the first %d of %d IDs. The policy still applies to all selected collectors.", maxMatchedIDs, matched)
	}
	lifecycle.SetCondition(p, s.Clock.Now(), c)
}
