// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// A workload that has failed with an update reaches every kind of sink at once, whatever its minimum severity, and even before its summary.
// The sink's status lists the alarms that it has received, so each gets its end, even if the ImageUpdate is gone by then.
//
// One bad version can fail in hundreds of namespaces. Chat gets the first names, and one alarm for the crowd of the others. An outage
// outside staging has a crowd of its own, so that no number of harmless failures hides it.

const (
	// maxNamedAlarms is the number of workloads in one crowd that chat receives by name.
	maxNamedAlarms = maxLinks - 1
	// maxAlarms is the number of alarms that a sink's status lists. Two crowds without a version stand for all further ones.
	maxAlarms = 510
	// crowdPeriod is the time for which the message about a crowd also stands for the workloads that join it.
	crowdPeriod = time.Hour
)

// currentAlarm is a workload's alarm, or the crowd for which the latest one stands.
type currentAlarm struct {
	rollout.Alarm
	record candorv1alpha1.Alarm
	// others is the number of further workloads in a crowd.
	others int
}

// receivesAlarms is also true for a sink that lists only UpdateProposed, because a request to merge needs its ending.
func (r *recipient) receivesAlarms() bool {
	return r.subscribesToAny(candorv1alpha1.EventRolloutFailed, candorv1alpha1.EventUpdateProposed)
}

// addAlarms puts the messages about the alarms that have begun, changed or ended before all others.
func (r *recipient) addAlarms(p *Plan) {
	if !r.receivesAlarms() {
		p.Status.Alarms = nil
		return
	}

	updates := r.listUpdatesWithRollouts()
	// Right after an upgrade, the imageupdate controller has yet to find out whether a workload is down, and whether it is in staging.
	alarms := slices.DeleteFunc(rollout.ListAlarms(updates...), func(a rollout.Alarm) bool { return a.Rollout.Staging == nil })
	current := r.foldAlarms(alarms)

	var raised, ended []sinkformat.Alarm
	for _, a := range current {
		previous := findAlarm(r.status.Alarms, a.record)
		a.record.RevertNotified = a.record.Name != "" && nextstep.FindRevert(a.Alarm) != ""

		// Alertmanager forgets an alert that is not resent.
		if isNews(a.record, previous) || sinkformat.FormatOf(r.Sink).IsStateless {
			raised = append(raised, r.describeAlarm(a, previous))
		}
	}
	for _, received := range r.status.Alarms {
		if !slices.ContainsFunc(current, func(a currentAlarm) bool { return continues(a.record, received) }) {
			ended = append(ended, r.describeEnd(received, updates))
		}
	}

	p.Messages = slices.Concat(r.alarmMessages(raised), r.alarmMessages(ended), p.Messages)
}

// HasNewRevert reports whether a change to an ImageUpdate adds the way back to an alarm. Its message should wait for no other change, because
// Alertmanager shows the link only if it arrives before the first notification.
func HasNewRevert(before, after *candorv1alpha1.ImageUpdate) bool {
	hasRevert := func(a rollout.Alarm) bool { return nextstep.FindRevert(a) != "" }
	return slices.ContainsFunc(rollout.ListAlarms(after), hasRevert) && !slices.ContainsFunc(rollout.ListAlarms(before), hasRevert)
}

func (r *recipient) listUpdatesWithRollouts() []*candorv1alpha1.ImageUpdate {
	var updates []*candorv1alpha1.ImageUpdate
	for i := range r.Updates {
		if len(r.Updates[i].Status.Rollouts) > 0 {
			updates = append(updates, &r.Updates[i])
		}
	}
	return updates
}

// foldAlarms replaces the alarms that the sink does not receive by name with their crowds. Once a sink has received a crowd, it gets no
// further names from it, or each revert would make room for another message.
func (r *recipient) foldAlarms(alarms []rollout.Alarm) []currentAlarm {
	received := r.status.Alarms
	room := maxAlarms - len(received)
	named := map[candorv1alpha1.Alarm]int{}
	for _, a := range received {
		named[crowdOf(a)]++
	}

	var folded []currentAlarm
	for _, a := range alarms {
		crowd := crowdOf(a.Alarm)
		isChatFull := sinkformat.FormatOf(r.Sink).IsChat && named[crowd] >= maxNamedAlarms
		switch {
		case findAlarm(received, a.Alarm) != nil:
			folded = append(folded, currentAlarm{Alarm: a, record: a.Alarm})
		case findAlarm(received, crowd) != nil, slices.ContainsFunc(folded, func(c currentAlarm) bool { return isSameSubject(c.record, crowd) }):
			folded = addToCrowd(folded, a, crowd)
		case room <= 0:
			crowd.Version = ""
			folded = addToCrowd(folded, a, crowd)
		case isChatFull:
			room--
			folded = addToCrowd(folded, a, crowd)
		default:
			room--
			named[crowd]++
			folded = append(folded, currentAlarm{Alarm: a, record: a.Alarm})
		}
	}
	return folded
}

// crowdOf returns the record of the crowd that an alarm belongs to, without its time. Down is true only outside staging.
func crowdOf(a candorv1alpha1.Alarm) candorv1alpha1.Alarm {
	return candorv1alpha1.Alarm{Version: a.Version, Down: a.Down && !a.Staging}
}

func addToCrowd(list []currentAlarm, a rollout.Alarm, crowd candorv1alpha1.Alarm) []currentAlarm {
	crowd.StartTime = a.StartTime
	i := slices.IndexFunc(list, func(c currentAlarm) bool { return isSameSubject(c.record, crowd) })
	if i < 0 {
		return append(list, currentAlarm{Alarm: a, record: crowd})
	}

	list[i].others++
	if a.StartTime.After(list[i].StartTime.Time) {
		list[i].Alarm, list[i].record = a, crowd
	}
	return list
}

// isSameSubject reports whether two records are about the same workload or the same crowd.
func isSameSubject(a, b candorv1alpha1.Alarm) bool {
	if a.Name == "" {
		return rollout.IsSameAlarm(a, b)
	}
	return rollout.IsSameWorkload(a, b)
}

// continues reports whether an alarm lasts in a current record. The workloads of a crowd that have gone down are in another crowd now.
func continues(current, received candorv1alpha1.Alarm) bool {
	hasWorsened := received.Name == "" && current.Name == "" && current.Down && current.Version == received.Version
	return hasWorsened || isSameSubject(current, received)
}

// findAlarm returns the record with the same subject as another, or nil.
func findAlarm(list []candorv1alpha1.Alarm, subject candorv1alpha1.Alarm) *candorv1alpha1.Alarm {
	if i := slices.IndexFunc(list, func(a candorv1alpha1.Alarm) bool { return isSameSubject(a, subject) }); i >= 0 {
		return &list[i]
	}
	return nil
}

// isNews reports whether a record needs a message. previous can be nil.
func isNews(record candorv1alpha1.Alarm, previous *candorv1alpha1.Alarm) bool {
	switch {
	case previous == nil:
		return true
	case record.Name == "":
		return record.StartTime.Sub(previous.StartTime.Time) >= crowdPeriod
	case record.RevertNotified && !previous.RevertNotified: // No alarm waits for the Git server, so that link can come later.
		return true
	default:
		record.RevertNotified = previous.RevertNotified
		return !rollout.IsSameAlarm(record, *previous)
	}
}

func (r *recipient) describeAlarm(a currentAlarm, previous *candorv1alpha1.Alarm) sinkformat.Alarm {
	alarm := r.newAlarm(a.Alarm.Alarm, a.record, "")
	if previous != nil { // a workload can return to an earlier state
		alarm.Key = hash(alarm.Key, fmt.Sprint(previous.Down), formatTime(previous.StartTime.Time))
	}

	if alarm.Revert = nextstep.FindRevert(a.Alarm); alarm.Revert != "" {
		alarm.Key = hash(alarm.Key, alarm.Revert)
	}

	alarm.Previous, alarm.Others = previous, a.others
	alarm.Serves = !a.Down && !a.Rollout.ScaledToZero && a.Kind != "CronJob"
	alarm.Cause, alarm.ImageUpdate, alarm.Owner = a.Rollout.Cause, a.Update.Name, a.Update.Spec.Owner
	alarm.PullRequest, alarm.URL = nextstep.FindCause(a.Alarm), r.Page.Finding(a.Namespace, a.Rollout.Container.Finding)
	alarm.Sentences = nextstep.DescribeAlarm(a.Alarm)
	return alarm
}

func (r *recipient) describeEnd(received candorv1alpha1.Alarm, updates []*candorv1alpha1.ImageUpdate) sinkformat.Alarm {
	end := rollout.FindEnd(received, updates...)
	alarm := r.newAlarm(received, received, end)
	alarm.Sentences = nextstep.DescribeEnd(received, end, updates)
	return alarm
}

// newAlarm takes the workload to show, and the record, which differs for a crowd.
func (r *recipient) newAlarm(shown, record candorv1alpha1.Alarm, end rollout.End) sinkformat.Alarm {
	id := hash(r.Cluster, record.Namespace, record.Kind, record.Name)
	if record.Name == "" {
		id = hash(r.Cluster, record.Version, fmt.Sprint(record.Down))
	}

	key := hash(id, r.policyID(), r.Sink.Name, record.Version, record.StuckPod, fmt.Sprint(record.Down, record.Staging, end), formatTime(record.StartTime.Time))
	return sinkformat.Alarm{Alarm: shown, Record: record, ID: id, Key: key, End: end}
}

func (r *recipient) alarmMessages(alarms []sinkformat.Alarm) []Message {
	size, kind := maxEvents, sinkformat.KindUpdates
	switch format := sinkformat.FormatOf(r.Sink); {
	case format.IsChat:
		size = maxLinks
	case format.IsStateless:
		kind = sinkformat.KindAlerts
	}

	var messages []Message
	for batch := range slices.Chunk(alarms, size) {
		messages = append(messages, r.newMessage(kind).withAlarms(batch))
	}
	return messages
}

// withAlarms returns a message with only the alarms, whose key follows from theirs.
func (m Message) withAlarms(alarms []sinkformat.Alarm) Message {
	keys := make([]string, len(alarms))
	for i, a := range alarms {
		keys[i] = a.Key
	}

	part := Message{Message: m.Message}
	part.Alarms, part.Key = alarms, hash(keys...)
	return part
}

// recordAlarms returns the sink's alarms after the delivery of m. Their order is fixed, so that a resent alert causes no write.
func (m Message) recordAlarms(stored []candorv1alpha1.Alarm) []candorv1alpha1.Alarm {
	if len(m.Alarms) == 0 {
		return stored
	}

	records := slices.Clone(stored)
	for _, a := range m.Alarms {
		records = slices.DeleteFunc(records, func(other candorv1alpha1.Alarm) bool { return isSameSubject(a.Record, other) })
		if a.End == "" {
			records = append(records, a.Record)
		}
	}

	slices.SortFunc(records, func(a, b candorv1alpha1.Alarm) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind),
			cmp.Compare(a.Version, b.Version), cmp.Compare(fmt.Sprint(a.Down), fmt.Sprint(b.Down)))
	})
	return records
}
