// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package preview shows what a new installation would report, in a cluster that has only Trivy Operator or RHACS.
//
// It decides nothing itself. The packages reader and decide make the Findings in memory, as they do in the manager, and package triage
// ranks them.
package preview

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider/rhacs"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

var trivyReports = trivy.Vulnerabilities()

// newPolicies selects the same vulnerabilities as config/samples/setup.yaml. It sets no deadlines, because they start with an installation.
func newPolicies(provider string) policy.Set {
	return policy.Set{Cluster: []candorv1alpha1.ClusterSignalPolicy{{
		ObjectMeta: metav1.ObjectMeta{Name: "platform"},
		Spec: candorv1alpha1.ClusterSignalPolicySpec{
			Providers: []string{provider}, MinSeverity: findings.High.Severity(), ExploitedMinSeverity: findings.Low.Severity(),
		},
	}}}
}

// Input is what a Preview is made from.
type Input struct {
	// Cluster can be a *File.
	Cluster load.Cluster
	// Central, if set, calls visit for each report of RHACS. The Cluster then supplies only the workloads.
	Central func(ctx context.Context, scope load.Grant, visit func(*unstructured.Unstructured)) error
	Scope   load.Grant
	Catalog Catalog
	Now     time.Time
	// IsSearchable keeps the vulnerabilities that the policy does not select. They need most of the memory.
	IsSearchable bool
	// Progress, if set, is called with the number of reports read so far.
	Progress func(reports int)
}

func (in Input) reportType() findings.ReportType {
	if in.Central != nil {
		return rhacs.Vulnerabilities()
	}
	return trivyReports
}

// Preview holds what the plugin would read from an installation.
type Preview struct {
	Snapshot *load.Snapshot
	Reports  *load.Reports

	catalog     Catalog
	scanner     string
	reportCount int
	oldestScan  time.Time
}

// Read makes the Findings for the reports. It returns an error if there is no usable report, because an empty plan would read as "safe".
func Read(ctx context.Context, in Input) (*Preview, error) {
	reportType := in.reportType()
	policies := newPolicies(reportType.Provider)
	snapshot := &load.Snapshot{
		Time: in.Now, IsLimited: !in.Scope.IsEverywhere, Namespaces: in.Scope.Namespaces,
		Policies: policies, KnowsExploits: in.Catalog.dataset != nil,
	}
	if !snapshot.KnowsExploits {
		snapshot.Gaps = load.NewGaps(load.TopicExploits, in.Catalog.Description)
	}

	settings := newSettings(in)
	planner := snapshot.NewPlanner()
	search := planner.Search
	entries := newEntryStore(settings, in.IsSearchable)
	search.Keep = entries.keep

	source := &source{Input: in, reported: sets.New[string]()}
	warnings, err := source.fill(ctx, search)
	if err != nil {
		return nil, err
	}

	views, err := readViews(ctx, search, reportType)
	if err != nil {
		return nil, err
	}
	if snapshot.Findings, err = makeFindings(ctx, views, settings); err != nil {
		return nil, err
	}

	basis, err := search.Basis(ctx, triage.BasisInput{Findings: snapshot.Findings, Policies: policies, Now: in.Now})
	if err != nil {
		return nil, err
	}
	basis.Stalled = nil // there is no manager

	reports := &load.Reports{
		Planner: planner, Basis: basis, Owners: search.Owners(snapshot.Findings, snapshot.Ownership),
		Gaps: slices.Concat(load.NewGaps(load.TopicReports, warnings...), load.NewGaps(load.TopicOmissions, entries.listWarnings()...)),
	}
	return &Preview{snapshot, reports, in.Catalog, reportType.Scanner.Name, source.count, findOldestScan(views)}, nil
}

// newSettings returns the part of the manager's input that is equal for all containers.
func newSettings(in Input) decide.Input {
	reportType := in.reportType()
	policies := newPolicies(reportType.Provider)
	settings := decide.Input{
		Type: reportType, Policies: policies.All(), Exploits: exploits.Data{KEV: in.Catalog.dataset}, Now: in.Now, Lookup: noPast{},
		Grace: time.Hour, // any grace period has only just begun, so an expired report still counts
	}
	settings.Filter, settings.IsGoverned = policy.FilterFor(settings.Policies, reportType.Provider)
	return settings
}

func readViews(ctx context.Context, search *triage.Search, reportType findings.ReportType) (map[findings.Identity]*reader.View, error) {
	views, err := search.ReadViews(ctx, reportType)
	switch invalid := search.DescribeInvalidReports(); {
	case err != nil:
		return nil, err
	case len(views) == 0 && invalid != "":
		return nil, fmt.Errorf("no report is usable; %s", invalid)
	case len(views) == 0:
		return nil, fmt.Errorf("no report is about a current workload; check that %s is running", reportType.Scanner.Name)
	default:
		return views, nil
	}
}

func findOldestScan(views map[findings.Identity]*reader.View) time.Time {
	var times []time.Time
	for _, view := range views {
		if !view.Latest.Updated.IsZero() {
			times = append(times, view.Latest.Updated.UTC())
		}
	}

	if len(times) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(times, time.Time.Compare)
}

func makeFindings(ctx context.Context, views map[findings.Identity]*reader.View, in decide.Input) ([]candorv1alpha1.Finding, error) {
	list := make([]candorv1alpha1.Finding, 0, len(views))
	for id, view := range views {
		in.ID = id
		in.View = *view
		result, err := decide.Next(nil, in)
		if err := errors.Join(err, ctx.Err()); err != nil {
			return nil, err
		}

		if f := result.Finding; f != nil {
			f.Status = candorv1alpha1.FindingStatus{
				Severity: f.Spec.Severity, VerificationOutcome: f.Spec.Observed, FirstSeenTime: metav1.NewTime(in.Now),
			}
			list = append(list, *f)
		}
	}

	slices.SortFunc(list, func(a, b candorv1alpha1.Finding) int { return triage.CompareContainers(&a, &b) })
	return list, nil
}

// noPast implements decide.Lookup for a cluster without Findings. A new Finding needs its Pods only to date its IDs and to prove later fixes.
type noPast struct{}

func (noPast) Stored() (*candorv1alpha1.Finding, error) { return nil, nil }

func (noPast) Replaces() ([]candorv1alpha1.WorkloadReference, error) { return nil, nil }

func (noPast) Relatives(func([]*candorv1alpha1.Finding) []*candorv1alpha1.Finding) ([]*candorv1alpha1.Finding, error) {
	return nil, nil
}

func (noPast) VisitPods(func([]corev1.Pod)) error { return nil }

func (noPast) StartedContainers(time.Duration) ([]reader.StartedContainer, error) { return nil, nil }

func (noPast) IsInjected([]string) (bool, error) { return false, nil }

func (noPast) WorkloadState() (reader.WorkloadState, error) { return reader.WorkloadUnknown, nil }
