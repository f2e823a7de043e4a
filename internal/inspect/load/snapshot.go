// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package load

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// Snapshot holds the resources of a cluster that the user can read, except for the workloads and the reports.
type Snapshot struct {
	Time time.Time
	// IsLimited is true if the Snapshot covers only the Namespaces, of which there can be any number.
	IsLimited  bool
	Namespaces []string
	// Selector is the label selector that limits the Findings, or empty.
	Selector string

	Findings         []candorv1alpha1.Finding
	Policies         policy.Set
	Rules            triage.RuleSet
	OperatingPolicy  *candorv1alpha1.OperatingPolicy
	Updates          []candorv1alpha1.ImageUpdate
	Pipelines        []fleetmanagementv1alpha1.Pipeline
	Ownership        triage.Ownership
	IsManagerStopped bool
	// KnowsExploits is true if the OperatingPolicy or a Finding shows that the cluster has exploit data.
	KnowsExploits bool
	// LacksOperatingPolicy is true if the OperatingPolicy may exist, but could not be read or decoded.
	LacksOperatingPolicy bool

	Gaps []Gap
	// Listings has an element for each kind that was read.
	Listings map[*Kind]Listing
	// Lacks holds the kinds of which some resources may be missing.
	Lacks sets.Set[*Kind]

	// unconfirmed lists those of the Namespaces that the Reader has not seen in a list of namespaces.
	unconfirmed []string
}

// Gap describes data that is missing, and what to do about it.
type Gap struct {
	Topic Topic
	Text  string
}

// Topic is the type of data that a Gap affects. An answer shows only the Gaps of its topics.
type Topic int

// Topics.
const (
	// TopicAccess means that the Findings could not be listed at all.
	TopicAccess Topic = iota
	TopicFindings
	TopicPolicies
	// TopicOmissions is about problems and dates that the Findings do not record.
	TopicOmissions
	TopicExploits
	TopicExceptions
	TopicReports
	TopicUpdates
	TopicPipelines
)

// NewGaps returns a Gap for each text.
func NewGaps(topic Topic, texts ...string) []Gap {
	gaps := make([]Gap, len(texts))
	for i, text := range texts {
		gaps[i] = Gap{topic, text}
	}
	return gaps
}

// SelectGaps returns the texts of the gaps that have one of the topics.
func SelectGaps(gaps []Gap, topics ...Topic) []string {
	var texts []string
	for _, gap := range gaps {
		if slices.Contains(topics, gap.Topic) {
			texts = append(texts, gap.Text)
		}
	}
	return texts
}

// Namespace returns the only namespace that the Snapshot covers, or an empty string.
func (s *Snapshot) Namespace() string {
	if len(s.Namespaces) != 1 {
		return ""
	}
	return s.Namespaces[0]
}

// Reports holds what the workloads and the reports add to a Snapshot.
type Reports struct {
	Planner *triage.Planner
	Basis   triage.Basis
	Owners  triage.Owners
	Gaps    []Gap
	// MissingNamespaces lists the selected namespaces that certainly do not exist.
	MissingNamespaces []string
}

// NewPlanner returns a Planner whose Search is still empty.
func (s *Snapshot) NewPlanner() *triage.Planner {
	planner := triage.NewPlanner(s.Policies, s.Rules, s.Time)
	planner.KnowsExploits = s.KnowsExploits
	planner.Search.Scanners = triage.NewScanners(s.Policies, s.Findings)
	return planner
}

// NewReports calls fill, which adds the workloads and the reports to a Search and describes those that are missing.
func (s *Snapshot) NewReports(ctx context.Context, fill func(*triage.Search) []string) (*Reports, error) {
	r := &Reports{Planner: s.NewPlanner()}
	r.Gaps = NewGaps(TopicReports, fill(r.Planner.Search)...)
	r.Owners = r.Planner.Search.Owners(s.Findings, s.Ownership)
	var err error
	r.Basis, err = r.Planner.Search.Basis(ctx, triage.BasisInput{
		Findings: s.Findings, LacksFindings: s.Selector != "" || s.Lacks.Has(Findings),
		Policies: s.Policies, LacksPolicies: s.Lacks.HasAny(Policies, ClusterPolicies),
		IsManagerStopped: s.IsManagerStopped, Now: s.Time, Ownership: s.Ownership,
	})
	if s.Listings[Policies].State == NotInstalled { // there is no kind of policy to create
		r.Basis.Unselected = nil
	}
	if text := s.checkOwner(r.Basis); text != "" {
		r.Gaps = append(r.Gaps, Gap{TopicFindings, text})
	}
	s.checkNamespaces(r)
	return r, cmp.Or(err, ctx.Err())
}

// checkNamespaces adds a gap to r for each selected namespace that is empty because it does not exist, or may not exist.
func (s *Snapshot) checkNamespaces(r *Reports) {
	addGap := func(text string) {
		r.Gaps = append(r.Gaps, Gap{TopicFindings, text})
	}

	for _, name := range s.unconfirmed {
		hasFindings := slices.ContainsFunc(s.Findings, func(f candorv1alpha1.Finding) bool { return f.Namespace == name })
		hasContainers := slices.ContainsFunc(r.Basis.Containers, func(c triage.ContainerCoverage) bool { return c.Namespace == name })
		switch {
		case hasFindings || hasContainers:
		case !s.Lacks.Has(Namespaces):
			r.MissingNamespaces = append(r.MissingNamespaces, name)
			addGap(fmt.Sprintf("Namespace %s does not exist. Check its name.", name))
		case len(r.Basis.Unknown) == 0:
			addGap(fmt.Sprintf("Namespace %s has no running containers and may not exist. Check its name.", name))
		}
	}
}

// checkOwner returns the reason why the selected owner may not select the right containers, or an empty string.
func (s *Snapshot) checkOwner(basis triage.Basis) string {
	owner := triage.Owner(s.Ownership.Selected)
	hasContainerOf := func(o triage.Owner) bool {
		return slices.ContainsFunc(basis.Containers, func(c triage.ContainerCoverage) bool { return c.Owner == o })
	}
	switch {
	case owner == "":
		return ""
	case s.Ownership.Label == "" && !s.Lacks.Has(OperatingPolicies):
		return "Findings have no owners. Set spec.ownerLabel in the OperatingPolicy."
	case len(s.Findings) == 0 && !hasContainerOf(owner):
		scope := "-A"
		if len(s.Namespaces) > 0 { // kubectl accepts only one namespace
			scope = "-n " + s.Namespaces[0]
		}
		return fmt.Sprintf("No selected Finding has the owner %s. Letter case matters. To list the owners, run: kubectl get findings %s -L %s",
			owner, scope, candorv1alpha1.LabelOwner)
	default:
		return ""
	}
}
