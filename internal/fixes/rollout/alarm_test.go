// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestWhichWorkloadsHaveAnAlarm(t *testing.T) {
	type pods = []podSpec
	const hour = time.Hour
	old, oldCrash := podSpec{oldTag, "ready", hour}, podSpec{oldTag, "crashing", hour}
	crash, works := podSpec{newTag, "crashing", hour}, podSpec{newTag, "ready", hour}

	for _, c := range []struct {
		name string
		// readings are an hour apart. Without an alarm, want is the end of the last one, if there was one.
		readings []pods
		want     string
	}{
		{"a crash beside an old Pod", []pods{{old, crash}}, "serves web 1.0.1"},
		{"a crash of the only Pod", []pods{{crash}}, "down web 1.0.1"},
		{"a crash that has just begun", []pods{{{newTag, "crashing", time.Second}}}, "down web 1.0.1"},
		{"the loss of the old Pod", []pods{{old, crash}, {crash}}, "down web 1.0.1"},
		{"a start between two crashes", []pods{{crash}, {{newTag, "ready", time.Second}}}, "down web 1.0.1"},
		{"an old Pod that is brought back", []pods{{crash}, {old, crash}}, "serves web 1.0.1"},
		{"a crash on one node", []pods{{works, crash}}, ""},
		{"a missing image beside an old Pod", []pods{{old, {newTag, "unpullable", hour}}}, ""},
		{"a missing image", []pods{{{newTag, "unpullable", hour}}}, "down web 1.0.1"},
		{"a migration that breaks the old Pods", []pods{{old, {newTag, "unready", 0}}, {oldCrash, crash}}, "down web 1.0.1"},
		{"a workload that was broken before", []pods{{oldCrash}, {crash}}, ""},
		{"a previous version that is starting", []pods{{crash}, {{oldTag, "unready", time.Second}}}, "down web 1.0.1"},
		{"a previous version that fails too", []pods{{crash}, {oldCrash}}, "down web 1.0.1"},
		{"a later release that fails too", []pods{{crash}, {{laterTag, "crashing", hour}}}, "down web 1.0.2"},
		{"a recovery", []pods{{crash}, {works}}, "Recovered"},
		{"a way back", []pods{{crash}, {oldCrash}, {old}}, "Replaced"},
		{"a way forward", []pods{{crash}, {{laterTag, "ready", hour}}}, "Replaced"},
		{"an old Pod beside a missing image", []pods{{{newTag, "unpullable", hour}}, {old, {newTag, "unpullable", hour}}}, "Serving"},
	} {
		t.Run(c.name, func(t *testing.T) {
			u, now := newUpdate("shop", "Deployment"), time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
			var last candorv1alpha1.Alarm
			var got string
			for _, reading := range c.readings {
				now = now.Add(hour)
				o := observe(u, now, reading...)
				o.workload.wantsPods = true
				Record(u, o)

				switch alarms := ListAlarms(u); {
				case len(alarms) > 0:
					NewWithT(t).Expect(alarms).To(HaveLen(1))
					last = alarms[0].Alarm
					got = map[bool]string{true: "down ", false: "serves "}[last.Down] + last.Version
					NewWithT(t).Expect(Recheck(u, u.Spec.Containers[0], now)).To(And(BeNumerically(">", 0), BeNumerically("<=", failureRecheck)))
				case last.Name != "":
					got = string(FindEnd(last, u))
				}
			}
			NewWithT(t).Expect(got).To(Equal(c.want))
		})
	}
}
