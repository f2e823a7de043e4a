// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

const (
	releasePath = "apps/store.yaml"

	// Flux's Helm controller would add the labels.
	storeTemplate = `{{- range $name, $image := .Values.images }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {helm.toolkit.fluxcd.io/name: {{ $.Release.Name }}, helm.toolkit.fluxcd.io/namespace: {{ $.Release.Namespace }}}
spec:
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {app: {{ $name }}}
    spec:
      terminationGracePeriodSeconds: {{ $.Values.gracePeriod }}
      containers:
      - name: app
        image: {{ $image }}
{{- end }}
`
	// The HelmRepository only declares the registry, because it has the type oci.
	storeRelease = `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: %[1]s}
spec: {type: oci, url: "%[2]s", insecure: true}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: store, namespace: %[1]s}
spec:
  chart:
    spec:
      chart: store
      version: 1.0.0 # the storefront
      sourceRef: {kind: HelmRepository, name: charts}
  values: {gracePeriod: 1}
`
)

var _ = Describe("A Helm release whose chart sets the images", Label("trivy", "scan"), func() {
	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,jobs,vulnerabilityreports,findings", "-o", "wide"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates", "-o", "yaml"))
		}
		dumpOnFailure(ctx)
	})

	It("gets one pull request for the chart version that a scan has proven, and records the fixes after the upgrade", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_PUSH", "E2E_NEAR_REGISTRY", "E2E_EXPOSE", "E2E_FLUX")
		By("pushing a chart, a version that fixes one image, one that also adds a CRITICAL to the other, and a new major version")
		publishAdvisories(ctx, opensslAdvisory, curlAdvisory, zlibAdvisory)
		push := func(nameAndTag string, packages ...string) string {
			tagged, _, _ := strings.Cut(pushImage(ctx, nameAndTag, packages...), "@")
			return tagged
		}
		front, fixedFront := push("front:3.0.0", "openssl=3.5.3-r0", "curl=8.14.1-r0"), push("front:3.0.1", "openssl=3.5.4-r0", "curl=8.15.0-r0")
		worker, worseWorker := push("worker:7.0.0", "curl=8.15.0-r0"), push("worker:7.0.1", "curl=8.15.0-r0", "zlib=1.3.1-r2")
		host, _, _ := strings.Cut(front, "/")
		helm, archives, registry := run(ctx, "make", "-s", "tool-helm"), GinkgoT().TempDir(), "oci://"+host+"/charts"
		for version, images := range map[string][2]string{
			"1.0.0": {front, worker}, "1.0.1": {fixedFront, worker}, "1.0.2": {fixedFront, worseWorker}, "2.0.0": {fixedFront, worker},
		} {
			chart, archive := chartserver.Chart{Name: "store", Version: version, Files: map[string]string{
				"values.yaml": fmt.Sprintf("images: {front: %q, worker: %q}\n", images[0], images[1]), "templates/workloads.yaml": storeTemplate,
			}}, filepath.Join(archives, "pushed.tgz")
			Expect(os.WriteFile(archive, chart.Archive(), 0o600)).To(Succeed())
			runVariable(ctx, "E2E_NEAR_REGISTRY", helm, "push", archive, registry, "--plain-http")
		}

		By("starting Gitea")
		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		gitHost := "http://" + exposeToPods(strings.TrimPrefix(server.URL, "http://"))
		install(ctx, "CANDOR_REGISTRY_ALLOW_CIDRS="+privateNetworks, "CANDOR_PULL_REQUEST_POLL_INTERVAL=2s")

		By("applying the HelmRelease with Flux, and installing it with Helm")
		flux, namespace := newNamespace(ctx), newNamespace(ctx)
		installHelmReleaseCRD(ctx)
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{releasePath: fmt.Sprintf(storeRelease, namespace, registry)})
		deployWithFlux(ctx, flux, gitHost, server.Token, "apps")
		declaredVersion := func(ctx context.Context) string {
			return kubectl(ctx, "-n", namespace, "get", "helmrelease/store", "-o", "jsonpath={.spec.chart.spec.version}")
		}
		upgrade := func() {
			version := declaredVersion(ctx)
			runVariable(ctx, "E2E_NEAR_REGISTRY", helm, "pull", registry+"/store", "--version", version, "--plain-http", "--destination", archives)
			run(ctx, helm, "upgrade", "--install", "store", filepath.Join(archives, "store-"+version+".tgz"), "-n", namespace, "--set", "gracePeriod=1")
			kubectl(ctx, "-n", namespace, "rollout", "status", "deployment/front", "--timeout=2m")
			kubectl(ctx, "-n", namespace, "patch", "helmrelease/store", "--type=merge", "-p", `{"status": {"history": [{"chartVersion": "`+version+`"}]}}`)
		}
		upgrade()
		jobs := watchField(system, "jobs", ".metadata.uid")
		enablePullRequests(ctx, gitHost, server.Token, namespace)

		By("waiting for the pull request")
		update := waitForUpdate(ctx, namespace, HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
		Expect(update.Status.Candidates).To(HaveExactElements(
			And(HaveField("Chart.Version", "1.0.2"), HaveField("Verdict", candorv1alpha1.VerdictRejected),
				HaveField("Message", "Chart version 1.0.2 removes 2 vulnerabilities (1 critical, 1 high), but adds CVE-2098-1005 (CRITICAL) in worker 7.0.1.")),
			And(HaveField("Chart.Version", "1.0.1"), HaveField("Verdict", candorv1alpha1.VerdictBetter)),
			And(HaveField("Chart.Version", "2.0.0"), HaveField("Verdict", candorv1alpha1.VerdictSkipped))))
		Expect(update.Status.Conditions).To(ContainElement(
			HaveField("Message", "store 1.0.0 → 1.0.1 changes 1 image, removes 2 vulnerabilities and adds none.")))
		Expect(repository.PullRequests()).To(HaveExactElements(And(
			HaveField("Title", "Update chart store to 1.0.1"), HaveField("Body", And(ContainSubstring(fixedFront), ContainSubstring("CVE-2098-1001"))))))
		number := update.Status.PullRequest.Number
		Expect(regexp.MustCompile(`(?m)^[-+].*`).FindAllString(repository.Diff(number), -1)).To(HaveExactElements(
			"--- a/"+releasePath, "+++ b/"+releasePath, "-      version: 1.0.0 # the storefront", "+      version: 1.0.1 # the storefront"))

		By("merging the pull request, and upgrading the release")
		repository.Merge(number)
		waitForUpdate(ctx, namespace, HaveField("Status.PullRequest.State", candorv1alpha1.PullRequestMerged))
		kubectl(ctx, "-n", flux, "annotate", "gitrepository/deploy", "reconcile.fluxcd.io/requestedAt=merged")
		Eventually(declaredVersion).WithContext(ctx).WithTimeout(scanTimeout).Should(Equal("1.0.1"))
		upgrade()
		finding := waitForFinding(ctx, namespace, "front", haveOutcome(candorv1alpha1.OutcomeResolved))
		Expect(finding.Spec.History).To(And(HaveField("Open", BeEmpty()), HaveField("Closed", ConsistOf(
			And(HaveField("IDs", "CVE-2098-1001"), HaveField("Outcome", candorv1alpha1.OutcomeResolved)),
			And(HaveField("IDs", "CVE-2098-1002"), HaveField("Outcome", candorv1alpha1.OutcomeResolved))))))
		waitForUpdate(ctx, namespace, HaveField("Status.State", candorv1alpha1.UpdateObsolete))
		Expect(jobs()).To(HaveLen(4), "one Job for each image")
		Expect(repository.PullRequests()).To(HaveExactElements(HaveField("Merged", true)))
	})
})

// installHelmReleaseCRD installs a stand-in until the spec ends. No controller acts on it.
func installHelmReleaseCRD(ctx context.Context) {
	GinkgoHelper()
	crd := gitopscrds.For("HelmRelease")[0]
	manifest, err := json.Marshal(crd)
	Expect(err).NotTo(HaveOccurred())
	runWithInput(ctx, string(manifest), kubectlName(), "create", "-f", "-")
	cleanup(func(ctx SpecContext) { kubectl(ctx, "delete", "crd", crd.Name) })
	kubectl(ctx, "wait", "--for=condition=Established", "crd/"+crd.Name)
}
