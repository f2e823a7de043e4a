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

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// LeaseName is the name of the manager's leader election Lease.
const LeaseName = "manager.candor.dev"

// settleTime is the time that a running manager may need to process a report or a policy.
const settleTime = time.Minute

// CauseUnknown marks a container that may have a report which the plugin cannot read.
const CauseUnknown coverage.Cause = "Unknown"

// ContainerCoverage is a running container, with the next step if it is not scanned.
type ContainerCoverage struct {
	Cluster string `json:"cluster,omitempty"`
	coverage.Container
	Remedy string `json:"remedy,omitempty"`
	Owner  Owner  `json:"owner,omitempty"`
}

// Workload returns KIND/NAME.
func (c ContainerCoverage) Workload() string { return c.Kind + "/" + c.Name }

// Basis states what an answer rests on. Show it with every answer, because an empty one reads as "safe".
type Basis struct {
	Containers []ContainerCoverage
	// Unknown lists the reasons why Containers is incomplete.
	Unknown []string
	// Unselected lists the namespaces that have running containers and no policy for a vulnerability scanner. Unconfirmed lists those
	// for which only a policy that the user cannot read could name one.
	Unselected, Unconfirmed []string
	// Skipped lists the platform's namespaces that are left out because no scanner reports there.
	Skipped []string
	// Stalled lists the signs that the manager is not running.
	Stalled []string
}

// Scope holds the resources that a Basis depends on, apart from workloads and reports.
type Scope struct {
	Findings []candorv1alpha1.Finding
	Policies policy.Set
	// LacksPolicies is true if the user cannot list the policies of both kinds.
	LacksPolicies bool
	// Leases holds the managers' leader election Leases that the user can read.
	Leases    []coordinationv1.Lease
	Now       time.Time
	Ownership Ownership
}

// Basis returns the basis of all answers from s and the Scope.
func (s *Search) Basis(ctx context.Context, in Scope) (Basis, error) {
	var b Basis
	containers, err := s.inventory.checkCoverage(ctx, in.Findings, in.Now)
	if err != nil {
		return b, err
	}
	if b.Stalled, err = s.findStall(ctx, in); err != nil {
		return b, err
	}
	if s.UnknownCoverage != "" {
		b.Unknown = []string{s.UnknownCoverage}
		return b, nil
	}
	b.Skipped = sets.List(s.inventory.skipped)
	if s.PartialCoverage != "" {
		b.Unknown = []string{s.PartialCoverage}
	}
	open, providers := map[findings.Identity]*candorv1alpha1.Finding{}, map[string][]string{}
	for i := range in.Findings {
		if f := &in.Findings[i]; verify.IsOpen(outcomeOf(f)) {
			open[findings.IdentityOf(f)], providers[f.Namespace] = f, AddName(providers[f.Namespace], f.Spec.Source.Provider)
		}
	}
	owners := s.Owners(in.Findings, in.Ownership)
	for i, c := range containers {
		if i == 0 || containers[i-1].Namespace != c.Namespace {
			for _, p := range in.Policies.For(findings.Identity{Namespace: c.Namespace}) {
				providers[c.Namespace] = append(providers[c.Namespace], p.Spec.Providers...)
			}
			switch {
			case slices.ContainsFunc(providers[c.Namespace], isScanner):
			case in.LacksPolicies:
				b.Unconfirmed = append(b.Unconfirmed, c.Namespace)
			default:
				b.Unselected = append(b.Unselected, c.Namespace)
			}
		}
		container := considerUnreadReports(c, providers[c.Namespace], open)
		container.Owner = owners.Of(c.Namespace, container.Workload())
		b.Containers = append(b.Containers, container)
	}
	return b.OfOwner(in.Ownership.Selected), nil
}

func isScanner(name string) bool { return provider.ClassOf(name) == findings.ClassVulnerability }

// considerUnreadReports lets the Findings stand in for the reports that only the manager can read.
func considerUnreadReports(c coverage.Container, providers []string, open map[findings.Identity]*candorv1alpha1.Finding) ContainerCoverage {
	result := ContainerCoverage{Container: c, Remedy: c.Cause.Describe()}
	if c.Cause == "" || open[c.Identity(coverage.Provider)] != nil {
		return result
	}
	for _, name := range providers {
		reportType, _ := reportTypes.ByProvider(name)
		if reportType.Class != findings.ClassVulnerability || reportType.Fetch == nil {
			continue
		}
		if f := open[c.Identity(name)]; f != nil && f.Spec.ObservedReason == "" {
			result.Cause, result.Remedy = "", ""
			return result
		}
		result.Cause, result.Remedy = CauseUnknown, fmt.Sprintf("The plugin cannot read the reports of the %s provider. Check the image there.", name)
	}
	return result
}

// findStall returns the first sign that the manager is not running. Few users can read its Lease, so it also looks for undone work.
func (s *Search) findStall(ctx context.Context, in Scope) ([]string, error) {
	const advice = " Findings may be outdated. Check that the manager is running."
	isHeld := func(l coordinationv1.Lease) bool {
		validity := time.Duration(ptr.Deref(l.Spec.LeaseDurationSeconds, 0)) * time.Second
		return l.Spec.RenewTime != nil && ptr.Deref(l.Spec.HolderIdentity, "") != "" && in.Now.Sub(l.Spec.RenewTime.Time) <= validity
	}
	if len(in.Leases) > 0 && !slices.ContainsFunc(in.Leases, isHeld) {
		return []string{fmt.Sprintf("No manager holds the Lease %s/%s.", in.Leases[0].Namespace, in.Leases[0].Name) + advice}, nil
	}
	for _, p := range in.Policies.All() {
		if created := p.CreationTimestamp; len(p.Status.Conditions) == 0 && !created.IsZero() && in.Now.Sub(created.Time) > settleTime {
			return []string{fmt.Sprintf("Candor has not processed %s.", policy.Describe(&p)) + advice}, nil
		}
	}
	for i := range in.Findings {
		f := &in.Findings[i]
		id, err := s.findUnrecordedID(ctx, f, in.Now)
		if err != nil {
			return nil, err
		}
		if id != "" {
			return []string{fmt.Sprintf("Finding %s/%s lacks %s, which its report lists.", f.Namespace, f.Name, id) + advice}, nil
		}
	}
	return nil, nil
}

// findUnrecordedID returns a selected ID that f's report has and its history lacks, or an empty string.
func (s *Search) findUnrecordedID(ctx context.Context, f *candorv1alpha1.Finding, now time.Time) (string, error) {
	h, filter := f.Spec.History, policy.ParseSelection(f.Spec.Selection)
	if !HasPackages(f) || !verify.IsOpen(outcomeOf(f)) || h == nil || h.Omitted > 0 || filter == nil {
		return "", nil
	}
	view, err := reader.Reader{Cluster: s.inventory}.Read(ctx, reportTypeOf(f), findings.IdentityOf(f))
	if err != nil || view.Latest == nil || now.Sub(view.Latest.Updated) < settleTime {
		return "", err
	}
	recorded := sets.New[string]()
	for _, item := range history.OpenEntries(h) {
		recorded.Insert(history.Key(item.ID))
	}
	for _, e := range filter.Select(slices.Clone(view.Report.Entries)).Entries {
		if !recorded.Has(history.Key(e.ID)) {
			return e.ID, nil
		}
	}
	return "", nil
}

// Add adds the part of another Basis that is in a namespace, or all of it if namespace is empty. cluster is empty if there is only one.
func (b *Basis) Add(other Basis, cluster, namespace string) {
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
	b.Unselected, b.Unconfirmed = addNamespaces(b.Unselected, other.Unselected), addNamespaces(b.Unconfirmed, other.Unconfirmed)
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
	return slices.DeleteFunc(append([]ContainerCoverage{}, b.Containers...), func(c ContainerCoverage) bool { return c.Cause == "" })
}

// MatchedByTag returns the covered containers that run a digest which no report names.
func (b Basis) MatchedByTag() []ContainerCoverage {
	return slices.DeleteFunc(append([]ContainerCoverage{}, b.Containers...), func(c ContainerCoverage) bool { return !c.IsMatchedByTag })
}

// IsComplete reports whether all containers are known to be covered.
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
		sentences = append(sentences, fmt.Sprintf("That includes %s matched by tag only.", findings.FormatCount(n, "container")))
	}
	if n := len(slices.DeleteFunc(unscanned, func(c ContainerCoverage) bool { return c.Cause != CauseUnknown })); n > 0 {
		sentences = append(sentences, fmt.Sprintf("Coverage is unknown for %s.", findings.FormatCount(n, "container")))
	}
	if n := len(b.Skipped); n > 0 {
		sentences = append(sentences, fmt.Sprintf("Skipped %s without reports.", findings.FormatCount(n, "platform namespace")))
	}
	if len(b.Unknown) > 0 {
		sentences = append(append(sentences, "Coverage is unknown."), b.Unknown...)
	}
	return strings.Join(sentences, " ")
}

// Warnings returns the reasons why scanned containers may lack current Findings.
func (b Basis) Warnings() []string {
	warnings := append([]string{}, b.Stalled...)
	if len(b.Unselected) > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"No policy selects namespace %s for a vulnerability scanner, so its reports become no Findings. "+
				"Name the scanner's provider in a SignalPolicy or a ClusterSignalPolicy.", FormatNames(b.Unselected)))
	}
	if len(b.Unconfirmed) > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"No vulnerability scanner has an open Finding in namespace %s, and you cannot list all policies. Check that one selects the namespace.",
			FormatNames(b.Unconfirmed)))
	}
	return warnings
}

// MarshalJSON lists only the containers that are not scanned, or are matched by tag only.
func (b Basis) MarshalJSON() ([]byte, error) {
	unscanned := b.Unscanned()
	return json.Marshal(map[string]any{
		"summary": b.String(), "known": len(b.Unknown) == 0, "containers": len(b.Containers), "scanned": len(b.Containers) - len(unscanned),
		"unscanned": unscanned, "matchedByTag": b.MatchedByTag(), "warnings": b.Warnings(),
		"skippedNamespaces": append([]string{}, b.Skipped...),
	})
}
