// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// CauseUnknown marks a container that may have a report which the plugin cannot read.
const CauseUnknown coverage.Cause = "Unknown"

// NameCause returns the name of a cause for people. NeverScanned would be wrong for a container whose report was deleted.
func NameCause(c coverage.Cause) string {
	if c == coverage.NeverScanned {
		return "NoReport"
	}
	return string(c)
}

// ContainerCoverage is a running container, with the next step if it is not scanned.
type ContainerCoverage struct {
	Cluster string `json:"cluster,omitempty"`
	coverage.Container
	Remedy string `json:"remedy,omitempty"`
	Owner  Owner  `json:"owner,omitempty"`
}

// Workload returns KIND/NAME.
func (c ContainerCoverage) Workload() string { return c.Kind + "/" + c.Name }

// Basis describes how complete and how current the data behind a result is. Show it with every result, because users take an empty result
// to mean that they are safe.
type Basis struct {
	Containers []ContainerCoverage
	// Unknown lists the reasons why Containers is incomplete. It does not cover single containers that have CauseUnknown.
	Unknown []string
	// Unselected lists the namespaces that have containers, but neither a policy for a vulnerability scanner nor an open Finding from
	// one. It is empty if the user cannot list the policies.
	Unselected []string
	// Skipped lists the platform's namespaces that Containers omits because no scanner reports there.
	Skipped []string
	// Stalled lists the signs that the manager is not running.
	Stalled []string
	// Stale holds the Findings that have last known vulnerabilities.
	Stale []*candorv1alpha1.Finding
}

// BasisInput holds the resources that a Basis depends on, apart from workloads and reports.
type BasisInput struct {
	Findings []candorv1alpha1.Finding
	Policies policy.Set
	// LacksPolicies is true if the user cannot list the policies of both kinds.
	LacksPolicies bool
	// LacksFindings is true if Findings may omit some that are open or stale.
	LacksFindings    bool
	IsManagerStopped bool
	Now              time.Time
	Ownership        Ownership
}

// Basis computes the coverage from the Pods and reports in s, with the manager's coverage.Checker. Containers includes those that
// CronJobs are going to start. For an unread scanner, the Findings decide instead. If s.UnknownCoverage is set, only Unknown, Stalled
// and Stale are filled.
func (s *Search) Basis(ctx context.Context, in BasisInput) (Basis, error) {
	var b Basis
	containers, err := s.inventory.checkCoverage(ctx, in.Findings, s.Scanners, in.Now)
	if err != nil {
		return b, err
	}
	if b.Stalled, err = s.findStall(ctx, in, containers); err != nil {
		return b, err
	}
	b.Stale = ListStale(in.Findings)
	if s.UnknownCoverage != "" {
		b.Unknown = []string{s.UnknownCoverage}
		return b.OfOwner(in.Ownership.Selected), nil
	}
	b.Skipped = sets.List(s.inventory.skipped)
	if s.PartialCoverage != "" {
		b.Unknown = []string{s.PartialCoverage}
	}
	// providers holds the providers in use in each namespace. The open Findings show them even if the user cannot read the policies.
	open, providers := map[findings.Identity]*candorv1alpha1.Finding{}, map[string][]string{}
	for i := range in.Findings {
		if f := &in.Findings[i]; verify.IsOpen(outcomeOf(f)) {
			open[findings.IdentityOf(f)], providers[f.Namespace] = f, AddName(providers[f.Namespace], f.Spec.Source.Provider)
		}
	}
	owners := s.Owners(in.Findings, in.Ownership)
	b.Containers = slices.Grow(b.Containers, len(containers))
	for i, c := range containers {
		// The containers of a namespace are adjacent, so this runs once for each namespace.
		if i == 0 || containers[i-1].Namespace != c.Namespace {
			for _, p := range in.Policies.For(findings.Identity{Namespace: c.Namespace}) {
				providers[c.Namespace] = append(providers[c.Namespace], p.Spec.Providers...)
			}
			if !in.LacksPolicies && !slices.ContainsFunc(providers[c.Namespace], isScanner) {
				b.Unselected = append(b.Unselected, c.Namespace)
			}
		}
		container := s.considerUnreadReports(c, providers[c.Namespace], open)
		container.Owner = owners.Of(c.Namespace, container.Workload())
		b.Containers = append(b.Containers, container)
	}
	return b.OfOwner(in.Ownership.Selected), nil
}

// ListStale returns the Findings that have last known vulnerabilities which are not suppressed.
func ListStale(list []candorv1alpha1.Finding) []*candorv1alpha1.Finding {
	var stale []*candorv1alpha1.Finding
	isOpen := func(r *Record) bool { return r.IsLastKnown && !r.Suppressed }
	for i := range list {
		if f := &list[i]; isStale(f) && slices.ContainsFunc(ListRecords(f, nil), isOpen) {
			stale = append(stale, f)
		}
	}
	return stale
}

func isScanner(name string) bool { return provider.ClassOf(name) == findings.ClassVulnerability }

// considerUnreadReports corrects the Cause of a container that seems not to be scanned. If one of the providers is a scanner whose reports
// only the manager has read, the container's open Findings show whether it is scanned.
func (s *Search) considerUnreadReports(
	c coverage.Container, providers []string, open map[findings.Identity]*candorv1alpha1.Finding,
) ContainerCoverage {
	result := ContainerCoverage{Container: c, Remedy: c.Cause.Describe()}
	if c.Cause == "" || c.Cause == coverage.ImageVolume { // no report can change either
		return result
	}
	for _, name := range providers {
		if !scansWorkloads(name) || s.inventory.reads(name) {
			continue
		}

		// The manager has recorded why the container is not scanned. The ID of that Finding's first entry is the Cause.
		if f := open[c.Identity(coverage.Provider)]; f != nil && f.Spec.Evidence != nil && len(f.Spec.Evidence.Top) > 0 {
			result.Cause = coverage.Cause(f.Spec.Evidence.Top[0].ID)
			result.Remedy = result.Cause.Describe()
			return result
		}

		// An open Finding without a spec.observedReason shows that the manager has a current report.
		if f := open[c.Identity(name)]; f != nil && f.Spec.ObservedReason == "" {
			result.Cause, result.Remedy = "", ""
			return result
		}

		// A container without a Finding is either clean or not scanned, and only the report could show which.
		result.Cause, result.Remedy = CauseUnknown, s.Scanners.describeUnreadProvider(name)
		if f := open[c.Identity(name)]; f != nil {
			result.Remedy = f.Spec.ObservedReason + s.Scanners.fetchRemedy()
		}
	}
	return result
}

// Add adds the part of another Basis that is in a namespace, or all of it if namespace is empty. cluster is empty if there is only one.
func (b *Basis) Add(other Basis, cluster, namespace string) {
	if namespace == "" {
		b.Containers = slices.Grow(b.Containers, len(other.Containers))
	}
	for _, c := range other.Containers {
		if c.Cluster = cluster; namespace == "" || c.Namespace == namespace {
			b.Containers = append(b.Containers, c)
		}
	}
	addNamespaces := func(to, names []string) []string {
		for _, name := range names {
			if namespace == "" || name == namespace {
				to = append(to, strings.TrimPrefix(cluster+"/"+name, "/"))
			}
		}
		return to
	}
	for _, f := range other.Stale {
		if namespace == "" || f.Namespace == namespace {
			b.Stale = append(b.Stale, f)
		}
	}
	b.Unselected = addNamespaces(b.Unselected, other.Unselected)
	b.Skipped = addNamespaces(b.Skipped, other.Skipped)
	b.Unknown, b.Stalled = append(b.Unknown, InCluster(cluster, other.Unknown)...), append(b.Stalled, InCluster(cluster, other.Stalled)...)
}

// InCluster puts the name of a cluster, unless it is empty, in front of each text.
func InCluster(cluster string, texts []string) []string {
	named := make([]string, len(texts))
	for i, text := range texts {
		named[i] = strings.TrimPrefix(cluster+": "+text, ": ")
	}
	return named
}

// Unscanned returns the containers that are not known to be covered.
func (b Basis) Unscanned() []ContainerCoverage {
	return b.filter(func(c *ContainerCoverage) bool { return c.Cause != "" })
}

// MatchedByTag returns the covered containers that run a digest which no report names.
func (b Basis) MatchedByTag() []ContainerCoverage {
	return b.filter(func(c *ContainerCoverage) bool { return c.IsMatchedByTag })
}

func (b Basis) filter(includes func(*ContainerCoverage) bool) []ContainerCoverage {
	included := []ContainerCoverage{}
	for i := range b.Containers {
		if includes(&b.Containers[i]) {
			included = append(included, b.Containers[i])
		}
	}
	return included
}

// Running returns the workloads that have Pods, or nil if some are unknown.
func (b Basis) Running() coverage.Running {
	if len(b.Unknown) > 0 {
		return nil
	}
	running := coverage.Running{}
	for i := range b.Containers {
		running.Add(b.Containers[i].Container)
	}
	return running
}

// IsComplete reports whether all containers outside the Skipped namespaces are known to be covered. It ignores Stale and Stalled.
func (b Basis) IsComplete() bool { return len(b.Unknown) == 0 && len(b.Unscanned()) == 0 }

// String returns a text such as "142 of 150 containers are scanned."
func (b Basis) String() string {
	var sentences []string
	total, unscanned := len(b.Containers), b.Unscanned()
	switch {
	case total == 1:
		sentences = append(sentences, fmt.Sprintf("%d of 1 container is scanned.", total-len(unscanned)))
	case total > 1:
		sentences = append(sentences, fmt.Sprintf("%d of %d containers are scanned.", total-len(unscanned), total))
	case len(b.Unknown)+len(b.Skipped) == 0:
		sentences = append(sentences, "No containers are running.")
	}
	if n := len(b.MatchedByTag()); n > 0 {
		sentences = append(sentences, fmt.Sprintf("For %s, Candor could match the report only by the image's tag.", findings.FormatCount(n, "container")))
	}
	if n := len(b.filter(func(c *ContainerCoverage) bool { return c.Cause == coverage.ReportOutdated })); n > 0 {
		sentences = append(sentences, fmt.Sprintf("The scan is outdated for %s.", findings.FormatCount(n, "container")))
	}
	if n := len(slices.DeleteFunc(unscanned, func(c ContainerCoverage) bool { return c.Cause != CauseUnknown })); n > 0 {
		sentences = append(sentences, fmt.Sprintf("Coverage is unknown for %s.", findings.FormatCount(n, "container")))
	}
	if n := len(b.Skipped); n > 0 {
		sentences = append(sentences, fmt.Sprintf("These numbers omit %s without reports.", findings.FormatCount(n, "platform namespace")))
	}
	if len(b.Unknown) > 0 {
		sentences = append(append(sentences, "Coverage is unknown."), b.Unknown...)
	}
	return strings.Join(sentences, " ")
}

// Warnings returns the reasons why the Findings may not be current.
func (b Basis) Warnings() []string {
	warnings := append([]string{}, b.Stalled...)
	if len(b.Unselected) > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"No policy selects namespace %s for a vulnerability scanner, so the reports there become no Findings. "+
				"Name the scanner's provider in a SignalPolicy or a ClusterSignalPolicy.", FormatNames(b.Unselected)))
	}
	if len(b.Stale) > 0 {
		warnings = append(warnings, b.DescribeStale())
	}
	return warnings
}

// DescribeStale returns the warning about the stale Findings.
func (b Basis) DescribeStale() string {
	exploited := sets.New[string]()
	for _, f := range b.Stale {
		exploited = exploited.Union(exploitedIDs(f))
	}
	including := ""
	if len(exploited) > 0 {
		including = fmt.Sprintf(" (%d of them exploited)", len(exploited))
	}
	nextStep := "Check that the scanner is running."
	switch {
	case !b.hasReportsForAllStale(): // the scanner may have stopped
	case b.hasUnsupportedStale():
		nextStep = "The scanner does not support the operating system of an image. For details, run: kubectl candor coverage"
	default:
		nextStep = "The containers have current reports. For the reason, run: kubectl candor why FINDING"
	}
	return fmt.Sprintf("The scanner no longer confirms the vulnerabilities of %s%s. Candor shows them as last known. %s",
		findings.FormatCount(len(b.Stale), "stale Finding"), including, nextStep)
}

// hasReportsForAllStale reports whether the scanner is known to have a current report about the container of each stale Finding.
func (b Basis) hasReportsForAllStale() bool {
	// An unsupported system counts as scanned here, because the scanner has reported on it and needs no attention.
	// All identities get the same provider, so that only their containers are compared.
	scanned, unscanned := sets.New[findings.Identity](), sets.New[findings.Identity]()
	for i := range b.Containers {
		if c := &b.Containers[i]; c.Cause == "" || c.Cause == coverage.UnsupportedOS {
			scanned.Insert(c.Identity(coverage.Provider))
		} else { // another cluster can have a container with the same name
			unscanned.Insert(c.Identity(coverage.Provider))
		}
	}
	return !slices.ContainsFunc(b.Stale, func(f *candorv1alpha1.Finding) bool {
		id := findings.IdentityOf(f)
		id.Provider = coverage.Provider
		return !scanned.Has(id) || unscanned.Has(id)
	})
}

// hasUnsupportedStale reports whether the container of a stale Finding runs a system that the scanner does not support.
func (b Basis) hasUnsupportedStale() bool {
	unsupported := b.filter(func(c *ContainerCoverage) bool { return c.Cause == coverage.UnsupportedOS })
	return slices.ContainsFunc(b.Stale, func(f *candorv1alpha1.Finding) bool {
		id := findings.IdentityOf(f)
		return slices.ContainsFunc(unsupported, func(c ContainerCoverage) bool { return c.Identity(id.Provider) == id })
	})
}

// MarshalJSON lists only the containers that are not scanned, or are matched by tag only.
func (b Basis) MarshalJSON() ([]byte, error) {
	unscanned := b.Unscanned()
	return json.Marshal(map[string]any{
		"summary": b.String(), "known": len(b.Unknown) == 0, "containers": len(b.Containers), "scanned": len(b.Containers) - len(unscanned),
		"unscanned": unscanned, "matchedByTag": b.MatchedByTag(), "warnings": b.Warnings(),
		"skippedNamespaces": append([]string{}, b.Skipped...), "staleFindings": len(b.Stale),
	})
}
