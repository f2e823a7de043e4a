// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package v1alpha1 contains the validating webhooks for candor.dev/v1alpha1.
package v1alpha1

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/validation"
)

// +kubebuilder:webhook:path=/validate-candor-dev-v1alpha1-signalpolicy,mutating=false,failurePolicy=ignore,sideEffects=None,timeoutSeconds=5,groups=candor.dev,resources=signalpolicies,verbs=create;update,versions=v1alpha1,name=vsignalpolicy-v1alpha1.candor.dev,admissionReviewVersions=v1

type signalPolicyValidator struct{ providers []string }

// SetupSignalPolicyWebhook registers the validating webhook for SignalPolicies. The providers argument lists the valid values for
// spec.providers.
func SetupSignalPolicyWebhook(mgr manager.Manager, providers []string) error {
	err := builder.WebhookManagedBy(mgr, &candorv1alpha1.SignalPolicy{}).WithValidator(signalPolicyValidator{providers}).Complete()
	if err != nil {
		return fmt.Errorf("setting up the SignalPolicy webhook: %w", err)
	}
	return nil
}

// ValidateCreate implements admission.Validator.
func (v signalPolicyValidator) ValidateCreate(_ context.Context, p *candorv1alpha1.SignalPolicy) (admission.Warnings, error) {
	return v.validate(nil, p)
}

// ValidateUpdate implements admission.Validator. It never rejects a change to the metadata, such as the removal of a finalizer.
func (v signalPolicyValidator) ValidateUpdate(_ context.Context, old, p *candorv1alpha1.SignalPolicy) (admission.Warnings, error) {
	old.TranslateDeprecated()
	return v.validate(old, p)
}

// ValidateDelete implements admission.Validator.
func (v signalPolicyValidator) ValidateDelete(context.Context, *candorv1alpha1.SignalPolicy) (admission.Warnings, error) {
	return nil, nil
}

func (v signalPolicyValidator) validate(old, p *candorv1alpha1.SignalPolicy) (admission.Warnings, error) {
	isNewSpec := old == nil || old.Generation != p.Generation
	if problems := validation.PolicySelectors(p); len(problems) > 0 && isNewSpec {
		return nil, apierrors.NewInvalid(candorv1alpha1.GroupVersion.WithKind("SignalPolicy").GroupKind(), p.Name, problems)
	}

	deprecated := p.TranslateDeprecated()
	return append(deprecated, validation.SignalPolicy(old, p, v.providers)...), nil
}
