// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

// These specs show that each installer tolerates the commands in backup.md. test/integration/fixes moves pull requests and notifications.
var _ = Describe("Restoring a backup as documented", func() {
	JustAfterEach(dumpOnFailure)

	DescribeTable("keeps the dates and the deadline", func(ctx SpecContext, installCandor func(context.Context)) {
		dir := GinkgoT().TempDir()
		follow := func(headings ...string) {
			GinkgoHelper()
			for _, heading := range headings {
				runShell(ctx, "cd "+dir+"\n"+documentedScripts("backup", heading)[0])
			}
		}

		By("installing Candor while it is paused")
		kubectl(ctx, "create", "namespace", system)
		cleanup(func(ctx SpecContext) { kubectl(ctx, "delete", "namespace", system, "--ignore-not-found") })
		follow("Pause Candor")
		installCandor(ctx)
		expectPaused(ctx)
		follow("Resume Candor")

		By("creating a Finding with a deadline")
		installReportCRD(ctx)
		namespace := newNamespace(ctx)
		policy := builder.Policy(namespace, "default", []string{"trivy"})
		policy.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 30}
		Expect(cluster.Create(ctx, policy)).To(Succeed())
		applyReport(ctx, deploy(ctx, namespace, "web"), builder.Vulnerabilities(3, "HIGH"))
		before := waitForFinding(ctx, namespace, "web", HaveField("Status.DueTime", Not(BeZero())))

		By("losing the resources, and restoring them")
		follow("Pause Candor", "Back up")
		expectPaused(ctx)
		kubectl(ctx, "-n", namespace, "delete", "signalpolicies,findings", "--all")
		dir += "/candor-backup-*" // the shell expands the name of the only backup
		follow("Restore", "Resume Candor")
		waitForManager(ctx, namespace)

		after := waitForFinding(ctx, namespace, "web", haveOutcome(candorv1alpha1.OutcomeStillPresent))
		Expect(after.UID).NotTo(Equal(before.UID))
		Expect(after.Spec.History).To(BeComparableTo(before.Spec.History))
		Expect(after.Status.FirstSeenTime).To(Equal(before.Status.FirstSeenTime))
		Expect(after.Status.DueTime).To(Equal(before.Status.DueTime))
	},
		Entry("with OLM", func(ctx context.Context) {
			needs.Variables(GinkgoTB(), "E2E_CATALOG")
			createBundle(ctx, current, "")
			subscribe(ctx, current)
			applyAdmissionFile(ctx)
		}),
		Entry("with Helm", func(ctx context.Context) {
			deleteLater(reportCRD)
			installWithHelm(ctx)
		}),
	)
})

func expectPaused(ctx context.Context) {
	GinkgoHelper()
	pod := "pod/" + managerPod(ctx).Name
	kubectl(ctx, "-n", system, "wait", "--for=condition=Ready", pod, "--timeout=3m")
	Expect(kubectl(ctx, "-n", system, "logs", pod)).To(ContainSubstring("--enable-report-controller=false"))
}
