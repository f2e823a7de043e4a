// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/explanation/passage"
)

// readExplanation returns the first passage that the containers' Findings have now, or an empty string. A pull request never waits for one.
func readExplanation(ctx context.Context, cached client.Reader, namespace string, containers []candorv1alpha1.AffectedContainer) string {
	for _, container := range containers {
		var f candorv1alpha1.Finding
		if err := cached.Get(ctx, client.ObjectKey{Namespace: namespace, Name: container.Finding}, &f); err != nil {
			continue
		}
		if text := passage.Of(&f); text != "" {
			return text
		}
	}
	return ""
}
