// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/controller/candor/reports"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// shortRecheck is the delay before a terminating workload or a workload's pods are first read again.
	shortRecheck = 15 * time.Second
	// longRecheck is the delay between later checks. After an hour, the delay grows until it reaches maxRecheck.
	longRecheck = 5 * time.Minute
	maxRecheck  = time.Hour
)

// readSnapshot reads the policies and reports for id from the caches. The boolean is false if the reports or the exploit data are still
// being loaded. A watch then enqueues id again.
func (r *Reconciler) readSnapshot(ctx context.Context, reportType findings.ReportType, id findings.Identity, finding *candorv1alpha1.Finding) (verify.Snapshot, bool, error) {
	s := verify.Snapshot{Grace: r.Grace, Now: r.Clock.Now(), ReportsPassedChecks: reportType.Scan != nil}
	policies, err := cache.ListPolicies(ctx, r.Client, id)
	if err != nil {
		if apierrors.IsNotFound(err) && finding == nil { // the Namespace was deleted, or its watch event enqueues id again
			err = nil
		}
		return s, false, err
	}
	s.Filter, s.Selected = policy.FilterFor(policies, id.Provider)
	s.Selected = s.Selected && (!reportType.IsClusterScoped() || id.Namespace == r.Cluster.ClusterNamespace)
	s.Filter.IgnoreUnfixed = s.Filter.IgnoreUnfixed && reportType.Class == findings.ClassVulnerability
	if finding != nil {
		s.Finding = &finding.Spec
	}
	if since, isUnproven := r.unprovenSince.Load(id); isUnproven {
		s.UnprovenFor = s.Now.Sub(since.(time.Time))
	}
	if !s.Selected {
		return s, true, nil
	}
	// Without the KEV catalog, the filter would drop entries that it selects only because they are exploited, and the Finding's
	// fingerprint would change.
	data, stored := r.Exploits.Get(), evidenceOf(finding)
	needsCatalog := stored != nil && reportType.CanContainCVEs() && (s.Filter.MinExploitedRank != findings.Unknown || stored.BySeverity.Unknown > 0)
	if r.Cluster.IsStarting(id.Provider) || needsCatalog && !data.ReadAttempted {
		return s, false, nil
	}
	if s.View, err = (reader.Reader{Cluster: r.Cluster}).Read(ctx, reportType, id); err != nil {
		return s, false, err
	}
	r.enqueueRelated(ctx, id, s.View)
	if finding != nil && s.Gap == nil && s.Report != nil {
		remembered, _ := r.origins.Load(id)
		origins, _ := remembered.([]reader.Origin)
		s.Gap = s.CheckOrigins(reportType, append([]reader.Origin{finding.Spec.MissingReport}, origins...))
	}
	for _, report := range []*findings.Report{s.Report, s.Latest} {
		if report != nil {
			report.Entries = slices.Clone(report.Entries)
			data.AnnotateEntries(report.Entries, stored)
		}
	}
	return s, true, nil
}

// confirmSnapshot completes s with the data that only the API server has. That data is needed only if the Finding could lose entries or
// has ended. It returns the time until the data must be read again, or zero.
func (r *Reconciler) confirmSnapshot(ctx context.Context, reportType findings.ReportType, id findings.Identity, finding *candorv1alpha1.Finding, s *verify.Snapshot) (time.Duration, error) {
	workload := reader.Ref{Kind: id.Kind, Name: id.Name}
	if needsPods, needsProof := s.NeedsPods(); needsPods {
		s.RunningPods = map[string]string{}
		err := r.Cluster.VisitPods(ctx, id.Namespace, workload, func(pods []corev1.Pod) {
			s.AddRunningPods(s.RunningPods, pods)
			gap := s.CheckPods(reportType, pods, s.Finding.Evidence.Artifact, needsProof, s.Finding.EarlierDigests...)
			if gap != nil && (s.Gap == nil || gap.IsStillRunning && !s.Gap.IsStillRunning) {
				s.Gap = gap
			}
		})
		if err != nil {
			return 0, err
		}
	}
	if s.NeedsTopEntries() {
		full, err := cache.GetFindingByName(ctx, r.APIReader, finding.Namespace, finding.Name)
		if err != nil {
			return 0, err
		}
		if stored := evidenceOf(full); stored != nil {
			s.TopEntries, s.OpenIDs = findings.StoredEntries(stored.Top), history.OpenEntries(full.Spec.History)
			r.Exploits.Get().AnnotateEntries(s.TopEntries, stored)
		}
	}
	if !s.IsMissingReport() || s.Report != nil {
		return 0, nil
	}
	state, err := r.Cluster.ReadState(ctx, id.Namespace, workload, reportType.SourceKind())
	s.WorkloadGone = state == reports.WorkloadGone
	if state == reports.WorkloadTerminating {
		return shortRecheck, err
	}
	return 0, err
}

// scheduleRecheck records whether d is unproven, and returns the time until the decision must be made again, or zero.
func (r *Reconciler) scheduleRecheck(id findings.Identity, s verify.Snapshot, d verify.Decision) time.Duration {
	if !d.IsUnproven {
		r.unprovenSince.Delete(id)
		return d.RecheckAfter
	}
	r.unprovenSince.LoadOrStore(id, s.Now)
	recheck := r.Grace - s.UnprovenFor
	if recheck <= 0 {
		recheck = max(r.Grace, longRecheck)
	}
	if s.Gap != nil || s.IsResolved() {
		recheck = min(recheck, max(shortRecheck, min(s.UnprovenFor, longRecheck), min(s.UnprovenFor/12, maxRecheck)))
	}
	return lifecycle.Earliest(recheck, d.RecheckAfter)
}

// recordOrigins remembers which reports the Finding's entries come from, until d proves that those entries are gone.
func (r *Reconciler) recordOrigins(reportType findings.ReportType, id findings.Identity, s verify.Snapshot, d verify.Decision) {
	if !reportType.IsCombined || reportType.Scan != nil { // a scan names the checks that pass
		return
	}
	origins := sets.New(s.Origins(s.Filter.Matches)...)
	if previous, isKnown := r.origins.LoadAndDelete(id); isKnown && d.IsUnproven {
		origins.Insert(previous.([]reader.Origin)...)
	}
	if len(origins) > 0 {
		r.origins.Store(id, slices.SortedFunc(maps.Keys(origins), func(a, b reader.Origin) int { return cmp.Compare(a.Name, b.Name) }))
	}
}
