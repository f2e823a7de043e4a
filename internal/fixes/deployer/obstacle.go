// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deployer

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// maxRetries is the number of failed retries after which an attempt counts as failed, even if the deployer continues. Argo CD itself stops
// there by default.
const maxRetries = 5

// maxSyncTime is the time after which a running sync counts as failed. Argo CD waits forever for a hook or a wave that does not get healthy.
const maxSyncTime = time.Hour

// MaxNotReadyTime is the time after which a HelmRelease or a source that is not ready needs a person. An ordinary rollout waits less for a
// chart or a dependency.
const MaxNotReadyTime = 10 * time.Minute

const outOfSync = "OutOfSync"

const reasonDependency, reasonUnhealthy = "DependencyNotReady", "HealthCheckFailed"

// harmlessReasons lists the results of a Kustomization with which it still applies each commit, or will do so.
var harmlessReasons = []string{"", "ReconciliationSucceeded", "Progressing", reasonDependency, reasonUnhealthy, "HealthCheckCanceled"}

// Sync has the facts about an Application that its own resource lacks.
type Sync struct {
	// Member is the workload, or the resource that leads to it.
	Member Member
	// IsStartedBySet is true if the Application's ApplicationSet starts its syncs.
	IsStartedBySet bool
}

// IsSyncing reports whether Argo CD is applying the Application now.
func (a Application) IsSyncing() bool { return a.Status.OperationState.Phase == "Running" }

// Obstacle returns the reason why Argo CD does not deploy a commit without a person, or "".
func (a Application) Obstacle(sync Sync) candorv1alpha1.ObstacleCause {
	automated := a.Spec.SyncPolicy.Automated
	isDisabled := automated == nil || automated.Enabled != nil && !*automated.Enabled
	isManual := isDisabled && !sync.IsStartedBySet
	switch {
	case a.Metadata.Annotations["argocd.argoproj.io/skip-reconcile"] == "true":
		return candorv1alpha1.ObstacleSuspended
	case a.Spec.SourceHydrator != nil && a.Status.SourceHydrator.CurrentOperation.Phase == "Failed":
		return candorv1alpha1.ObstacleHydrationFailed
	case a.isPaused() && !isManual: // if each sync is manual, the pause holds nothing back
		return candorv1alpha1.ObstacleSyncPaused
	case a.hasFailed():
		return candorv1alpha1.ObstacleFailed
	case isManual && a.Status.Sync.Status == outOfSync && !a.IsSyncing():
		return candorv1alpha1.ObstacleOutOfSync
	case isManual:
		return candorv1alpha1.ObstacleManualSync
	case automated != nil && !automated.SelfHeal && !a.IsSyncing() && a.hasDrifted(sync.Member):
		return candorv1alpha1.ObstacleOutOfSync
	}
	return ""
}

// isPaused reports whether Argo CD has stopped the automatic sync, as it can after a rollback.
func (a Application) isPaused() bool {
	return slices.ContainsFunc(a.Status.Conditions, func(c Condition) bool { return c.Type == "AutoSyncPausedWarning" })
}

// hasFailed ignores a failed sync if the cluster matches Git anyway, because Argo CD keeps that result until the next sync.
func (a Application) hasFailed() bool {
	last := a.Status.OperationState
	if a.IsSyncing() {
		return last.RetryCount > maxRetries || a.Status.ReconciledAt.Sub(last.StartedAt) > maxSyncTime
	}
	return a.Status.Sync.Status == outOfSync && (last.Phase == "Failed" || last.Phase == "Error")
}

// hasDrifted reports whether a member has changed in the cluster since the sync of the current revision, as after kubectl rollout undo.
func (a Application) hasDrifted(member Member) bool {
	synced, current := a.Status.OperationState.SyncResult, a.Status.Sync
	if synced.Revision != current.Revision || !slices.Equal(synced.Revisions, current.Revisions) {
		return false
	}
	for _, r := range a.Status.Resources {
		if r.Member == member {
			return r.Status == outOfSync
		}
	}
	return false
}

// Obstacle returns the reason why Flux does not deploy a commit without a person, or "".
func (k Kustomization) Obstacle() candorv1alpha1.ObstacleCause {
	switch {
	case k.Spec.Suspend:
		return candorv1alpha1.ObstacleSuspended
	case !slices.Contains(harmlessReasons, k.lastFailure()):
		return candorv1alpha1.ObstacleFailed
	}
	return ""
}

// IsUnhealthy reports whether a Kustomization has applied its resources, but one of them has failed its health check.
func (k Kustomization) IsUnhealthy() bool { return k.lastFailure() == reasonUnhealthy }

// lastFailure returns the reason why a Kustomization is not ready, or "". Ready is Unknown during each retry, which can take minutes.
func (k Kustomization) lastFailure() string {
	switch ready := k.Status.Ready(); {
	case ready.Status == "False":
		return ready.Reason
	case ready.Status == "Unknown" && len(k.Status.History) > 0:
		return k.Status.History[0].LastReconciledStatus
	}
	return ""
}

// Obstacle returns the reason why Flux does not deploy a commit without a person, or "".
func (r HelmRelease) Obstacle(now time.Time) candorv1alpha1.ObstacleCause {
	hasGivenUp := r.Status.condition("Stalled").Status == "True" || r.Status.UpgradeFailures > maxRetries
	staysNotReady := r.Status.staysNotReady(now)

	// If Helm refuses an upgrade, Flux retries for ever. Each retry sets Ready anew, so only the count shows that the failure lasts.
	isLasting := staysNotReady || r.Status.Failures > maxRetries
	keepsFailing := isLasting && r.Status.condition("Released").Status == "False"
	hasFailed := hasGivenUp || keepsFailing

	switch {
	case r.Spec.Suspend:
		return candorv1alpha1.ObstacleSuspended
	case r.Status.Ready().Status == "True":
		return ""
	case hasFailed && r.Status.condition("Remediated").Reason == "RollbackSucceeded":
		return candorv1alpha1.ObstacleRolledBack
	case hasFailed:
		return candorv1alpha1.ObstacleFailed
	case staysNotReady: // whatever the reason, such as a chart that cannot be pulled or missing values
		return candorv1alpha1.ObstacleNotReady
	}
	return ""
}

// Obstacle returns the reason why a source fetches no change without a person, or "".
func (s Source) Obstacle(now time.Time) candorv1alpha1.ObstacleCause {
	switch {
	case s.Spec.Suspend:
		return candorv1alpha1.ObstacleSuspended
	case s.Status.staysNotReady(now):
		return candorv1alpha1.ObstacleNotReady
	}
	return ""
}

func (s FluxStatus) staysNotReady(now time.Time) bool {
	ready := s.Ready()
	return ready.Status == "False" && now.Sub(ready.LastTransitionTime) >= MaxNotReadyTime
}

// AwaitsDependency reports whether a Kustomization or HelmRelease waits for a resource in its spec.dependsOn.
func (s FluxStatus) AwaitsDependency() bool { return s.Ready().Reason == reasonDependency }
