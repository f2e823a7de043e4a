// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/validation"
)

// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-remoteattributepolicy,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=remoteattributepolicies,verbs=create,versions=v1alpha1,name=vremoteattributepolicy-v1alpha1.fleetmanagement.grafana.com,admissionReviewVersions=v1
// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-remoteattributepolicy,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=remoteattributepolicies,verbs=update,versions=v1alpha1,name=vremoteattributepolicy-update.fleetmanagement.grafana.com,admissionReviewVersions=v1,patch=`{"matchConditions":[{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`

// SetupRemoteAttributePolicyWebhook registers the validating webhook for RemoteAttributePolicies.
func SetupRemoteAttributePolicyWebhook(mgr manager.Manager, o Options) error {
	return remoteAttributePolicyValidator(o).register(mgr, &fleetmanagementv1alpha1.RemoteAttributePolicy{})
}

func remoteAttributePolicyValidator(o Options) validator[*fleetmanagementv1alpha1.RemoteAttributePolicy] {
	return validator[*fleetmanagementv1alpha1.RemoteAttributePolicy]{
		kind: "RemoteAttributePolicy", disabledBy: o.DisabledBy,
		validate: func(old, obj *fleetmanagementv1alpha1.RemoteAttributePolicy) ([]string, field.ErrorList) {
			return validation.RemoteAttributePolicy(old, obj, o.Options)
		},
		authorize: []authorizeFunc[*fleetmanagementv1alpha1.RemoteAttributePolicy]{policyTenancy.authorizer(o)},
	}
}
