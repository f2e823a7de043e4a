// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/dnsserver"
)

const (
	// certifiedHost is a name in httptest's certificate, and headlessHost is not.
	certifiedHost = "alertmanager.example.com"
	headlessHost  = "alertmanager-operated.example"
)

// replica is an HTTPS server that records its requests.
type replica struct {
	*httptest.Server
	mu       sync.Mutex
	status   int
	requests []string
}

func (r *replica) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	r.mu.Lock()
	defer r.mu.Unlock()
	body, _ := io.ReadAll(request.Body)
	r.requests = append(r.requests,
		fmt.Sprintln(request.TLS.ServerName, request.Host+request.URL.Path, request.Header.Get("Authorization"), string(body)))
	w.WriteHeader(r.status)
}

// replicaTest has replicas that listen on the same port of different loopback addresses. Initially, certifiedHost resolves to all of them.
type replicaTest struct {
	*WithT
	t        *testing.T
	replicas []*replica
	port     string
	records  dnsserver.Records
	options  egress.Options
	client   SinkClient
	host     string
}

func newReplicaTest(t *testing.T, ips ...string) *replicaTest {
	t.Helper()
	r := &replicaTest{WithT: NewWithT(t), t: t, port: "0", records: dnsserver.Records{certifiedHost: ips}}
	for i, ip := range ips {
		listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", net.JoinHostPort(ip, r.port))
		if errors.Is(err, syscall.EADDRNOTAVAIL) || errors.Is(err, syscall.EAFNOSUPPORT) {
			t.Skipf("This machine does not have the loopback address %s", ip)
		}
		r.Expect(err).NotTo(HaveOccurred())
		_, r.port, _ = net.SplitHostPort(listener.Addr().String())
		server := &replica{status: http.StatusOK}
		server.Server = &httptest.Server{
			Listener: listener, EnableHTTP2: i%2 == 0,
			Config: &http.Server{Handler: server, ErrorLog: log.New(io.Discard, "", 0), ReadHeaderTimeout: time.Hour},
		}
		server.StartTLS()
		t.Cleanup(server.Close)
		r.replicas = append(r.replicas, server)
	}
	r.options = egress.Options{
		Resolver: r.records.Resolver(), MaxBody: MaxSinkResponse,
		CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: r.replicas[0].Certificate().Raw}),
	}
	r.allow("127.0.0.0/8", "::1/128")
	r.client, r.host = SinkClient{Clock: clock.RealClock{}, Timeout: time.Hour}, certifiedHost+":"+r.port
	return r
}

func (r *replicaTest) allow(networks ...string) {
	var err error
	r.options.Guard, err = netguard.New(netguard.Tenant, netguard.Options{Allow: networks})
	r.Expect(err).NotTo(HaveOccurred())
}

func (r *replicaTest) send(sinkType candorv1alpha1.SinkType) error {
	var err error
	r.client.HTTP, err = egress.NewClient(r.options)
	r.Expect(err).NotTo(HaveOccurred())
	defer r.client.HTTP.CloseIdleConnections()
	to := Destination{url: &url.URL{Scheme: "https", Host: r.host, Path: "/"}, header: http.Header{"Authorization": {"Bearer token"}}}

	m := sinkformat.Message{Kind: sinkformat.KindSummary, Summary: &sinkformat.Summary{}, Sink: candorv1alpha1.Sink{Type: sinkType}}
	if sinkType == candorv1alpha1.SinkAlertmanager {
		m.Kind, m.Alerts = sinkformat.KindAlerts, []sinkformat.Alert{{Labels: map[string]string{"finding": "web"}}}
	}
	return r.client.Send(r.t.Context(), to, m)
}

func (r *replicaTest) sendAlerts() error { return r.send(candorv1alpha1.SinkAlertmanager) }

func (r *replicaTest) requestCounts() (counts []int) {
	for _, server := range r.replicas {
		server.mu.Lock()
		counts = append(counts, len(server.requests))
		server.mu.Unlock()
	}
	return counts
}

func (r *replicaTest) expectTheSameAlertsOnEveryReplica() {
	r.t.Helper()
	r.Expect(r.requestCounts()).To(HaveEach(1))
	want := r.replicas[0].requests
	r.Expect(want[0]).To(And(HavePrefix("%s %s/api/v2/alerts Bearer token", certifiedHost, r.host), ContainSubstring(`"web"`)))
	for _, server := range r.replicas {
		r.Expect(server.requests).To(Equal(want))
	}
}

func TestEveryAlertmanagerReplicaReceivesTheAlerts(t *testing.T) {
	for name, ips := range map[string][]string{
		"one replica": {"127.0.0.1"}, "three replicas": {"127.0.0.1", "127.0.0.2", "127.0.0.3"}, "dual stack": {"127.0.0.1", "::1"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReplicaTest(t, ips...)
			r.Expect(r.sendAlerts()).To(Succeed())
			r.expectTheSameAlertsOnEveryReplica()
		})
	}
}

func TestReplicasCanHaveTheCertificateOfAnotherService(t *testing.T) {
	r := newReplicaTest(t, "127.0.0.1", "127.0.0.2")
	r.records[headlessHost], r.host = r.records[certifiedHost], headlessHost+":"+r.port
	delete(r.records, certifiedHost)
	r.Expect(r.sendAlerts()).To(MatchError(ContainSubstring("not valid for the host name")))

	var err error
	r.client.Replicas, err = ParseReplicaAddresses([]string{strings.ToUpper(certifiedHost) + ":443=" + r.host})
	r.Expect(err).NotTo(HaveOccurred())
	r.host = certifiedHost
	r.Expect(r.sendAlerts()).To(Succeed())
	r.expectTheSameAlertsOnEveryReplica()

	r.allow()
	r.Expect(r.sendAlerts()).To(MatchError(ContainSubstring("network are blocked")))
	delete(r.records, headlessHost)
	r.Expect(r.sendAlerts()).To(MatchError(ContainSubstring("does not exist")))
}

func TestAlertsAreDeliveredIfOneReplicaAcceptsThem(t *testing.T) {
	r := newReplicaTest(t, "127.0.0.1", "127.0.0.2", "127.0.0.3")
	r.replicas[0].Close()
	r.replicas[1].status = http.StatusUnauthorized
	r.Expect(r.sendAlerts()).To(Succeed())
	r.Expect(r.requestCounts()).To(Equal([]int{0, 1, 1}))

	r.replicas[2].Close()
	r.Expect(r.sendAlerts()).To(MatchError(ContainSubstring("401")))
	r.options.CABundle = nil
	r.Expect(r.sendAlerts()).To(MatchError(ContainSubstring("not trusted")))
	r.replicas[1].Close()
	r.Expect(r.sendAlerts()).To(MatchError(ContainSubstring("refused the connection")))
}

func TestAReplicaThatNeverRespondsDoesNotBlockTheRequest(t *testing.T) {
	r := newReplicaTest(t, "127.0.0.1", "127.0.0.2")
	r.replicas[0].mu.Lock()
	defer r.replicas[0].mu.Unlock()
	client, err := egress.NewClient(r.options)
	r.Expect(err).NotTo(HaveOccurred())
	ctx := egress.WithReplicas(t.Context(), egress.Replicas{Grace: time.Millisecond})
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+r.host, http.NoBody)
	r.Expect(err).NotTo(HaveOccurred())
	response, err := client.Do(request)
	r.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = response.Body.Close() }()
	r.Expect(response.StatusCode).To(Equal(http.StatusOK))
}

func TestAReplicaInABlockedNetworkReceivesNothing(t *testing.T) {
	r := newReplicaTest(t, "127.0.0.1", "127.0.0.2")
	r.allow("127.0.0.2/32")
	r.Expect(r.sendAlerts()).To(Succeed())
	r.Expect(r.requestCounts()).To(Equal([]int{0, 1}))
}

func TestOnlyTheLowest16AddressesReceiveAlerts(t *testing.T) {
	var ips []string
	for i := 17; i > 0; i-- {
		ips = append(ips, fmt.Sprint("127.0.0.", i))
	}
	r := newReplicaTest(t, ips...)
	r.Expect(r.sendAlerts()).To(Succeed())
	r.Expect(r.requestCounts()[0]).To(BeZero())
	r.Expect(r.requestCounts()[1:]).To(HaveEach(1))
}

func TestOtherSinksWithSeveralAddressesReceiveAMessageOnce(t *testing.T) {
	r := newReplicaTest(t, "127.0.0.1", "127.0.0.2")
	r.Expect(r.send(candorv1alpha1.SinkWebhook)).To(Succeed())
	r.Expect(r.requestCounts()).To(ConsistOf(0, 1))
}

func TestAlertsDoNotBypassTheProxy(t *testing.T) {
	r := newReplicaTest(t, "127.0.0.1", "127.0.0.2")
	targets := make(chan string, 4)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		targets <- request.Host
		w.WriteHeader(http.StatusForbidden)
	}))
	defer proxy.Close()
	for _, r.options.ProxyGuard = range []*netguard.Guard{nil, r.options.Guard} {
		r.options.Proxy = func(*http.Request) (*url.URL, error) { return url.Parse(proxy.URL) }
		r.Expect(r.sendAlerts()).NotTo(Succeed())
		r.Expect(targets).To(And(HaveLen(1), Receive(Equal(r.host))))
	}
	r.Expect(r.requestCounts()).To(HaveEach(0))

	r.options.Proxy = http.ProxyURL(nil) // the host is in NO_PROXY
	r.Expect(r.sendAlerts()).To(Succeed())
	r.expectTheSameAlertsOnEveryReplica()
}

func TestInvalidReplicaAddressesAreRejected(t *testing.T) {
	g := NewWithT(t)
	for _, entry := range []string{
		"b:1", "b=c:1", "b:1=c", "b:1=:1", "b:1=c:0", "b:1=c:65536", "b:1=c:1/path", "https://b:1=c:1", "u:hunter2@b:1=c:1", "b:1=c=d:1",
		"A:1=c:1",
	} {
		_, err := ParseReplicaAddresses([]string{"a:1=[::1]:2", entry})
		g.Expect(err).To(MatchError(And(HavePrefix("entry 2 "), Not(ContainSubstring("hunter2")))), entry)
	}
}
