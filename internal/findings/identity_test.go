// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestFindingName_StartsWithTheWorkload(t *testing.T) {
	for name, test := range map[string]struct {
		id   Identity
		want string
	}{
		"a container in a workload": {
			Identity{Provider: "trivy", Namespace: "team-a", Kind: "Deployment", Name: "web", Container: "nginx"}, "web-nginx-trivy-fa8dd5a24c3a",
		},
		"a provider with a slash, and no container": {
			Identity{Provider: "trivy/config", Namespace: "team-a", Kind: "CronJob", Name: "backup"}, "backup-trivy-config-a5c189db5948",
		},
		"a signal": {WebhookIdentity("team-a", "default", "disk", "Deployment", "web", ""), "web-webhook-cc46d2491c81"},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(test.id.FindingName()).To(Equal(test.want)) })
	}
}

func TestFindingName_IsValid(t *testing.T) {
	for name, id := range map[string]Identity{
		"a name with 253 characters":               {Provider: "trivy", Namespace: "team-a", Kind: "ReplicaSet", Name: strings.Repeat("x", 253)},
		"a name with colons":                       {Provider: "trivy/rbac", Namespace: "team-a", Kind: "Role", Name: "system::leader-locking:kube"},
		"a name with uppercase letters and spaces": {Provider: "trivy", Namespace: "team-a", Kind: "Role", Name: "A B"},
		"a provider with 63 characters":            {Provider: strings.Repeat("p", 63), Name: "web"},
		"no name":                                  {Provider: "trivy"},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(validation.IsDNS1123Subdomain(id.FindingName())).To(BeEmpty()) })
	}
}

func TestFindingName_DependsOnTheWholeIdentity(t *testing.T) {
	names := map[string]Identity{}
	for _, id := range []Identity{
		{"trivy", "team-a", "Deployment", "web", "nginx", ""},
		{"trivy/config", "team-a", "Deployment", "web", "nginx", ""},
		{"trivy", "team-b", "Deployment", "web", "nginx", ""},
		{"trivy", "team-a", "StatefulSet", "web", "nginx", ""},
		{"trivy", "team-a", "Deployment", "api", "nginx", ""},
		{"trivy", "team-a", "Deployment", "web", "envoy", ""},
		{"trivy", "team-a", "Deployment", "web", "", ""},
		{"trivy", "team-a", "Deployment", "webn", "ginx", ""},
		WebhookIdentity("team-a", "default", "disk", "Deployment", "web", ""),
		WebhookIdentity("team-a", "default", "disk", "Deployment", "web", "nginx"),
		WebhookIdentity("team-a", "default", "disk/full", "Deployment", "web", ""),
		WebhookIdentity("team-a", "other", "disk", "Deployment", "web", ""),
	} {
		other, taken := names[id.FindingName()]
		NewWithT(t).Expect(taken).To(BeFalse(), "%s and %s have the same name", id, other)
		names[id.FindingName()] = id
	}
}

func TestIdentityOfAFinding(t *testing.T) {
	g := NewWithT(t)
	id := IdentityOf(&candorv1alpha1.Finding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "whatever"},
		Spec: candorv1alpha1.FindingSpec{Source: candorv1alpha1.Source{
			Provider: "trivy", Kind: "Deployment", Name: "web", Container: "nginx", RefKind: "VulnerabilityReport", RefName: "web",
		}},
	})
	g.Expect(id).To(Equal(Identity{"trivy", "team-a", "Deployment", "web", "nginx", ""}))
	g.Expect(id.String()).To(Equal("trivy team-a/Deployment/web[nginx]"))
	id.Container = ""
	g.Expect(id.String()).To(Equal("trivy team-a/Deployment/web"))
	g.Expect(WebhookIdentity("team-a", "default", "disk", "Deployment", "web", "").String()).To(Equal("webhook team-a/Deployment/web of default/disk"))
}

func TestSeveritiesAreOrdered(t *testing.T) {
	for word, want := range map[string]Rank{
		"UNKNOWN": Unknown, "LOW": Low, "MEDIUM": Medium, "HIGH": High, "CRITICAL": Critical,
		"": Unknown, "high": Unknown, "NEGLIGIBLE": Unknown, "CRITICAL!": Unknown,
	} {
		NewWithT(t).Expect(RankOf(word)).To(Equal(want), "%q", word)
	}
	for rank := Unknown; rank <= Critical; rank++ {
		NewWithT(t).Expect(RankOf(rank.String())).To(Equal(rank))
	}
	NewWithT(t).Expect(Critical.Severity()).To(Equal(candorv1alpha1.SeverityCritical))
}

func TestReportTypesAreListedAndFoundByProvider(t *testing.T) {
	g := NewWithT(t)
	reportTypes := ReportTypes{{Provider: "other"}, vulnerabilities}
	g.Expect(reportTypes.Providers()).To(Equal([]string{"other", "trivy"}))
	g.Expect(reportTypes.AllProviders()).To(Equal([]string{"other", "trivy", "webhook"}))
	_, isKnown := reportTypes.ByProvider("falco")
	g.Expect(isKnown).To(BeFalse())
	reportType, isKnown := reportTypes.ByProvider("trivy")
	g.Expect(isKnown).To(BeTrue())
	g.Expect(reportType.Kind).To(Equal(vulnerabilities.Kind))
}
