// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAResourceSetIsNamedAsThePlaceToEdit(t *testing.T) {
	const labels = "labels: {resourceset.fluxcd.controlplane.io/namespace: flux, resourceset.fluxcd.controlplane.io/name: tenants}"
	c := newFlux()
	c["HelmRelease flux/web"] = strings.Replace(c["HelmRelease flux/web"], kustomizeLabels, labels, 1)

	for metadata, generated := range map[string]string{labels: "Deployment shop/web", helmMetadata: "HelmRelease flux/web"} {
		NewWithT(t).Expect(c.find(t, metadata).Problem).To(And(
			HaveField("Reason", candorv1alpha1.ReasonOriginNotSupported),
			HaveField("Message", ContainSubstring("ResourceSet flux/tenants yourself. It generates "+generated))))
	}
}
