// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"context"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// LeaseName is the name of the manager's leader election Lease.
const LeaseName = "manager.candor.dev"

// ManagerStopped is the warning about Leases that no manager holds. It names no resource, so every user may see it.
const ManagerStopped = "The manager is not running, so Findings may be outdated. Check Candor's Deployment, or ask an administrator."

// settleTime is the time that a running manager may need to process a report or a policy.
const settleTime = time.Minute

// IsManagerStopped reports whether there are leader election Leases, and no manager holds one.
func IsManagerStopped(leases []coordinationv1.Lease, now time.Time) bool {
	isHeld := func(l coordinationv1.Lease) bool {
		validity := time.Duration(ptr.Deref(l.Spec.LeaseDurationSeconds, 0)) * time.Second
		return l.Spec.RenewTime != nil && ptr.Deref(l.Spec.HolderIdentity, "") != "" && now.Sub(l.Spec.RenewTime.Time) <= validity
	}
	return len(leases) > 0 && !slices.ContainsFunc(leases, isHeld)
}

// findStall returns the first sign that the manager is not running. Few users can read its Lease, so it also looks for undone work. The
// result is at most one warning, which Search.Basis stores in Basis.Stalled. The signs are, in this order: Leases that no manager holds, a
// policy without conditions, a Finding that lacks a selected ID of its report, and a covered container that lacks its Finding.
func (s *Search) findStall(ctx context.Context, in BasisInput, containers []coverage.Container) ([]string, error) {
	const advice = " Findings may be outdated. Check that the manager is running."
	if in.IsManagerStopped {
		return []string{ManagerStopped}, nil
	}
	for _, p := range in.Policies.All() {
		// A running manager gives each policy its conditions soon after its creation.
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
	return s.findMissingFinding(ctx, in, containers)
}

// findUnrecordedID returns a selected ID that f's report has and its history lacks, or an empty string.
func (s *Search) findUnrecordedID(ctx context.Context, f *candorv1alpha1.Finding, now time.Time) (string, error) {
	h, filter := f.Spec.History, policy.ParseSelection(f.Spec.Selection)
	// A missing ID is a sign only if the history is complete, and if the filter that should have selected the ID is known.
	if !HasPackages(f) || !verify.IsOpen(outcomeOf(f)) || h == nil || h.Omitted > 0 || filter == nil {
		return "", nil
	}
	entries, err := s.readSettled(ctx, reportTypeOf(f), findings.IdentityOf(f), f, now)
	if err != nil || len(entries) == 0 {
		return "", err
	}
	recorded := make(sets.Set[string], len(entries))
	for group := range history.Groups(h.Open) {
		for _, id := range history.SplitIDs(group.IDs) {
			recorded.Insert(history.Key(id))
		}
	}
	for _, e := range entries {
		if !recorded.Has(history.Key(e.ID)) && filter.Matches(e) {
			return e.ID, nil
		}
	}
	return "", nil
}

// findMissingFinding returns a warning about the first container that has a selected vulnerability and no Finding.
func (s *Search) findMissingFinding(ctx context.Context, in BasisInput, containers []coverage.Container) ([]string, error) {
	if in.LacksFindings {
		return nil, nil
	}
	tracked := sets.New[findings.Identity]()
	recorded := map[providerNamespace]string{}
	for i := range in.Findings {
		if f := &in.Findings[i]; verify.IsOpen(outcomeOf(f)) {
			tracked.Insert(findings.IdentityOf(f))
			recorded[providerNamespace{f.Spec.Source.Provider, f.Namespace}] = f.Spec.Selection
		}
	}
	for _, reportType := range SearchedReportTypes() {
		for _, c := range containers {
			id := c.Identity(reportType.Provider)
			if reportType.Class != findings.ClassVulnerability || c.Cause != "" || tracked.Has(id) {
				continue
			}
			entries, err := s.readSettled(ctx, reportType, id, nil, in.Now)
			if err != nil {
				return nil, err
			}
			filter, isSelected := in.chooseFilter(id, recorded[providerNamespace{id.Provider, id.Namespace}])
			if i := slices.IndexFunc(entries, filter.Matches); isSelected && i >= 0 {
				return []string{fmt.Sprintf(
					"%s/%s in namespace %s has no open Finding, although its report lists %s. "+
						"Check that the manager is running, and that a policy selects the namespace.", id.Kind, id.Name, id.Namespace, entries[i].ID)}, nil
			}
		}
	}
	return nil, nil
}

// chooseFilter returns the filter for an identity's reports. If the user cannot read the policies, it uses recorded, which is the selection
// of another Finding in the namespace, or empty.
func (in BasisInput) chooseFilter(id findings.Identity, recorded string) (filter policy.Filter, isSelected bool) {
	filter, isSelected = policy.FilterFor(in.Policies.For(id), id.Provider)
	if isSelected || !in.LacksPolicies {
		return filter, isSelected
	}
	if stored := policy.ParseSelection(recorded); stored != nil {
		return *stored, true
	}
	return policy.Filter{MinRank: findings.Critical, IgnoreUnfixed: true}, true // even the narrowest policy selects these
}

// readSettled returns the entries of an identity's reports, unless the manager may still be processing them. f is the identity's open
// Finding, or nil. It returns nothing for fetched reports, so those never show a stall.
func (s *Search) readSettled(
	ctx context.Context, reportType findings.ReportType, id findings.Identity, f *candorv1alpha1.Finding, now time.Time,
) ([]findings.Entry, error) {
	if reportType.Fetch != nil { // the manager polls, so the plugin can have newer reports
		return nil, nil
	}
	view, err := s.inventory.read(ctx, reportType, id)
	if err != nil || view.Latest == nil {
		return nil, err
	}
	wait := settleTime
	if f != nil && mayAwaitRollout(f, view) {
		wait += decide.RolloutTime
	}
	if now.Sub(view.Latest.Updated) < wait {
		return nil, nil
	}
	return view.Report.Entries, nil
}

// mayAwaitRollout reports whether f may combine several images. The manager then postpones new entries, so that f changes only once.
func mayAwaitRollout(f *candorv1alpha1.Finding, view *reader.View) bool {
	hasGap := view.Gap != nil || f.Spec.ObservedReason != ""
	return hasGap || len(view.Reports()) > 1 || view.Latest.Artifact != f.Spec.Evidence.Artifact
}
