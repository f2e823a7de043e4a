// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/support/golden"
)

func newSinkClient(t *testing.T, options netguard.Options, secretReader client.Reader) *SinkClient {
	t.Helper()
	g := NewWithT(t)
	guard, err := netguard.New(netguard.Tenant, options)
	g.Expect(err).NotTo(HaveOccurred())
	client, err := egress.NewClient(egress.Options{Guard: guard, MaxBody: MaxSinkResponse})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(client.CloseIdleConnections)
	clock := clocktesting.NewFakeClock(time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC))
	return &SinkClient{HTTP: client, Guard: guard, AllowSetting: "ALLOW", Secrets: secrets.NewSecrets(secretReader, clock), Clock: clock, Timeout: 300 * time.Millisecond}
}

func TestOnly2xxResponsesCountAsDelivered(t *testing.T) {
	const secret = "text-of-the-receiver"
	status := func(code int) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(code)
			_, _ = w.Write([]byte(secret))
		}
	}
	endless := func(w http.ResponseWriter, r *http.Request) {
		for r.Context().Err() == nil {
			if _, err := w.Write(bytes.Repeat([]byte("x"), 64<<10)); err != nil {
				return
			}
		}
	}
	for name, test := range map[string]struct {
		respond                 http.HandlerFunc
		isDelivered, isRejected bool
	}{
		"200":                 {respond: status(200), isDelivered: true},
		"299":                 {respond: status(299), isDelivered: true},
		"an endless body":     {respond: endless, isDelivered: true},
		"302":                 {respond: status(302)},
		"400":                 {respond: status(400), isRejected: true},
		"401":                 {respond: status(401)},
		"413":                 {respond: status(413), isRejected: true},
		"an unknown 520":      {respond: status(520)},
		"no response":         {respond: func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }},
		"a long header":       {respond: func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("X-Long", strings.Repeat("x", 400<<10)) }},
		"a closed connection": {respond: func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				_, _ = io.Copy(io.Discard, r.Body) // otherwise, the server does not notice that the client gave up
				test.respond(w, r)
			}))
			defer server.Close()
			address, err := url.Parse(server.URL)
			g.Expect(err).NotTo(HaveOccurred())
			message := sinkformat.Message{Kind: sinkformat.KindSummary, Summary: &sinkformat.Summary{Open: 1}, Sink: candorv1alpha1.Sink{Type: candorv1alpha1.SinkWebhook}}
			err = newSinkClient(t, netguard.Options{Allow: []string{"127.0.0.0/8"}}, nil).Send(t.Context(), Destination{url: address}, message)
			if test.isDelivered {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(err.Error()).NotTo(Or(ContainSubstring(secret), ContainSubstring(address.Host)))
			g.Expect(isRejection(err)).To(Equal(test.isRejected))
		})
	}
}

func TestConnectionErrorsDoNotContainTheURL(t *testing.T) {
	c := newSinkClient(t, netguard.Options{}, nil)
	for name, test := range map[string]struct {
		err    error
		reason string
	}{
		"blocked network": {netguard.ErrDisallowed, candorv1alpha1.ReasonSinkMisconfigured},
		"redirect":        {egress.ErrRedirect, candorv1alpha1.ReasonDeliveryFailed},
		"unknown CA":      {&tls.CertificateVerificationError{Err: x509.UnknownAuthorityError{}}, candorv1alpha1.ReasonDeliveryFailed},
		"expired certificate": {
			&tls.CertificateVerificationError{Err: x509.CertificateInvalidError{Reason: x509.Expired}}, candorv1alpha1.ReasonDeliveryFailed,
		},
		"certificate": {
			&tls.CertificateVerificationError{Err: x509.HostnameError{Host: "secret.example", Certificate: &x509.Certificate{DNSNames: []string{"other"}}}},
			candorv1alpha1.ReasonDeliveryFailed,
		},
		"certificate without a SAN": {
			&tls.CertificateVerificationError{Err: x509.HostnameError{Host: "secret.example", Certificate: &x509.Certificate{}}},
			candorv1alpha1.ReasonDeliveryFailed,
		},
		"no TLS":             {http.ErrSchemeMismatch, candorv1alpha1.ReasonDeliveryFailed},
		"unknown host name":  {&net.DNSError{Name: "secret.example", IsNotFound: true}, candorv1alpha1.ReasonDeliveryFailed},
		"timeout":            {context.DeadlineExceeded, candorv1alpha1.ReasonDeliveryFailed},
		"refused connection": {&net.OpError{Op: "dial", Err: syscall.ECONNREFUSED}, candorv1alpha1.ReasonDeliveryFailed},
		"anything else":      {errors.New("EOF"), candorv1alpha1.ReasonDeliveryFailed},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			err := c.convertConnectionError(&url.Error{Op: "Post", URL: "https://secret.example/token", Err: test.err})
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(err.Error()).NotTo(Or(ContainSubstring("secret.example"), ContainSubstring("/token")))
			var failure *SinkError
			g.Expect(errors.As(err, &failure)).To(BeTrue())
			g.Expect(failure.Reason).To(Equal(test.reason))
		})
	}
}

func TestInvalidURLsAreReportedWithoutTheirContent(t *testing.T) {
	for name, test := range map[string]struct {
		url     string
		isValid bool
	}{
		"a password":                 {url: "https://user:secret@hooks.example/x", isValid: true},
		"surrounding line breaks":    {url: "\n https://hooks.example/secret\r\n", isValid: true},
		"a line break":               {url: "https://hooks.example/\nsecret"},
		"a very long URL":            {url: "https://hooks.example/secret" + strings.Repeat("x", 1<<20)},
		"whitespace":                 {url: " \n"},
		"no host":                    {url: "https:///secret"},
		"another scheme":             {url: "file:///etc/passwd"},
		"no scheme":                  {url: "hooks.example"},
		"a port without a host":      {url: "https://:443/secret"},
		"a private address":          {url: "https://10.0.0.1/secret"},
		"a metadata service":         {url: "http://169.254.169.254/latest"},
		"an address as a number":     {url: "http://2130706433/secret"},
		"a local host name":          {url: "http://secret.localhost/"},
		"a mapped IPv4 address":      {url: "http://[::ffff:169.254.169.254]/secret"},
		"a backslash after the host": {url: "https://hooks.example\\@10.0.0.1/secret"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := newSinkClient(t, netguard.Options{}, fake.NewFakeClient(&corev1.Secret{
				ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "slack"}, Data: map[string][]byte{"url": []byte(test.url)},
			}))
			to, err := c.Resolve(t.Context(), "team-a", candorv1alpha1.Sink{Name: "slack", URLSecretRef: &candorv1alpha1.SecretKeyReference{Name: "slack"}})
			if test.isValid {
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(to.url.Host).To(Equal("hooks.example"))
				return
			}
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(err.Error()).NotTo(MatchRegexp(`secret|hooks\.example|passwd|10\.0\.0\.1|169\.254|2130706433`))
		})
	}
}
