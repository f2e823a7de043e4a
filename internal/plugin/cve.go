// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/triage"
)

// Exit codes of the cve command with --exit-code. Errors have the code 1.
const (
	exitFound      ExitCode = 2
	exitIncomplete ExitCode = 3
)

// maxDescribed is the maximum number of vulnerabilities that the cve command describes below its table.
const maxDescribed = 5

func (o *options) newCVECommand() *cobra.Command {
	var contexts []string
	var usesExitCode bool
	cmd := &cobra.Command{
		Use: "cve (ID | PACKAGE | IMAGE | WORKLOAD)...", Aliases: []string{"search"}, ValidArgsFunction: cobra.NoFileCompletions,
		Short: "Search the reports for a vulnerability, a package, an image or a workload",
		Long: `Show the vulnerabilities that match an ID, or part of the name of a package, an image or a workload.

The command searches the VulnerabilityReports, PolicyReports and Reports of all running revisions, including vulnerabilities that no
SignalPolicy selects. It also searches open Findings, and prints a warning if the list may be incomplete.

For vulnerabilities that a Finding records, the output shows when they were first seen and where they were fixed.`,
		Example: "  kubectl candor cve CVE-2024-3094 -A\n  kubectl candor search log4j-core -A --context=production --context=staging",
		RunE: func(cmd *cobra.Command, args []string) error {
			text := strings.Join(args, ",")
			if triage.ParseQuery(text).IsEmpty() {
				return errors.New("the search is empty: specify an ID such as CVE-2024-3094, a package, an image or a workload")
			}
			sources, err := o.newSources(contexts)
			if err != nil {
				return err
			}
			result, err := searchClusters(cmd.Context(), sources, triage.ParseQuery(text), o.clock.Now())
			if err != nil {
				return err
			}
			printWarnings(cmd, incompleteList, result.Warnings)
			printWarnings(cmd, incompleteHistory, result.HistoryGaps)
			switch err := o.printSearch(cmd, result, text, sources); {
			case err != nil || !usesExitCode:
				return err
			case len(result.Items) > 0:
				return exitFound
			case !result.IsComplete:
				return exitIncomplete
			default:
				return nil
			}
		},
	}
	cmd.Flags().BoolVar(&usesExitCode, "exit-code", false,
		"Exit with 2 if there is a match, and with 3 if there is none but the search is incomplete")
	o.addContextsFlag(cmd, &contexts, "Name of the kubeconfig context to use. Repeat the flag to search several clusters.")
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// searchResult is the JSON output of the cve command.
type searchResult struct {
	Items []triage.Occurrence `json:"items"`
	// IsComplete is false if Items may lack affected workloads. Warnings lists the reasons.
	IsComplete bool                     `json:"complete"`
	Warnings   []string                 `json:"warnings"`
	Fixed      []triage.FixedOccurrence `json:"fixed"`
	// HistoryGaps lists the reasons why first-seen times or fixes may be missing.
	HistoryGaps     []string       `json:"historyGaps"`
	Vulnerabilities []triage.Match `json:"vulnerabilities"`
	Total           triage.Tally   `json:"total"`
	Basis           triage.Basis   `json:"coverage"`

	advisories map[string]triage.Advisory
	failed     failures
	// cluster is set in the result for one of several clusters.
	cluster string
}

// searchClusters searches all reports and Findings that the user can read. If one of several clusters fails, the result is incomplete.
func searchClusters(ctx context.Context, sources []*source, q triage.Query, now time.Time) (*searchResult, error) {
	r := &searchResult{
		Items: []triage.Occurrence{}, Warnings: []string{}, Fixed: []triage.FixedOccurrence{}, HistoryGaps: []string{},
		advisories: map[string]triage.Advisory{},
	}
	parts, failed, err := readClusters(sources, func(s *source, cluster string) (*searchResult, error) {
		part := &searchResult{advisories: map[string]triage.Advisory{}}
		return part, part.add(ctx, s.newLoader(), cluster, q, now)
	})
	if err != nil {
		return nil, err
	}
	for _, part := range parts {
		r.merge(part)
	}
	r.failed = failed
	r.Warnings, r.Basis.Unknown = append(r.Warnings, failed.describe("searched")...), append(r.Basis.Unknown, failed.describe("searched")...)
	r.IsComplete = len(r.Warnings) == 0
	r.Vulnerabilities, r.Total = triage.ListMatches(r.Items, func(id string) triage.Advisory { return r.advisories[id] })
	return r, nil
}

func (r *searchResult) merge(part *searchResult) {
	r.Items, r.Fixed = append(r.Items, part.Items...), append(r.Fixed, part.Fixed...)
	r.Warnings, r.HistoryGaps = append(r.Warnings, part.Warnings...), append(r.HistoryGaps, part.HistoryGaps...)
	r.Basis.Add(part.Basis, part.cluster, "")
	for id, advisory := range part.advisories {
		if r.advisories[id].Title == "" {
			r.advisories[id] = advisory
		}
	}
}

func (r *searchResult) add(ctx context.Context, l *loader, cluster string, q triage.Query, now time.Time) error {
	list, findingsErr := listFindings(ctx, l, false)
	q = q.WithRenamedIDs(list)
	s, err := loadReports(ctx, l, triage.NewSearch(q))
	if err != nil {
		return err
	}
	if findingsErr != nil && !s.hasReports {
		return findingsErr
	}
	s.recordFailure("findings."+candorv1alpha1.GroupVersion.Group, findingsErr)
	occurrences, gaps, err := s.search.Run(ctx, q, list, now)
	if err != nil {
		return err
	}
	occurrences = s.search.Owners(list, loadOwnership(ctx, l, list)).Select(occurrences)
	warnings := slices.Concat(s.describeFailures(), gaps)
	if s.count+len(list) == 0 && l.namespace != "" && len(warnings) == 0 {
		warnings = append(warnings, fmt.Sprintf("Namespace %s has no workloads or reports. Check its name.", l.namespace))
	}
	scope := loadScope(ctx, l, list, now)
	// Omitted entries matter only for Findings that were searched in place of their reports.
	warnings = append(warnings, triage.DescribeOmissions(slices.DeleteFunc(scope.Policies.All(), func(p candorv1alpha1.SignalPolicy) bool {
		return !sets.New(p.Spec.Providers...).HasAny(s.unreadProviders...)
	}))...)
	basis, err := s.search.Basis(ctx, scope)
	if err != nil {
		return err
	}
	fixed, historyGaps := q.AddHistory(occurrences, list)
	for _, o := range occurrences {
		o.Cluster = cluster
		if r.Items = append(r.Items, o); r.advisories[o.ID].Title == "" {
			r.advisories[o.ID] = s.search.Advisory(o.ID)
		}
	}
	for _, o := range fixed {
		o.Cluster = cluster
		r.Fixed = append(r.Fixed, o)
	}
	r.Basis, r.cluster = basis, cluster
	r.Warnings = append(r.Warnings, triage.InCluster(cluster, warnings)...)
	r.HistoryGaps = append(r.HistoryGaps, triage.InCluster(cluster, historyGaps)...)
	return nil
}

func (o *options) printSearch(cmd *cobra.Command, r *searchResult, text string, sources []*source) error {
	w, namespace := cmd.OutOrStdout(), sources[0].namespace
	if o.output != "" {
		return printJSON(w, r)
	}
	defer printBasis(cmd, r.Basis, namespaceOfUnscanned(sources, r.Basis))
	if len(r.Items) == 0 {
		place := describePlace(sources, r.failed)
		printLine(cmd.ErrOrStderr(), "%s was not found in %s. %s %s",
			text, place, suggestNextStep(namespace, "Only scanned images are searched."), triage.ParseQuery(text).DescribeNoMatch())
		return printFixedOccurrences(w, r.Fixed, o.clock.Now())
	}
	if err := printOccurrences(w, r.Items, o.clock.Now()); err != nil {
		return err
	}
	fmt.Fprintf(w, "\n%s:\n", r.Total)
	for _, m := range r.Vulnerabilities[:min(len(r.Vulnerabilities), maxDescribed)] {
		printMatch(w, m)
	}
	if more := len(r.Vulnerabilities) - maxDescribed; more > 0 {
		fmt.Fprintf(w, "\nTo describe the other %d, add -o json.\n", more)
	}
	return printFixedOccurrences(w, r.Fixed, o.clock.Now())
}

func printMatch(w io.Writer, m triage.Match) {
	rating := m.Severity
	if m.Score > 0 {
		rating += fmt.Sprintf(", score %.1f", m.Score)
	}
	fmt.Fprintln(w)
	printLine(w, "%s (%s) %s", m.ID, rating, m.URL)
	if m.Title != "" {
		printLine(w, "%s", m.Title)
	}
	for _, image := range m.Images[:min(len(m.Images), maxDescribed)] {
		printLine(w, "Image: %s", image)
	}
	if more := len(m.Images) - maxDescribed; more > 0 {
		fmt.Fprintf(w, "To list the other %s, add -o json.\n", findings.FormatCount(more, "image"))
	}
}

// withCluster returns CLUSTER/NAMESPACE if several clusters were searched.
func withCluster(cluster, namespace string) string {
	return strings.TrimPrefix(cluster+"/"+namespace, "/")
}

// unknown is the content of a table cell whose value is not known.
const unknown = "<unknown>"

func printOccurrences(w io.Writer, occurrences []triage.Occurrence, now time.Time) error {
	rows := [][]string{{"NAMESPACE", "WORKLOAD", "CONTAINER", "SEVERITY", "PACKAGE", "INSTALLED", "FIXED IN", "FIRST SEEN"}}
	for _, o := range occurrences {
		fixed := cmp.Or(o.Fixed, "no fix")
		if o.Package == "" {
			fixed = cmp.Or(o.Fixed, unknown)
		}
		firstSeen := unknown
		if !o.FirstSeenTime.IsZero() {
			firstSeen = triage.FormatAge(o.FirstSeenTime.Time, now)
		}
		rows = append(rows, []string{
			withCluster(o.Cluster, o.Namespace), o.Workload, cmp.Or(o.Container, unknown), o.Severity, cmp.Or(o.Package, unknown),
			cmp.Or(o.Installed, unknown), fixed, firstSeen,
		})
	}
	if slices.ContainsFunc(occurrences, func(o triage.Occurrence) bool { return o.ID != occurrences[0].ID }) {
		rows[0] = append(rows[0], "ID")
		for i, o := range occurrences {
			rows[i+1] = append(rows[i+1], o.ID)
		}
	}
	return printTable(w, rows, "FIRST SEEN", "SEVERITY", "CONTAINER")
}

func printFixedOccurrences(w io.Writer, fixed []triage.FixedOccurrence, now time.Time) error {
	if len(fixed) == 0 {
		return nil
	}
	fmt.Fprintln(w, "\nAlready fixed:")
	rows := [][]string{{"NAMESPACE", "WORKLOAD", "CONTAINER", "FIRST SEEN", "FIXED"}}
	for _, o := range fixed {
		rows = append(rows, []string{
			withCluster(o.Cluster, o.Namespace), o.Workload, cmp.Or(o.Container, unknown),
			triage.FormatAge(o.FirstSeenTime.Time, now), triage.FormatAge(o.FixedTime.Time, now),
		})
	}
	return printTable(w, rows)
}
