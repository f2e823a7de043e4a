// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/explanation/passage"
)

// readExplanation returns the passage of the first Finding that is explained now, or an empty string. A pull request never waits for one.
func (c *check) readExplanation(ctx context.Context) string {
	for _, container := range c.git.Target.Containers {
		var cached, whole candorv1alpha1.Finding
		key := client.ObjectKey{Namespace: c.update.Namespace, Name: container.Finding}
		if err := c.Client.Get(ctx, key, &cached); err != nil || !passage.IsExplained(&cached) {
			continue
		}
		if err := c.APIReader.Get(ctx, key, &whole); err != nil {
			return ""
		}
		return passage.Of(&whole)
	}
	return ""
}
