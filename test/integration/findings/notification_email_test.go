// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/health"
	"github.com/candor-dev/candor/internal/inspect/plugin"
	"github.com/candor-dev/candor/test/fakes/smtpserver"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
	"github.com/candor-dev/candor/test/support/mailpit"
	"github.com/candor-dev/candor/test/support/match"
)

func emailSink(name string, to ...candorv1alpha1.EmailAddress) candorv1alpha1.Sink {
	return candorv1alpha1.Sink{
		Name: name, Type: candorv1alpha1.SinkEmail, URLSecretRef: &candorv1alpha1.SecretKeyReference{Name: name},
		Email: candorv1alpha1.EmailOptions{From: "candor@example.com", To: to},
	}
}

// runFailingCheck returns the details of all parts in the output of kubectl candor check.
func runFailingCheck(ctx context.Context) (details []string) {
	GinkgoHelper()
	kubeconfig := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(Cluster.Kubeconfig(kubeconfig)).To(Succeed())
	var out bytes.Buffer
	cmd := plugin.NewCommand("test")
	cmd.SetOut(&out)
	cmd.SetArgs([]string{"check", "-o=json", "--kubeconfig=" + kubeconfig})
	Expect(cmd.ExecuteContext(ctx)).To(MatchError(plugin.ExitCode(2)))
	var report health.Report
	Expect(json.Unmarshal(out.Bytes(), &report)).To(Succeed())
	for _, check := range report.Checks {
		for _, d := range check.Details {
			details = append(details, fmt.Sprintf("%s %s %s: %s", check.Name, d.Status, d.Resources, d.Message))
		}
	}
	return details
}

var _ = Describe("Email sinks", func() {
	It("are rejected with a bad address or too many recipients", func(ctx SpecContext) {
		t := NewTeam(ctx)
		create := func(to ...candorv1alpha1.EmailAddress) error {
			policy := builder.Policy(t.Name, "mail", []string{"trivy"})
			policy.Spec.Sinks = []candorv1alpha1.Sink{emailSink("mail", to...)}
			return Cluster.Client.Create(ctx, policy, client.DryRunAll)
		}
		Expect(create("o'neil+cve@mail.example.com", "Team_A.ops@xn--bcher-kva.example", "root@relay")).To(Succeed())
		for _, bad := range []candorv1alpha1.EmailAddress{
			"team", "team@", "a..b@example.com", "a@example..com", "a@example.com\n", "Team <a@example.com>", "a@example.com,b@example.com",
		} {
			Expect(create(bad)).To(MatchError(ContainSubstring("email.to[0]")), string(bad))
		}
		var many []candorv1alpha1.EmailAddress
		for i := range 21 {
			many = append(many, candorv1alpha1.EmailAddress(fmt.Sprint(i, "@example.com")))
		}
		Expect(create(many...)).To(MatchError(ContainSubstring("at most 20")))
		Expect(create()).To(MatchError(ContainSubstring("email.to")))
	})

	It("keep a deferred mail across a restart", func(ctx SpecContext) {
		const dev, ops = "dev@example.com", "ops@example.com"
		relay := smtpserver.Start(GinkgoTB())
		relay.Reply("RCPT TO:<"+dev+">", "452 mailbox full")
		t, sink := NewTeam(ctx), emailSink("mail", dev, ops)
		sink.URL, sink.URLSecretRef, sink.Email.TLS = relay.URL, nil, candorv1alpha1.EmailTLSDisabled
		policy := builder.Policy(t.Name, "default", []string{"trivy"}, WithoutExplanations)
		policy.Spec.Sinks = []candorv1alpha1.Sink{sink}
		t.Apply(ctx, policy)
		Eventually(relay.IDsOf).WithArguments(ops).Should(HaveLen(1))
		t.Scan(ctx, "web", builder.Vulnerabilities(1, "HIGH")) // makes another controller write the status
		Settle(ctx)
		Manager.Stop()
		relay.Reply("RCPT TO:<"+dev+">", "")
		StartManager(ctx)
		Eventually(relay.IDsOf).WithArguments(dev).Should(ContainElement(relay.IDsOf(ops)[0]))
	})

	It("receive the greeting, the plan, a new vulnerability and a digest over each connection", func(ctx SpecContext) {
		t := NewTeam(ctx)
		policy := builder.Policy(t.Name, "default", []string{"trivy"}, WithoutExplanations)
		var servers []*mailpit.Server
		for _, connection := range []mailpit.Connection{mailpit.Relay, mailpit.StartTLS, mailpit.TLS} {
			server, sink := mailpit.Start(GinkgoTB(), connection), emailSink(string(connection), "team@example.com")
			data := map[string]string{"url": server.URL, "username": mailpit.Username, "password": mailpit.Password + "\n"}
			if connection == mailpit.Relay {
				data, sink.Email.TLS = map[string]string{"url": server.URL}, candorv1alpha1.EmailTLSDisabled
				sink.Email.To = append(sink.Email.To, "typo@example.org")
			}
			t.Apply(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: sink.Name}, StringData: data})
			servers, policy.Spec.Sinks = append(servers, server), append(policy.Spec.Sinks, sink)
		}
		expectMail := func(number int, subject, text string) {
			GinkgoHelper()
			for _, server := range servers {
				Eventually(server.Mails).Should(HaveLen(number))
				Expect(server.Mails()[number-1]).To(And(
					HaveField("Subject", ContainSubstring(subject)), HaveField("Text", ContainSubstring(text)), HaveField("HTML", ContainSubstring(text))))
			}
		}
		t.AllowSecrets(ctx, "relay", "starttls", "tls")
		t.Apply(ctx, policy)
		expectMail(1, "Candor is connected", t.Name)

		t.Scan(ctx, "web", NewVulnerabilities("HIGH", "CVE-2026-1001"))
		Advance(ctx, 20*time.Minute)
		expectMail(2, "1 open vulnerability", "CVE-2026-1001")

		t.Scan(ctx, "web", NewVulnerabilities("HIGH", "CVE-2026-1001", "CVE-2026-1002"))
		Advance(ctx, time.Minute)
		expectMail(3, "CVE-2026-1002 (HIGH) new", "StatefulSet/web")
		Settle(ctx)
		output, _ := RunPlugin(ctx, "why", t.Finding(ctx, "web")().Name, "-n", t.Name)
		Expect(output).To(match.Substrings("default/relay", "typo@example.org", "default/starttls", "default/tls"))

		Advance(ctx, 24*time.Hour)
		expectMail(4, "Digest", "2 open")
		Expect(runFailingCheck(ctx)).To(ContainElements(
			MatchRegexp(`^Sinks failed .*sink relay.*typo@example.org with code 550`), match.Substrings("Sinks ok", "sink starttls", "sink tls")))
	})

	It("give each owner one mail a day", func(ctx SpecContext) {
		t, operating := NewTeam(ctx), NewOperatingPolicy()
		operating.Spec.OwnerLabel = "team"
		DeferCleanup(Settle)
		CreateClusterScoped(ctx, operating)
		policy := builder.Policy(t.Name, "default", []string{"trivy"}, WithoutExplanations)
		servers := map[string]*mailpit.Server{}
		ids := map[string][]string{"red": {"CVE-2026-1001", "CVE-2026-1002"}, "blue": {"CVE-2026-2001", "CVE-2026-2002", "CVE-2026-2003"}}
		for owner := range ids {
			t.Scan(ctx, owner, NewVulnerabilities("HIGH", ids[owner][0]))
			label := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata": {"labels": {"team": %q}}}`, owner))
			Expect(Cluster.Client.Patch(ctx, builder.StatefulSet(t.Name, owner), label)).To(Succeed())
			Eventually(t.Finding(ctx, owner)).Should(And(Not(BeNil()), HaveField("Owner()", owner)))
			servers[owner] = mailpit.Start(GinkgoTB(), mailpit.Relay)
			sink := emailSink(owner, "team@example.com")
			sink.URL, sink.URLSecretRef, sink.Email.TLS = servers[owner].URL, nil, candorv1alpha1.EmailTLSDisabled
			sink.Owners, sink.Events = []string{owner}, []candorv1alpha1.EventType{candorv1alpha1.EventDigest}
			policy.Spec.Sinks = append(policy.Spec.Sinks, sink)
		}
		t.Apply(ctx, policy)
		Advance(ctx, 20*time.Minute)
		for _, server := range servers {
			Eventually(server.Mails).Should(ContainElement(HaveField("Subject", ContainSubstring("1 open vulnerability"))))
		}
		Advance(ctx, time.Minute)
		earlier := map[string]int{}
		for owner, server := range servers {
			earlier[owner] = len(server.Mails())
			entries := NewVulnerabilities("HIGH", ids[owner]...)
			// Scan would replace the StatefulSet, and so remove its owner.
			t.Apply(ctx, builder.VulnerabilityReport(t.Name, "StatefulSet", owner, "app", entries, builder.UpdatedAt(Clock.Now())))
		}
		Advance(ctx, time.Minute)
		Advance(ctx, 24*time.Hour)
		for owner, server := range servers {
			Eventually(func() []mailpit.Mail { return server.Mails()[earlier[owner]:] }).Should(ConsistOf(And(
				HaveField("Subject", ContainSubstring("Digest")), HaveField("Text", ContainSubstring("Vulnerabilities: %d open", len(ids[owner]))))))
		}
	})
})
