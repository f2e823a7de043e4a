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
	appsv1 "k8s.io/api/apps/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

// releasedDir contains the released commit and its manager. "make released-build" creates it.
const releasedDir = "bin/released"

var _ = Describe("An upgrade by Subscription from the released commit", Label("upgrade"), func() {
	It("keeps the Findings, their history and their Suppressions, and passes the check with the new admission.yaml", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_RELEASED_IMG", "E2E_CATALOG")
		releasedImage := os.Getenv("E2E_RELEASED_IMG")
		from, to := bundleVersion(releasedDir+"/bundle"), bundleVersion("bundle")
		Expect(to).NotTo(Equal(from), "OLM upgrades only to a newer version: increase VERSION in the Makefile")
		loadImage(ctx, releasedImage, releasedDir+"/bin/manager", releasedDir+"/bin/candor-render", releasedDir+"/bin/candor-ui")
		run(ctx, "bash", "-euc", `rm -rf "$2"; mkdir -p "$2"; cp -r "$1"/. "$2"; sed -i "s|$3|$4|" "$2"/manifests/*.clusterserviceversion.yaml`,
			"bash", releasedDir+"/bundle", filepath.Join(packageDir, from), "ghcr.io/candor-dev/candor:v"+from, releasedImage)
		subscribe(ctx, from)
		Expect(managerPod(ctx).Spec.Containers[0].Image).To(Equal(releasedImage))

		By("applying the release's admission.yaml")
		run(ctx, "make", "-C", releasedDir, "release-files")
		const admission = releasedDir + "/dist/release-files/admission.yaml"
		cleanup(func(ctx SpecContext) { kubectl(ctx, "-n", system, "delete", "--ignore-not-found", "-f", admission) })
		kubectl(ctx, "-n", system, "apply", "-f", admission)

		By("creating an open, a suppressed, a resolved and a recurred Finding")
		installReportCRD(ctx)
		namespace := newNamespace(ctx)
		Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy"}))).To(Succeed())
		workloads := map[string]*appsv1.ReplicaSet{}
		scan := func(name string, vulnerabilities int, outcome candorv1alpha1.Outcome) *candorv1alpha1.Finding {
			GinkgoHelper()
			if workloads[name] == nil {
				workloads[name] = deploy(ctx, namespace, name)
			}
			applyReport(ctx, workloads[name], builder.Vulnerabilities(vulnerabilities, "HIGH"), builder.UpdatedAt(time.Now())) // the check needs recent scans
			return waitForFinding(ctx, namespace, name, haveOutcome(outcome))
		}
		scan("open", 1, candorv1alpha1.OutcomeStillPresent)
		suppressed := scan("suppressed", 2, candorv1alpha1.OutcomeStillPresent)
		Expect(cluster.Create(ctx, builder.Suppression(namespace, "accepted", suppressed.Status.Fingerprint))).To(Succeed())
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=Suppressed", "finding/"+suppressed.Name, "--timeout=2m")
		for _, name := range []string{"resolved", "recurred"} {
			scan(name, 3, candorv1alpha1.OutcomeStillPresent)
			scan(name, 0, candorv1alpha1.OutcomeResolved)
		}
		scan("recurred", 3, candorv1alpha1.OutcomeRecurred)
		before := listFindings(ctx, namespace)
		Expect(before).To(HaveLen(4))
		// Events are recorded asynchronously.
		Eventually(findingEvents).WithContext(ctx).WithArguments(namespace).Should(ConsistOf("Recurred", "Resolved", "Resolved", "Suppressed"))

		By("upgrading to " + to)
		createBundle(ctx, to, from)
		applyAdmissionFile(ctx)
		serveCatalog(ctx, from, to)
		waitForCSV(ctx, to)
		waitUntilAvailable(ctx)
		Expect(managerPod(ctx).Spec.Containers[0].Image).To(Equal(image))
		expectAccessToOwnSecrets(ctx, system)
		states := map[string]candorv1alpha1.FindingState{"open": "Open", "suppressed": "Suppressed", "resolved": "Resolved", "recurred": "Open"}
		expectKept := func(f candorv1alpha1.Finding) {
			GinkgoHelper()
			after := waitForFinding(ctx, namespace, f.Spec.Source.Name, HaveField("Status.State", states[f.Spec.Source.Name]))
			Expect(f.Status.FirstSeenTime.IsZero()).To(BeFalse())
			Expect(after.UID).To(Equal(f.UID))
			Expect(after.Status).To(And(
				HaveField("FirstSeenTime", f.Status.FirstSeenTime), HaveField("LastChangeTime", f.Status.LastChangeTime),
				HaveField("VerificationOutcome", f.Status.VerificationOutcome), HaveField("TimesRecurred", f.Status.TimesRecurred),
				HaveField("Fingerprint", f.Status.Fingerprint),
			))
			if f.Spec.History != nil {
				Expect(after.Spec.History).To(And(HaveField("StartTime", f.Spec.History.StartTime), HaveField("Open", f.Spec.History.Open)))
			}
		}
		for _, f := range before {
			expectKept(f)
		}

		By("continuing the history")
		scan("recurred", 0, candorv1alpha1.OutcomeResolved)
		Expect(scan("recurred", 3, candorv1alpha1.OutcomeRecurred).Status.TimesRecurred).To(BeEquivalentTo(2))
		Expect(listFindings(ctx, namespace)).To(HaveLen(4))
		for _, f := range before { // again, now that the new manager is certainly the leader
			if f.Spec.Source.Name != "recurred" {
				expectKept(f)
			}
		}
		Eventually(findingEvents).WithContext(ctx).WithArguments(namespace).Should(
			Equal([]string{"Recurred", "Recurred", "Resolved", "Resolved", "Resolved", "Suppressed"}), "the upgrade itself causes no event")

		By("checking the installation")
		installPlugin(ctx)
		expectPassedParts(run(ctx, "kubectl", "candor", "check", "--wait=2m"), "Manager", "Admission policy")
	})

	JustAfterEach(dumpOLMOnFailure)
})

func bundleVersion(dir string) string {
	GinkgoHelper()
	var csv struct{ Spec struct{ Version string } }
	readYAML(dir+"/manifests/candor.clusterserviceversion.yaml", &csv)
	return csv.Spec.Version
}

// findingEvents returns the sorted reasons of the events about the Findings in a namespace.
func findingEvents(ctx context.Context, namespace string) []string {
	GinkgoHelper()
	reasons := kubectl(ctx, "-n", namespace, "get", "events", "--field-selector=involvedObject.kind=Finding", "-o=jsonpath={.items[*].reason}")
	return slices.Sorted(strings.FieldsSeq(reasons))
}
