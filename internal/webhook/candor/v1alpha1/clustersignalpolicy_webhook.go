// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/validation"
)

// +kubebuilder:webhook:path=/validate-candor-dev-v1alpha1-clustersignalpolicy,mutating=false,failurePolicy=ignore,sideEffects=None,timeoutSeconds=5,groups=candor.dev,resources=clustersignalpolicies,verbs=create;update,versions=v1alpha1,name=vclustersignalpolicy-v1alpha1.candor.dev,admissionReviewVersions=v1

type clusterPolicyValidator struct{ providers []string }

// SetupClusterSignalPolicyWebhook is like SetupSignalPolicyWebhook for ClusterSignalPolicies.
func SetupClusterSignalPolicyWebhook(mgr manager.Manager, providers []string) error {
	err := builder.WebhookManagedBy(mgr, &candorv1alpha1.ClusterSignalPolicy{}).WithValidator(clusterPolicyValidator{providers}).Complete()
	if err != nil {
		return fmt.Errorf("setting up the ClusterSignalPolicy webhook: %w", err)
	}
	return nil
}

// ValidateCreate implements admission.Validator.
func (v clusterPolicyValidator) ValidateCreate(_ context.Context, p *candorv1alpha1.ClusterSignalPolicy) (admission.Warnings, error) {
	return v.validate(nil, p)
}

// ValidateUpdate implements admission.Validator. It never rejects a change to the metadata, such as the removal of a finalizer.
func (v clusterPolicyValidator) ValidateUpdate(_ context.Context, old, p *candorv1alpha1.ClusterSignalPolicy) (admission.Warnings, error) {
	if old.Generation == p.Generation {
		return nil, nil
	}
	old.TranslateDeprecated()
	return v.validate(new(policy.FromCluster(old)), p)
}

// ValidateDelete implements admission.Validator.
func (v clusterPolicyValidator) ValidateDelete(context.Context, *candorv1alpha1.ClusterSignalPolicy) (admission.Warnings, error) {
	return nil, nil
}

func (v clusterPolicyValidator) validate(
	old *candorv1alpha1.SignalPolicy, p *candorv1alpha1.ClusterSignalPolicy,
) (admission.Warnings, error) {
	deprecated := p.TranslateDeprecated()
	converted := policy.FromCluster(p)
	if problems := validation.ClusterPolicySelectors(p); len(problems) > 0 {
		return nil, apierrors.NewInvalid(candorv1alpha1.GroupVersion.WithKind(converted.Kind).GroupKind(), p.Name, problems)
	}
	converted.Spec.Providers = p.Spec.Providers
	return slices.Concat(deprecated, validation.SignalPolicy(old, &converted, v.providers), validation.ClusterFixes(p)), nil
}
