// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

// No one signs in, so the proxy never contacts the issuer. test/checks/sharedpage covers that.
const sharedPageValues = `ui:
  enabled: true
  url: https://candor.example.com
  issuerUrl: https://login.invalid
  proxy:
    args:
    - --skip-oidc-discovery=true
    - --login-url=https://login.invalid/authorize
    - --redeem-url=https://login.invalid/token
    - --oidc-jwks-url=https://login.invalid/keys
`

var _ = Describe("The shared page", Label("trivy", "scan"), func() {
	It("runs under Pod Security restricted, and shows a ServiceAccount only its namespace", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_PROXY_IMG")
		proxyImage := os.Getenv("E2E_PROXY_IMG")
		install(ctx)
		Expect(kubectl(ctx, "get", "namespace", system, "-o", `jsonpath={.metadata.labels.pod-security\.kubernetes\.io/enforce}`)).To(Equal("restricted"))

		By("creating a Finding in each of two namespaces")
		own, other := newNamespace(ctx), newNamespace(ctx)
		for _, namespace := range []string{own, other} {
			Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy"}))).To(Succeed())
			applyReport(ctx, deploy(ctx, namespace, "web"), builder.Vulnerabilities(1, "CRITICAL"))
			Eventually(findingGetter(namespace, "web")).WithContext(ctx).Should(haveOutcome("StillPresent"))
		}
		token := newServiceAccount(ctx, own, "reader")
		kubectl(ctx, "-n", own, "create", "rolebinding", "reader", "--clusterrole=view", "--serviceaccount="+own+":reader")

		By("applying the chart's resources for the page")
		colon, file := strings.LastIndex(image, ":"), filepath.Join(GinkgoT().TempDir(), "ui.yaml")
		manifest := runWithInput(ctx, sharedPageValues, run(ctx, "make", "-s", "tool-helm"), "template", "candor", "charts/candor", "-n", system,
			"--show-only=templates/ui.yaml", "--values=-", "--set=ui.proxy.image="+proxyImage,
			"--set-string=image.repository="+image[:colon]+",image.tag="+image[colon+1:])
		Expect(os.WriteFile(file, []byte(manifest), 0o600)).To(Succeed())
		kubectl(ctx, "-n", system, "create", "secret", "generic", "candor-ui", "--from-literal=client-id=candor",
			"--from-literal=client-secret=unused", "--from-literal=cookie-secret="+strings.Repeat("0", 32))
		apply(ctx, file)
		kubectl(ctx, "-n", system, "rollout", "status", "deployment/candor-ui", "--timeout=3m")

		By("connecting to the port behind the proxy")
		address := strings.Replace(portForward("deployment/candor-ui", "8080"), "https:", "http:", 1)
		get := func(path, token string) (*http.Response, error) { return httpGet(ctx, address+path, token) }
		Expect(get("/findings", "")).To(HaveHTTPStatus(http.StatusUnauthorized))
		for _, path := range []string{"/findings", "/vulnerabilities.csv", "/report.html"} {
			Eventually(func(g Gomega) {
				response, err := get(path, token)
				g.Expect(err).NotTo(HaveOccurred())
				defer response.Body.Close()
				g.Expect(io.ReadAll(response.Body)).To(And(ContainSubstring(own), Not(ContainSubstring(other))), path)
			}).WithPolling(3 * time.Second).Should(Succeed())
		}
	})
})
