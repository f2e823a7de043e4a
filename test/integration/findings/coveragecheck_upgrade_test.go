// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

// scanOn writes a report about the workload's image, in which Trivy has detected a release of Red Hat's system.
func scanOn(ctx context.Context, w Workload, release string, entries ...string) {
	GinkgoHelper()
	report := w.Report(0, buildOf(w), entries...)
	Expect(unstructured.SetNestedField(report.Object, "1", "report", "artifact", "tag")).To(Succeed())
	Expect(unstructured.SetNestedStringMap(report.Object, map[string]string{"family": "redhat", "name": release}, "report", "os")).To(Succeed())
	w.Apply(ctx, report)
}

var _ = Describe("The coverage provider after an upgrade", func() {
	// Earlier versions counted a report about RHEL 10, or about another workload with the same digest. The spec creates these gaps while
	// the manager is stopped, so that it starts with a checked policy, old Pods and no Finding about them, as after an upgrade.
	It("announces the containers that it no longer counts as scanned in one message for each sink", Label("scenario"), func(ctx SpecContext) {
		Advance(ctx, max(-Clock.Since(time.Now()), 0)) // the API server's clock sets the creation times
		p := NewPlatform(ctx, []string{"trivy", "coverage"})
		p.Update(ctx, func(spec *ClusterPolicySpec) {
			spec.Sinks = []candorv1alpha1.Sink{
				p.Admin.NewSink(ctx, candorv1alpha1.SinkSlack, p.Name+"-chat"), p.Admin.NewSink(ctx, candorv1alpha1.SinkWebhook, p.Name+"-hook"),
			}
			spec.Sinks[1].Name = "hook"
		})
		p.Admin.AllowSecrets(ctx, p.Name+"-chat", p.Name+"-hook")
		chat := (&Team{Name: p.Name + "-chat"}).Notifications(sinkserver.Slack)
		hook := (&Team{Name: p.Name + "-hook"}).Notifications(sinkserver.Webhook)

		var clean, vulnerable, copied, lost []Workload
		for range 3 {
			t := p.AddTeam(ctx)
			DeferCleanup(func(ctx SpecContext) { Cluster.DeleteAll(ctx, t.Name, corev1.SchemeGroupVersion.WithKind("Pod")) })
			clean, vulnerable = append(clean, runScanned(ctx, t, "clean")), append(vulnerable, runUnscanned(ctx, t, "vulnerable"))
			copied, lost = append(copied, runScanned(ctx, t, "copy")), append(lost, runUnscanned(ctx, t, "lost"))
		}
		for i := range clean {
			scanOn(ctx, vulnerable[i], "9.6", "CVE-2026-1")
			scanOn(ctx, lost[i], "9.6", "CVE-2026-1")
		}
		p.WaitForStatus(ctx, HaveField("Sinks", And(HaveLen(2), HaveEach(HaveField("SummaryTime", Not(BeZero()))))))
		// A first check can have seen only some Pods. The counts then change one grace period after the next check.
		Advance(ctx, coverageInterval)
		Advance(ctx, Options.EvidenceGrace+coverageInterval)
		p.WaitForStatus(ctx, HaveField("Coverage", haveCoverage(12, 12)))

		By("letting Findings lose their reports, which the earlier version did not count as a gap")
		p.Update(ctx, func(spec *ClusterPolicySpec) { spec.Providers = []string{"trivy"} })
		for _, w := range lost {
			w.Delete(ctx, w.Report(0, ""))
		}
		Advance(ctx, Options.EvidenceGrace+coverageInterval)
		for _, w := range lost {
			Eventually(w.Read).WithContext(ctx).WithArguments("trivy", "app").Should(HaveField("Spec.Tracking.Unscanned", true))
		}
		p.Update(ctx, func(spec *ClusterPolicySpec) { spec.Providers = []string{"trivy", "coverage"} })
		p.WaitForStatus(ctx, HaveField("Coverage", Not(BeNil())))
		Advance(ctx, coverageInterval)

		By("upgrading")
		Manager.Stop()
		for i := range clean {
			scanOn(ctx, clean[i], "10.1")
			scanOn(ctx, vulnerable[i], "10.1", "CVE-2026-1")
			copied[i].Delete(ctx, copied[i].Report(0, ""))
		}
		chatBefore, hookBefore := len(chat()), len(hook())
		// Changes are dated in whole seconds, so the suite's window of one second can end while the Findings are being written.
		UseManager(ctx, func(o *app.Options) { o.Notify.GroupingDelay = app.DefaultOptions().Notify.GroupingDelay })
		Eventually(Metric("candor_provider_up", "provider", "coverage")).Should(BeEquivalentTo(1))
		for waited := time.Duration(0); waited < Options.EvidenceGrace+2*coverageInterval; waited += coverageInterval {
			Advance(ctx, coverageInterval)
		}

		for i := range clean {
			Expect(coverageOf(ctx, clean[i])).To(Equal("StillPresent UnsupportedOS"))
			Expect(coverageOf(ctx, vulnerable[i])).To(Equal("StillPresent UnsupportedOS"))
			Expect(coverageOf(ctx, copied[i])).To(Equal("StillPresent NeverScanned"))
			Expect(coverageOf(ctx, lost[i])).To(Equal("StillPresent NeverScanned"))
		}
		Expect(hook()[hookBefore:]).To(HaveExactElements(HaveField("Events", HaveLen(12))))
		Expect(chat()[chatBefore:]).To(HaveLen(1))
	})
})
