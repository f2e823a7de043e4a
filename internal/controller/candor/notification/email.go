// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/wneessen/go-mail"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// maxDeferredMails is the number of mails that are kept for a recipient.
const maxDeferredMails = 20

// deferredMails holds the mails that the server has accepted for some recipients and deferred for others, as for a full mailbox. The
// Findings record such a mail as delivered, because a retry of the whole sink would block the other recipients or repeat their mail.
type deferredMails struct {
	byRecipient map[candorv1alpha1.EmailAddress][][]byte
	retryTime   time.Time
}

func (d *deferredMails) add(address candorv1alpha1.EmailAddress, content []byte, now time.Time) {
	if len(d.byRecipient) == 0 {
		*d = deferredMails{map[candorv1alpha1.EmailAddress][][]byte{}, now.Add(minRetryDelay)}
	}
	if len(d.byRecipient[address]) == maxDeferredMails {
		d.removeOldest(address)
	}
	d.byRecipient[address] = append(d.byRecipient[address], content)
}

func (d *deferredMails) removeOldest(address candorv1alpha1.EmailAddress) {
	d.byRecipient[address] = slices.Delete(d.byRecipient[address], 0, 1)
	if len(d.byRecipient[address]) == 0 {
		delete(d.byRecipient, address)
	}
}

// sendEmail sends a message, and stores the refused recipients in the delivery's status. It fails only if no recipient got the mail.
func (r *Reconciler) sendEmail(ctx context.Context, to Destination, message sinkformat.Message, m *sinkMemory) error {
	content, err := composeMail(message)
	if err != nil {
		return err
	}
	refused, err := r.Sinks.sendMail(ctx, to, content, to.email.To...)
	if err != nil {
		return err
	}
	if len(refused) == len(to.email.To) {
		failure := newDeliveryError("The mail server refused all recipients: %s. "+
			"Check email.to, and whether the server requires a login.", describeRefused(refused))
		failure.NeedsUserAction = true
		return failure
	}
	m.delivery.status.RefusedRecipients = refused
	for _, recipient := range refused {
		if isTemporary(recipient.Code) {
			m.deferred.add(recipient.Address, content, r.Clock.Now())
		}
	}
	return nil
}

// retryRecipients sends the deferred mails if they are due. It forgets the recipients that were removed from the sink.
func (r *Reconciler) retryRecipients(ctx context.Context, to Destination, d *deferredMails, status *candorv1alpha1.SinkStatus) {
	maps.DeleteFunc(d.byRecipient, func(address candorv1alpha1.EmailAddress, _ [][]byte) bool {
		return !slices.Contains(to.email.To, address)
	})
	status.RefusedRecipients = slices.DeleteFunc(status.RefusedRecipients, func(old candorv1alpha1.RefusedRecipient) bool {
		return !slices.Contains(to.email.To, old.Address)
	})
	start := r.Clock.Now()
	if start.Before(d.retryTime) {
		return
	}
	d.retryTime = start.Add(maxShortRetryDelay)
	for address := range d.byRecipient {
		for len(d.byRecipient[address]) > 0 && r.Clock.Since(start) < maxTurn {
			refused, err := r.Sinks.sendMail(ctx, to, d.byRecipient[address][0], address)
			isDeferredAgain := len(refused) > 0 && isTemporary(refused[0].Code)
			if err != nil || isDeferredAgain {
				break
			}
			d.removeOldest(address)
			others := slices.DeleteFunc(status.RefusedRecipients, func(old candorv1alpha1.RefusedRecipient) bool { return old.Address == address })
			status.RefusedRecipients = slices.Concat(others, refused)
		}
	}
}

func describeRefused(refused []candorv1alpha1.RefusedRecipient) string {
	names := make([]string, len(refused))
	for i, recipient := range refused {
		names[i] = fmt.Sprintf("%s (code %d)", recipient.Address, recipient.Code)
	}
	return findings.Truncate(strings.Join(names, ", "), maxNamesBytes)
}

// composeMail encodes a message with its headers. Mailboxes drop a mail whose Message-ID they know, so a resent mail keeps its ID
// unless its subject has other news.
func composeMail(message sinkformat.Message) ([]byte, error) {
	options, content := message.Sink.Email, message.Email()
	m := mail.NewMsg(mail.WithNoDefaultUserAgent())
	err := m.FromFormat("Candor", string(options.From))
	for _, address := range options.To {
		err = errors.Join(err, m.AddTo(string(address)))
	}
	if err != nil {
		return nil, newMisconfiguredError("email: An address is not valid. Write each one as name@example.com.")
	}
	m.Subject(content.Subject)
	m.SetDateWithValue(message.Time)
	m.SetMessageIDWithValue(fmt.Sprintf("%.16x@%s", sha256.Sum256([]byte(message.Key+content.Subject)), domainOf(options.From)))
	m.SetGenHeader("Auto-Submitted", "auto-generated") // prevents out-of-office replies
	m.SetBodyString(mail.TypeTextPlain, content.Text)
	m.AddAlternativeString(mail.TypeTextHTML, content.HTML)
	var encoded bytes.Buffer
	_, err = m.WriteTo(&encoded)
	return encoded.Bytes(), err
}

func domainOf(address candorv1alpha1.EmailAddress) string {
	_, domain, _ := strings.Cut(string(address), "@")
	return domain
}
