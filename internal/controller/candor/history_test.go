// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"net/http"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/match"
)

var _ = Describe("The history", func() {
	const day = 24 * time.Hour
	var t *team
	var finding func() *candorv1alpha1.Finding
	changes := func() map[string]candorv1alpha1.Change {
		all := map[string]candorv1alpha1.Change{}
		if f := finding(); f != nil {
			for _, item := range history.OpenEntries(f.Spec.History) {
				all[item.ID] = item.Change
			}
		}
		return all
	}
	// announced waits until the messages that are due have been sent, and returns the bodies of all but the summary and the digests.
	announced := func(ctx context.Context) []string {
		settle(ctx)
		clock.Step(10 * time.Second)
		settle(ctx)
		var bodies []string
		for _, r := range t.notifications(sinkserver.Webhook)() {
			if r.Kind == "Events" || r.Kind == "Entries" {
				bodies = append(bodies, string(r.Body))
			}
		}
		return bodies
	}
	changePolicy := func(ctx context.Context, change func(*candorv1alpha1.SignalPolicySpec)) {
		GinkgoHelper()
		p := builder.Policy(t.name, "default", nil)
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		before := p.DeepCopy()
		change(&p.Spec)
		Expect(cluster.Client.Patch(ctx, p, client.MergeFrom(before))).To(Succeed())
	}
	startWith := func(ctx context.Context, entries []any) {
		GinkgoHelper()
		t = newTeam(ctx)
		finding = t.finding(ctx, "web")
		t.allowSecrets(ctx, "webhook-sink")
		t.addSinks(ctx, candorv1alpha1.SinkWebhook)
		t.scan(ctx, "web", entries)
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		t.waitForSinks(ctx, "True/Delivering")
	}

	It("announces a new ID among 3,000 once, with its package", func(ctx SpecContext) {
		known := builder.Vulnerabilities(3000, "CRITICAL")
		startWith(ctx, known)
		entries := append(known, builder.Vulnerability("CVE-2026-99999", "zlib", "HIGH"))
		Expect(t.writesDuring(ctx, func() {
			t.scan(ctx, "web", entries)
			Eventually(announced).WithContext(ctx).Should(HaveExactElements(match.Substrings(`"CVE-2026-99999","change":"New"`, `"name":"zlib"`)))
		})).To(Equal([]string{"patch findings", "patch findings/status", "update findings/status"}))
		Expect(changes()).To(HaveLen(3001))

		Expect(t.writesDuring(ctx, func() {
			restartManager(ctx)
			t.scan(ctx, "web", entries)
		})).To(BeEmpty())
	})

	It("treats a new package version with the same IDs as no news", func(ctx SpecContext) {
		llm, entries := startLLM(ctx), builder.Vulnerabilities(40, "HIGH")
		startWith(ctx, entries)
		changePolicy(ctx, func(p *candorv1alpha1.SignalPolicySpec) { p.Explanations = nil })
		settleExplanations(ctx)
		Eventually(finding).Should(HaveField("Status.Hypotheses", Not(BeEmpty())))
		before := finding()
		writesFor := func(tag, version string) []string {
			for _, entry := range entries {
				entry.(map[string]any)["installedVersion"] = version
			}
			return t.writesDuring(ctx, func() {
				t.apply(ctx, builder.VulnerabilityReport(t.name, "StatefulSet", "web", "app", entries, builder.Tag(tag)))
			})
		}
		forNewImage := writesFor("1.28", before.Spec.Evidence.Top[0].InstalledVersion)
		Expect(forNewImage).To(Equal([]string{"patch findings"}))
		Expect(writesFor("1.29", "0.9.0-r2")).To(Equal(forNewImage))
		Expect(t.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())

		settleExplanations(ctx)
		after := finding()
		Expect(after.Spec.Evidence.Top).To(HaveEach(HaveField("InstalledVersion", "0.9.0-r2")))
		Expect(after.Spec.UpgradePlan.Steps).To(HaveEach(HaveField("InstalledVersion", "0.9.0-r2")))
		Expect(after.Spec.History).To(Equal(before.Spec.History))
		Expect(after.Status).To(Equal(before.Status))
		Expect(announced(ctx)).To(BeEmpty())
		Expect(llm.Stats().Calls).To(Equal(1))
	})

	It("records what a failing sink has missed without waiting for the next attempt", func(ctx SpecContext) {
		entries := builder.Vulnerabilities(3, "HIGH")
		startWith(ctx, entries)
		sinks.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
			if strings.HasSuffix(r.Path, "/"+t.name) {
				return sinkserver.Status(http.StatusTooManyRequests, "Retry-After", "3600")
			}
			return nil
		})
		DeferCleanup(func() { sinks.Respond(nil) })
		advance(ctx, time.Minute)
		t.scan(ctx, "db", entries)
		advance(ctx, time.Minute)
		t.waitForSinks(ctx, "False/DeliveryFailed")
		settle(ctx)
		Expect(finding().Status.NotifiedStates).To(BeEmpty())
		t.scan(ctx, "web", append(entries, builder.Vulnerability("CVE-2026-99999", "zlib", "HIGH")))
		Eventually(finding).Should(HaveField("Status.NotifiedStates", HaveLen(1)))
	})

	It("does not announce the entries that a wider policy brings in", func(ctx SpecContext) {
		entries := []any{builder.Vulnerability("CVE-2026-1", "a", "HIGH"), builder.Vulnerability("CVE-2026-2", "b", "MEDIUM")}
		startWith(ctx, entries)
		changePolicy(ctx, func(p *candorv1alpha1.SignalPolicySpec) { p.MinSeverity = candorv1alpha1.SeverityLow })
		Eventually(changes).Should(HaveKeyWithValue("CVE-2026-2", BeEmpty()))
		Expect(announced(ctx)).To(BeEmpty())
		t.scan(ctx, "web", append(entries, builder.Vulnerability("CVE-2026-3", "c", "LOW")))
		Eventually(announced).WithContext(ctx).Should(HaveExactElements(And(ContainSubstring("CVE-2026-3"), Not(ContainSubstring("CVE-2026-2")))))
	})

	It("reports a resolved Finding as new unless an ID returns", func(ctx SpecContext) {
		startWith(ctx, []any{builder.Vulnerability("CVE-2026-1", "a", "HIGH")})
		for i, id := range []string{"", "CVE-2026-2", "", "CVE-2026-1"} {
			entries := []any{}
			if id != "" {
				entries = append(entries, builder.Vulnerability(id, "a", "HIGH"))
			}
			t.scan(ctx, "web", entries)
			Eventually(announced).WithContext(ctx).Should(HaveLen(i + 1))
		}
		Expect(announced(ctx)).To(HaveExactElements(ContainSubstring("FindingResolved"), match.Substrings("FindingCreated", `"change":"New"`),
			ContainSubstring("FindingResolved"), match.Substrings("FindingRecurred", `"change":"Returned"`)))
		Expect(finding().Status.TimesRecurred).To(BeEquivalentTo(1))
	})

	It("keeps its dates in a restore without status", func(ctx SpecContext) {
		startWith(ctx, builder.Vulnerabilities(40, "HIGH"))
		changePolicy(ctx, func(p *candorv1alpha1.SignalPolicySpec) { p.Deadlines = &candorv1alpha1.Deadlines{HighDays: 30} })
		Eventually(finding).Should(HaveField("Status.DueTime", Not(BeZero())))
		before := finding()
		manager.Stop()
		t.delete(ctx, before)
		clock.Step(3 * day)
		t.apply(ctx, &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: before.Name}, Spec: before.Spec})
		startManager(ctx)
		Eventually(finding).Should(And(HaveField("Status.DueTime", before.Status.DueTime), HaveField("Status.FirstSeenTime", before.Status.FirstSeenTime)))
		Expect(finding().Spec.History).To(Equal(before.Spec.History))
	})

	It("is added to a stored Finding in one write, without a message or a new due time", func(ctx SpecContext) {
		startWith(ctx, builder.Vulnerabilities(40, "HIGH"))
		changePolicy(ctx, func(p *candorv1alpha1.SignalPolicySpec) { p.Deadlines = &candorv1alpha1.Deadlines{HighDays: 30} })
		Eventually(finding).Should(HaveField("Status.DueTime", Not(BeZero())))
		before := finding()
		Expect(t.writesDuring(ctx, func() {
			manager.Stop()
			patch := `{"spec":{"history":null,"selection":null,"upgradePlan":null}}`
			Expect(cluster.Client.Patch(ctx, finding(), client.RawPatch(types.MergePatchType, []byte(patch)))).To(Succeed())
			clock.Step(3 * day)
			startManager(ctx)
			Eventually(changes).Should(HaveLen(40))
		})).To(Equal([]string{"patch findings"}))
		Expect(announced(ctx)).To(BeEmpty())
		Expect(finding().Status).To(Equal(before.Status))
	})
})
