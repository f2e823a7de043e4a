// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package webhookcert

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/test/support/golden"
)

var start = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)

// recorder records the calls to OnChange. A nil error is recorded as an empty string.
type recorder struct {
	mu       sync.Mutex
	messages []string
}

func (r *recorder) record(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err == nil {
		r.messages = append(r.messages, "")
	} else {
		r.messages = append(r.messages, err.Error())
	}
}

func (r *recorder) snapshot() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return append([]string(nil), r.messages...)
}

func newCertificate() (*Certificate, *recorder, *clocktesting.FakePassiveClock) {
	recorded, clock := &recorder{}, clocktesting.NewFakePassiveClock(start)
	return &Certificate{Clock: clock, OnChange: recorded.record}, recorded, clock
}

func newCertificateExpiringAt(notAfter time.Time) *tls.Certificate {
	return &tls.Certificate{Leaf: &x509.Certificate{NotAfter: notAfter}}
}

func TestCheckReportsCertificateProblems(t *testing.T) {
	g := NewWithT(t)
	c, _, clock := newCertificate()
	g.Expect(c.Check(nil)).To(MatchError(golden.Message(t, "no certificate")))
	_, err := c.Get(nil)
	g.Expect(err).To(MatchError(c.Check(nil)))

	c.setError(errors.New("the file is corrupt"))
	g.Expect(c.Check(nil)).To(MatchError("the file is corrupt"))

	valid := newCertificateExpiringAt(start.Add(time.Hour))
	c.set(valid)
	g.Expect(c.Check(nil)).To(Succeed())
	g.Expect(c.Get(nil)).To(BeIdenticalTo(valid))

	c.setError(errors.New("the file is corrupt"))
	g.Expect(c.Check(nil)).To(Succeed(), "the previous certificate is still valid")
	g.Expect(c.Get(nil)).To(BeIdenticalTo(valid))

	clock.SetTime(start.Add(time.Hour + time.Second))
	g.Expect(c.Check(nil)).To(MatchError(golden.Message(t, "expired")))
}

func TestProblemsAndRecoveryAreReportedOnce(t *testing.T) {
	c, recorded, _ := newCertificate()
	c.setError(errors.New("one"))
	c.setError(errors.New("one"))
	c.setError(errors.New("two"))
	c.set(newCertificateExpiringAt(start))
	c.set(newCertificateExpiringAt(start))
	c.setError(errors.New("two"))
	NewWithT(t).Expect(recorded.snapshot()).To(Equal([]string{"one", "two", "", "two"}))
}
