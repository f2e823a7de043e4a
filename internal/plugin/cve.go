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
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/triage"
)

func (o *options) newCVECommand() *cobra.Command {
	cmd := &cobra.Command{
		Use: "cve ID", Short: "Show which workloads are affected by a vulnerability", Args: cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show which workloads are affected by a vulnerability, with the installed and fixed versions of each package.

The command searches the VulnerabilityReports, PolicyReports and Reports of all running revisions, including vulnerabilities that no
SignalPolicy selects. It also searches open Findings, and prints a warning if the list may be incomplete.

For vulnerabilities that a Finding records, the output shows when they were first seen and where they were fixed.`,
		Example: "  kubectl candor cve CVE-2024-3094 -A",
		RunE: func(cmd *cobra.Command, args []string) error {
			id := strings.TrimSpace(args[0])
			if id == "" {
				return errors.New("the ID is empty: specify a vulnerability, such as CVE-2024-3094")
			}
			c, namespace, err := o.connect()
			if err != nil {
				return err
			}
			result, err := searchCluster(cmd.Context(), &loader{client: c, namespace: namespace}, id)
			if err != nil {
				return withHint(err)
			}
			printWarnings(cmd, incompleteList, result.Warnings)
			printWarnings(cmd, incompleteHistory, result.HistoryGaps)
			if o.output != "" {
				return printJSON(cmd.OutOrStdout(), result)
			}
			if len(result.Items) == 0 {
				cmd.PrintErrf("%s was not found in %s. %s\n",
					id, describeNamespace(namespace), suggestNextStep(namespace, "Only scanned images are searched."))
			} else if err := printOccurrences(cmd.OutOrStdout(), result.Items, o.clock.Now()); err != nil {
				return err
			}
			return printFixedOccurrences(cmd.OutOrStdout(), result.Fixed, o.clock.Now())
		},
	}
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json")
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
	HistoryGaps []string `json:"historyGaps"`
}

// searchCluster searches all reports and Findings that the user can read.
func searchCluster(ctx context.Context, l *loader, id string) (*searchResult, error) {
	s := &clusterSearch{loader: l, search: triage.NewSearch(id)}
	if err := s.addWorkloads(ctx); err != nil {
		return nil, err
	}
	hasReports := s.addReports(ctx)
	findings, err := list[candorv1alpha1.Finding](ctx, l)
	if err != nil && !hasReports {
		return nil, err
	}
	s.recordFailure("findings."+candorv1alpha1.GroupVersion.Group, err)
	occurrences, gaps, err := s.search.Run(ctx, findings)
	if err != nil {
		return nil, err
	}
	if len(s.forbidden) > 0 {
		s.warnings = append(s.warnings, fmt.Sprintf(
			"You do not have permission to list %s in %s.", joinWithOr(s.forbidden), describeNamespace(l.namespace)))
	}
	omissions := s.describeOmissions(ctx)
	warnings := append([]string{}, slices.Concat(s.warnings, l.skipped, gaps, omissions)...)
	fixed, historyGaps := s.search.AddHistory(occurrences, findings)
	return &searchResult{occurrences, len(warnings) == 0, warnings, fixed, historyGaps}, nil
}

// clusterSearch fills a Search with one paged list request for each kind.
type clusterSearch struct {
	*loader
	search   *triage.Search
	warnings []string
	// forbidden lists the resources that the user cannot list.
	forbidden []string
	// unreadProviders lists the providers whose reports exist but could not be listed.
	unreadProviders []string
}

func (s *clusterSearch) addWorkloads(ctx context.Context) error {
	for _, name := range append(slices.Clone(reader.ObjectKinds), reader.PodKind) {
		kind := findings.WorkloadKinds[name]
		err := s.visit(ctx, kind, func(resource *unstructured.Unstructured) {
			if name != reader.PodKind {
				s.search.AddObject(resource)
			} else if pod, err := decode[corev1.Pod](resource); err != nil {
				s.skip(err)
			} else {
				s.search.AddPod(pod)
			}
		})
		if apierrors.IsForbidden(err) {
			plural, _ := meta.UnsafeGuessKindToResource(kind)
			s.recordFailure(plural.GroupResource().String(), err)
			s.search.MarkUnlisted(name)
		} else if err != nil {
			return err
		}
	}
	return nil
}

// addReports adds all reports that can contain vulnerabilities. It returns false if no type of report could be listed.
func (s *clusterSearch) addReports(ctx context.Context) (hasReports bool) {
	for _, reportType := range triage.SearchedReportTypes() {
		err := s.visit(ctx, reportType.Kind, func(report *unstructured.Unstructured) { s.search.AddReport(reportType, report) })
		if err == nil {
			hasReports = true
			continue
		}
		s.search.MarkUnlisted(reportType.Kind.Kind)
		if !meta.IsNoMatchError(err) {
			s.recordFailure(reportType.CRD, err)
			s.unreadProviders = append(s.unreadProviders, reportType.Provider)
		} else if reportType.Class == findings.ClassVulnerability {
			s.warnings = append(s.warnings, fmt.Sprintf(
				"The %s CRD is not installed, so only Findings and other reports were searched.", reportType.CRD))
		}
	}
	return hasReports
}

// recordFailure records why a resource could not be listed. It does nothing if err is nil.
func (s *clusterSearch) recordFailure(resource string, err error) {
	if apierrors.IsForbidden(err) {
		s.forbidden = append(s.forbidden, resource)
	} else if err != nil {
		s.warnings = append(s.warnings, fmt.Sprintf("Listing %s failed: %v.", resource, withHint(err)))
	}
}

// describeOmissions returns a warning if entries are omitted from Findings that were searched in place of their reports.
func (s *clusterSearch) describeOmissions(ctx context.Context) []string {
	if len(s.unreadProviders) == 0 {
		return nil
	}
	policies, _ := loadPolicies(ctx, s.loader) // the result already has a warning about the reports
	return triage.DescribeOmissions(slices.DeleteFunc(policies.All(), func(p candorv1alpha1.SignalPolicy) bool {
		return !sets.New(p.Spec.Providers...).HasAny(s.unreadProviders...)
	}))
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
			o.Namespace, o.Workload, cmp.Or(o.Container, unknown), o.Severity, cmp.Or(o.Package, unknown), cmp.Or(o.Installed, unknown), fixed,
			firstSeen,
		})
	}
	return printTable(w, rows)
}

func printFixedOccurrences(w io.Writer, fixed []triage.FixedOccurrence, now time.Time) error {
	if len(fixed) == 0 {
		return nil
	}
	fmt.Fprintln(w, "\nAlready fixed:")
	rows := [][]string{{"NAMESPACE", "WORKLOAD", "CONTAINER", "FIRST SEEN", "FIXED"}}
	for _, o := range fixed {
		rows = append(rows, []string{
			o.Namespace, o.Workload, cmp.Or(o.Container, unknown),
			triage.FormatAge(o.FirstSeenTime.Time, now), triage.FormatAge(o.FixedTime.Time, now),
		})
	}
	return printTable(w, rows)
}
