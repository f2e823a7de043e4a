// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package obstacle puts an origin's obstacle into words, so that a pull request, the plugin and chat give the same advice.
package obstacle

import (
	"fmt"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
)

// Advice is what a person needs to know about an obstacle.
type Advice struct {
	// Cause is a sentence that names the resource.
	Cause string
	// Lead starts the sentence that ends with the Command.
	Lead, Command string
	// IsRemedy is true if the Command is all that a person has to do, so that it comes before the Cause.
	IsRemedy bool
}

// String quotes the command, because a link can follow.
func (a Advice) String() string {
	step := fmt.Sprintf("%s %q.", a.Lead, a.Command)
	if a.IsRemedy {
		return step + " " + a.Cause
	}
	return a.Cause + " " + step
}

// Of returns the stored obstacle of an ImageUpdate, or nil.
func Of(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Obstacle {
	if u.Status.Origin == nil {
		return nil
	}
	return u.Status.Origin.Obstacle
}

// IsDeployerFailing reports whether the resource that deploys u's workloads has failed itself. A failed source or dependency does not count.
func IsDeployerFailing(u *candorv1alpha1.ImageUpdate) bool {
	o := Of(u)
	if o == nil {
		return false
	}

	origin := u.Status.Origin
	isOrigin := o.Kind == origin.Kind && o.Namespace == origin.Namespace && o.Name == origin.Name
	return isOrigin && (o.Cause == candorv1alpha1.ObstacleFailed || o.Cause == candorv1alpha1.ObstacleRolledBack)
}

// IsRoutine reports whether an obstacle is part of each rollout of its origin, and no sign of a problem.
func IsRoutine(o *candorv1alpha1.Obstacle) bool {
	return o.Cause == candorv1alpha1.ObstacleManualSync || o.Cause == candorv1alpha1.ObstacleOnlyHooks
}

// BeforeMerge returns the warning for a pull request that is open.
func BeforeMerge(o *candorv1alpha1.Obstacle) Advice {
	advice := AfterMerge(o)
	advice.IsRemedy = IsRoutine(o)
	switch o.Cause {
	case candorv1alpha1.ObstacleManualSync, candorv1alpha1.ObstacleOnlyHooks:
		advice.Lead = "After the merge, run"
	case candorv1alpha1.ObstacleOutOfSync:
		advice.Lead = "A sync also applies the other differences, so review them first. After the merge, run"
	case candorv1alpha1.ObstacleSuspended:
		advice.Lead = "A merge is not deployed until you run"
	default:
		advice.Lead = "A merge may not be deployed either. To see the cause, run"
		advice.Command = inspectCommand(o)
	}
	return advice
}

// AfterMerge returns the step that deploys a change that Git already has.
func AfterMerge(o *candorv1alpha1.Obstacle) Advice {
	resource := o.Kind + " " + o.Namespace + "/" + o.Name
	switch o.Cause {
	case candorv1alpha1.ObstacleManualSync:
		return toDeploy("Argo CD does not sync "+resource+" automatically.", argoCommand("sync", o))
	case candorv1alpha1.ObstacleOnlyHooks:
		return toDeploy("Only hooks of "+resource+" run the image, and Argo CD starts no sync for a hook.", argoCommand("sync", o))
	case candorv1alpha1.ObstacleOutOfSync:
		return toDeploy(resource+" is OutOfSync, and waits for a manual sync.", argoCommand("sync", o))
	case candorv1alpha1.ObstacleSuspended:
		return toDeploy(resource+" is suspended.", resumeCommand(o))
	case candorv1alpha1.ObstacleSyncPaused: // a sync would also deploy what a user has rolled back, so it is no safe remedy
		return toInspect("Argo CD has paused the automatic sync of "+resource+" after a rollback.", o)
	case candorv1alpha1.ObstacleRolledBack:
		return toInspect("The last upgrade of "+resource+" failed, and Flux rolled it back.", o)
	case candorv1alpha1.ObstacleNotReady:
		return toInspect(fmt.Sprintf("%s has not been ready for at least %.0f minutes.", resource, deployer.MaxNotReadyTime.Minutes()), o)
	case candorv1alpha1.ObstacleHydrationFailed:
		return toInspect("The last hydration of "+resource+" failed, as its status.sourceHydrator shows.", o)
	case candorv1alpha1.ObstacleFailed:
		return toInspect("The last "+nameAttempt(o.Kind)+" of "+resource+" failed.", o)
	default:
		return toInspect(fmt.Sprintf("%s does not deploy commits without a person (%s).", resource, o.Cause), o)
	}
}

func toDeploy(cause, command string) Advice {
	return Advice{Cause: cause, Lead: "To deploy the change, run", Command: command, IsRemedy: true}
}

func toInspect(cause string, o *candorv1alpha1.Obstacle) Advice {
	return Advice{Cause: cause, Lead: "To see the cause, run", Command: inspectCommand(o)}
}

func nameAttempt(kind string) string {
	switch kind {
	case deployer.KindApplication:
		return "sync"
	case deployer.KindKustomization:
		return "reconciliation"
	case deployer.KindHelmRelease:
		return "upgrade"
	default:
		return "rollout"
	}
}

func argoCommand(verb string, o *candorv1alpha1.Obstacle) string {
	return fmt.Sprintf("argocd app %s %s/%s", verb, o.Namespace, o.Name)
}

// inspectCommand does not use kubectl for an Application, which can be in another cluster.
func inspectCommand(o *candorv1alpha1.Obstacle) string {
	if o.Cause == candorv1alpha1.ObstacleHydrationFailed {
		return argoCommand("get", o) + " -o yaml"
	}
	if o.Cause == candorv1alpha1.ObstacleSyncPaused {
		return argoCommand("get", o)
	}
	if o.Kind == deployer.KindApplication {
		return argoCommand("get", o) + " --show-operation"
	}
	return fmt.Sprintf("kubectl describe %s %s -n %s", strings.ToLower(o.Kind), o.Name, o.Namespace)
}

func resumeCommand(o *candorv1alpha1.Obstacle) string {
	if o.Kind == deployer.KindApplication {
		return fmt.Sprintf("kubectl annotate applications.argoproj.io %s -n %s argocd.argoproj.io/skip-reconcile-", o.Name, o.Namespace)
	}
	if o.Kind == deployer.KindArtifactGenerator {
		return fmt.Sprintf("kubectl annotate artifactgenerator %s -n %s %s-", o.Name, o.Namespace, deployer.AnnotationReconcileGenerator)
	}
	kind := strings.ToLower(o.Kind)
	if source, isSource := strings.CutSuffix(kind, "repository"); isSource {
		kind = "source " + source
	}
	return fmt.Sprintf("flux resume %s %s -n %s", kind, o.Name, o.Namespace)
}
