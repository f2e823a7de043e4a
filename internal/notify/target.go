// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/pageurl"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// quietPeriod is how long Findings must stay unchanged before the first scan of a namespace is considered complete.
	quietPeriod = 30 * time.Second
	// maxSummaryDelay limits how long a summary waits for a quietPeriod. The summary waits without a limit while the policy has no scanner
	// and no Finding, and chat also waits up to maxFirstScan for the scanner's first pass.
	maxSummaryDelay = 10 * time.Minute
	// budgetInterval is the minimum time between notifications about an exhausted budget. Budgets use a sliding window, so a budget can be
	// exhausted many times a day.
	budgetInterval = 24 * time.Hour
	// changingRecheck is the time to wait for a Finding that is changing while a message is built.
	changingRecheck = 5 * time.Second
	// maxWait is the maximum time to wait before checking again whether any messages are due.
	maxWait = 24 * time.Hour
)

// Target holds one of a policy's sinks and the settings needed to build messages for that sink. Pass its methods only the Findings that the
// policy governs.
type Target struct {
	// Cluster is the cluster name shown in messages. It may be empty.
	Cluster string
	// Runbooks is the URL of the directory with the runbooks. It can be empty.
	Runbooks string
	// Page is the address of the shared web page, to which messages link. It may be empty, and it is part of no key or label.
	Page   pageurl.Base
	Policy *candorv1alpha1.SignalPolicy
	Sink   candorv1alpha1.Sink
	// GroupingDelay is how long to collect changes before sending them in one message.
	GroupingDelay time.Duration
	// DigestInterval is the time between digests. Zero disables digests.
	DigestInterval time.Duration
	// Grace is how long a container can lack a report before that is a reason for a digest.
	Grace time.Duration
	// HasOwners is true if the OperatingPolicy sets spec.ownerLabel.
	HasOwners bool
	// Alerts is required if the sink has alert options. Pass the same value for as long as the sink exists.
	Alerts *AlertMemory
	// News saves reading the Findings again for each message to a chat sink. Pass the same value for as long as the policy is unchanged.
	News *NewsMemory
	// Policies holds all policies that govern the Findings. They determine the deadlines.
	Policies policy.Set
	// Read is called for the Findings in a message that is due. If it returns false, the changes are postponed, but readForLine
	// falls back to ReadFinding for chat's steps, deadlines and daily lines.
	Read func(*candorv1alpha1.Finding) (Details, bool)
	// ReadFinding is like Read, but omits the entries of the reports. It is called for the Findings that News lacks, and for
	// summaries and digests.
	ReadFinding func(*candorv1alpha1.Finding) (*candorv1alpha1.Finding, bool)
	// ListFindings calls visit for those of the Findings that are cheaper to read together than one by one. During that call, Read and
	// ReadFinding need no request for the visited Finding. It can be nil.
	ListFindings func(wanted []*candorv1alpha1.Finding, visit func(*candorv1alpha1.Finding))
	// RestartTimeLimit gives the functions that read a new time limit, and returns a function that reports whether it has passed. It can
	// be nil.
	RestartTimeLimit func() (isOutOfTime func() bool)
	// AwaitedRescans returns the policy's containers that run an image in which a Finding had a fixed ID, and that were last scanned before
	// the ID appeared. They may still have the ID, so it is called before an all-clear. If it returns false, no all-clear is sent.
	AwaitedRescans func(*candorv1alpha1.Finding, history.Item) ([]findings.Identity, bool)
	// FindVulnerabilities returns the policy's containers whose reports have one of the IDs, by history.Key and before any filter. It is
	// called together with AwaitedRescans, and before an exploit is announced.
	FindVulnerabilities func(keys sets.Set[string]) (map[string][]findings.Identity, bool)
	// Scanner is nil if the policy selects no vulnerability provider.
	Scanner Scanner
	// HasExploitData is true if a catalog of known exploits has been read.
	HasExploitData bool
	// ExploitOutages has the sources without current exploit data.
	ExploitOutages exploits.Outages
	// Deleted holds the results of EndDeleted for the Findings of deleted namespaces.
	Deleted []*candorv1alpha1.Finding
	// Namespaces holds a ClusterSignalPolicy's status.namespaceRecords.items, and NamespaceSelector its spec.namespaceSelector.
	Namespaces        []candorv1alpha1.NamespaceRecord
	NamespaceSelector *metav1.LabelSelector
	// WatchedSince is the time since which the manager has seen each deletion of a Finding.
	WatchedSince time.Time
	// Updates holds the ImageUpdates for the sink's owners.
	Updates []candorv1alpha1.ImageUpdate
	// Rules returns the rules that apply in a namespace. It is called only for Suppressed events. If it returns false, they are postponed.
	Rules func(namespace string) (suppression.Rules, bool)
}

// planner holds the rules for one kind of sink.
type planner interface {
	// plan adds all that is due to p.
	plan(p *Plan, list []*candorv1alpha1.Finding)
	// judge decides what the sink receives about one Finding. It reads nothing but the cached Finding.
	judge(f tracked) verdict
	// recordAhead returns the record to store before the sink receives the pending change to f, if one is needed.
	recordAhead(f tracked) (record, bool)
	// keepsStates reports whether the sink's events depend on the states that it has received.
	keepsStates() bool
}

// plannerAt selects the planner for the kind of sink. The messages about image updates and alarms have no planner.
func (t Target) plannerAt(now time.Time) (planner, *recipient) {
	r := t.recipientAt(now)
	switch format := sinkformat.FormatOf(t.Sink); {
	case format.IsChat:
		r.acceptsNewEvents = true
		return chatPlanner{r}, r
	case format.IsStateless: // Alertmanager receives all open Findings each time
		return alertPlanner{r}, r
	default:
		return programPlanner{r}, r
	}
}

// Plan returns what is due now, and neither sends nor stores anything. A new sink receives a summary of the open Findings before any
// change, and chat can receive a greeting before that. Alertmanager receives all open Findings each time, and no summary.
func (t Target) Plan(list []*candorv1alpha1.Finding, now time.Time) Plan {
	rules, r := t.plannerAt(now)
	p := Plan{Status: r.status, Wait: maxWait}
	rules.plan(&p, list)
	r.addUpdates(&p)
	r.addAlarms(&p)
	t.setOwnerNamespaces(p.Messages, list)
	if rules.keepsStates() {
		// No sink is notified of a lower severity, but it is recorded, so that a later increase counts as an escalation.
		r.addDecreases(&p, list)
	}
	return p
}

// DescribeDelivery reports whether the sink has been notified of f's current state, and returns the reason as a sentence. It serves
// kubectl candor why, which sets only Policy and Sink.
func (t Target) DescribeDelivery(f *candorv1alpha1.Finding, now time.Time) (isNotified bool, reason string) {
	rules, r := t.plannerAt(now)
	v := rules.judge(r.track(f))
	if v.reason.needsSink() && r.isFailing() {
		// The verdict would promise a delivery that is failing, so the sink's error is the true reason.
		return false, meta.FindStatusCondition(r.status.Conditions, candorv1alpha1.ConditionReady).Message
	}
	return v.reason.isNotified(), r.describe(v, f)
}
