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
		stepClock(ctx, 10*time.Second)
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
			t.fix(ctx, "web", entries)
			Eventually(announced).WithContext(ctx).Should(HaveLen(i + 1))
		}
		Expect(announced(ctx)).To(HaveExactElements(ContainSubstring("FindingResolved"), match.Substrings("FindingCreated", `"change":"New"`),
			ContainSubstring("FindingResolved"), match.Substrings("FindingRecurred", `"change":"Returned"`)))
		Expect(finding().Status.TimesRecurred).To(BeEquivalentTo(1))
	})

	withDeadline := func(ctx context.Context, entries []any) *candorv1alpha1.Finding {
		GinkgoHelper()
		startWith(ctx, entries)
		changePolicy(ctx, func(p *candorv1alpha1.SignalPolicySpec) {
			p.Deadlines = &candorv1alpha1.Deadlines{CriticalDays: 20, HighDays: 30}
		})
		Eventually(finding).Should(HaveField("Status.DueTime", Not(BeZero())))
		advance(ctx, day)
		return finding()
	}
	known := func() []any {
		return []any{builder.Vulnerability("CVE-2026-1", "a", "CRITICAL"), builder.Vulnerability("CVE-2026-2", "b", "HIGH")}
	}

	It("announces nothing and keeps the deadline if scans of an unchanged image miss IDs", func(ctx SpecContext) {
		before := withDeadline(ctx, known())
		for _, entries := range [][]any{known()[1:], known(), {}, known()} {
			t.scan(ctx, "web", entries)
			Expect(announced(ctx)).To(BeEmpty())
			Expect(history.ClosedEntries(finding().Spec.History)).To(HaveLen(2 - len(entries)))
			Expect(history.ClosedEntries(finding().Spec.History)).NotTo(ContainElement(Satisfy(history.Item.IsFixed)))
		}
		Expect(finding().Status).To(And(HaveField("DueTime", before.Status.DueTime), HaveField("TimesRecurred", BeZero())))
	})

	It("keeps the deadline and the Suppressions of an advisory that gets its CVE", func(ctx SpecContext) {
		before := withDeadline(ctx, []any{builder.Vulnerability("GHSA-x1", "a", "HIGH"), builder.Vulnerability("GHSA-x2", "b", "CRITICAL")})
		accepted := builder.Suppression(t.name, "accepted", "")
		accepted.Spec.VulnerabilityIDs = []string{"GHSA-x1"}
		t.apply(ctx, accepted)
		settle(ctx)
		t.scan(ctx, "web", []any{builder.Vulnerability("CVE-2026-1", "a", "HIGH"), builder.Vulnerability("CVE-2026-2", "b", "CRITICAL")})
		Expect(announced(ctx)).To(BeEmpty())
		Expect(changes()).To(And(HaveLen(2), HaveKey("CVE-2026-1"), HaveKey("CVE-2026-2")))
		Expect(finding()).To(And(HaveField("Status.DueTime", before.Status.DueTime), HaveField("Spec.Evidence.Suppressed", int32(1))))
	})

	It("passes its deadline on to a known image under a new name", func(ctx SpecContext) {
		before := withDeadline(ctx, known())
		t.scan(ctx, "green", known())
		Eventually(announced).WithContext(ctx).Should(HaveExactElements(And(
			match.Substrings("FindingCreated", `"inherited":true`), Not(ContainSubstring(`"change":"New"`)))))
		Expect(t.finding(ctx, "green")().Status.DueTime).To(Equal(before.Status.DueTime))
	})

	It("announces an ID that appears while the policy is recreated", func(ctx SpecContext) {
		withDeadline(ctx, known())
		p := builder.Policy(t.name, "default", nil)
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		t.delete(ctx, p)
		settle(ctx)
		t.scan(ctx, "web", append(known(), builder.Vulnerability("CVE-2026-3", "c", "CRITICAL")))
		advance(ctx, 12*time.Second)
		t.apply(ctx, &candorv1alpha1.SignalPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: p.Name}, Spec: p.Spec})
		Eventually(announced).WithContext(ctx).Should(HaveExactElements(And(
			ContainSubstring(`"CVE-2026-3","change":"New"`), Not(ContainSubstring(`"CVE-2026-1","change"`)))))
	})

	DescribeTable("keeps its dates", func(ctx SpecContext, lose func(context.Context)) {
		withDeadline(ctx, known()[1:])
		t.scan(ctx, "web", known())
		settle(ctx)
		before := finding()
		advance(ctx, day)
		lose(ctx)
		settle(ctx)
		Eventually(finding).Should(HaveField("Status.DueTime", before.Status.DueTime))
		Expect(finding().Spec.History).To(Equal(before.Spec.History))
	},
		Entry("if the Finding is deleted", func(ctx context.Context) { t.delete(ctx, finding()) }),
		Entry("if the Finding is deleted during a rescan", func(ctx context.Context) {
			t.delete(ctx, builder.VulnerabilityReport(t.name, "StatefulSet", "web", "app", nil))
			settle(ctx)
			t.delete(ctx, finding())
			settle(ctx)
			t.scan(ctx, "web", known())
		}),
		Entry("if a client with older types updates the Finding", func(ctx context.Context) {
			f := finding()
			f.Spec.History, f.Spec.Selection, f.Spec.UpgradePlan = nil, "", nil
			Expect(cluster.Client.Update(ctx, f)).To(Succeed())
		}),
	)

	It("announces and dates a new ID although a stored time is in the future", func(ctx SpecContext) {
		withDeadline(ctx, known()[1:])
		patch := `{"spec":{"history":{"changeTime":"9999-12-31T23:59:59Z"}}}`
		Expect(cluster.Client.Patch(ctx, finding(), client.RawPatch(types.MergePatchType, []byte(patch)))).To(Succeed())
		Expect(announced(ctx)).To(BeEmpty())
		t.scan(ctx, "web", known())
		Eventually(announced).WithContext(ctx).Should(ContainElement(ContainSubstring(`"CVE-2026-1","change":"New"`)))
		Expect(finding().Status.DueTime.Time).To(BeTemporally("~", clock.Now().Add(20*day), day))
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
