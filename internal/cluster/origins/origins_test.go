// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery/fake"
	clienttesting "k8s.io/client-go/testing"
	clocktesting "k8s.io/utils/clock/testing"
)

const validKubeconfig = `current-context: hub
contexts: [{name: hub, context: {cluster: a, user: b, namespace: gitops}}]
clusters: [{name: other, cluster: {server: 'http://other'}}, {name: a, cluster: {server: 'https://hub.example.com', certificate-authority-data: UEVN}}]
users: [{name: b, user: {token: s3cret}}]
`

func TestAKubeconfigCanNameNoProgramAndNoFile(t *testing.T) {
	g := NewWithT(t)
	g.Expect(parseKubeconfig(validKubeconfig)).To(Equal(connection{server: "https://hub.example.com", token: "s3cret", ca: "PEM", namespace: "gitops"}))
	for want, change := range map[string][2]string{
		"sets exec":                     {"token:", "exec: {command: login}, token:"},
		"sets auth-provider":            {"token:", "auth-provider: {name: oidc}, token:"},
		"sets tokenFile":                {"token:", "tokenFile: token.txt, token:"},
		"sets client-key,":              {"token:", "client-key: key.pem, token:"},
		"sets as,":                      {"token:", "as: admin, token:"},
		"sets certificate-authority,":   {"certificate-authority-data: UEVN", "certificate-authority: ca.pem"},
		"sets insecure-skip-tls-verify": {"certificate-authority-data: UEVN", "insecure-skip-tls-verify: true"},
		"sets proxy-url":                {"certificate-authority-data: UEVN", "proxy-url: 'http://proxy.example.com'"},
		"not in base64":                 {"UEVN", "'%'"},
		"https:// URL":                  {"https://hub", "http://hub"},
		"no current context":            {"current-context: hub", ""},
		"no valid token":                {"s3cret", "'s3cret 2'"},
		"invalid namespace":             {"gitops", "GitOps"},
		"not valid YAML":                {"s3cret}", "s3cret"},
	} {
		_, err := parseKubeconfig(strings.Replace(validKubeconfig, change[0], change[1], 1))
		g.Expect(err).To(MatchError(And(ContainSubstring(want), Not(ContainSubstring("s3cret")))))
	}
}

func TestTheClustersAPIsAreReadOnceInFiveMinutes(t *testing.T) {
	g, clock := NewWithT(t), clocktesting.NewFakeClock(time.Now())
	server := &clienttesting.Fake{Resources: []*metav1.APIResourceList{{
		GroupVersion: "example.com/v1", APIResources: []metav1.APIResource{{Name: "probes", Kind: "Probe"}, {Name: "probes/scale", Kind: "Scale"}},
	}}}
	d := &Discovery{Client: &fake.FakeDiscovery{Fake: server}, Clock: clock}
	g.Expect(d.Capabilities()).To(HaveField("APIVersions", HaveExactElements("example.com/v1", "example.com/v1/Probe")))

	server.ClearActions()
	server.Resources = nil
	g.Expect(d.Capabilities()).To(HaveField("APIVersions", HaveLen(2)))
	g.Expect(server.Actions()).To(BeEmpty())

	clock.Step(discoveryTTL)
	g.Expect(d.Capabilities()).To(HaveField("APIVersions", BeEmpty()))
}
