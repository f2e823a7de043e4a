// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// +kubebuilder:rbac:groups=candor.dev,resources=suppressions;clustersuppressions,verbs=patch
// +kubebuilder:rbac:groups=candor.dev,resources=suppressions/status,verbs=update

// SuppressionReconciler updates each Suppression's status with the number of matching Findings and the expiration time. It does not apply
// Suppressions to Findings. The report controller and the finding controller do that.
type SuppressionReconciler struct {
	Client client.Client
	Clock  clock.PassiveClock
}

// Sync implements lifecycle.Syncer.
func (r *SuppressionReconciler) Sync(ctx context.Context, s *candorv1alpha1.Suppression) (lifecycle.SyncResult, error) {
	policies, err := cache.LoadPolicies(ctx, r.Client, s.Namespace)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	ignored := policies.IgnoredProviders(s.Namespace)
	result, err := syncSuppression(ctx, r.Client, s, &s.Status, ignored, r.Clock.Now())
	if err != nil || len(ignored) == 0 || result.Reason == candorv1alpha1.ReasonExpired {
		return result, err
	}
	if result.Reason == candorv1alpha1.ReasonNoMatch {
		result.Reason, result.Message = candorv1alpha1.ReasonIgnored, "The Suppression has no effect."
	}
	result.Message += " " + suppression.DescribeIgnored(ignored)
	return result, nil
}

// syncSuppression updates the status of a Suppression or ClusterSuppression, and records its creation time.
func syncSuppression(
	ctx context.Context, c client.Client, s lifecycle.Object, status *candorv1alpha1.SuppressionStatus, ignoredProviders []string, now time.Time,
) (lifecycle.SyncResult, error) {
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, c)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	// Another admission controller may refuse the annotation, which must not hide the status.
	var annotationErr error
	created := suppression.CreationTime(s).UTC().Format(time.RFC3339)
	if s.GetAnnotations()[candorv1alpha1.AnnotationCreationTime] != created {
		annotationErr = lifecycle.SetAnnotation(ctx, c, s, candorv1alpha1.AnnotationCreationTime, created)
		if apierrors.IsConflict(annotationErr) {
			return lifecycle.SyncResult{}, annotationErr
		}
	}
	maxAge := suppression.MaxAge(operatingPolicy)
	rule := suppression.RuleOf(s, maxAge)
	rule.IgnoredProviders, status.IgnoredProviders = ignoredProviders, ignoredProviders
	status.Findings, status.ExampleFinding, status.ExpirationTime = 0, "", nil
	if !rule.Expiration.IsZero() {
		status.ExpirationTime = new(metav1.NewTime(rule.Expiration).Rfc3339Copy()) // the API server stores whole seconds
	}
	lifecycle.SetCondition(s, now, expiredCondition(rule, maxAge, now))
	if !rule.IsActive(now) {
		message := fmt.Sprintf("Expired at %s.", rule.Expiration.UTC().Format(time.RFC3339))
		return lifecycle.SyncResult{Reason: candorv1alpha1.ReasonExpired, Message: message, Retry: annotationErr}, nil
	}
	list, err := cache.ListSuppressedFindings(ctx, c, rule)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	for _, f := range list {
		name := f.Name
		if rule.Namespace == "" {
			name = findings.Truncate(f.Namespace+"/"+f.Name, 253)
		}
		status.Findings, status.ExampleFinding = status.Findings+1, min(cmp.Or(status.ExampleFinding, name), name)
	}
	result := lifecycle.SyncResult{
		PollAfter: lifecycle.UntilTime(rule.Expiration, now), Reason: candorv1alpha1.ReasonActive, Retry: annotationErr,
		Message: fmt.Sprintf("Matches %s%s.", findings.FormatCount(status.Findings, "Finding"), suppression.FormatUntil(rule.Expiration)),
	}
	switch hasFingerprint := rule.Spec.Fingerprint != ""; {
	case len(list) > 0 && hasFingerprint:
		source := slices.MinFunc(list, func(a, b *candorv1alpha1.Finding) int { return cmp.Compare(a.Name, b.Name) }).Spec.Source
		result.Message += fmt.Sprintf(" The %s ends when the Finding of %s/%s changes.", rule.Kind, source.Kind, source.Name)
	case len(list) > 0:
		// The message is complete.
	case hasFingerprint && len(cache.ListSelectedFindings(ctx, c, rule)) == 0:
		result.Reason, result.Message = candorv1alpha1.ReasonNoMatch, suppression.DescribeEnded(rule.Kind)
	default:
		scope := "this namespace"
		if rule.Namespace == "" {
			scope = "the selected namespaces"
		}
		result.Reason = candorv1alpha1.ReasonNoMatch
		result.Message = fmt.Sprintf("No Findings in %s match the %s. A Finding must match every selector in the spec. "+
			"Copy the selector values from the output of 'kubectl get finding -o yaml'.", scope, rule.Kind)
	}
	return result, nil
}

func expiredCondition(rule suppression.Rule, maxAge time.Duration, now time.Time) metav1.Condition {
	c := metav1.Condition{Type: candorv1alpha1.ConditionExpired, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonExpired}
	switch {
	case rule.IsActive(now):
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, candorv1alpha1.ReasonActive, fmt.Sprintf("The %s has not expired.", rule.Kind)
	case rule.IsLimitedByMaxAge():
		c.Message = fmt.Sprintf("The %[1]s is older than the OperatingPolicy's spec.suppression.maxDays allows (%[2]d days). "+
			"To renew the %[1]s, create a copy with another name and without the %[3]s annotation.",
			rule.Kind, int(maxAge.Hours()/24), candorv1alpha1.AnnotationCreationTime)
	default:
		c.Message = fmt.Sprintf("spec.expiresAt is in the past. To renew the %s, set the field to a future time.", rule.Kind)
	}
	return c
}

// SetupWithManager registers the suppression controller.
func (r *SuppressionReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	all := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, _ client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.SuppressionList{})
	})
	inNamespace := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, namespace client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.SuppressionList{}, client.InNamespace(namespace.GetName()))
	})
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	b := lifecycle.BuilderFor(mgr, options, "suppression", &candorv1alpha1.Suppression{}, predicate.AnnotationChangedPredicate{}).
		Watches(&candorv1alpha1.Finding{}, handler.EnqueueRequestsFromMapFunc(r.requestsForFinding),
			builder.WithPredicates(cache.AfterInitialList, predicate.GenerationChangedPredicate{})).
		Watches(&candorv1alpha1.OperatingPolicy{}, all, specChanged).
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, all, specChanged).
		Watches(cache.NamespaceType(), inNamespace, builder.WithPredicates(cache.NamespaceRelabeled))
	return lifecycle.CompleteWithCondition(b, mgr, r.Clock, r, candorv1alpha1.ConditionReady)
}

// requestsForFinding returns a request for each Suppression that matches the Finding or any of its entries.
func (r *SuppressionReconciler) requestsForFinding(ctx context.Context, o client.Object) []reconcile.Request {
	return cache.RequestsForRules(ctx, r.Client, o.(*candorv1alpha1.Finding), suppression.KindSuppression)
}
