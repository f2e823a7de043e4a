// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

// scanTimeout is how long to wait for Trivy Operator to scan a changed resource.
const scanTimeout = 4 * time.Minute

// The advisories are made up.
const (
	opensslAdvisory = "CVE-2098-1001 openssl 3.5.4-r0 CRITICAL 9.1 openssl: a forged session ticket is accepted"
	curlAdvisory    = "CVE-2098-1002 curl 8.15.0-r0 HIGH 7.4 curl: a cookie is sent to the wrong host"
	laterAdvisory   = "CVE-2098-1003 curl 8.16.0-r0 HIGH 7.1 curl: a long header overflows a buffer"
	latestAdvisory  = "CVE-2098-1004 curl 8.17.0-r0 HIGH 7.0 curl: a redirect reveals the password"
	// lowAdvisory has no fix and affects every image, because real images are rarely clean.
	lowAdvisory = "CVE-2098-1000 musl - LOW 2.5 musl: an error message names the wrong file"
)

// publishAdvisories replaces Trivy's database with the given advisories and lowAdvisory. Existing reports stay until the next scan.
func publishAdvisories(ctx context.Context, advisories ...string) {
	GinkgoHelper()
	file := filepath.Join(GinkgoT().TempDir(), "advisories")
	Expect(os.WriteFile(file, []byte(strings.Join(append(advisories, lowAdvisory), "\n")+"\n"), 0o600)).To(Succeed())
	runVariable(ctx, "E2E_ADVISORIES", file)
}

// pushImage pushes an image with the given PACKAGE=VERSION pairs and the package of lowAdvisory, and returns the image's reference.
func pushImage(ctx context.Context, nameAndTag string, packages ...string) string {
	GinkgoHelper()
	return runVariable(ctx, "E2E_PUSH", append([]string{nameAndTag, "musl=1.2.5-r10"}, packages...)...)
}

// deployImage creates a Deployment and waits until its pod runs.
func deployImage(ctx context.Context, namespace, name, image string) {
	GinkgoHelper()
	d := builder.Deployment(namespace, name)
	d.Spec.Template.Spec.Containers[0].Image = image
	Expect(cluster.Create(ctx, d)).To(Succeed())
	kubectl(ctx, "-n", namespace, "rollout", "status", "deployment/"+name, "--timeout=2m")
}

// rollOutImage changes a Deployment's image and waits until the rollout is complete.
func rollOutImage(ctx context.Context, namespace, name, image string) {
	GinkgoHelper()
	kubectl(ctx, "-n", namespace, "set", "image", "deployment/"+name, "*="+image)
	kubectl(ctx, "-n", namespace, "rollout", "status", "deployment/"+name, "--timeout=2m")
}

// rescan makes Trivy Operator scan all workloads in the namespace again.
func rescan(ctx context.Context, namespace string) {
	GinkgoHelper()
	runVariable(ctx, "E2E_RESCAN", namespace)
}

// waitForFinding waits until the Finding for a Deployment from deployImage satisfies the matcher, and returns the Finding.
func waitForFinding(ctx context.Context, namespace, name string, matcher OmegaMatcher) *candorv1alpha1.Finding {
	GinkgoHelper()
	return waitForWorkloadFinding(ctx, namespace, "Deployment", name, matcher)
}

// waitForWorkloadFinding is like waitForFinding for a workload of any kind. It also requires that the workload has only one Finding.
func waitForWorkloadFinding(ctx context.Context, namespace, kind, name string, matcher OmegaMatcher) *candorv1alpha1.Finding {
	GinkgoHelper()
	var findings []candorv1alpha1.Finding
	Eventually(func(g Gomega) {
		findings = slices.DeleteFunc(listFindings(ctx, namespace), func(f candorv1alpha1.Finding) bool {
			return f.Spec.Source.Kind != kind || f.Spec.Source.Name != name
		})
		g.Expect(findings).To(HaveExactElements(matcher))
	}).WithContext(ctx).WithTimeout(scanTimeout).Should(Succeed())
	return &findings[0]
}

func listFindings(ctx context.Context, namespace string) []candorv1alpha1.Finding {
	GinkgoHelper()
	var list candorv1alpha1.FindingList
	Expect(cluster.List(ctx, &list, client.InNamespace(namespace))).To(Succeed())
	return list.Items
}

// reportedIDs returns the vulnerabilities that Trivy reported for the images with the given tag.
func reportedIDs(ctx context.Context, namespace, tag string) []string {
	GinkgoHelper()
	return strings.Fields(kubectl(ctx, "-n", namespace, "get", "vulnerabilityreports", "-o",
		`jsonpath={.items[?(@.report.artifact.tag=="`+tag+`")].report.vulnerabilities[*].vulnerabilityID}`))
}

// reportsAbout returns a label selector for Trivy Operator's reports about a resource.
func reportsAbout(kind, name string) string {
	return "trivy-operator.resource.kind=" + kind + ",trivy-operator.resource.name=" + name
}

// waitForReport waits until a resource has a VulnerabilityReport with exactly the given vulnerabilities, and returns the scanned digest.
func waitForReport(ctx context.Context, namespace, kind, name string, ids ...string) string {
	GinkgoHelper()
	var digest string
	Eventually(func() []string {
		var reported string
		digest, reported, _ = strings.Cut(kubectl(ctx, "-n", namespace, "get", "vulnerabilityreports", "-l", reportsAbout(kind, name), "-o",
			`jsonpath={.items[*].report.artifact.digest} {.items[*].report.vulnerabilities[*].vulnerabilityID}`), " ")
		return strings.Fields(reported)
	}).WithContext(ctx).WithTimeout(scanTimeout).WithPolling(time.Second).Should(ConsistOf(ids))
	return digest
}

// expireReports deletes the VulnerabilityReports about a resource, as Trivy Operator does when they expire.
func expireReports(ctx context.Context, namespace, kind, name string) {
	GinkgoHelper()
	kubectl(ctx, "-n", namespace, "delete", "vulnerabilityreports", "-l", reportsAbout(kind, name))
}

// waitForManager waits until the manager has seen all existing VulnerabilityReports. The manager receives and queues reports in order, so
// the function writes one more report and waits for its Finding. Trivy Operator ignores that report's Deployment, which has no pods.
func waitForManager(ctx context.Context, namespace string) {
	GinkgoHelper()
	name := "fence-" + rand.String(5)
	applyReport(ctx, deploy(ctx, namespace, name), builder.Vulnerabilities(1, "CRITICAL"))
	waitForFinding(ctx, namespace, name, haveOutcome(candorv1alpha1.OutcomeStillPresent))
}
