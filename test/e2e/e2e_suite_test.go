// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Package e2e tests Candor on a real cluster. The tests install Candor with kustomize (config/default), Helm and OLM. Run the tests with
// `make e2e`. They use the following environment variables:
//
//	KUBECONFIG      an administrator kubeconfig for a cluster without Candor. For the OLM tests, the VulnerabilityReport CRD must
//	                also be absent.
//	E2E_IMG         the manager image
//	E2E_FLEET_IMG   the fakefleet image. If unset, the tests for Fleet Management, notifications and scans are skipped.
//	E2E_RELEASED_IMG
//	                the manager image of the commit in bin/released. If unset, the upgrade from that commit is skipped.
//	E2E_LOAD        a Bash command that loads an image that the nodes cannot pull. $1 is the image, and $2 is the path of
//	                its binary: bin/manager or bin/fakefleet. For the manager, $3 and $4 are bin/candor-render and
//	                bin/candor-ui, which belong in the same directory.
//	E2E_CATALOG     a Bash command that creates a CatalogSource in the olm namespace for a file-based catalog. $1 is the name of the
//	                CatalogSource, and $2 is the catalog directory. If unset, the OLM tests are skipped.
//	E2E_SCORECARD   flags for operator-sdk scorecard, such as "--skip-cleanup=false". If unset, the scorecard does not run.
//	                E2E_SCORECARD_IMG is the image with the custom scorecard tests.
//	E2E_PUSH        a Bash command that pushes an image that keeps running, and prints its reference. $1 is NAME:TAG, and the other
//	                arguments are the image's Alpine packages, as PACKAGE=VERSION. If unset, the tests for scans are skipped.
//	E2E_ADVISORIES  a Bash command that replaces Trivy's database. $1 is a file with one advisory per line:
//	                ID PACKAGE FIXED-VERSION SEVERITY SCORE TITLE. Required with E2E_PUSH.
//	E2E_RESCAN      a Bash command that makes Trivy Operator scan the namespace $1 again, and waits. Required with E2E_PUSH.
//	E2E_EXPOSE      a Bash command that lets pods connect to the local address $1, which is HOST:PORT. It prints the HOST:PORT for pods,
//	                and runs until its standard input is closed. If unset, the test for pull requests is skipped.
//	E2E_PUSH_LARGE  like E2E_PUSH, but for an image of more than 100 MB. If unset, the test for pull requests is skipped.
//	E2E_FLUX        a Bash command that starts Flux's source and kustomize controllers, unless they are running. If unset, the test for
//	                pull requests is skipped.
//	E2E_ARGOCD      a Bash command that starts Argo CD in the namespace argocd, unless it is running. If unset, its test is skipped.
//	E2E_NEAR_REGISTRY
//	                a Bash command that runs its arguments where the registry of E2E_PUSH can be reached. If unset, the test for charts is
//	                skipped.
//	E2E_REGISTRY    a registry for "make olm-images", from which the nodes can pull. The test runs make with E2E_NEAR_REGISTRY. If unset,
//	                the test of the guide for OLM is skipped.
//	E2E_PROXY_IMG   an oauth2-proxy image that the nodes have or can pull. If unset, the test for the shared page is skipped.
//	E2E_KEEP        if set, the tests do not clean up
//
// If CI is set, a test fails instead of being skipped. To run the tests on kind:
//
//	make docker-build && E2E_LOAD='kind load docker-image "$1"' make e2e
package e2e

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/app"
)

const (
	system     = "candor-system"
	deployment = "deployment/candor-controller-manager"
	installer  = "dist/install.yaml"
	reportCRD  = "test/kube/testdata/trivy-crds/vulnerabilityreports.yaml"
)

var (
	cluster client.Client
	image   string
)

func TestE2E(t *testing.T) {
	RegisterFailHandler(Fail)
	SetDefaultEventuallyTimeout(2 * time.Minute)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	RunSpecs(t, "Candor on a real cluster")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	log.SetLogger(GinkgoLogr)
	requireEnv("KUBECONFIG", "the kubeconfig file for the test cluster")
	image = requireEnv("E2E_IMG", "the manager image, or run `make e2e`, which uses IMG")
	loadImage(ctx, image, "bin/manager", "bin/candor-render", "bin/candor-ui")
	conf, err := config.GetConfig()
	Expect(err).NotTo(HaveOccurred())
	cluster, err = client.New(conf, client.Options{Scheme: app.NewScheme()})
	Expect(err).NotTo(HaveOccurred())
})

// loadImage copies an image to the nodes by running the command in E2E_LOAD. If E2E_LOAD is not set, the nodes must pull the image
// themselves.
func loadImage(ctx context.Context, image string, binaries ...string) {
	GinkgoHelper()
	if os.Getenv("E2E_LOAD") == "" {
		return
	}
	By("loading " + image)
	args := []string{image}
	for _, binary := range binaries {
		path, err := filepath.Abs(filepath.Join("../..", binary))
		Expect(err).NotTo(HaveOccurred())
		args = append(args, path)
	}
	runVariable(ctx, "E2E_LOAD", args...)
}

// runVariable runs the Bash command in an environment variable and returns its output.
func runVariable(ctx context.Context, variable string, args ...string) string {
	GinkgoHelper()
	command := requireEnv(variable, "a Bash command, as described in test/e2e/e2e_suite_test.go")
	return run(ctx, "bash", append([]string{"-euo", "pipefail", "-c", command, "bash"}, args...)...)
}

// install applies config/default and installs the VulnerabilityReport CRD if necessary. Everything it installs is deleted during cleanup.
// The settings are environment variables for the manager, as NAME=VALUE.
func install(ctx context.Context, settings ...string) {
	GinkgoHelper()
	By("installing config/default and the VulnerabilityReport CRD")
	run(ctx, "make", "-s", "build-installer", "VARIANT=default", "IMG="+image)
	Expect(exists(ctx, installer)).To(BeFalse(), "the cluster already contains Candor's resources: uninstall Candor first")
	apply(ctx, installer)
	if len(settings) > 0 {
		configureManager(ctx, settings)
	}
	waitUntilAvailable(ctx)
	managerPod(ctx) // a previous pod lacks the settings, so it must not see the spec's policies
	if !exists(ctx, reportCRD) {
		deleteLater(reportCRD)
		installReportCRD(ctx)
	}
}

// configureManager replaces the manager's pod. The new one checks its lease and its readiness more often, so that the spec waits less.
func configureManager(ctx context.Context, settings []string) {
	GinkgoHelper()
	env := []corev1.EnvVar{{Name: "CANDOR_LEADER_ELECTION_RETRY_PERIOD", Value: "2s"}}
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		env = append(env, corev1.EnvVar{Name: name, Value: value})
	}
	container, err := json.Marshal(corev1.Container{
		Name: "manager", Env: env, ReadinessProbe: &corev1.Probe{InitialDelaySeconds: 1, PeriodSeconds: 1, FailureThreshold: 30},
	})
	Expect(err).NotTo(HaveOccurred())
	kubectl(ctx, "-n", system, "patch", deployment, "-p", `{"spec": {"template": {"spec": {"containers": [`+string(container)+`]}}}}`)
}

// exists reports whether any resource defined in the file exists in the cluster.
func exists(ctx context.Context, file string) bool {
	GinkgoHelper()
	return kubectl(ctx, "get", "--ignore-not-found", "-o", "name", "-f", file) != ""
}

// installReportCRD installs the VulnerabilityReport CRD without registering a cleanup.
func installReportCRD(ctx context.Context) {
	GinkgoHelper()
	kubectl(ctx, "apply", "--server-side", "-f", reportCRD)
	kubectl(ctx, "wait", "--for=condition=Established", "-f", reportCRD, "--timeout=1m")
}

// deleteLater registers a cleanup that deletes the resources defined in the file.
func deleteLater(file string) {
	cleanup(func(ctx SpecContext) { kubectl(ctx, "delete", "--ignore-not-found", "--timeout=3m", "-f", file) })
}

// apply applies the resources defined in the file and registers a cleanup that deletes them.
func apply(ctx context.Context, file string) {
	GinkgoHelper()
	deleteLater(file)
	kubectl(ctx, "apply", "--server-side", "--force-conflicts", "-f", file)
}

// waitUntilAvailable waits until the manager's Deployment has rolled out and is Available.
func waitUntilAvailable(ctx context.Context) {
	GinkgoHelper()
	kubectl(ctx, "-n", system, "rollout", "status", deployment, "--timeout=3m")
	kubectl(ctx, "-n", system, "wait", "--for=condition=Available", deployment, "--timeout=3m")
}

// cleanup wraps DeferCleanup. It does nothing if E2E_KEEP is set.
func cleanup(do func(SpecContext)) {
	if os.Getenv("E2E_KEEP") == "" {
		DeferCleanup(do)
	}
}

func requireEnv(variable, what string) string {
	GinkgoHelper()
	value := os.Getenv(variable)
	if value == "" {
		Fail(variable + " is not set. Set it to " + what + ".")
	}
	return value
}

// readYAML decodes a file whose path is relative to the module root.
func readYAML(file string, into any) {
	GinkgoHelper()
	content, err := os.ReadFile(filepath.Join("../..", file))
	Expect(err).NotTo(HaveOccurred())
	Expect(yaml.Unmarshal(content, into)).To(Succeed())
}

func kubectl(ctx context.Context, args ...string) string {
	GinkgoHelper()
	return run(ctx, kubectlName(), args...)
}

func kubectlName() string { return cmp.Or(os.Getenv("KUBECTL"), "kubectl") }

// run runs a command in the module root and returns its output.
func run(ctx context.Context, name string, args ...string) string {
	GinkgoHelper()
	return runWithInput(ctx, "", name, args...)
}

// runWithInput is like run, but also passes input to the command's standard input.
func runWithInput(ctx context.Context, input, name string, args ...string) string {
	GinkgoHelper()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Stdin = "../..", strings.NewReader(input)
	var errors bytes.Buffer
	cmd.Stderr = &errors
	out, err := cmd.Output()
	Expect(err).NotTo(HaveOccurred(), "%s\n%s%s", cmd, out, &errors)
	return strings.TrimSpace(string(out))
}
