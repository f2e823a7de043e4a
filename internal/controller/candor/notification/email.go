// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/wneessen/go-mail"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// maxDeferredMails is the number of mails that are kept for a recipient.
const maxDeferredMails = 20

// deferredMails holds the mails that the server has accepted for some recipients and deferred for others, as for a full mailbox. The
// Findings record such a mail as delivered, because a retry of the whole sink would block the other recipients or repeat their mail.
type deferredMails struct {
	// byRecipient lists the oldest mail first. A nil mail stands for lost ones, and is sent as a notice.
	byRecipient map[candorv1alpha1.EmailAddress][][]byte
	retryTime   time.Time
}

func (d *deferredMails) add(address candorv1alpha1.EmailAddress, content []byte, now time.Time) {
	if len(d.byRecipient) == 0 {
		*d = deferredMails{map[candorv1alpha1.EmailAddress][][]byte{}, now.Add(minRetryDelay)}
	}
	mails := d.byRecipient[address]
	if len(mails) == maxDeferredMails {
		mails = slices.Replace(mails, 0, 2, []byte(nil))
	}
	d.byRecipient[address] = append(mails, content)
}

// sendEmail sends a message, and stores the refused recipients in the delivery's status. It fails only if no recipient got the mail.
func (r *Reconciler) sendEmail(ctx context.Context, to Destination, message sinkformat.Message, m *sinkMemory) error {
	content, err := composeMail(message, message.Email())
	if err != nil {
		return err
	}
	// The mail must not overtake deferred ones, or a vulnerability could seem new after its fix.
	waiting, recipients := onlyDeferred(m.delivery.status.RefusedRecipients), sets.New(to.email.To...)
	for _, recipient := range waiting {
		recipients.Delete(recipient.Address)
	}
	refused, err := r.Sinks.sendMail(ctx, to, content, sets.List(recipients)...)
	if err != nil {
		return err
	}
	refused = slices.Concat(waiting, refused)
	if len(refused) == len(to.email.To) {
		failure := newDeliveryError("The mail server refused all recipients: %s. "+
			"Check email.to, and whether the server requires a login.", describeRefused(refused))
		failure.NeedsUserAction = true
		return failure
	}
	m.delivery.status.RefusedRecipients = refused
	for _, recipient := range onlyDeferred(refused) {
		m.deferred.add(recipient.Address, content, r.Clock.Now())
	}
	return nil
}

// retryRecipients sends the deferred mails if they are due. A recipient stays in the status until it has all of them, or leaves the sink.
func (r *Reconciler) retryRecipients(ctx context.Context, target notify.Target, to Destination, m *sinkMemory) {
	d, status, start := &m.deferred, &m.delivery.status, r.Clock.Now()
	maps.DeleteFunc(d.byRecipient, func(address candorv1alpha1.EmailAddress, _ [][]byte) bool {
		return !slices.Contains(to.email.To, address)
	})
	status.RefusedRecipients = slices.DeleteFunc(status.RefusedRecipients, func(old candorv1alpha1.RefusedRecipient) bool {
		return !slices.Contains(to.email.To, old.Address)
	})
	for _, recipient := range onlyDeferred(status.RefusedRecipients) {
		if d.byRecipient[recipient.Address] == nil { // the manager has restarted
			d.add(recipient.Address, nil, start)
		}
	}
	if start.Before(d.retryTime) {
		return
	}
	d.retryTime = start.Add(maxShortRetryDelay)
	for address, mails := range d.byRecipient {
		for r.Clock.Since(start) < maxTurn {
			refused, err := r.resend(ctx, target, to, mails[0], address)
			if isRejection(err) { // the mail would block the later ones
				mails[0] = nil
			}
			if err != nil || len(onlyDeferred(refused)) > 0 {
				break
			}
			if len(mails) == 1 || len(refused) > 0 {
				delete(d.byRecipient, address)
				others := slices.DeleteFunc(status.RefusedRecipients, func(old candorv1alpha1.RefusedRecipient) bool { return old.Address == address })
				status.RefusedRecipients = slices.Concat(others, refused)
				break
			}
			mails = mails[1:]
			d.byRecipient[address] = mails
		}
	}
}

func (r *Reconciler) resend(
	ctx context.Context, target notify.Target, to Destination, content []byte, address candorv1alpha1.EmailAddress,
) (_ []candorv1alpha1.RefusedRecipient, err error) {
	if content == nil {
		notice := sinkformat.Message{
			Cluster: r.Cluster, Namespace: target.Policy.Namespace, Policy: target.Policy.Name, Sink: target.Sink, Time: r.Clock.Now(), Key: rand.Text(),
		}
		notice.Sink.Email.To = []candorv1alpha1.EmailAddress{address}
		if content, err = composeMail(notice, notice.LossNotice()); err != nil {
			return nil, err
		}
	}
	return r.Sinks.sendMail(ctx, to, content, address)
}

func onlyDeferred(refused []candorv1alpha1.RefusedRecipient) []candorv1alpha1.RefusedRecipient {
	return slices.DeleteFunc(slices.Clone(refused), func(r candorv1alpha1.RefusedRecipient) bool { return !isTemporary(r.Code) })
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
func composeMail(message sinkformat.Message, content sinkformat.Email) ([]byte, error) {
	options := message.Sink.Email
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
