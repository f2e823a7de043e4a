// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
)

// SettingsOf returns the settings in c's spec.
func SettingsOf(c *fleetmanagementv1alpha1.Collector) Settings {
	return Settings{Name: c.Spec.Name, Enabled: c.Spec.Enabled}
}

// HasInheritedSettings reports whether c's status shows a difference in the Settings that is older than a migration, and whether the spec
// is still the same. fleet-management-operator never applied the Settings, and called a Collector synced although they differed. Candor
// does that only together with the Drifted condition.
//
// Attributes are never inherited, because that operator reverted them too.
func HasInheritedSettings(c *fleetmanagementv1alpha1.Collector) bool {
	isTrueForSpec := func(conditionType string) bool {
		condition := meta.FindStatusCondition(c.Status.Conditions, conditionType)
		return condition != nil && condition.Status == metav1.ConditionTrue && condition.ObservedGeneration == c.Generation
	}
	if isTrueForSpec(fleetmanagementv1alpha1.ConditionDrifted) {
		return true
	}

	recorded := client.Collector{Name: c.Status.Name, Enabled: c.Status.Enabled}
	return isTrueForSpec(fleetmanagementv1alpha1.ConditionSynced) && !SettingsOf(c).MatchedBy(recorded)
}
