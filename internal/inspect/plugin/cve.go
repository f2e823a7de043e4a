// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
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
	var filenames []string
	var usesExitCode, searchesInstalled bool
	cmd := &cobra.Command{
		Use: "cve (ID | PACKAGE | IMAGE | WORKLOAD)...", Aliases: []string{"search"}, ValidArgsFunction: cobra.NoFileCompletions,
		Short: "Search for a vulnerability, a package, an image or a workload",
		Long: `Search the reports of all running revisions, including vulnerabilities that are
suppressed or that no policy selects. If the reports may not cover everything
that a workload runs, the command also searches the workload's Finding.

- Each word of an argument must be part of an ID, a package, a version, an
  image, a workload, a container or a namespace. A part of an ID needs at least
  four characters. In NAME@VERSION, the name can be a part too.
- Several arguments, or terms with commas between them, are alternatives. The
  words next to a whole ID are ignored, as are those of a sentence or a title
  with an ID, and a notice says so.
- An ID also finds its advisory's other IDs, such as a GHSA ID, if a Finding has
  recorded the rename. The command reads the renames in all namespaces if you
  can list Findings cluster-wide, and otherwise in the selected namespaces.
- You can paste an advisory's URL, or names such as docker.io/nginx:1.25,
  deploy/web, pkg:npm/ws, curl@7.88.1 and log4j-core-2.14.1.jar.
- The search does not find titles such as Log4Shell, or a CVE that the scanner
  has only ever reported under another ID. For Kubernetes itself, it covers only
  Findings.

To find a package that has no known vulnerability, add --installed. The command
then searches Trivy Operator's SbomReports or the components in RHACS for the
digests that run.

- Each argument names a package, as in xz@5.6.0, litellm==1.82.8, chalk:5.6.1,
  pypi:litellm:1.82.8, a package URL, Maven's coordinates or a Go import path.
  Further versions can follow it, and chalk:* stands for every version. The name
  go stands for Go's standard library.
- A version also matches those that continue it: 5.6 finds 5.6.1, but not 5.60.
- A name without a version matches any part of a name. Further words in the same
  argument select containers, as in "xz deploy/web".
- With -f, the command reads a list with an entry on each line, or a table in
  CSV or Markdown with a header. It skips comments that start with "# ". A name
  in a list matches only whole names, or in Maven, Go and system packages, whole
  words of a name.
- The output also names the packages that are installed in another version.
- Any other text is an error.

The output starts with the pull requests and updates that a scan has proven to
remove a match. The UPDATE column then has each container's new version, or
<none>.

The STATE column marks vulnerabilities that are Exploited, Suppressed, or
LastKnown because their Finding is stale. STATE, FIRST SEEN and "Already fixed"
come from the Findings, so they need a policy that selects the vulnerability. A
workload is listed as fixed only if a scan proved the fix. A match that is only
in a PolicyReport or Report has no container, package or version.

The command warns, and sets "complete" to false in JSON, if affected workloads
may be missing from the result. The causes are:

- There is nothing to search, or the ID may be reported under another name.
- Nothing matches, and a word is neither a well-known ID nor a name in the
  reports. For a package without vulnerabilities, use --installed.
- The scanner is RHACS, and ROX_ENDPOINT and ROX_API_TOKEN are not set.
- A container is not scanned, except in a platform namespace that the coverage
  command skips.
- A searched ID was found in an image that awaits its rescan in another
  workload, or has left a report without a fix in the last 7 days.
- With --installed, the digest that a container runs has no list of packages.
- A report is invalid, or a workload without pods has no report.
- A Finding is stale, or lists only some of its entries.
- You do not have permission to list a kind of resource.

Errors have the exit code 1. They include a range of versions, a malformed CVE
ID that matches nothing, and a failure to list pods or workloads for another
cause than a missing permission.`,
		Example: "  kubectl candor cve CVE-2024-3094 -A\n  kubectl candor cve 'log4j 2.14' -A\n" +
			"  kubectl candor cve --installed xz@5.6.0 -A\n  kubectl candor cve --installed -f packages.txt -A\n" +
			"  kubectl candor search log4j-core -A --context=production --context=staging",
		RunE: func(cmd *cobra.Command, args []string) error {
			run := o.searchVulnerabilities
			if searchesInstalled {
				run = o.searchInstalled
			}

			matches, g, err := run(cmd, filenames, args, contexts)
			switch {
			case err != nil || !usesExitCode:
				return err
			case matches > 0:
				return exitFound
			case len(g.listSearchGaps()) > 0:
				return exitIncomplete
			default:
				return nil
			}
		},
	}
	cmd.Flags().BoolVar(&usesExitCode, "exit-code", false,
		"Exit with 2 if there is a match, with 3 if there is none but the search is incomplete, and otherwise with 0")
	cmd.Flags().BoolVar(&searchesInstalled, "installed", false,
		"Search all packages of the running containers, with or without a known vulnerability")
	cmd.Flags().StringArrayVarP(&filenames, "filename", "f", nil,
		"Text `file` with a list of packages for --installed, or - for standard input. Repeat the flag for several lists.")
	o.addContextsFlag(cmd, &contexts, "Name of the kubeconfig context to use. Repeat the flag to search several clusters.")
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// searchVulnerabilities runs the cve command without --installed, and returns the number of matches.
func (o *options) searchVulnerabilities(cmd *cobra.Command, filenames, args, contexts []string) (matches int, _ *grounds, _ error) {
	if len(filenames) > 0 {
		return 0, nil, errors.New("-f reads a list of packages: add --installed")
	}

	text := strings.Join(args, ",")
	parsed := triage.ParseQuery(text)
	query := parsed.WithIDsAlone()
	if query.IsEmpty() {
		return 0, nil, errors.New("the search is empty: specify an ID such as CVE-2024-3094, a package, an image or a workload")
	}
	sources, err := o.newSources(contexts)
	if err != nil {
		return 0, nil, err
	}
	var result searchResult
	g, err := answer(cmd, sources, newSearchQuestion(query, readOtherAliases(cmd.Context(), sources, query), func(parts []searchResult, g *grounds) error {
		result = mergeSearches(parts)
		if id := triage.FindMistypedCVE(text, result.listIDs()); id != "" {
			return fmt.Errorf("%s is not a CVE ID; check that it has a year and at least four more digits, as in CVE-2024-3094", id)
		}
		if err := triage.CheckVersions(text, result.listIDs()); err != nil {
			return err
		}
		if result.searched == 0 && len(g.listSearchGaps()) == 0 {
			g.add([]string{"There is no report or Finding to search."})
		}
		if len(result.items)+len(result.fixed) == 0 && result.searched > 0 {
			for _, name := range result.unknownNames {
				g.add([]string{triage.DescribeUnknownName(name)})
			}
		}
		if result.notice = parsed.DescribeIgnoredWords(); result.notice != "" {
			printLine(cmd.ErrOrStderr(), "%s", result.notice)
			text = query.DescribeTerms()
		}
		return o.printSearch(cmd, result, text, query, g)
	}))
	return len(result.items), g, err
}

// searchResult is the result of the cve command for one cluster, or for all.
type searchResult struct {
	items []triage.Occurrence
	fixed []triage.FixedOccurrence
	// historyGaps lists the reasons why first-seen times or fixes may be missing.
	historyGaps []string
	advisories  map[string]triage.Advisory
	searched    int
	aliases     triage.Aliases
	// unknownNames holds the words of the search that nothing has. It is complete only if there are no items.
	unknownNames []string
	// notice is set if a part of the text was not searched. The search for the rest can still be complete.
	notice string

	// updates holds the updates that remove any of the items, and updateGaps lists the reasons why some may be missing.
	updates    []clusterUpdate
	updateGaps []string
	// hasImageUpdates is true if Candor is known to search for updates.
	hasImageUpdates bool
	// searching counts the containers for which Candor has not finished that search.
	searching int
}

// listIDs returns the IDs that were found, whether or not they are fixed.
func (r *searchResult) listIDs() []string {
	ids := slices.Collect(maps.Keys(r.advisories))
	for _, o := range r.fixed {
		ids = append(ids, o.ID)
	}
	return ids
}

// newSearchQuestion searches all reports and Findings that the user can read.
func newSearchQuestion(q triage.Query, other otherAliases, printResults func([]searchResult, *grounds) error) question[searchResult] {
	return question[searchResult]{
		topics: []load.Topic{load.TopicReports}, needsEnded: true, needsWorkloads: true, print: printResults,
		keep: func(s *load.Snapshot) entryFilter {
			if other.isDeferred { // any entry can turn out to have an alias
				return nil
			}
			return keepAlso(q.WithAliases(other.with(s.Findings)).Keep())
		},
		ask: func(ctx context.Context, c *cluster) (searchResult, error) { return search(ctx, c, q, other) },
	}
}

func search(ctx context.Context, c *cluster, q triage.Query, other otherAliases) (searchResult, error) {
	s, owners := c.reports.Planner.Search, c.reports.Owners
	if err := checkSearchable(c); err != nil {
		return searchResult{}, err
	}
	if err := s.Prepare(ctx, c.Findings, c.Time); err != nil {
		return searchResult{}, err
	}

	other = other.completeFor(ctx, c)
	c.warnings = append(c.warnings, other.gaps[c.name]...)
	aliases := other.with(c.Findings)
	q = q.WithAliases(aliases)

	includes := func(namespace, workload string) bool { return owners.Of(namespace, workload).MayBe(owners.Selected) }
	found := s.Run(q, includes)
	c.warnings = append(c.warnings, found.Warnings...)
	owners.AddTo(found.Occurrences)
	fixed, historyGaps := q.AddHistory(found.Occurrences, c.Findings)
	r := searchResult{
		items: found.Occurrences, fixed: fixed, historyGaps: triage.InCluster(c.name, historyGaps),
		advisories: map[string]triage.Advisory{}, searched: found.Searched, aliases: aliases,
	}
	if len(r.items) == 0 {
		r.unknownNames = s.SelectUnknown(q.ListNames(), includes)
	}
	r.addUpdates(ctx, c)
	for i, o := range r.items {
		r.items[i].Cluster = c.name
		r.advisories[o.ID] = s.Advisory(o.ID)
	}
	for i := range r.fixed {
		r.fixed[i].Cluster = c.name
	}
	return r, nil
}

// checkSearchable returns an error if neither Findings nor reports can be searched.
func checkSearchable(c *cluster) error {
	s := c.reports.Planner.Search
	hasScanner := func(namespace string) bool {
		return slices.ContainsFunc(load.ReportKinds, func(k *load.Kind) bool { return k.Scanner != "" && s.IsListedIn(k.Kind, namespace) })
	}
	switch {
	case s.HasReports():
		return nil
	case c.Listings[load.Findings].State != load.NotInstalled:
		return checkRequired(c.Snapshot, load.Findings)
	case hasScanner(metav1.NamespaceAll), slices.ContainsFunc(c.Namespaces, hasScanner): // its first scans are pending
		return nil
	default:
		return errors.New("the VulnerabilityReports could not be listed, and Candor is not installed in this cluster; " +
			"use -n to select the namespaces that you have access to, or --context to select a cluster with Trivy Operator")
	}
}

func mergeSearches(parts []searchResult) searchResult {
	r := searchResult{
		items: []triage.Occurrence{}, fixed: []triage.FixedOccurrence{}, historyGaps: []string{},
		advisories: map[string]triage.Advisory{}, updates: []clusterUpdate{}, updateGaps: []string{},
		aliases: triage.Aliases{},
	}
	for i, part := range parts {
		if i == 0 {
			r.unknownNames = part.unknownNames
		}
		r.unknownNames = slices.DeleteFunc(slices.Clone(r.unknownNames), func(name string) bool { return !slices.Contains(part.unknownNames, name) })
		maps.Copy(r.aliases, part.aliases)
		r.updates = append(r.updates, part.updates...)
		r.updateGaps = append(r.updateGaps, part.updateGaps...)
		r.hasImageUpdates = r.hasImageUpdates || part.hasImageUpdates
		r.items = append(r.items, part.items...)
		r.searched += part.searched
		r.searching += part.searching
		r.fixed = append(r.fixed, part.fixed...)
		r.historyGaps = append(r.historyGaps, part.historyGaps...)
		for id, advisory := range part.advisories {
			if r.advisories[id].Title == "" {
				r.advisories[id] = advisory
			}
		}
	}
	slices.SortStableFunc(r.updates, func(a, b clusterUpdate) int { return triage.CompareUpdates(a.UpdateRow, b.UpdateRow) })
	return r
}

// listSearchGaps returns all reasons why a search may lack affected workloads. The reports do not depend on the manager.
func (g *grounds) listSearchGaps() []string {
	gaps := slices.Clone(g.warnings)
	if !g.basis.IsComplete() {
		gaps = append(gaps, g.basis.String())
	}
	if len(g.basis.Stale) > 0 {
		gaps = append(gaps, g.basis.DescribeStale())
	}
	return gaps
}

func (o *options) printSearch(cmd *cobra.Command, r searchResult, text string, q triage.Query, g *grounds) error {
	w := cmd.OutOrStdout()
	matches, total := triage.ListMatches(r.items, func(id string) triage.Advisory { return r.advisories[id] })
	owners := countOwners(r.items)
	defer printWarnings(cmd, incompleteHistory, r.historyGaps)
	defer printWarnings(cmd, "", r.updateGaps)
	if o.output != "" {
		warnings := g.listSearchGaps()
		isComplete := len(warnings) == 0
		if r.notice != "" {
			warnings = append(warnings, r.notice)
		}
		return g.printJSON(w, map[string]any{
			"items": r.items, "complete": isComplete, "warnings": warnings, "fixed": r.fixed, "historyGaps": r.historyGaps,
			"vulnerabilities": matches, "total": total, "owners": owners, "updates": r.updates, "updateGaps": r.updateGaps,
		})
	}
	if len(r.items) == 0 {
		verdict := "%s was not found in %s."
		if len(g.listSearchGaps()) > 0 {
			verdict = "%s cannot be ruled out in %s: the search has no match, but is incomplete."
		} else if len(r.fixed) > 0 {
			verdict = "%s is no longer found in %s."
		}
		printLine(cmd.ErrOrStderr(), verdict+" %s %s", text, g.describePlace(),
			suggestNextStep(g.sources[0].namespace, "Only scanned images are searched."), q.DescribeNoMatch())
		if len(q.IDs()) > 0 && len(r.fixed) == 0 && r.searched > 0 {
			printLine(cmd.ErrOrStderr(), "The scanner's database can lag by days. To search for the affected package, use --installed NAME.")
		} else if !q.HasOnlyIDs() {
			printLine(cmd.ErrOrStderr(), "To search all installed packages, add --installed.")
		}
		return printFixedOccurrences(w, r.fixed, o.clock.Now())
	}
	for _, id := range q.IDs() {
		if !slices.ContainsFunc(r.items, triage.NewIDQuery(id, r.aliases.Of(id)...).MatchesOccurrence) {
			printLine(cmd.ErrOrStderr(), "No match has the ID %s.", id)
		}
	}
	printRemedies(w, r, total.Containers, g.scopeFlags(cmd), o.clock.Now())
	if err := printOccurrences(w, r.items, o.clock.Now()); err != nil {
		return err
	}
	fmt.Fprintln(w)
	printLine(w, "%s%s:", total, describeOwners(owners))
	for _, m := range matches[:min(len(matches), maxDescribed)] {
		printMatch(w, m)
	}
	if more := len(matches) - maxDescribed; more > 0 {
		fmt.Fprintf(w, "\nTo describe the other %d, add -o json.\n", more)
	}
	return printFixedOccurrences(w, r.fixed, o.clock.Now())
}

// countOwners returns the number of containers for each known owner in the sorted occurrences.
func countOwners(occurrences []triage.Occurrence) []triage.Share {
	containers := map[string]int{}
	for i, o := range occurrences {
		if o.Owner != "" && (i == 0 || !o.IsInSameContainer(occurrences[i-1])) {
			containers[o.Owner]++
		}
	}
	return triage.ListShares(containers)
}

// describeOwners returns a text such as " (payments 19, data 7)", or an empty string.
func describeOwners(owners []triage.Share) string {
	if len(owners) == 0 {
		return ""
	}
	parts := make([]string, len(owners))
	for i, share := range owners {
		parts[i] = fmt.Sprint(share.Name, " ", share.Containers)
	}
	return " (" + strings.Join(parts, ", ") + ")"
}

func printMatch(w io.Writer, m triage.Match) {
	rating := m.Severity
	if m.IsExploited {
		rating += ", exploited"
	}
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
	rows := [][]string{{
		"NAMESPACE", "WORKLOAD", "CONTAINER", "OWNER", "SEVERITY", "PACKAGE", "INSTALLED", "FIXED IN", "FIRST SEEN", "STATE", "FILE", "ID", "UPDATE",
	}}
	showsIDs := hasSeveralIDs(occurrences)
	for _, o := range occurrences {
		fixed := cmp.Or(o.Fixed, "no fix")
		if o.Package == "" {
			fixed = cmp.Or(o.Fixed, unknown)
		}
		firstSeen := unknown
		if !o.FirstSeenTime.IsZero() {
			firstSeen = triage.FormatAge(o.FirstSeenTime.Time, now)
		}
		id := ""
		if showsIDs {
			id = o.ID
		}
		rows = append(rows, []string{
			withCluster(o.Cluster, o.Namespace), o.Workload, cmp.Or(o.Container, unknown), o.Owner, o.Severity, cmp.Or(o.Package, unknown),
			cmp.Or(o.Installed, unknown), fixed, firstSeen, describeState(o), o.File, id, o.Update,
		})
	}
	rows = withoutEmpty(rows, "OWNER", "STATE", "FILE", "ID", "UPDATE")
	optional := []string{"FILE", "FIRST SEEN", "SEVERITY", "CONTAINER", "INSTALLED"}
	if isNarrow(w) {
		optional = append(optional, "OWNER") // the line below the table names the owners
	}
	return printTable(w, rows, optional...)
}

func describeState(o triage.Occurrence) string {
	var marks []string
	if o.IsExploited {
		marks = append(marks, "Exploited")
	}
	switch {
	case o.IsSuppressed:
		marks = append(marks, "Suppressed")
	case o.IsLastKnown:
		marks = append(marks, "LastKnown")
	}
	return strings.Join(marks, ",")
}

func printFixedOccurrences(w io.Writer, fixed []triage.FixedOccurrence, now time.Time) error {
	if len(fixed) == 0 {
		return nil
	}
	fmt.Fprintln(w, "\nAlready fixed:")
	rows := [][]string{{"NAMESPACE", "WORKLOAD", "CONTAINER", "OWNER", "FIRST SEEN", "FIXED", "FIXED BY"}}
	for _, o := range fixed {
		rows = append(rows, []string{
			withCluster(o.Cluster, o.Namespace), o.Workload, cmp.Or(o.Container, unknown), o.Owner,
			triage.FormatAge(o.FirstSeenTime.Time, now), triage.FormatAge(o.FixedTime.Time, now), imagename.DescribeBuild(o.FixedBy),
		})
	}
	return printTable(w, withoutEmpty(rows, "OWNER", "FIXED BY"), "FIRST SEEN", "CONTAINER")
}
