// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package policy finds and combines the SignalPolicies and ClusterSignalPolicies that govern a resource.
//
// A ClusterSignalPolicy is converted to a SignalPolicy when it is read. Set is the only lookup, so both kinds merge by the same rules. A
// copy in each namespace would show the sinks to tenants, and would need cleanup.
package policy

import (
	"cmp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// Filter determines which report entries become part of a Finding.
type Filter struct {
	// MinRank is the lowest severity that the filter selects.
	MinRank findings.Rank
	// MinExploitedRank is the minimum severity for vulnerabilities with known exploits. If MinExploitedRank is Unknown, MinRank applies
	// instead.
	MinExploitedRank findings.Rank
	// IgnoreUnfixed excludes vulnerabilities without a fixed version.
	IgnoreUnfixed bool
	// UnknownRank is the severity assigned to entries that the scanner did not rate. If UnknownRank is Unknown, those entries are excluded.
	// Vulnerabilities with known exploits are an exception: without a rating, they count as at least High and at least MinRank.
	UnknownRank findings.Rank
	// DuplicateSources lists the sources whose entries are excluded because a selected provider reads the original reports.
	DuplicateSources []string
	// IsUnratedExploitCritical makes vulnerabilities with known exploits but no rating count as Critical, although MinRank is lower.
	IsUnratedExploitCritical bool
}

var reportTypes = provider.ReportTypes()

// FilterFor returns a Filter that combines all policies that select the named provider. It uses the most inclusive value of each setting,
// so a SignalPolicy hides nothing from a ClusterSignalPolicy. The boolean is false if no policy selects that provider.
func FilterFor(policies []candorv1alpha1.SignalPolicy, name string) (Filter, bool) {
	filter, isSelected := merge(policies, name)
	isCluster := func(p candorv1alpha1.SignalPolicy) bool { return IsCluster(&p) }
	isTeam := func(p candorv1alpha1.SignalPolicy) bool { return !IsCluster(&p) }
	if !slices.ContainsFunc(policies, isCluster) || !slices.ContainsFunc(policies, isTeam) {
		return filter, isSelected
	}
	cluster, isSelectedByCluster := merge(slices.DeleteFunc(slices.Clone(policies), isTeam), name)
	if !isSelectedByCluster {
		return filter, isSelected
	}
	// The Finding for the original reports would have neither the cluster's sinks nor its deadlines.
	filter.DuplicateSources = cluster.DuplicateSources
	// A severity that selects no unrated entry would only let a report without ratings close the Finding.
	if filter.UnknownRank < filter.MinRank {
		filter.UnknownRank = cluster.UnknownRank
	}
	// An unrated vulnerability with known exploits counts as MinRank, so a lower minimum would lower its severity.
	filter.IsUnratedExploitCritical = cluster.MinRank == findings.Critical && max(filter.MinRank, filter.UnknownRank) < findings.Critical
	return filter, true
}

func merge(policies []candorv1alpha1.SignalPolicy, name string) (Filter, bool) {
	filter, selected := Filter{MinRank: findings.Critical, IgnoreUnfixed: true}, false
	for i := range policies {
		p := &policies[i]
		if !selects(p, name) {
			continue
		}
		selected = true
		filter.MinRank = min(filter.MinRank, MinRank(p))
		if rank := findings.RankOf(string(p.Spec.ExploitedMinSeverity)); filter.MinExploitedRank == findings.Unknown || rank < filter.MinExploitedRank && rank != findings.Unknown {
			filter.MinExploitedRank = rank
		}
		filter.IgnoreUnfixed = filter.IgnoreUnfixed && p.Spec.IgnoreUnfixed
		filter.UnknownRank = max(filter.UnknownRank, findings.RankOf(string(p.Spec.UnknownSeverity)))
	}
	if reportType, _ := reportTypes.ByProvider(name); reportType.IsCombined {
		filter.DuplicateSources = duplicateSources(policies)
	}
	return filter, selected
}

// duplicateSources returns the CopySource of each report type that one of the policies selects.
func duplicateSources(policies []candorv1alpha1.SignalPolicy) []string {
	var sources []string
	for _, original := range reportTypes {
		isRead := func(p candorv1alpha1.SignalPolicy) bool { return selects(&p, original.Provider) }
		if original.CopySource != "" && slices.ContainsFunc(policies, isRead) {
			sources = append(sources, original.CopySource)
		}
	}
	return sources
}

func selects(p *candorv1alpha1.SignalPolicy, name string) bool {
	return p.DeletionTimestamp.IsZero() && slices.Contains(p.Spec.Providers, name)
}

// MinRank returns a policy's minimum severity, which defaults to HIGH.
func MinRank(p *candorv1alpha1.SignalPolicy) findings.Rank {
	if rank := findings.RankOf(string(p.Spec.MinSeverity)); rank != findings.Unknown {
		return rank
	}
	return findings.High
}

// MinRankFor returns the minimum severity at which p selects f. If f has known exploits, the result can be lower than MinRank(p).
func MinRankFor(p *candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding) findings.Rank {
	if rank := findings.RankOf(string(p.Spec.ExploitedMinSeverity)); rank != findings.Unknown && f.Spec.Evidence != nil && len(f.Spec.Evidence.Exploited) > 0 {
		return min(rank, MinRank(p))
	}
	return MinRank(p)
}

// ExplanationSettings merges the explanation settings of the policies that select the named provider. Explanations cost money and send data
// to a third party, so the most restrictive settings take precedence. If no policy selects the provider, explanations are disabled.
//
// A ClusterSignalPolicy counts only if it sets spec.explanations. If no SignalPolicy selects the provider, the settings of all the
// namespace's SignalPolicies count, so that a ClusterSignalPolicy cannot override a team's restrictions.
func ExplanationSettings(policies []candorv1alpha1.SignalPolicy, name string) (candorv1alpha1.ExplanationMode, candorv1alpha1.Sharing) {
	modes := []candorv1alpha1.ExplanationMode{candorv1alpha1.ExplanationModeActive, candorv1alpha1.ExplanationModeAudit, candorv1alpha1.ExplanationModeDisabled}
	sharings := []candorv1alpha1.Sharing{candorv1alpha1.SharingCluster, candorv1alpha1.SharingNamespace, candorv1alpha1.SharingNone}
	mode, sharing, selected := 0, 0, false
	isSelectedByTeam := slices.ContainsFunc(policies, func(p candorv1alpha1.SignalPolicy) bool { return !IsCluster(&p) && selects(&p, name) })
	for i := range policies {
		p := &policies[i]
		if selects(p, name) {
			selected = selected || !IsCluster(p) || p.Spec.Explanations != nil
		} else if IsCluster(p) || isSelectedByTeam {
			continue
		}
		if e := p.Spec.Explanations; e != nil {
			mode = max(mode, slices.Index(modes, cmp.Or(e.Mode, candorv1alpha1.ExplanationModeActive)))
			sharing = max(sharing, slices.Index(sharings, cmp.Or(e.Sharing, candorv1alpha1.SharingCluster)))
		}
	}
	if reportType, _ := reportTypes.ByProvider(name); !selected || reportType.IsInternal {
		return candorv1alpha1.ExplanationModeDisabled, candorv1alpha1.SharingNone
	}
	return modes[mode], sharings[sharing]
}

// Select returns the entries that match the filter.
func (f Filter) Select(entries []findings.Entry) findings.Evidence {
	var evidence findings.Evidence
	for _, entry := range entries {
		if f.Matches(entry) {
			evidence.Entries = append(evidence.Entries, entry)
			evidence.MaxRank = max(evidence.MaxRank, f.Rank(entry))
		}
	}
	return evidence
}

// Matches reports whether the filter selects an entry.
func (f Filter) Matches(entry findings.Entry) bool {
	rank := f.Rank(entry)
	isExploited := entry.Exploit != nil && f.MinExploitedRank != findings.Unknown && rank >= f.MinExploitedRank
	if rank < f.MinRank && !isExploited {
		return false
	}
	isUnfixed := entry.Package != "" && entry.Fixed == "" // checks have no package and never count as unfixed
	isIgnored := f.IgnoreUnfixed && isUnfixed || f.IsDuplicate(entry)
	return !isIgnored
}

// IsDuplicate reports whether entry is a copy from a type of report that a selected provider reads directly.
func (f Filter) IsDuplicate(entry findings.Entry) bool {
	return slices.ContainsFunc(f.DuplicateSources, func(source string) bool { return strings.EqualFold(source, entry.Source) })
}

// Rank returns the severity that the filter assigns to an entry.
func (f Filter) Rank(entry findings.Entry) findings.Rank {
	switch {
	case entry.IsError: // the rule is broken, which says nothing about the resource
		return findings.Unknown
	case entry.Rank != findings.Unknown:
		return entry.Rank
	case entry.Exploit != nil && f.IsUnratedExploitCritical:
		return findings.Critical
	case entry.Exploit != nil:
		return max(findings.High, f.UnknownRank, f.MinRank)
	default:
		return f.UnknownRank
	}
}

// IsInconclusive reports whether the filter excludes all entries because they lack a severity. An inconclusive report cannot resolve a
// Finding.
func (f Filter) IsInconclusive(entries []findings.Entry) bool {
	return len(entries) > 0 && !slices.ContainsFunc(entries, func(e findings.Entry) bool { return f.Rank(e) != findings.Unknown })
}
