// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/rhacs"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/findings/textfile"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// sbomReports is not among the kinds of package load, because a visitor of a page must not cause a list of hundreds of megabytes.
var sbomReports = func() *load.Kind {
	version := trivy.Vulnerabilities().Kind.GroupVersion()
	kind := version.WithKind("SbomReport")
	return &load.Kind{
		GroupVersionKind: kind, Resource: version.WithResource("sbomreports"),
		Decode:  listwatch.Unstructured(kind, triage.SBOMFields, triage.KeepSBOMAsJSON),
		Convert: func(u *unstructured.Unstructured) (any, error) { return triage.ReadSBOM(u) },
	}
}()

// Remedies for a container that is scanned, but has no list of packages.
const (
	remedySBOMsOff = "There is no SbomReport. Check that Trivy Operator has the Helm value operator.sbomGenerationEnabled=true. " +
		"If you change it, delete the VulnerabilityReports to start new scans."
	remedyNoSBOM = "No SbomReport lists the packages of the digest that runs. " +
		"If one has an earlier digest, delete the workload's VulnerabilityReports to start a new scan. " +
		"Trivy Operator writes no SbomReport for an image that lacks a package database or has too many packages. " +
		"List them with: trivy image --format=cyclonedx IMAGE"
	remedyNoComponents = "RHACS lists no packages for the running image. Check the image's scan in Central."
)

// limitsOfRHACS describes what RHACS's lists of packages lack.
const limitsOfRHACS = "RHACS lists no Rust, PHP or .NET libraries. " +
	"It has no names of source packages, so also search for the installed name, such as liblzma5 for xz."

// installedSearch is the state of cve --installed for one cluster.
type installedSearch struct {
	*triage.PackageSearch
	// remedy is for the scanned containers without a list of packages. It is empty if the gaps have the cause.
	remedy string
	// gaps holds the reasons why lists are missing. They do not matter if every container has one.
	gaps []string
}

// readPackageQuery reads the files and the arguments. Each list is read by itself, because it can have its own header. The text is that of
// the arguments, or empty if there is a list.
func readPackageQuery(cmd *cobra.Command, filenames, args []string) (query triage.PackageQuery, text string, _ error) {
	add := func(text string) error {
		part, err := triage.ParsePackageQuery(text)
		query.Add(part)
		return err
	}

	for _, filename := range filenames {
		content, err := readTextFile(cmd, filename)
		if err == nil {
			content, err = textfile.Decode(content)
		}
		if err == nil {
			err = add(string(content) + "\n")
		}
		if err != nil {
			return query, "", fmt.Errorf("-f %s: %w", filename, err)
		}
	}

	var words []string
	for _, arg := range args {
		if !strings.Contains(arg, "\n") {
			words = append(words, arg)
		} else if err := add(arg); err != nil {
			return query, "", err
		}
	}

	text = strings.Join(words, ",")
	hasList := query.Len() > 0
	if !hasList || len(words) > 0 {
		if err := add(text); err != nil {
			return query, "", err
		}
	}
	if hasList {
		text = ""
	}
	return query, text, nil
}

// searchInstalled runs cve --installed, and returns the number of matches.
func (o *options) searchInstalled(cmd *cobra.Command, filenames, args, contexts []string) (matches int, _ *grounds, _ error) {
	query, text, err := readPackageQuery(cmd, filenames, args)
	if err != nil {
		return 0, nil, err
	}
	sources, err := o.newSources(contexts)
	if err != nil {
		return 0, nil, err
	}

	g, err := answer(cmd, sources, newInstalledQuestion(query, func(parts []triage.InstalledResult, g *grounds) error {
		var items []triage.Installation
		for _, part := range parts {
			items = append(items, part.Matches...)
		}
		matches = len(items)
		if err := query.CheckWords(items, g.basis); err != nil {
			return err
		}

		g.add(g.basis.DescribeUnlisted())
		if len(g.basis.Containers) == 0 && len(g.listSearchGaps()) == 0 {
			g.add([]string{"There is no container to search."})
		}
		return o.printInstalled(cmd, items, triage.ListOtherVersions(parts...), describeAbsence(query, text, g), g)
	}))
	return matches, g, err
}

func newInstalledQuestion(query triage.PackageQuery, printResults func([]triage.InstalledResult, *grounds) error) question[triage.InstalledResult] {
	return question[triage.InstalledResult]{
		needsWorkloads: true, print: printResults,
		fill: func(ctx context.Context, c *cluster, l *lister, search *triage.Search) []string {
			c.installed = &installedSearch{PackageSearch: triage.NewPackageSearch(query)}
			return c.installed.read(ctx, c.source, l, search)
		},
		ask: func(ctx context.Context, c *cluster) (triage.InstalledResult, error) {
			result, basis, err := c.installed.Run(ctx, c.reports.Planner.Search, c.reports.Basis, c.installed.remedy)
			for i := range result.Matches {
				result.Matches[i].Cluster = c.name
			}

			// The search needs no Findings, so it is complete even without Candor.
			c.reports.Basis, c.warnings = basis, load.SelectGaps(c.reports.Gaps, load.TopicReports, load.TopicFindings)
			if !basis.IsComplete() || len(basis.Containers) == 0 {
				c.warnings = slices.Concat(c.installed.gaps, c.warnings)
			}
			usesRHACS := c.reports.Planner.Search.Scanners.Uses(rhacs.Vulnerabilities().Provider)
			if usesRHACS && query.RequiresAny(findings.EcosystemCargo, findings.EcosystemComposer, findings.EcosystemNuGet) {
				c.warnings = append(c.warnings, "The search names a Rust, PHP or .NET library, which RHACS does not list.")
			}
			return result, err
		},
	}
}

// read adds the lists of packages to i, and the workloads and the scanners' reports to search. It describes those that search lacks.
func (i *installedSearch) read(ctx context.Context, s *source, l *lister, search *triage.Search) []string {
	search.Keep = func([]findings.Entry) []findings.Entry { return nil } // the reports only explain why a list is missing

	i.gaps = s.fetchReports(ctx, l.scope, search, func(report *unstructured.Unstructured) {
		i.Add(triage.NewPackageList(rhacs.ListPackages(report)))
	})
	switch {
	case !search.Scanners.Uses(rhacs.Vulnerabilities().Provider):
	case !isCentralConfigured():
		i.gaps = append(i.gaps, "RHACS keeps its lists of packages in Central. To search them, set ROX_ENDPOINT and ROX_API_TOKEN.")
	case len(i.gaps) == 0:
		i.remedy = remedyNoComponents
	}

	if !search.Scanners.UsesOnlyOthers(trivy.Vulnerabilities().Provider) {
		i.gaps = append(i.gaps, i.readSBOMs(ctx, l, search)...)
	}

	reader := l.reader()
	reader.Cluster = scannerLister{l}
	return reader.ReadReports(ctx, search)
}

// readSBOMs searches each SbomReport as it arrives, and describes those that are missing.
func (i *installedSearch) readSBOMs(ctx context.Context, l *lister, search *triage.Search) []string {
	var invalid []error
	remedy := remedySBOMsOff
	listing := l.List(ctx, sbomReports, func(item load.Item) {
		remedy = remedyNoSBOM
		search.MarkScanned(item.Namespace)
		if err, isInvalid := item.Value.(error); isInvalid {
			invalid = append(invalid, err)
			return
		}
		i.Add(item.Value.(triage.PackageList))
	})

	switch {
	case listing.State == load.NotInstalled:
		return []string{fmt.Sprintf("The %s CRD is not installed. Install Trivy Operator with its CRDs, or select another cluster.", sbomReports)}
	case listing.State == load.Failed:
		return []string{fmt.Sprintf("Listing %s failed: %v.", sbomReports, listing.Err)}
	case listing.Err != nil:
		denied := load.Grant{IsEverywhere: l.scope.IsEverywhere, Namespaces: slices.DeleteFunc(slices.Clone(l.scope.Namespaces), listing.Grant.Allows)}
		return []string{fmt.Sprintf(
			"You do not have permission to list %s in %s. Ask an administrator for it, because the roles view and admin lack it.", sbomReports, denied)}
	}

	i.remedy = remedy
	if len(invalid) > 0 {
		return []string{fmt.Sprintf("Skipped %s: %v.", findings.FormatCount(len(invalid), "invalid report"), invalid[0])}
	}
	return nil
}

// scannerLister omits the reports of tools that list no packages, such as PolicyReports.
type scannerLister struct{ *lister }

// List implements load.Cluster.
func (l scannerLister) List(ctx context.Context, k *load.Kind, visit func(load.Item)) load.Listing {
	if k.Scanner == "" && slices.Contains(load.ReportKinds, k) {
		return load.Listing{State: load.NotInstalled}
	}
	return l.lister.List(ctx, k, visit)
}

// describeAbsence returns the verdict for a search without a match. It does not repeat a list or a long text.
func describeAbsence(query triage.PackageQuery, text string, g *grounds) string {
	absent, subject := text+" was not found", text
	if text == "" || query.Len() > maxDescribed {
		subject = fmt.Sprintf("The list's %s", findings.FormatCount(query.Len(), "package"))
		absent = fmt.Sprintf("The list has %s, and none was found", findings.FormatCount(query.Len(), "package"))
	}

	if len(g.listSearchGaps()) > 0 {
		return fmt.Sprintf("%s cannot be ruled out in %s: the search has no match, but is incomplete.", subject, g.describePlace())
	}
	return fmt.Sprintf("%s in %s.", absent, g.describePlace())
}

func (o *options) printInstalled(cmd *cobra.Command, items []triage.Installation, others []triage.OtherVersion, absence string, g *grounds) error {
	w, gaps := cmd.OutOrStdout(), g.listSearchGaps()
	owners, containers := countInstallations(items)
	if isCentralConfigured() { // a match for one entry says nothing about the others
		defer printLine(cmd.ErrOrStderr(), "%s", limitsOfRHACS)
	}
	if o.output != "" {
		return g.printJSON(w, map[string]any{
			"items": append([]triage.Installation{}, items...), "complete": len(gaps) == 0, "warnings": gaps, "owners": owners,
			"otherVersions": others,
		})
	}

	g.isSummarized = true
	defer printLine(cmd.ErrOrStderr(), "%s", g.basis.DescribePackageLists())
	if len(others) > 0 {
		defer printLine(cmd.ErrOrStderr(), "%s", describeOtherVersions(others))
	}
	if len(items) == 0 {
		printLine(cmd.ErrOrStderr(), "%s %s", absence,
			suggestNextStep(g.sources[0].namespace, "Scanners do not list software that was built from source or bundled."))
		printLine(cmd.ErrOrStderr(), "Only names of packages match. For a title such as Log4Shell, specify the package that its advisory names.")
		return nil
	}

	if err := printInstallations(w, items); err != nil {
		return err
	}
	fmt.Fprintln(w)
	printLine(w, "Found in %s%s.", findings.FormatCount(containers, "container"), describeOwners(owners))
	if slices.ContainsFunc(items, func(item triage.Installation) bool { return item.Installed == "" }) {
		printLine(w, "A package whose version is unknown matches every version.")
	}
	return nil
}

// describeOtherVersions names the packages, or counts them if there are many.
func describeOtherVersions(others []triage.OtherVersion) string {
	const maxNamed = 10

	if len(others) > maxNamed {
		return fmt.Sprintf("Installed in another version: %s. To list them, add -o json.", findings.FormatCount(len(others), "package"))
	}

	names := make([]string, len(others))
	for i, other := range others {
		names[i] = fmt.Sprintf("%s (%s)", other.Package, triage.FormatNames(other.Installed))
	}
	return "Installed in another version: " + strings.Join(names, ", ") + "."
}

// countInstallations returns the number of containers for each known owner, and in total.
func countInstallations(items []triage.Installation) ([]triage.Share, int) {
	containers, byOwner := sets.New[[4]string](), map[string]int{}
	for _, item := range items {
		container := [4]string{item.Cluster, item.Namespace, item.Workload, item.Container}
		if item.Owner != "" && !containers.Has(container) {
			byOwner[item.Owner]++
		}
		containers.Insert(container)
	}
	return triage.ListShares(byOwner), len(containers)
}

func printInstallations(w io.Writer, items []triage.Installation) error {
	rows := [][]string{{"NAMESPACE", "WORKLOAD", "CONTAINER", "OWNER", "PACKAGE", "INSTALLED", "SOURCE", "IMAGE", "FILE"}}
	for _, item := range items {
		rows = append(rows, []string{
			withCluster(item.Cluster, item.Namespace), item.Workload, item.Container, item.Owner,
			item.Package, cmp.Or(item.Installed, unknown), item.Source, item.Image, item.File,
		})
	}
	return printTable(w, withoutEmpty(rows, "OWNER", "SOURCE", "FILE"), "IMAGE", "FILE", "SOURCE", "OWNER", "CONTAINER")
}
