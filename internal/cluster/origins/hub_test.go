// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

var applicationKind = schema.GroupVersionKind{Group: deployer.GroupArgo, Version: "v1alpha1", Kind: deployer.KindApplication}

// fakeHub responds with status 404 and its body. Without a body, it does not respond.
type fakeHub struct {
	body     string
	err      error
	requests int
}

func (f *fakeHub) RoundTrip(*http.Request) (*http.Response, error) {
	f.requests++
	if f.body == "" {
		return nil, cmp.Or(f.err, errors.New("no route to host"))
	}
	return &http.Response{StatusCode: http.StatusNotFound, Body: io.NopCloser(strings.NewReader(f.body))}, nil
}

func (f *fakeHub) read(ctx context.Context, hub *Hub, server string) error {
	_, err := hubReader{connection{server: server}, &http.Client{Transport: f}, hub}.get(ctx, applicationKind, "argocd", "web")
	return err
}

func TestOnlyTheHubsAPIServerCanSayThatAnApplicationIsGone(t *testing.T) {
	read := func(body string) error {
		return (&fakeHub{body: body}).read(t.Context(), &Hub{}, "https://hub.example.com")
	}
	g := NewWithT(t)
	g.Expect(read(`{"kind": "Status", "status": "Failure", "reason": "NotFound", "code": 404}`)).To(Succeed())
	for _, body := range []string{"default backend - 404", `{"message": "no route"}`} {
		g.Expect(read(body)).To(And(BeAssignableToTypeOf(&fault.Fault{}), MatchError(ContainSubstring("status 404"))), body)
	}
}

func TestAHubWithAnUnknownCAGetsTheRemedyForTrust(t *testing.T) {
	server, hub := &fakeHub{err: x509.UnknownAuthorityError{}}, &Hub{Clock: clocktesting.NewFakeClock(time.Unix(0, 0))}
	NewWithT(t).Expect(server.read(t.Context(), hub, "https://hub.example.com")).To(MatchError(ContainSubstring(egress.TrustRemedy)))
}

func TestAHubThatDoesNotRespondGetsOneRequestAMinute(t *testing.T) {
	g, clock := NewWithT(t), clocktesting.NewFakeClock(time.Unix(0, 0))
	server, hub := &fakeHub{}, &Hub{Clock: clock}
	for range 3 {
		g.Expect(server.read(t.Context(), hub, "https://hub.example.com")).To(MatchError(ContainSubstring("no route to host")))
	}
	g.Expect(server.requests).To(Equal(1))

	server.body = `{"kind": "Status"}`
	g.Expect(server.read(t.Context(), hub, "https://corrected.example.com")).To(Succeed())
	clock.Step(secrets.SecretRecheck)
	g.Expect(server.read(t.Context(), hub, "https://hub.example.com")).To(Succeed())

	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	g.Expect((&fakeHub{}).read(canceled, hub, "https://hub.example.com")).NotTo(Succeed())
	g.Expect(server.read(t.Context(), hub, "https://hub.example.com")).To(Succeed(), "a caller that gives up shows no outage")
}
