// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
)

func TestChartInstallsAsADependencyWithTheLongestReleaseName(t *testing.T) {
	c := newCluster(t)
	parent := t.TempDir()
	c.Expect(os.CopyFS(filepath.Join(parent, "charts", "candor"), os.DirFS(chartDir))).To(Succeed())
	for file, text := range map[string]string{
		"Chart.yaml":  "{apiVersion: v2, name: platform, version: 1.0.0, dependencies: [{name: candor, version: '*', condition: candor.enabled}]}",
		"values.yaml": "candor: {enabled: true}",
	} {
		c.Expect(os.WriteFile(filepath.Join(parent, file), []byte(text), 0o600)).To(Succeed())
	}

	name := strings.Repeat("a", 53)
	c.install(name, parent)

	stored := c.get("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", name+"-candor-validating-webhook-configuration")
	service := convert[admissionregistrationv1.ValidatingWebhookConfiguration](t, stored.Object).Webhooks[0].ClientConfig.Service.Name
	c.Expect(c.get("v1", "Service", service)).NotTo(BeNil())
	c.Expect(fmt.Sprint(c.get("apps/v1", "Deployment", name+"-candor-controller-manager"))).To(ContainSubstring("value:" + service))
}

func TestAValidNameOfAServiceIsNotShortened(t *testing.T) {
	for _, suffix := range []string{"-webhook-service", "-controller-manager-metrics-service"} {
		prefix := strings.Repeat("a", 63-len(suffix))
		NewWithT(t).Expect(mustRender(t, "fullnameOverride: "+prefix)).To(HaveKey("Service " + prefix + suffix))
	}
}

func TestTheCertificatePolicyMatchesTheManagersAccount(t *testing.T) {
	policy := mustRender(t, "serviceAccount: {name: operator}")["ValidatingAdmissionPolicy candor-own-certificate-policy"]
	NewWithT(t).Expect(fmt.Sprint(policy)).To(ContainSubstring(`username.endsWith(':operator')`))
}

func TestOnlyAnIdentityForGoogleOpensTheMetadataAddress(t *testing.T) {
	for manager, isOpen := range map[string]bool{
		"": false,
		"args: [--registry-cloud-identity=example.azurecr.io, --registry-mirrors=docker.io=mirror.gcr.io]": false,
		"args: [--registry-cloud-identity=gcr.io/shop]":                                                    true,
		"env: [{name: CANDOR_REGISTRY_CLOUD_IDENTITY, value: gcr.io/shop}]":                                true,
		"envOverrides: {CANDOR_REGISTRY_CLOUD_IDENTITY: europe-docker.pkg.dev/shop}":                       true,
	} {
		text := "{networkPolicy: {egress: {enabled: true}}, manager: {" + manager + "}}"
		policy := fmt.Sprint(mustRender(t, text)["NetworkPolicy candor-allow-egress-traffic"])
		NewWithT(t).Expect(policy).To(ContainSubstring("169.254.170.23/32"))
		NewWithT(t).Expect(strings.Contains(policy, "169.254.169.254/32")).To(Equal(isOpen), manager)
	}
}
