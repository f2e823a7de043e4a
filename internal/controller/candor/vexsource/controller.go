// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package vexsource reads the documents of VEXSources, and writes their status.
//
// The statements are stored in the status, where the plugin can also read them. A copy in memory would be lost in a restart during an
// outage of the source, and every suppression would end. The price is a size limit that excludes whole VEX repositories.
//
// A ConfigMap is read by name, with a Role that the administrator creates, so the manager needs no access to other ConfigMaps.
package vexsource

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// +kubebuilder:rbac:groups=candor.dev,resources=vexsources/status,verbs=update

const (
	// vexGracePeriod is how long the last valid document applies. After that, its statements may have been revoked unnoticed.
	vexGracePeriod = 30 * 24 * time.Hour
	// maxVEXReadings is the maximum number of cached documents.
	maxVEXReadings = 1024
)

// Reconciler reads each VEXSource's document, stores the statements in the status, and counts those that match. The report
// controller applies the stored statements, so neither a restart nor a broken document changes any Findings.
type Reconciler struct {
	Client client.Client
	// APIReader reads ConfigMaps, which are not cached.
	APIReader client.Reader
	HTTP      *http.Client
	Cluster   *reportstore.Cluster
	Exploits  *exploits.Store
	Clock     clock.PassiveClock

	// readings holds the latest vexReading by UID, so that counting does not cause a download.
	readings *lru.LRUExpireCache
}

// Sync implements lifecycle.Syncer.
func (r *Reconciler) Sync(ctx context.Context, s *candorv1alpha1.VEXSource) (lifecycle.SyncResult, error) {
	cached, _ := r.readings.Get(s.UID)
	reading, isCached := cached.(vexReading)
	if !isCached || reading.generation != s.Generation || !r.Clock.Now().Before(reading.nextRead) {
		reading = r.readDocument(ctx, s)
		r.readings.Add(s.UID, reading, vexDownloadInterval)
	}
	now, status := r.Clock.Now(), &s.Status
	if document := reading.document; document != nil {
		if status.Counts == nil || !equality.Semantic.DeepEqual(status.Statements, document.Statements) {
			status.Counts = &candorv1alpha1.VEXCounts{}
		}
		// The status update decodes the response into s, which must not overwrite the cached document.
		status.Statements = (&candorv1alpha1.VEXSourceStatus{Statements: document.Statements}).DeepCopy().Statements
		status.Author, status.Counts.Unsupported, status.ExpirationTime = document.Author, int32(document.Unsupported), nil
	} else if status.Counts != nil && status.ExpirationTime == nil {
		status.ExpirationTime = new(metav1.NewTime(now.Add(vexGracePeriod)).Rfc3339Copy())
	}
	if status.Counts != nil {
		if err := r.updateCounts(ctx, s, now); err != nil {
			return lifecycle.SyncResult{}, err
		}
	}
	result := describeVEXSource(status, reading, now)
	// Events about cluster-scoped resources are stored in the default namespace, whose users must not learn about other namespaces.
	result.PollAfter, result.Silent = lifecycle.UntilTime(reading.nextRead, now), true
	return result, nil
}

func describeVEXSource(status *candorv1alpha1.VEXSourceStatus, reading vexReading, now time.Time) lifecycle.SyncResult {
	if reading.document == nil {
		effect := "No document applies."
		if t := status.ExpirationTime; t != nil && t.After(now) {
			effect = fmt.Sprintf("The last valid document applies%s.", suppression.FormatUntil(t.Time))
		}
		// The cause comes last, because it can end with a command.
		return lifecycle.SyncResult{Status: metav1.ConditionFalse, Reason: reading.reason, Message: effect + " " + reading.message}
	}
	counts := status.Counts
	result := lifecycle.SyncResult{
		Reason:  candorv1alpha1.ReasonActive,
		Message: fmt.Sprintf("Statements: %d matched, %d unmatched, %d unsupported.", counts.Matched, counts.Unmatched, counts.Unsupported),
	}
	if counts.Matched == 0 {
		result.Reason = candorv1alpha1.ReasonNoMatch
	}
	if counts.Matched == 0 && counts.Unmatched > 0 {
		result.Message += " Compare spec.imageRepositories and status.statements with spec.evidence in the Findings."
	}
	if counts.Unsupported > 0 {
		result.Message += fmt.Sprintf(" The first unsupported one is %s.", reading.document.FirstUnsupported)
	}
	return result
}

// updateCounts applies the statements in s to the reports again, because a Finding names only the source.
func (r *Reconciler) updateCounts(ctx context.Context, s *candorv1alpha1.VEXSource, now time.Time) error {
	rule := suppression.RuleOf(s, 0)
	findings, err := cache.ListSuppressedFindings(ctx, r.Client, rule)
	if err != nil {
		return err
	}
	rules, err := r.listSources(ctx, s)
	if err != nil {
		return err
	}
	matched, minimum := sets.New[*candorv1alpha1.VEXStatement](), int32(0)
	s.Status.Findings = 0
	for _, f := range findings {
		if !verify.IsOpen(cmp.Or(f.Spec.Observed, candorv1alpha1.OutcomeStillPresent)) {
			continue
		}
		s.Status.Findings++
		entries, isReported, err := r.readEntries(ctx, f)
		if err != nil {
			return err
		}
		if !isReported { // a rescan or a restart must not change the counts
			minimum = s.Status.Counts.Matched
		}
		for _, m := range suppression.MatchEntries(rules, f, entries, now) {
			if m.Rule.Source == s {
				matched.Insert(m.Statement)
			}
		}
	}
	s.Status.Counts.Matched = max(int32(matched.Len()), minimum)
	s.Status.Counts.Unmatched = max(0, int32(len(s.Status.Statements))-s.Status.Counts.Matched)
	return nil
}

// listSources returns the rules of all VEXSources, which can dispute each other. s replaces its cached version, which has the previous
// statements.
func (r *Reconciler) listSources(ctx context.Context, s *candorv1alpha1.VEXSource) (suppression.Rules, error) {
	var cached candorv1alpha1.VEXSourceList
	if err := r.Client.List(ctx, &cached, client.UnsafeDisableDeepCopy); err != nil {
		return suppression.Rules{}, fmt.Errorf("listing VEXSources: %w", err)
	}

	list := []suppression.Rule{suppression.RuleOf(s, 0)}
	for i := range cached.Items {
		if other := &cached.Items[i]; other.Name != s.Name {
			list = append(list, suppression.RuleOf(other, 0))
		}
	}
	return suppression.RulesOf(list...), nil
}

// readEntries returns the selected entries in the reports for f. The boolean is false if there is no report.
func (r *Reconciler) readEntries(ctx context.Context, f *candorv1alpha1.Finding) ([]findings.Entry, bool, error) {
	reportType, isKnown := r.Cluster.ReportTypes.ByProvider(f.Spec.Source.Provider)
	if !isKnown {
		return nil, false, nil
	}
	view, err := reader.Reader{Cluster: r.Cluster}.Read(ctx, reportType, findings.IdentityOf(f))
	filter := policy.ParseSelection(f.Spec.Selection)
	if err != nil || view.Report == nil || filter == nil {
		return nil, false, err
	}
	view.Report.Entries = slices.Clone(view.Report.Entries)
	r.Exploits.Get().AnnotateEntries(view.Report.Entries, f.Spec.Evidence)
	return filter.Select(view.Report.Entries).Entries, true, nil
}

// SetupWithManager registers the vexsource controller.
func (r *Reconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	r.readings = lru.NewLRUExpireCacheWithClock(maxVEXReadings, r.Clock)
	named := lifecycle.EnqueueAfter(cache.CountDelay, func(ctx context.Context, o client.Object) []reconcile.Request {
		return cache.RequestsForRules(ctx, r.Client, o.(*candorv1alpha1.Finding), suppression.KindVEXSource)
	})
	b := lifecycle.BuilderFor(mgr, options, "vexsource", &candorv1alpha1.VEXSource{}).
		Watches(&candorv1alpha1.Finding{}, named, builder.WithPredicates(predicate.GenerationChangedPredicate{}))
	return lifecycle.CompleteWithCondition(b, mgr, r.Clock, r, candorv1alpha1.ConditionReady)
}
