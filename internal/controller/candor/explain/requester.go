// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/migrate"
)

// +kubebuilder:rbac:groups=candor.dev,resources=explanations,verbs=get;list;watch;create

// Requester creates the Explanations that Findings need, and copies the responses to the Findings. The finding controller calls it, so that
// a Finding's status has one writer.
type Requester struct {
	Client client.Client
	// APIReader is used to read a Finding's entries, because the cache omits them.
	APIReader client.Reader
	Models    *llmsettings.Models
	Clock     clock.PassiveClock
}

// Update sets f's Explained condition, hypotheses and Explanation reference. If explanations are enabled and f is open and not
// suppressed, it also ensures that an Explanation exists for f's current content. If f is waiting for its Explanation to be
// restored from a backup, Update returns the time at which to call it again.
func (r *Requester) Update(ctx context.Context, f *candorv1alpha1.Finding) (time.Time, error) {
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, r.Client)
	if err != nil {
		return time.Time{}, err
	}
	model := r.Models.Get(operatingPolicy)
	if model == nil {
		lifecycle.RemoveCondition(f, candorv1alpha1.ConditionExplained)
		return time.Time{}, nil
	}
	policies, err := cache.ListPolicies(ctx, r.Client, findings.IdentityOf(f))
	if err != nil {
		return time.Time{}, err
	}
	mode, sharing := policy.ExplanationSettings(policies, f.Spec.Source.Provider)
	latest := candorv1alpha1.FindingExplanation{
		InputsHash: explanation.InputsHash(f, sharing, model), NewsHash: explanation.NewsHash(f, sharing, model),
	}

	var e *candorv1alpha1.Explanation
	if f.Status.Explanation != nil {
		if e, err = cache.GetExplanation(ctx, r.Client, f.Status.Explanation.Name); err != nil {
			return time.Time{}, err
		}
	}
	switch {
	case e == nil:
	case explanation.StillApplies(e, f, latest):
		f.Status.Explanation.InputsHash = latest.InputsHash
	case !isReady(e), !migrate.HasUnmarkedInputs(f, sharing, model):
		e = nil
	}

	var restoreDeadline time.Time
	isRetry := f.Annotations[candorv1alpha1.AnnotationRetry] != "" && e == nil // the Explanation may have been deleted before it was sent
	if findings.NeedsEnrichment(f) || isRetry {
		if mode == candorv1alpha1.ExplanationModeDisabled || !explanation.IsOpenAndUnsuppressed(f) {
			f.Status.Explanation, e = nil, nil
		} else if e == nil {
			if e, restoreDeadline, err = r.createExplanation(ctx, f, sharing, model); err != nil {
				return time.Time{}, err
			}
			latest.Name = e.Name
			f.Status.Explanation = &latest
		}
	} else if e == nil && meta.IsStatusConditionFalse(f.Status.Conditions, candorv1alpha1.ConditionExplained) {
		// The workload was rolled back before the Finding's new content was explained. If the earlier Explanation still exists, restore the
		// reference to it.
		earlier, _, err := r.buildExplanation(ctx, f, sharing, model)
		if err != nil {
			return time.Time{}, err
		}
		if e, err = cache.GetExplanation(ctx, r.Client, earlier.Name); err != nil {
			return time.Time{}, err
		}
		f.Status.Explanation = nil
		if e != nil {
			latest.Name = e.Name
			f.Status.Explanation = &latest
		}
	}
	if e != nil && isReady(e) {
		f.Status.Hypotheses, f.Status.EnrichedFingerprint = e.Status.Hypotheses, f.Status.Fingerprint
	}
	if e != nil && sharing == candorv1alpha1.SharingNone && f.Annotations[candorv1alpha1.AnnotationOriginalUID] == "" {
		if err := lifecycle.SetAnnotation(ctx, r.Client, f, candorv1alpha1.AnnotationOriginalUID, string(f.UID)); err != nil {
			return time.Time{}, err
		}
	}
	explained := explainedCondition(f, e, mode)
	if !restoreDeadline.IsZero() && explained.Reason == candorv1alpha1.ReasonPending {
		explained.Message = fmt.Sprintf("Waiting until %s for Explanation %s to be restored.",
			restoreDeadline.UTC().Format(time.RFC3339), e.Name)
	}
	if operatingPolicy == nil && explained.Reason == candorv1alpha1.ReasonPending {
		// The explanation controller reports any error, which must not block the rest of the Finding's status.
		if lastMode, _ := r.Models.ObserveMode(ctx, nil); lastMode == candorv1alpha1.ModeAudit {
			explained.Message = "The OperatingPolicy was deleted in Audit mode. To send LLM requests, create one in Active mode."
		}
	}
	lifecycle.SetCondition(f, r.Clock.Now(), explained)
	return restoreDeadline, nil
}

func isReady(e *candorv1alpha1.Explanation) bool {
	return meta.IsStatusConditionTrue(e.Status.Conditions, candorv1alpha1.ConditionReady)
}

// explainedCondition returns the Explained condition. e is the Explanation for the Finding's current content, or nil if there is none.
func explainedCondition(f *candorv1alpha1.Finding, e *candorv1alpha1.Explanation, mode candorv1alpha1.ExplanationMode) metav1.Condition {
	c := metav1.Condition{Type: candorv1alpha1.ConditionExplained, Status: metav1.ConditionFalse}
	last := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionExplained)
	switch {
	case !findings.NeedsEnrichment(f):
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, candorv1alpha1.ReasonExplained, "The explanation is up to date."
		if e != nil && e.Status.Model != "" {
			c.Message = fmt.Sprintf("Explained by %s.", e.Status.Model)
		} else if last != nil && last.Status == metav1.ConditionTrue {
			c.Message = last.Message
		}
	case meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed):
		c.Reason, c.Message = candorv1alpha1.ReasonSuppressed, "Suppressed Findings are not explained."
	case !explanation.IsOpenAndUnsuppressed(f):
		c.Reason, c.Message = candorv1alpha1.ReasonNotOpen, "Only open Findings are explained."
	case f.Spec.Source.Provider == coverage.Provider:
		c.Reason, c.Message = candorv1alpha1.ReasonDisabled, "Findings of the coverage provider are not explained."
	case mode == candorv1alpha1.ExplanationModeDisabled:
		c.Reason, c.Message = candorv1alpha1.ReasonDisabled, "Explanations are disabled because a SignalPolicy in this namespace sets spec.explanations.mode to Disabled."
		if len(f.Status.ClusterPolicies) > 0 {
			c.Message = "Explanations are disabled because no policy enables them, or because a policy sets spec.explanations.mode to Disabled."
		}
	case explanation.IsPending(e):
		c.Reason, c.Message = candorv1alpha1.ReasonPending, fmt.Sprintf("The LLM has not responded yet. For details, see Explanation %s.", e.Name)
	default:
		c.Reason, c.Message = candorv1alpha1.ReasonFailed, meta.FindStatusCondition(e.Status.Conditions, candorv1alpha1.ConditionReady).Message
	}
	return c
}

// buildExplanation returns the Explanation for a Finding's current content, and the Finding's explanation.RestoreDeadline. It does not
// create the Explanation in the cluster.
func (r *Requester) buildExplanation(
	ctx context.Context, cached *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing, model *candorv1alpha1.Model,
) (*candorv1alpha1.Explanation, time.Time, error) {
	var f candorv1alpha1.Finding
	if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(cached), &f); err != nil {
		return nil, time.Time{}, fmt.Errorf("reading the evidence for Finding %s/%s: %w", cached.Namespace, cached.Name, err)
	}
	request, err := r.Models.NewBackend(model.Provider, model.BaseURL).Render(llm.Compose(f.Spec, f.Namespace, sharing), model)
	if err != nil {
		return nil, time.Time{}, fmt.Errorf("composing the request for Finding %s/%s: %w", f.Namespace, f.Name, err)
	}
	return explanation.New(&f, sharing, model, request), explanation.RestoreDeadline(&f), nil
}

// createExplanation returns the Explanation for f, creating it if necessary. If a restore may still create the Explanation, it only returns
// the time until which to wait.
func (r *Requester) createExplanation(
	ctx context.Context, f *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing, model *candorv1alpha1.Model,
) (*candorv1alpha1.Explanation, time.Time, error) {
	e, restoreDeadline, err := r.buildExplanation(ctx, f, sharing, model)
	if err != nil {
		return nil, time.Time{}, err
	}
	if existing, err := cache.GetExplanation(ctx, r.Client, e.Name); existing != nil || err != nil {
		return existing, time.Time{}, err
	}
	if r.Clock.Now().Before(restoreDeadline) {
		return e, restoreDeadline, nil
	}
	metav1.SetMetaDataAnnotation(&e.ObjectMeta, candorv1alpha1.AnnotationCreationTime, r.Clock.Now().UTC().Format(time.RFC3339))
	if err := r.Client.Create(ctx, e); err != nil && !apierrors.IsAlreadyExists(err) {
		return nil, time.Time{}, fmt.Errorf("creating Explanation %s: %w", e.Name, err)
	}
	return e, time.Time{}, nil
}

// AddWatches adds watches for the resources that a Finding's explanation depends on.
func (r *Requester) AddWatches(b *builder.Builder) *builder.Builder {
	responseChanged := predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool {
			before, after := e.ObjectOld.(*candorv1alpha1.Explanation), e.ObjectNew.(*candorv1alpha1.Explanation)
			return explanation.IsPending(before) != explanation.IsPending(after) || !equality.Semantic.DeepEqual(before.Status.Hypotheses, after.Status.Hypotheses)
		},
	}
	// An update to an Explanation enqueues only the Findings that refer to it, but the LLM response can arrive before the reference is
	// stored. To cover that case, reconcile the Finding again when its reference changes.
	return b.
		Watches(&candorv1alpha1.Finding{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(explanationReferenceChanged)).
		Watches(&candorv1alpha1.Explanation{}, handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
			return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.FindingList{}, client.MatchingFields{cache.IndexExplanation: o.GetName()})
		}), builder.WithPredicates(responseChanged))
}

// explanationReferenceChanged matches events in which a Finding starts or stops referring to an Explanation.
var explanationReferenceChanged = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		return explanationName(e.ObjectOld.(*candorv1alpha1.Finding)) != explanationName(e.ObjectNew.(*candorv1alpha1.Finding))
	},
	DeleteFunc: func(e event.DeleteEvent) bool { return explanationName(e.Object.(*candorv1alpha1.Finding)) != "" },
}

func explanationName(f *candorv1alpha1.Finding) string {
	if f.Status.Explanation == nil {
		return ""
	}
	return f.Status.Explanation.Name
}
