// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package notification delivers notifications to sinks.
package notification

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/metrics"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/pageurl"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// +kubebuilder:rbac:groups=candor.dev,resources=findings/status,verbs=patch
// +kubebuilder:rbac:groups=candor.dev,resources=signalpolicies/status;clustersignalpolicies/status,verbs=update

const (
	// recordTimeout is the maximum time allowed for sending a message and recording its delivery. Shutting down the manager does not
	// interrupt these steps.
	recordTimeout = time.Minute
	// maxShortRetryDelay caps the retry delay for Alertmanager and Email sinks, for rejected messages and for failures that a user must fix.
	maxShortRetryDelay = 5 * time.Minute
	// defaultReadTimeout is the time allowed for reading the details of Findings. The remaining Findings go into the next message. Each part
	// of a summary or a digest has this time too, and is omitted afterwards.
	defaultReadTimeout = time.Minute
	// reconcileTimeout leaves time to deliver a digest whose news and three parts have all used up theirs.
	reconcileTimeout = 5*defaultReadTimeout + 2*recordTimeout
	// resumedRecheck is the longest time until the next check after a delivery that took several turns, during which no change was noticed.
	resumedRecheck = time.Minute
)

// SinkKey identifies one of a policy's sinks. Namespace is empty for a ClusterSignalPolicy. Each sink is queued separately so that a slow
// sink does not delay the others.
type SinkKey struct{ Namespace, Policy, Sink string }

// Reconciler notifies sinks about changes to Findings. It compares each Finding's current state with the state last delivered
// to the sink and sends the differences. On Findings, it writes status.notifiedStates. On ImageUpdates, it writes
// status.notifiedDigests. On policies, it writes status.sinks and the Notifying condition.
type Reconciler struct {
	// Client must read its own writes. Otherwise, a notification could be sent twice.
	Client    client.Client
	APIReader client.Reader
	Sinks     *SinkClient
	// Reports and Exploits provide the details about changed entries.
	Reports  *reportstore.Cluster
	Exploits *exploits.Store
	Recorder events.EventRecorder
	Clock    clock.PassiveClock
	Metrics  *metrics.Metrics
	Watchdog *lifecycle.Watchdog
	// Cluster is the cluster name shown in messages.
	Cluster string
	// Page is the address of the shared page that messages link to. It can be empty.
	Page pageurl.Base
	// Runbooks is the URL of the directory with the runbooks. It can be empty.
	Runbooks string
	// ClusterNamespace holds the Secrets for the sinks of ClusterSignalPolicies.
	ClusterNamespace string
	// GroupingDelay is how long to collect changes before sending them in one message.
	GroupingDelay time.Duration
	// DigestInterval is the time between digests. Zero disables digests.
	DigestInterval time.Duration
	// Grace is how long a container can lack a report before that is a reason for a digest.
	Grace time.Duration

	// shortReadTimeout replaces defaultReadTimeout in tests.
	shortReadTimeout time.Duration
	reportChanges    reportChanges
	// memories maps each SinkKey to its *sinkMemory.
	memories sync.Map
	// policyMemories maps a SinkKey without a sink to the *policyMemory.
	policyMemories sync.Map
	// electionTime is the Unix time at which this replica became the leader.
	electionTime atomic.Int64
}

func (r *Reconciler) readTimeout() time.Duration {
	return cmp.Or(r.shortReadTimeout, defaultReadTimeout)
}

// Reconcile sends all notifications that are due for a sink.
func (r *Reconciler) Reconcile(ctx context.Context, key SinkKey) (ctrl.Result, error) {
	p, err := getPolicy(ctx, r.Client, key)
	if apierrors.IsNotFound(err) {
		if wait, err := r.endSink(ctx, key); wait > 0 || err != nil {
			return ctrl.Result{RequeueAfter: wait}, err
		}
		r.memories.Delete(key)
		r.policyMemories.Delete(SinkKey{Namespace: key.Namespace, Policy: key.Policy})
		return ctrl.Result{}, nil
	} else if err != nil {
		return ctrl.Result{}, err
	}
	sinks := notify.SinksOf(&p.SignalPolicy)
	index := slices.IndexFunc(sinks, func(s candorv1alpha1.Sink) bool { return s.Name == key.Sink })
	if index < 0 {
		r.memories.Delete(key)
		return ctrl.Result{}, r.updatePolicy(ctx, &p.SignalPolicy, candorv1alpha1.SinkStatus{})
	}
	m := r.memoryOf(key, p)
	target := notify.Target{
		Cluster: r.Cluster, Policy: &p.SignalPolicy, Sink: sinks[index], GroupingDelay: r.GroupingDelay, DigestInterval: r.DigestInterval,
		Alerts: &m.alerts, News: &m.news, Page: r.Page, Runbooks: r.Runbooks,
		HasExploitData: r.Exploits.Get().HasKEV(), ExploitOutages: r.Exploits.Outages(),
		Grace: r.Grace,
	}
	if notify.SelectsByOwner(&target.Sink) || target.Sink.Alerts != nil {
		ownerLabel, err := cache.GetOwnerLabel(ctx, r.Client)
		if err != nil {
			return ctrl.Result{}, err
		}
		target.HasOwners = ownerLabel != ""
	}
	if m.status != nil {
		target.Policy = p.DeepCopy()
		notify.SetSinkStatus(target.Policy, *m.status)
	}
	if m.hasDeferredMails() {
		if err := r.storeSinkStatus(ctx, p, m); err != nil {
			return ctrl.Result{}, err
		}
	}
	// A Finding that cannot be written must not hold up the others.
	recordErr := errors.Join(r.recordDelivery(ctx, m, slices.Collect(maps.Values(m.states))), r.recordUpdates(ctx, target, m))
	if now := r.Clock.Now(); now.Before(m.retryTime) && len(notify.StatusOf(target.Policy, key.Sink).Conditions) > 0 {
		// During a backoff, the finding controller stores the states that a change would overwrite.
		if err := errors.Join(recordErr, r.storeSinkStatus(ctx, p, m)); err != nil {
			return ctrl.Result{}, err
		}
		return ctrl.Result{RequeueAfter: m.retryTime.Sub(now)}, nil
	}
	var findings []*candorv1alpha1.Finding
	if m.delivery == nil {
		target.Policies, findings, err = r.listFindings(ctx, p)
		if err != nil {
			return ctrl.Result{}, err
		}
		m.addUnrecordedStates(findings)
		// Before sending, store each Finding's last delivered state, unless the finding controller has done so. The only copy of that state
		// might be in status.previousState, which is overwritten when the Finding next changes.
		states := target.StatesBeforeDelivery(findings)
		failed, err := r.storeNotifiedStates(ctx, states)
		for _, state := range states {
			if !failed.Has(state.UID) {
				delete(m.states, stateID{state.UID, state.Key})
			}
		}
		findings = slices.DeleteFunc(findings, func(f *candorv1alpha1.Finding) bool { return failed.Has(f.UID) })
		recordErr = errors.Join(recordErr, err)
	}
	wait, err := r.notifySink(ctx, p, target, m, findings)
	if err := errors.Join(recordErr, err); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: wait}, nil
}

// listFindings returns the Findings that p governs, and all policies that govern them. The caller must not modify the Findings.
func (r *Reconciler) listFindings(ctx context.Context, p *storedPolicy) (policy.Set, []*candorv1alpha1.Finding, error) {
	policies, err := cache.LoadPolicies(ctx, r.Client, p.Namespace)
	if err != nil {
		return policies, nil, err
	}
	findings, err := cache.ListFindings(ctx, r.Client, p.Namespace)
	if p.cluster != nil {
		findings = slices.DeleteFunc(findings, policies.Excludes(p.cluster))
	}
	return policies, slices.DeleteFunc(findings, func(f *candorv1alpha1.Finding) bool { return !lifecycle.IsLive(ctx, r.Client, f) }), err
}

// notifySink sends any messages that are due and updates the sink's status. It returns the time until the next check.
func (r *Reconciler) notifySink(
	ctx context.Context, p *storedPolicy, target notify.Target, m *sinkMemory, findings []*candorv1alpha1.Finding,
) (time.Duration, error) {
	now, before := r.Clock.Now(), notify.StatusOf(target.Policy, target.Sink.Name)
	status := before
	m.retryTime = time.Time{}
	if m.delivery == nil {
		updates, err := r.listUpdates(ctx, p, target.Sink.Name, target.Policies, m)
		if err != nil {
			return 0, err
		}
		target.Updates = target.OwnUpdates(updates, findings)
		if target.Deleted, err = r.listDeleted(ctx, target, m); err != nil {
			return 0, err
		}
		m.delivery = r.newDelivery(ctx, p, target, findings, now)
		notify.AddAdvice(m.delivery.remaining, updates, findings)
	}
	d := m.delivery
	destination, err := r.Sinks.Resolve(ctx, cmp.Or(p.Namespace, r.ClusterNamespace), target.Sink)
	err = cmp.Or(checkOptions(target), err)
	var resolved *Destination
	if err == nil {
		resolved = &destination
		err = r.retryRecipients(ctx, target, destination, m)
	}
	if err == nil {
		err = r.deliver(ctx, target, destination, m, &d.status)
		status = d.status
	}
	m.rememberSettings(target, status, resolved)
	if errors.Is(err, errTurnEnded) {
		d.wait = min(d.wait, resumedRecheck)
		return time.Millisecond, r.storeSinkStatus(ctx, p, m)
	}
	m.delivery = nil
	if err == nil {
		m.alerts.DeliveredTime = d.startTime
		m.acceptedParts.Clear()
	}
	failure, isSinkError := errors.AsType[*SinkError](err)
	if err != nil && !isSinkError {
		return 0, err
	}
	wait, ready := d.wait, readyCondition(target.Sink, status, failure, d.unmatchedOwners)
	if failure == nil && d.readErr != nil {
		ready = notBuiltCondition(d.readErr)
	}
	ready.LastTransitionTime = metav1.NewTime(now)
	if failure != nil {
		ready.ObservedGeneration = target.Policy.Generation
	}
	if failure != nil || !hasUndisprovedFailure(target, before, d) {
		meta.SetStatusCondition(&status.Conditions, ready)
	}
	if len(onlyDeferred(status.RefusedRecipients)) > 0 {
		wait = min(wait, max(m.deferredRetryTime.Sub(now), time.Second))
	}
	if failure != nil {
		wait = failure.retryDelay(now.Sub(status.Conditions[0].LastTransitionTime.Time))
		if failure.IsRejection || failure.NeedsUserAction || sinkformat.FormatOf(target.Sink).IsStateless {
			// Retry soon. A rejected message must not hold up other notifications, a corrected Secret or CA bundle triggers no
			// reconciliation, and Alertmanager alerts expire unless they are resent.
			wait = min(wait, maxShortRetryDelay)
		}
		if target.Sink.Type == candorv1alpha1.SinkEmail { // the condition can have been False since long before this failure
			wait = min(wait, maxShortRetryDelay)
		}
		m.retryTime = now.Add(wait)
	}
	m.status = &status
	if err := r.storeSinkStatus(ctx, p, m); err != nil {
		return 0, err
	}
	if failure != nil && !failure.IsRejection {
		return wait, nil
	}
	return wait, r.recordDelivery(ctx, m, d.states)
}

// checkOptions returns a SinkError if one of the sink's fields is missing or would have no effect.
func checkOptions(target notify.Target) error {
	sink := &target.Sink
	isEmail := sink.Type == candorv1alpha1.SinkEmail
	hasHTTPOptions := sink.TokenKey != "" || sink.HeadersKey != "" || sink.SigningKeySecretRef != nil
	switch {
	case isEmail && len(sink.Email.To) == 0:
		return newMisconfiguredError("email: The type Email requires the field. Set email.from and email.to.")
	case !isEmail && len(sink.Email.To) > 0:
		return newMisconfiguredError("email: The field applies only to the type Email. Change the type, or remove the field.")
	case isEmail && hasHTTPOptions:
		return newMisconfiguredError("The fields tokenKey, headersKey and signingKeySecretRef do not apply to the type Email. Remove them.")
	case sink.Alerts != nil && sink.Type != candorv1alpha1.SinkAlertmanager:
		return newMisconfiguredError("alerts: The field applies only to the type Alertmanager. Remove the field.")
	case sink.Mention != "" && sink.Type != candorv1alpha1.SinkSlack:
		return newMisconfiguredError("mention: The field applies only to the type Slack. Remove the field.")
	case notify.SelectsByOwner(sink) && !sink.Unowned && !target.HasOwners:
		return newMisconfiguredError("The sink selects owners, but Findings have none. Set spec.ownerLabel in the OperatingPolicy.")
	default:
		return nil
	}
}

func (r *Reconciler) newDelivery(
	ctx context.Context, p *storedPolicy, target notify.Target, list []*candorv1alpha1.Finding, now time.Time,
) *delivery {
	reader := r.newPlanReader(ctx)
	defer func() { reader.stop() }()
	target.Read, target.ReadFinding = reader.readDetails, reader.readFinding
	target.ListFindings, target.RestartTimeLimit = reader.listFindings, reader.restartTimeLimit
	target.Rules = r.ruleReader(ctx)
	governs := p.namespaceFilter(target.Policies)
	target.AwaitedRescans = func(f *candorv1alpha1.Finding, item history.Item) ([]findings.Identity, bool) {
		return r.awaitedRescans(reader.ctx, f, item, governs)
	}
	target.FindVulnerabilities = func(keys sets.Set[string]) (map[string][]findings.Identity, bool) {
		containers, err := r.Reports.FindVulnerabilities(reader.ctx, p.Spec.Providers, governs, keys)
		if err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to search the reports for a vulnerability")
		}
		return containers, err == nil
	}
	target.Scanner = r.newScanner(ctx, p, governs, list)
	if p.cluster != nil {
		target.Namespaces, target.NamespaceSelector = p.cluster.Status.NamespaceRecords.Items, p.cluster.Spec.NamespaceSelector
		r.electionTime.CompareAndSwap(0, now.Unix()) // The first check can precede the runnable that sets the time.
		target.WatchedSince = time.Unix(r.electionTime.Load(), 0)
	}
	plan := target.Plan(list, now)
	d := &delivery{
		startTime: now, remaining: plan.Messages, status: plan.Status, states: plan.States, wait: plan.Wait,
		unmatchedOwners: target.UnmatchedOwners(list), firing: firingAlerts{},
	}
	if plan.LacksMessage {
		d.readErr = reader.err
	}
	return d
}

// storeSinkStatus stores the sink's status if m holds one.
func (r *Reconciler) storeSinkStatus(ctx context.Context, p *storedPolicy, m *sinkMemory) error {
	if m.status == nil {
		return nil
	}
	err := r.updatePolicy(ctx, &p.SignalPolicy, *m.status)
	if err == nil {
		m.status = nil
	}
	return err
}

// storeNotifiedStates sets the sink's entry in each Finding's status.notifiedStates. It returns the Findings that it could not update, and
// the first error.
func (r *Reconciler) storeNotifiedStates(ctx context.Context, updates []notify.FindingState) (failed sets.Set[types.UID], firstErr error) {
	failed = sets.New[types.UID]()
	policies := map[string][]candorv1alpha1.SignalPolicy{}
	for _, update := range updates {
		if err := r.storeNotifiedState(ctx, update, policies); err != nil {
			failed.Insert(update.UID)
			firstErr = cmp.Or(firstErr, fmt.Errorf("recording the notification for Finding %s/%s: %w", update.Namespace, update.Name, err))
		}
	}
	return failed, firstErr
}

// storeNotifiedState writes one entry unless it is up to date. It also prunes entries for sinks that no longer exist. policies holds the
// policies that earlier calls have read, by namespace.
func (r *Reconciler) storeNotifiedState(
	ctx context.Context, update notify.FindingState, policies map[string][]candorv1alpha1.SignalPolicy,
) error {
	var f candorv1alpha1.Finding
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: update.Namespace, Name: update.Name}, &f, client.UnsafeDisableDeepCopy)
	notified, isRecorded := f.Status.NotifiedStates[update.Key]
	isUpToDate := isRecorded && notified == update.State
	if err != nil || f.UID != update.UID || isUpToDate {
		return client.IgnoreNotFound(err)
	}
	states := map[string]any{update.Key: update.State}
	if len(notify.StateKeysToRemove(policies[f.Namespace], &f, update.Key)) > 0 {
		// Read the current policies, because a sink may have been added during a slow delivery. On an error, a later delivery prunes.
		if current, err := cache.LoadPolicies(ctx, r.Client, f.Namespace); err == nil {
			policies[f.Namespace] = current.All()
			for _, removed := range notify.StateKeysToRemove(policies[f.Namespace], &f, update.Key) {
				states[removed] = nil
			}
		}
	}
	patch, err := json.Marshal(map[string]any{"status": map[string]any{"notifiedStates": states}})
	if err != nil {
		return fmt.Errorf("encoding a patch: %w", err)
	}
	// Check leadership first. The patch has no resourceVersion, so it could overwrite the state stored by a new leader.
	if err := r.Watchdog.Check(); err != nil {
		return err
	}
	ctx, patched := lifecycle.DiscardResponse(ctx, &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: f.Namespace, Name: f.Name}})
	return client.IgnoreNotFound(r.Client.Status().Patch(ctx, patched, client.RawPatch(types.MergePatchType, patch)))
}
