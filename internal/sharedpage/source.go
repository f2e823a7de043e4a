// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/triage"
	"github.com/candor-dev/candor/internal/ui"
)

// source implements ui.Source with the resources that one user may list.
type source struct {
	*visible
	time time.Time
}

func (*source) Context() string { return ui.SharedContext }

// valuesOf returns shallow copies of the valid resources of a kind.
func valuesOf[T any](s *source, k *kind) []T {
	values := make([]T, 0, len(s.items[k]))
	for _, i := range s.items[k] {
		if value, isValid := i.value.(*T); isValid {
			values = append(values, *value)
		}
	}
	return values
}

func (s *source) Read(context.Context, func(int)) (*ui.Snapshot, error) {
	own := s.access[findingKind]
	snapshot := &ui.Snapshot{
		Time: s.time, IsLimited: !own.isEverywhere, PermittedNamespaces: own.namespaces,
		Findings:      valuesOf[candorv1alpha1.Finding](s, findingKind),
		Updates:       valuesOf[candorv1alpha1.ImageUpdate](s, updateKind),
		Pipelines:     valuesOf[fleetmanagementv1alpha1.Pipeline](s, pipelineKind),
		Leases:        valuesOf[coordinationv1.Lease](s, leaseKind),
		LacksPolicies: s.lacks(policyKind), LacksClusterPolicies: s.lacks(clusterPolicyKind),
		LacksOperatingPolicy: s.access[operatingPolicyKind].isEmpty(),
		Rules: triage.NewRuleSet(suppression.Resources{
			Suppressions:        valuesOf[candorv1alpha1.Suppression](s, suppressionKind),
			ClusterSuppressions: valuesOf[candorv1alpha1.ClusterSuppression](s, clusterSuppressionKind),
			VEXSources:          valuesOf[candorv1alpha1.VEXSource](s, vexKind),
		}),
	}
	snapshot.Policies.Namespaced = valuesOf[candorv1alpha1.SignalPolicy](s, policyKind)
	snapshot.Policies.Cluster = valuesOf[candorv1alpha1.ClusterSignalPolicy](s, clusterPolicyKind)
	if !own.isEverywhere {
		for i := range snapshot.Policies.Cluster {
			snapshot.Policies.Cluster[i].Status.Omitted = nil // counts the reports of all namespaces
		}
	}
	namespaceLabels := map[string]labels.Set{}
	for _, i := range s.items[namespaceKind] {
		namespaceLabels[i.name], _ = i.value.(labels.Set)
	}
	snapshot.Policies.Labels, snapshot.Rules.Labels, snapshot.Ownership.Namespaces = namespaceLabels, namespaceLabels, namespaceLabels
	if list := valuesOf[candorv1alpha1.OperatingPolicy](s, operatingPolicyKind); len(list) > 0 {
		snapshot.OperatingPolicy, snapshot.Ownership.Label = &list[0], list[0].Spec.OwnerLabel
	}
	snapshot.Gaps = s.listGaps(snapshot)
	return snapshot, nil
}

func (s *source) listGaps(snapshot *ui.Snapshot) []ui.Gap {
	var gaps []ui.Gap
	add := func(topic ui.Topic, texts ...string) {
		for _, text := range texts {
			gaps = append(gaps, ui.Gap{Topic: topic, Text: text})
		}
	}
	switch {
	case s.states[findingKind] == notInstalled:
		add(ui.TopicAccess, "The Finding CRD is not installed in this cluster. Ask an administrator to install Candor.")
	case s.access[findingKind].isEmpty():
		add(ui.TopicAccess, "You cannot list Findings in any namespace. Ask an administrator for access.")
	}
	add(ui.TopicFindings, s.describeMissing(findingKind, policyKind, clusterPolicyKind, operatingPolicyKind, namespaceKind)...)
	add(ui.TopicExceptions, s.describeMissing(suppressionKind, clusterSuppressionKind, vexKind)...)
	add(ui.TopicUpdates, s.describeMissing(updateKind)...)
	add(ui.TopicPipelines, s.describeMissing(pipelineKind)...)
	const noLabels = "You cannot list namespaces, so %s with a selector may be missing."
	if s.lacks(namespaceKind) && snapshot.Policies.NeedsLabels() {
		add(ui.TopicFindings, fmt.Sprintf(noLabels, "ClusterSignalPolicies"))
	}
	if s.lacks(namespaceKind) && snapshot.Rules.Rules.NeedLabels() {
		add(ui.TopicExceptions, fmt.Sprintf(noLabels, "ClusterSuppressions"))
	}
	return gaps
}

// lacks reports whether resources of a kind may be missing in the namespaces that the pages cover.
func (s *source) lacks(k *kind) bool {
	switch {
	case s.states[k] != listed:
		return s.states[k] != notInstalled
	case k.isClusterWide:
		return !s.access[k].isEverywhere
	default:
		return len(s.listForbidden(k)) > 0
	}
}

func (s *source) listForbidden(k *kind) []string {
	return slices.DeleteFunc(slices.Clone(s.namespaces), s.access[k].allows)
}

// describeMissing returns the reasons why resources of some kinds are missing. Few users may list cluster-wide kinds, so that is no reason.
func (s *source) describeMissing(kinds ...*kind) []string {
	var texts, places []string
	forbidden := map[string][]string{}
	for _, k := range kinds {
		switch {
		case s.states[k] == failed:
			texts = append(texts, fmt.Sprintf("This page's server cannot list %s. Ask an administrator to check its log.", k))
		case !k.isClusterWide && s.lacks(k) && s.isNeeded(k):
			place := "all namespaces"
			if !s.access[findingKind].isEverywhere {
				place = "namespace " + triage.FormatNames(s.listForbidden(k))
			}
			places, forbidden[place] = triage.AddName(places, place), append(forbidden[place], k.String())
		}
		for _, i := range s.items[k] {
			if err, isInvalid := i.value.(error); isInvalid {
				texts = append(texts, fmt.Sprintf("Skipped a resource: %v.", err))
			}
		}
	}
	for _, place := range places {
		texts = append(texts, fmt.Sprintf("You do not have permission to list %s in %s.", strings.Join(forbidden[place], ", "), place))
	}
	return texts
}

// has reports whether the source has all resources of a kind in a namespace.
func (s *source) has(k *kind, namespace string) bool {
	return s.states[k] == listed && s.access[k].allows(namespace)
}

// knowsCoverage reports whether a pod without a report is really not scanned.
func (s *source) knowsCoverage(namespace string) bool {
	return s.has(podKind, namespace) && !slices.ContainsFunc(reportKinds, func(k *kind) bool {
		return k.isScanner && s.states[k] != notInstalled && !s.has(k, namespace)
	})
}

func (s *source) ReadReports(_ context.Context, _ *ui.Snapshot, planner *triage.Planner) ([]string, error) {
	search, kinds := planner.Search, slices.Concat(workloadKinds, []*kind{podKind}, reportKinds)
	var warnings []string
	for _, k := range kinds {
		// The Search outlives the source, and must not keep its items in memory.
		permissions := &source{visible: &visible{access: s.access, states: s.states}}
		isListed := func(namespace string) bool { return permissions.has(k, namespace) }
		if k == podKind {
			isListed = permissions.knowsCoverage
		}
		search.MarkListedIn(k.name, isListed)
		for _, i := range s.items[k] {
			if part, isValid := i.value.(triage.Part); isValid && isListed(i.namespace) && s.access[findingKind].allows(i.namespace) {
				search.Add(part)
			}
		}
		if k.isScanner && s.states[k] == notInstalled {
			warnings = append(warnings, fmt.Sprintf("The %s CRD is not installed, so only Findings and other reports were searched.", k))
		}
	}
	switch unknown := slices.DeleteFunc(slices.Clone(s.namespaces), s.knowsCoverage); {
	case len(unknown) == len(s.namespaces):
		search.UnknownCoverage = "The pods or the scanner's reports could not be listed."
	case len(unknown) > 0:
		search.PartialCoverage = "In some namespaces, the pods or the scanner's reports could not be listed."
	}
	return append(warnings, s.describeMissing(kinds...)...), nil
}

// isNeeded is false for a kind of workload whose absence changes no result. The user's permission for it may not have been reviewed.
func (s *source) isNeeded(k *kind) bool {
	if !slices.Contains(workloadKinds, k) {
		return true
	}
	return slices.ContainsFunc(s.listForbidden(k), s.access.needsWorkloads)
}
