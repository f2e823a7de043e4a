// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/migrate"
)

// waitForReports reports whether id's reports are incomplete. If the delay is zero, a watch enqueues id again.
func (r *Reconciler) waitForReports(ctx context.Context, id findings.Identity) (delay time.Duration, isWaiting bool, err error) {
	if id.Provider == findings.ProviderWebhook {
		return 0, false, nil
	}
	reportType, isKnown := r.Cluster.ReportTypes.ByProvider(id.Provider)
	if !isKnown || r.needsUnlistedReports(ctx, reportType, id) {
		return 0, true, nil
	}
	delay, err = r.waitForScan(ctx, reportType, id)
	return delay, delay > 0, err
}

// needsUnlistedReports reports whether a policy selects id, and id's reports are about to be listed. This is true for every Finding at
// startup, so it reads only the policies. If they cannot be read, readInput returns the error.
func (r *Reconciler) needsUnlistedReports(ctx context.Context, reportType findings.ReportType, id findings.Identity) bool {
	state, _ := r.Cluster.State(id.Provider)
	mayTakeLong := state.Err != nil || reportType.Fetch != nil // Findings must be migrated in the meantime
	if mayTakeLong || !r.Cluster.IsStarting(id.Provider) {
		return false
	}
	policies, err := listPolicies(ctx, r.Client, id)
	_, isSelected := policy.FilterFor(policies, id.Provider)
	return err == nil && isSelected && !r.isInWrongNamespace(reportType, id)
}

// isInWrongNamespace reports whether id is about a cluster-scoped resource, but is not in the namespace for such Findings.
func (r *Reconciler) isInWrongNamespace(reportType findings.ReportType, id findings.Identity) bool {
	return reportType.IsClusterScoped() && id.Namespace != r.Cluster.ClusterNamespace
}

// readInput reads the caches. The boolean is false if the reports or the exploit data are still being loaded. A watch then enqueues id
// again.
func (r *Reconciler) readInput(ctx context.Context, id findings.Identity, current *candorv1alpha1.Finding) (decide.Input, bool, error) {
	in, err := readSettings(ctx, r.Client, id, r.Retention, r.Clock.Now())
	if apierrors.IsNotFound(err) && current == nil { // the Namespace was deleted, or its watch event enqueues id again
		return in, false, nil
	}
	if err != nil {
		return in, false, err
	}
	if id.Provider == findings.ProviderWebhook {
		in.Signal = signalOf(in, current)
		return in, true, nil
	}
	in.Type, _ = r.Cluster.ReportTypes.ByProvider(id.Provider)
	in.Exploits, in.Grace, in.NewsWindow = r.Exploits.Get(), r.Grace, r.NewsWindow
	if since, isUnproven := r.unprovenSince.Load(id); isUnproven {
		in.UnprovenFor = in.Now.Sub(since.(time.Time))
	}
	in.Filter, in.IsGoverned = policy.FilterFor(in.Policies, id.Provider)
	in.Filter.IgnoreUnfixed = in.Filter.IgnoreUnfixed && in.Type.Class == findings.ClassVulnerability
	if r.isInWrongNamespace(in.Type, id) {
		in.IsGoverned = false
	}
	if !in.IsGoverned {
		return in, true, nil
	}
	if r.Cluster.IsStarting(id.Provider) || isWaitingForCatalog(in, current) {
		return in, false, nil
	}
	in.View, err = r.readView(ctx, in.Type, id, current)
	if err != nil {
		return in, false, err
	}
	r.enqueueRelated(ctx, id, in.View)
	_, in.IsMoving = r.moving.LoadAndDelete(id) // A later deletion could lose the next Pod's change.
	if current != nil && in.Gap == nil && in.Report != nil {
		remembered, _ := r.origins.Load(id)
		origins, _ := remembered.([]reader.Origin)
		in.Gap = in.CheckOrigins(in.Type, append([]reader.Origin{current.Spec.MissingReport}, origins...))
	}
	return in, true, nil
}

// readSettings returns an Input with the policies and the Suppressions for id.
func readSettings(ctx context.Context, cached client.Reader, id findings.Identity, retention time.Duration, now time.Time) (decide.Input, error) {
	policies, err := listPolicies(ctx, cached, id)
	if err != nil {
		return decide.Input{}, fmt.Errorf("reading the policies for %s: %w", id, err)
	}
	rules, err := cache.ListRules(ctx, cached, id.Namespace)
	return decide.Input{
		ID: id, Policies: policies, Rules: rules, Now: now, HistoryRetention: history.RetentionFor(retention), MigrateHistory: migrate.History,
	}, err
}

// listPolicies returns the policies that govern id. It does not wait for the manager's own writes, because they change only the status of a
// policy, which this controller does not read.
func listPolicies(ctx context.Context, cached client.Reader, id findings.Identity) ([]candorv1alpha1.SignalPolicy, error) {
	return cache.ListPolicies(ctx, cached, id, client.DisableReadYourWritesConsistency)
}

// isWaitingForCatalog reports whether the Finding may have entries that are selected only because they are exploited. Without the KEV
// catalog, it would lose them, and its fingerprint would change.
func isWaitingForCatalog(in decide.Input, current *candorv1alpha1.Finding) bool {
	if in.Exploits.ReadAttempted || current == nil || current.Spec.Evidence == nil || !in.Type.CanContainCVEs() {
		return false
	}
	return in.Filter.MinExploitedRank != findings.Unknown || current.Spec.Evidence.BySeverity.Unknown > 0
}

// signalOf returns what is known between two signals. f can be nil.
func signalOf(in decide.Input, f *candorv1alpha1.Finding) *decide.Signal {
	signal := &decide.Signal{LastTime: signalTime(f, in.Now)}
	if f != nil && signal.LastTime.IsZero() {
		signal.LastTime = f.CreationTimestamp.Time
	}
	for i := range in.Policies {
		if p := &in.Policies[i]; !policy.IsCluster(p) && p.Name == in.ID.Policy() && policy.Receives(p) {
			signal.Policy = p
		}
	}
	return signal
}

// remember keeps what the next Input needs from a result: whether the container is moving, since when the result is unproven, and which
// reports the Finding's entries come from.
func (r *Reconciler) remember(in decide.Input, result decide.Result) {
	if result.IsMoving {
		r.moving.Store(in.ID, true)
	}
	if result.IsUnproven {
		r.unprovenSince.LoadOrStore(in.ID, in.Now)
	} else {
		r.unprovenSince.Delete(in.ID)
	}
	if !in.Type.IsCombined || in.Type.Scan != nil { // a scan names the checks that pass
		return
	}
	origins := sets.New(in.Origins(func(e findings.Entry) bool {
		return in.Filter.Matches(e) || in.Filter.Matches(in.Exploits.Annotated([]findings.Entry{e}, nil)[0])
	})...)
	if previous, isKnown := r.origins.LoadAndDelete(in.ID); isKnown && result.IsUnproven {
		origins.Insert(previous.([]reader.Origin)...)
	}
	if len(origins) > 0 {
		r.origins.Store(in.ID, slices.SortedFunc(maps.Keys(origins), func(a, b reader.Origin) int { return cmp.Compare(a.Name, b.Name) }))
	}
}
