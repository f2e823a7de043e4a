// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"syscall"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// Failed returns a retryable fault. Use it when a source is unreachable or sends an invalid response.
func Failed(format string, args ...any) *fault.Fault {
	return &fault.Fault{Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonSourceFailed, Err: fmt.Errorf(format, args...)}
}

// Invalid returns a terminal fault. Use it when the spec is invalid.
func Invalid(format string, args ...any) *fault.Fault {
	return &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonSourceFailed, Err: fmt.Errorf(format, args...)}
}

// SecretUnreadable returns a fault indicating that the Secret lacks valid credentials. The fault is retryable because fixing the Secret
// does not trigger a reconciliation.
func SecretUnreadable(format string, args ...any) *fault.Fault {
	return &fault.Fault{Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonSecretUnreadable, Err: fmt.Errorf(format, args...)}
}

// DescribeConnectionError converts err to an error that is safe to show to users. It discards most error messages from libraries because
// they can reveal addresses or usernames and often vary between attempts.
func DescribeConnectionError(err error) error {
	for _, known := range []error{netguard.ErrDisallowed, egress.ErrRedirect, egress.ErrBodyTooLarge} {
		if found := findError(err, known); found != nil {
			return found
		}
	}
	var (
		dnsError         *net.DNSError
		certificate      *tls.CertificateVerificationError
		unknownAuthority x509.UnknownAuthorityError
		otherHost        x509.HostnameError
		notTLS           tls.RecordHeaderError
		errno            syscall.Errno
		netError         net.Error
	)
	switch {
	case errors.Is(err, context.Canceled):
		return context.Canceled
	case errors.Is(err, context.DeadlineExceeded):
		return errors.New("timed out")
	case errors.As(err, &dnsError):
		return errors.New("the host name cannot be resolved")
	case errors.As(err, &certificate):
		return fmt.Errorf("the server's certificate is not trusted: %w", certificate.Err)
	case errors.As(err, &unknownAuthority):
		return fmt.Errorf("the server's certificate is not trusted: %w", unknownAuthority)
	case errors.As(err, &otherHost):
		return fmt.Errorf("the server's certificate is not trusted: %w", otherHost)
	case errors.As(err, &notTLS), errors.Is(err, http.ErrSchemeMismatch):
		return errors.New("the server does not use TLS")
	case errors.As(err, &errno):
		return errors.New(errno.Error())
	case errors.As(err, &netError) && netError.Timeout():
		return errors.New("timed out")
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return errors.New("the server closed the connection")
	default:
		return errors.New("the connection failed: check the host and port, and check whether the server uses TLS")
	}
}

// findError returns the outermost error in err's chain whose message starts with the message of the known error. It returns nil if err does
// not wrap that error.
func findError(err, known error) error {
	if err == nil || !errors.Is(err, known) {
		return nil
	}
	if strings.HasPrefix(err.Error(), known.Error()) {
		return err
	}
	switch wrapper := err.(type) { //nolint:errorlint // each layer is checked separately
	case interface{ Unwrap() error }:
		return findError(wrapper.Unwrap(), known)
	case interface{ Unwrap() []error }:
		for _, wrapped := range wrapper.Unwrap() {
			if found := findError(wrapped, known); found != nil {
				return found
			}
		}
	}
	return known
}
