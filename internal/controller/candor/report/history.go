// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// recorder writes spec.history and spec.selection.
type recorder struct {
	cache client.Reader
	// apiReader is used to read the IDs in a history, because the cache omits them.
	apiReader client.Reader
	now       time.Time
}

// scanFor converts a decision about reports to the input for a history.
func scanFor(reportType findings.ReportType, s verify.Snapshot, d verify.Decision) history.Scan {
	scan := history.Scan{
		Entries: d.Evidence.Entries, Filter: s.Filter, HasVersions: reportType.CanContainCVEs(),
		IsPresent: d.Observed == candorv1alpha1.OutcomeStillPresent,
	}
	if !s.Selected {
		scan.Filter = policy.Filter{}
	}
	if s.Report != nil {
		scan.Reported = s.Report.Entries
	}
	switch isProven := s.Gap == nil && s.Report != nil && !d.IsUnproven && !d.KeepsContent; {
	case verify.HasEnded(d.Observed):
		scan.Missing = d.Observed
	case d.Observed == candorv1alpha1.OutcomeOutOfPolicy && !isProven:
		scan.Missing = d.Observed
	case d.DropsUnproven:
		scan.Missing = candorv1alpha1.OutcomeStale
	case isProven && d.Observed != candorv1alpha1.OutcomeStale:
		scan.Missing = candorv1alpha1.OutcomeResolved
	}
	return scan
}

// scanForSignal returns the input for the history of a Finding that belongs to the webhook provider.
func scanForSignal(id findings.Identity, f *candorv1alpha1.Finding) history.Scan {
	scan := history.Scan{Filter: policy.Filter{MinRank: findings.Low}, Missing: f.Spec.Observed}
	if !verify.HasEnded(f.Spec.Observed) && f.Spec.Observed != candorv1alpha1.OutcomeOutOfPolicy {
		scan.Entries, scan.Missing = findings.WebhookEvidence(id, findings.RankOf(string(f.Spec.Severity))).Entries, candorv1alpha1.OutcomeResolved
	}
	return scan
}

// record applies a scan to the history of current, which may be nil, and stores the result in desired. If it has to read the IDs from the
// API server, it also adds them to current, so that a patch can be computed. It returns the time when the Suppression of the whole Finding
// expires, if there is one.
func (r recorder) record(ctx context.Context, current, desired *candorv1alpha1.Finding, scan history.Scan) (history.Result, time.Time, error) {
	isUnchangedOutcome := current != nil && current.Spec.Observed == desired.Spec.Observed
	if desired.Spec.Evidence == nil || isUnchangedOutcome && current.Spec.History == nil && len(scan.Entries) == 0 && !scan.IsPresent {
		return history.Result{}, time.Time{}, nil
	}
	expiration, err := r.addSuppressions(ctx, desired, &scan)
	if err != nil {
		return history.Result{}, time.Time{}, err
	}
	scan.PreviousFilter = &scan.Filter
	if current != nil && current.Spec.History != nil {
		scan.PreviousFilter, desired.Spec.Selection = policy.ParseSelection(current.Spec.Selection), current.Spec.Selection
	}
	isRecorded := current != nil && scan.IsRecorded(current.Spec.History)
	if len(scan.Entries) > 0 || !isRecorded || !isUnchangedOutcome {
		desired.Spec.Selection = scan.Filter.Selection()
	}
	if isRecorded {
		desired.Spec.History = current.Spec.History
		return history.Result{}, expiration, nil
	}
	previous, err := r.readPrevious(ctx, current, desired, scan)
	if err != nil {
		return history.Result{}, time.Time{}, err
	}
	result := history.Update(previous, scan, r.now)
	desired.Spec.History = result.History
	return result, expiration, nil
}

// addSuppressions completes scan with the effect of the namespace's Suppressions on f. It returns the time when the Suppression of the whole
// Finding expires, if there is one.
func (r recorder) addSuppressions(ctx context.Context, f *candorv1alpha1.Finding, scan *history.Scan) (time.Time, error) {
	rules, err := cache.ListRules(ctx, r.cache, f.Namespace)
	if err != nil {
		return time.Time{}, err
	}
	scan.Unsuppressed = suppression.ForEntries(rules, f, scan.Entries, r.now).Remaining
	scan.Exploited, scan.HasSuppressedEntries = f.Spec.Evidence.Exploited, f.Spec.Evidence.Suppressed > 0
	s := suppression.ForFinding(rules, f, r.now)
	if scan.IsSuppressed = s != nil; s == nil {
		return time.Time{}, nil
	}
	return s.Expiration, nil
}

// readPrevious returns the complete history that desired continues, or nil if there is none.
func (r recorder) readPrevious(ctx context.Context, current, desired *candorv1alpha1.Finding, scan history.Scan) (*candorv1alpha1.History, error) {
	var stored *candorv1alpha1.Finding
	var err error
	if current == nil {
		stored, err = r.readReplaced(ctx, desired)
	} else if stored, err = cache.GetFindingByName(ctx, r.apiReader, current.Namespace, current.Name); stored != nil {
		current.Spec.History = stored.Spec.History
	}
	if stored == nil || err != nil {
		return nil, err
	}
	if stored.Spec.History != nil {
		return stored.Spec.History, nil
	}
	policies, err := cache.ListPolicies(ctx, r.cache, findings.IdentityOf(stored))
	if err != nil {
		return nil, err
	}
	stored = withMigratedSpec(stored)
	stored.MigrateStatus()
	return history.Seed(stored, scan, func(severity candorv1alpha1.Severity) time.Time {
		return deadline.SeedStart(policies, stored, severity, r.now)
	}, r.now), nil
}

// readReplaced returns the newest of the Findings that f replaces, with the earliest first-seen time of them all. It returns nil if there
// are none.
func (r recorder) readReplaced(ctx context.Context, f *candorv1alpha1.Finding) (*candorv1alpha1.Finding, error) {
	var newest *candorv1alpha1.Finding
	for _, workload := range f.Spec.Replaces {
		id := findings.IdentityOf(f)
		id.Kind, id.Name = workload.Kind, workload.Name
		former, err := cache.GetFinding(ctx, r.apiReader, id)
		if err != nil {
			return nil, err
		}
		if former == nil {
			continue
		}
		former.MigrateStatus()
		if newest = cmp.Or(newest, former); !former.Status.FirstSeenTime.IsZero() && former.Status.FirstSeenTime.Before(&newest.Status.FirstSeenTime) {
			newest.Status.FirstSeenTime = former.Status.FirstSeenTime
		}
	}
	return newest, nil
}
