// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"encoding/json"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/needs"
)

var _ = Describe("The search for installed packages", Label("trivy", "scan"), func() {
	It("finds a package that has no advisory, and omits the package of a replaced ReplicaSet", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_PUSH")
		publishAdvisories(ctx)
		namespace := newNamespace(ctx)
		waitForSBOMs := func(tags string) {
			GinkgoHelper()
			Eventually(kubectl).WithContext(ctx).WithArguments("-n", namespace, "get", "sbomreports", "--sort-by=.report.artifact.tag", "-o",
				"jsonpath={.items[*].report.artifact.tag}").WithTimeout(scanTimeout).Should(Equal(tags), "Trivy Operator must generate SBOMs")
		}
		search := func(args ...string) (result struct {
			Items    []map[string]any
			Complete bool
		},
		) {
			GinkgoHelper()
			output := run(ctx, "go", append([]string{"run", "./cmd/kubectl-candor", "-n", namespace, "cve", "-o", "json"}, args...)...)
			Expect(json.Unmarshal([]byte(output), &result)).To(Succeed())
			return result
		}
		findOnly := func(version string) OmegaMatcher {
			return And(HaveField("Complete", true), HaveField("Items", HaveExactElements(
				And(HaveKeyWithValue("workload", "Deployment/web"), HaveKeyWithValue("installedVersion", version)))))
		}

		deployImage(ctx, namespace, "web", pushImage(ctx, "archiver:1", "xz-libs=5.6.0-r0"))
		waitForSBOMs("1")
		Expect(search("xz@5.6.0").Items).To(BeEmpty())
		Expect(search("--installed", "xz@5.6.0")).To(findOnly("5.6.0-r0"))

		By("rolling out another version, after which the previous ReplicaSet keeps its SbomReport")
		rollOutImage(ctx, namespace, "web", pushImage(ctx, "archiver:2", "xz-libs=5.8.1-r0"))
		waitForSBOMs("1 2")
		Eventually(search).WithContext(ctx).WithArguments("--installed", "xz").Should(findOnly("5.8.1-r0"))
	})
})
