// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// AddAdvice adds the advice of the ImageUpdates without a proposal to the messages that have news about their Findings. Such an image gets
// no message of its own, and no message waits for its advice.
func AddAdvice(messages []Message, updates []candorv1alpha1.ImageUpdate, list []*candorv1alpha1.Finding) {
	if !slices.ContainsFunc(messages, func(m Message) bool { return len(m.News) > 0 }) {
		return
	}
	byFinding := map[types.NamespacedName]*candorv1alpha1.ImageUpdate{}
	for i := range updates {
		u := &updates[i]
		for _, container := range advisedContainers(u) {
			byFinding[types.NamespacedName{Namespace: u.Namespace, Name: container.Finding}] = u
		}
	}
	advice := map[types.UID]string{}
	for _, f := range list {
		u := byFinding[types.NamespacedName{Namespace: f.Namespace, Name: f.Name}]
		// Right after a rollout, the previous image's ImageUpdate still lists the Finding.
		if u != nil && f.Spec.Evidence != nil && f.Spec.Evidence.Artifact.Digest == u.Spec.Image.Digest {
			advice[f.UID] = u.Status.Advice.Message
		}
	}
	for i := range messages {
		messages[i].Advice = advice
	}
}

// advisedContainers returns the containers whose news should have u's advice.
func advisedContainers(u *candorv1alpha1.ImageUpdate) []candorv1alpha1.AffectedContainer {
	if u.Status.Proposal != nil || u.Status.Advice == nil {
		return nil
	}
	switch u.Status.Advice.Action {
	case candorv1alpha1.AdviceAwaitFix:
		return nil
	case candorv1alpha1.AdviceRebuild, candorv1alpha1.AdviceChangeRelease:
		return u.Spec.Containers
	default: // the advice names the resource that controls the first workload
		return u.Spec.Containers[:min(len(u.Spec.Containers), 1)]
	}
}
