// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheCommandFitsTheObstacle(t *testing.T) {
	for want, o := range map[string]candorv1alpha1.Obstacle{
		"argocd app get ops/web --show-operation": {Kind: "Application", Cause: candorv1alpha1.ObstacleFailed},
		"argocd app get ops/web -o yaml":          {Kind: "Application", Cause: candorv1alpha1.ObstacleHydrationFailed},
		"argocd app get ops/web":                  {Kind: "Application", Cause: candorv1alpha1.ObstacleSyncPaused},
		"kubectl annotate artifactgenerator web -n ops source.extensions.fluxcd.io/reconcile-": {
			Kind: "ArtifactGenerator", Cause: candorv1alpha1.ObstacleSuspended,
		},
	} {
		o.Namespace, o.Name = "ops", "web"
		NewWithT(t).Expect([]Advice{BeforeMerge(&o), AfterMerge(&o)}).To(HaveEach(HaveField("Command", want)))
	}
}
