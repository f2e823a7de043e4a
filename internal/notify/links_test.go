// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
)

const page = "https://candor.example.com"

func bodyOf(g Gomega, m Message) string {
	request, err := m.Request()
	g.Expect(err).NotTo(HaveOccurred())
	return string(request.Body)
}

func TestANewVulnerabilityLinksToThePageAndKeepsItsKey(t *testing.T) {
	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	for format, sink := range bodies.Sinks {
		t.Run(string(format), func(t *testing.T) {
			g, after := NewWithT(t), append(knownEntries(), zlibCVE)
			without, with := rescan(2, knownEntries(), after), rescan(2, knownEntries(), after)
			with.page = page
			unlinked, linked := without.deliver(sink), with.deliver(sink)
			g.Expect(linked).To(HaveExactElements(HaveField("Key", unlinked[0].Key)))
			g.Expect(bodies.Post(t, server, format, linked)).To(BeEmpty())
			g.Expect(bodyOf(g, linked[0])).To(ContainSubstring(page + "/?namespace=" + linked[0].Namespace))
			if format != sinkserver.Alertmanager {
				g.Expect(bodyOf(g, linked[0])).To(ContainSubstring(page + "/vulnerability?id=CVE-2026-9999"))
			}
			g.Expect(bodyOf(g, unlinked[0])).NotTo(ContainSubstring("Open in"))
			if format == sinkserver.Slack || format == sinkserver.Teams {
				g.Expect(bodyOf(g, unlinked[0])).To(ContainSubstring("https://nvd.nist.gov/vuln/detail/CVE-2026-9999"))
			} else {
				g.Expect(bodyOf(g, unlinked[0])).NotTo(ContainSubstring(`"url"`))
			}
			without.page = page
			g.Expect(without.deliver(sink)).To(BeEmpty(), "a new address is no change")
		})
	}
}

func TestAFailedCheckHasNoPageOfItsOwn(t *testing.T) {
	g, w := NewWithT(t), rescan(1, knownEntries(), append(knownEntries(), findings.Entry{ID: "KSV017", Rank: findings.Critical}))
	f := w.findings[0]
	w.page, f.Spec.Source.Provider = page, "trivy-config"
	f.Status.Fingerprint = findings.Fingerprint(findings.Of(f))
	messages := w.deliver(bodies.Sinks[sinkserver.Webhook], func(p *candorv1alpha1.SignalPolicy) { p.Spec.Providers = []string{"trivy-config"} })
	g.Expect(messages).To(HaveLen(1))
	g.Expect(bodyOf(g, messages[0])).To(And(ContainSubstring("KSV017"), Not(ContainSubstring("/vulnerability"))))
}

func TestAFindingLinksToThePageAndKeepsItsKey(t *testing.T) {
	for format, sink := range bodies.Sinks {
		t.Run(string(format), func(t *testing.T) {
			g, list := NewWithT(t), []*candorv1alpha1.Finding{newFinding("web", "CRITICAL")}
			target := newTarget(func(p *candorv1alpha1.SignalPolicy) {
				p.Spec.Sinks, p.Status.Sinks[0].Name = []candorv1alpha1.Sink{sink}, sink.Name
			})
			unlinked := target.Plan(list, noon).Messages
			target.Page = page
			linked := target.Plan(list, noon).Messages
			g.Expect(linked).To(HaveExactElements(HaveField("Key", unlinked[0].Key)))
			g.Expect(bodyOf(g, linked[0])).To(ContainSubstring(page + "/finding?name=" + list[0].Namespace + "%2Fweb"))
		})
	}
}

func TestTheLinkChangesNoLabelOfATicket(t *testing.T) {
	g, list := NewWithT(t), []*candorv1alpha1.Finding{newFinding("web", "CRITICAL", withLastChange(time.Minute))}
	without, with := newTicketTarget(), newTicketTarget()
	with.Page = page
	unlinked, linked := alertsAt(without, noon).alertMessages(list)[0].Alerts, alertsAt(with, noon).alertMessages(list)[0].Alerts
	g.Expect(linked).To(HaveExactElements(HaveField("Labels", unlinked[0].Labels), HaveField("Labels", unlinked[1].Labels)))
	g.Expect(linked[0].Annotations).To(HaveKeyWithValue("url", HavePrefix(page+"/finding?")))
}
