// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// The following specs run the commands in docs/operations/uninstall.md.
var _ = Describe("The documented removal", func() {
	var (
		fleet     fakeFleet
		namespace string
	)

	BeforeEach(func(ctx SpecContext) {
		image := os.Getenv("E2E_FLEET_IMG")
		if image == "" {
			Skip("E2E_FLEET_IMG is not set")
		}
		fleet = serveFleet(ctx, newNamespace(ctx), image)
		install(ctx)
		kubectl(ctx, "-n", system, "create", "secret", "generic", "candor-fleet", "--from-literal=base-url=https://"+fleet.host(),
			"--from-literal=username="+fleetUser, "--from-literal=password="+fleetPassword)
		trustFleet(ctx, fleet)
		namespace = newNamespace(ctx)
		runWithInput(ctx, pipelineManifest("self", scrape), kubectlName(), "-n", namespace, "apply", "-f", "-")
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=Ready", "pipeline/self", "--timeout="+mounted.String())
	})

	AfterEach(showOnFailure)

	It("removes everything from the cluster and from Fleet Management", func(ctx SpecContext) {
		shell(ctx, documented("uninstall", "Before you uninstall: Fleet Management")[0])
		shell(ctx, documented("uninstall", "Uninstall with kustomize")[0])
		Expect(exists(ctx, installer)).To(BeFalse())
		Expect(fleet.pipelines(ctx)).To(BeEmpty())
	})

	It("can keep the pipelines in Fleet Management and the CRDs", func(ctx SpecContext) {
		commands := documented("uninstall", "Before you uninstall: Fleet Management")
		shell(ctx, strings.Replace(commands[1], "NAME -n NAMESPACE", "self -n "+namespace, 1))
		shell(ctx, commands[0])
		shell(ctx, documented("uninstall", "Permissions in other namespaces")[0])
		shell(ctx, documented("uninstall", "Uninstall with kustomize")[1])
		Expect(exists(ctx, "config/crd/bases")).To(BeTrue())
		Expect(fleet.pipelines(ctx)).To(HaveLen(1))
	})

	It("releases a namespace after the manager was deleted first", func(ctx SpecContext) {
		kubectl(ctx, "delete", "namespace", system, "--timeout=6m")
		kubectl(ctx, "delete", "namespace", namespace, "--wait=false")
		Eventually(kubectl).WithContext(ctx).WithArguments("get", "namespace", namespace, "-o",
			`jsonpath={.status.conditions[?(@.type=="NamespaceFinalizersRemaining")].status}`).Should(Equal("True"))
		shell(ctx, documented("uninstall", "Resources or namespaces stay in Terminating")[0])
		kubectl(ctx, "wait", "--for=delete", "namespace/"+namespace, "--timeout=2m")
		Expect(fleet.pipelines(ctx)).To(HaveLen(1))
	})
})

var _ = Describe("The documented removal with Helm", func() {
	AfterEach(showOnFailure)

	It("keeps the resources until the CRDs are deleted", func(ctx SpecContext) {
		Expect(exists(ctx, "config/crd/bases")).To(BeFalse(), "the cluster already contains CRDs of Candor: delete the CRDs first")
		helm := run(ctx, "make", "-s", "tool-helm")
		deleteLater("config/crd/bases")
		cleanup(func(ctx SpecContext) {
			run(ctx, helm, "uninstall", "candor", "--namespace", system, "--ignore-not-found")
			kubectl(ctx, "delete", "namespace", system, "--ignore-not-found")
		})
		separator := strings.LastIndex(image, ":")
		run(ctx, helm, "install", "candor", "charts/candor", "--namespace", system, "--create-namespace", "--wait", "--timeout=3m",
			"--set", "image.repository="+image[:separator], "--set", "image.tag="+image[separator+1:])

		path := "PATH=" + filepath.Dir(helm) + ":$PATH\n"
		commands := documented("uninstall", "Uninstall with Helm")
		shell(ctx, path+commands[0])
		Expect(exists(ctx, "config/crd/bases")).To(BeTrue())
		shell(ctx, path+commands[1])
		Expect(exists(ctx, "config/crd/bases")).To(BeFalse())
		Expect(kubectl(ctx, "get", "namespace", system, "--ignore-not-found")).To(BeEmpty())
	})
})
