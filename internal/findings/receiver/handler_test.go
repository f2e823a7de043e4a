// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/findings/signing"
	"github.com/candor-dev/candor/test/support/match"
)

const (
	signingKey = "s3cret-s3cret-s3cret"
	token      = "t0ken-t0ken-t0ken-t0ken"
	path       = "/webhook/team-a/signals"
	// diskFull is an example signal. It contains no spaces so that its signature can be computed in a shell.
	diskFull = `{"severity":"HIGH","kind":"Deployment","name":"web","id":"a"}`
)

var start = time.Unix(1700000000, 0)

// fakeStore simulates two SignalPolicies, "signals" and "token", in the team-a namespace.
type fakeStore struct {
	result         Result
	err, policyErr error
	signals        []Signal
}

func (f *fakeStore) GetCredentials(_ context.Context, policy types.NamespacedName) (Credentials, error) {
	switch policy.String() {
	case "team-a/signals":
		return Credentials{SigningKey: []byte(signingKey), Token: []byte(token)}, f.policyErr
	case "team-a/token":
		return Credentials{Token: []byte(token)}, f.policyErr
	default:
		return Credentials{}, f.policyErr
	}
}

func (f *fakeStore) WriteSignal(_ context.Context, _ types.NamespacedName, s Signal, allow func() bool) (Result, error) {
	if needsRequest := f.result != Unchanged || s.Resolved; needsRequest && !allow() {
		return "", ErrRateLimited
	}
	f.signals = append(f.signals, s)
	return f.result, f.err
}

type fixture struct {
	http.Handler
	store   *fakeStore
	clock   *clocktesting.FakeClock
	metrics *Metrics
}

func newFixture() *fixture {
	f := &fixture{store: &fakeStore{result: Created}, clock: clocktesting.NewFakeClock(start), metrics: NewMetrics(nil)}
	f.Handler = NewHandler(Options{Store: f.store, Clock: f.clock, Metrics: f.metrics, Log: logr.Discard()})
	return f
}

// send sends a request. Headers are passed as alternating names and values.
func (f *fixture) send(method, path, body string, header ...string) *httptest.ResponseRecorder {
	request, response := httptest.NewRequest(method, path, strings.NewReader(body)), httptest.NewRecorder()
	request.Header = newHeader(header...)
	f.ServeHTTP(response, request)
	return response
}

func newHeader(pairs ...string) http.Header {
	h := http.Header{}
	for i := 0; i < len(pairs); i += 2 {
		h.Add(pairs[i], pairs[i+1])
	}
	return h
}

func signatureHeaders(t time.Time, body string) []string {
	return []string{signing.HeaderTimestamp, fmt.Sprint(t.Unix()), signing.HeaderSignature, signing.Signature([]byte(signingKey), t, []byte(body))}
}

func withToken(token string) []string { return []string{"Authorization", "Bearer " + token} }

func formatResponse(r *httptest.ResponseRecorder) string {
	return fmt.Sprint(r.Code, " ", strings.TrimSpace(r.Body.String()))
}

func counterValue(counter prometheus.Counter) float64 {
	var metric dto.Metric
	_ = counter.Write(&metric)
	return metric.GetCounter().GetValue()
}

func TestAnAuthenticatedSignalIsWritten(t *testing.T) {
	for name, test := range map[string]struct {
		header []string
		time   time.Time
	}{
		"signature":                     {signatureHeaders(start, diskFull), start},
		"signature without a timestamp": {[]string{signing.HeaderSignature, signBody([]byte(signingKey), []byte(diskFull))}, time.Time{}},
		"token":                         {withToken(token), time.Time{}},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			response := f.send(http.MethodPost, path, diskFull, test.header...)
			g.Expect(formatResponse(response)).To(Equal(`202 {"result":"created"}`))
			g.Expect(f.store.signals).To(Equal([]Signal{{Format: FormatCandor, Severity: "HIGH", Kind: "Deployment", Name: "web", ID: "a", Time: test.time}}))
			g.Expect(counterValue(f.metrics.received.WithLabelValues("candor", "created"))).To(Equal(1.0))
		})
	}
}

func TestTheSenderIsAskedToRetryWhenThereAreTooManyFindings(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	f.store.result = Full
	response := f.send(http.MethodPost, path, diskFull, withToken(token)...)
	g.Expect(formatResponse(response)).To(match.Substrings(`429 {"result":"full","error":`, "spec.webhookReceiver.maxFindings"))
	g.Expect(response.Header().Get("Retry-After")).To(Equal("60"))
}

func TestTheSenderIsAskedToRetryWhenTheAPIServerIsUnavailable(t *testing.T) {
	for name, store := range map[string]*fakeStore{"reading": {policyErr: errors.New("timeout")}, "writing": {err: errors.New("timeout")}} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			*f.store = *store
			response := f.send(http.MethodPost, path, diskFull, withToken(token)...)
			g.Expect(formatResponse(response)).To(And(HavePrefix(`503 {"error":`), Not(ContainSubstring("timeout"))), "the cause is not revealed")
			g.Expect(response.Header().Get("Retry-After")).To(Equal("1"))
		})
	}
}

func TestTheResponseNamesAnInvalidField(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	response := f.send(http.MethodPost, path, `{"severity":"high"}`, withToken(token)...)
	g.Expect(formatResponse(response)).To(HavePrefix(`400 {"error":"severity:`))
	g.Expect(f.store.signals).To(BeEmpty())
}

func TestARequestThatIsTooLargeIsRejected(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	largest := diskFull + strings.Repeat(" ", maxBodyBytes-len(diskFull))
	g.Expect(f.send(http.MethodPost, path, largest, withToken(token)...)).To(HaveHTTPStatus(http.StatusAccepted))
	g.Expect(formatResponse(f.send(http.MethodPost, path, largest+" ", withToken(token)...))).To(match.Substrings(`413 {"error":`, "64 KiB"))
}

func TestOtherPathsAndMethodsReturnNotFound(t *testing.T) {
	for _, request := range []string{"GET " + path, "PUT " + path, "POST /", "POST /webhook/team-a", "POST " + path + "/more"} {
		method, path, _ := strings.Cut(request, " ")
		response := newFixture().send(method, path, diskFull, withToken(token)...)
		NewWithT(t).Expect(formatResponse(response)).To(match.Substrings(`404 {"error":`, "/webhook/NAMESPACE/SIGNALPOLICY"), request)
	}
}

func TestResponsesDoNotRevealWhichPoliciesExist(t *testing.T) {
	responses := map[string]bool{}
	for name, test := range map[string]struct {
		path   string
		header []string
		reason Reason
	}{
		"unknown namespace":    {"/webhook/team-b/signals", signatureHeaders(start, diskFull), ReasonUnknown},
		"unknown SignalPolicy": {"/webhook/team-a/unknown", withToken(token), ReasonUnknown},
		"no signing key":       {"/webhook/team-a/token", signatureHeaders(start, diskFull), ReasonUnknown},
		"wrong signature":      {path, signatureHeaders(start, "{}"), ReasonSignature},
		"old signature":        {path, signatureHeaders(start.Add(-time.Hour), diskFull), ReasonClock},
		"wrong token":          {path, withToken("wrong"), ReasonToken},
		"no credentials":       {path, nil, ReasonUnsigned},
	} {
		g, f := NewWithT(t), newFixture()
		response := f.send(http.MethodPost, test.path, diskFull, test.header...)
		g.Expect(response.Code).To(Equal(http.StatusUnauthorized), name)
		g.Expect(f.clock.Since(start)).To(Equal(rejectionTime), name)
		responses[fmt.Sprint(response.Header(), formatResponse(response))] = true
		g.Expect(counterValue(f.metrics.refused.WithLabelValues(string(test.reason)))).To(Equal(1.0), name)
		g.Expect(f.store.signals).To(BeEmpty())
	}
	NewWithT(t).Expect(responses).To(HaveLen(1))
}

func TestClientsWithoutCredentialsCannotKeepConnectionsOpen(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	g.Expect(f.send(http.MethodPost, path, diskFull).Header().Get("Connection")).To(Equal("close"))
	g.Expect(f.send(http.MethodGet, "/", "").Header().Get("Connection")).To(Equal("close"))
	g.Expect(f.send(http.MethodPost, path, diskFull, withToken(token)...).Header().Get("Connection")).To(BeEmpty())
}

func TestEachPolicyAndSeverityHasItsOwnRateLimit(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	send := func(policy string) int {
		return f.send(http.MethodPost, "/webhook/team-a/"+policy, diskFull, withToken(token)...).Code
	}
	for range signalBurst {
		g.Expect(send("signals")).To(Equal(http.StatusAccepted))
	}
	g.Expect(send("signals")).To(Equal(http.StatusTooManyRequests))
	g.Expect(send("token")).To(Equal(http.StatusAccepted))
	critical := strings.Replace(diskFull, "HIGH", "CRITICAL", 1)
	g.Expect(f.send(http.MethodPost, path, critical, withToken(token)...)).To(HaveHTTPStatus(http.StatusAccepted))
	f.clock.SetTime(start.Add(time.Second / signalsPerSecond))
	g.Expect(send("signals")).To(Equal(http.StatusAccepted))
	g.Expect(send("signals")).To(Equal(http.StatusTooManyRequests))
}

func TestSignalsThatChangeNothingDoNotDisplaceANewOne(t *testing.T) {
	resolved := strings.Replace(diskFull, "{", `{"status":"resolved",`, 1)
	for noise, lastStatus := range map[string]int{diskFull: http.StatusAccepted, resolved: http.StatusTooManyRequests} {
		g, f := NewWithT(t), newFixture()
		f.store.result = Unchanged
		for range 2 * signalBurst {
			f.send(http.MethodPost, path, noise, withToken(token)...)
		}
		g.Expect(f.send(http.MethodPost, path, noise, withToken(token)...)).To(HaveHTTPStatus(lastStatus))
		f.store.result = Created
		g.Expect(f.send(http.MethodPost, path, diskFull, withToken(token)...)).To(HaveHTTPStatus(http.StatusAccepted))
	}
}

func TestFalcoEventsFromOtherNamespacesAreFiltered(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	for range 2 * signalBurst {
		f.send(http.MethodPost, "/webhook/team-a/signals", strings.Replace(falcoPodEvent, `"team-a"`, `"team-b"`, 1), withToken(token)...)
	}
	g.Expect(formatResponse(f.send(http.MethodPost, "/webhook/team-a/signals", strings.Replace(falcoPodEvent, `"team-a"`, `"team-b"`, 1), withToken(token)...))).To(Equal(`202 {"result":"filtered"}`))
	g.Expect(f.store.signals).To(BeEmpty())
	g.Expect(formatResponse(f.send(http.MethodPost, "/webhook/team-a/signals", falcoPodEvent, withToken(token)...))).To(Equal(`202 {"result":"created"}`))
}
