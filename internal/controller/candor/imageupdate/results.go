// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
)

// resultReader reads the facts that decide whether earlier scans can be reused.
type resultReader struct {
	*Sources
	workloads workloadReader
	releases  releases
	cache     scan.Cache
}

func (r resultReader) read(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (scan.Results, error) {
	w, workloadErr := r.workloads.readFirst(ctx, u)
	running, reportErr := r.readNewestReleaseReport(ctx, u)

	results := r.withoutWorkload(ctx, u, settings)
	results.Workload = w.pod
	results.Running = running
	return results, errors.Join(workloadErr, reportErr)
}

func (r resultReader) withoutWorkload(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) scan.Results {
	findStored := func(digest string) *findings.Report { return r.findStored(ctx, u, digest) }
	return scan.Results{Cache: r.cache, Update: u, Settings: settings, FindStored: findStored}
}

// areShared reports whether other namespaces have had all containers scanned, so that u needs no slot. An ImageUpdate that waits calls it
// often, so it reads the workload only if the results exist for one without annotations.
func (r resultReader) areShared(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, containers []string,
) (bool, error) {
	hasAll := func(results scan.Results) bool { return results.HasAll(containers, r.Clock.Now()) }
	if !settings.IsCluster() || !hasAll(r.withoutWorkload(ctx, u, settings)) {
		return false, nil
	}

	results, err := r.read(ctx, u, settings)
	return hasAll(results), err
}

// readNewestReleaseReport is like readNewestRunningReport, but includes the other images that u's candidates replace.
func (r resultReader) readNewestReleaseReport(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*findings.Report, error) {
	newest, reportErr := r.readNewestRunningReport(ctx, u)
	others, listErr := r.releases.listReplaced(ctx, u)
	if err := errors.Join(reportErr, listErr); err != nil || newest == nil {
		return nil, err
	}
	for _, other := range others {
		report, err := r.readNewestRunningReport(ctx, other)
		if err != nil {
			return nil, err
		}
		if report != nil && report.Updated.After(newest.Updated) {
			newest = report
		}
	}
	return newest, nil
}

// findStored returns the scanner's own complete scan of a digest that runs in u's namespace, or nil.
func (r resultReader) findStored(ctx context.Context, u *candorv1alpha1.ImageUpdate, digest string) *findings.Report {
	described := r.Cluster.Pool.DescribeImage(imageupdate.ProviderOf(u), digest)
	described = slices.DeleteFunc(described, func(d findings.Report) bool { return d.IsPartial || d.Subject.Namespace != u.Namespace })
	if len(described) == 0 {
		return nil
	}
	subject := slices.MaxFunc(described, func(a, b findings.Report) int { return a.Updated.Compare(b.Updated) }).Subject
	// After an error, the image is scanned instead.
	reports, _ := r.Cluster.Reports(ctx, r.reportType(u), u.Namespace, reader.Ref{Kind: subject.Kind, Name: subject.Name})
	for _, report := range reports {
		if report.Artifact.Digest == digest && !report.IsPartial {
			return &report
		}
	}
	return nil
}
