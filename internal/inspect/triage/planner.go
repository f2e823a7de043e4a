// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Planner computes upgrade plans from the reports, because a Finding holds only some of its entries. It applies the policies and rules
// that the user can read to those reports itself. The methods in details.go and decisions.go use the same data.
type Planner struct {
	// Search holds the workloads and the reports. Fill it before calling the Planner's methods.
	Search *Search
	// KnowsExploits is true if the cluster is known to have exploit data.
	KnowsExploits bool

	policies policy.Set
	rules    RuleSet
	now      time.Time
	// reasons returns the result of Rules.ReasonsByDigest.
	reasons func() map[string]string
}

// NewPlanner returns a Planner for Findings in the namespaces of the policies.
func NewPlanner(policies policy.Set, rules RuleSet, now time.Time) *Planner {
	reasons := sync.OnceValue(func() map[string]string { return rules.Rules.ReasonsByDigest(policies.Cluster) })
	return &Planner{Search: NewSearch(), policies: policies, rules: rules, now: now, reasons: reasons}
}

var reportTypes = provider.ReportTypes()

// reportTypeOf returns the zero ReportType for a Finding that has no reports.
func reportTypeOf(f *candorv1alpha1.Finding) findings.ReportType {
	reportType, _ := reportTypes.ByProvider(f.Spec.Source.Provider)
	return reportType
}

// HasPackages reports whether a Finding lists vulnerabilities in packages.
func HasPackages(f *candorv1alpha1.Finding) bool {
	return reportTypeOf(f).Class == findings.ClassVulnerability && f.Spec.Evidence != nil
}

// CanHaveCVEs reports whether a Finding's provider can report vulnerabilities.
func CanHaveCVEs(f *candorv1alpha1.Finding) bool { return reportTypeOf(f).CanContainCVEs() }

// HasExploits reports whether a Finding is open and has known exploits, which shows that the cluster has exploit data.
func HasExploits(f *candorv1alpha1.Finding) bool {
	e := f.Spec.Evidence
	return e != nil && len(e.Exploited)+len(e.SuppressedExploited) > 0 && verify.IsOpen(outcomeOf(f))
}

// IsUnscanned reports whether a Finding is an open Finding about a missing scan.
func IsUnscanned(f *candorv1alpha1.Finding) bool {
	return f.Spec.Source.Provider == coverage.Provider && verify.IsOpen(outcomeOf(f))
}

// isSearched reports whether the plugin always reads a type of report. That requires that the type can contain CVEs. It omits
// cluster-scoped reports and those from a tool's API (Fetch), because most users cannot read them.
func isSearched(t findings.ReportType) bool {
	return t.CanContainCVEs() && t.Fetch == nil && !t.IsClusterScoped()
}

// FindingPlan lists all that resolves a Finding: its upgrades, or its failed checks or exposed secrets.
type FindingPlan struct {
	Namespace   string `json:"namespace"`
	Finding     string `json:"finding"`
	Workload    string `json:"workload"`
	Image       string `json:"image,omitempty"`
	EndOfLifeOS string `json:"endOfLifeOS,omitempty"`
	// Update is set if Candor searches for a better version of the image. The caller of Planner.Plan sets it, and Explanation.
	Update *Update `json:"update,omitempty"`
	upgrade.Plan
	// StoredSteps holds the steps in the Finding. It is set in place of Plan if there is no usable report.
	StoredSteps []candorv1alpha1.UpgradeStep `json:"storedSteps,omitempty"`
	// Failures is set instead of the upgrades if HasFailures is true.
	Failures []Failure `json:"failures,omitzero"`
	// Suppressed is the number of entries that the plan omits because they are suppressed.
	Suppressed int `json:"suppressed"`
	// Explanation is an LLM's unverified sentence about the risk.
	Explanation string `json:"explanation,omitempty"`
	// Warnings lists the reasons why the plan may be incomplete.
	Warnings []string `json:"warnings"`
	// Ending is set instead of the upgrades and the Failures if the Finding has ended.
	Ending *Ending `json:"ending,omitempty"`
	// LastFix is set if a scan has proven a fix, even if other entries remain.
	LastFix *Fix `json:"lastFix,omitempty"`
	// KnowsExploits is false if the absence of exploits proves nothing.
	KnowsExploits bool `json:"-"`
	// LacksFiles is true if Trivy Operator reports libraries without their files. Show the FilesHint then.
	LacksFiles bool `json:"-"`
}

// FilesHint is the remedy for a plan that lacks the files of its libraries.
const FilesHint = "To see which file contains each library, set trivy.additionalVulnerabilityReportFields to Target,PackagePath in " +
	"Trivy Operator. The files appear with the next scan."

// NewEmptyPlan returns a plan without steps, which is all that a Finding needs once it is resolved or its workload is gone.
func NewEmptyPlan(f *candorv1alpha1.Finding) FindingPlan {
	return FindingPlan{
		Namespace: f.Namespace, Finding: f.Name, Workload: f.Spec.Source.Kind + "/" + f.Spec.Source.Name, Image: ImageOf(f),
		Plan: upgrade.Compute(nil), Warnings: []string{}, Ending: EndingOf(f), LastFix: LastFix(f),
	}
}

// Plan returns the plan for an open or stale Finding for which HasPackages or HasFailures is true. It returns an error for other
// Findings.
//
// A Finding that is suppressed as a whole gets no steps or Failures. Failures come from the Finding alone, until CompleteFailures adds
// to them. Upgrades come from the selected, unsuppressed entries of the current reports, or else from the Finding's stored steps, with
// a warning.
func (p *Planner) Plan(ctx context.Context, f *candorv1alpha1.Finding) (FindingPlan, error) {
	if source := f.Spec.Source; IsUnscanned(f) {
		return FindingPlan{}, fmt.Errorf("container %s of %s/%s is not scanned, so it has no upgrade plan; to see why, run: "+
			"kubectl candor coverage -n %s", source.Container, source.Kind, source.Name, f.Namespace)
	}
	if !HasPackages(f) && !HasFailures(f) {
		return FindingPlan{}, fmt.Errorf("the Finding %s has no package versions, failed checks or exposed secrets; for its details, run: "+
			"kubectl candor why %[1]s -n %s", f.Name, f.Namespace)
	}
	if outcome := outcomeOf(f); !verify.IsOpen(outcome) && outcome != candorv1alpha1.OutcomeStale {
		return FindingPlan{}, fmt.Errorf(
			"the Finding %s is %s and has no upgrade plan; for the reason, run: kubectl candor why %[1]s -n %[3]s", f.Name, outcome, f.Namespace)
	}
	plan := NewEmptyPlan(f)
	plan.KnowsExploits = p.KnowsExploits || HasExploits(f)
	if hidden := ListSuppressedExploits([]candorv1alpha1.Finding{*f}); len(hidden) > 0 {
		plan.Warnings = append(plan.Warnings, "Exploited, but suppressed: "+FormatNames(hidden)+".")
	}
	if HasFailures(f) {
		// An empty list, unlike nil, shows that the plan is about failures, even if the whole Finding is suppressed.
		plan.Failures = []Failure{}
	}
	if p.isSuppressed(f) {
		plan.Suppressed = int(f.Spec.Evidence.Total)
		return plan, nil
	}
	if HasFailures(f) {
		plan.Failures, plan.Suppressed = p.listFailures(f), int(f.Spec.Evidence.Suppressed)
		if f.Spec.ObservedReason != "" {
			plan.Warnings = append(plan.Warnings, f.Spec.ObservedReason)
		}
		return plan, nil
	}
	view, warnings, err := p.readReports(ctx, f)
	if err != nil {
		return FindingPlan{}, err
	}
	plan.Warnings = append(plan.Warnings, warnings...)
	plan.Suppressed = int(f.Spec.Evidence.Suppressed)
	if view.Report != nil && !outlivesReport(f, view) {
		selected := p.selectEntries(f, *view.Report)
		plan.Plan = upgrade.Compute(withRecordedRanks(selected.Remaining, f))
		plan.Suppressed = selected.Suppressed
		plan.EndOfLifeOS = view.Report.EndOfLifeOS
		plan.Image = formatImage(view.Report.Artifact)
		plan.LacksFiles = f.Spec.Source.Provider == trivy.Vulnerabilities().Provider && lacksFiles(selected.Remaining)
	} else if stored := f.Spec.UpgradePlan; stored != nil {
		plan.StoredSteps = stored.Steps
		plan.EndOfLifeOS = stored.EndOfLifeOS
		if len(stored.Steps) < int(stored.TotalSteps) {
			plan.Warnings = append(plan.Warnings, fmt.Sprintf(
				"The Finding stores %d of %s.", len(stored.Steps), findings.FormatCount(stored.TotalSteps, "upgrade")))
		}
	}
	return plan, nil
}

// outlivesReport reports whether f stays open for an image that the reports no longer describe, as in a stuck rollout.
func outlivesReport(f *candorv1alpha1.Finding, view *reader.View) bool {
	return namesUnreportedImage(f, view) && verify.IsOpen(outcomeOf(f)) && f.Spec.ObservedReason != ""
}

func namesUnreportedImage(f *candorv1alpha1.Finding, view *reader.View) bool {
	digest := f.Spec.Evidence.Artifact.Digest
	return digest != "" && view.HasDigests() && !view.HasScanned(digest)
}

// lacksFiles is false if any library has a file, because the scanner is then set up to report them.
func lacksFiles(entries []findings.Entry) bool {
	hasLibrary := slices.ContainsFunc(entries, func(e findings.Entry) bool { return e.Part == findings.PartApplication })
	return hasLibrary && !slices.ContainsFunc(entries, func(e findings.Entry) bool { return e.File != "" })
}

// isSuppressed reports whether a rule suppresses f as a whole, even if the user cannot read that rule.
func (p *Planner) isSuppressed(f *candorv1alpha1.Finding) bool {
	rules := p.rules.In(f.Namespace)
	_, isSuppressed := listUnreadable(rules, f)
	return isSuppressed || suppression.ForFinding(rules, f, p.now) != nil
}

// read is like readReports, for a result that names the rule for each suppressed entry.
func (p *Planner) read(ctx context.Context, f *candorv1alpha1.Finding) (*reader.View, []string, error) {
	view, warnings, err := p.readReports(ctx, f)
	unreadable, _ := listUnreadable(p.rules.In(f.Namespace), f)
	for _, e := range unreadable {
		warnings = append(warnings, fmt.Sprintf("You cannot read %s %s, so its entries count as not suppressed.", e.Kind, e.Name))
	}
	return view, warnings, err
}

// readReports returns the reports for f, and the reasons why they may lack some of its entries.
func (p *Planner) readReports(ctx context.Context, f *candorv1alpha1.Finding) (view *reader.View, warnings []string, err error) {
	reportType := reportTypeOf(f)
	if !p.Search.inventory.reads(reportType.Provider) {
		return &reader.View{}, []string{p.Search.Scanners.describeUnreadProvider(reportType.Provider)}, nil
	}
	if view, err = p.Search.inventory.read(ctx, reportType, findings.IdentityOf(f)); err != nil {
		return view, nil, err
	}
	switch {
	case view.Report == nil && f.Spec.ObservedReason != "":
		// The reason can be that a new image awaits its scan.
		warnings = append(warnings, fmt.Sprintf("No usable %s was found. %s", reportType.Kind.Kind, f.Spec.ObservedReason))
	case view.Report == nil:
		warnings = append(warnings, fmt.Sprintf("No usable %s was found.", reportType.Kind.Kind))
	case view.Gap != nil:
		warnings = append(warnings, view.Gap.Message)
	case f.Spec.ObservedReason != "":
		warnings = append(warnings, f.Spec.ObservedReason)
	}
	if omitted := f.Spec.Evidence.CountOmittedExploits(); omitted > 0 && view.Report != nil {
		warnings = append(warnings, fmt.Sprintf(
			"The counts of exploited vulnerabilities omit %s that the Finding does not name.", findings.FormatCount(omitted, "known exploit")))
	}
	return view, warnings, nil
}

// selectEntries applies the SignalPolicies and Suppressions to a report about f's container. If the user cannot read one of f's rules, it
// also omits the IDs that f's history marks as suppressed.
func (p *Planner) selectEntries(f *candorv1alpha1.Finding, report findings.Report) suppression.EntryResult {
	scanned, entries := p.applyPolicies(f, report)
	rules := p.rules.In(f.Namespace)
	result := suppression.ForEntries(rules, scanned, entries, p.now)
	if unreadable, _ := listUnreadable(rules, f); len(unreadable) == 0 {
		return result
	}

	hidden := sets.New[string]()
	for _, item := range history.OpenEntries(f.Spec.History) {
		if item.Suppressed {
			hidden.Insert(history.Key(item.ID))
		}
	}

	result.Remaining = slices.DeleteFunc(slices.Clone(result.Remaining), func(e findings.Entry) bool { return hidden.Has(history.Key(e.ID)) })
	result.Suppressed = len(entries) - len(result.Remaining)
	return result
}

// applyPolicies returns a copy of f that names the report's image, and the report's selected entries. If the policies that apply do not
// select f's provider, it returns f and no entries.
func (p *Planner) applyPolicies(f *candorv1alpha1.Finding, report findings.Report) (*candorv1alpha1.Finding, []findings.Entry) {
	entries := slices.Clone(report.Entries)
	// The plugin has no exploit data of its own. With empty Data, the entries get the exploits that the Finding's evidence lists.
	exploits.Data{}.AnnotateEntries(entries, f.Spec.Evidence)
	policies := p.policies.For(findings.IdentityOf(f))
	filter, isSelected := policy.FilterFor(policies, f.Spec.Source.Provider)
	// If the user cannot read a ClusterSignalPolicy that applies, only the Finding's selection has the whole filter.
	if stored := policy.ParseSelection(f.Spec.Selection); stored != nil && len(policy.UnreadClusterNames(policies, f)) > 0 {
		filter, isSelected = *stored, true
	}
	if !isSelected {
		return f, nil
	}
	scanned := *f // during a rollout, the Finding can name another image
	scanned.Spec.Evidence = new(*f.Spec.Evidence)
	scanned.Spec.Evidence.Artifact = report.Artifact
	// A score can differ between scans. HoldScores keeps the highest rating so far, so that the plugin selects what the manager does.
	return &scanned, filter.Select(decide.HoldScores(entries, filter, &f.Spec)).Entries
}

// formatImage returns an image's name with its tag, or with its digest if it has no tag.
func formatImage(a candorv1alpha1.Artifact) string {
	name := strings.TrimPrefix(a.Registry+"/"+a.Repository, "/")
	switch {
	case a.Repository == "" || cmp.Or(a.Tag, a.Digest) == "":
		return strings.TrimSuffix(name, "/")
	case a.Tag == "":
		return name + "@" + a.Digest
	default:
		return name + ":" + a.Tag
	}
}
