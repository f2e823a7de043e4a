// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// Problem is a group of open Findings with the same provider and entries. The most urgent Finding represents the group. A single fix
// usually resolves the whole group.
type Problem struct {
	Namespace string                  `json:"namespace"`
	Finding   string                  `json:"finding"`
	Workload  string                  `json:"workload"`
	Severity  candorv1alpha1.Severity `json:"severity"`
	// Owner is the owner of the Finding that represents the group.
	Owner string `json:"owner,omitempty"`
	// Reason is the result of Describe, which GroupProblems sets. AddUpdates can append to it.
	Reason string `json:"reason"`
	// Exploited lists the IDs of vulnerabilities with known exploits. If the list omits some of them, ExploitedTotal is their full number.
	Exploited      []string    `json:"exploited,omitempty"`
	ExploitedTotal int32       `json:"exploitedTotal,omitempty"`
	EPSSPercentile int32       `json:"epssPercentile,omitempty"`
	IsOverdue      bool        `json:"overdue"`
	DueTime        metav1.Time `json:"dueTime,omitzero"`
	// Fixable is the number of entries for which a fix is available.
	Fixable int32 `json:"fixable"`
	// OtherWorkloads lists the remaining workloads in the group as NAMESPACE/KIND/NAME.
	OtherWorkloads []string `json:"otherWorkloads,omitempty"`
	// IsIdle is true if the workload has no Pods. The other workloads then have none either.
	IsIdle bool `json:"idle,omitempty"`
	// Update is set by AddUpdates if a better image is known.
	Update *Update `json:"update,omitempty"`

	finding *candorv1alpha1.Finding
	urgency urgency.Group
}

// RankProblems groups the open, unsuppressed Findings by content. It returns one Problem per group, and omits stale Findings.
// Groups without Pods come last. Otherwise a group ranks by the urgency of its most urgent ID, then by EPSS, the number of equally urgent
// IDs, the number of Findings, and age (urgency.Group). running can be nil.
func RankProblems(findings []candorv1alpha1.Finding, running coverage.Running, now time.Time) []Problem {
	return GroupProblems(RankFindings(findings, running, now), now)
}

// GroupProblems is like RankProblems for a result of RankFindings.
func GroupProblems(ranked []*Problem, now time.Time) []Problem {
	problems, positions := []Problem{}, map[string]int{}
	for _, p := range ranked {
		if p.State() != candorv1alpha1.FindingOpen {
			continue
		}
		i, isListed := positions[contentKey(p.finding)]
		switch {
		case !isListed:
			positions[contentKey(p.finding)] = len(problems)
			problems = append(problems, *p)
		case p.Namespace != problems[i].Namespace || p.Workload != problems[i].Workload:
			problems[i].OtherWorkloads = AddName(problems[i].OtherWorkloads, p.Namespace+"/"+p.Workload)
		}
	}
	for i := range problems {
		problems[i].Reason = problems[i].Describe(now)
	}
	return problems
}

// contentKey returns the grouping key for f. Findings with the same provider and entries share a key, even if the installed versions
// differ. The evidence's digests are hashes of the entries, not of the image. A Finding without one forms a group of its own.
func contentKey(f *candorv1alpha1.Finding) string {
	if f.Spec.Evidence == nil || f.Spec.Evidence.Digest == "" {
		return f.Namespace + "/" + f.Name
	}
	return f.Spec.Source.Provider + " " + cmp.Or(f.Spec.Evidence.VersionlessDigest, f.Spec.Evidence.Digest)
}

func newProblem(f *candorv1alpha1.Finding, now time.Time) Problem {
	p := Problem{
		Namespace: f.Namespace, Finding: f.Name, Workload: f.Spec.Source.Kind + "/" + f.Spec.Source.Name, Severity: f.Status.Severity,
		DueTime: f.Status.DueTime, IsOverdue: IsOverdue(f, now), finding: f, Owner: f.Owner(),
	}
	if e := f.Spec.Evidence; e != nil {
		p.Fixable, p.EPSSPercentile, p.ExploitedTotal = e.Fixable, e.EPSSPercentile, e.ExploitedTotal
		for _, vulnerability := range e.Exploited {
			p.Exploited = append(p.Exploited, vulnerability.ID)
		}
	}
	return p
}

// IsOverdue reports whether a Finding has missed a deadline.
func IsOverdue(f *candorv1alpha1.Finding, now time.Time) bool {
	return !f.Status.DueTime.IsZero() && f.Status.DueTime.Time.Before(now)
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	default:
		return 1
	}
}

// Describe explains the Problem's position in the ranking, such as "overdue by 5d; 1 high; 1 fixable". For a Finding that is
// suppressed or no longer open, it returns the last known entries, the ending or the summary instead.
func (p *Problem) Describe(now time.Time) string {
	if f := p.finding; isStale(f) && HasPackages(f) && f.Spec.History != nil && len(f.Spec.History.Open) > 0 {
		return "last known: " + strings.Join(DescribeEntries(f), "; ")
	}
	if ending := EndingOf(p.finding); ending != nil {
		return ending.Message
	}
	if p.State() != candorv1alpha1.FindingOpen {
		return SummaryOf(p.finding)
	}
	parts := describeDeadline(p, now)
	// EPSS estimates how likely an exploit is, which adds nothing to a known exploit.
	if p.EPSSPercentile > 0 && len(p.Exploited) == 0 {
		parts = append(parts, fmt.Sprintf("EPSS percentile %d", p.EPSSPercentile))
	}
	parts = append(parts, DescribeEntries(p.finding)...)
	if others := len(p.OtherWorkloads); others > 0 {
		parts = append(parts, fmt.Sprintf("also in %s", findings.FormatCount(others, "other workload")))
	}
	if times := p.finding.Status.TimesRecurred; times > 0 {
		parts = append(parts, "recurred "+findings.FormatCount(times, "time"))
	}
	if p.IsIdle {
		parts = append(parts, "no Pods")
	}
	return strings.Join(parts, "; ")
}

// describeDeadline returns the known exploit and the deadline. If the deadline is that of other IDs, the text says so.
func describeDeadline(p *Problem, now time.Time) []string {
	var parts []string
	subject := ""
	if len(p.Exploited) > 0 {
		dueFirst := (&History{Finding: p.finding}).DueFirst()
		i := slices.IndexFunc(p.Exploited, func(id string) bool { return slices.Contains(dueFirst, id) })
		if i < 0 && len(dueFirst) > 0 {
			subject = "others " // none of the exploited IDs has the earliest deadline
		}
		parts = append(parts, "exploited: "+p.Exploited[max(i, 0)]+formatOmitted(len(p.Exploited)-1+p.finding.Spec.Evidence.CountOmittedExploits()))
	}
	if p.IsOverdue {
		parts = append(parts, subject+"overdue by "+duration.HumanDuration(now.Sub(p.DueTime.Time)))
	} else if !p.DueTime.IsZero() {
		parts = append(parts, subject+"due in "+duration.HumanDuration(p.DueTime.Sub(now)))
	}
	return parts
}

// DescribeEntries counts the distinct, unsuppressed IDs of vulnerabilities and failed checks. For other providers, or without a complete
// history, it uses the evidence's counts of entries. For entries that are not vulnerabilities, it also quotes one message.
func DescribeEntries(f *candorv1alpha1.Finding) []string {
	const maxBytes = 80
	evidence := cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{})
	// In a Finding about a missing scan, the ID of the first entry is the Cause.
	if f.Spec.Source.Provider == coverage.Provider && len(evidence.Top) > 0 {
		return []string{"not scanned: " + NameCause(coverage.Cause(evidence.Top[0].ID))}
	}

	// The evidence counts an ID once for each package, so a complete history is the better source.
	counts, fixable := findings.Brief(evidence), describeFixable(int(evidence.Fixable))
	if h := f.Spec.History; h != nil && h.Omitted == 0 && HasPackages(f) {
		counts, fixable = describeOpenIDs(h)
	}
	// Failed checks are counted from the history too. The quoted message must then be that of a check with the highest of those severities.
	top := evidence.Top
	if h := f.Spec.History; h != nil && h.Omitted == 0 && len(top) > 0 && reportTypeOf(f).Class == findings.ClassCheck {
		if open, _ := describeOpenIDs(h); open != "" {
			counts = open
			top = listMostSevere(f)
		}
	}
	parts := []string{cmp.Or(counts, findings.Clean(SummaryOf(f), maxBytes))}
	if fixable != "" {
		parts = append(parts, fixable)
	}
	if len(top) > 0 && !isVulnerability(findings.StoredEntries(top[:1])[0]) && top[0].Message != "" {
		parts = append(parts, findings.Clean(top[0].Message, maxBytes))
	}
	return parts
}

// listMostSevere returns the listed entries that give f its severity. The evidence is sorted by the scanner's ratings, without the policy's
// unknownSeverity and the Suppressions.
func listMostSevere(f *candorv1alpha1.Finding) []candorv1alpha1.Entry {
	ranks := map[string]findings.Rank{}
	highest := findings.Unknown
	for _, item := range history.OpenEntries(f.Spec.History) {
		if !item.Suppressed {
			ranks[history.Key(item.ID)] = item.Rank()
			highest = max(highest, item.Rank())
		}
	}

	var entries []candorv1alpha1.Entry
	for i, e := range decide.ListedEntries(&f.Spec) {
		if ranks[history.Key(e.ID)] == highest {
			entries = append(entries, f.Spec.Evidence.Top[i])
		}
	}
	return entries
}

// WithoutMessages returns a copy of p whose description quotes no stored message. Use it next to the scanner's current messages, which the
// stored ones can contradict. p's Finding must have evidence.
func (p *Problem) WithoutMessages() *Problem {
	result := *p
	result.finding = p.finding.DeepCopy()
	for i := range result.finding.Spec.Evidence.Top {
		result.finding.Spec.Evidence.Top[i].Message = ""
	}
	return &result
}

// describeOpenIDs returns texts such as "2 critical, 3 high" and "4 fixable (1 critical)".
func describeOpenIDs(h *candorv1alpha1.History) (severities, fixes string) {
	var counts, withFix Counts
	total, fixable, highest := 0, 0, findings.Unknown
	for group := range history.Groups(h.Open) {
		if group.Suppressed {
			continue
		}
		// A group stores its IDs in one string, separated by spaces.
		rank, n := findings.RankOf(string(group.Severity)), strings.Count(group.IDs, " ")+1
		highest = max(highest, rank)
		counts[rank] += n
		total += n
		if !group.NoFix {
			withFix[rank] += n
			fixable += n
		}
	}
	var parts []string
	for rank, n := range slices.Backward(counts[:]) {
		if n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, strings.ToLower(findings.Rank(rank).String())))
		}
	}
	fixes = describeFixable(fixable)
	// If only some IDs of several severities have a fix, the total does not show whether the most severe ones do.
	if isAmbiguous := len(parts) > 1 && fixable > 0 && fixable < total; isAmbiguous {
		fixes += fmt.Sprintf(" (%d %s)", withFix[highest], strings.ToLower(highest.String()))
	}
	return strings.Join(parts, ", "), fixes
}

func describeFixable(n int) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprintf("%d fixable", n)
}
