// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func TestAPrivateImageDoesNotFailAFirstInstallation(t *testing.T) {
	for _, c := range []struct {
		fixes, condition, reason string
		want                     Status
	}{
		{"{mode: Suggest}", "RegistryAvailable", "RegistryUnauthorized", Warning},
		{"{mode: Suggest}", "RegistryAvailable", "RegistryUnavailable", Warning},
		{"{mode: Suggest}", "Ready", "RegistryUnauthorized", Warning},
		{"{mode: PullRequest}", "RegistryAvailable", "RegistryUnauthorized", Warning},
		{"{mode: PullRequest}", "ChartAvailable", "ChartUnauthorized", Warning},
		{"{mode: PullRequest}", "RegistryAvailable", "RegistryUnavailable", Failed},
		{"{mode: Suggest, registrySecretRef: {name: pull}}", "RegistryAvailable", "RegistryUnauthorized", Failed},
	} {
		g, f := NewWithT(t), newFixture()
		f.platform.Name = "platform"
		f.Updates.Items[0].Spec.ClusterPolicy = "platform"
		g.Expect(yaml.UnmarshalStrict([]byte(c.fixes), f.platform.Spec.Fixes)).To(Succeed())
		f.update.set("False", c.reason, c.condition)

		report := Run(f.Cluster)
		g.Expect(report.namesWith(c.want)).To(ConsistOf("Registries"), "%v", c)
		g.Expect(report.Status == Failed).To(Equal(c.want == Failed), "%v", c)
	}
}
