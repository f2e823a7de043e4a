// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// ListAlarms returns the workloads that have failed with an update, the most urgent first.
func ListAlarms(updates []candorv1alpha1.ImageUpdate) []rollout.Alarm {
	list := make([]*candorv1alpha1.ImageUpdate, len(updates))
	for i := range updates {
		list[i] = &updates[i]
	}
	return rollout.ListAlarms(list...)
}

// FindAlarm returns the alarm of a Finding's workload, which can be about another container, or nil.
func FindAlarm(updates []candorv1alpha1.ImageUpdate, f *candorv1alpha1.Finding) *rollout.Alarm {
	workload := candorv1alpha1.Alarm{Namespace: f.Namespace, Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name}
	alarms := ListAlarms(updates)
	if i := slices.IndexFunc(alarms, func(a rollout.Alarm) bool { return rollout.IsSameWorkload(a.Alarm, workload) }); i >= 0 {
		return &alarms[i]
	}
	return nil
}
