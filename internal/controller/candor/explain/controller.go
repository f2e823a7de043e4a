// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package explain requests explanations from an LLM.
//
// Each request and its response are stored in an Explanation, so every request is visible. The controller stores an attempt and its maximum
// cost first, then rereads the policies and the Finding from the API server, and only then sends the request. Two replicas that briefly
// both act as leader can exceed a budget. A lock between leaders would not be worth its complexity.
package explain

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/retry"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/migrate"
)

// +kubebuilder:rbac:groups=candor.dev,resources=explanations/status;operatingpolicies/status,verbs=update

const (
	// batchDelay is how long the controller lets requests accumulate after an event, so that it can send the most urgent request first.
	batchDelay = 2 * time.Second
	// maxAttemptAge is the maximum time between recording an attempt and sending its request. If the request were sent later, it could
	// still be in progress at the attempt's deadline, and would then be sent again.
	maxAttemptAge = 10 * time.Second
	// storeTimeout is how long the controller keeps trying to store a response. A leader that cannot renew its lease exits before this
	// timeout expires.
	storeTimeout = 2 * time.Minute
)

// CallSlot is the zero-based index of a concurrency slot. Each slot handles one LLM request at a time. The explanation controller's work
// queue holds slots instead of Explanations. After a watch event, each free slot picks the most urgent pending request.
type CallSlot int32

// Reconciler sends LLM requests for pending Explanations. It prioritizes the most severe Findings and enforces the budgets. It
// manages the status of Explanations and the OperatingPolicy's LLMPaused condition.
type Reconciler struct {
	// Client must read its own writes. Otherwise, two slots could both spend the remaining budget.
	Client client.Client
	// APIReader reads from the API server instead of the cache.
	APIReader client.Reader
	Models    *llmsettings.Models
	Ledger    *migrate.Ledger
	Recorder  events.EventRecorder
	Clock     clock.PassiveClock
	Metrics   *llm.Metrics
	Watchdog  *lifecycle.Watchdog

	// mu ensures that only one slot at a time selects a request and records its attempt. It also guards the fields below.
	mu         sync.Mutex
	pause      llm.Pause
	rejections explanation.Rejections
	// pausedModel is the model that pause and rejections apply to.
	pausedModel llmsettings.ID
}

// Reconcile sends at most one request to the LLM, and then updates the LLMPaused condition.
func (r *Reconciler) Reconcile(ctx context.Context, slot CallSlot) (ctrl.Result, error) {
	result, err := r.sendNextRequest(ctx, slot)
	if err := errors.Join(err, r.updatePauseCondition(ctx)); err != nil {
		return ctrl.Result{}, err
	}
	return result, nil
}

func (r *Reconciler) sendNextRequest(ctx context.Context, slot CallSlot) (ctrl.Result, error) {
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, r.Client)
	if err != nil {
		return ctrl.Result{}, err
	}
	mode, err := r.Models.ObserveMode(ctx, operatingPolicy)
	if err != nil {
		return ctrl.Result{}, err
	}
	model := r.Models.Get(operatingPolicy)
	if model == nil || mode == candorv1alpha1.ModeAudit || slot >= CallSlot(model.MaxConcurrent) {
		return ctrl.Result{}, nil
	}
	request, recheckAfter, err := r.reserveRequest(ctx, slot, operatingPolicy, model)
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: batchDelay}, nil // the cache is stale, or another leader is processing this request
	}
	if request == nil || err != nil {
		return ctrl.Result{RequeueAfter: recheckAfter}, err
	}

	// From here on, the LLM service may bill for the request, so wait for the response and store it even if the manager shuts down.
	ctx = context.WithoutCancel(ctx)
	if isSent, err := r.sendRequest(ctx, request); err != nil {
		return ctrl.Result{}, err
	} else if !isSent {
		return ctrl.Result{RequeueAfter: batchDelay}, nil
	}
	return ctrl.Result{RequeueAfter: time.Millisecond}, nil // the slot is free for the next request
}

// reserveRequest selects the next request and reserves its maximum cost by recording an attempt. If no request can be sent, it returns nil
// and the time until the next check.
func (r *Reconciler) reserveRequest(ctx context.Context, slot CallSlot, operatingPolicy *candorv1alpha1.OperatingPolicy, m *candorv1alpha1.Model) (*explanation.PendingRequest, time.Duration, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if id := r.Models.ComputeID(m); id != r.pausedModel {
		r.pause, r.rejections, r.pausedModel = llm.Pause{}, explanation.Rejections{}, id
	}
	if reason, _ := r.Models.CheckModel(m); reason != "" {
		return nil, llmsettings.KeyCheckInterval, nil
	}
	now := r.Clock.Now()
	if r.pause.Err != nil && slot > 0 {
		return nil, llmsettings.KeyCheckInterval, nil // after the pause, slot 0 probes the LLM service with a single request
	} else if now.Before(r.pause.Until) {
		return nil, lifecycle.Earliest(llmsettings.KeyCheckInterval, lifecycle.UntilTime(r.pause.Until, now)), nil
	}

	var explanations candorv1alpha1.ExplanationList
	if err := r.Client.List(ctx, &explanations, client.UnsafeDisableDeepCopy); err != nil {
		return nil, 0, fmt.Errorf("listing Explanations: %w", err)
	}
	policies, err := cache.LoadPolicies(ctx, r.Client, metav1.NamespaceAll)
	if err != nil {
		return nil, 0, err
	}
	earlier, err := r.Ledger.Usage(ctx)
	if err != nil {
		return nil, 0, err
	}
	budgets := explanation.NewBudgets(operatingPolicy, policies, explanations.Items, now, earlier...)
	r.rejections = r.rejections.Pending(explanations.Items)
	var request *explanation.PendingRequest
	canSend, recheck := explanation.CanSendAny(explanations.Items, budgets, m)
	if canSend {
		findings, err := cache.ListFindings(ctx, r.Client, metav1.NamespaceAll)
		if err != nil {
			return nil, 0, err
		}
		request, recheck = explanation.Next(explanations.Items, findings, budgets, m, r.rejections)
	}
	if request == nil {
		r.pause.End() // any pause has elapsed, and there is no request to probe the LLM service with
		if slot == 0 && len(r.rejections) > 0 {
			return nil, lifecycle.Earliest(llmsettings.KeyCheckInterval, lifecycle.UntilTime(recheck, now)), nil
		}
		return nil, lifecycle.UntilTime(recheck, now), nil
	}
	request.Explanation = request.Explanation.DeepCopy()
	explanation.StartAttempt(request.Explanation, request.Finding.Namespace, request.MaxCost, now, now.Add(maxAttemptAge+time.Duration(m.TimeoutSeconds)*time.Second+storeTimeout))
	if err := r.Client.Status().Update(ctx, request.Explanation); err != nil {
		return nil, 0, fmt.Errorf("recording an attempt in Explanation %s: %w", request.Explanation.Name, err)
	}
	return request, 0, nil
}

// sendRequest sends a reserved request and stores the result in the Explanation. It reports whether the request was sent.
func (r *Reconciler) sendRequest(ctx context.Context, request *explanation.PendingRequest) (bool, error) {
	log := logf.FromContext(ctx).WithValues("Explanation", klog.KObj(request.Explanation), "Finding", klog.KObj(request.Finding))
	attempts := request.Explanation.Status.Attempts
	startTime := attempts[len(attempts)-1].StartTime

	model, err := r.confirmRequest(ctx, request, startTime.Time)
	if err != nil {
		log.Info("The LLM request was not sent", "cause", err.Error())
		return false, r.updateStatus(ctx, request.Explanation, func(e *candorv1alpha1.Explanation) { explanation.CancelAttempt(e, startTime, r.Clock.Now()) })
	}
	id, sendTime := r.Models.ComputeID(model), r.Clock.Now()
	result := explanation.Send(ctx, r.Models.NewBackend(model.Provider, model.BaseURL), model, []byte(request.Explanation.Spec.Request))
	r.Metrics.CountCall(model.Name, result.Outcome(), result.Usage, result.Price(model.Prices), r.Clock.Since(sendTime))
	logRequest(log.WithValues("model", model.Name), request.Finding, result)
	r.updatePause(id, request.Explanation, result.Err)
	return true, r.updateStatus(ctx, request.Explanation, func(e *candorv1alpha1.Explanation) {
		explanation.FinishAttempt(e, startTime, result, model.Prices, r.Clock.Now())
	})
}

// logRequest omits the text of an error, in which the LLM service can quote the prompt. The Explanation's condition has that text.
func logRequest(log logr.Logger, f *candorv1alpha1.Finding, result explanation.Result) {
	if e := f.Spec.Evidence; e != nil && e.Artifact.Repository != "" {
		log = log.WithValues("image", imageupdate.DescribeImage(e.Artifact))
	}

	if result.Err != nil {
		log.Info("The LLM request failed", "reason", result.Err.Reason, "billed", result.Err.Billed)
		return
	}
	log.Info("Sent an LLM request", "cause", "the Finding had no current explanation",
		"inputTokens", result.Usage.InputTokens, "outputTokens", result.Usage.OutputTokens)
}

// confirmRequest checks that the request is still needed and allowed, and returns the current model. It bypasses the cache, which may be
// stale.
func (r *Reconciler) confirmRequest(ctx context.Context, request *explanation.PendingRequest, startTime time.Time) (*candorv1alpha1.Model, error) {
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, r.APIReader)
	if err != nil {
		return nil, err
	}
	var f candorv1alpha1.Finding
	if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(request.Finding), &f); err != nil {
		return nil, fmt.Errorf("reading the Finding: %w", err)
	}
	policies, err := cache.ListPolicies(ctx, r.APIReader, findings.IdentityOf(&f))
	if err != nil {
		return nil, err
	}
	mode, err := r.Models.ObserveMode(ctx, operatingPolicy)
	if err != nil {
		return nil, err
	}
	model := r.Models.Get(operatingPolicy)
	switch {
	case model == nil || mode == candorv1alpha1.ModeAudit:
		return nil, errors.New("the OperatingPolicy no longer allows LLM requests")
	case !explanation.IsRequested(&f, policies, model) || explanationName(&f) != request.Explanation.Name:
		return nil, errors.New("the Finding no longer needs this explanation")
	case r.Clock.Now().Round(0).Sub(startTime) > maxAttemptAge: // Round strips the monotonic clock, which can stop during suspension
		return nil, errors.New("too much time has passed since the attempt was recorded")
	}
	return model, r.Watchdog.Check()
}

// updateStatus applies the change function to the latest version of e and writes the resulting status. Losing an LLM response would mean
// paying for another request, so every error except NotFound is retried until storeTimeout expires.
func (r *Reconciler) updateStatus(ctx context.Context, e *candorv1alpha1.Explanation, change func(*candorv1alpha1.Explanation)) error {
	var lastErr error
	err := wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, storeTimeout, true, func(ctx context.Context) (bool, error) {
		var latest candorv1alpha1.Explanation
		if lastErr = r.APIReader.Get(ctx, client.ObjectKeyFromObject(e), &latest); lastErr == nil {
			change(&latest)
			lastErr = r.Client.Status().Update(ctx, &latest)
		}
		return client.IgnoreNotFound(lastErr) == nil, nil
	})
	if err != nil {
		return fmt.Errorf("updating the status of Explanation %s: %w", e.Name, errors.Join(err, lastErr))
	}
	return nil
}

// updatePause starts, extends or ends the pause on LLM requests, depending on the result of e's request.
func (r *Reconciler) updatePause(id llmsettings.ID, e *candorv1alpha1.Explanation, requestErr *llm.Error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if id != r.pausedModel { // the model or its API key has changed since the request was sent
		return
	}
	now, isRejected := r.Clock.Now(), requestErr != nil && requestErr.Reason == llm.ConfigInvalid
	if !isRejected || !r.rejections.IsIsolated(e) {
		r.pause.Update(e.Name, requestErr, now)
	}
	if isRejected {
		r.rejections.Add(e, r.pause.Err != nil, now)
	} else if requestErr == nil && r.pause.Err == nil { // during a pause, the response is to a request from before the rejections
		r.rejections.Isolate()
	}
}

// updatePauseCondition sets the OperatingPolicy's LLMPaused condition while requests are paused, and removes it otherwise.
func (r *Reconciler) updatePauseCondition(ctx context.Context) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		operatingPolicy, err := cache.GetOperatingPolicy(ctx, r.Client)
		if err != nil || operatingPolicy == nil {
			return err
		}
		updated, becamePaused := operatingPolicy.DeepCopy(), false
		if m := r.Models.Get(updated); r.pause.Err == nil || m == nil || llmsettings.IsAuditMode(updated) {
			lifecycle.RemoveCondition(updated, candorv1alpha1.ConditionLLMPaused)
		} else {
			becamePaused = lifecycle.SetCondition(updated, r.Clock.Now(), metav1.Condition{
				Type: candorv1alpha1.ConditionLLMPaused, Status: metav1.ConditionTrue, Reason: string(r.pause.Err.Reason),
				Message: fmt.Sprintf("LLM requests are paused until %s. The latest request failed: %v.", r.pause.Until.UTC().Format(time.RFC3339), r.pause.Err.Err),
			})
		}
		if equality.Semantic.DeepEqual(operatingPolicy.Status, updated.Status) {
			return nil
		}
		err = r.Client.Status().Update(ctx, updated)
		if err == nil && becamePaused {
			lifecycle.RecordConditionEvent(r.Recorder, updated, candorv1alpha1.ConditionLLMPaused)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("updating the OperatingPolicy's LLMPaused condition: %w", err)
	}
	return nil
}

// SetupWithManager registers the explanation controller.
func (r *Reconciler) SetupWithManager(mgr manager.Manager, options controller.TypedOptions[CallSlot]) error {
	enqueueSlots := lifecycle.EnqueueAfter(batchDelay, func(ctx context.Context, _ client.Object) []CallSlot {
		slots := []CallSlot{0}                                        // even without a model, so that the LLMPaused condition is removed
		operatingPolicy, _ := cache.GetOperatingPolicy(ctx, r.Client) // Reconcile reports any error
		if model := r.Models.Get(operatingPolicy); model != nil {
			for slot := CallSlot(1); slot < CallSlot(model.MaxConcurrent); slot++ {
				slots = append(slots, slot)
			}
		}
		return slots
	})
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	err := builder.TypedControllerManagedBy[CallSlot](mgr).Named("explanation").WithOptions(options).
		Watches(&candorv1alpha1.Explanation{}, enqueueSlots).
		Watches(&candorv1alpha1.Finding{}, enqueueSlots, builder.WithPredicates(explanationReferenceChanged)).
		Watches(&candorv1alpha1.SignalPolicy{}, enqueueSlots, specChanged).
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, enqueueSlots, specChanged).
		Watches(cache.NamespaceType(), enqueueSlots, builder.WithPredicates(cache.NamespaceRelabeled)).
		Watches(&candorv1alpha1.OperatingPolicy{}, enqueueSlots, specChanged).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the explanation controller: %w", err)
	}
	return nil
}
