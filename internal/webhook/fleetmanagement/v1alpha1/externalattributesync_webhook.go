// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/validation"
)

// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-externalattributesync,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=externalattributesyncs,verbs=create,versions=v1alpha1,name=vexternalattributesync-v1alpha1.fleetmanagement.grafana.com,admissionReviewVersions=v1
// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-externalattributesync,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=externalattributesyncs,verbs=update,versions=v1alpha1,name=vexternalattributesync-update.fleetmanagement.grafana.com,admissionReviewVersions=v1,patch=`{"matchConditions":[{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`

// SetupExternalAttributeSyncWebhook registers the validating webhook for ExternalAttributeSyncs.
func SetupExternalAttributeSyncWebhook(mgr manager.Manager, o Options) error {
	return externalAttributeSyncValidator(o).register(mgr, &fleetmanagementv1alpha1.ExternalAttributeSync{})
}

func externalAttributeSyncValidator(o Options) validator[*fleetmanagementv1alpha1.ExternalAttributeSync] {
	return validator[*fleetmanagementv1alpha1.ExternalAttributeSync]{
		kind: "ExternalAttributeSync", disabledBy: o.DisabledBy,
		validate: func(old, obj *fleetmanagementv1alpha1.ExternalAttributeSync) ([]string, field.ErrorList) {
			return validation.ExternalAttributeSync(old, obj, o.Options)
		},
		authorize: []authorizeFunc[*fleetmanagementv1alpha1.ExternalAttributeSync]{syncTenancy.authorizer(o), secretAuthorizer(o)},
	}
}
