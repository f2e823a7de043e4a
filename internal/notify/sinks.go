// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// SinksOf returns a SignalPolicy's sinks, including the sink defined by spec.webhook. The caller must not modify them. A policy
// that is being deleted has none. Throughout this file, the policy can also stand for a ClusterSignalPolicy.
func SinksOf(p *candorv1alpha1.SignalPolicy) []candorv1alpha1.Sink {
	if !p.DeletionTimestamp.IsZero() {
		return nil
	}
	sinks := slices.Clip(p.Spec.Sinks)
	if p.Spec.Webhook != nil {
		sinks = append(sinks, candorv1alpha1.Sink{Name: candorv1alpha1.WebhookSinkName, Type: candorv1alpha1.SinkWebhook, URL: p.Spec.Webhook.URL})
	}
	return sinks
}

// StatusOf returns a copy of a sink's status, or an initial status if the policy stores none.
func StatusOf(p *candorv1alpha1.SignalPolicy, sink string) candorv1alpha1.SinkStatus {
	for i := range p.Status.Sinks {
		if p.Status.Sinks[i].Name == sink {
			status := p.Status.Sinks[i].DeepCopy()
			convertDeprecated(p, status)
			return *status
		}
	}
	status := candorv1alpha1.SinkStatus{Name: sink}
	if isUnedited := p.Generation == 1; isUnedited {
		// The sink is as old as its policy. If that was recreated, the summary must not replace the changes to older Findings since then.
		status.StartTime = p.CreationTimestamp
	}
	return status
}

// StateKey returns the key under which a sink's state is stored in a Finding's status.notifiedStates field. Tenants can read that field, so
// the key does not contain the name of a ClusterSignalPolicy's sink. It stays the same if the policy is recreated.
func StateKey(p *candorv1alpha1.SignalPolicy, sink string) string {
	if policy.IsCluster(p) {
		return hash("cluster", p.Name, sink)[:16]
	}
	return p.Name + "/" + sink
}

// formerStateKey is the StateKey of earlier versions, which included the UID of a ClusterSignalPolicy.
func formerStateKey(p *candorv1alpha1.SignalPolicy, sink string) string {
	if policy.IsCluster(p) {
		return hash(string(p.UID), p.Name, sink)[:16]
	}
	return StateKey(p, sink)
}

// findStateKey returns the key that holds a sink's state in f, and reports whether there is one. The former key counts only until the
// current one is stored.
func findStateKey(f *candorv1alpha1.Finding, p *candorv1alpha1.SignalPolicy, sink string) (string, bool) {
	key := StateKey(p, sink)
	_, exists := f.Status.NotifiedStates[key]
	if !exists && len(f.Status.NotifiedStates) > 0 {
		key = formerStateKey(p, sink)
		_, exists = f.Status.NotifiedStates[key]
	}
	return key, exists
}

// maxNotifiedStates is the maximum number of keys in a Finding's status.notifiedStates.
const maxNotifiedStates = 256

// StateKeysToRemove returns the keys to remove from f's status.notifiedStates when the key own is stored: those that no sink in the
// policies reads afterwards. If the field is full, a ClusterSignalPolicy's sink also displaces a SignalPolicy's sink. Otherwise, one team
// with too many sinks would disrupt the notifications about all namespaces.
func StateKeysToRemove(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, own string) []string {
	removed := sets.KeySet(f.Status.NotifiedStates).Delete(own)
	var kept []string
	for i := range policies {
		for _, sink := range SinksOf(&policies[i]) {
			if !SelectsOwner(&policies[i], &sink, f.Owner()) {
				continue
			}
			// The former key of the sink that is being stored is not kept, because own replaces it.
			if key, _ := findStateKey(f, &policies[i], sink.Name); removed.Has(key) && StateKey(&policies[i], sink.Name) != own {
				removed.Delete(key)
				kept = append(kept, key)
			}
			if key := suppressedKey(&policies[i], sink.Name); policy.IsCluster(&policies[i]) && removed.Has(key) {
				removed.Delete(key)
				kept = append(kept, key)
			}
		}
	}
	// The keys of a ClusterSignalPolicy's sinks are hashes, which have no slash.
	isNamespaced := func(key string) bool { return strings.Contains(key, "/") }
	if i := slices.IndexFunc(kept, isNamespaced); i >= 0 && len(kept) >= maxNotifiedStates && !isNamespaced(own) {
		removed.Insert(kept[i])
	}
	return sets.List(removed)
}

// SetSinkStatus replaces a sink's status in a SignalPolicy and prunes the entries for sinks that no longer exist.
func SetSinkStatus(p *candorv1alpha1.SignalPolicy, status candorv1alpha1.SinkStatus) {
	var statuses []candorv1alpha1.SinkStatus
	for _, sink := range SinksOf(p) {
		if sink.Name == status.Name {
			statuses = append(statuses, status)
		} else if i := slices.IndexFunc(p.Status.Sinks, func(s candorv1alpha1.SinkStatus) bool { return s.Name == sink.Name }); i >= 0 {
			statuses = append(statuses, p.Status.Sinks[i])
		}
	}
	p.Status.Sinks = statuses
}

// reasonsByPriority lists the reasons that can be copied from a sink's Ready condition to the Notifying condition. The first reason has the
// highest priority.
var reasonsByPriority = []string{
	candorv1alpha1.ReasonSinkMisconfigured, candorv1alpha1.ReasonDeliveryFailed, candorv1alpha1.ReasonMessageNotBuilt,
	candorv1alpha1.ReasonSummaryPending, candorv1alpha1.ReasonOwnerNotFound,
}

// maxNamedSinks is the maximum number of sinks that the Notifying condition names.
const maxNamedSinks = 9

// NotifyingCondition summarizes the conditions of a SignalPolicy's sinks. It takes the first of reasonsByPriority that any sink has, with
// the status of that Ready condition, and names only the sinks with that reason. One failing sink thus makes the condition False.
func NotifyingCondition(sinks []candorv1alpha1.SinkStatus) metav1.Condition {
	for _, reason := range reasonsByPriority {
		var messages []string
		var status metav1.ConditionStatus
		for _, sink := range sinks {
			if ready := meta.FindStatusCondition(sink.Conditions, candorv1alpha1.ConditionReady); ready != nil && ready.Reason == reason {
				status = ready.Status
				messages = append(messages, fmt.Sprintf("Sink %s: %s", sink.Name, ready.Message))
			}
		}
		if more := len(messages) - maxNamedSinks; more > 0 {
			messages = append(messages[:maxNamedSinks], fmt.Sprintf("See status.sinks for %d more.", more))
		}
		if len(messages) > 0 {
			return metav1.Condition{Type: candorv1alpha1.ConditionNotifying, Status: status, Reason: reason, Message: strings.Join(messages, " ")}
		}
	}
	return metav1.Condition{
		Type: candorv1alpha1.ConditionNotifying, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonDelivering, Message: "All sinks are ready.",
	}
}

// convertDeprecated moves the deprecated fields of a sink's status, so that the sink receives no second summary or budget notification.
func convertDeprecated(p *candorv1alpha1.SignalPolicy, status *candorv1alpha1.SinkStatus) {
	old := status.DeprecatedSinkStatus
	status.DeprecatedSinkStatus = candorv1alpha1.DeprecatedSinkStatus{}
	if old.SummarisedAt == nil {
		return
	}

	// summarisedAt is the time up to which the summary stands for all Findings. recipientAt subtracts a quietPeriod to get that time.
	status.SummaryTime = metav1.NewTime(old.SummarisedAt.Add(quietPeriod))
	status.LastDigestTime = *cmp.Or(old.LastDigest, old.SummarisedAt)
	// An exhaustion that began before the upgrade counts as announced.
	c := meta.FindStatusCondition(p.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted)
	if c != nil && c.Status == metav1.ConditionTrue {
		status.BudgetExhaustedTime = c.LastTransitionTime
	}
}
