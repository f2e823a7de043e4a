// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/staging"
	"github.com/candor-dev/candor/internal/formats/cronspec"
)

// Settings is what a policy's fixes.merge means for one namespace.
type Settings struct {
	Policy                *candorv1alpha1.MergePolicy
	IsSelected, IsStaging bool
	MinimumAge            time.Duration
	// Cluster is the name of this cluster if fixes.after shows that there are several, and otherwise empty.
	Cluster string
}

// SettingsFor returns nil if the policy lacks fixes.merge. cluster can be empty.
func SettingsFor(fixes *imageupdate.Settings, cluster string, namespace labels.Set) *Settings {
	if fixes.Merge == nil || fixes.After == nil {
		return nil
	}

	s := &Settings{
		Policy: fixes.Merge, IsSelected: Selects(fixes, namespace), IsStaging: staging.Includes(fixes.After, cluster, namespace),
		MinimumAge: fixes.MinimumAge(),
	}
	if len(fixes.After.Clusters) > 0 {
		s.Cluster = cluster
	}
	return s
}

// Selects reports whether a policy's fixes.merge, which must be set, selects a namespace with some labels.
func Selects(fixes *imageupdate.Settings, namespace labels.Set) bool {
	if fixes.Merge.NamespaceSelector == nil {
		return !fixes.IsCluster()
	}

	selector, err := metav1.LabelSelectorAsSelector(fixes.Merge.NamespaceSelector)
	return err == nil && selector.Matches(namespace)
}

// ScheduleOf returns the minutes in which Candor can merge.
func ScheduleOf(policy *candorv1alpha1.MergePolicy) (*cronspec.Schedule, error) {
	return cronspec.Parse(cmp.Or(policy.Schedule, candorv1alpha1.DefaultMergeSchedule), policy.TimeZone)
}
