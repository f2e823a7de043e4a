// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"strings"
	"syscall"
	"time"

	"k8s.io/utils/clock"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// MaxSinkResponse is the maximum number of bytes read from a sink's response body. The body is discarded.
	MaxSinkResponse = 4 << 10
	// DefaultSinkTimeout is the default timeout for a request to a sink.
	DefaultSinkTimeout = 10 * time.Second
	// minRetryDelay and maxRetryDelay bound the delay before a failed notification is retried.
	minRetryDelay, maxRetryDelay = 30 * time.Second, time.Hour
)

// SinkClient sends messages to the sinks of SignalPolicies.
type SinkClient struct {
	HTTP *http.Client
	// Guard checks a sink's URL before a request is sent. The HTTP client is responsible for checking the IP address of each connection.
	Guard *netguard.Guard
	// CAFiles holds the additional CAs for mail servers. They must be those of the HTTP client.
	CAFiles []*egress.CAFile
	// AllowSetting is the name of the environment variable that lists additional allowed networks. Error messages include this name.
	AllowSetting string
	Secrets      *secrets.Secrets
	Clock        clock.PassiveClock
	Timeout      time.Duration
	// Replicas holds the Alertmanagers whose replicas are not at the host and port in the sink's URL.
	Replicas ReplicaAddresses
}

// SinkError describes why a sink did not receive a message. Its text contains no secrets.
type SinkError struct {
	// Reason and Message are copied to the sink's Ready condition.
	Reason, Message string
	// RetryAfter is the retry delay requested by the sink.
	RetryAfter time.Duration
	// IsRejection is true if the sink cannot process the message's content.
	IsRejection bool
	// NeedsUserAction is true if delivery fails until the URL, the credentials or a CA bundle is corrected.
	NeedsUserAction bool
}

// Error implements error.
func (e *SinkError) Error() string { return e.Message }

// retryDelay returns the time until the next attempt. The delay normally equals failingFor, the time since the first failure. As a result,
// the delay doubles with each attempt, up to maxRetryDelay. Misconfigured sinks are retried at a fixed interval.
func (e *SinkError) retryDelay(failingFor time.Duration) time.Duration {
	if e.Reason == candorv1alpha1.ReasonSinkMisconfigured {
		return secrets.SecretRecheck
	}
	return min(max(failingFor, e.RetryAfter, minRetryDelay), maxRetryDelay)
}

func isRejection(err error) bool {
	var e *SinkError
	return errors.As(err, &e) && e.IsRejection
}

func newMisconfiguredError(format string, values ...any) error {
	return &SinkError{Reason: candorv1alpha1.ReasonSinkMisconfigured, Message: fmt.Sprintf(format, values...)}
}

func newDeliveryError(format string, values ...any) *SinkError {
	return &SinkError{Reason: candorv1alpha1.ReasonDeliveryFailed, Message: fmt.Sprintf(format, values...)}
}

// Send posts a message to an HTTP sink. It returns a SinkError if delivery fails.
func (c *SinkClient) Send(ctx context.Context, to Destination, message sinkformat.Message) error {
	content, err := message.Request()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()
	if sinkformat.FormatOf(message.Sink).HasReplicas {
		ctx = egress.WithReplicas(ctx, egress.Replicas{Address: c.Replicas[egress.HostPort(to.url)], Grace: c.Timeout / 5})
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, content.URL(to.url).String(), bytes.NewReader(content.Body))
	if err != nil {
		return newMisconfiguredError("The sink's URL is not valid. Correct the URL.")
	}
	request.Header = content.Header(to.signingKey, c.Clock.Now())
	request.Header.Set("User-Agent", "candor")
	maps.Copy(request.Header, to.header)
	response, err := c.HTTP.Do(request)
	if err != nil {
		return c.convertConnectionError(err)
	}
	defer func() { _ = response.Body.Close() }()
	_, _ = io.Copy(io.Discard, response.Body) // drain the body so that the connection can be reused
	status := response.StatusCode
	if status >= 200 && status <= 299 {
		logf.FromContext(ctx).Info("Sent a message", "sinkType", message.Sink.Type)
		return nil
	}
	advice := sinkformat.FormatOf(message.Sink).Advice(status)
	statusText := strings.TrimSpace(fmt.Sprintf("%d %s", status, http.StatusText(status)))
	failure := newDeliveryError("The sink responded with status %s. %s", statusText, cmp.Or(advice, "Candor will retry."))
	failure.NeedsUserAction = advice != ""
	failure.RetryAfter = fault.RetryAfter(response.Header.Get("Retry-After"), c.Clock.Now())
	failure.IsRejection = status == http.StatusBadRequest || status == http.StatusRequestEntityTooLarge || status == http.StatusUnprocessableEntity
	return failure
}

// convertConnectionError converts an error from the HTTP client to a SinkError. It does not wrap err, which contains the sink's URL.
func (c *SinkClient) convertConnectionError(err error) error {
	var (
		certificate *tls.CertificateVerificationError
		invalid     x509.CertificateInvalidError
		hostname    x509.HostnameError
		name        *net.DNSError
		timeout     net.Error
	)
	switch {
	case errors.Is(err, netguard.ErrDisallowed):
		return c.newBlockedError()
	case errors.Is(err, egress.ErrRedirect):
		return newDeliveryError("The sink responded with a redirect. Set the URL to the redirect target.")
	case errors.As(err, &hostname) && lacksNames(hostname.Certificate):
		return newDeliveryError("The sink's certificate has no subject alternative name (SAN), and a common name is not enough. " +
			"Issue a certificate that has the URL's host as a SAN.")
	case errors.As(err, &hostname):
		return newDeliveryError("The sink's certificate is not valid for the host name in the URL. Use a name that the certificate contains.")
	case errors.As(err, &invalid) && invalid.Reason == x509.Expired:
		return newDeliveryError("The sink's certificate has expired or is not yet valid. Renew the certificate.")
	case errors.As(err, &certificate):
		failure := newDeliveryError("The sink's certificate is not trusted. %s", egress.TrustRemedy)
		failure.NeedsUserAction = true
		return failure
	case errors.As(err, &name) && name.IsNotFound:
		return newDeliveryError("The sink's host name does not exist. Check the URL.")
	case errors.Is(err, context.DeadlineExceeded), errors.As(err, &timeout) && timeout.Timeout():
		return newDeliveryError("The sink did not respond within %s. Candor will retry.", c.Timeout)
	case errors.Is(err, syscall.ECONNREFUSED):
		return newDeliveryError("The sink refused the connection. Check the port in the URL.")
	case errors.Is(err, http.ErrSchemeMismatch), errors.As(err, &tls.RecordHeaderError{}):
		return newDeliveryError("The sink did not respond with TLS. Check the scheme and the port in the URL.")
	case isHandshakeFailure(err):
		failure := newDeliveryError("The TLS handshake with the sink failed. " +
			"Check that the sink supports TLS 1.2 or newer with an ECDHE cipher suite, and requires no client certificate.")
		failure.NeedsUserAction = true
		return failure
	default:
		return newDeliveryError("The connection to the sink failed. Candor will retry.")
	}
}

func lacksNames(certificate *x509.Certificate) bool {
	return certificate != nil && len(certificate.DNSNames) == 0 && len(certificate.IPAddresses) == 0
}

// errHandshake marks an error during a TLS handshake. Some servers only close the connection.
var errHandshake = errors.New("the TLS handshake failed")

// isHandshakeFailure also looks at the text of the cause, because crypto/tls exports no type for alerts or for an unsupported version.
func isHandshakeFailure(err error) bool {
	cause := err
	for errors.Unwrap(cause) != nil {
		cause = errors.Unwrap(cause)
	}
	return errors.Is(err, errHandshake) || strings.HasPrefix(cause.Error(), "tls: ")
}

func (c *SinkClient) newBlockedError() error {
	return newMisconfiguredError("Notifications to the sink's network are blocked, as they are to all private addresses by default. "+
		"An administrator can allow the sink by setting %s=ADDRESS/32 on the manager.", c.AllowSetting)
}
