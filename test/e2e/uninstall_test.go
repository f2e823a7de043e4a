// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/needs"
)

// The following specs run the commands in docs/operations/uninstall.md.
var _ = Describe("Uninstalling as documented", func() {
	var (
		fleet     fakeFleet
		namespace string
	)

	BeforeEach(func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG")
		image := os.Getenv("E2E_FLEET_IMG")
		fleet = serveFleet(ctx, newNamespace(ctx), image)
		install(ctx)
		kubectl(ctx, "-n", system, "create", "secret", "generic", "candor-fleet", "--from-literal=base-url=https://"+fleet.host(),
			"--from-literal=username="+fleetUser, "--from-literal=password="+fleetPassword)
		trustFleet(ctx, fleet)
		namespace = newNamespace(ctx)
		runWithInput(ctx, pipelineManifest("self", scrape), kubectlName(), "-n", namespace, "apply", "-f", "-")
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=Ready", "pipeline/self", "--timeout="+secretUpdateTimeout.String())
	})

	AfterEach(dumpOnFailure)

	It("removes everything from the cluster and from Fleet Management", func(ctx SpecContext) {
		runShell(ctx, documentedScripts("uninstall", "Before you uninstall: Fleet Management")[0])
		runShell(ctx, documentedScripts("uninstall", "Uninstall with Kustomize")[0])
		Expect(exists(ctx, installer)).To(BeFalse())
		Expect(fleet.pipelines(ctx)).To(BeEmpty())
	})

	It("can keep the CRDs in the cluster and the pipelines in Fleet Management", func(ctx SpecContext) {
		commands := documentedScripts("uninstall", "Before you uninstall: Fleet Management")
		runShell(ctx, strings.Replace(commands[1], "NAME -n NAMESPACE", "self -n "+namespace, 1))
		runShell(ctx, commands[0])
		runShell(ctx, documentedScripts("uninstall", "Permissions in other namespaces")[0])
		runShell(ctx, documentedScripts("uninstall", "Uninstall with Kustomize")[1])
		Expect(exists(ctx, "config/crd/bases")).To(BeTrue())
		Expect(fleet.pipelines(ctx)).To(HaveLen(1))
	})

	It("unblocks a terminating namespace if the manager was deleted first", func(ctx SpecContext) {
		kubectl(ctx, "delete", "namespace", system, "--timeout=6m")
		kubectl(ctx, "delete", "namespace", namespace, "--wait=false")
		Eventually(kubectl).WithContext(ctx).WithArguments("get", "namespace", namespace, "-o",
			`jsonpath={.status.conditions[?(@.type=="NamespaceFinalizersRemaining")].status}`).Should(Equal("True"))
		runShell(ctx, documentedScripts("uninstall", "Resources or namespaces stay in Terminating")[0])
		kubectl(ctx, "wait", "--for=delete", "namespace/"+namespace, "--timeout=2m")
		Expect(fleet.pipelines(ctx)).To(HaveLen(1))
	})
})

var _ = Describe("Uninstalling with Helm as documented", func() {
	AfterEach(dumpOnFailure)

	It("keeps the resources until the CRDs are deleted", func(ctx SpecContext) {
		helm := installWithHelm(ctx)

		path := "PATH=" + filepath.Dir(helm) + ":$PATH\n"
		commands := documentedScripts("uninstall", "Uninstall with Helm")
		runShell(ctx, path+commands[0])
		Expect(exists(ctx, "config/crd/bases")).To(BeTrue())
		runShell(ctx, path+commands[1])
		Expect(exists(ctx, "config/crd/bases")).To(BeFalse())
		Expect(kubectl(ctx, "get", "namespace", system, "--ignore-not-found")).To(BeEmpty())
	})
})

// installWithHelm installs the chart, registers a cleanup that uninstalls it, and returns the path of helm.
func installWithHelm(ctx context.Context) string {
	GinkgoHelper()
	Expect(exists(ctx, "config/crd/bases")).To(BeFalse(), "the cluster already contains Candor's CRDs: delete them first")
	helm := run(ctx, "make", "-s", "tool-helm")
	deleteLater("config/crd/bases")
	cleanup(func(ctx SpecContext) {
		run(ctx, helm, "uninstall", "candor", "--namespace", system, "--ignore-not-found")
		kubectl(ctx, "delete", "namespace", system, "--ignore-not-found")
	})

	separator := strings.LastIndex(image, ":")
	run(ctx, helm, "install", "candor", "charts/candor", "--namespace", system, "--create-namespace", "--wait", "--timeout=3m",
		"--set", "image.repository="+image[:separator], "--set", "image.tag="+image[separator+1:])
	return helm
}
