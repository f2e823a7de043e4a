// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/validation"
)

// +kubebuilder:webhook:path=/validate-candor-dev-v1alpha1-suppression,mutating=false,failurePolicy=ignore,sideEffects=None,timeoutSeconds=5,groups=candor.dev,resources=suppressions,verbs=create;update,versions=v1alpha1,name=vsuppression-v1alpha1.candor.dev,admissionReviewVersions=v1
// +kubebuilder:webhook:path=/validate-candor-dev-v1alpha1-clustersuppression,mutating=false,failurePolicy=ignore,sideEffects=None,timeoutSeconds=5,groups=candor.dev,resources=clustersuppressions,verbs=create;update,versions=v1alpha1,name=vclustersuppression-v1alpha1.candor.dev,admissionReviewVersions=v1

// suppressionValidator validates Suppressions or ClusterSuppressions.
type suppressionValidator[T client.Object] struct {
	reader client.Reader
	clock  clock.PassiveClock
}

// SetupSuppressionWebhooks registers the validating webhooks for Suppressions and ClusterSuppressions.
func SetupSuppressionWebhooks(mgr manager.Manager, c clock.PassiveClock) error {
	err := errors.Join(
		setUpSuppressionWebhook(mgr, c, &candorv1alpha1.Suppression{}), setUpSuppressionWebhook(mgr, c, &candorv1alpha1.ClusterSuppression{}))
	if err != nil {
		return fmt.Errorf("setting up the Suppression webhooks: %w", err)
	}
	return nil
}

func setUpSuppressionWebhook[T client.Object](mgr manager.Manager, c clock.PassiveClock, kind T) error {
	return builder.WebhookManagedBy(mgr, kind).WithValidator(suppressionValidator[T]{mgr.GetClient(), c}).Complete()
}

// ValidateCreate implements admission.Validator.
func (v suppressionValidator[T]) ValidateCreate(ctx context.Context, s T) (admission.Warnings, error) {
	return v.validate(ctx, s, true)
}

// ValidateUpdate implements admission.Validator. It never rejects a change to the metadata, such as the removal of a finalizer.
func (v suppressionValidator[T]) ValidateUpdate(ctx context.Context, before, s T) (admission.Warnings, error) {
	return v.validate(ctx, s, before.GetGeneration() != s.GetGeneration())
}

// ValidateDelete implements admission.Validator.
func (v suppressionValidator[T]) ValidateDelete(context.Context, T) (admission.Warnings, error) {
	return nil, nil
}

// validate omits the warning about the maximum age if the OperatingPolicy cannot be read. In that case, users can still see the expiration
// time in the status.
func (v suppressionValidator[T]) validate(ctx context.Context, resource client.Object, isNewSpec bool) (admission.Warnings, error) {
	var warnings admission.Warnings
	switch s := resource.(type) {
	case *candorv1alpha1.Suppression:
		warnings = s.TranslateDeprecated()
	case *candorv1alpha1.ClusterSuppression:
		if problems := validation.NamespaceSelector(s.Spec.NamespaceSelector); len(problems) > 0 && isNewSpec {
			return nil, apierrors.NewInvalid(candorv1alpha1.GroupVersion.WithKind(suppression.KindClusterSuppression).GroupKind(), s.Name, problems)
		}
	}
	var maxAge time.Duration
	var operating candorv1alpha1.OperatingPolicy
	key := client.ObjectKey{Name: candorv1alpha1.OperatingPolicyName}
	if err := v.reader.Get(ctx, key, &operating, client.DisableReadYourWritesConsistency); err == nil {
		maxAge = suppression.MaxAge(&operating)
	}
	return append(warnings, validation.Suppression(resource, maxAge, v.clock.Now())...), nil
}
