// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Begin records a running scan in u's status. planned lists its Jobs or requests.
func Begin(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, planned candorv1alpha1.CandidateScan, now time.Time) {
	planned.Provider = u.Spec.Provider
	planned.Namespace = sharedNamespace(settings)
	planned.InputsHash = imageupdate.ScanHash(u)
	planned.FixableHash = imageupdate.FixableHash(u)
	planned.StartTime = metav1.NewTime(now)
	u.Status.Scan = &planned
}

// Cancel ends u's scan if it is running. A canceled scan is never current.
func Cancel(u *candorv1alpha1.ImageUpdate, now time.Time) {
	if !imageupdate.IsScanRunning(u) {
		return
	}
	u.Status.Scan.EndTime = metav1.NewTime(now)
	u.Status.Scan.InputsHash = ""
	u.Status.Scan.FixableHash = ""
}

// IsForOtherPolicy reports whether the most recent scan was for another scanner, or for the other kind of policy.
func IsForOtherPolicy(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) bool {
	last := u.Status.Scan
	if last == nil {
		return false
	}
	return last.Provider != u.Spec.Provider || last.Namespace != sharedNamespace(settings)
}

// Adopt assigns a scan that has ended to the policy that is now in force. It forgets any Jobs that could not be deleted.
func Adopt(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) {
	u.Status.Scan.Provider = u.Spec.Provider
	u.Status.Scan.Namespace = sharedNamespace(settings)
	u.Status.Scan.Job = ""
	u.Status.Scan.Jobs = nil
}

// sharedNamespace returns the value for status.scan.namespace.
func sharedNamespace(settings *imageupdate.Settings) string {
	if settings.IsCluster() {
		return settings.Namespace
	}
	return ""
}

// HoldsSlot reports whether u waits for reports. A scan that only compares earlier results takes no slot in the Queue.
func HoldsSlot(u *candorv1alpha1.ImageUpdate) bool {
	return imageupdate.IsScanRunning(u) && len(JobsOf(u))+len(u.Status.Scan.Requests) > 0
}

// IsWaiting reports whether u waits for its first search, for a slot in the Queue, or for a registry's limit.
func IsWaiting(u *candorv1alpha1.ImageUpdate) bool {
	if len(u.Spec.Containers) == 0 || imageupdate.IsScanRunning(u) {
		return false
	}

	ready := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionReady)
	isLimited := ready != nil && ready.Reason == candorv1alpha1.ReasonRegistryRateLimited
	return isLimited || imageupdate.IsBeingScanned(u)
}

// JobsOf returns the Jobs of the most recent scan that have not been deleted.
func JobsOf(u *candorv1alpha1.ImageUpdate) []string {
	if u.Status.Scan == nil || u.Status.Scan.Job == "" {
		return nil
	}
	return u.Status.Scan.Jobs
}

// JobNamespace returns the namespace of the most recent scan's Jobs.
func JobNamespace(u *candorv1alpha1.ImageUpdate) string {
	if scan := u.Status.Scan; scan != nil && scan.Namespace != "" {
		return scan.Namespace
	}
	return u.Namespace
}
