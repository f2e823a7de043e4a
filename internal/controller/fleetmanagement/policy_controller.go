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
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/tenant"
	"github.com/candor-dev/candor/internal/fleet/wording"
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
	Selectors *planner.Selectors
	Limits    attributes.Limits
	// CheckListed returns an error if the collectors have not been listed yet. This field may be nil.
	CheckListed func() error
	// Tenancy enforces TenantPolicies. If it is nil, none are enforced.
	Tenancy *Tenancy
	Clock   clock.PassiveClock
	Metrics *Metrics
}

// SetupPolicies adds the remoteattributepolicy controller to the manager.
func SetupPolicies(mgr manager.Manager, options controller.Options, s *PolicySyncer) error {
	enqueue := enqueueSelecting(s.Selectors, s.Client, &fleetmanagementv1alpha1.RemoteAttributePolicyList{}, planner.ShownFacts)
	b := builderFor(mgr, options, "remoteattributepolicy", &fleetmanagementv1alpha1.RemoteAttributePolicy{}).
		Watches(&fleetmanagementv1alpha1.Collector{}, enqueue).
		Watches(&fleetmanagementv1alpha1.RemoteAttributePolicy{}, handler.Funcs{DeleteFunc: func(_ context.Context, e event.DeleteEvent, _ requestQueue) {
			s.Selectors.Forget(e.Object.GetUID())
		}})
	b = s.Tenancy.watch(b, func(ctx context.Context, namespace string) []reconcile.Request {
		return lifecycle.Requests(ctx, s.Client, &fleetmanagementv1alpha1.RemoteAttributePolicyList{}, client.InNamespace(namespace))
	})
	return complete(b, reconcilerFor(mgr, s.Clock, s, "RemoteAttributePolicy", "", s.Metrics, nil), "remoteattributepolicy")
}

// Sync implements lifecycle.Syncer.
func (s *PolicySyncer) Sync(ctx context.Context, p *fleetmanagementv1alpha1.RemoteAttributePolicy) (lifecycle.SyncResult, error) {
	awaitsCheck := planner.AwaitsRemovalCheck(p)
	if !awaitsCheck { // before any failure, whose status would otherwise look like that of an earlier version
		allowRemovals(p, s.Clock.Now())
	}

	rules, err := s.Tenancy.Rules(ctx, p.Namespace)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	matches, err := s.match(ctx, p, rules)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	ids, progress := matches.ids, matches.progress
	p.Status.MatchedCount, p.Status.AppliedCount = int32(len(ids)), int32(progress.Applied) //nolint:gosec // a cluster has fewer than 2^31 objects
	s.setTruncated(p, len(ids))
	p.Status.MatchedCollectorIDs = ids[:min(len(ids), maxMatchedIDs)]

	if violation := rules.CheckSelector(p.Spec.Selector.Matchers, p.Spec.Selector.CollectorIDs); violation != nil {
		message := "This policy's attributes will not be set. "
		if rules.InvalidPolicies() != nil {
			message = "Attribute changes in this namespace are suspended. "
		}
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonTenantForbidden, Status: metav1.ConditionFalse, Message: message + violation.Error()}, nil
	}
	if awaitsCheck {
		if message := checkRemoval(p, matches.owned, matches.kept, s.Clock.Now()); message != "" {
			return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonStalled, Status: metav1.ConditionFalse, Message: message}, nil
		}
	}
	if !progress.IsDone() {
		result := describeUnfinished(progress)
		result.PollAfter = time.Minute // a new priority of another policy can finish this one without changing a Collector
		return result, nil
	}
	if len(ids) > 0 {
		message := fmt.Sprintf("The attributes are set on %d of %s.", progress.Applied, wording.Count(len(ids), "collector"))
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonMatched, Message: wording.Sentences(message, describeOverridden(progress))}, nil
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

// policyMatches describes the collectors of one policy.
type policyMatches struct {
	// ids lists the selected collectors, and is sorted.
	ids      []string
	progress attributes.Progress
	// owned has the attributes that the policy has set, and kept has those on selected collectors. Both are filled only for checkRemoval.
	owned, kept extsync.Attributes
}

func (m *policyMatches) addOwned(id string, owned map[string]string, isSelected bool) {
	if len(owned) == 0 {
		return
	}
	m.owned[id] = owned
	if isSelected {
		m.kept[id] = owned
	}
}

// match finds the selected collectors, and counts those that have the attributes.
func (s *PolicySyncer) match(ctx context.Context, p *fleetmanagementv1alpha1.RemoteAttributePolicy, rules tenant.Rules) (policyMatches, error) {
	compiled, err := s.Selectors.Get(p)
	if err != nil {
		return policyMatches{}, &fault.Fault{
			Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: fmt.Errorf("spec.selector is invalid: %w", err),
		}
	}
	var list fleetmanagementv1alpha1.CollectorList
	if err := s.Client.List(ctx, &list, client.InNamespace(p.Namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		return policyMatches{}, &fault.Fault{
			Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonListFailed, Err: fmt.Errorf("listing the Collectors in namespace %s: %w", p.Namespace, err),
		}
	}
	all, err := listPolicies(ctx, s.Client, p.Namespace)
	if err != nil {
		return policyMatches{}, err
	}

	policy := planner.CompilePolicy(p, compiled)
	selects := s.selectorAmong(policy, all, rules)
	unselected := policy.Layer
	unselected.Attributes = nil

	m := policyMatches{progress: attributes.Progress{Priorities: listPriorities(all)}, owned: extsync.Attributes{}, kept: extsync.Attributes{}}
	for i := range list.Items {
		c := &list.Items[i]
		if !c.Status.Registered || syncedReason(c) == fleetmanagementv1alpha1.ReasonDuplicateCollectorID {
			continue
		}

		isSelected := selects(c)
		if isSelected {
			m.ids = append(m.ids, c.Spec.ID)
			m.progress.Add(policy.Layer, c)
		} else {
			m.progress.Add(unselected, c)
		}

		if policy.Retains {
			m.addOwned(c.Spec.ID, attributes.Owned(policy.Layer, c.Status.AttributeOwners), isSelected)
		}
	}
	slices.Sort(m.ids)
	m.ids = slices.Compact(m.ids)
	return m, nil
}

// selectorAmong returns a function that reports whether a policy selects a Collector, according to that Collector's status. all lists the
// policies of the namespace, whose attributes the selector can read.
func (s *PolicySyncer) selectorAmong(policy attributes.Policy, all []fleetmanagementv1alpha1.RemoteAttributePolicy, rules tenant.Rules,
) func(*fleetmanagementv1alpha1.Collector) bool {
	if !policy.IncludesRemote {
		return func(c *fleetmanagementv1alpha1.Collector) bool {
			return policy.Selector.Matches(c.Spec.ID, func(key string) string { return c.Status.LocalAttributes[key] })
		}
	}

	// The list can have another version of the policy, and omits a forbidden one.
	isSelf := func(other attributes.Policy) bool { return other.Name == policy.Name }
	policies := append(slices.DeleteFunc(planner.CompilePolicies(all, s.Selectors, rules), isSelf), policy)
	attributes.SortPolicies(policies)
	index := slices.IndexFunc(policies, isSelf)

	limits := s.Limits
	limits.Forbidden = rules.CheckAttribute
	return func(c *fleetmanagementv1alpha1.Collector) bool {
		return attributes.Select(policies, planner.TargetFromStatus(c), limits)[index].IsSelected
	}
}

func listPriorities(policies []fleetmanagementv1alpha1.RemoteAttributePolicy) map[string]int32 {
	priorities := make(map[string]int32, len(policies))
	for i := range policies {
		layer := planner.PolicyLayer(&policies[i])
		priorities[layer.Name] = layer.Priority
	}
	return priorities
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
