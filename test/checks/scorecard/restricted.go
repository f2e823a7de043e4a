// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"
)

const sccAnnotation = "openshift.io/required-scc"

// checkRestricted checks that the pods comply with the "restricted" Pod Security Standard. The pods must also leave user and group IDs
// unset because OpenShift's restricted-v2 SCC assigns them. Each container must use a read-only root file system and set resource requests
// and limits.
func checkRestricted(b *Bundle, n *notes) {
	level := api.LevelVersion{Level: api.LevelRestricted, Version: api.LatestVersion()}
	evaluator, err := policy.NewEvaluator(policy.DefaultChecks(), nil)
	if err != nil {
		n.errorf("%v", err)
		return
	}
	for _, d := range b.strategy().DeploymentSpecs {
		pod := d.Spec.Template
		if result := policy.AggregateCheckResults(evaluator.EvaluatePod(level, &pod.ObjectMeta, &pod.Spec)); !result.Allowed {
			n.errorf("Deployment %s violates the restricted Pod Security Standard: %s", d.Name, result.ForbiddenDetail())
		}
		if c := pod.Spec.SecurityContext; c != nil && (c.RunAsUser != nil || c.RunAsGroup != nil || c.FSGroup != nil) {
			n.errorf("Deployment %s sets the pod's user or group: remove the setting because OpenShift assigns both", d.Name)
		}
		if pod.Annotations[sccAnnotation] != "restricted-v2" {
			n.errorf("Deployment %s could run with any SCC: set the pod annotation %s to restricted-v2", d.Name, sccAnnotation)
		}
		for _, c := range pod.Spec.Containers {
			n.checkContainer(c)
		}
	}
}

func (n *notes) checkContainer(c corev1.Container) {
	context := c.SecurityContext
	if context == nil || context.ReadOnlyRootFilesystem == nil || !*context.ReadOnlyRootFilesystem {
		n.errorf("the container %s can write to its root file system: set readOnlyRootFilesystem", c.Name)
	}
	if context != nil && (context.RunAsUser != nil || context.RunAsGroup != nil) {
		n.errorf("the container %s sets a user or group: remove the setting because OpenShift assigns both", c.Name)
	}
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		if c.Resources.Requests.Name(name, "").IsZero() || c.Resources.Limits.Name(name, "").IsZero() {
			n.errorf("the container %s has no request or no limit for %s", c.Name, name)
		}
	}
}
