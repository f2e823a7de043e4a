// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/inventory"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/rollout"
	"github.com/candor-dev/candor/internal/fleet/validation"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/internal/migrate/fleetmigrate"
)

// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=pipelines,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=pipelines/status,verbs=update
// +kubebuilder:rbac:groups="",resources=namespaces,resourceNames=kube-system,verbs=get

const (
	// maxDecisions is the maximum number of calls to pipelines.Decide per reconciliation. More than one call is needed if the inventory may
	// be outdated.
	maxDecisions = 4
	// rejectedRetryDelay is how long to wait before resending a pipeline that Fleet Management has rejected.
	rejectedRetryDelay = 30 * time.Minute
	// maxSourceNamespace is the maximum length of status.source.namespace, in characters.
	maxSourceNamespace = 512

	// indexPipelineName indexes Pipelines by their EffectiveName. indexPipelineID indexes them by the ID of the pipeline that they manage.
	indexPipelineName = "pipeline.name"
	indexPipelineID   = "pipeline.status.id"
)

// PipelineConfig holds the dependencies and options for a PipelineSyncer.
type PipelineConfig struct {
	Client client.Client
	// Reader reads directly from the API server, bypassing the cache.
	Reader    client.Reader
	API       *fleetclient.Client
	Inventory *inventory.Inventory[fleetclient.Pipeline]
	// Collectors caches the collectors and their state. The collector controller uses the same cache.
	Collectors *collectors.Cache
	Recorder   events.EventRecorder
	Clock      clock.WithTicker
	Metrics    *Metrics
	// Cluster identifies this cluster in pipeline names and ownership metadata. RetiredClusters lists the IDs of clusters that no longer
	// exist.
	Cluster         string
	RetiredClusters []string
	// NameScope and DriftPolicy are the defaults for Pipelines that do not specify their own values.
	NameScope   string
	DriftPolicy fleetmanagementv1alpha1.DriftPolicy
	// MaxPipelineBytes is the maximum size of spec.contents in bytes, or zero for no limit.
	MaxPipelineBytes int
	// Tenancy enforces TenantPolicies. If it is nil, none are enforced.
	Tenancy *Tenancy
	// DriftInterval is the interval at which all pipelines are listed. If it is zero, only reconciliations trigger list requests.
	DriftInterval time.Duration
	// CollectorPollInterval is how often each Pipeline's collector counts are refreshed.
	CollectorPollInterval time.Duration
	// GCOrphans controls whether Candor deletes pipelines whose Pipeline resources no longer exist.
	GCOrphans bool
}

// PipelineSyncer applies Pipelines to Fleet Management.
type PipelineSyncer struct {
	PipelineConfig
	queue   queueRef
	tracker rollout.Tracker
	// restoring passes the stored errors to the tracker before the first reconciliation can change them.
	restoring sync.Once
	// recovered is used to notify the poller that it must enqueue all Pipelines.
	recovered chan struct{}
}

// NewPipelineSyncer returns a PipelineSyncer. Use SetupPipelines to add it to a manager.
func NewPipelineSyncer(config PipelineConfig) *PipelineSyncer {
	return &PipelineSyncer{PipelineConfig: config, recovered: make(chan struct{}, 1)}
}

// SetupPipelines adds the pipeline controller and its poller to the manager.
func SetupPipelines(mgr manager.Manager, options controller.Options, s *PipelineSyncer) error {
	s.Collectors.Applied = s.enqueueSelectingBy
	for field, value := range map[string]func(*fleetmanagementv1alpha1.Pipeline) string{
		indexPipelineName: s.effectiveName,
		indexPipelineID: func(p *fleetmanagementv1alpha1.Pipeline) string {
			if pipelines.IsMirror(p) {
				return ""
			}
			return p.Status.ID
		},
	} {
		err := mgr.GetFieldIndexer().IndexField(context.Background(), &fleetmanagementv1alpha1.Pipeline{}, field, func(o client.Object) []string {
			return []string{value(o.(*fleetmanagementv1alpha1.Pipeline))}
		})
		if err != nil {
			return fmt.Errorf("adding index %s: %w", field, err)
		}
	}
	if err := mgr.Add(&pipelinePoller{PipelineSyncer: s}); err != nil {
		return fmt.Errorf("adding the pipeline poller: %w", err)
	}
	b := builderFor(mgr, options, "pipeline", &fleetmanagementv1alpha1.Pipeline{}).
		Watches(&fleetmanagementv1alpha1.Pipeline{}, s.enqueueWaiting()).
		WatchesRawSource(s.queue.source())
	b = s.Tenancy.watch(b, func(ctx context.Context, namespace string) []reconcile.Request {
		return lifecycle.Requests(ctx, s.Client, &fleetmanagementv1alpha1.PipelineList{}, client.InNamespace(namespace))
	})
	return complete(b, reconcilerFor(mgr, s.Clock, s, "Pipeline", fleetmanagementv1alpha1.PipelineFinalizer, s.Metrics,
		func(o *fleetmanagementv1alpha1.Pipeline) *metav1.Time { return o.Status.UpdatedAt }), "pipeline")
}

// enqueueWaiting returns an event handler. When a Pipeline releases its name in Fleet Management, the handler enqueues the Pipelines that
// are waiting for that name.
func (s *PipelineSyncer) enqueueWaiting() handler.EventHandler {
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	enqueue := func(ctx context.Context, q queue, p *fleetmanagementv1alpha1.Pipeline) {
		name := cmp.Or(p.Status.RefusedName, p.Status.SyncedName)
		for _, request := range lifecycle.Requests(ctx, s.Client, &fleetmanagementv1alpha1.PipelineList{}, client.MatchingFields{indexPipelineName: name}) {
			q.Add(request)
		}
	}
	return handler.Funcs{
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) {
			before := e.ObjectOld.(*fleetmanagementv1alpha1.Pipeline)
			if name := before.Status.SyncedName; name != "" && name != e.ObjectNew.(*fleetmanagementv1alpha1.Pipeline).Status.SyncedName {
				enqueue(ctx, q, before)
			}
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q queue) {
			s.Metrics.clearDeletionFailure(e.Object.GetUID())
			enqueue(ctx, q, e.Object.(*fleetmanagementv1alpha1.Pipeline))
		},
	}
}

// Sync implements lifecycle.Syncer. Until the spec is applied, status.collectors and the Applied condition describe the previous spec.
func (s *PipelineSyncer) Sync(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (lifecycle.SyncResult, error) {
	s.restoring.Do(func() { s.restoreTracker(ctx) })

	// The stored errors can be older than the reason to hide them, and they are not replaced while the sync fails.
	s.hideErrors(ctx, p, p.Status.Collectors, meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionApplied))

	hash, updated := p.Status.SyncedHash, p.Status.UpdatedAt
	result, err := s.syncPipeline(ctx, p)
	if hash != p.Status.SyncedHash || !updated.Equal(p.Status.UpdatedAt) {
		s.forgetErrors(p)
	}

	if err != nil {
		return result, err
	}

	// Drift outdates the last result even if it also keeps the Pipeline from being ready.
	isReady := cmp.Or(result.Status, metav1.ConditionTrue) == metav1.ConditionTrue
	if isReady || isDrifted(p) {
		s.updateApplied(ctx, p)
	}
	return result, nil
}

// syncPipeline reconciles p against the inventory. In most cases, this takes no more than one request to Fleet Management.
func (s *PipelineSyncer) syncPipeline(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (lifecycle.SyncResult, error) {
	ctx = s.bindStack(ctx, p)
	if pipelines.IsMirror(p) {
		result, err := s.syncMirror(ctx, p)
		return result, asMirrorFault(err)
	}
	if err := checkFormerMirror(p); err != nil {
		return lifecycle.SyncResult{}, err
	}
	if wasMirror(p) {
		pipelines.InheritMirrored(p, s.remoteName(p))
	}
	pipelines.InheritMigrated(p, s.remoteName(p))

	if err := pipelines.CheckModeAnnotations(p); err != nil {
		return lifecycle.SyncResult{}, &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: err}
	}
	if err := s.Tenancy.checkMatchers(ctx, p.Namespace, p.Spec.Matchers); err != nil {
		return lifecycle.SyncResult{}, err
	}
	s.updatePaused(p)
	if p.Status.Inherited { // skippedResult compares such a Pipeline with its pipeline
		if err := s.Inventory.Ensure(ctx); err != nil {
			return lifecycle.SyncResult{}, err
		}
	}
	if pipelines.IsDryRun(p) {
		return s.dryRun(ctx, p)
	}
	lifecycle.RemoveCondition(p, fleetmanagementv1alpha1.ConditionValidated)
	if p.Spec.Paused {
		return s.skippedResult(ctx, p, fleetmanagementv1alpha1.ReasonPaused, "The spec will not be applied while spec.paused is true."), nil
	}

	if err := s.ensureInventory(ctx, p); err != nil {
		return lifecycle.SyncResult{}, err
	}
	s.recordRefusal(p)
	decision, err := s.apply(ctx, p)
	if err != nil && fault.Of(err, "").Reason == fleetmanagementv1alpha1.ReasonValidationError {
		return lifecycle.SyncResult{
			Reason: fleetmanagementv1alpha1.ReasonValidationError, Message: err.Error(), Status: metav1.ConditionFalse, PollAfter: rejectedRetryDelay,
			// Keep the response out of the event. The response may contain secrets from spec.contents, and users who cannot read Pipelines
			// can often read events.
			EventMessage: "The pipeline was not applied because it is invalid. See the Synced condition.",
		}, s.applyStop(ctx, p)
	}
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	for _, duplicate := range decision.Duplicates {
		if err := s.deletePipeline(ctx, duplicate, "another pipeline has replaced it"); err != nil {
			return lifecycle.SyncResult{}, err
		}
		if decision.Elsewhere != nil {
			s.recordDeletion(p, fleetmanagementv1alpha1.EventDeleted, fmt.Sprintf("Deleted pipeline %s, which another cluster has replaced.", duplicate))
		}
	}
	return s.recordDecision(p, decision), nil
}

// applyStop disables p's pipeline if an invalid spec requests that, so that an emergency stop does not depend on the rest of the spec.
func (s *PipelineSyncer) applyStop(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error {
	managed := pipelines.Managed(s.buildInput(ctx, p))
	if s.desiredPipeline(p).Enabled || len(managed) == 0 {
		return nil
	}
	live := managed[0]
	if !live.Enabled || live.ID != p.Status.ID {
		return nil
	}
	live.Enabled = false
	written, err := s.API.UpdatePipeline(ctx, live)
	if err != nil {
		return err
	}
	pipelineLog(ctx, written).Info("Updated a pipeline", "cause", "the spec disables it, but is otherwise invalid")
	s.Inventory.Put(written)
	p.Status.SyncedHash = pipelines.Hash(written) // otherwise, reverting the spec would look like drift
	p.Status.Collectors = nil
	lifecycle.RemoveCondition(p, fleetmanagementv1alpha1.ConditionApplied)
	lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeNormal, fleetmanagementv1alpha1.EventUpdated, "Disabled the pipeline, and kept its previous contents.")
	return nil
}

// ensureInventory refreshes the inventory if it is too old for p. All Pipelines that wait for another cluster share one list request.
func (s *PipelineSyncer) ensureInventory(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error {
	if pipelines.IsAwaitingChange(p.Status.ManagedElsewhere, s.Clock.Now()) {
		return s.ensureListed(ctx, pipelines.MismatchRecheck)
	}
	return s.Inventory.Ensure(ctx)
}

// recordDecision updates p's status from a decision that has been carried out.
func (s *PipelineSyncer) recordDecision(p *fleetmanagementv1alpha1.Pipeline, decision pipelines.Decision) lifecycle.SyncResult {
	s.updateDrifted(p, decision)
	p.Status.ManagedElsewhere = decision.Elsewhere
	if slices.Contains(decision.Duplicates, p.Status.ID) {
		recordPipeline(&p.Status, fleetclient.Pipeline{})
	}
	if decision.Elsewhere != nil && decision.Elsewhere.MismatchTime != nil {
		p.Status.Collectors = nil
		lifecycle.SetCondition(p, s.Clock.Now(), metav1.Condition{
			Type: fleetmanagementv1alpha1.ConditionApplied, Status: metav1.ConditionUnknown,
			Reason: fleetmanagementv1alpha1.ReasonManagedElsewhere, Message: decision.Message,
		})
	}
	result := lifecycle.SyncResult{Reason: decision.Reason, Message: decision.Message, PollAfter: decision.RetryAfter}
	switch {
	case decision.Action == pipelines.Wait:
		result.Status = metav1.ConditionFalse
	case decision.Action == pipelines.Follow:
		result.Status, result.Silent = metav1.ConditionUnknown, true
	case decision.Elsewhere != nil:
		p.Status.SyncedHash = pipelines.Hash(s.desiredPipeline(p))
		p.Status.Inherited = false
	default:
		p.Status.SyncedHash, p.Status.Adopted = pipelines.Hash(s.desiredPipeline(p)), decision.Adopted
		p.Status.Inherited = decision.IsInherited
		recordPipeline(&p.Status, *decision.Live)
		if decision.IsInherited { // updateDrifted has recorded the event
			result.Status, result.Silent = metav1.ConditionFalse, true
			return result
		}
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonSynced, Message: appliedMessage(p), Silent: decision.Action != pipelines.None}
	}
	return result
}

// bindStack returns a context that is bound to the current stack. If p's status is left over from another stack, or from a pipeline that p
// previously mirrored, the status is reset.
func (s *PipelineSyncer) bindStack(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) context.Context {
	ctx, stack := s.API.Bind(ctx)
	if s.API.IsPreviousStackID(p.Status.Stack) {
		p.Status.Stack = stack
		fleetmigrate.PipelineStatus(p, s.effectiveName(p))
	}
	if p.Status.AdoptionBlockedGeneration != p.Generation {
		p.Status.AdoptionBlockedGeneration = 0
	}
	otherStack := stack != "" && p.Status.Stack != "" && p.Status.Stack != stack
	isManaging := p.Status.Inherited || controllerutil.ContainsFinalizer(p, fleetmanagementv1alpha1.PipelineFinalizer)
	wasMirror := !pipelines.IsMirror(p) && !isManaging && p.Status.ID != "" && p.Status.ID != p.Annotations[fleetmanagementv1alpha1.AnnotationPipelineID]
	if otherStack || wasMirror {
		p.Status = fleetmanagementv1alpha1.PipelineStatus{
			ObservedGeneration: p.Status.ObservedGeneration, AdoptionBlockedGeneration: p.Status.AdoptionBlockedGeneration,
			Conditions: p.Status.Conditions,
		}
		for _, condition := range []string{
			fleetmanagementv1alpha1.ConditionApplied, fleetmanagementv1alpha1.ConditionDrifted, fleetmanagementv1alpha1.ConditionValidated,
		} {
			lifecycle.RemoveCondition(p, condition)
		}
	}
	p.Status.Stack = cmp.Or(stack, p.Status.Stack)
	return ctx
}

// apply creates or updates p's pipeline as needed. In the returned decision, Live holds the resulting pipeline.
func (s *PipelineSyncer) apply(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (pipelines.Decision, error) {
	reread := ""
	// Never remove an existing finalizer here. An earlier request may have created the pipeline even though no response arrived.
	hadFinalizer := controllerutil.ContainsFinalizer(p, fleetmanagementv1alpha1.PipelineFinalizer)
	for range maxDecisions {
		input := s.buildInput(ctx, p)
		decision := pipelines.Decide(input)
		if id := findOutdated(input, decision); id != "" && id != reread {
			if err := s.readPipeline(ctx, id); err != nil {
				return decision, err
			}
			reread = id
			continue
		}
		if claimsUnowned(input, decision) {
			if err := s.Tenancy.checkAdoption(ctx, p.Namespace, *decision.Live); err != nil {
				return decision, err
			}
		}
		if decision.Action != pipelines.Create && decision.Action != pipelines.Update {
			if decision.Live == nil || !input.Owns(*decision.Live) && pipelines.ShouldOrphan(input, *decision.Live) {
				return decision, nil // no finalizer is needed, because deleting p requires no cleanup
			}
			return decision, lifecycle.EnsureFinalizer(ctx, s.Client, p, fleetmanagementv1alpha1.PipelineFinalizer)
		}
		if err := s.validateContents(p, decision); err != nil {
			return decision, err
		}
		managesNone := !hadFinalizer && p.Status.ID == "" && (decision.Live == nil || !input.Owns(*decision.Live))
		// A pipeline that was rejected before will probably be rejected again. In that case, add the finalizer before sending the request
		// only if there may be a pipeline to clean up.
		if !managesNone || !isRejected(p) {
			if err := lifecycle.EnsureFinalizer(ctx, s.Client, p, fleetmanagementv1alpha1.PipelineFinalizer); err != nil {
				return decision, err
			}
		}
		written, err := s.write(ctx, &decision)
		if s.mayRefuseScope(p, err) {
			if err = s.respellName(ctx, p); err == nil {
				continue
			}
		}
		switch {
		case err == nil:
			s.Inventory.Put(written)
			logWrite(ctx, decision, written)
			s.recordWrite(p, decision)
			decision.Live = &written
			return decision, lifecycle.EnsureFinalizer(ctx, s.Client, p, fleetmanagementv1alpha1.PipelineFinalizer)
		case errors.Is(err, fleetclient.ErrExists):
			err = s.findPipeline(ctx, decision.Write.Name)
		case fault.IgnoreNotFound(err) == nil:
			s.Inventory.Drop(decision.Write.ID)
			err = nil
		case managesNone && fault.Of(err, "").Reason == fleetmanagementv1alpha1.ReasonValidationError:
			return decision, cmp.Or(lifecycle.RemoveFinalizer(ctx, s.Client, p, fleetmanagementv1alpha1.PipelineFinalizer), err)
		default: // the write may have succeeded despite the error
			return decision, cmp.Or(lifecycle.EnsureFinalizer(ctx, s.Client, p, fleetmanagementv1alpha1.PipelineFinalizer), err)
		}
		if err != nil {
			return decision, err
		}
	}
	return pipelines.Decision{}, &fault.Fault{
		Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonSyncFailed, Err: errors.New("another client keeps changing the pipeline: check which other tools manage it"),
	}
}

// claimsUnowned reports whether a decision overwrites or inherits a pipeline that lacks the Pipeline's ownership metadata. Such a pipeline
// can have other matchers than the spec.
func claimsUnowned(input pipelines.Input, decision pipelines.Decision) bool {
	if decision.Live == nil || input.Owns(*decision.Live) {
		return false
	}
	return decision.Action == pipelines.Update || decision.IsInherited
}

// findOutdated returns the ID of a pipeline that must be read again before acting on a decision, or an empty string. Since the pipelines
// were last listed, another cluster may have adopted the pipeline, or may have applied the same commit.
func findOutdated(input pipelines.Input, decision pipelines.Decision) string {
	switch {
	case decision.Action == pipelines.Update && !input.Owns(*decision.Live):
		return decision.Live.ID
	case decision.IsFirstMatch && decision.Adopted:
		// Otherwise, an edit from before the adoption would appear in the next list, and be reverted.
		return decision.Live.ID
	case decision.Elsewhere == nil:
		return ""
	case pipelines.IsNewSpec(input.Pipeline), len(decision.Duplicates) > 0:
		return decision.Elsewhere.ID
	default:
		return ""
	}
}

// isRejected reports whether p's spec is invalid or was rejected by Fleet Management.
func isRejected(p *fleetmanagementv1alpha1.Pipeline) bool {
	synced := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced)
	return synced != nil && synced.Reason == fleetmanagementv1alpha1.ReasonValidationError && synced.ObservedGeneration == p.Generation
}

// validateContents returns a fault if p's contents or matchers are invalid, or if collectors would reject the write. Invalid Pipelines can
// be stored while the admission webhook is unavailable.
func (s *PipelineSyncer) validateContents(p *fleetmanagementv1alpha1.Pipeline, decision pipelines.Decision) error {
	before := p.DeepCopy()
	before.Spec.Contents, before.Spec.Matchers = "", nil // validation.Pipeline validates only changed fields
	if _, errs := validation.Pipeline(before, p, validation.Options{MaxPipelineBytes: s.MaxPipelineBytes}); len(errs) > 0 {
		return &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: errs.ToAggregate()}
	}
	if err := pipelines.CheckWrite(decision.Write, decision.Live); err != nil {
		return &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: err}
	}
	return nil
}

// write sends decision.Write to Fleet Management. If a rename is rejected, write creates a pipeline under the new name and adds the old
// pipeline to decision.Duplicates.
func (s *PipelineSyncer) write(ctx context.Context, decision *pipelines.Decision) (fleetclient.Pipeline, error) {
	if decision.Action == pipelines.Create {
		return s.API.CreatePipeline(ctx, decision.Write)
	}
	written, err := s.API.UpdatePipeline(ctx, decision.Write)
	if err == nil || decision.Live.Name == decision.Write.Name || fault.Of(err, "").Kind != fault.Terminal {
		return written, err
	}
	written, err = s.API.CreatePipeline(ctx, decision.Write)
	if err == nil {
		decision.Duplicates = append(decision.Duplicates, decision.Live.ID)
	}
	return written, err
}

func logWrite(ctx context.Context, decision pipelines.Decision, written fleetclient.Pipeline) {
	log := pipelineLog(ctx, written).WithValues("reason", decision.Reason, "cause", decision.Message)
	if written.ID == decision.Write.ID {
		log.Info("Updated a pipeline")
	} else {
		log.Info("Created a pipeline")
	}
}

func (s *PipelineSyncer) recordWrite(p *fleetmanagementv1alpha1.Pipeline, decision pipelines.Decision) {
	eventType := corev1.EventTypeNormal
	if len(decision.Drifted) > 0 || decision.IsShared {
		eventType = corev1.EventTypeWarning
	}
	lifecycle.RecordEvent(s.Recorder, p, eventType, decision.Reason, decision.Message)
	s.Metrics.recordDrift(driftCorrected, decision.Drifted)
	if decision.Reason == fleetmanagementv1alpha1.EventRenamed {
		s.Metrics.renames.Inc()
	}
}

// updateDrifted updates status.drift and the Drifted condition. The condition is set when another client has changed the pipeline and
// Candor has not reverted the change.
func (s *PipelineSyncer) updateDrifted(p *fleetmanagementv1alpha1.Pipeline, decision pipelines.Decision) {
	p.Status.Drift = decision.Drift
	if len(decision.Drifted) == 0 || decision.Action == pipelines.Create || decision.Action == pipelines.Update {
		lifecycle.RemoveCondition(p, fleetmanagementv1alpha1.ConditionDrifted)
		return
	}
	if !lifecycle.SetCondition(p, s.Clock.Now(), metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionDrifted, Status: metav1.ConditionTrue, Reason: decision.Reason, Message: decision.Message,
	}) {
		return
	}
	if decision.Reason == fleetmanagementv1alpha1.ReasonContended {
		s.Metrics.recordDrift(driftContended, decision.Drifted)
		return
	}
	s.Metrics.recordDrift(driftWarned, decision.Drifted)
	if decision.Action == pipelines.None { // otherwise, the event for the Synced condition already reports this reason
		lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeWarning, decision.Reason, decision.Message)
	}
}

func (s *PipelineSyncer) updatePaused(p *fleetmanagementv1alpha1.Pipeline) {
	if !p.Spec.Paused {
		if meta.IsStatusConditionTrue(p.Status.Conditions, fleetmanagementv1alpha1.ConditionPaused) {
			lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeNormal, fleetmanagementv1alpha1.EventResumed, "The Pipeline is no longer paused.")
		}
		lifecycle.RemoveCondition(p, fleetmanagementv1alpha1.ConditionPaused)
		return
	}
	const message = "Candor will not create or update the pipeline while spec.paused is true. Deletions are not paused."
	if lifecycle.SetCondition(p, s.Clock.Now(), metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionPaused, Status: metav1.ConditionTrue, Reason: fleetmanagementv1alpha1.ReasonPaused, Message: message,
	}) {
		lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeNormal, fleetmanagementv1alpha1.ReasonPaused, message)
	}
}

// skippedResult returns the SyncResult for a Pipeline that is paused or in dry-run mode. If the spec has already been applied, the Pipeline
// remains ready.
func (s *PipelineSyncer) skippedResult(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline, reason, message string) lifecycle.SyncResult {
	drifted := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionDrifted)
	exists := p.Status.ID != "" && (drifted == nil || drifted.Reason == fleetmanagementv1alpha1.ReasonRemoteModified)
	want, elsewhere := s.desiredPipeline(p), p.Status.ManagedElsewhere
	switch {
	case p.Status.SyncedHash != pipelines.Hash(want), pipelines.HasInheritedDifference(s.buildInput(ctx, p)): // Candor has not sent this spec
	case elsewhere != nil && elsewhere.MismatchTime == nil:
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonManagedElsewhere, Message: pipelines.DescribeElsewhere(elsewhere, want.Name), Silent: true}
	case elsewhere == nil && exists:
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonSynced, Message: appliedMessage(p), Silent: true}
	}
	// Do not record an event for a paused Pipeline, because updatePaused has already recorded one.
	return lifecycle.SyncResult{Reason: reason, Message: message, Status: metav1.ConditionFalse, Silent: reason == fleetmanagementv1alpha1.ReasonPaused}
}

func appliedMessage(p *fleetmanagementv1alpha1.Pipeline) string {
	message := "The spec was applied to pipeline " + p.Status.ID + "."
	if warning := pipelines.Warning(pipelines.Desired(p, p.Status.SyncedName)); warning != "" {
		message += " Warning: " + warning + "."
	}
	return message
}

// rereadPipeline refreshes the inventory entry for p's pipeline. If p's status has no ID, it looks up the pipeline by name, because the
// response to a create request may have been lost.
func (s *PipelineSyncer) rereadPipeline(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error {
	if p.Status.ID != "" {
		return s.readPipeline(ctx, p.Status.ID)
	}
	return s.findPipeline(ctx, s.remoteName(p))
}

// readPipeline fetches the pipeline with the given ID from Fleet Management and updates the inventory.
func (s *PipelineSyncer) readPipeline(ctx context.Context, id string) error {
	live, err := s.API.GetPipeline(ctx, id)
	switch {
	case err == nil:
		s.Inventory.Put(live)
	case fault.IgnoreNotFound(err) == nil:
		s.Inventory.Drop(id)
		return nil
	}
	return err
}

// findPipeline fetches the pipeline with the given name from Fleet Management and updates the inventory.
func (s *PipelineSyncer) findPipeline(ctx context.Context, name string) error {
	id, err := s.API.PipelineID(ctx, name)
	if err != nil {
		return fault.IgnoreNotFound(err)
	}
	return s.readPipeline(ctx, id)
}

func (s *PipelineSyncer) buildInput(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) pipelines.Input {
	return pipelines.Input{
		Pipeline: p, Name: s.remoteName(p), Cluster: s.Cluster, RetiredClusters: s.RetiredClusters,
		DriftPolicy: s.DriftPolicy, DeletedBy: s.findDeletingDiscovery(ctx, p), CheckInterval: cmp.Or(s.DriftInterval, defaultDriftInterval), Now: s.Clock.Now(), Live: s.Inventory,
		ManagerOf: func(live fleetclient.Pipeline) string { return s.findManager(ctx, p, live) },
	}
}

// findManager returns the namespace and name of the Pipeline that manages the live pipeline, or an empty string if no Pipeline in this
// cluster manages it. The function ignores p's own status.id.
func (s *PipelineSyncer) findManager(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline, live fleetclient.Pipeline) string {
	if owner, owned := pipelines.OwnerOf(live); owned && owner.Cluster == s.Cluster {
		key := client.ObjectKey{Namespace: owner.Namespace, Name: owner.Name}
		if err := s.Client.Get(ctx, key, &fleetmanagementv1alpha1.Pipeline{}); apierrors.IsNotFound(err) {
			return ""
		}
		return key.String()
	}
	var others fleetmanagementv1alpha1.PipelineList
	if err := s.Client.List(ctx, &others, client.MatchingFields{indexPipelineID: live.ID}, client.UnsafeDisableDeepCopy); err != nil {
		return "" // reads from the cache cannot fail while the controller is running
	}
	for i := range others.Items {
		if other := &others.Items[i]; other.UID != p.UID {
			return client.ObjectKeyFromObject(other).String()
		}
	}
	return ""
}

// recordPipeline copies the live pipeline's ID, name, timestamps and source into the Pipeline's status.
func recordPipeline(status *fleetmanagementv1alpha1.PipelineStatus, live fleetclient.Pipeline) {
	status.ID, status.SyncedName = live.ID, live.Name
	status.CreatedAt, status.UpdatedAt = toStatusTime(live.CreatedAt), toStatusTime(live.UpdatedAt)
	status.Source = nil
	if live.Source != nil {
		namespace := []rune(live.Source.Namespace)
		status.Source = &fleetmanagementv1alpha1.ObservedSource{Type: string(live.Source.Type), Namespace: string(namespace[:min(len(namespace), maxSourceNamespace)])}
	}
}

// toStatusTime truncates t to whole seconds to match the API server's precision. It returns nil if t is zero.
func toStatusTime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t.UTC().Truncate(time.Second)}
}

func (s *PipelineSyncer) desiredPipeline(p *fleetmanagementv1alpha1.Pipeline) fleetclient.Pipeline {
	return pipelines.Desired(p, s.remoteName(p))
}

// ClusterID returns the UID of the kube-system namespace, which identifies the cluster.
func ClusterID(ctx context.Context, reader client.Reader) (string, error) {
	var namespace corev1.Namespace
	if err := reader.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &namespace); err != nil {
		return "", fmt.Errorf("reading the cluster ID (the UID of the %s namespace): %w", metav1.NamespaceSystem, err)
	}
	return string(namespace.UID), nil
}
