// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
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
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/cluster/renderattempts"
	"github.com/candor-dev/candor/internal/findings/pageurl"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/obstacle"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
	"github.com/candor-dev/candor/internal/migrate"
)

// +kubebuilder:rbac:groups=candor.dev,resources=imageupdates,verbs=get;list;watch
// +kubebuilder:rbac:groups=candor.dev,resources=imageupdates/status;operatingpolicies/status,verbs=update

const (
	// defaultCheckTimeout is the maximum duration of all requests and renderings in one check.
	defaultCheckTimeout = 5 * time.Minute
	// storeTimeout is the time that remains for storing the result of a check that has timed out.
	storeTimeout = time.Minute
	// queueRecheck is the interval at which a proposal that is held back, or is next, checks its position, which costs no request.
	queueRecheck = 15 * time.Second
	// maxQueueAge is how long one reading of the queue serves these checks.
	maxQueueAge = 5 * time.Second
)

// Reconciler manages status.pullRequest with its history, status.coupling and the PullRequest condition of ImageUpdates, and the
// OperatingPolicy's status.pullRequestAttempts and status.declinedVersions.
type Reconciler struct {
	// Client must read its own writes.
	Client client.Client
	// APIReader reads from the API server instead of the cache.
	APIReader client.Reader
	Git       *gitaccess.Client
	Recorder  events.EventRecorder
	Clock     clock.PassiveClock
	Metrics   *Metrics
	Watchdog  *lifecycle.Watchdog
	// ClusterNamespace holds the Secrets of ClusterSignalPolicies.
	ClusterNamespace string
	// Process identifies this run of the manager.
	Process string
	// Cluster is the name of the cluster in pull requests. It can be empty.
	Cluster string
	// Page is the address of the shared page that pull requests link to. It can be empty.
	Page pageurl.Base

	// checkTimeout defaults to defaultCheckTimeout.
	checkTimeout time.Duration
	// startTime is when the controller has started.
	startTime time.Time
	// reserving ensures that only one reconciliation at a time checks the limits and reserves a place in Git.
	reserving sync.Mutex
	// mergeTurns has a *sync.Mutex for each repository, which a check holds from its last reading until its merge.
	mergeTurns sync.Map
	// reverting ensures that a failed merge gets only one pull request that goes back.
	reverting sync.Mutex
	// lastQueue is the latest reading of the queue.
	lastQueue atomic.Pointer[pullrequest.SortedQueue]
	// commenting has a *sync.Mutex for each repository, so that ImageUpdates with the same pull request add a comment only once.
	commenting sync.Map
	// polls has the result of pullrequest.NextPoll for the key of each ImageUpdate that has one.
	polls sync.Map
	// unstored has an unstoredCheck for the key of each ImageUpdate whose latest check was not worth a write.
	unstored sync.Map
	// woken has the key of each ImageUpdate that wake has added to requests. If a restart loses one, its regular check follows.
	woken     sync.Map
	requests  requestQueue
	editsOnce sync.Once
	edits     *sizedcache.Cache[string, edit]
}

func (r *Reconciler) timeout() time.Duration { return cmp.Or(r.checkTimeout, defaultCheckTimeout) }

// inputs holds the resources that determine a pull request.
type inputs struct {
	update *candorv1alpha1.ImageUpdate
	// settings is nil unless pull requests are enabled.
	settings *imageupdate.Settings
	// merging is nil unless the settings have fixes.merge.
	merging *merge.Settings
	// operating is empty if there is no OperatingPolicy.
	operating *candorv1alpha1.OperatingPolicy
}

func (r *Reconciler) readInputs(ctx context.Context, reader client.Reader, key client.ObjectKey) (inputs, error) {
	in := inputs{update: &candorv1alpha1.ImageUpdate{}, operating: &candorv1alpha1.OperatingPolicy{}}
	if err := reader.Get(ctx, key, in.update); err != nil {
		return in, err
	}
	migrate.ImageUpdateStatus(&in.update.Status) // the imageupdate controller may not have stored the result yet
	settings, err := cache.GetFixes(ctx, reader, key.Namespace, r.ClusterNamespace)
	if err != nil {
		return in, err
	}
	if settings != nil && settings.Mode == candorv1alpha1.FixModePullRequest {
		in.settings = settings
	}
	if in.settings != nil && in.settings.Merge != nil {
		namespaceLabels, err := cache.GetNamespaceLabels(ctx, reader, key.Namespace)
		if err != nil {
			return in, err
		}
		in.merging = merge.SettingsFor(in.settings, r.Cluster, namespaceLabels)
	}
	operating, err := cache.GetOperatingPolicy(ctx, reader)
	if operating != nil {
		*in.operating = *operating
	}
	return in, err
}

// hash changes whenever the Git server must be checked again. A rescan with the same proposal does not change it.
func (in inputs) hash() string {
	if in.settings == nil {
		return ""
	}
	proposed := string(imageupdate.KindOf(in.update)) // after the first search for candidates, Candor looks for other pull requests
	if p := pullrequest.Proposal(in.update); p != nil {
		proposed = pullrequest.Identify(p) + string(p.Verdict) + p.Urgency.ExploitsHash // an exploit ends the wait for a group
		if imageupdate.IsRolledBack(p) {
			proposed += string(candorv1alpha1.ObjectionRolledBack)
		}
	} else if subject := pullrequest.Subject(in.update); subject != nil && subject.BeyondScope {
		proposed += subject.Version() // it becomes the subject only after a check has stored the pull request that sets it
	}
	u, o := in.update, in.operating.Spec
	if awaited := imageupdate.Awaited(&u.Status); u.Status.Offer() == nil && imageupdate.IsHeldByStaging(awaited) {
		isComparable := awaited.StagingResult.State == candorv1alpha1.StagingMayBeShared
		proposed += fmt.Sprint(candorv1alpha1.ReasonStagingFirst, awaited.Version(), isComparable, pullrequest.Hash(in.settings.After))
	}

	// A version that appears in the cluster, or leaves it, is the sign of a merge or a revert. So can be a deployer's failure.
	proposed += strings.Join(rollout.ListDeployed(u), "")
	if obstacle.IsDeployerFailing(u) {
		proposed += string(candorv1alpha1.FailureDeployer)
	}
	if in.merging != nil {
		proposed += pullrequest.Hash(in.merging)
	}

	return pullrequest.Hash(
		editVersion, proposed, u.Spec.Image, u.Spec.Containers, u.Annotations[candorv1alpha1.AnnotationRetry], in.settings.Rules,
		in.settings.GitOpsRepo, in.settings.Cluster, in.settings.PullRequestBudget, o.Mode, o.AllowedGitHosts, o.PullRequestRateLimit,
	)
}

// hashWithScan also changes with each scan that outdates the description of Candor's pull request, with each outcome to write, and with the
// failure of an automatic merge.
func (c *check) hashWithScan(ctx context.Context) string {
	hash := c.hash()
	if pullrequest.HoldsPlace(&c.record) && pullrequest.HasOutdatedText(c.update, c.record) {
		hash = pullrequest.Hash(hash, pullrequest.ScanHash(imageupdate.FindVersion(c.update, c.record.Tag)))
	}
	if due := c.listDueOutcomes(ctx); len(due) > 0 {
		hash = pullrequest.Hash(hash, due)
	}
	if pullrequest.NeedsRevert(c.facts()) {
		hash = pullrequest.Hash(hash, c.record.AutomaticMerge.URL)
	}
	return hash
}

// Reconcile checks the Git server if the inputs have changed or the next check is due.
func (r *Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	_, isWoken := r.woken.LoadAndDelete(request.NamespacedName)
	pollTime, hasPoll := r.polls.LoadAndDelete(request.NamespacedName)
	isPoll := hasPoll && !r.Clock.Now().Before(pollTime.(time.Time))

	result, err := r.checkIfDue(ctx, request, isWoken, isPoll)
	if err != nil && isWoken {
		r.woken.Store(request.NamespacedName, true)
	}
	if err != nil && hasPoll {
		r.polls.Store(request.NamespacedName, pollTime)
	}
	return result, err
}

func (r *Reconciler) checkIfDue(ctx context.Context, request ctrl.Request, isWoken, isPoll bool) (ctrl.Result, error) {
	in, err := r.readInputs(ctx, r.Client, request.NamespacedName)
	if apierrors.IsNotFound(err) {
		r.unstored.Delete(request.NamespacedName)
	}
	if err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if awaitsFirstSearch(in.update) { // a write would only conflict with the result of that search
		return ctrl.Result{}, nil
	}

	c := &check{Reconciler: r, inputs: in, history: in.update.Status.PullRequestHistory, isWoken: isWoken, isPoll: isPoll}
	if stored := in.update.Status.PullRequest; stored != nil {
		c.record = *stored.DeepCopy()
		migrate.PullRequestStatus(&c.record)
		migrate.DeclinedDigest(&c.record, in.update)
		c.recallLastCheck()
	}
	if err := c.storeDeclines(ctx); err != nil { // the write that records a decline causes another reconciliation
		return ctrl.Result{}, err
	}
	if in.settings == nil {
		// Candor must not contact the server, so an open pull request stays open.
		kept := candorv1alpha1.BranchRecord{DraftsUnsupported: c.record.DraftsUnsupported}
		if !pullrequest.AwaitsMergeResult(c.record) { // a request whose result Candor cannot read would hold up the other namespaces
			kept.AutomaticMerge = c.record.AutomaticMerge
		}
		c.record.BranchRecord = kept
		c.record = pullrequest.Paused(c.record)
		return ctrl.Result{}, c.save(ctx, func(u *candorv1alpha1.ImageUpdate) { lifecycle.RemoveCondition(u, candorv1alpha1.ConditionPullRequest) })
	}
	if err := errors.Join(c.readSiblings(ctx), c.readSurroundings(ctx)); err != nil {
		return ctrl.Result{}, err
	}
	if adopted := pullrequest.AdoptMerge(c.facts()); adopted.AutomaticMerge != c.record.AutomaticMerge {
		c.record = adopted
		c.record.InputsHash = "" // only a check stores it
	}
	c.isPeriodic = c.record.InputsHash == c.hashWithScan(ctx) && !pullrequest.HasNewJudgments(c.facts())
	if c.isPeriodic && c.record.Wait != nil {
		if err := c.readWait(ctx); err != nil {
			return ctrl.Result{}, err
		}
	}
	if !c.isPeriodic {
		c.record = pullrequest.WithoutSearch(c.record)
	} else if !pullrequest.IsDue(c.facts()) {
		return c.requeue(), nil
	}
	c.record.InputsHash = "" // until the result is stored

	result, err := c.run(ctx)
	if err != nil {
		return ctrl.Result{}, err
	}
	if err := c.finish(ctx, result); err != nil {
		return ctrl.Result{}, err
	}
	return c.requeue(), nil
}

// awaitsFirstSearch reports whether neither controller has stored a result for u.
func awaitsFirstSearch(u *candorv1alpha1.ImageUpdate) bool {
	rest := u.Status
	rest.Rendering = nil
	return equality.Semantic.DeepEqual(rest, candorv1alpha1.ImageUpdateStatus{})
}

func (c *check) requeue() ctrl.Result {
	after := lifecycle.UntilTime(c.record.NextCheckTime.Time, c.Clock.Now())
	if poll := pullrequest.NextPoll(c.facts()); !poll.IsZero() {
		c.polls.Store(client.ObjectKeyFromObject(c.update), poll)
		after = lifecycle.UntilTime(poll, c.Clock.Now())
	}

	switch wait := c.record.Wait; {
	case wait == nil:
	case wait.Reason == candorv1alpha1.WaitMoreUrgent, wait.Reason == candorv1alpha1.WaitPace, !wait.ResetTime.IsZero():
		after = min(after, queueRecheck)
	default: // another namespace can open the pull request
		after = min(after, c.Git.PollInterval)
	}
	return ctrl.Result{RequeueAfter: after}
}

// finish stores the result of a check.
func (c *check) finish(ctx context.Context, result *pullrequest.Result) error {
	now := c.Clock.Now()
	c.record.Wait = result.Wait.Status(ptr.Deref(c.update.Status.PullRequest, pullrequest.Record{}), now)
	c.record.InputsHash = c.hashWithScan(ctx)
	result.Recheck = lifecycle.Earliest(result.Recheck, pullrequest.MergeRecheck(c.record, now))
	if c.hasConfirmedMerge && pullrequest.MustCheckRevert(c.facts()) { // the version has failed before Candor could read the result
		result.Recheck = time.Second
	}
	switch scheduled := ptr.Deref(c.update.Status.PullRequest, pullrequest.Record{}).NextCheckTime; {
	case c.isPoll && result.KeepsSchedule && now.Before(scheduled.Time): // a poll without news then writes nothing
		c.record.NextCheckTime = scheduled
	case result.Recheck > 0:
		c.record.NextCheckTime = metav1.NewTime(now.Add(result.Recheck))
	default:
		c.record.NextCheckTime = metav1.Time{}
	}
	if result.IsProvisional {
		c.record = pullrequest.WithoutSearch(c.record)
	}
	status, kind := metav1.ConditionFalse, corev1.EventTypeWarning
	class := imageupdate.ClassifyReason(result.Reason)
	if class.HasPullRequest {
		status = metav1.ConditionTrue
	}
	if class.IsNormal {
		kind = corev1.EventTypeNormal
	}
	var isChanged bool
	var reason string
	err := c.saveResult(ctx, func(u *candorv1alpha1.ImageUpdate) {
		reason = pullrequest.EventReason(u, result.Reason)
		isChanged = lifecycle.SetCondition(u, now, metav1.Condition{
			Type: candorv1alpha1.ConditionPullRequest, Status: status, Reason: result.Reason, Message: result.Message,
		})
	})
	wasJudged := len(ptr.Deref(c.update.Status.PullRequest, pullrequest.Record{}).Judgments) > 0 // a first judgment is no change
	hasOtherObjection := wasJudged && reason != pullrequest.EventReason(c.update, result.Reason)
	isNews := isChanged || hasOtherObjection
	if err == nil && isNews && result.Reason != candorv1alpha1.ReasonNoProposal {
		c.Metrics.countTransition(reason)
		lifecycle.RecordEvent(c.Recorder, c.update, kind, reason, result.Message)
	}
	if err == nil && c.hasConfirmedMerge {
		c.Metrics.countMerge(mergeDone)
	}
	return client.IgnoreNotFound(err)
}

// SetupWithManager registers the pull request controller.
func (r *Reconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	options.ReconciliationTimeout = r.timeout() + storeTimeout // the manager's default is shorter than a check
	options.LogConstructor = lifecycle.LogConstructor(mgr, "pullrequest", "ImageUpdate")
	// A policy that has no namespace selects all ImageUpdates.
	enqueueUpdates := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, policy client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ImageUpdateList{}, client.InNamespace(policy.GetNamespace()))
	})
	enqueueNamespace := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, namespace client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ImageUpdateList{}, client.InNamespace(namespace.GetName()))
	})
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	priorityOf := func(u *candorv1alpha1.ImageUpdate) int { return int(imageupdate.ProposalPriority(u, r.Clock.Now())) }
	err := ctrl.NewControllerManagedBy(mgr).Named("pullrequest").WithOptions(options).
		Watches(&candorv1alpha1.ImageUpdate{}, lifecycle.EnqueueRanked(priorityOf)).
		Watches(&candorv1alpha1.SignalPolicy{}, enqueueUpdates, specChanged).
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, enqueueUpdates, specChanged).
		Watches(cache.NamespaceType(), enqueueNamespace, builder.WithPredicates(cache.NamespaceAddedOrRelabeled)).
		Watches(&candorv1alpha1.OperatingPolicy{}, enqueueUpdates, specChanged).
		Watches(&candorv1alpha1.ImageUpdate{}, handler.Funcs{UpdateFunc: r.enqueueGroup}).
		Watches(&candorv1alpha1.ImageUpdate{}, handler.Funcs{UpdateFunc: r.enqueueRelease}).
		Watches(&candorv1alpha1.ImageUpdate{}, handler.Funcs{UpdateFunc: r.enqueueWaiting}).
		WatchesRawSource(source.Func(r.start)).
		Complete(r)
	ender := &renderattempts.Ender{Client: r.Client, APIReader: r.APIReader, Process: r.Process, Field: attemptIn}
	if err := errors.Join(err, mgr.Add(ender)); err != nil {
		return fmt.Errorf("setting up the pull request controller: %w", err)
	}
	return nil
}
