// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/validation"
)

// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-collector,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=collectors,verbs=create,versions=v1alpha1,name=vcollector-v1alpha1.fleetmanagement.grafana.com,admissionReviewVersions=v1
// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-collector,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=collectors,verbs=update,versions=v1alpha1,name=vcollector-update.fleetmanagement.grafana.com,admissionReviewVersions=v1,patch=`{"matchConditions":[{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`

// CollectorIDs finds Collectors by their ID.
type CollectorIDs interface {
	// FindDuplicate returns the namespace and name of another Collector in this cluster that has the same spec.id as c. It returns an empty
	// string if there is no such Collector.
	FindDuplicate(ctx context.Context, c *fleetmanagementv1alpha1.Collector) (duplicate string, err error)
}

// SetupCollectorWebhook registers the validating webhook for Collectors.
func SetupCollectorWebhook(mgr manager.Manager, o Options) error {
	return collectorValidator(o).register(mgr, &fleetmanagementv1alpha1.Collector{})
}

func collectorValidator(o Options) validator[*fleetmanagementv1alpha1.Collector] {
	v := validator[*fleetmanagementv1alpha1.Collector]{
		kind: "Collector", disabledBy: o.DisabledBy,
		validate: func(old, obj *fleetmanagementv1alpha1.Collector) ([]string, field.ErrorList) {
			return validation.Collector(old, obj, o.Options)
		},
		authorize: []authorizeFunc[*fleetmanagementv1alpha1.Collector]{collectorTenancy.authorizer(o)},
	}
	if o.CollectorIDs != nil {
		v.validateExternal = func(ctx context.Context, old, obj *fleetmanagementv1alpha1.Collector) ([]string, field.ErrorList) {
			if old != nil { // spec.id is immutable
				return nil, nil
			}
			return checkID(ctx, obj, o.CollectorIDs), nil
		}
	}
	return v
}

// checkID returns a warning if another Collector has the same ID as c. Duplicates are allowed because they occur briefly when a user moves
// a Collector to another namespace.
func checkID(ctx context.Context, c *fleetmanagementv1alpha1.Collector, ids CollectorIDs) []string {
	duplicate, err := ids.FindDuplicate(ctx, c)
	switch {
	case err != nil:
		log.FromContext(ctx).V(1).Info("Failed to check whether another Collector has the same ID", "error", err.Error())
		return nil
	case duplicate == "":
		return nil
	}
	return []string{fmt.Sprintf("spec.id: Collector %s has the same ID, and only one Collector per ID takes effect: delete one of the two Collectors", duplicate)}
}
