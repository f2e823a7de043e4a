// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Sources reads what is known about a running image: its reports, Findings, Suppressions and exploits.
type Sources struct {
	// Client must read its own writes. Otherwise, the limits on scans could be exceeded.
	Client client.Client
	// APIReader reads from the API server instead of the cache.
	APIReader client.Reader
	Cluster   *reportstore.Cluster
	Exploits  *exploits.Store
	Clock     clock.PassiveClock
}

func (r *Sources) isStarting(provider string) bool {
	return r.Cluster.IsStarting(provider) || !r.Exploits.Get().ReadAttempted
}

func (r *Sources) reportType(u *candorv1alpha1.ImageUpdate) findings.ReportType {
	reportType, _ := r.Cluster.ReportTypes.ByProvider(imageupdate.ProviderOf(u))
	return reportType
}

// readFirstRunningReport returns the first report about a workload that runs u's image, or nil.
func (r *Sources) readFirstRunningReport(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*findings.Report, error) {
	for _, container := range u.Spec.Containers {
		if report, err := r.readRunningReport(ctx, u, container, u.Spec.Image); report != nil || err != nil {
			return report, err
		}
	}
	return nil, nil
}

// readNewestRunningReport returns the most recent report about a workload that runs u's image, or nil.
func (r *Sources) readNewestRunningReport(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*findings.Report, error) {
	var newest *findings.Report
	for _, container := range u.Spec.Containers {
		report, err := r.readRunningReport(ctx, u, container, u.Spec.Image)
		if err != nil {
			return nil, err
		}
		if newest == nil || report != nil && report.Updated.After(newest.Updated) {
			newest = report
		}
	}
	return newest, nil
}

// readRunningReport returns the report about a workload's container if a revision that counts has the image. Otherwise, it returns nil.
func (r *Sources) readRunningReport(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, container candorv1alpha1.AffectedContainer, image candorv1alpha1.Artifact,
) (*findings.Report, error) {
	view, err := reader.Reader{Cluster: r.Cluster}.Read(ctx, r.reportType(u), findings.Identity{
		Provider: imageupdate.ProviderOf(u), Namespace: u.Namespace, Kind: container.Kind, Name: container.Name, Container: container.Container,
	})
	for _, report := range view.Reports() {
		if imageupdate.Name(report.Artifact) == imageupdate.Name(image) {
			return r.annotate(&report), err
		}
	}
	return nil, err
}

// readLastKnownReport returns the result of LastKnownReport for u's Findings, with exploit data.
func (r *Sources) readLastKnownReport(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*findings.Report, error) {
	list := make([]candorv1alpha1.Finding, len(u.Spec.Containers))
	for i, container := range u.Spec.Containers {
		err := r.APIReader.Get(ctx, client.ObjectKey{Namespace: u.Namespace, Name: container.Finding}, &list[i])
		if client.IgnoreNotFound(err) != nil {
			return nil, err
		}
	}
	return r.annotate(imageupdate.LastKnownReport(list)), nil
}

// annotate returns a copy of report that has exploit data, or nil if report is nil.
func (r *Sources) annotate(report *findings.Report) *findings.Report {
	if report == nil {
		return nil
	}
	annotated := *report
	annotated.Entries = slices.Clone(report.Entries)
	r.Exploits.Get().AnnotateEntries(annotated.Entries, nil)
	return &annotated
}

// newBaseline applies the policies and Suppressions to the report about the running image, which may be nil. An ID is wanted if any of the
// image's Findings leaves it unsuppressed.
func (r *Sources) newBaseline(ctx context.Context, u *candorv1alpha1.ImageUpdate, report *findings.Report) (imageupdate.Baseline, error) {
	baseline := imageupdate.Baseline{Report: report, Wanted: sets.New[string]()}
	policies, policiesErr := cache.ListPolicies(ctx, r.Client, findings.Identity{Provider: imageupdate.ProviderOf(u), Namespace: u.Namespace})
	rules, rulesErr := cache.ListRules(ctx, r.Client, u.Namespace)
	if err := errors.Join(policiesErr, rulesErr); err != nil || report == nil {
		return baseline, err
	}
	baseline.Filter, _ = policy.FilterFor(policies, imageupdate.ProviderOf(u))
	selected := baseline.Filter.Select(report.Entries).Entries
	for _, container := range u.Spec.Containers {
		f, err := cache.GetFindingByName(ctx, r.Client, u.Namespace, container.Finding)
		if err != nil {
			return baseline, err
		} else if f == nil {
			continue
		}
		for _, e := range suppression.ForEntries(rules, f, selected, r.Clock.Now()).Remaining {
			baseline.Wanted.Insert(e.ID)
		}
	}
	return baseline, nil
}

// readOverdue returns the value for Baseline.Overdue. The cache omits the IDs, so it reads the Finding that has been overdue for longest.
func (r *Sources) readOverdue(ctx context.Context, u *candorv1alpha1.ImageUpdate) (sets.Set[string], error) {
	key, earliest := client.ObjectKey{Namespace: u.Namespace}, r.Clock.Now()
	for _, container := range u.Spec.Containers {
		f, err := cache.GetFindingByName(ctx, r.Client, u.Namespace, container.Finding)
		if err != nil {
			return nil, err
		}
		if f != nil && !f.Status.DueTime.IsZero() && f.Status.DueTime.Time.Before(earliest) {
			key.Name, earliest = f.Name, f.Status.DueTime.Time
		}
	}
	if key.Name == "" {
		return nil, nil
	}
	var f candorv1alpha1.Finding
	if err := r.APIReader.Get(ctx, key, &f); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return imageupdate.OverdueKeys(&f, r.Clock.Now()), nil
}
