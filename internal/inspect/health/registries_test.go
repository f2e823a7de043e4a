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
		hasPublicImage           bool
		want                     Status
	}{
		{"{mode: Suggest}", "RegistryAvailable", "RegistryUnauthorized", false, Warning},
		{"{mode: Suggest}", "Ready", "RegistryUnauthorized", false, Warning},
		{"{mode: PullRequest}", "RegistryAvailable", "RegistryUnavailable", true, Warning},
		{"{mode: Suggest}", "RegistryAvailable", "RegistryUnavailable", false, Failed},
		{"{registrySecretRef: {name: pull}}", "RegistryAvailable", "RegistryUnauthorized", true, Failed},
		{"{registrySecretRef: {name: pull}}", "RegistryAvailable", "RegistryUnavailable", true, Warning},
		{"{mode: PullRequest}", "ChartAvailable", "ChartUnauthorized", false, Warning},
	} {
		g, f := NewWithT(t), newFixture()
		f.platform.Name = "platform"
		f.Updates.Items[0].Spec.ClusterPolicy = "platform"
		g.Expect(yaml.UnmarshalStrict([]byte(c.fixes), f.platform.Spec.Fixes)).To(Succeed())
		f.update.set("False", c.reason, c.condition)
		if c.hasPublicImage {
			f.Updates.Items = append(f.Updates.Items, newFixture().Updates.Items...)
		}

		report := Run(f.Cluster)
		g.Expect(report.namesWith(c.want)).To(ConsistOf("Registries"), "%v", c)
		hasFailed := report.Status == Failed
		g.Expect(hasFailed).To(Equal(c.want == Failed), "%v", c)
	}
}
