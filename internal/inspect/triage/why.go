// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation/passage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/notify"
)

const (
	// maxEvents is the maximum number of events that `kubectl candor why` prints.
	maxEvents = 10
	// maxTextBytes is the maximum length of an event message in the output, in bytes.
	maxTextBytes = 300
)

// History holds a Finding and the resources that explain its state in `kubectl candor why` and on the Finding's page. It is not the
// Finding's spec.history. Resources that the user cannot read are omitted, and the page passes no Events and no Explanation.
type History struct {
	Finding         *candorv1alpha1.Finding
	Policies        []candorv1alpha1.SignalPolicy
	OperatingPolicy *candorv1alpha1.OperatingPolicy
	Rules           suppression.Rules
	Explanation     *candorv1alpha1.Explanation
	Events          []corev1.Event
	// Updates is for ListUpdateSteps.
	Updates []candorv1alpha1.ImageUpdate
	// Others holds the Findings in the same namespace. It is needed only if Finding was replaced.
	Others []candorv1alpha1.Finding
	// LacksPolicies and LacksOperatingPolicy are true if those resources could not be read, so that their absence proves nothing.
	LacksPolicies, LacksOperatingPolicy bool
}

// WhyRow is a row in the output of `kubectl candor why`.
type WhyRow struct {
	Name string `json:"name"`
	// Result is "yes", "no", "unknown" or a relative time, such as "3d ago".
	Result string `json:"result"`
	Reason string `json:"reason"`
}

const (
	yes     = "yes"
	no      = "no"
	unknown = "unknown"
)

// Steps describes the Finding's current state in a fixed order of rows: Seen, the known exploits, Notified for each sink, Explained if an
// LLM is configured, Suppressed, Due, and the latest events. Timeline has the changes to individual IDs.
func (h *History) Steps(now time.Time) []WhyRow {
	seen := []WhyRow{h.seenStep(now)}

	switch {
	case h.Finding.Spec.Observed == candorv1alpha1.OutcomeReplaced: // the other steps continue in the new Finding
		return slices.Concat(seen, []WhyRow{h.replacedStep()}, h.eventSteps(now))
	case h.Finding.Status.FirstSeenTime.IsZero(): // the other steps would take the missing status for a result
		return seen
	}

	steps := slices.Concat(seen, []WhyRow{h.exploitedStep()}, h.notifiedSteps(now))
	if h.findCondition(candorv1alpha1.ConditionExplained) != nil { // Candor sets it only if an LLM is configured.
		steps = append(steps, h.explainedStep())
	}
	return slices.Concat(steps, []WhyRow{h.suppressedStep(now), h.dueStep(now)}, h.eventSteps(now))
}

func (h *History) seenStep(now time.Time) WhyRow {
	status := h.Finding.Status
	if status.FirstSeenTime.IsZero() {
		return WhyRow{"Seen", unknown, "Candor has not processed the Finding yet. Check that Candor is running."}
	}
	reason := fmt.Sprintf("Candor first saw the problem at %s.", formatTime(status.FirstSeenTime))
	if verified := h.findCondition(candorv1alpha1.ConditionVerified); verified != nil {
		reason += " " + verified.Message
	}
	if observed := h.Finding.Spec.ObservedReason; !strings.Contains(reason, observed) { // the condition usually repeats it
		reason += " " + observed
	}
	return WhyRow{"Seen", FormatAge(status.FirstSeenTime.Time, now), reason}
}

// replacedStep names the Finding that continues the history. WorkloadsOf returns a Finding's own workload first, followed by those of the
// Findings that it replaces.
func (h *History) replacedStep() WhyRow {
	old := h.Finding.Spec.Source
	for i := range h.Others {
		f := &h.Others[i]
		source, isSuccessor := f.Spec.Source, slices.Contains(findings.WorkloadsOf(f), findings.WorkloadsOf(h.Finding)[0])
		if isSuccessor && source.Provider == old.Provider && source.Container == old.Container && f.Spec.Observed != candorv1alpha1.OutcomeReplaced {
			return WhyRow{"Replaced", yes, fmt.Sprintf(
				"The history continues in the Finding for %s/%s: kubectl candor why %s -n %s", source.Kind, source.Name, f.Name, f.Namespace)}
		}
	}
	return WhyRow{"Replaced", yes, "This does not mean that the problem was fixed. To list the current Findings, run: kubectl get findings -n " +
		h.Finding.Namespace}
}

// DescribeMissingExploitData explains why Findings may lack exploit data. It returns an empty string if the data is up to date.
// isUnread is true if reading the OperatingPolicy has failed.
func DescribeMissingExploitData(operatingPolicy *candorv1alpha1.OperatingPolicy, isUnread bool) string {
	if operatingPolicy == nil && isUnread {
		return "The OperatingPolicy could not be read. Its field spec.exploitData.kev turns on exploit data."
	}
	if operatingPolicy == nil {
		return "The OperatingPolicy does not exist. Its field spec.exploitData.kev turns on exploit data."
	}
	available := meta.FindStatusCondition(operatingPolicy.Status.Conditions, candorv1alpha1.ConditionExploitDataAvailable)
	switch {
	case operatingPolicy.Spec.ExploitData == nil || operatingPolicy.Spec.ExploitData.KEV == nil:
		return "The OperatingPolicy does not set spec.exploitData.kev."
	case available == nil:
		return "Candor has not read the exploit data yet."
	case available.Status != metav1.ConditionTrue:
		return available.Message
	default:
		return ""
	}
}

// receiptRows is for a user who cannot read the ClusterSignalPolicies that select the Finding.
var receiptRows = map[notify.Receipt]struct{ result, reason string }{
	notify.Received:        {yes, "A sink has been notified of all relevant changes."},
	notify.ReceivedEarlier: {yes, "A sink has been notified of the problem. The Finding records no message about its latest change."},
	notify.Deferred:        {unknown, "The problem was not urgent enough for a message of its own, so Candor left it to a sink's daily message."},
	notify.Unconfirmed:     {no, "A message is due, but its sink has not accepted it yet."},
	notify.NoReceipt: {unknown, "Candor has sent no message about a change to this Finding. " +
		"Only users who can read the policy see whether a first summary or an alert included it."},
}

// notifiedSteps reads no log of messages. DescribeDelivery applies the notifier's rules to the Finding and to the sink's recorded status.
func (h *History) notifiedSteps(now time.Time) []WhyRow {
	var steps []WhyRow
	hasOtherSinks := false
	for i := range h.Policies {
		for _, sink := range notify.SinksOf(&h.Policies[i]) {
			if !notify.SelectsOwner(&h.Policies[i], &sink, h.Finding.Owner()) { // another team's sink
				hasOtherSinks = true
				continue
			}
			isNotified, reason := notify.Target{Policy: &h.Policies[i], Sink: sink}.DescribeDelivery(h.Finding, now)
			result := no
			if isNotified {
				result = yes
				for _, refused := range notify.StatusOf(&h.Policies[i], sink.Name).RefusedRecipients {
					reason += fmt.Sprintf(" The last email did not reach %s.", refused.Address)
				}
			}
			name := h.Policies[i].Name
			if policy.IsCluster(&h.Policies[i]) {
				name = policy.Describe(&h.Policies[i])
			}
			steps = append(steps, WhyRow{"Notified", result, fmt.Sprintf("%s/%s: %s", name, sink.Name, reason)})
		}
	}
	if names := policy.UnreadClusterNames(h.Policies, h.Finding); len(names) > 0 {
		row := receiptRows[notify.FindClusterReceipt(h.Finding, h.Policies)]
		steps = append(steps, WhyRow{"Notified", row.result, "ClusterSignalPolicy " + strings.Join(names, " or ") + ": " + row.reason})
	}

	switch {
	case len(steps) > 0:
		return steps
	case hasOtherSinks:
		return []WhyRow{{"Notified", no, `No sink selects the Finding's owner. Check the sinks' "owners", "unowned" and "otherOwners" fields.`}}
	case len(h.Policies) == 0 && h.LacksPolicies:
		return []WhyRow{{"Notified", unknown, "The policies for this namespace could not be read."}}
	case len(h.Policies) == 0:
		return []WhyRow{{"Notified", no, "No policy selects this namespace."}}
	default:
		return []WhyRow{{"Notified", no, "No policy for this namespace defines a notification sink."}}
	}
}

// explainedStep needs the Explained condition.
func (h *History) explainedStep() WhyRow {
	explained := h.findCondition(candorv1alpha1.ConditionExplained)
	if explained.Status == metav1.ConditionTrue {
		reason := explained.Message
		if text := passage.Of(h.Finding); text != "" {
			reason += " " + passage.Label + ": " + text
		}
		return WhyRow{"Explained", yes, reason}
	}
	reason := explained.Message
	if explained.Reason == candorv1alpha1.ReasonPending {
		if h.OperatingPolicy != nil && h.OperatingPolicy.Spec.Mode == candorv1alpha1.ModeAudit {
			reason += " The OperatingPolicy is in Audit mode. To send requests, set its spec.mode to Active."
		}
		for _, c := range h.delayConditions() {
			reason += " " + c.Message
		}
	}
	return WhyRow{"Explained", no, reason}
}

// delayConditions returns the conditions that describe why an explanation is delayed.
func (h *History) delayConditions() []metav1.Condition {
	var all, delays []metav1.Condition
	for i := range h.Policies {
		all = append(all, h.Policies[i].Status.Conditions...)
	}
	if h.OperatingPolicy != nil {
		all = append(all, h.OperatingPolicy.Status.Conditions...)
	}
	for _, c := range all {
		stopsRequests := c.Type == candorv1alpha1.ConditionBudgetExhausted || c.Type == candorv1alpha1.ConditionLLMPaused
		if stopsRequests && c.Status == metav1.ConditionTrue {
			delays = append(delays, c)
		}
	}
	// The Explanation holds the LLM's answer. While the Finding lacks that answer, the Ready condition says how far the request has come.
	if h.Explanation != nil {
		if ready := meta.FindStatusCondition(h.Explanation.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil {
			delays = append(delays, *ready)
		}
	}
	return delays
}

func (h *History) suppressedStep(now time.Time) WhyRow {
	step := WhyRow{"Suppressed", no, "No Suppression matches the whole Finding."}
	if suppressed := h.findCondition(candorv1alpha1.ConditionSuppressed); suppressed != nil {
		step.Reason = suppressed.Message
		if suppressed.Status == metav1.ConditionTrue {
			step.Result = yes
			return step
		}
	}
	if e := h.Finding.Spec.Evidence; e != nil && e.Suppressed > 0 {
		names := strings.Join(history.HidingOf(h.Finding).References, ", ")
		step.Reason += fmt.Sprintf(" %d of %d entries are suppressed by: %s.", e.Suppressed, e.Total, names)
	}
	for r := range h.Rules.All() {
		hasExpired := !r.Expiration.IsZero() && r.Expiration.Before(now)
		if hasExpired && h.isConcernedBy(r) {
			step.Reason += fmt.Sprintf(" %s %s expired at %s.", r.Kind, r.Name, formatTime(metav1.NewTime(r.Expiration)))
		}
	}
	return step
}

// isConcernedBy reports whether a rule selects the whole Finding, or one of the entries that the Finding stores.
func (h *History) isConcernedBy(r *suppression.Rule) bool {
	if !r.Selects(h.Finding) {
		return false
	}
	if r.SelectsWholeFindings() {
		return true
	}

	// The history has no packages, so a rule that names a package can match only a stored entry.
	hasEntry := slices.ContainsFunc(listStoredEntries(h.Finding), func(e findings.Entry) bool { return r.Concerns(e.ID, e.Package) })
	return hasEntry || slices.ContainsFunc(history.Latest(&h.Finding.Spec), func(item history.Item) bool { return r.Concerns(item.ID, "") })
}

func (h *History) dueStep(now time.Time) WhyRow {
	due := h.Finding.Status.DueTime
	switch {
	case !due.IsZero():
		reason := fmt.Sprintf("The deadline is %s.", formatTime(due))
		if overdue := h.findCondition(candorv1alpha1.ConditionOverdue); overdue != nil {
			reason = overdue.Message
		}
		if ids := h.DueFirst(); len(ids) > 0 {
			reason += fmt.Sprintf(" The earliest deadline is for %s.", FormatNames(ids))
		}
		if due.Time.Before(now) {
			return WhyRow{"Due", FormatAge(due.Time, now), reason}
		}
		return WhyRow{"Due", "in " + duration.HumanDuration(due.Sub(now)), reason}
	case !verify.IsOpen(h.Finding.Status.VerificationOutcome):
		return WhyRow{"Due", no, "Only open Findings have a deadline."}
	case meta.IsStatusConditionTrue(h.Finding.Status.Conditions, candorv1alpha1.ConditionSuppressed):
		return WhyRow{"Due", no, "Suppressed Findings have no deadline."}
	default:
		return WhyRow{"Due", no, fmt.Sprintf("No SignalPolicy that selects this Finding sets a deadline for severity %s in spec.deadlines.", h.Finding.Status.Severity)}
	}
}

// eventSteps returns the Finding's most recent events in chronological order.
func (h *History) eventSteps(now time.Time) []WhyRow {
	sorted := slices.SortedFunc(slices.Values(h.Events), func(a, b corev1.Event) int { return eventTime(a).Compare(eventTime(b)) })
	var steps []WhyRow
	for _, e := range sorted[max(0, len(sorted)-maxEvents):] {
		message := findings.Clean(findings.WithoutEvidenceHash(e.Message), maxTextBytes)
		steps = append(steps, WhyRow{"Event", FormatAge(eventTime(e), now), e.Reason + ": " + message})
	}
	return steps
}

func eventTime(e corev1.Event) time.Time {
	if e.Series != nil {
		return e.Series.LastObservedTime.Time
	}
	return cmp.Or(e.EventTime.Time, e.LastTimestamp.Time)
}

func (h *History) findCondition(name string) *metav1.Condition {
	return meta.FindStatusCondition(h.Finding.Status.Conditions, name)
}

// FormatAge returns a text such as "3d ago". A time in the future, which clock skew can cause, counts as now.
func FormatAge(t, now time.Time) string { return duration.HumanDuration(max(now.Sub(t), 0)) + " ago" }

func formatTime(t metav1.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
