// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"path"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// This file says which workloads need a person at once. The sinks, the events, the metric and the pages all list the same ones.

// Alarm is a workload that has failed with an update, or is down with it.
type Alarm struct {
	candorv1alpha1.Alarm
	Update  *candorv1alpha1.ImageUpdate
	Rollout *candorv1alpha1.Rollout
}

// IsAlarm reports whether a rollout has failed, or has brought its workload down.
func IsAlarm(r *candorv1alpha1.Rollout) bool { return hasFailed(r) || r.StuckPod != "" || IsDown(r) }

// hasFailed is false while a version that has failed earlier is tried again, for example with another configuration.
func hasFailed(r *candorv1alpha1.Rollout) bool {
	isEarlier := !r.FailureTime.IsZero() && r.FailureTime.Before(&r.StartTime)
	return r.State == candorv1alpha1.RolloutFailed && !isEarlier
}

// IsDown reports whether a rollout has left its workload without a Pod that works.
func IsDown(r *candorv1alpha1.Rollout) bool {
	switch beganWithVersion := r.EndTime.IsZero() || r.OutageTime.Before(&r.EndTime); {
	case r.OutageTime.IsZero(), !beganWithVersion:
		return false
	case r.State == candorv1alpha1.RolloutRunning: // the version works, so the outage has another cause
		return false
	case r.State == candorv1alpha1.RolloutStarting, FailsWithBothVersions(r): // a workload that fails as it did before is no news
		return r.WorkedBefore
	default:
		return true
	}
}

// FailsWithBothVersions reports whether a rollout is blocked because the Pods fail with the previous version too.
func FailsWithBothVersions(r *candorv1alpha1.Rollout) bool {
	return r.State == candorv1alpha1.RolloutBlocked && isFault(r.Cause)
}

// NewAlarm describes one of u's rollouts for which IsAlarm is true.
func NewAlarm(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) Alarm {
	return Alarm{Update: u, Rollout: r, Alarm: candorv1alpha1.Alarm{
		Namespace: u.Namespace, Kind: r.Container.Kind, Name: r.Container.Name, Version: nameVersion(u, r),
		Down: IsDown(r), Staging: isStaging(r), StuckPod: r.StuckPod, StartTime: cmp.Or(r.OutageTime, r.FailureTime, r.StartTime),
	}}
}

func isStaging(r *candorv1alpha1.Rollout) bool { return r.Staging != nil && *r.Staging }

// nameVersion returns a text such as "nginx 1.27.5" or "chart store 1.0.1".
func nameVersion(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) string {
	if chart, _ := imageupdate.RunningChart(u); chart != "" && r.ChartVersion != "" {
		return "chart " + chart + " " + r.ChartVersion
	}
	return path.Base(u.Spec.Image.Repository) + " " + cmp.Or(r.Tag, r.Digest)
}

// MarkAlarms records for each of u's alarms whether it is in staging.
func MarkAlarms(u *candorv1alpha1.ImageUpdate, isStaging bool) {
	for i := range u.Status.Rollouts {
		if r := &u.Status.Rollouts[i]; IsAlarm(r) {
			r.Staging = new(isStaging)
		}
	}
}

// ListAlarms returns one Alarm for each workload, the most urgent first. Several containers and versions of a workload can have failed.
func ListAlarms(updates ...*candorv1alpha1.ImageUpdate) []Alarm {
	var alarms []Alarm
	for _, u := range updates {
		for _, r := range ListProblems(u) {
			if IsAlarm(r) {
				alarms = append(alarms, NewAlarm(u, r))
			}
		}
	}
	slices.SortFunc(alarms, CompareAlarms)

	isListed := map[[3]string]bool{}
	return slices.DeleteFunc(alarms, func(a Alarm) bool {
		workload := [3]string{a.Namespace, a.Kind, a.Name}
		isRepeated := isListed[workload]
		isListed[workload] = true
		return isRepeated
	})
}

// CompareAlarms puts the more urgent Alarm first.
func CompareAlarms(a, b Alarm) int {
	return cmp.Or(
		compareAlarms(a.Rollout, b.Rollout), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind),
		cmp.Compare(a.Version, b.Version))
}

// compareAlarms prefers production, then an outage, and then the version that the workload has now.
func compareAlarms(a, b *candorv1alpha1.Rollout) int {
	return cmp.Or(
		trueFirst(!isStaging(a), !isStaging(b)), trueFirst(IsDown(a), IsDown(b)), trueFirst(a.EndTime.IsZero(), b.EndTime.IsZero()),
		b.StartTime.Compare(a.StartTime.Time))
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	default:
		return 1
	}
}

// IsSameWorkload reports whether two alarms are about one workload.
func IsSameWorkload(a, b candorv1alpha1.Alarm) bool {
	return a.Namespace == b.Namespace && a.Kind == b.Kind && a.Name == b.Name
}

// IsSameAlarm reports whether a person who knows one alarm learns nothing from the other.
func IsSameAlarm(a, b candorv1alpha1.Alarm) bool {
	a.StartTime = b.StartTime
	return a == b
}

// End is the reason why a workload no longer has an alarm.
type End string

// Ends of an alarm.
const (
	// EndRecovered means that a Pod works with the version.
	EndRecovered End = "Recovered"
	// EndServing means that a Pod works again, while the rollout is still blocked.
	EndServing End = "Serving"
	// EndReplaced means that the workload has left the version.
	EndReplaced End = "Replaced"
	// EndReverted means that Git has lost the version, and that the workload is not down.
	EndReverted End = "Reverted"
	// EndScaledToZero means that the workload needs no Pods.
	EndScaledToZero End = "ScaledToZero"
	// EndDeleted means that the workload is gone.
	EndDeleted End = "Deleted"
	// EndUnknown means that Candor has stopped following the rollout, as after the deletion of the namespace.
	EndUnknown End = "Unknown"
)

// FindEnd returns why ListAlarms no longer has the workload of an earlier alarm.
func FindEnd(alarm candorv1alpha1.Alarm, updates ...*candorv1alpha1.ImageUpdate) End {
	end := EndUnknown
	for _, u := range updates {
		for i := range u.Status.Rollouts {
			r := &u.Status.Rollouts[i]
			other := NewAlarm(u, r)
			hadAlarm := r.Staging != nil // a chart's other containers have the same version
			if hadAlarm && IsSameWorkload(alarm, other.Alarm) && alarm.Version == other.Version {
				end = endOf(u, r)
			}
		}
	}
	return end
}

func endOf(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) End {
	switch {
	case !r.DeletionTime.IsZero():
		return EndDeleted
	case !r.EndTime.IsZero():
		return EndReplaced
	case IsReverted(u, r):
		return EndReverted
	case r.ScaledToZero:
		return EndScaledToZero
	case r.State == candorv1alpha1.RolloutRunning, HasRecovered(r):
		return EndRecovered
	case r.State != candorv1alpha1.RolloutFailed && r.OutageTime.IsZero():
		return EndServing
	default:
		return EndUnknown
	}
}
