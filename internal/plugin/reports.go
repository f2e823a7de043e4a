// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/triage"
)

// reportLoader fills a Search with one paged list request for each kind.
type reportLoader struct {
	*loader
	search   *triage.Search
	warnings []string
	// forbidden lists the resources that the user cannot list.
	forbidden []string
	// unreadProviders lists the providers whose reports exist but could not be listed.
	unreadProviders []string
	// hasReports is false if no type of report could be listed.
	hasReports bool
	// count is the number of workloads and reports that were read.
	count int
}

// loadReports adds the workloads and all reports that can contain vulnerabilities to a Search.
func loadReports(ctx context.Context, l *loader, search *triage.Search) (*reportLoader, error) {
	s := &reportLoader{loader: l, search: search}
	if err := s.addWorkloads(ctx); err != nil {
		return nil, err
	}
	s.addReports(ctx)
	return s, nil
}

func (s *reportLoader) addWorkloads(ctx context.Context) error {
	for _, name := range slices.Concat(triage.WorkloadKinds, []string{reader.PodKind}) {
		kind := findings.WorkloadKinds[name]
		err := s.visit(ctx, kind, func(resource *unstructured.Unstructured) {
			if s.count++; name != reader.PodKind {
				s.search.AddObject(resource)
			} else if pod, err := decode[corev1.Pod](resource); err != nil {
				s.skip(err)
			} else {
				s.search.AddPod(pod)
			}
		})
		switch {
		case err != nil && !apierrors.IsForbidden(err):
			return err
		case err != nil:
			plural, _ := meta.UnsafeGuessKindToResource(kind)
			s.recordFailure(plural.GroupResource().String(), err)
			if s.search.MarkUnlisted(name); name == reader.PodKind {
				s.search.UnknownCoverage = fmt.Sprintf("You cannot list pods in %s.", describeNamespace(s.namespace))
			}
		}
	}
	return nil
}

func (s *reportLoader) addReports(ctx context.Context) {
	for _, reportType := range triage.SearchedReportTypes() {
		err := s.visit(ctx, reportType.Kind, func(report *unstructured.Unstructured) {
			s.count++
			s.search.AddReport(reportType, report)
		})
		if err == nil {
			s.hasReports = true
			continue
		}
		s.search.MarkUnlisted(reportType.Kind.Kind)
		isScanner := reportType.Class == findings.ClassVulnerability
		if meta.IsNoMatchError(err) {
			if isScanner {
				s.warnings = append(s.warnings, fmt.Sprintf(
					"The %s CRD is not installed, so only Findings and other reports were searched.", reportType.CRD))
			}
			continue
		}
		s.recordFailure(reportType.CRD, err)
		s.unreadProviders = append(s.unreadProviders, reportType.Provider)
		if isScanner {
			s.search.UnknownCoverage = cmp.Or(s.search.UnknownCoverage, fmt.Sprintf("Listing %s failed.", reportType.CRD))
		}
	}
}

// recordFailure records why a resource could not be listed. It does nothing if err is nil.
func (s *reportLoader) recordFailure(resource string, err error) {
	if apierrors.IsForbidden(err) {
		s.forbidden = append(s.forbidden, resource)
	} else if err != nil {
		s.warnings = append(s.warnings, fmt.Sprintf("Listing %s failed: %v.", resource, withHint(err)))
	}
}

// describeFailures returns a warning for each resource that could not be read.
func (s *reportLoader) describeFailures() []string {
	warnings := append([]string{}, s.warnings...)
	if len(s.forbidden) > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"You do not have permission to list %s in %s.", joinWithOr(s.forbidden), describeNamespace(s.namespace)))
	}
	return append(warnings, s.skipped...)
}

// loadScope reads the policies and the manager's Lease. It ignores errors, because both only add warnings.
func loadScope(ctx context.Context, l *loader, list []candorv1alpha1.Finding, now time.Time) triage.Scope {
	policies, err := loadPolicies(ctx, l)
	return triage.Scope{
		Findings: list, Policies: policies, LacksPolicies: err != nil || l.lacksClusterPolicies, Leases: loadLeases(ctx, l), Now: now,
		Ownership: loadOwnership(ctx, l, list),
	}
}

func loadLeases(ctx context.Context, l *loader) []coordinationv1.Lease {
	leases, _ := listAs[coordinationv1.Lease](ctx, &loader{client: l.client}, coordinationv1.SchemeGroupVersion.WithKind("Lease"),
		client.MatchingFields{"metadata.name": triage.LeaseName})
	return leases
}
