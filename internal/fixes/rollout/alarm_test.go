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
		{"a crash beside an old Pod", []pods{{old, crash}}, "failed web 1.0.1"},
		{"a crash of the only Pod", []pods{{crash}}, "down web 1.0.1"},
		{"a crash that has just begun", []pods{{{newTag, "crashing", time.Second}}}, "down web 1.0.1"},
		{"the loss of the old Pod", []pods{{old, crash}, {crash}}, "down web 1.0.1"},
		{"a start between two crashes", []pods{{crash}, {{newTag, "ready", time.Second}}}, "down web 1.0.1"},
		{"an old Pod that is brought back", []pods{{crash}, {old, crash}}, "failed web 1.0.1"},
		{"a crash on one node", []pods{{works, crash}}, ""},
		{"a missing image beside an old Pod", []pods{{old, {newTag, "unpullable", hour}}}, ""},
		{"a missing image", []pods{{{newTag, "unpullable", hour}}}, "down web 1.0.1"},
		{"a migration that breaks the old Pods", []pods{{old, {newTag, "unready", 0}}, {oldCrash, crash}}, "down web 1.0.1"},
		{"a workload that was broken before", []pods{{oldCrash}, {crash}}, ""},
		{"a previous version that is starting", []pods{{crash}, {{oldTag, "unready", time.Second}}}, "down web 1.0.1"},
		{"a previous version that fails too", []pods{{crash}, {oldCrash}}, "down web 1.0.1"},
		{"a later release that fails too", []pods{{crash}, {{laterTag, "crashing", hour}}}, "down web 1.0.2"},
		{"a start that takes too long", []pods{{{newTag, "unready", hour / 4}}}, "down web 1.0.1"},
		{"the end of a long start", []pods{{{newTag, "unready", hour / 4}}, {works}}, "Recovered"},
		{"a recovery that has just replaced the old Pod", []pods{{old, crash}, {{newTag, "ready", time.Second}}}, "failed web 1.0.1"},
		{"another attempt after a rollback", []pods{{crash}, {old}, {{newTag, "unready", time.Second}}}, "Unknown"},
		{"another attempt that fails", []pods{{crash}, {old}, {{newTag, "unready", time.Second}}, {crash}}, "down web 1.0.1"},
		{"zero replicas after a failure", []pods{{crash}, {}}, "failed web 1.0.1, scaled to zero"},
		{"zero replicas after an outage", []pods{{{newTag, "unpullable", hour}}, {}}, "ScaledToZero"},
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
				if o.workload.wantsPods = len(reading) > 0; !o.workload.wantsPods {
					o.workload.template = image{tag: newTag}
				}
				Record(u, o)
				MarkAlarms(u, false)

				switch alarms := ListAlarms(u); {
				case len(alarms) > 0:
					NewWithT(t).Expect(alarms).To(HaveLen(1))
					last = alarms[0].Alarm
					got = map[bool]string{true: "down ", false: "failed "}[last.Down] + last.Version
					if alarms[0].Rollout.ScaledToZero {
						got += ", scaled to zero"
					}
					NewWithT(t).Expect(Recheck(u, u.Spec.Containers[0], now)).To(And(BeNumerically(">", 0), BeNumerically("<=", failureRecheck)))
				case last.Name != "":
					got = string(FindEnd(last, u))
				}
			}
			NewWithT(t).Expect(got).To(Equal(c.want))
		})
	}
}

func TestAnOutageEndsWithItsContainer(t *testing.T) {
	u, now := newUpdate("shop", "Deployment"), time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	Record(u, observe(u, now, podSpec{newTag, "crashing", time.Hour}))
	NewWithT(t).Expect(ListAlarms(u)).To(HaveLen(1))

	now = now.Add(time.Hour)
	renamed, o := podSpec{newTag, "ready", time.Hour}.build(now), observe(u, now)
	renamed.Spec.Containers[0].Name, o.workload.containers, o.workload.wantsPods = "server", []string{"server"}, true
	o.AddPod(renamed)
	Record(u, o)
	NewWithT(t).Expect(ListAlarms(u)).To(BeEmpty())
}
