// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/tools/events"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/discovery"
	"github.com/candor-dev/candor/internal/fleet/tenant"
	"github.com/candor-dev/candor/internal/fleet/validation"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	defaultDiscoveryInterval = 5 * time.Minute
	// maxConfirmations is the maximum number of lookups per reconciliation to confirm that a pipeline or collector no longer exists.
	// maxChanges is the maximum number of writes to the API server per reconciliation. Any remaining work is left for the next
	// reconciliation.
	maxConfirmations, maxChanges = 50, 500
	// concurrentChanges is the maximum number of concurrent requests to the API server.
	concurrentChanges = 8
	// staleCacheRetryDelay is the requeue delay after a write fails because the cache is outdated.
	staleCacheRetryDelay = time.Second
	// missingNamespaceRetryDelay is the requeue delay used when the target namespace does not exist.
	missingNamespaceRetryDelay = time.Minute
	// maxStatusItems is the maximum number of items in each status list. maxIDLength is the maximum ID length in the status, in bytes.
	maxStatusItems, maxIDLength = 100, 512
	// maxConflictEvents is the maximum number of conflict events per reconciliation.
	maxConflictEvents = 10
	// lastSyncAccuracy is how far status.lastSyncTime can fall behind before the controller forces a status update.
	lastSyncAccuracy = 30 * time.Minute
)

// A discovery caches the following results between reconciliations. Each result has its own TTL. The cache is lost on restart, so a
// partially completed removal may need to be approved again.
const (
	// resultGone means that a direct lookup confirmed that the pipeline or collector no longer exists.
	resultGone, goneTTL = "gone", time.Minute
	// resultRejected means that the API server rejected a resource. The retry annotation's value is appended to form the cache key.
	resultRejected, rejectedTTL = "rejected ", 30 * time.Minute
	// resultApproved means that a user approved a removal. The approval token is appended to form the cache key.
	resultApproved, approvedTTL = "approved ", 24 * time.Hour
)

// DiscoveryConfig holds the dependencies of a PipelineDiscoverySyncer or CollectorDiscoverySyncer.
type DiscoveryConfig struct {
	Client   client.Client
	Recorder events.EventRecorder
	Clock    clock.Clock
	Metrics  *Metrics
	// Tenancy enforces TenantPolicies. If it is nil, TenantPolicies are ignored.
	Tenancy *Tenancy
}

// discoveredKind holds the names and constructors that differ between the two discovery controllers.
type discoveredKind struct {
	// discovery is the name of the discovery kind, such as "PipelineDiscovery". resource is the kind that the discovery creates. remote is
	// "pipeline" or "collector".
	discovery, resource, remote string
	newList                     func() client.ObjectList // returns an empty list of discoveries
	newResource                 func() client.Object
	// The following fields are the keys of the labels and annotations that are set on created resources.
	nameLabel, namespaceLabel, discoveredByAnnotation, idAnnotation, staleAnnotation string
	createdEvent, deletedEvent, conflictEvent, truncatedReason                       string
}

// discoverer implements the logic shared by both discovery controllers.
type discoverer struct {
	DiscoveryConfig
	kind    discoveredKind
	queue   queueRef
	results *cache.Expiring // keyed by resultKey
}

type resultKey struct {
	discovery  types.UID
	result, id string
}

func newDiscoverer(config DiscoveryConfig, kind discoveredKind) discoverer {
	return discoverer{DiscoveryConfig: config, kind: kind, results: cache.NewExpiringWithClock(config.Clock)}
}

// watch adds the watches shared by both discovery controllers.
func (s *discoverer) watch(b *builder.Builder) *builder.Builder {
	return s.Tenancy.watch(b.WatchesRawSource(s.queue.source()), func(ctx context.Context, _ string) []reconcile.Request {
		return lifecycle.Requests(ctx, s.Client, s.kind.newList())
	})
}

// Recovered enqueues all discoveries. It does not block. Call it when the credentials change or when Fleet Management accepts them again.
func (s *discoverer) Recovered() { go s.queue.addAll(s.Client, s.kind.newList()) }

// discoveryRun is a single reconciliation of a discovery.
type discoveryRun struct {
	*discoverer
	object lifecycle.Object
	// token and retry are the values of the approve-removal and retry annotations.
	token, retry string
	// interval is the maximum age of the cached pipeline or collector list.
	interval time.Duration
	// namespace is the target namespace. resources holds its Pipelines or Collectors, keyed by name. The objects belong to the cache and
	// must not be modified.
	namespace string
	resources map[string]client.Object
	// elsewhere is the value for discovery.Input.Elsewhere.
	elsewhere map[string]*discovery.Resource
	// rules holds the TenantPolicy rules for the target namespace and for the discovery's namespace. Checking both prevents tenants from
	// importing forbidden pipelines or collectors into another namespace.
	rules []tenant.Rules
}

// start prepares a run for d. It parses pollInterval, resolves the target namespace and loads the tenant rules.
func (s *discoverer) start(ctx context.Context, d lifecycle.Object, pollInterval, targetNamespace string) (*discoveryRun, error) {
	interval, err := parsePollInterval(pollInterval)
	if err != nil {
		return nil, err
	}
	r := &discoveryRun{
		discoverer: s, object: d, token: d.GetAnnotations()[fleetmanagementv1alpha1.AnnotationApproveRemoval],
		retry: d.GetAnnotations()[fleetmanagementv1alpha1.AnnotationRetry], interval: interval, namespace: cmp.Or(targetNamespace, d.GetNamespace()),
	}
	for _, namespace := range slices.Compact([]string{d.GetNamespace(), r.namespace}) {
		rules, err := s.Tenancy.Rules(ctx, namespace)
		if apierrors.IsNotFound(err) {
			return nil, r.missingNamespaceError()
		}
		if err != nil {
			return nil, err
		}
		r.rules = append(r.rules, rules)
	}
	return r, nil
}

// hasResult returns a function that reports whether the given result is cached for an ID.
func (r *discoveryRun) hasResult(result string) func(id string) bool {
	return func(id string) bool {
		_, exists := r.results.Get(resultKey{r.object.GetUID(), result, id})
		return exists
	}
}

func (r *discoveryRun) setResult(result, id string, value any, ttl time.Duration) {
	r.results.Set(resultKey{r.object.GetUID(), result, id}, value, ttl)
}

// isAllowed reports whether the check function passes for every entry in r.rules.
func (r *discoveryRun) isAllowed(check func(tenant.Rules) bool) bool {
	return !slices.ContainsFunc(r.rules, func(rules tenant.Rules) bool { return !check(rules) })
}

func parsePollInterval(text string) (time.Duration, error) {
	if text == "" {
		return defaultDiscoveryInterval, nil
	}
	interval, err := time.ParseDuration(text)
	if err != nil || interval < validation.MinPollInterval {
		return 0, &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonInvalidConfig, Err: fmt.Errorf(
			"spec.pollInterval is %q: set it to a duration of at least %s, such as 5m", text, validation.MinPollInterval)}
	}
	return interval, nil
}

func (r *discoveryRun) missingNamespaceError() error {
	return &fault.Fault{
		Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonUpsertFailed, After: missingNamespaceRetryDelay,
		Err: fmt.Errorf("namespace %q does not exist: create the namespace, or recreate this resource with a different spec.targetNamespace", r.namespace),
	}
}

// wrapRequestError wraps err in a fault whose message starts with the given action. If err already has a reason other than SyncFailed, the
// fault keeps that reason. Otherwise, it uses the given reason.
func wrapRequestError(err error, reason, action string) error {
	f := *fault.Of(err, reason)
	if f.Reason == fleetmanagementv1alpha1.ReasonSyncFailed {
		f.Reason = reason
	}
	f.Err = fmt.Errorf("%s: %w", action, err)
	return &f
}

// listResources fills list with the Pipelines or Collectors in the target namespace. The items belong to the cache and must not be
// modified.
func (r *discoveryRun) listResources(ctx context.Context, list client.ObjectList) error {
	r.resources = map[string]client.Object{}
	if err := r.Client.List(ctx, list, client.InNamespace(r.namespace), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("listing the %ss in namespace %s: %w", r.kind.resource, r.namespace, err)
	}
	return nil
}

// addResource adds o to r.resources and returns a discovery.Resource built from its metadata.
func (r *discoveryRun) addResource(o client.Object) discovery.Resource {
	r.resources[o.GetName()] = o
	id := o.GetAnnotations()[r.kind.idAnnotation]
	if len(id) > maxIDLength {
		id = ""
	}
	return discovery.Resource{
		Name: o.GetName(), Discovery: r.kind.createdBy(o), ID: id, Stale: o.GetAnnotations()[r.kind.staleAnnotation] == enabledValue,
		Deleting: !o.GetDeletionTimestamp().IsZero(),
	}
}

// createdBy returns the namespace and name of the discovery that created o. It uses k.discoveredByAnnotation if that annotation is
// consistent with the labels. The labels are only a fallback, because the name label may be truncated and the namespace label may be
// missing.
func (k discoveredKind) createdBy(o client.Object) types.NamespacedName {
	label := types.NamespacedName{Namespace: o.GetLabels()[k.namespaceLabel], Name: o.GetLabels()[k.nameLabel]}
	if label.Name == "" {
		return types.NamespacedName{}
	}
	namespace, name, _ := strings.Cut(o.GetAnnotations()[k.discoveredByAnnotation], "/")
	if discovery.LabelValue(name) == label.Name && (label.Namespace == "" || label.Namespace == namespace) {
		return types.NamespacedName{Namespace: namespace, Name: name}
	}
	return label
}

// decide returns a plan based on all pipelines or collectors in Fleet Management and the resources in the target namespace.
func (r *discoveryRun) decide(remotes []discovery.Remote, resources []discovery.Resource, policy fleetmanagementv1alpha1.RemovalPolicy, maxShrinkPercent *int32) discovery.Plan {
	for _, remote := range remotes { // if an ID reappears, removing it again needs a new approval
		r.results.Delete(resultKey{r.object.GetUID(), resultApproved + r.token, remote.ID})
	}
	plan := discovery.Decide(discovery.Input{
		Discovery: client.ObjectKeyFromObject(r.object), Remotes: remotes, Resources: resources, Elsewhere: r.elsewhere, Prefix: r.kind.remote[:1],
		DeleteRemoved: policy == fleetmanagementv1alpha1.RemovalDelete, MaxShrinkPercent: int(ptr.Deref(maxShrinkPercent, discovery.DefaultMaxShrinkPercent)),
		IsGone: r.hasResult(resultGone), IsRejected: r.hasResult(resultRejected + r.retry), IsApproved: r.hasResult(resultApproved + r.token), ApprovalToken: r.token,
	})
	for _, id := range plan.Approved {
		r.setResult(resultApproved+r.token, id, true, approvedTTL)
	}
	return plan
}

// apply carries out a plan. The exists function checks each unconfirmed removal against Fleet Management, and the build function constructs
// each new resource. If another reconciliation is needed, apply requeues the discovery and returns ErrPending.
func (r *discoveryRun) apply(ctx context.Context, plan discovery.Plan, exists func(context.Context, string) (bool, error), build func(id string) client.Object) error {
	var failure error
	for _, id := range plan.Unconfirmed[:min(len(plan.Unconfirmed), maxConfirmations)] {
		found, err := exists(ctx, id)
		if err != nil {
			failure = wrapRequestError(err, fleetmanagementv1alpha1.ReasonStaleProcessingFailed, fmt.Sprintf("checking whether %s %q still exists", r.kind.remote, id))
			break
		}
		if !found {
			r.setResult(resultGone, id, true, goneTTL)
		}
	}

	changes := plan.Changes[:min(len(plan.Changes), maxChanges)]
	errs := make([]error, len(changes))
	var group errgroup.Group
	group.SetLimit(concurrentChanges)
	for i, change := range changes {
		group.Go(func() error {
			errs[i] = r.applyChange(ctx, change, build)
			return nil
		})
	}
	_ = group.Wait()

	changed := map[discovery.Action][]string{}
	for i, change := range changes {
		err, isCreation := errs[i], change.Action == discovery.Create
		switch {
		case err == nil:
			changed[change.Action] = append(changed[change.Action], change.Name)
			r.Metrics.discoveryChanges.WithLabelValues(r.kind.discovery, string(change.Action)).Inc()
		case isCreation && apierrors.IsNotFound(err):
			failure = cmp.Or(failure, r.missingNamespaceError())
		case isCreation && isRejection(err):
			r.setResult(resultRejected+r.retry, change.ID, err, rejectedTTL)
		case apierrors.IsConflict(err), apierrors.IsAlreadyExists(err), apierrors.IsNotFound(err):
			r.queue.addAfter(client.ObjectKeyFromObject(r.object), staleCacheRetryDelay)
		default:
			f := &fault.Fault{Reason: fleetmanagementv1alpha1.ReasonStaleProcessingFailed, Err: fmt.Errorf("changing %s %s/%s: %w", r.kind.resource, r.namespace, change.Name, err)}
			if isCreation {
				f.Reason = fleetmanagementv1alpha1.ReasonUpsertFailed
			}
			failure = cmp.Or(failure, error(f))
		}
	}
	r.recordChanges(r.kind.createdEvent, "Created", "", changed[discovery.Create])
	r.recordChanges(r.kind.deletedEvent, "Deleted", " after removal from Fleet Management", changed[discovery.Delete])
	r.logDeletions(ctx, changed[discovery.Delete])
	r.recordChanges(fleetmanagementv1alpha1.EventPipelineRebound, "Updated", " after recreation in Fleet Management", changed[discovery.Rebind])
	// Requeue immediately only if this run made progress. If the API server rejected every change, for example because of a quota, the
	// remaining changes wait until the next poll.
	if failure == nil && (len(plan.Unconfirmed) > 0 || len(plan.Changes) > len(changes) && len(changed) > 0) {
		r.queue.add(client.ObjectKeyFromObject(r.object))
		return lifecycle.ErrPending
	}
	return failure
}

// applyChange sends one change to the API server. To protect user edits, a deletion fails if the resource has changed since it was read.
func (r *discoveryRun) applyChange(ctx context.Context, change discovery.Change, build func(id string) client.Object) error {
	if change.Action == discovery.Create {
		o := build(change.ID)
		o.SetNamespace(r.namespace)
		o.SetName(change.Name)
		o.SetLabels(map[string]string{r.kind.nameLabel: discovery.LabelValue(r.object.GetName()), r.kind.namespaceLabel: r.object.GetNamespace()})
		annotations := map[string]string{r.kind.idAnnotation: change.ID, r.kind.discoveredByAnnotation: client.ObjectKeyFromObject(r.object).String()}
		maps.Copy(annotations, o.GetAnnotations())
		o.SetAnnotations(annotations)
		return r.Client.Create(ctx, o)
	}
	o := r.kind.newResource()
	o.SetNamespace(r.namespace)
	o.SetName(change.Name)
	uid, version := r.resources[change.Name].GetUID(), r.resources[change.Name].GetResourceVersion()
	annotations := map[string]any{r.kind.staleAnnotation: nil}
	switch change.Action {
	case discovery.Delete:
		return r.Client.Delete(ctx, o, client.Preconditions{UID: &uid, ResourceVersion: &version})
	case discovery.Rebind:
		annotations[r.kind.idAnnotation] = change.ID
	case discovery.MarkStale:
		annotations[r.kind.staleAnnotation] = enabledValue
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"uid": uid, "annotations": annotations}})
	if err != nil {
		return err
	}
	return r.Client.Patch(ctx, o, client.RawPatch(types.MergePatchType, patch))
}

// isRejection reports whether err means that the API server rejected the resource, for example because of a quota or an admission webhook.
func isRejection(err error) bool {
	return !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) &&
		(apierrors.IsInvalid(err) || apierrors.IsForbidden(err) || apierrors.IsBadRequest(err) || apierrors.IsRequestEntityTooLargeError(err))
}

func (r *discoveryRun) recordChanges(reason, verb, cause string, names []string) {
	if len(names) > 0 {
		lifecycle.RecordEvent(r.Recorder, r.object, normal, reason, fmt.Sprintf("%s %s in %s%s: %s.", verb, wording.Count(len(names), r.kind.resource), r.namespace, cause, wording.Join(names)))
	}
}

func (r *discoveryRun) logDeletions(ctx context.Context, names []string) {
	if len(names) == 0 {
		return
	}

	var deleted []klog.ObjectRef
	for _, name := range lifecycle.FirstItems(names) {
		deleted = append(deleted, klog.KRef(r.namespace, name))
	}
	logf.FromContext(ctx).Info("Deleted discovered resources", "count", len(names), r.kind.resource+"s", deleted,
		"cause", "the discovery no longer finds them in Fleet Management")
}

// finish updates the status conditions and timestamps, and returns the SyncResult. The changed argument indicates whether the caller has
// modified other status fields. isKnown reports whether the previous status already listed a conflict for the given ID.
func (r *discoveryRun) finish(plan discovery.Plan, failure error, changed bool, lastSync, lastSuccess **metav1.Time, isKnown func(id string) bool) (lifecycle.SyncResult, error) {
	now := r.Clock.Now()
	if failure == nil && len(plan.Rejected) > 0 {
		id := plan.Rejected[0]
		cause, _ := r.results.Get(resultKey{r.object.GetUID(), resultRejected + r.retry, id})
		failure = &fault.Fault{Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonUpsertFailed, After: r.interval, Err: fmt.Errorf(
			"%s could not be created, including the one for %s %s: %v", wording.Count(len(plan.Rejected), r.kind.resource), r.kind.remote, id, cause)}
	}
	result := lifecycle.SyncResult{
		Reason: fleetmanagementv1alpha1.ReasonSynced, PollAfter: r.interval, AfterStatusUpdate: func() { r.recordConflicts(plan.Conflicts, isKnown) },
		Message: fmt.Sprintf("This discovery manages %ss for %d of %s.", r.kind.resource, plan.Managed, wording.Count(int(plan.Observed), r.kind.remote)),
	}
	truncated := metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionTruncatedConflicts, Status: metav1.ConditionFalse,
		Reason: fleetmanagementv1alpha1.ReasonNoConflictsTruncated, Message: "status.conflicts is complete.",
	}
	if n := len(plan.Conflicts); n > 0 {
		result.Message += fmt.Sprintf(" See status.conflicts for %s.", wording.Count(n, "conflict"))
		if n > maxStatusItems {
			truncated.Status, truncated.Reason = metav1.ConditionTrue, r.kind.truncatedReason
			truncated.Message = fmt.Sprintf("status.conflicts contains the first %d of %d conflicts.", maxStatusItems, n)
		}
	}
	lifecycle.SetCondition(r.object, now, truncated)
	if plan.Suspended == nil {
		lifecycle.RemoveCondition(r.object, fleetmanagementv1alpha1.ConditionRemovalSuspended)
	} else {
		result.Reason, result.Status, result.Message = fleetmanagementv1alpha1.ReasonRemovalSuspended, metav1.ConditionFalse, r.suspendedMessage(*plan.Suspended)
		lifecycle.SetCondition(r.object, now, metav1.Condition{
			Type: fleetmanagementv1alpha1.ConditionRemovalSuspended, Status: metav1.ConditionTrue, Reason: result.Reason, Message: result.Message,
		})
	}

	successful := failure == nil && plan.Suspended == nil
	wasSuccessful := meta.IsStatusConditionTrue(*r.object.StatusConditions(), fleetmanagementv1alpha1.ConditionSynced)
	if changed || successful != wasSuccessful || *lastSync == nil || now.Sub((*lastSync).Time) >= lastSyncAccuracy {
		*lastSync = toStatusTime(now)
		if successful {
			*lastSuccess = *lastSync
		}
	}
	return result, failure
}

func (r *discoveryRun) suspendedMessage(s discovery.Suspension) string {
	message := fmt.Sprintf("A mass removal needs approval: Fleet Management no longer contains %d of the %d imported %ss (%s). ",
		len(s.IDs), s.Total, r.kind.remote, wording.JoinFirst(s.IDs, 3))
	if r.token != "" {
		message += "The current approval token was issued for a different removal. "
	}
	return message + fmt.Sprintf("To approve the removal, set the %s annotation to %q. If the %ss reappear, no approval is needed.",
		fleetmanagementv1alpha1.AnnotationApproveRemoval, s.Token, r.kind.remote)
}

// recordConflicts records an event for each new conflict, up to maxConflictEvents. To prevent the recorder from merging the events, each
// one names the conflicting resource as its related object.
func (r *discoveryRun) recordConflicts(conflicts []discovery.Conflict, isKnown func(id string) bool) {
	conflicts = slices.DeleteFunc(slices.Clone(truncateForStatus(conflicts)), func(c discovery.Conflict) bool { return isKnown(c.ID) })
	for _, c := range conflicts[:min(len(conflicts), maxConflictEvents)] {
		existing := r.kind.newResource()
		existing.SetNamespace(cmp.Or(c.OtherNamespace, r.namespace))
		existing.SetName(c.Name)
		if stored := r.resources[c.Name]; stored != nil && c.OtherNamespace == "" {
			existing = stored
		}

		message := fmt.Sprintf("%s %s already refers to %s %s or has a conflicting name. Candor will not change the existing resource.",
			r.kind.resource, client.ObjectKeyFromObject(existing), r.kind.remote, c.ID)
		switch c.Reason {
		case fleetmanagementv1alpha1.ConflictOwnedByOther:
			message += " That resource was created by another discovery resource."
		case fleetmanagementv1alpha1.ConflictName:
			message = fmt.Sprintf("Candor cannot create a %s for %s %s because no valid name is available.", r.kind.resource, r.kind.remote, c.ID)
		}
		r.Recorder.Eventf(r.object, existing, warning, r.kind.conflictEvent, r.kind.conflictEvent, "%s", message)
	}
}

// truncateForStatus truncates the slice to at most maxStatusItems elements.
func truncateForStatus[T any](items []T) []T { return items[:min(len(items), maxStatusItems)] }
