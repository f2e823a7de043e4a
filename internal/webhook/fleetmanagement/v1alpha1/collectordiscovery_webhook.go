// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/validation"
)

// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-collectordiscovery,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=collectordiscoveries,verbs=create,versions=v1alpha1,name=vcollectordiscovery-v1alpha1.fleetmanagement.grafana.com,admissionReviewVersions=v1
// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-collectordiscovery,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=collectordiscoveries,verbs=update,versions=v1alpha1,name=vcollectordiscovery-update.fleetmanagement.grafana.com,admissionReviewVersions=v1,patch=`{"matchConditions":[{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`

// SetupCollectorDiscoveryWebhook registers the validating webhook for CollectorDiscoveries.
func SetupCollectorDiscoveryWebhook(mgr manager.Manager, o Options) error {
	return collectorDiscoveryValidator(o).register(mgr, &fleetmanagementv1alpha1.CollectorDiscovery{})
}

func collectorDiscoveryValidator(o Options) validator[*fleetmanagementv1alpha1.CollectorDiscovery] {
	return validator[*fleetmanagementv1alpha1.CollectorDiscovery]{
		kind: "CollectorDiscovery", disabledBy: o.DisabledBy,
		validate: validation.CollectorDiscovery,
		authorize: []authorizeFunc[*fleetmanagementv1alpha1.CollectorDiscovery]{
			collectorDiscoveryTenancy.authorizer(o), collectorDiscoveryAccess.authorizer(o),
		},
	}
}

var collectorDiscoveryAccess = targetAccess[*fleetmanagementv1alpha1.CollectorDiscovery]{
	resource: "collectors",
	target:   func(d *fleetmanagementv1alpha1.CollectorDiscovery) string { return d.Spec.TargetNamespace },
	spec:     func(d *fleetmanagementv1alpha1.CollectorDiscovery) any { return d.Spec },
}
