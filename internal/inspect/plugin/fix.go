// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation/passage"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

func (o *options) newFixCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use: "fix (FINDING | KIND/NAME)", Short: "Show the package upgrades or the remediation for a Finding",
		Args: requireTarget, ValidArgsFunction: o.completeFinding,
		Long: `Show the lowest version of each package that removes its selected, unsuppressed
vulnerabilities. If that is a new major version, the command also shows the best
upgrade within the installed major version. A newer version can have other
vulnerabilities, so scan the rebuilt image.

Upgrades are sorted by their most urgent vulnerability, without deadlines. A
base image that is past its end of life comes first, and vulnerabilities without
a fix come last. If a policy enables fixes, the output starts with the next
step and the Flux or Argo CD resource that deploys the workload.

A library's location is the file that contains it. That can be your application,
or a tool in the base image. Trivy Operator reports files only if its
trivy.additionalVulnerabilityReportFields includes Target and PackagePath.

For a failed check, the command shows the scanner's current messages and its
remediation. For an exposed secret, it shows the file, but never the value.
A workload stands for all of its Findings. With -o json, its vulnerabilities
take precedence. For a Finding that is fixed, the command shows when, and by
which image.

Candor compares versions for these package URL types: apk, deb, rpm, bitnami,
cargo, composer, gem, golang, hex, maven, npm, nuget, pub, pypi and swift. For
other types, version ranges, and reports without package URLs, the command
prints the scanner's text, with "not compared" unless that is a single version.

If you cannot read the scanner's reports, the command shows only the first five
upgrades, which the Finding stores in spec.upgradePlan. For RHACS, set
ROX_ENDPOINT and ROX_API_TOKEN.`,
		Example: "  kubectl candor fix deployment/web -n team-a",
		RunE: func(cmd *cobra.Command, args []string) error {
			var omitted []candorv1alpha1.Finding
			choose := func(list []candorv1alpha1.Finding) (shown []candorv1alpha1.Finding) {
				shown, omitted = o.preferFixable(list)
				return shown
			}
			return o.forEachTarget(cmd, joinTarget(args), choose, func(s *source, f *candorv1alpha1.Finding) error {
				return o.showPlan(cmd, s, f, omitted)
			})
		},
	}
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// preferFixable returns a workload's Findings with vulnerabilities, followed by those with failed checks or secrets. A container that is
// not scanned comes last, because it ends the command with an error. JSON describes one Finding, so it omits the others.
func (o *options) preferFixable(list []candorv1alpha1.Finding) (shown, omitted []candorv1alpha1.Finding) {
	failures := slices.DeleteFunc(slices.Clone(list), func(f candorv1alpha1.Finding) bool { return !triage.HasFailures(&f) || !isOpenOrStale(&f) })
	plans := preferPlans(list)
	hasUpgrades := triage.HasPackages(&plans[0]) && isOpenOrStale(&plans[0])
	isUnscanned := triage.IsUnscanned(&plans[0])
	switch {
	case len(failures) == 0:
		return plans, nil
	case !hasUpgrades && !isUnscanned:
		return failures, nil
	case o.output != "":
		return plans, failures
	case hasUpgrades:
		return slices.Concat(plans, failures), nil
	default:
		return slices.Concat(failures, plans), nil
	}
}

func (o *options) showPlan(cmd *cobra.Command, s *source, f *candorv1alpha1.Finding, omitted []candorv1alpha1.Finding) error {
	if isSettled(f) {
		return o.showEnding(cmd, f)
	}

	plan, err := planFinding(cmd.Context(), s, f)
	if err != nil {
		return err
	}
	for i := range omitted {
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("The output omits the workload's Finding %s. To see it, name that Finding.", omitted[i].Name))
	}
	if triage.HasPackages(f) {
		plan.Update = triage.NewUpdate(s.readUpdates(cmd.Context(), o.clock.Now()).For(f))
	}
	defer printWarnings(cmd, incompleteList, plan.Warnings)
	switch {
	case o.output != "":
		return printJSON(cmd.OutOrStdout(), plan)
	case triage.HasFailures(f):
		printFailures(cmd.OutOrStdout(), f, plan, o.clock.Now())
		return nil
	default:
		return printPlan(cmd.OutOrStdout(), plan, o.clock.Now())
	}
}

// isSettled reports whether a Finding leaves nothing to do. The problem of a replaced Finding continues in another one.
func isSettled(f *candorv1alpha1.Finding) bool {
	ending := triage.EndingOf(f)
	return ending != nil && verify.HasEnded(ending.Outcome)
}

// showEnding is no error, because the command in a message is still followed after the fix.
func (o *options) showEnding(cmd *cobra.Command, f *candorv1alpha1.Finding) error {
	if o.output != "" {
		return printJSON(cmd.OutOrStdout(), triage.NewEmptyPlan(f))
	}
	printHeading(cmd.OutOrStdout(), f)
	return nil
}

func planFinding(ctx context.Context, s *source, f *candorv1alpha1.Finding) (triage.FindingPlan, error) {
	if triage.HasFailures(f) {
		return planFailures(ctx, s, f)
	}
	planner, warnings, err := s.readPlanner(ctx)
	if err != nil {
		return triage.FindingPlan{}, err
	}
	plan, err := planner.Plan(ctx, f)
	plan.Warnings = append(plan.Warnings, warnings...)
	plan.Explanation = passage.Of(f)
	return plan, err
}

func printPlan(w io.Writer, plan triage.FindingPlan, now time.Time) error {
	printLine(w, "%s (%s in namespace %s)", plan.Image, plan.Workload, plan.Namespace)
	isAdvised := plan.Update != nil && plan.Update.NextStep.Reason == string(candorv1alpha1.AdviceChangeBaseImage)
	if text := upgrade.DescribeEndOfLife(plan.EndOfLifeOS); text != "" && !isAdvised {
		printLine(w, "%s", text)
	}
	if plan.Update != nil {
		printUpdate(w, plan.Update, now)
	}
	printExplanation(w, plan)
	fmt.Fprintln(w)
	for _, step := range plan.StoredSteps {
		printLine(w, "%s", upgrade.Describe(step))
		if files := upgrade.DescribeFiles(step); files != "" {
			fmt.Fprintf(w, "  Location: %s\n", findings.Clean(files, len(files)))
		}
	}
	if len(plan.Steps) > 0 {
		rows := [][]string{{"PACKAGE", "INSTALLED", "REMOVES", "SEVERITY", "EXPLOITED", "UPGRADE TO", "LOCATION"}}
		for _, step := range plan.Steps {
			rows = append(rows, append(groupCells(step.Group, plan.KnowsExploits), describeTarget(step), describeLocation(step.Group)))
		}
		if err := printLocations(w, rows); err != nil {
			return err
		}
	} else if len(plan.StoredSteps) == 0 {
		fmt.Fprintln(w, "There are no package upgrades for the selected, unsuppressed vulnerabilities.")
	}
	if len(plan.Unfixed) > 0 {
		fmt.Fprintln(w, "\nNo fix is available:")
		rows := [][]string{{"PACKAGE", "INSTALLED", "REMAINS", "SEVERITY", "EXPLOITED", "IDS", "LOCATION"}}
		for _, group := range plan.Unfixed {
			rows = append(rows, append(groupCells(group, plan.KnowsExploits), abbreviate(group.IDs, ", "), describeLocation(group)))
		}
		if err := printLocations(w, rows); err != nil {
			return err
		}
	}
	if plan.LacksFiles {
		fmt.Fprintf(w, "\n%s\n", triage.FilesHint)
	}
	printOmittedEntries(w, plan)
	return nil
}

// printLocations prints a table whose last column is LOCATION. A narrow terminal has no room for a path beside the other columns.
func printLocations(w io.Writer, rows [][]string) error {
	if !isNarrow(w) {
		return printTable(w, rows)
	}

	for _, row := range rows {
		if last := len(row) - 1; row[last] == inOperatingSystem { // most rows would repeat this note
			row[last] = ""
		}
	}
	return printTableWithNotes(w, rows, "INSTALLED")
}

func printExplanation(w io.Writer, plan triage.FindingPlan) {
	if plan.Explanation != "" {
		fmt.Fprintf(w, "\n%s: %s\n", passage.Label, plan.Explanation)
	}
}

// printOmittedEntries accounts for the entries that a reader may miss in a plan.
func printOmittedEntries(w io.Writer, plan triage.FindingPlan) {
	if fix := plan.LastFix; fix != nil {
		fmt.Fprintln(w)
		printLine(w, "Fixed %s: %s.", fix, triage.FormatNames(fix.IDs))
	}
	if plan.Suppressed > 0 {
		fmt.Fprintf(w, "\nThis list omits the suppressed entries (%d).\n", plan.Suppressed)
	}
}

func printUpdate(w io.Writer, u *triage.Update, now time.Time) {
	step := u.NextStep
	heading := "ImageUpdate " + u.Name
	if step.Candidate != nil && step.Failure == nil {
		heading += ": " + step.Summary + " " + u.Declined
	}
	lines := []string{heading, step.State.Label() + ": " + step.Describe(now)}
	if u.Origin != nil {
		lines = append(lines, "Origin: "+describeOrigin(u.Origin))
	}
	for _, line := range lines {
		printLine(w, "%s", line)
	}
}

// describeOrigin returns a phrase such as "Kustomization flux-system/shop, repository github.com/shop/deploy, path apps".
func describeOrigin(o *candorv1alpha1.Origin) string {
	text := unknown
	if o.Kind != "" {
		text = o.Kind + " " + o.Namespace + "/" + o.Name
	}
	for _, part := range [][2]string{
		{"chart", strings.TrimSpace(o.Chart + " " + o.ChartVersion)}, {"repository", o.Repository}, {"branch", o.Branch}, {"path", o.Path},
	} {
		if part[1] != "" {
			text += ", " + part[0] + " " + part[1]
		}
	}
	if o.Message != "" {
		text += ". " + o.Message
	}
	return text
}

func groupCells(g upgrade.Group, knowsExploits bool) []string {
	exploited := formatExploited(len(g.Exploited), knowsExploits)
	return []string{abbreviate(g.Packages, ", "), g.InstalledVersion, strconv.Itoa(len(g.IDs)), g.Severity, exploited}
}

const inOperatingSystem = "operating system"

// describeLocation does not call a library the application's, because the base image and its tools have libraries too.
func describeLocation(g upgrade.Group) string {
	switch {
	case g.Part == findings.PartOS.String():
		return inOperatingSystem
	case len(g.Files) > 0:
		return abbreviate(g.Files, ", ")
	case g.Part == findings.PartApplication.String():
		return "library, file unknown"
	default:
		return unknown
	}
}

func describeTarget(step upgrade.PackageUpgrade) string {
	switch {
	case len(step.ReportedVersions) == 1 && !strings.ContainsAny(step.ReportedVersions[0], ", "): // there is nothing to choose from
		return step.ReportedVersions[0]
	case step.TargetVersion == "":
		return "not compared: " + abbreviate(step.ReportedVersions, "; ")
	case step.SameMajorVersion != "":
		return fmt.Sprintf("%s (or %s, which removes %d)", step.TargetVersion, step.SameMajorVersion, len(step.SameMajorIDs))
	default:
		return step.TargetVersion
	}
}

// abbreviate joins the first few items, and counts the others.
func abbreviate(items []string, separator string) string {
	const shown = 3
	if len(items) <= shown {
		return strings.Join(items, separator)
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:shown], separator), len(items)-shown)
}
