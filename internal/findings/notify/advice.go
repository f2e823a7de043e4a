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
	byName := map[types.NamespacedName]string{}
	for i := range updates {
		u := &updates[i]
		if u.Status.Proposal != nil || u.Status.Advice == nil || u.Status.Advice.Action == candorv1alpha1.AdviceAwaitFix {
			continue
		}
		for _, container := range u.Spec.Containers {
			byName[types.NamespacedName{Namespace: u.Namespace, Name: container.Finding}] = u.Status.Advice.Message
		}
	}
	byUID := map[types.UID]string{}
	for _, f := range list {
		if advice := byName[types.NamespacedName{Namespace: f.Namespace, Name: f.Name}]; advice != "" {
			byUID[f.UID] = advice
		}
	}
	for i := range messages {
		messages[i].Advice = byUID
	}
}
