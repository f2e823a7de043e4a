// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/inspect/ui"
)

// source implements ui.Source with the user's permissions.
type source struct {
	context string
	client  resourceReader
	clock   clock.PassiveClock
	// namespace is empty for all namespaces, and can list several with commas. If the user cannot list the Findings there, fallback is used
	// unless it is empty.
	namespace, fallback string
	// selector, if set, limits the Findings.
	selector labels.Selector
	// isOneOfSeveral is true if the command reads other clusters too.
	isOneOfSeveral bool
}

// scope returns the namespaces that the user has selected.
func (s *source) scope() load.Grant {
	if s.namespace == "" {
		return load.Grant{IsEverywhere: true}
	}

	names := strings.Fields(strings.ReplaceAll(s.namespace, ",", " "))
	if len(names) == 0 { // an empty scope would look like a clean result, whereas an unknown name gets a warning
		names = []string{s.namespace}
	}
	return load.Grant{Namespaces: sets.List(sets.New(names...))}
}

func (s *source) newLister() *lister {
	return &lister{client: s.client, scope: s.scope(), selector: s.selector}
}

// Context implements ui.Source.
func (s *source) Context() string { return s.context }

// Read implements ui.Source.
func (s *source) Read(ctx context.Context, progress func(int)) (*load.Snapshot, error) {
	l := s.newLister()
	l.progress = progress
	snapshot, err := l.read(ctx, s.clock, ui.Topics...)
	if err == nil && s.fallback != "" && apierrors.IsForbidden(snapshot.Listings[load.Findings].Err) {
		l.scope = load.Grant{Namespaces: []string{s.fallback}}
		return l.read(ctx, s.clock, ui.Topics...)
	}
	return snapshot, err
}

// ReadReports implements ui.Source.
func (s *source) ReadReports(ctx context.Context, snapshot *load.Snapshot, search *triage.Search) []string {
	l := &lister{client: s.client, scope: load.Grant{IsEverywhere: !snapshot.IsLimited, Namespaces: snapshot.Namespaces}}
	gaps := s.readAllReports(ctx, l, search)
	if s.selectsAllFindings() {
		return gaps
	}

	aliases, aliasGaps := s.readAliases(ctx)
	search.OtherAliases = aliases
	return append(gaps, aliasGaps...)
}

// readAllReports adds the workloads and the reports of all scanners to a Search, and describes those that are missing.
func (s *source) readAllReports(ctx context.Context, l *lister, search *triage.Search) []string {
	return append(s.fetchReports(ctx, l.scope, search, nil), l.reader().ReadReports(ctx, search)...)
}

// listValid returns the resources of a kind that can be decoded.
func listValid[T any](ctx context.Context, s *source, k *load.Kind) ([]T, error) {
	var values []T
	listing := s.newLister().List(ctx, k, func(i load.Item) {
		if value, isValid := i.Value.(*T); isValid {
			values = append(values, *value)
		}
	})
	return values, listing.Err
}

// readUpdates ignores errors, because older clusters lack the kind, and no command depends on it.
func (s *source) readUpdates(ctx context.Context, now time.Time) nextstep.Index {
	updates, _ := listValid[candorv1alpha1.ImageUpdate](ctx, s, load.Updates)
	return nextstep.NewIndex(updates, now)
}

// readWitnesses returns the ImageUpdates of all namespaces if one of updates has learned of a failure elsewhere, and the user may list them.
// Otherwise, it returns updates.
func (s *source) readWitnesses(ctx context.Context, updates []candorv1alpha1.ImageUpdate) []candorv1alpha1.ImageUpdate {
	if s.namespace == "" || !slices.ContainsFunc(updates, func(u candorv1alpha1.ImageUpdate) bool { return rollout.NeedsWitness(&u) }) {
		return updates
	}

	all, err := listValid[candorv1alpha1.ImageUpdate](ctx, &source{client: s.client}, load.Updates)
	if err != nil {
		return updates
	}
	return all
}

// readPlanner reads the resources that upgrade plans depend on. It requires the permission to list SignalPolicies and Suppressions, and
// returns warnings about the other resources that it cannot read.
func (s *source) readPlanner(ctx context.Context) (*triage.Planner, []string, error) {
	l := s.newLister()
	l.omitsEnded = true
	snapshot, err := l.read(ctx, s.clock, load.TopicFindings, load.TopicExceptions) // the Findings name the scanners of unreadable policies
	if err == nil {
		err = checkRequired(snapshot, load.Policies, load.Suppressions)
	}
	if err != nil {
		return nil, nil, err
	}
	planner := snapshot.NewPlanner()
	warnings := s.readAllReports(ctx, l, planner.Search)
	return planner, append(warnings, load.SelectGaps(snapshot.Gaps, load.TopicPolicies, load.TopicExceptions)...), cmp.Or(l.workloadErr, ctx.Err())
}
