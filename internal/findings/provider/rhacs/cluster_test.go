// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
	"github.com/candor-dev/candor/test/support/reports"
)

func ignoreReport(*unstructured.Unstructured) {}

func TestAnExportOfAnotherClusterIsRejected(t *testing.T) {
	server := rhacsserver.Start()
	defer server.Close()
	for name, test := range map[string]struct {
		// exported lists workloads as KIND/NAME/UID. This cluster has web and db, whose UIDs equal their names.
		exported string
		requests int
		want     string
	}{
		"this cluster":          {"Deployment/web/web Deployment/db/db", 1, ""},
		"a recreated workload":  {"Deployment/web/old StatefulSet/db/db", 2, ""},
		"a deleted workload":    {"Deployment/gone/gone CronJob/db/db", 2, ""},
		"other names":           {"Deployment/gone/gone", 1, "set ROX_CLUSTER"},
		"no permission":         {"Deployment/hidden/a", 1, ""},
		"a large cluster":       {strings.Repeat("CronJob/web/a ", 2*maxComparisons), maxComparisons, "set ROX_CLUSTER"},
		"a recreated Job":       {"Job/web/old", 0, ""},
		"another cluster":       {"Deployment/web/a DaemonSet/db/b Deployment/gone/c", 3, "set ROX_CLUSTER"},
		"a failing API server":  {"Deployment/unreadable/a Deployment/web/web", 1, "no connection"},
		"a name that is a path": {"Deployment/../a", 0, ""},
	} {
		var workloads []rhacsserver.Workload
		for field := range strings.FieldsSeq(test.exported) {
			parts := strings.Split(field, "/")
			workloads = append(workloads, rhacsserver.Workload{Cluster: "prod", Namespace: "shop", Kind: parts[0], Name: parts[1], UID: parts[2]})
		}
		server.Set(rhacsserver.NoFault, workloads...)
		requests := 0
		login := Login{Endpoint: server.URL, Token: rhacsserver.Token, FindUID: func(_ context.Context, _, _, name string) (string, error) {
			requests++
			if err := map[string]error{"unreadable": errors.New("no connection"), "hidden": findings.ErrWorkloadForbidden}[name]; err != nil {
				return "", err
			}
			return map[string]string{"web": "web", "db": "db"}[name], nil
		}}
		g, err := NewWithT(t), Export(t.Context(), server.Client(), login, ignoreReport)
		if test.want == "" {
			g.Expect(err).NotTo(HaveOccurred(), name)
		} else {
			g.Expect(err).To(MatchError(ContainSubstring(test.want)), name)
		}
		g.Expect(requests).To(Equal(test.requests), name)
	}
}

func TestALoginWithNamespacesDownloadsOnlyThose(t *testing.T) {
	g, server := NewWithT(t), rhacsserver.Start()
	defer server.Close()
	other := newWorkload("prod", "db")
	other.Namespace = "shop-2"
	server.Set(rhacsserver.NoFault, newWorkload("prod", "web"), other)
	list := func(cluster string, namespaces ...string) (found []string, err error) {
		login := Login{Endpoint: server.URL, Token: rhacsserver.Token, Cluster: cluster, Namespaces: namespaces}
		err = Export(t.Context(), server.Client(), login, func(r *unstructured.Unstructured) { found = append(found, r.GetNamespace()) })
		return found, err
	}
	g.Expect(list("prod", "bank", "shop")).To(ConsistOf("shop"))
	g.Expect(server.Queries()).To(ConsistOf(`Cluster:"prod"+Namespace:"bank","shop"`))
	g.Expect(list("prod", "empty")).Error().NotTo(HaveOccurred())
	g.Expect(list("typo", "shop")).Error().To(MatchError(And(ContainSubstring(`"typo"`), ContainSubstring("ROX_CLUSTER"))))

	other.Cluster = "test"
	server.Set(rhacsserver.NoFault, newWorkload("prod", "web"), other)
	_, err := list("", "shop-2")
	g.Expect(err).To(MatchError(ErrSeveralClusters), "the only cluster with the namespace can be another one")
}

func TestAContainerWithoutADigestIsNoFailureAndNoProof(t *testing.T) {
	g, workload := NewWithT(t), newWorkload("prod", "web")
	workload.Containers[0].Digest = ""
	fetched, err := export(t, rhacsserver.NoFault, nil, workload)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(reports.Read(Vulnerabilities(), fetched[0])).To(ConsistOf(And(HaveField("IsPartial", true), HaveField("ScanGap", findings.NoDigest))))
}

func TestTheExportShowsHowCentralStoresImages(t *testing.T) {
	for _, model := range []rhacsserver.Model{rhacsserver.RecordPerName, rhacsserver.RecordPerDigest} {
		g, server := NewWithT(t), rhacsserver.Start()
		t.Cleanup(server.Close)
		server.SetModel(model)
		server.Set(rhacsserver.NoFault, newWorkload("prod", "web"))
		var fetched *unstructured.Unstructured
		login := Login{Endpoint: server.URL, Token: rhacsserver.Token}
		g.Expect(Export(t.Context(), server.Client(), login, func(r *unstructured.Unstructured) { fetched = r })).To(Succeed())
		g.Expect(reports.Read(Vulnerabilities(), fetched)).To(ConsistOf(HaveField("IsStoredByName", model == rhacsserver.RecordPerName)))
	}
}

func TestARejectedCertificateGetsTheRemedyForItsIssuer(t *testing.T) {
	ca, company := rhacsserver.NewCA(), rhacsserver.NewNamedCA("Company")
	s := settings{names: names{url: "URL", ca: "CA", otherTrust: egress.TrustRemedy}}
	for name, test := range map[string]struct {
		certificate tls.Certificate
		err         error
		want        string
	}{
		"Central without a CA":    {ca.Issue("central"), x509.HostnameError{}, "central-tls"},
		"Central with another CA": {ca.Issue("central"), x509.UnknownAuthorityError{}, "central-tls"},
		"an expired certificate":  {ca.Issue("central"), x509.CertificateInvalidError{Reason: x509.Expired}, "check the server's certificate"},
		"a company's CA":          {company.Issue("central"), x509.UnknownAuthorityError{}, "candor-trusted-ca"},
		"another server":          {ca.Issue("sensor"), x509.HostnameError{}, "URL"},
	} {
		err := &tls.CertificateVerificationError{UnverifiedCertificates: []*x509.Certificate{test.certificate.Leaf}, Err: test.err}
		NewWithT(t).Expect(s.explainConnection(err)).To(And(ContainSubstring(test.want), Not(HaveSuffix("."))), name)
	}
}
