// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package webhookcert provides the serving certificate for the admission webhooks. The Directory type loads a certificate that is managed
// by an external tool, such as cert-manager. The Own type issues and renews a certificate without an external tool.
//
// Own exists because many clusters have neither OLM nor cert-manager. It uses the certificate code of open-policy-agent/cert-controller,
// but not that project's controller, which needs access to all Secrets in the namespace.
package webhookcert

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

const (
	certFile = "tls.crt"
	keyFile  = "tls.key"
)

var errNoCertificate = errors.New("the webhook certificate is not available yet")

// Certificate holds the webhook server's certificate and the most recent error from loading or renewing it.
type Certificate struct {
	Clock clock.PassiveClock
	// OnChange is called whenever the recorded error changes. It is called with nil when the first certificate becomes available or the
	// error is cleared. OnChange runs with the lock held, so it must not call the Certificate's methods.
	OnChange func(err error)

	mu      sync.Mutex
	current *tls.Certificate
	err     error
}

// Get returns the current certificate. Use it as tls.Config.GetCertificate.
func (c *Certificate) Get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.current == nil {
		return nil, errNoCertificate
	}
	return c.current, nil
}

// Check implements healthz.Checker. It returns an error if there is no valid certificate. If a reload or renewal fails, Check continues to
// pass until the current certificate expires.
func (c *Certificate) Check(*http.Request) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.current == nil && c.err == nil:
		return errNoCertificate
	case c.current == nil:
		return c.err
	case c.Clock.Now().After(c.current.Leaf.NotAfter):
		expired := fmt.Errorf("the webhook certificate expired at %s", c.current.Leaf.NotAfter.Format(time.RFC3339))
		if c.err != nil {
			return fmt.Errorf("%w and could not be replaced: %w", expired, c.err)
		}
		return expired
	default:
		return nil
	}
}

// set replaces the certificate and clears the error.
func (c *Certificate) set(certificate *tls.Certificate) {
	c.mu.Lock()
	defer c.mu.Unlock()
	changed := c.current == nil || c.err != nil
	c.current, c.err = certificate, nil
	if changed {
		c.OnChange(nil)
	}
}

// setError records err without discarding the current certificate.
func (c *Certificate) setError(err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	changed := c.err == nil || c.err.Error() != err.Error()
	c.err = err
	if changed {
		c.OnChange(err)
	}
}
