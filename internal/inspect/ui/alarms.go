// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"slices"

	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// alarm is a workload that has failed with an update.
type alarm struct {
	rollout.Alarm
	// Location is set in a list, if the Finding still exists.
	Location *location
}

// NextStep returns the state of the workload, and the way back.
func (a alarm) NextStep() nextstep.Sentences { return nextstep.DescribeAlarm(a.Alarm) }

// listAlarms returns the alarms of the selected clusters, namespace and owner, the most urgent first.
func (v *view) listAlarms() []alarm {
	var alarms []alarm
	for _, x := range v.indexes {
		for _, a := range triage.ListAlarms(x.Updates) {
			switch p := x.findings[a.Namespace+"/"+a.Rollout.Container.Finding]; {
			case p != nil && v.includes(p.Resource()):
				alarms = append(alarms, alarm{a, new(v.locate(x, p.Resource()))})
			case p == nil && v.Owner == "" && (v.Namespace == "" || v.Namespace == a.Namespace):
				alarms = append(alarms, alarm{Alarm: a})
			}
		}
	}

	slices.SortStableFunc(alarms, func(a, b alarm) int { return rollout.CompareAlarms(a.Alarm, b.Alarm) })
	return alarms
}
