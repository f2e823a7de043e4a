// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// setUpgradePlan sets the plan in desired, whose evidence must already reflect the Suppressions. current may be nil.
func (r *Reconciler) setUpgradePlan(
	ctx context.Context, current, desired *candorv1alpha1.Finding, s verify.Snapshot, d verify.Decision,
) error {
	evidence, stored := desired.Spec.Evidence, evidenceOf(current)
	if evidence == nil || s.Report == nil || len(d.Evidence.Entries) == 0 {
		return nil
	}
	// A decision that keeps the Finding's content may know only some of the entries, so only a Suppression is a reason to replace the plan.
	if d.KeepsContent && stored != nil && stored.Suppressed == evidence.Suppressed && slices.Equal(stored.SuppressedBy, evidence.SuppressedBy) {
		return nil
	}
	var previous *candorv1alpha1.UpgradePlan
	if current != nil {
		previous = current.Spec.UpgradePlan
	}
	in := upgrade.Inputs{Entries: d.Evidence.Entries, Evidence: evidence}
	if evidence.Suppressed > 0 {
		rules, err := cache.ListRules(ctx, r.Client, desired.Namespace)
		if err != nil {
			return err
		}
		in.Entries = suppression.ForEntries(rules, desired, in.Entries, s.Now).Remaining
	}
	if evidence.Artifact == s.Report.Artifact {
		in.EndOfLifeOS = s.Report.EndOfLifeOS
	} else if previous != nil { // the Finding names an older image that is still running
		in.EndOfLifeOS = previous.EndOfLifeOS
	}
	if len(s.TopEntries) > 0 {
		in.Entries = withEcosystems(in.Entries, s.Report.Entries)
	}
	desired.Spec.UpgradePlan = upgrade.Update(previous, in)
	return nil
}

// withEcosystems returns a copy of entries. Entries that were read from a Finding have no ecosystem, so they take that of a reported package
// with the same name.
func withEcosystems(entries, reported []findings.Entry) []findings.Entry {
	ecosystems := map[string]findings.Ecosystem{}
	for _, e := range reported {
		ecosystems[e.Package] = e.Ecosystem
	}
	entries = slices.Clone(entries)
	for i, e := range entries {
		if e.Ecosystem == findings.EcosystemUnknown {
			entries[i].Ecosystem = ecosystems[e.Package]
		}
	}
	return entries
}
