// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/report"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/findings/receiver"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

var _ = Describe("An upgrade", Label("scenario"), func() {
	var releases []TableEntry
	for _, commit := range []string{
		"fa67a2f", "068a5459", "43a85af1", "f43b309b", "d8d4165d", "452cc63e", "efe0f71a", "eab1ddab", "b86930d6", "e0a4f806", "7d8c92f6",
		"59047c79", "453b898b", "f03f5f3b", "ca8f0211",
	} {
		releases = append(releases, Entry(nil, commit))
	}

	DescribeTable("accepts the manifests of a released commit", func(ctx SpecContext, commit string) {
		t := NewTeam(ctx)
		manifests := ReadReleased(commit + "-manifests.yaml")
		Expect(len(manifests)).To(BeNumerically(">=", 6))
		for _, manifest := range manifests {
			if manifest.GetKind() != "OperatingPolicy" {
				manifest.SetNamespace(t.Name)
				manifest.SetName("sample")
			}
			Expect(Cluster.Client.Create(ctx, manifest, client.DryRunAll, strict)).To(Succeed())
		}
	}, releases)

	// In each file, the namespace shop has a sink whose URL is in a Secret, and the sink has not yet received the Finding for the workload
	// "waiting". The namespace private opts out of explanations, and the namespace capped has the default budget of zero requests.
	DescribeTable("keeps what a released commit stored", func(ctx SpecContext, commit string) {
		Manager.Stop()
		llm := llmserver.Start(llmserver.Options{})
		DeferCleanup(llm.Close)
		shop := UseTeam(ctx, "shop-"+commit)
		UseTeam(ctx, "private-"+commit)
		UseTeam(ctx, "capped-"+commit)
		DeferCleanup(func(ctx SpecContext) {
			Cluster.DeleteAll(ctx, "", candorv1alpha1.GroupVersion.WithKind("OperatingPolicy"), candorv1alpha1.GroupVersion.WithKind("Explanation"))
		})
		shop.Apply(ctx, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: shop.Name, Name: "hook"},
			StringData: map[string]string{"url": Sinks.URL(sinkserver.Webhook, shop.Name), "secret": SinkSigningKey},
		})
		shop.AllowSecrets(ctx, "hook")
		stored := map[string]*unstructured.Unstructured{}
		for _, o := range ReadReleased(commit + "-stored.yaml") {
			switch o.GetKind() {
			case "OperatingPolicy":
				Expect(unstructured.SetNestedField(o.Object, llm.OpenAIURL(), "spec", "model", "baseURL")).To(Succeed())
			case "VulnerabilityReport":
				Cluster.Create(ctx, builder.StatefulSet(o.GetNamespace(), o.GetName()))
			case "Explanation":
				request, _, _ := unstructured.NestedString(o.Object, "spec", "request")
				rebuilt := explanation.New(&candorv1alpha1.Finding{}, candorv1alpha1.SharingCluster, &candorv1alpha1.Model{}, []byte(request))
				Expect(rebuilt.Name).To(Equal(o.GetName()), "neither a stored request nor the way to hash it may change")
			case "Finding":
				stored[o.GetNamespace()+"/"+o.GetName()] = o
			}
			o.SetUID(CreateWithStatus(ctx, o))
		}
		Expect(stored).To(HaveLen(10))

		StartManager(ctx)
		SettleExplanations(ctx)
		Eventually(shop.NotificationKinds(sinkserver.Webhook)).Should(Equal([]string{"FindingCreated"}))
		SettleExplanations(ctx)
		Expect(shop.Notifications(sinkserver.Webhook)()).To(ConsistOf(HaveField("Body", ContainSubstring(`"name":"waiting"`))))
		Expect(llm.Stats().Calls).To(BeZero())

		outcomes := map[string]string{}
		for _, namespace := range []string{shop.Name, "private-" + commit, "capped-" + commit} {
			Expect(Cluster.Events(ctx, namespace)).NotTo(ContainElement(HaveField("Regarding.Kind", "Finding")))
			Expect(Cluster.Events(ctx, namespace)).NotTo(ContainElement(HaveField("Reason", candorv1alpha1.ConditionBudgetExhausted)))
			for _, f := range (&Team{Name: namespace}).Findings(ctx) {
				Expect(stored).To(HaveKey(f.Namespace + "/" + f.Name))
				expectUnchanged(stored[f.Namespace+"/"+f.Name], &f)
				outcomes[f.Spec.Source.Name] = strings.Join([]string{
					f.Labels[candorv1alpha1.LabelState], string(f.Status.Severity), FormatCondition(&f, candorv1alpha1.ConditionSuppressed),
					FormatCondition(&f, candorv1alpha1.ConditionExplained),
				}, " ")
			}
		}
		Expect(outcomes).To(Equal(map[string]string{
			"four":         "open HIGH True/Suppressed True/Explained",
			"open":         "open HIGH False/NotSuppressed True/Explained",
			"unrated":      "open HIGH False/NotSuppressed True/Explained",
			"recurred":     "open HIGH False/NotSuppressed True/Explained",
			"announced":    "open HIGH False/NotSuppressed True/Explained",
			"waiting":      "open CRITICAL False/NotSuppressed True/Explained",
			"fixed":        "ended HIGH False/NotSuppressed True/Explained",
			"gone":         "ended HIGH False/NotSuppressed True/Explained",
			"confidential": "open CRITICAL False/NotSuppressed False/Disabled",
			"capped":       "open HIGH False/NotSuppressed False/Pending",
		}))
		Expect(shop.WritesDuring(ctx, func() { RestartManager(ctx) })).To(BeEmpty())

		shop.Delete(ctx, ParseManifest(`{apiVersion: aquasecurity.github.io/v1alpha1, kind: VulnerabilityReport, metadata: {name: announced, namespace: `+shop.Name+`}}`))
		shop.Fix(ctx, "announced", []any{})
		Eventually(shop.NotificationKinds(sinkserver.Webhook)).Should(Equal([]string{"FindingCreated", "FindingResolved"}))
		Expect(shop.Findings(ctx)).To(And(HaveLen(8), ContainElement(And(
			HaveField("Spec.Source.Name", "announced"), HaveField("Labels", Not(HaveKey("candor.dev/outcome")))))))
	}, releases)

	It("applies signals to Findings of fa67a2f that the leader has not migrated yet", func(ctx SpecContext) {
		t := NewTeam(ctx, "webhook")
		Manager.Stop()
		policy := builder.Policy(t.Name, "default", []string{"webhook"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.WebhookReceiver = &candorv1alpha1.WebhookReceiver{SecretRef: candorv1alpha1.SecretReference{Name: "signals"}}
		})
		t.Apply(ctx, policy)
		signaledAt, digest := Clock.Now().UTC().Truncate(time.Second).Add(-time.Minute), strings.Repeat("a", 64)
		identity := func(id string) findings.Identity {
			return findings.WebhookIdentity(t.Name, "default", id, "Database", "orders", "")
		}
		for id, observed := range map[string]string{"cleared": "Cleared", "present": "Present"} {
			CreateWithStatus(ctx, ParseManifest(fmt.Sprintf(`{apiVersion: candor.dev/v1alpha1, kind: Finding,
				metadata: {name: %s, namespace: %s, labels: {candor.dev/outcome: open}, annotations: {candor.dev/signalled-at: %q}},
				spec: {observed: %s, severity: HIGH, summary: The disk is full.,
				evidence: {digest: %q, total: 1, muted: 1, mutedBy: [known]},
				source: {provider: webhook, kind: Database, name: orders, refKind: WebhookEvent/default, refName: %s}}}`,
				identity(id).LegacyFindingName(), t.Name, signaledAt.Format(time.RFC3339), observed, digest, id)))
		}
		r := &report.SignalReceiver{Client: Cluster.Client, APIReader: Cluster.Client, Clock: Clock}
		send := func(id string, delay time.Duration, isResolved bool) (receiver.Result, error) {
			return r.WriteSignal(ctx, client.ObjectKeyFromObject(policy), receiver.Signal{
				Kind: "Database", Name: "orders", ID: id, Severity: "HIGH", Time: signaledAt.Add(delay), Resolved: isResolved,
			}, func() bool { return true })
		}
		Expect(send("cleared", -time.Second, false)).To(Equal(receiver.Late))
		Expect(send("cleared", time.Second, true)).To(Equal(receiver.Unchanged))
		Expect(send("present", time.Second, true)).To(Equal(receiver.Resolved))
		var f candorv1alpha1.Finding
		Expect(Cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.Name, Name: identity("present").LegacyFindingName()}, &f)).To(Succeed())
		Expect(f.Annotations).To(Equal(map[string]string{
			candorv1alpha1.AnnotationSignalTime: signaledAt.Add(time.Second).Format(time.RFC3339),
		}))
		Expect(f.Spec.Evidence).To(Equal(&candorv1alpha1.Evidence{Digest: digest, Total: 1, Suppressed: 1, SuppressedBy: []string{"known"}}))
		Expect(f.Labels).NotTo(HaveKey("candor.dev/outcome"))

		StartManager(ctx)
		for _, id := range []string{"cleared", "present"} {
			Eventually(func() []candorv1alpha1.Finding { return t.Findings(ctx) }).Should(ContainElement(And(
				HaveField("Name", identity(id).LegacyFindingName()), HaveField("Status.VerificationOutcome", candorv1alpha1.OutcomeResolved),
				HaveField("Labels", Not(HaveKey("candor.dev/outcome"))))))
		}
	})

	It("migrates a Finding while its reports cannot be listed", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Settle(ctx)
		Manager.Stop()
		legacy := t.Finding(ctx, "web")()
		t.Delete(ctx, legacy)
		legacy.ObjectMeta = metav1.ObjectMeta{Namespace: t.Name, Name: findings.IdentityOf(legacy).LegacyFindingName()}
		legacy.Spec.Observed = "Present"
		t.Apply(ctx, legacy)

		StartManagerWithoutReports(ctx, func(*http.Request) {})
		Eventually(Condition(ctx, legacy, candorv1alpha1.ConditionVerified)).Should(Equal("True/StillPresent"))
	})

	It("ends a Finding with the legacy name if the same problem has a Finding with the current name", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Settle(ctx)
		current := t.Finding(ctx, "web")()
		legacy := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: findings.IdentityOf(current).LegacyFindingName()}, Spec: current.Spec}
		legacy.Spec.Observed = "Present"
		t.Apply(ctx, legacy)
		Eventually(Condition(ctx, legacy, candorv1alpha1.ConditionVerified)).Should(Equal("False/Replaced"))
		Expect(t.Finding(ctx, "web")().ResourceVersion).To(Equal(current.ResourceVersion))
	})
})

// expectUnchanged compares a Finding with its stored form, whichever names that form uses.
func expectUnchanged(stored *unstructured.Unstructured, f *candorv1alpha1.Finding) {
	GinkgoHelper()
	text, err := stored.MarshalJSON()
	Expect(err).NotTo(HaveOccurred())
	var before candorv1alpha1.Finding
	Expect(json.Unmarshal([]byte(storedNames.Replace(string(text))), &before)).To(Succeed())
	Expect(f.UID).To(Equal(before.UID))
	Expect(f.Spec.Summary).To(Equal(before.Spec.Summary))
	if f.Spec.Observed == candorv1alpha1.OutcomeStillPresent && before.Spec.Evidence.VersionlessDigest == "" {
		entries := findings.Evidence{Entries: findings.StoredEntries(before.Spec.Evidence.Top)}
		rebuilt := findings.Spec(trivy.Vulnerabilities(), findings.IdentityOf(f), findings.Report{}, entries)
		before.Spec.Evidence.VersionlessDigest = rebuilt.Evidence.VersionlessDigest
	}
	if f.Spec.Observed == candorv1alpha1.OutcomeStillPresent && before.Spec.Evidence.Urgent == nil { // the list is new in 0.6.0
		Expect(f.Spec.Evidence.Urgent).To(HaveLen(int(before.Spec.Evidence.Total - before.Spec.Evidence.Suppressed)))
		for _, v := range f.Spec.Evidence.Urgent {
			Expect(before.Spec.Evidence.Top).To(ContainElement(And(HaveField("ID", v.ID), HaveField("Severity", v.Severity))))
		}
		before.Spec.Evidence.Urgent = f.Spec.Evidence.Urgent
	}
	Expect(f.Spec.Evidence).To(Equal(before.Spec.Evidence))
	Expect(f.Status.Fingerprint).To(Equal(before.Status.Fingerprint))
	Expect(f.Status.VerificationOutcome).To(Equal(before.Status.VerificationOutcome))
	Expect(f.Status.TimesRecurred).To(Equal(before.Status.TimesRecurred))
	Expect(f.Status.FirstSeenTime.Time).To(BeTemporally("==", before.Status.FirstSeenTime.Time))
	Expect(f.Status.Hypotheses).To(Equal(before.Status.Hypotheses))
	Expect(f.Status.DeprecatedFindingStatus).To(BeZero())
	if before.Spec.History == nil { // commits before 43a85af1 stored no history
		return
	}
	rules := before.Spec.Evidence.SuppressedBy
	if meta.IsStatusConditionTrue(before.Status.Conditions, candorv1alpha1.ConditionSuppressed) {
		rules = []string{"by-fingerprint"}
	}
	if len(rules) > 0 && before.Spec.History.Exceptions == nil { // the record is new in 0.14.0
		Expect(f.Spec.History.Exceptions).To(ConsistOf(And(HaveField("Rule", rules[0]), HaveField("Reason", HavePrefix("accepted")))))
		before.Spec.History.Exceptions, before.Spec.History.ExceptionsDigest = f.Spec.History.Exceptions, f.Spec.History.ExceptionsDigest
	}
	if f.Spec.Source.Name == "unrated" && !before.Spec.History.Open[0].Unrated {
		expectMarkedAsUnrated(before.Spec.History, f.Spec.History)
	} else {
		Expect(f.Spec.History).To(BeComparableTo(before.Spec.History))
	}
	Expect(f.Status.DueTime).To(BeComparableTo(before.Status.DueTime))
	Expect(f.Status.State).To(Equal(before.Status.State))
	if f.Spec.Source.Name == "capped" { // its request was never sent, and is replaced with the current prompt
		Expect(f.Status.Explanation).To(HaveField("InputsHash", before.Status.Explanation.InputsHash))
	} else {
		Expect(f.Status.Explanation).To(Equal(before.Status.Explanation))
	}
}

// expectMarkedAsUnrated checks that a history has only gained the fact that its ID has no rating from the scanner.
func expectMarkedAsUnrated(before, after *candorv1alpha1.History) {
	GinkgoHelper()
	Expect(after.StartTime).To(BeComparableTo(before.StartTime))
	Expect(after.Closed).To(BeComparableTo(before.Closed))
	Expect(after.Open).To(HaveExactElements(HaveField("Unrated", true)))
	kept := after.Open[0]
	kept.Unrated = false
	kept.RatingTimes = candorv1alpha1.RatingTimes{}
	kept.LoweredFrom = ""
	kept.LoweredTime.Reset()
	Expect([]candorv1alpha1.EntryGroup{kept}).To(BeComparableTo(before.Open))
}

var storedNames = strings.NewReplacer(`"firstSeen":`, `"firstSeenTime":`, `"installed":`, `"installedVersion":`, `"fixed":`, `"fixedVersion":`,
	`"muted":`, `"suppressed":`, `"mutedBy":`, `"suppressedBy":`, `"worstUnmuted":`, `"unsuppressedSeverity":`)
