// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package load

import (
	"context"
	"fmt"
	"slices"
	"strings"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// Reader reads what one user may list.
type Reader struct {
	Cluster Cluster
	// Scope is what the answers cover.
	Scope Grant
	// Existing lists all namespaces, if the Scope is everywhere and a user can have a permission in each of them.
	Existing []string
	// Selector is the label selector with which the Cluster lists the Findings, or nil.
	Selector labels.Selector
}

// read is the state of one call of a Reader's method.
type read struct {
	Reader
	listings map[*Kind]Listing
	// invalid holds the errors of the resources that could not be decoded.
	invalid map[*Kind][]error
}

func (r Reader) start() *read { return &read{r, map[*Kind]Listing{}, map[*Kind][]error{}} }

// list calls visit for each valid resource of a kind.
func (r *read) list(ctx context.Context, k *Kind, visit func(Item)) {
	r.listings[k] = r.Cluster.List(ctx, k, func(i Item) {
		if err, isInvalid := i.Value.(error); isInvalid {
			r.invalid[k] = append(r.invalid[k], err)
		} else {
			visit(i)
		}
	})
}

// listValues returns shallow copies of the valid resources of a kind.
func listValues[T any](ctx context.Context, r *read, k *Kind) []T {
	var pointers []*T
	r.list(ctx, k, func(i Item) { pointers = append(pointers, i.Value.(*T)) })
	values := make([]T, len(pointers))
	for i, value := range pointers {
		values[i] = *value
	}
	return values
}

// Read reads the policies, the manager's state, and the resources of some topics. It returns an error if listing the Findings fails. A
// missing permission or CRD is a Gap.
func (r Reader) Read(ctx context.Context, c clock.PassiveClock, topics ...Topic) (*Snapshot, error) {
	s, state := &Snapshot{IsLimited: !r.Scope.IsEverywhere, Namespaces: r.Scope.Namespaces, Lacks: sets.New[*Kind]()}, r.start()
	if r.Selector != nil {
		s.Selector = r.Selector.String()
		s.Ownership.Selected, _ = r.Selector.RequiresExactMatch(candorv1alpha1.LabelOwner)
	}
	if slices.Contains(topics, TopicFindings) {
		if err := state.addFindings(ctx, s); err != nil {
			return nil, err
		}
	}
	state.addPolicies(ctx, s)
	s.unconfirmed = r.listUnconfirmed(s.Policies.Labels)
	if slices.Contains(topics, TopicExceptions) {
		state.addRules(ctx, s)
	}
	if slices.Contains(topics, TopicUpdates) {
		s.Updates = listValues[candorv1alpha1.ImageUpdate](ctx, state, Updates)
		s.addGaps(TopicUpdates, state.describeMissing(Updates)...)
	}
	if slices.Contains(topics, TopicPipelines) {
		s.Pipelines = listValues[fleetmanagementv1alpha1.Pipeline](ctx, state, Pipelines)
		s.addGaps(TopicPipelines, state.describeMissing(Pipelines)...)
	}
	leases := listValues[coordinationv1.Lease](ctx, state, Leases)
	s.Time = c.Now()
	s.IsManagerStopped = triage.IsManagerStopped(leases, s.Time)
	s.Listings = state.listings
	for k := range state.listings {
		if state.lacks(k) {
			s.Lacks.Insert(k)
		}
	}
	return s, ctx.Err()
}

// listUnconfirmed returns the namespaces of the Scope that are not known to exist.
func (r Reader) listUnconfirmed(listed map[string]labels.Set) []string {
	known := sets.KeySet(listed).Insert(r.Existing...)
	return slices.DeleteFunc(slices.Clone(r.Scope.Namespaces), known.Has)
}

func (s *Snapshot) addGaps(topic Topic, texts ...string) {
	s.Gaps = append(s.Gaps, NewGaps(topic, texts...)...)
}

func (r *read) addFindings(ctx context.Context, s *Snapshot) error {
	s.Findings = listValues[candorv1alpha1.Finding](ctx, r, Findings)
	switch listing := r.listings[Findings]; {
	case listing.State == Failed:
		return listing.Err
	case listing.State == NotInstalled:
		s.addGaps(TopicAccess, "The Finding CRD is not installed in this cluster, so only current reports can be searched. "+
			"For Findings and their history, install Candor.")
	case r.Scope.IsEmpty():
		s.addGaps(TopicAccess, "You cannot list Findings in any namespace. Ask an administrator for access.")
	case listing.Grant.IsEmpty():
		s.addGaps(TopicAccess, fmt.Sprintf(
			"You do not have permission to list Findings in %s. Select another namespace, or ask an administrator for access.", r.Scope))
	default:
		s.addGaps(TopicFindings, r.describeMissing(Findings)...)
	}
	return nil
}

const lacksLabels = "You cannot read the labels of the namespaces, so %s with a selector may be missing."

func (r *read) addPolicies(ctx context.Context, s *Snapshot) {
	s.Policies.Namespaced = listValues[candorv1alpha1.SignalPolicy](ctx, r, Policies)
	s.Policies.Cluster = listValues[candorv1alpha1.ClusterSignalPolicy](ctx, r, ClusterPolicies)
	if list := listValues[candorv1alpha1.OperatingPolicy](ctx, r, OperatingPolicies); len(list) > 0 {
		s.OperatingPolicy, s.Ownership.Label = &list[0], list[0].Spec.OwnerLabel
	}
	s.Policies.Labels = map[string]labels.Set{}
	r.list(ctx, Namespaces, func(i Item) { s.Policies.Labels[i.Name] = i.Value.(labels.Set) })
	s.Ownership.Namespaces = s.Policies.Labels

	s.addGaps(TopicPolicies, r.describeMissing(Policies, ClusterPolicies, OperatingPolicies, Namespaces)...)
	s.addGaps(TopicOmissions, triage.DescribeOmissions(s.Policies.All())...)
	if r.lacks(Namespaces) && s.Policies.NeedsLabels() {
		s.addGaps(TopicPolicies, fmt.Sprintf(lacksLabels, "ClusterSignalPolicies"))
	}
	hasVulnerabilities := slices.ContainsFunc(s.Findings, func(f candorv1alpha1.Finding) bool { return triage.CanHaveCVEs(&f) })
	s.LacksOperatingPolicy = r.lacks(OperatingPolicies) || len(r.invalid[OperatingPolicies]) > 0
	reason := triage.DescribeMissingExploitData(s.OperatingPolicy, s.LacksOperatingPolicy)
	s.KnowsExploits = reason == "" || slices.ContainsFunc(s.Findings, func(f candorv1alpha1.Finding) bool { return triage.HasExploits(&f) })
	if reason != "" && hasVulnerabilities && !r.lacks(OperatingPolicies) {
		s.addGaps(TopicExploits, "Exploit information may be incomplete. "+reason)
	}
}

func (r *read) addRules(ctx context.Context, s *Snapshot) {
	s.Rules = triage.NewRuleSet(suppression.Resources{
		Suppressions:        listValues[candorv1alpha1.Suppression](ctx, r, Suppressions),
		ClusterSuppressions: listValues[candorv1alpha1.ClusterSuppression](ctx, r, ClusterSuppressions),
		VEXSources:          listValues[candorv1alpha1.VEXSource](ctx, r, VEXSources),
	})
	s.Rules.Labels = s.Policies.Labels
	s.addGaps(TopicExceptions, r.describeMissing(Suppressions, ClusterSuppressions, VEXSources)...)
	if r.lacks(Namespaces) && s.Rules.Rules.NeedLabels() {
		s.addGaps(TopicExceptions, fmt.Sprintf(lacksLabels, "ClusterSuppressions"))
	}
}

// ReadReports adds each workload and report to a Search as soon as it is listed. It describes those that are missing.
func (r Reader) ReadReports(ctx context.Context, search *triage.Search) []string {
	state, kinds := r.start(), slices.Concat(ReportKinds, []*Kind{Pods}, WorkloadKinds) // the reports decide which pods count
	var warnings []string
	for _, k := range kinds {
		state.list(ctx, k, func(i Item) {
			if r.Scope.Allows(i.Namespace) && (k != Pods || hasScannerReports(state.listings, i.Namespace)) {
				search.Add(i.Value.(triage.Part))
			}
		})
		search.MarkListedIn(k.Kind, state.listings[k].has)
		if k.Scanner != "" && search.Scanners.UsesOnlyOthers(k.Scanner) && state.lacks(k) { // these reports are not missed
			state.listings[k] = Listing{State: NotInstalled}
		}
		if search.Scanners.Uses(k.Scanner) && state.listings[k].State == NotInstalled {
			warnings = append(warnings, fmt.Sprintf("The %s CRD is not installed, so only Findings and other reports were searched.", k))
		}
	}
	listings := state.listings // the Search must not keep the Cluster in memory
	knowsCoverage := func(namespace string) bool {
		return listings[Pods].has(namespace) && hasScannerReports(listings, namespace)
	}
	search.MarkListedIn(Pods.Kind, knowsCoverage)
	switch unknown := slices.DeleteFunc(state.listNamespaces(), knowsCoverage); {
	case len(unknown) == len(state.listNamespaces()):
		search.UnknownCoverage = "The pods or the scanner's reports could not be listed."
	case len(unknown) > 0:
		search.PartialCoverage = "In some namespaces, the pods or the scanner's reports could not be listed."
	}
	return append(warnings, state.describeMissing(kinds...)...)
}

// hasScannerReports reports whether a pod without a report in a namespace is really not scanned.
func hasScannerReports(listings map[*Kind]Listing, namespace string) bool {
	return !slices.ContainsFunc(ReportKinds, func(k *Kind) bool {
		return k.Scanner != "" && listings[k].State != NotInstalled && !listings[k].has(namespace)
	})
}

// listNamespaces returns the namespaces in the Scope. If they are unknown, it returns a name that only a Grant for all of them allows.
func (r *read) listNamespaces() []string {
	switch {
	case !r.Scope.IsEverywhere:
		return slices.Clone(r.Scope.Namespaces)
	case len(r.Existing) > 0:
		return slices.Clone(r.Existing)
	default:
		return []string{metav1.NamespaceAll}
	}
}

// listForbidden returns the namespaces in the Scope in which the user may not list a kind.
func (r *read) listForbidden(k *Kind) []string {
	return slices.DeleteFunc(r.listNamespaces(), r.listings[k].Grant.Allows)
}

// lacks reports whether resources of a kind may be missing in the Scope.
func (r *read) lacks(k *Kind) bool {
	switch listing := r.listings[k]; {
	case listing.State != Listed:
		return listing.State == Failed
	case k.IsClusterWide:
		return !listing.Grant.IsEverywhere
	default:
		return len(r.listForbidden(k)) > 0
	}
}

// describeMissing returns the reasons why resources of some kinds are missing. Few users may list cluster-wide kinds, so that is no reason.
func (r *read) describeMissing(kinds ...*Kind) []string {
	var texts, places []string
	forbidden := map[string][]string{}
	for _, k := range kinds {
		switch listing := r.listings[k]; {
		case listing.State == Failed:
			texts = append(texts, fmt.Sprintf("Listing %s failed: %v.", k, listing.Err))
		case !k.IsClusterWide && r.lacks(k) && r.isNeeded(k):
			place := Grant{r.Scope.IsEverywhere, r.listForbidden(k)}.String()
			places = triage.AddName(places, place)
			forbidden[place] = append(forbidden[place], k.String())
		}
		for _, err := range r.invalid[k] {
			texts = append(texts, fmt.Sprintf("Skipped a resource: %v.", err))
		}
	}
	for _, place := range places {
		texts = append(texts, fmt.Sprintf("You do not have permission to list %s in %s.", strings.Join(forbidden[place], ", "), place))
	}
	return texts
}

// isNeeded is false for a kind of workload whose absence changes no result.
func (r *read) isNeeded(k *Kind) bool {
	grantOf := func(k *Kind) Grant { return r.listings[k].Grant }
	return !slices.Contains(WorkloadKinds, k) ||
		slices.ContainsFunc(r.listForbidden(k), func(namespace string) bool { return NeedsWorkloads(grantOf, namespace) })
}

// NeedsWorkloads reports whether a user sees pods or reports in a namespace. A workload only names their owner.
func NeedsWorkloads(grantOf func(*Kind) Grant, namespace string) bool {
	return grantOf(Pods).Allows(namespace) || slices.ContainsFunc(ReportKinds, func(k *Kind) bool { return grantOf(k).Allows(namespace) })
}
