// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// Maximum lengths of a scanner's texts. A message can list the fields of all containers.
const (
	maxRemediationBytes = 1000
	maxMessageBytes     = 16 << 10
)

// secretRemediation is shown for every exposed secret, because scanners report no remediation for secrets.
const secretRemediation = "Revoke the secret, because everyone who can pull the image can read it. " +
	"Then rebuild the image without it. For a test key or another publisher's image, create a Suppression instead."

// Failure is a failed check, an exposed secret or an error in a configuration. Planner.Plan lists the Failures from the Finding alone.
// For checks, CompleteFailures then adds the current Messages, Resource, IsLastKnown and Remediation from the reports.
type Failure struct {
	ID       string `json:"id"`
	Severity string `json:"severity"`
	// File is the file in the image that contains a secret.
	File string `json:"file,omitempty"`
	// Messages describes what fails, such as one text for each container. Without current messages, it has the message that the Finding
	// stores, or else the check's title if a report has one. Message is the first of them.
	Messages []string `json:"messages,omitempty"`
	Message  string   `json:"message,omitempty"`
	// Resource is KIND/NAME of the Pod or earlier revision that fails a check, if no report shows that the workload's current template
	// does.
	Resource string `json:"resource,omitempty"`
	// IsLastKnown is true if the current reports were read, and do not confirm the failure.
	IsLastKnown bool        `json:"lastKnown,omitempty"`
	Remediation string      `json:"remediation,omitempty"`
	DueTime     metav1.Time `json:"dueTime,omitzero"`
}

// setMessages does nothing if all texts are empty.
func (f *Failure) setMessages(texts ...string) {
	var messages []string
	for _, text := range texts {
		text = findings.Clean(text, maxMessageBytes)
		if text != "" && !slices.Contains(messages, text) {
			messages = append(messages, text)
		}
	}

	if len(messages) > 0 {
		f.Messages = messages
		f.Message = messages[0]
	}
}

// HasFailures reports whether a Finding has entries other than vulnerable packages and missing scans. It is false for a signal from the
// webhook, which has no reports. It does not check whether the Finding is open.
func HasFailures(f *candorv1alpha1.Finding) bool {
	t := reportTypeOf(f)
	hasReports := t.Provider != "" && t.Provider != coverage.Provider
	return hasReports && t.Class != findings.ClassVulnerability && f.Spec.Evidence != nil
}

// listFailures returns f's unsuppressed entries that are open, or were when f became stale, most severe first. The history has the IDs
// that the evidence omits. Those have no message or file.
func (p *Planner) listFailures(f *candorv1alpha1.Finding) []Failure {
	stored := decide.ListedEntries(&f.Spec)
	byID := entryIndex{}
	byID.reset(stored)

	failures := []Failure{}
	// recorded is the severity in the history, which takes precedence. It is findings.Unknown, the zero value, if there is no history. The
	// entry of a secret has the file's path in its Package field.
	add := func(entries []findings.Entry, recorded findings.Rank, due metav1.Time) {
		for _, e := range suppression.ForEntries(p.rules.In(f.Namespace), f, entries, p.now).Remaining {
			failure := Failure{ID: e.ID, Severity: cmp.Or(recorded, e.Rank).String(), File: e.Package, DueTime: due}
			failure.setMessages(e.Message)
			failures = append(failures, failure)
		}
	}
	if f.Spec.History == nil {
		add(stored, findings.Unknown, metav1.Time{})
	}
	for _, r := range ListGovernedRecords(f, p.policies, p.now) {
		// Record.IsLastKnown is set only for vulnerabilities, but the failures of a stale Finding need their remedies too.
		isLastKnown := isStale(f) && r.Outcome == candorv1alpha1.OutcomeStale
		if isPresent := r.IsCurrent() || isLastKnown; !isPresent || r.Suppressed {
			continue
		}
		for _, id := range r.IDs {
			entries := byID[history.Key(id)]
			if len(entries) == 0 {
				entries = []findings.Entry{{ID: id, Rank: r.Rank}}
			}
			add(entries, r.Rank, metav1.NewTime(r.Deadline.Due))
		}
	}
	slices.SortFunc(failures, func(a, b Failure) int {
		return cmp.Or(cmp.Compare(findings.RankOf(b.Severity), findings.RankOf(a.Severity)), cmp.Compare(a.ID, b.ID), cmp.Compare(a.File, b.File))
	})
	// Two tools, or two kinds of policy, can report the same ID.
	failures = slices.CompactFunc(failures, func(a, b Failure) bool { return a.ID == b.ID && a.File == b.File })
	if reportTypeOf(f).Class == findings.ClassSecret {
		for i := range failures {
			failures[i].Remediation = secretRemediation
		}
	}
	return failures
}
