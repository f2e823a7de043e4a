// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// question is a command that lists or exports something. answer is the only way to run one, so every result states what it rests on.
type question[T any] struct {
	// topics selects the resources to read in addition to the Findings, and the warnings about them.
	topics []load.Topic
	// requires lists the kinds without which there is no result.
	requires []*load.Kind
	// needsEnded is true if the result also depends on the Findings that are neither open nor stale.
	needsEnded bool
	// needsWorkloads is true if there is no result when listing pods or workloads fails. A missing permission is only a warning.
	needsWorkloads bool
	// keep, if set, reduces the entries of each report to those that ask needs.
	keep func(*load.Snapshot) entryFilter
	// fill, if set, reads the workloads and the reports in place of the default, and describes those that are missing.
	fill func(context.Context, *cluster, *lister, *triage.Search) []string
	// ask computes the result for one cluster. It is called concurrently.
	ask func(context.Context, *cluster) (T, error)
	// print writes the results of the clusters that could be read.
	print func([]T, *grounds) error
}

type entryFilter = func([]findings.Entry) []findings.Entry

// keepForBasis is for a question that needs no entries.
func keepForBasis(*load.Snapshot) entryFilter {
	return keepAlso(func([]findings.Entry) []findings.Entry { return nil })
}

// keepAlso adds the first entries to those that a filter keeps. They are the most severe, and are enough to notice a stopped manager.
func keepAlso(filter entryFilter) entryFilter {
	if filter == nil {
		return nil
	}
	return func(entries []findings.Entry) []findings.Entry {
		first := min(len(entries), 25)
		return slices.Concat(entries[:first], filter(entries[first:]))
	}
}

// cluster is what was read from one cluster.
type cluster struct {
	*load.Snapshot
	reports *load.Reports
	source  *source
	// installed is set only by cve --installed.
	installed *installedSearch
	// name is empty if there is only one cluster.
	name string
	// warnings lists the reasons why the result may be incomplete.
	warnings []string
}

// grounds is what the results of all clusters rest on.
type grounds struct {
	basis triage.Basis
	// warnings lists the reasons, other than the basis, why the results may be incomplete.
	warnings []string
	// exploitGaps lists the reasons why known exploits may be missing.
	exploitGaps []string
	sources     []*source
	failed      failures
	// isSummarized is set by a command whose result includes the summary of the basis.
	isSummarized bool
}

// answer reads the clusters, and prints the results and their grounds.
func answer[T any](cmd *cobra.Command, sources []*source, q question[T]) (*grounds, error) {
	results, g, err := q.askAll(cmd.Context(), sources)
	if err != nil {
		return nil, err
	}
	if err := q.print(results, g); err != nil {
		return nil, err
	}
	g.print(cmd) // last, so that it does not scroll out of view
	return g, nil
}

// run is like answer for the selected contexts.
func (q question[T]) run(cmd *cobra.Command, o *options, contexts []string) error {
	sources, err := o.newSources(contexts)
	if err == nil {
		_, err = answer(cmd, sources, q)
	}
	return err
}

func (q question[T]) askAll(ctx context.Context, sources []*source) ([]T, *grounds, error) {
	// A part omits the cluster's reports, so that their memory is freed for the next cluster.
	type part struct {
		name   string
		result T
		grounds
	}
	parts, failed, err := readClusters(sources, func(s *source, name string) (p part, _ error) {
		c, err := q.read(ctx, s, name)
		if err != nil {
			return p, err
		}
		p.result, err = q.ask(ctx, c)
		p.name, p.basis = name, c.reports.Basis
		p.warnings = triage.InCluster(name, c.warnings)
		if slices.Contains(q.topics, load.TopicExploits) {
			p.exploitGaps = triage.InCluster(name, load.SelectGaps(c.Gaps, load.TopicExploits))
		}
		return p, err
	})
	if err != nil {
		return nil, nil, err
	}
	results, g := make([]T, len(parts)), &grounds{warnings: []string{}, sources: sources, failed: failed}
	for i, p := range parts {
		results[i] = p.result
		g.basis.Add(p.basis, p.name, "")
		g.warnings = append(g.warnings, p.warnings...)
		g.exploitGaps = append(g.exploitGaps, p.exploitGaps...)
	}
	g.warnings = append(g.warnings, failed.describe()...)
	for _, name := range slices.Sorted(maps.Keys(failed)) {
		g.basis.Unknown = append(g.basis.Unknown, fmt.Sprintf("Cluster %s has not been read.", name))
	}
	return results, g, nil
}

func (q question[T]) read(ctx context.Context, s *source, name string) (*cluster, error) {
	l, topics := s.newLister(), slices.Concat(q.topics, []load.Topic{load.TopicAccess, load.TopicFindings})
	l.omitsEnded = !q.needsEnded
	snapshot, err := l.read(ctx, s.clock, topics...)
	if err == nil {
		err = checkRequired(snapshot, q.requires...)
	}
	if err != nil {
		return nil, err
	}
	c := &cluster{Snapshot: snapshot, source: s, name: name}
	c.reports, err = snapshot.NewReports(ctx, func(search *triage.Search) []string {
		if q.fill != nil {
			return q.fill(ctx, c, l, search)
		}
		if q.keep != nil {
			search.Keep = q.keep(snapshot)
		}
		if !slices.Contains(q.topics, load.TopicReports) { // the coverage alone does not justify an export of the whole cluster
			return l.reader().ReadReports(ctx, search)
		}
		return s.readAllReports(ctx, l, search)
	})
	if err == nil && q.needsWorkloads {
		err = l.workloadErr
	}
	if err != nil {
		return nil, err
	}

	topics = slices.DeleteFunc(topics, func(t load.Topic) bool { return t == load.TopicExploits })
	c.warnings = load.SelectGaps(slices.Concat(snapshot.Gaps, c.reports.Gaps), topics...)
	return c, nil
}

// checkRequired returns the reason why one of the kinds could not be listed in any namespace.
func checkRequired(s *load.Snapshot, kinds ...*load.Kind) error {
	for _, k := range kinds {
		listing := s.Listings[k]
		if listing.State == load.NotInstalled && s.Listings[load.Findings].State != load.NotInstalled {
			resource, _ := meta.UnsafeGuessKindToResource(k.GroupVersionKind)
			return fmt.Errorf("the CRD %s is not installed; to list the missing CRDs with the remedy, run: kubectl candor check", resource.GroupResource())
		}
		if listing.Grant.IsEmpty() {
			return listing.Err
		}
	}
	return nil
}

// add adds the warnings that g does not have yet.
func (g *grounds) add(warnings []string) {
	for _, warning := range warnings {
		if !slices.Contains(g.warnings, warning) && !slices.Contains(g.exploitGaps, warning) {
			g.warnings = append(g.warnings, warning)
		}
	}
}

// printJSON writes the fields of a result together with its grounds.
func (g *grounds) printJSON(w io.Writer, fields map[string]any) error {
	g.isSummarized = true
	result := map[string]any{"warnings": g.warnings, "coverage": g.basis}
	maps.Copy(result, fields)
	return printJSON(w, result)
}

// printEmpty states that a result is empty. The format has a verb for the place. hint is the next step if all namespaces were read.
func (g *grounds) printEmpty(cmd *cobra.Command, format, hint string) {
	printLine(fitTerminal(cmd.ErrOrStderr()), format+" %s", g.describePlace(), suggestNextStep(g.sources[0].namespace, hint))
}

// describePlace names what was read.
func (g *grounds) describePlace() string {
	selector := g.sources[0].selector
	if selector == nil || selector.Empty() {
		return g.describeSources()
	}
	if owner, hasOwner := selector.RequiresExactMatch(candorv1alpha1.LabelOwner); hasOwner {
		return g.describeSources() + " for the owner " + owner
	}
	return g.describeSources() + " for the labels " + selector.String()
}

func (g *grounds) describeSources() string {
	switch n := len(g.sources); {
	case n == 1:
		return describeNamespace(g.sources[0].namespace)
	case len(g.failed) > 0:
		return fmt.Sprintf("the contexts that could be read (%d of %d)", n-len(g.failed), n)
	default:
		return fmt.Sprintf("the %d contexts", n)
	}
}

// print writes the grounds to standard error.
func (g *grounds) print(cmd *cobra.Command) {
	if !g.isSummarized {
		printLine(cmd.ErrOrStderr(), "%s%s", g.basis, g.suggestCoverage(cmd))
	}
	printWarnings(cmd, "", slices.Concat(g.basis.Warnings(), g.exploitGaps))
	printWarnings(cmd, incompleteList, g.warnings)
}

// suggestCoverage returns a sentence with the command that lists the unscanned containers, if there are any.
func (g *grounds) suggestCoverage(cmd *cobra.Command) string {
	if len(g.basis.Unscanned()) == 0 {
		return ""
	}
	return " To list the others, run: kubectl candor coverage" + g.scopeFlags(cmd)
}

// scopeFlags is like namespaceFlag, but also selects the same contexts.
func (g *grounds) scopeFlags(cmd *cobra.Command) string {
	flags := g.namespaceFlag(cmd)
	for _, s := range g.sources {
		if cmd.Flag("context").Changed {
			flags += " --context=" + s.context
		}
	}
	return flags
}

// namespaceFlag returns the flag, with a leading space, that limits a suggested command to the namespaces which the user has just read.
func (g *grounds) namespaceFlag(cmd *cobra.Command) string {
	switch {
	case cmd.Flag("all-namespaces").Value.String() == "true":
		return " -A"
	case len(g.sources) == 1 || cmd.Flag("namespace").Changed:
		return " -n " + g.sources[0].namespace
	default: // each context has its own namespace
		return ""
	}
}

// limitRows returns the first rows, or all if limit is 0. Call the function after printing them.
func limitRows[T any](cmd *cobra.Command, rows []T, limit int) ([]T, func()) {
	omitted := len(rows) - limit
	if limit <= 0 || omitted <= 0 {
		return rows, func() {}
	}
	return rows[:limit], func() { cmd.PrintErrf("The table omits %d more. To show all rows, add --limit=0.\n", omitted) }
}
