// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// maxReports limits the memory of a preview.
const maxReports = 50_000

var errTooManyReports = errors.New("a preview is limited to 50,000 reports; select some namespaces with -n, such as -n a,b")

// source limits a cluster to one scanner's reports and the workloads, and explains why reports are missing.
type source struct {
	Input
	count int
	// reported holds the namespaces that have a report, and readable those in which the user may list reports.
	reported sets.Set[string]
	readable load.Grant
	// err is the reason why there can be no preview.
	err error
}

// fill adds the reports and the workloads to a Search, and describes those that are missing.
func (s *source) fill(ctx context.Context, search *triage.Search) ([]string, error) {
	if s.Central != nil {
		if err := s.readCentral(ctx, search); err != nil {
			return nil, err
		}
	}

	warnings := load.Reader{Cluster: s, Scope: s.Scope}.ReadReports(ctx, search)
	if err := cmp.Or(ctx.Err(), s.err); err != nil {
		return nil, err
	}

	if file, isFile := s.Cluster.(*File); isFile {
		search.UnknownCoverage = "Saved reports do not show what runs, and can include old revisions."
		warnings = append(warnings, file.listWarnings()...)
	}
	if invalid := search.DescribeInvalidReports(); invalid != "" {
		warnings = append(warnings, invalid+".")
	}
	for _, namespace := range s.Scope.Namespaces {
		if s.readable.Allows(namespace) && !s.reported.Has(namespace) {
			warnings = append(warnings, fmt.Sprintf("Namespace %s has no reports from %s. Check its name.", namespace, s.reportType().Scanner.Name))
		}
	}
	return warnings, nil
}

// List implements load.Cluster.
func (s *source) List(ctx context.Context, k *load.Kind, visit func(load.Item)) load.Listing {
	switch {
	case k.GroupVersionKind == s.reportType().Kind:
		return s.listReports(ctx, k, visit)
	case s.err != nil, slices.Contains(load.ReportKinds, k):
		return load.Listing{State: load.NotInstalled}
	default:
		return s.Cluster.List(ctx, k, visit)
	}
}

func (s *source) listReports(ctx context.Context, k *load.Kind, visit func(load.Item)) load.Listing {
	ctx, stop := context.WithCancel(ctx)
	defer stop()

	listing := s.Cluster.List(ctx, k, func(i load.Item) {
		if s.admit(i.Namespace, stop) {
			visit(i)
		}
	})

	s.readable = listing.Grant
	s.err = s.check(listing)
	return listing
}

// readCentral adds the reports of RHACS to a Search. Any failure is an error, because a part of the export would look complete.
func (s *source) readCentral(ctx context.Context, search *triage.Search) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()

	reportType := s.reportType()
	search.AddFetched(reportType, nil)
	err := s.Central(ctx, s.Scope, func(object *unstructured.Unstructured) {
		if s.admit(object.GetNamespace(), stop) {
			search.Add(triage.NewReportPart(reportType, object))
		}
	})
	s.readable = s.Scope

	switch {
	case s.count > maxReports:
		return errTooManyReports
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		return fmt.Errorf("reading Central: %w; to read Trivy Operator's reports instead, unset ROX_ENDPOINT", err)
	case s.count == 0:
		return fmt.Errorf("RHACS lists no workloads in %s; select another namespace with -n, or all with -A, or check the token's access scope", s.Scope)
	default:
		return nil
	}
}

// admit counts a report in a namespace, and returns true if the preview uses it. Beyond the limit, it calls stop.
func (s *source) admit(namespace string, stop func()) bool {
	if !s.Scope.Allows(namespace) {
		return false
	}

	s.count++
	if s.count > maxReports {
		stop()
		return false
	}

	s.reported.Insert(namespace)
	if s.Progress != nil {
		s.Progress(s.count)
	}
	return true
}

// check returns the reason why the listed reports are not enough for a preview, or nil.
func (s *source) check(listing load.Listing) error {
	switch {
	case s.count > maxReports:
		return errTooManyReports
	case listing.State == load.Failed:
		return listing.Err
	case listing.State == load.NotInstalled:
		return errors.New("the cluster has no VulnerabilityReport CRD; if you use RHACS, set ROX_ENDPOINT and ROX_API_TOKEN; " +
			"otherwise, install Trivy Operator, select another cluster with --context, or read saved reports with -f")
	case s.count > 0:
		return nil
	case listing.Err != nil:
		return fmt.Errorf("%w; select the namespaces that you have access to, such as -n a,b, or read saved reports with -f", listing.Err)
	case s.Scope.IsEverywhere:
		return errors.New("the cluster has no VulnerabilityReports; wait for Trivy Operator's first scans, or check its log; " +
			"if you use RHACS, set ROX_ENDPOINT and ROX_API_TOKEN")
	default:
		return fmt.Errorf("there are no VulnerabilityReports in %s; select another namespace with -n, or all with -A", s.Scope)
	}
}
