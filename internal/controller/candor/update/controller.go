// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package update finds images that remove vulnerabilities, and records them in ImageUpdates.
package update

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/controller/candor/origins"
	"github.com/candor-dev/candor/internal/controller/candor/reports"
	"github.com/candor-dev/candor/internal/controller/candor/secrets"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/sizedcache"
)

// +kubebuilder:rbac:groups=candor.dev,resources=imageupdates/status,verbs=update

// obsoleteRetention is how long an obsolete ImageUpdate is kept, so that a rollback needs no new scan or notification.
const obsoleteRetention = 24 * time.Hour

// Reconciler writes the status of ImageUpdates, except for the pull request and the notifications.
type Reconciler struct {
	// Client must read its own writes. Otherwise, the limits on scans could be exceeded.
	Client   client.Client
	Cluster  *reports.Cluster
	Registry *registry.Client
	Origins  *origins.Reader
	Charts   Charts
	Secrets  *secrets.Secrets
	Exploits *exploits.Store
	Recorder events.EventRecorder
	Clock    clock.PassiveClock
	Metrics  *Metrics
	// ClusterNamespace holds the Secrets and scan Jobs of ClusterSignalPolicies. It can be empty.
	ClusterNamespace string

	slots   scanSlots
	retries retries
	results *sizedcache.Cache[resultKey, scanResult]
	// images maps namespaces to the []reportedImage in their reports.
	images *lru.LRUExpireCache
	// origins maps originKeys to values for status.origin, and releaseKeys to the releaseStates that were recently confirmed.
	origins *lru.LRUExpireCache
	// unread has the ImageUpdates whose search for a chart could not read Git.
	unread *sizedcache.Cache[types.UID, struct{}]
}

// Sync implements lifecycle.Syncer.
func (r *Reconciler) Sync(ctx context.Context, u *candorv1alpha1.ImageUpdate) (lifecycle.SyncResult, error) {
	settings, err := cache.GetFixes(ctx, r.Client, u.Namespace, r.ClusterNamespace)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	if settings == nil || len(u.Spec.Containers) == 0 {
		return r.retire(ctx, u)
	}
	if r.Cluster.IsStarting(imageupdate.Provider) || !r.Exploits.Get().ReadAttempted {
		return lifecycle.SyncResult{}, lifecycle.ErrPending
	}
	r.updateOrigin(ctx, u)
	if settings.Namespace == "" {
		return conclude(u, notReady(candorv1alpha1.ReasonScanForbidden,
			"There is no namespace for the scans of a ClusterSignalPolicy. Set the manager's --cluster-resource-namespace flag.")), nil
	}
	if !isScanRunning(u) {
		if err := r.searchChart(ctx, u, settings); err != nil {
			return lifecycle.SyncResult{}, err
		}
	}
	if isSetByChart(u) {
		return r.syncChart(ctx, u, settings)
	}
	if !imageupdate.IsVersioned(u.Spec.Image.Tag) {
		if isPinned, err := r.isPinned(ctx, u); err != nil {
			return lifecycle.SyncResult{}, err
		} else if !isPinned {
			return r.skipUnversioned(ctx, u, settings)
		}
	}
	if !isScanRunning(u) {
		if err := r.searchRegistry(ctx, u, settings); err != nil {
			return lifecycle.SyncResult{}, err
		}
	}
	result, isComplete, err := r.syncScan(ctx, u, settings)
	if err != nil {
		return result, err
	}
	if isComplete {
		previous := u.Status.Proposal
		u.Status.Proposal = imageupdate.Choose(&u.Status)
		if result = describeVerdicts(u, result.PollAfter); result.Status == metav1.ConditionFalse && previous != nil && previous.RunningIn != "" {
			u.Status.Proposal = previous
		}
	}
	if result.Status == metav1.ConditionFalse && (u.Status.Proposal == nil || u.Status.Proposal.RunningIn != "") {
		if err := r.proposeRunningImage(ctx, u, settings.Scope); err != nil {
			return result, err
		}
	}
	if !isScanRunning(u) {
		result.PollAfter = lifecycle.Earliest(result.PollAfter, lifecycle.UntilTime(u.Status.RegistryCheck.NextTime.Time, r.Clock.Now()))
	}
	return conclude(u, result), nil
}

// conclude sets status.state to match the result.
func conclude(u *candorv1alpha1.ImageUpdate, result lifecycle.SyncResult) lifecycle.SyncResult {
	switch {
	case u.Status.PullRequest != nil && u.Status.PullRequest.State == candorv1alpha1.PullRequestOpen:
		u.Status.State = candorv1alpha1.UpdatePullRequestOpen
	case u.Status.Proposal != nil:
		u.Status.State = candorv1alpha1.UpdateProposed
	case result.Reason == candorv1alpha1.ReasonObsolete:
		u.Status.State = candorv1alpha1.UpdateObsolete
	case result.Reason == candorv1alpha1.ReasonScanning:
		u.Status.State = candorv1alpha1.UpdateScanning
	case result.Reason == candorv1alpha1.ReasonNoBetterImage:
		u.Status.State = candorv1alpha1.UpdateNoBetterImage
	default:
		u.Status.State = candorv1alpha1.UpdateUnknown
	}
	result.Silent = result.Reason == candorv1alpha1.ReasonScanning || result.Reason == candorv1alpha1.ReasonObsolete
	return result
}

// skipUnversioned handles an image that can have no candidates. Its digest may have run under a version tag before. It records the search
// for a chart, which would otherwise remain due.
func (r *Reconciler) skipUnversioned(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (lifecycle.SyncResult, error) {
	err := r.withdraw(ctx, u)
	now := r.Clock.Now()
	next := now.Add(searchInterval)
	switch _, isUnread := r.unread.Get(u.UID); {
	case !isChartSearchDue(u, settings, now):
		next = u.Status.RegistryCheck.NextTime.Time
	case isUnread:
		next = now.Add(gitRecheck)
	}
	r.unread.Remove(u.UID)
	u.Status.Candidates, u.Status.RegistryCheck = nil, newChartCheck(searchInputs(u, settings), noRelease, next)
	result := notReady(candorv1alpha1.ReasonTagNotVersioned, describeUnversioned(u.Spec.Image))
	result.PollAfter = lifecycle.UntilTime(u.Status.RegistryCheck.NextTime.Time, now) // pinning the running digest does not change the ImageUpdate
	return conclude(u, result), err
}

// retire withdraws the proposal, and deletes u once it has been obsolete for a while and its pull request is closed.
func (r *Reconciler) retire(ctx context.Context, u *candorv1alpha1.ImageUpdate) (lifecycle.SyncResult, error) {
	if err := r.withdraw(ctx, u); err != nil {
		return lifecycle.SyncResult{}, err
	}
	result := notReady(candorv1alpha1.ReasonObsolete, "The image has no open Findings, or fixes are disabled.")
	ready, now := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionReady), r.Clock.Now()
	if ready == nil || ready.Reason != candorv1alpha1.ReasonObsolete {
		lifecycle.RemoveCondition(u, candorv1alpha1.ConditionReady) // the retention starts at the condition's transition
		result.PollAfter = obsoleteRetention
		return conclude(u, result), nil
	}
	expiration := ready.LastTransitionTime.Add(obsoleteRetention)
	if expiration.After(now) {
		result.PollAfter = expiration.Sub(now)
	} else if !u.Status.PullRequest.IsOpen() {
		err := r.Client.Delete(ctx, u, client.Preconditions{UID: &u.UID, ResourceVersion: &u.ResourceVersion})
		return lifecycle.SyncResult{Gone: true}, client.IgnoreNotFound(err)
	}
	return conclude(u, result), nil
}

// withdraw removes the proposal and cancels a running scan.
func (r *Reconciler) withdraw(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	u.Status.Proposal = nil
	return r.cancelScan(ctx, u)
}

// cancelScan ends a running scan and deletes its Jobs, if that is allowed.
func (r *Reconciler) cancelScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	if isScanRunning(u) {
		u.Status.Scan.EndTime, u.Status.Scan.InputsHash = metav1.NewTime(r.Clock.Now()), ""
	}
	if err := r.deleteJobs(ctx, u); !isRefused(err) { // the garbage collector deletes the Jobs with their owner
		return err
	}
	return nil
}

func notReady(reason, message string) lifecycle.SyncResult {
	return lifecycle.SyncResult{Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

func describeUnversioned(image candorv1alpha1.Artifact) string {
	const remedy = "Deploy the image with a version tag such as 1.2.3, optionally followed by a digest."
	if image.Tag == "" {
		return "The image is referenced only by its digest, so Candor cannot tell which images are newer. " + remedy
	}
	return fmt.Sprintf("The tag %q is not a version, so Candor cannot tell which images are newer. %s", image.Tag, remedy)
}

// describeVerdicts returns the result for an ImageUpdate whose candidates all have verdicts.
func describeVerdicts(u *candorv1alpha1.ImageUpdate, pollAfter time.Duration) lifecycle.SyncResult {
	result := lifecycle.SyncResult{Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonNoBetterImage, PollAfter: pollAfter}
	var messages []string
	for _, c := range u.Status.Candidates {
		messages = append(messages, c.Message)
	}
	verdicts := strings.Join(slices.Compact(messages), " ")
	switch search := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionRegistryAvailable); {
	case u.Status.Proposal != nil:
		result.Reason, result.Message = candorv1alpha1.ReasonProposed, imageupdate.Describe(u)
	case search != nil && search.Status != metav1.ConditionTrue:
		result.Status, result.Reason, result.Message = metav1.ConditionFalse, search.Reason, search.Message
	case slices.ContainsFunc(u.Status.Candidates, imageupdate.HasFailedScan):
		result.Status, result.Reason = metav1.ConditionFalse, candorv1alpha1.ReasonScanIncomplete
		result.Message = verdicts + " " + imageupdate.ExplainFailedScan(u.Status.Candidates)
	case hasVerdict(u, candorv1alpha1.VerdictUnknown):
		result.Status, result.Reason = metav1.ConditionFalse, candorv1alpha1.ReasonScanIncomplete
		result.Message = verdicts + " Compare the images yourself, or wait for a newer tag."
	case search != nil:
		result.Message = strings.TrimSpace(verdicts + " " + search.Message)
	}
	return result
}

// SetupWithManager registers the imageupdate controller.
func (r *Reconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	r.images = lru.NewLRUExpireCacheWithClock(maxCachedNamespaces, r.Clock)
	r.results = sizedcache.New[resultKey, scanResult](maxResultBytes)
	r.origins = lru.NewLRUExpireCacheWithClock(maxCachedOrigins, r.Clock)
	r.unread = sizedcache.New[types.UID, struct{}](maxCachedOrigins)
	r.retries = newRetries()
	updatesIn := func(ctx context.Context, o client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ImageUpdateList{}, client.InNamespace(o.GetNamespace()))
	}
	updatesOf := func(ctx context.Context, namespace client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ImageUpdateList{}, client.InNamespace(namespace.GetName()))
	}
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	err := errors.Join(
		mgr.GetCache().IndexField(context.Background(), &candorv1alpha1.ImageUpdate{}, indexScanning, scanningKeys),
		ctrl.NewControllerManagedBy(mgr).Named("imageupdate").WithOptions(options).
			For(&candorv1alpha1.ImageUpdate{}).
			Watches(&candorv1alpha1.SignalPolicy{}, handler.EnqueueRequestsFromMapFunc(updatesIn), specChanged).
			Watches(&candorv1alpha1.ClusterSignalPolicy{}, handler.EnqueueRequestsFromMapFunc(updatesIn), specChanged).
			Watches(cache.NamespaceType(), handler.EnqueueRequestsFromMapFunc(updatesOf), builder.WithPredicates(cache.NamespaceRelabeled)).
			Watches(&candorv1alpha1.ImageUpdate{}, handler.EnqueueRequestsFromMapFunc(r.chartsNextTo), builder.WithPredicates(affectsRelease)).
			WatchesRawSource(source.Func(r.watchScanReports)).
			Complete(reconcile.AsReconciler(r.Client, &lifecycle.Reconciler[*candorv1alpha1.ImageUpdate]{
				Client: r.Client, Recorder: r.Recorder, Syncer: r, Condition: candorv1alpha1.ConditionReady, Now: r.Clock.Now,
			})))
	if err != nil {
		return fmt.Errorf("setting up the imageupdate controller: %w", err)
	}
	return nil
}
