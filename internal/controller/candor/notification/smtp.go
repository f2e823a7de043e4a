// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/textproto"
	"slices"
	"strings"

	"github.com/wneessen/go-mail/smtp"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
)

const (
	// smtpTimeoutFactor extends SinkClient.Timeout, because mail servers delay their greeting and their refusals on purpose.
	smtpTimeoutFactor = 3
	// maxSMTPBytes is the maximum number of bytes read from a mail server, including the TLS handshake.
	maxSMTPBytes = 256 << 10
)

var smtpPorts = map[string]string{"smtp": "25", "smtps": "465"}

// sendMail sends a mail to those recipients that the server accepts, and returns the others. Every error is a SinkError.
func (c *SinkClient) sendMail(
	ctx context.Context, to Destination, content []byte, recipients ...candorv1alpha1.EmailAddress,
) ([]candorv1alpha1.RefusedRecipient, error) {
	timeout := smtpTimeoutFactor * c.Timeout
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var refused []candorv1alpha1.RefusedRecipient
	session, err := c.openSession(ctx, to)
	if err == nil {
		refused, err = transmit(session, to.email.From, recipients, content)
		defer func() { _ = session.Quit() }() // the result is known, and a retry would repeat an accepted mail
	}
	if accepted := len(recipients) - len(refused); err == nil && accepted > 0 {
		logf.FromContext(ctx).Info("Sent a message", "sinkType", candorv1alpha1.SinkEmail, "recipients", accepted)
	}
	switch _, isSinkError := errors.AsType[*SinkError](err); {
	case err == nil, isSinkError:
		return refused, err
	case ctx.Err() != nil:
		return nil, newDeliveryError("The mail server did not respond within %s. Check that no firewall or NetworkPolicy blocks its port. "+
			"If it expects TLS at once, as on port 465, use smtps://.", timeout)
	case errors.As(err, &tls.RecordHeaderError{}):
		return nil, newMisconfiguredError("The mail server did not respond with TLS. For STARTTLS, as on ports 25 and 587, use smtp://.")
	default:
		return nil, c.convertConnectionError(err)
	}
}

// openSession connects and logs in. The connection is closed when ctx ends. go-mail's Client would be shorter, but it sends nothing if
// one recipient is refused, and it ignores smtps:// if it is given a dialer.
func (c *SinkClient) openSession(ctx context.Context, to Destination) (*smtp.Client, error) {
	roots, err := egress.CurrentRoots(c.CAFiles)
	if err != nil {
		return nil, err
	}
	host, port := to.url.Hostname(), cmp.Or(to.url.Port(), smtpPorts[to.url.Scheme])
	tcp, err := c.Guard.Dialer().DialContext(ctx, "tcp", net.JoinHostPort(host, port))
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = tcp.Close() })
	var conn net.Conn = limitedConn{tcp, io.LimitReader(tcp, maxSMTPBytes)}
	config := &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots, ServerName: host}
	if to.url.Scheme == "smtps" {
		encrypted := tls.Client(conn, config)
		if err := encrypted.HandshakeContext(ctx); err != nil {
			return nil, errors.Join(errHandshake, err)
		}
		conn = encrypted
	}
	session, err := smtp.NewClient(conn, host)
	if err == nil {
		session.SkipSMTPUTF8(true)                   // the addresses are ASCII, and a later server can lack the extension
		err = session.Hello(domainOf(to.email.From)) // servers can require a qualified name, which a Pod does not have
	}
	if err != nil {
		return nil, convertReply(err, stepConnection)
	}
	if to.url.Scheme == "smtp" && to.email.TLS != candorv1alpha1.EmailTLSDisabled {
		if isOffered, _ := session.Extension("STARTTLS"); !isOffered {
			return nil, newMisconfiguredError("The mail server does not offer STARTTLS. Use a port with TLS, or set email.tls to Disabled.")
		}
		if err := session.StartTLS(config); err != nil {
			return nil, convertReply(errors.Join(errHandshake, err), stepStartTLS)
		}
	}
	return session, convertReply(logIn(session, to), stepLogin)
}

func logIn(session *smtp.Client, to Destination) error {
	if to.url.User == nil {
		return nil
	}
	password, _ := to.url.User.Password()
	_, offered := session.Extension("AUTH")
	switch mechanisms := strings.Fields(strings.ToUpper(offered)); {
	case slices.Contains(mechanisms, "PLAIN"):
		return session.Auth(smtp.PlainAuth("", to.url.User.Username(), password, to.url.Hostname(), false))
	case slices.Contains(mechanisms, "LOGIN"):
		return session.Auth(smtp.LoginAuth(to.url.User.Username(), password, to.url.Hostname(), false))
	default:
		return newMisconfiguredError("The mail server offers neither AUTH PLAIN nor AUTH LOGIN. Remove the credentials, or use a relay.")
	}
}

func transmit(
	session *smtp.Client, from candorv1alpha1.EmailAddress, recipients []candorv1alpha1.EmailAddress, content []byte,
) (refused []candorv1alpha1.RefusedRecipient, _ error) {
	if err := session.Mail("<" + string(from) + ">"); err != nil {
		return nil, convertReply(err, stepSender)
	}
	for _, address := range recipients {
		err := session.Rcpt("<" + string(address) + ">")
		if reply, isReply := errors.AsType[*textproto.Error](err); isReply {
			refused = append(refused, readRefusal(reply).forRecipient(address))
		} else if err != nil {
			return nil, err
		}
	}
	if len(refused) == len(recipients) {
		return refused, nil
	}
	body, err := session.Data()
	if err != nil {
		return nil, convertReply(err, stepData)
	}
	if _, err := body.Write(content); err != nil {
		return nil, err
	}
	return refused, convertReply(body.Close(), stepContent)
}

// convertReply converts a server's refusal to a SinkError, and returns other errors unchanged.
func convertReply(err error, step smtpStep) error {
	reply, isReply := errors.AsType[*textproto.Error](err)
	if !isReply {
		return err
	}
	refused := readRefusal(reply)
	if step == stepSender && refused.cause == candorv1alpha1.RefusalRecipient { // the only address so far is the sender's
		refused.cause = candorv1alpha1.RefusalSender
	}
	isPermanent := !isTemporary(refused.code)
	failure := newDeliveryError("%s", refused.describe(step))
	failure.NeedsUserAction = isPermanent || refused.appliesToEveryMail()
	failure.IsRejection = step == stepContent && isPermanent && !refused.appliesToEveryMail()
	return failure
}

// limitedConn keeps an endless reply from filling the memory.
type limitedConn struct {
	net.Conn
	limited io.Reader
}

func (c limitedConn) Read(p []byte) (int, error) { return c.limited.Read(p) }
