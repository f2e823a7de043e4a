// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/gitea"
)

var readme = map[string]string{"README.md": "# Deploy\n"}

// probeFixture is also the API server, which has one Secret.
type probeFixture struct {
	client.Reader
	t            *testing.T
	clock        *clocktesting.FakeClock
	prober       *Prober
	provider     candorv1alpha1.GitProvider
	url, allowed string
	secret       map[string][]byte
}

func newProbeFixture(t *testing.T, provider candorv1alpha1.GitProvider, url string) *probeFixture {
	f := &probeFixture{t: t, clock: clocktesting.NewFakeClock(time.Now().Add(-time.Minute)), provider: provider, url: url, allowed: url}
	f.secret = map[string][]byte{}
	f.prober = NewProber(&Client{HTTP: &http.Client{Transport: &http.Transport{}}, Secrets: secrets.NewSecrets(f, f.clock), Clock: f.clock})
	return f
}

func (f *probeFixture) Get(_ context.Context, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	o.(*corev1.Secret).Data = f.secret
	return nil
}

// probe lets a minute pass, and returns the reason.
func (f *probeFixture) probe(repository, token string) string {
	f.clock.Step(time.Minute)
	f.secret[keyToken] = []byte(token + "\n")
	fixes := &candorv1alpha1.ClusterFixes{Provider: f.provider, Repositories: []string{f.url + "/other/*", f.url + "/shop/" + repository}}
	access, err := f.prober.Probe(f.t.Context(), &imageupdate.Settings{Namespace: "candor-system", Cluster: fixes}, []string{f.allowed})
	NewWithT(f.t).Expect(err).NotTo(HaveOccurred())
	if token != "" {
		NewWithT(f.t).Expect(access.Message).NotTo(ContainSubstring(token))
	}
	return access.Reason
}

func TestProbeTriesTheToken(t *testing.T) {
	for provider, start := range map[candorv1alpha1.GitProvider]func(*testing.T) (url, token string){
		"github": func(t *testing.T) (string, string) { return gitserver.StartGitHub(t, readme).URL, gitserver.Token },
		"gitlab": func(t *testing.T) (string, string) { return gitserver.StartGitLab(t, readme).URL, gitserver.Token },
		"gitea": func(t *testing.T) (string, string) {
			s := gitea.Start(t, "127.0.0.1:0")
			s.CreateRepository(t, "deploy", readme)
			return s.URL, s.CreateToken(t, "read:repository")
		},
	} {
		t.Run(string(provider), func(t *testing.T) {
			url, token := start(t)
			g, f := NewWithT(t), newProbeFixture(t, provider, url)
			for _, repository := range []string{"deploy", "*"} {
				g.Expect(f.probe(repository, token)).To(Equal("Available"), repository)
				g.Expect(f.probe(repository, strings.Repeat("a", 40))).To(Equal("GitUnauthorized"), repository)
			}
			g.Expect(f.probe("delpoy", token)).To(Equal("GitNotFound"))
		})
	}
}

func TestProbeTriesAGitHubApp(t *testing.T) {
	g, server := NewWithT(t), gitserver.StartGitHub(t, readme)
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	g.Expect(err).NotTo(HaveOccurred())
	server.AppKey = &key.PublicKey
	f := newProbeFixture(t, "github", server.URL)
	f.secret[keyAppKey] = pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})
	f.secret[keyAppID] = []byte(gitserver.AppID)
	g.Expect(f.probe("*", "")).To(Equal("Available"))
	f.secret[keyAppID] = []byte("1")
	g.Expect(f.probe("*", "")).To(Equal("GitUnauthorized"))
}

func TestProbeFailsForCredentialsThatCannotWrite(t *testing.T) {
	for _, c := range []struct {
		restriction gitserver.Restriction
		repository  string
	}{{gitserver.ReadOnly, "deploy"}, {gitserver.Archived, "deploy"}, {gitserver.LacksScope, "deploy"}, {gitserver.LacksScope, "*"}} {
		g, server := NewWithT(t), gitserver.StartGitHub(t, readme)
		f := newProbeFixture(t, "github", server.URL)
		server.Restrict(c.restriction)
		g.Expect(f.probe(c.repository, gitserver.ClassicToken)).To(Equal("GitRefused"), "%v", c)
		server.Restrict("")
		g.Expect(f.probe(c.repository, gitserver.ClassicToken)).To(Equal("Available"), "%v", c)
		g.Expect(server.Requests()).To(Equal(2))
	}
}

func TestProbeSendsFewRequests(t *testing.T) {
	g, server := NewWithT(t), gitserver.StartGitHub(t, readme)
	f := newProbeFixture(t, "github", server.URL)
	requestsInAnHour := func(token, reason string) int {
		before := server.Requests()
		for range 60 {
			g.Expect(f.probe("deploy", token)).To(Equal(reason))
		}
		return server.Requests() - before
	}
	g.Expect(requestsInAnHour("", "GitMisconfigured")).To(BeZero())
	g.Expect(requestsInAnHour("revoked", "GitUnauthorized")).To(Equal(7))
	g.Expect(requestsInAnHour(gitserver.Token, "Available")).To(Equal(1))
	g.Expect(requestsInAnHour(gitserver.Token, "Available")).To(BeZero())
	f.clock.Step(24 * time.Hour)
	g.Expect(requestsInAnHour(gitserver.Token, "Available")).To(Equal(1))
	f.allowed = "git.example.com"
	g.Expect(requestsInAnHour("another", "GitHostNotAllowed")).To(BeZero())
	g.Expect(server.Writes()).To(BeZero())
}
