// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// Plan is the result of kubectl candor preview. Programs read its JSON.
type Plan struct {
	// Scanner is the name of the product that made the Reports.
	Scanner string `json:"scanner"`
	Reports int    `json:"reports"`
	// Total counts the vulnerabilities that the policy selects.
	Total triage.Tally `json:"total"`
	// Unfixed counts those of them that have no fix in any container.
	Unfixed int `json:"unfixed"`
	// OldestScanTime is zero if no report has a time.
	OldestScanTime time.Time `json:"oldestScanTime,omitzero"`
	// Exploited is nil unless KnowsExploits is true. Catalog names its source, or the reason why there is none.
	KnowsExploits bool            `json:"exploitsKnown"`
	Catalog       string          `json:"catalog"`
	Exploited     []Vulnerability `json:"exploited"`
	// Steps starts with the most urgent one. TotalSteps also counts those beyond the limit.
	Steps      []Step `json:"items"`
	TotalSteps int    `json:"-"`
	// VersionedImages counts those of the VulnerableImages for which Candor can determine the newer tags.
	VulnerableImages int          `json:"vulnerableImages"`
	VersionedImages  int          `json:"versionedImages"`
	Coverage         triage.Basis `json:"coverage"`
	// Warnings lists the reasons why the plan may be incomplete.
	Warnings []string `json:"warnings"`
}

// Vulnerability is an ID in all containers, or in those of a Step.
type Vulnerability struct {
	ID          string   `json:"id"`
	Severity    string   `json:"severity"`
	IsExploited bool     `json:"exploited,omitempty"`
	HasFix      bool     `json:"fixAvailable"`
	Packages    []string `json:"packages"`
	Containers  int      `json:"containers"`
	// Fixable counts those of the Containers that have a fix.
	Fixable int `json:"fixableContainers"`
}

// Action is the work that a Step requires.
type Action string

// Actions.
const (
	// Update is to update or rebuild images.
	Update Action = "Update"
	// Mitigate is for an exploited vulnerability that has no fix.
	Mitigate Action = "Mitigate"
)

// Step is an item of the section "Fix first" on the overview page.
type Step struct {
	Action Action `json:"action"`
	// Severity is that of the most severe image, or that of the vulnerability to mitigate.
	Severity string `json:"severity"`
	// IsIdle is true if the workloads are known to have no Pods.
	IsIdle bool `json:"idle,omitempty"`
	// Vulnerability is the most urgent of those that Total counts.
	Vulnerability Vulnerability `json:"vulnerability"`
	Total         triage.Tally  `json:"total"`
	// Images starts with the most urgent one.
	Images []Image `json:"images"`
}

// Image is the part of a Step that concerns one image.
type Image struct {
	Name        string `json:"name"`
	EndOfLifeOS string `json:"endOfLifeOS,omitempty"`
	// Workloads holds NAMESPACE/KIND/NAME.
	Workloads []string `json:"workloads"`
	// Upgrades starts with those that remove the Step's Vulnerability.
	Upgrades []upgrade.PackageUpgrade `json:"upgrades"`
}

// Plan returns the plan with at most limit steps, or with all if limit is 0.
func (p *Preview) Plan(ctx context.Context, limit int) (Plan, error) {
	byFinding, err := p.Reports.Planner.ListAllDetails(ctx, p.Snapshot.Findings, func(f *candorv1alpha1.Finding) []*triage.Record {
		return triage.ListRecords(f, nil)
	})
	if err != nil {
		return Plan{}, err
	}
	details := slices.Concat(byFinding...)

	all, total := triage.ListVulnerabilities(details, p.Snapshot.Time)
	plan := Plan{
		Scanner: p.scanner, Reports: p.reportCount, Total: total, KnowsExploits: p.Snapshot.KnowsExploits, Catalog: p.catalog.Description,
		Steps: []Step{}, Coverage: p.Reports.Basis, Warnings: p.listWarnings(), OldestScanTime: p.oldestScan,
	}
	for _, v := range all {
		if !v.HasFix {
			plan.Unfixed++
		}
	}
	if plan.KnowsExploits {
		plan.Exploited = listExploited(all)
	}

	for _, image := range triage.ListImages(details, p.Snapshot.Time) {
		plan.VulnerableImages++
		if slices.ContainsFunc(image.Containers, func(d *triage.Detail) bool { return imageupdate.IsVersioned(d.Image.Tag) }) {
			plan.VersionedImages++
		}
	}

	noUpdate := func(*triage.Detail) *nextstep.Update { return nil }
	actions := triage.ListActions(details, noUpdate, plan.Coverage.Running().IsIdle, p.Snapshot.Time)
	plan.TotalSteps = len(actions)
	if limit > 0 {
		actions = actions[:min(len(actions), limit)]
	}
	for _, a := range actions {
		plan.Steps = append(plan.Steps, p.newStep(a))
	}
	return plan, nil
}

func (p *Preview) listWarnings() []string {
	warnings := append([]string{}, load.SelectGaps(p.Reports.Gaps, load.TopicReports, load.TopicOmissions)...)
	if p.catalog.hasDownloadFailed {
		warnings = append(warnings, "Without the KEV catalog, exploited vulnerabilities do not come first, and those below HIGH are missing.")
	}

	var truncated []string
	for i := range p.Snapshot.Findings {
		if f := &p.Snapshot.Findings[i]; f.Spec.Evidence.CountOmittedExploits() > 0 || f.Spec.History.Omitted > 0 {
			truncated = triage.AddName(truncated, triage.ImageOf(f))
		}
	}

	if len(truncated) > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"The counts may be too low, because a Finding cannot list all vulnerabilities or exploits of %s.", triage.FormatNames(truncated)))
	}
	return warnings
}

func listExploited(all []*triage.Vulnerability) []Vulnerability {
	exploited := []Vulnerability{}
	for _, v := range all {
		if v.IsExploited {
			exploited = append(exploited, newVulnerability(v))
		}
	}
	return exploited
}

func newVulnerability(v *triage.Vulnerability) Vulnerability {
	return Vulnerability{v.ID, v.Rank.String(), v.IsExploited, v.HasFix, v.Packages, v.Containers, v.Fixable}
}

func (p *Preview) newStep(a *triage.Action) Step {
	all, total := triage.ListVulnerabilities(a.Details, p.Snapshot.Time)
	trigger := all[slices.IndexFunc(all, func(v *triage.Vulnerability) bool { return v.ID == a.ID })]
	step := Step{
		Action: Update, Severity: a.Rank().String(), IsIdle: a.Tasks[0].Urgency.IsIdle, Vulnerability: newVulnerability(trigger), Total: total,
	}
	if !a.HasFix {
		step.Action = Mitigate
	}

	byImage := map[string][]*triage.Detail{}
	var names []string
	for _, d := range a.Details { // in the order of the Tasks
		if byImage[d.Image.Name] == nil {
			names = append(names, d.Image.Name)
		}
		byImage[d.Image.Name] = append(byImage[d.Image.Name], d)
	}
	for _, name := range names {
		step.Images = append(step.Images, newImage(byImage[name], a.ID))
	}
	return step
}

func newImage(details []*triage.Detail, trigger string) Image {
	image := Image{Name: details[0].Image.Name, EndOfLifeOS: details[0].Image.EndOfLifeOS, Upgrades: []upgrade.PackageUpgrade{}}
	for own := range triage.SplitByFinding(details) {
		f := own[0].Finding
		image.Workloads = triage.AddName(image.Workloads, f.Namespace+"/"+f.Spec.Source.Kind+"/"+f.Spec.Source.Name)
	}

	var entries []findings.Entry
	seen := sets.New[findings.Entry]()
	for _, d := range details {
		for _, e := range d.SelectedEntries() {
			if !seen.Has(e) {
				seen.Insert(e)
				e.Exploit = d.Exploit
				e.Rank = cmp.Or(e.Rank, d.Rank)
				entries = append(entries, e)
			}
		}
	}

	var others []upgrade.PackageUpgrade
	for _, u := range upgrade.Compute(entries).Steps {
		if slices.Contains(u.IDs, trigger) {
			image.Upgrades = append(image.Upgrades, u)
		} else {
			others = append(others, u)
		}
	}
	image.Upgrades = append(image.Upgrades, others...)
	return image
}
