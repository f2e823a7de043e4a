// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/validation"
)

// +kubebuilder:webhook:path=/validate-candor-dev-v1alpha1-operatingpolicy,mutating=false,failurePolicy=ignore,sideEffects=None,timeoutSeconds=5,groups=candor.dev,resources=operatingpolicies,verbs=create;update,versions=v1alpha1,name=voperatingpolicy-v1alpha1.candor.dev,admissionReviewVersions=v1

type operatingPolicyValidator struct{}

// SetupOperatingPolicyWebhook registers the validating webhook for the OperatingPolicy.
func SetupOperatingPolicyWebhook(mgr manager.Manager) error {
	err := builder.WebhookManagedBy(mgr, &candorv1alpha1.OperatingPolicy{}).WithValidator(operatingPolicyValidator{}).Complete()
	if err != nil {
		return fmt.Errorf("setting up the OperatingPolicy webhook: %w", err)
	}
	return nil
}

// ValidateCreate implements admission.Validator.
func (operatingPolicyValidator) ValidateCreate(_ context.Context, p *candorv1alpha1.OperatingPolicy) (admission.Warnings, error) {
	deprecated := p.TranslateDeprecated()
	return append(deprecated, validation.OperatingPolicy(p)...), nil
}

// ValidateUpdate implements admission.Validator.
func (v operatingPolicyValidator) ValidateUpdate(ctx context.Context, _, p *candorv1alpha1.OperatingPolicy) (admission.Warnings, error) {
	return v.ValidateCreate(ctx, p)
}

// ValidateDelete implements admission.Validator.
func (operatingPolicyValidator) ValidateDelete(context.Context, *candorv1alpha1.OperatingPolicy) (admission.Warnings, error) {
	return nil, nil
}
