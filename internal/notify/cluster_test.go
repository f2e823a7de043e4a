// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/match"
)

func asClusterPolicy(p *candorv1alpha1.SignalPolicy) {
	cluster := builder.ClusterPolicy(p.Name, p.Spec.Providers)
	cluster.Spec.Sinks, cluster.Spec.ClusterResources, cluster.Status.SignalPolicyStatus = p.Spec.Sinks, true, p.Status
	*p = policy.FromCluster(cluster)
}

func TestOneCVEIn200NamespacesIsOneMessageInEveryFormat(t *testing.T) {
	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	for format, sink := range bodies.Sinks {
		t.Run(string(format), func(t *testing.T) {
			g, w := NewWithT(t), rescan(200, knownEntries()[:1], append(knownEntries()[:1], zlibCVE))
			for i := range w.findings {
				f := w.findings[i]
				f.Namespace = fmt.Sprint("team-", i)
				f.Status.Fingerprint = findings.Fingerprint(findings.Of(f))
			}
			messages := w.deliver(sink, asClusterPolicy)
			g.Expect(messages).To(HaveLen(1))
			g.Expect(bodies.Post(t, server, format, messages)).To(BeEmpty())
			request, err := messages[0].Request()
			g.Expect(err).NotTo(HaveOccurred())
			want := []string{"CVE-2026-9999 new in the cluster", "200 workloads in 200 namespaces", "team-0/Deployment/web-0"}
			if sinkformat.FormatOf(sink).IsChat {
				want[0], want[1] = "CVE-2026-9999 (CRITICAL) new in the cluster", "is new in 200 workloads"
			}
			if sink.Type == candorv1alpha1.SinkWebhook || sink.Type == candorv1alpha1.SinkCloudEvents {
				want = []string{`"id":"CVE-2026-9999"`, `{"namespace":"team-199","finding":"web-199"`}
			}
			g.Expect(string(request.Body)).To(match.Substrings(want...))
			g.Expect(w.deliver(sink, asClusterPolicy)).To(BeEmpty())
		})
	}
}

func TestRecreatedClusterPolicyDeliversTheWaitingEvents(t *testing.T) {
	g, target := NewWithT(t), newTarget(asClusterPolicy)
	target.Policy.UID = "original"
	f := newFinding("web", "CRITICAL", withLastChange(10*time.Minute))
	f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{hash("original", target.Policy.Name, target.Sink.Name)[:16]: "HIGH/0"}
	KeepNotifiedStates(f, []candorv1alpha1.SignalPolicy{*target.Policy}, true)

	target.Policy.UID, target.Policy.Status.Sinks[0].SummaryTime = "recreated", metav1.NewTime(noon.Add(-time.Minute))
	messages := target.Plan([]*candorv1alpha1.Finding{f}, noon).Messages
	g.Expect(listEvents(messages)).To(ConsistOf("web Escalated"))
}

func TestStateKeyWithAUIDIsReadUntilItIsReplaced(t *testing.T) {
	g, target := NewWithT(t), newTarget(asClusterPolicy)
	target.Policy.Name, target.Policy.UID, target.Sink.Name = "platform", "original", "chat"
	target.Policy.Spec.Sinks, target.Policy.Status.Sinks[0].Name = []candorv1alpha1.Sink{target.Sink}, "chat"
	const released, current = "fb4fe3fee0aaa1a8", "34a674f57e499d1b"
	policies, f := []candorv1alpha1.SignalPolicy{*target.Policy}, newFinding("web", "CRITICAL")
	f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{released: StateOf(&f.Status)}
	messages := target.Plan([]*candorv1alpha1.Finding{f}, noon).Messages
	g.Expect(messages).To(BeEmpty())
	_, reason := target.DescribeDelivery(f, noon)
	g.Expect(reason).To(ContainSubstring("has been notified"))
	g.Expect(StateKeysToRemove(policies, f, "default/other")).To(BeEmpty())
	g.Expect(StateKeysToRemove(policies, f, current)).To(ConsistOf(released))

	f.Status.NotifiedStates[current] = "HIGH/0"
	messages = target.Plan([]*candorv1alpha1.Finding{f}, noon).Messages
	g.Expect(messages).To(HaveLen(1))
	g.Expect(StateKeysToRemove(policies, f, "default/other")).To(ConsistOf(released))
}

func TestClusterMessagesNameEachNamespace(t *testing.T) {
	g, target := NewWithT(t), newTarget(asClusterPolicy)
	findings := []*candorv1alpha1.Finding{newFinding("web", "CRITICAL"), newFinding("kubernetes", "HIGH", func(f *candorv1alpha1.Finding) {
		f.Namespace, f.Spec.Source = "candor-system", candorv1alpha1.Source{Provider: "trivy/cluster", Kind: "Cluster", Name: "kubernetes"}
	})}
	messages := target.Plan(findings, noon).Messages
	g.Expect(messages).To(HaveLen(1))
	g.Expect(bodies.ChatText(messages[0].Message)).To(match.Substrings(
		"\nteam-a/Deployment/storefront", "Finding web in namespace team-a", "\nCluster/kubernetes", "in namespace candor-system"))
	tooMany := messageWith(slices.Repeat(messages[0].Events, 11)...)
	g.Expect(bodies.ChatText(tooMany.Message)).To(HaveSuffix("kubectl get findings -A"))
	g.Expect(bodies.DecodeAs[struct{ Source, Subject string }](candorv1alpha1.SinkCloudEvents, messages[0].Message)).To(And(
		HaveField("Source", "/clusters/prod/clustersignalpolicies/default"), HaveField("Subject", "team-a/web")))
	g.Expect(alertsAt(target, noon).alertMessages(findings)[0].Alerts).To(HaveExactElements(
		HaveField("Labels", HaveKeyWithValue("namespace", "team-a")), HaveField("Labels", HaveKeyWithValue("namespace", "candor-system"))))

	fromTeam := newTarget().Plan(findings[:1], noon).Messages
	g.Expect(fromTeam[0].Events[0].Key).NotTo(Equal(messages[0].Events[0].Key), "the policies and their sinks have the same names")
}
