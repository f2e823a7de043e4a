// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// isSetByChart reports whether u's candidates are versions of a chart instead of tags.
func isSetByChart(u *candorv1alpha1.ImageUpdate) bool {
	if _, release, _ := parseCheck(u.Status.RegistryCheck); release == noRelease {
		return false
	}
	return u.Status.RegistryCheck != nil && meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionChartAvailable) != nil &&
		meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionRegistryAvailable) == nil
}

// syncChart is Sync for an image that a chart sets. Each ImageUpdate of a release reaches the same verdicts, from shared renderings and scans.
func (r *Reconciler) syncChart(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (lifecycle.SyncResult, error) {
	result, isComplete, err := r.syncScan(ctx, u, settings)
	if err != nil {
		return result, err
	}
	if isComplete {
		others, err := r.listRelease(ctx, u)
		if err != nil {
			return result, err
		}
		u.Status.Proposal = imageupdate.ChooseChart(u, others)
		result = describeChartVerdicts(u, result.PollAfter)
	}
	if !isScanRunning(u) {
		result.PollAfter = lifecycle.Earliest(result.PollAfter, lifecycle.UntilTime(u.Status.RegistryCheck.NextTime.Time, r.Clock.Now()))
		if _, release, _ := parseCheck(u.Status.RegistryCheck); release.declared != "" {
			result.PollAfter = lifecycle.Earliest(result.PollAfter, releaseRecheck)
		}
	}
	result = conclude(u, result)
	if imageupdate.PullRequestURL(u) != "" && u.Status.Proposal != nil {
		u.Status.State = candorv1alpha1.UpdatePullRequestOpen
	}
	return result, nil
}

// describeChartVerdicts returns the result for an ImageUpdate whose chart versions all have verdicts.
func describeChartVerdicts(u *candorv1alpha1.ImageUpdate, pollAfter time.Duration) lifecycle.SyncResult {
	var messages []string
	for _, c := range u.Status.Candidates {
		messages = append(messages, c.Message)
	}
	verdicts, search := strings.Join(slices.Compact(messages), " "), meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionChartAvailable)
	var result lifecycle.SyncResult
	switch {
	case u.Status.Proposal != nil:
		result = lifecycle.SyncResult{Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonProposed, Message: imageupdate.Describe(u)}
	case search.Status != metav1.ConditionTrue:
		result = notReady(search.Reason, search.Message)
	case slices.ContainsFunc(u.Status.Candidates, imageupdate.HasFailedScan):
		result = notReady(candorv1alpha1.ReasonScanIncomplete, verdicts+" "+imageupdate.ExplainFailedScan(u.Status.Candidates))
	case hasVerdict(u, candorv1alpha1.VerdictUnknown):
		result = notReady(candorv1alpha1.ReasonScanIncomplete, verdicts+" Compare the images yourself, or wait for a newer version.")
	default:
		if hasVerdict(u, candorv1alpha1.VerdictBetter) {
			verdicts = "The best version for the release does not change this image."
		}
		result = lifecycle.SyncResult{
			Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonNoBetterImage, Message: strings.TrimSpace(verdicts + " " + search.Message),
		}
	}
	if u.Status.Proposal == nil && !strings.Contains(result.Message, candorv1alpha1.AnnotationRetry) {
		result.Message += " To check again now, set the " + candorv1alpha1.AnnotationRetry + " annotation to a new value."
	}
	result.PollAfter = pollAfter
	return result
}

// listCharts returns the ImageUpdates in a namespace whose candidates are versions of a chart. The caller must not modify them.
func (r *Reconciler) listCharts(ctx context.Context, namespace string, options ...client.ListOption) ([]*candorv1alpha1.ImageUpdate, error) {
	var list candorv1alpha1.ImageUpdateList
	if err := r.Client.List(ctx, &list, append(options, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)...); err != nil {
		return nil, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	var updates []*candorv1alpha1.ImageUpdate
	for i := range list.Items {
		if imageupdate.ReleaseOf(&list.Items[i]) != nil {
			updates = append(updates, &list.Items[i])
		}
	}
	slices.SortFunc(updates, func(a, b *candorv1alpha1.ImageUpdate) int { return strings.Compare(a.Name, b.Name) })
	return updates, nil
}

// listRelease returns the other ImageUpdates that update the same release from the same version.
func (r *Reconciler) listRelease(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]*candorv1alpha1.ImageUpdate, error) {
	own := imageupdate.ReleaseOf(u)
	if own == nil {
		return nil, nil
	}
	updates, err := r.listCharts(ctx, u.Namespace)
	return slices.DeleteFunc(updates, func(other *candorv1alpha1.ImageUpdate) bool {
		chart := imageupdate.ReleaseOf(other)
		return other.Name == u.Name || chart.Release != own.Release || chart.CurrentVersion != own.CurrentVersion
	}), err
}

// getUpdateFor returns the ImageUpdate for an image of u's release. It has no containers if the image has no open Findings.
func (r *Reconciler) getUpdateFor(ctx context.Context, u *candorv1alpha1.ImageUpdate, image candorv1alpha1.Artifact) (*candorv1alpha1.ImageUpdate, error) {
	if image == u.Spec.Image {
		return u, nil
	}
	other := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: u.Namespace, Name: imageupdate.Name(image)}}
	return other, client.IgnoreNotFound(r.Client.Get(ctx, client.ObjectKeyFromObject(other), other))
}

// listReplaced returns the ImageUpdates for the other images that u's candidates replace, if they have open Findings.
func (r *Reconciler) listReplaced(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]*candorv1alpha1.ImageUpdate, error) {
	var updates []*candorv1alpha1.ImageUpdate
	seen := sets.New(u.Spec.Image)
	for _, c := range u.Status.Candidates {
		if c.Chart == nil {
			continue
		}
		for _, change := range c.Chart.Images {
			if seen.Has(change.From) {
				continue
			}
			seen.Insert(change.From)
			other, err := r.getUpdateFor(ctx, u, change.From)
			if err != nil {
				return nil, err
			}
			if len(other.Spec.Containers) > 0 {
				updates = append(updates, other)
			}
		}
	}
	return updates, nil
}

// trackEntries records the Findings about the release's other images in the candidates, which outdates their verdicts if they have changed.
func (r *Reconciler) trackEntries(ctx context.Context, u *candorv1alpha1.ImageUpdate) (hasChanged bool, err error) {
	others, err := r.listReplaced(ctx, u)
	if err != nil || imageupdate.ReleaseOf(u) == nil {
		return false, err
	}
	contents := sets.New[string]()
	for _, other := range others {
		contents.Insert(other.Name + " " + other.Spec.EntriesHash)
	}
	hash := imageupdate.Hash(sets.List(contents)...)
	for _, c := range u.Status.Candidates {
		hasChanged, c.Chart.EntriesHash = hasChanged || c.Chart.EntriesHash != hash, hash
	}
	return hasChanged, nil
}

// readNewestReleaseReport is like readNewestRunningReport, but includes the other images that u's candidates replace.
func (r *Reconciler) readNewestReleaseReport(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*findings.Report, error) {
	newest, reportErr := r.readNewestRunningReport(ctx, u)
	others, listErr := r.listReplaced(ctx, u)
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

// judgeChart is judgeCandidate for a chart. Only the vulnerabilities in open Findings count as removed.
func (r *Reconciler) judgeChart(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, reports map[string]*findings.Report,
) (candorv1alpha1.Candidate, error) {
	var comparisons []imageupdate.Comparison
	for i, pair := range imageupdate.Pairs(c) {
		owner, err := r.getUpdateFor(ctx, u, c.Chart.Images[i].From)
		if err != nil {
			return c, err
		}
		baseline, err := r.newBaseline(ctx, owner, r.annotate(reports[pair.Current]))
		if err != nil {
			return c, err
		}
		comparisons = append(comparisons, imageupdate.Comparison{Baseline: baseline, Report: r.annotate(reports[pair.Candidate])})
	}
	return imageupdate.JudgeChart(c, comparisons), nil
}

// chartsNextTo returns the ImageUpdates that may have o's image in their release.
func (r *Reconciler) chartsNextTo(ctx context.Context, o client.Object) []reconcile.Request {
	updates, _ := r.listCharts(ctx, o.GetNamespace(), client.DisableReadYourWritesConsistency) // reading the cache does not fail
	var requests []reconcile.Request
	for _, u := range updates {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(u)})
	}
	return requests
}

// affectsRelease accepts a change to an ImageUpdate's Findings, or to the state of its pull request.
var affectsRelease = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList },
	UpdateFunc: func(e event.UpdateEvent) bool {
		summary := func(o client.Object) []any {
			u := o.(*candorv1alpha1.ImageUpdate)
			if pr := u.Status.PullRequest; pr != nil {
				return []any{u.Generation, pr.State, pr.DeclinedTags}
			}
			return []any{u.Generation}
		}
		return !equality.Semantic.DeepEqual(summary(e.ObjectOld), summary(e.ObjectNew))
	},
}
