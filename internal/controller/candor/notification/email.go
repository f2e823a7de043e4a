// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/wneessen/go-mail"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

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
		failure := newDeliveryError("%s", describeRefused(refused))
		failure.NeedsUserAction = true
		return failure
	}
	m.delivery.status.RefusedRecipients = refused
	if len(waiting) == 0 {
		m.deferredRetryTime = r.Clock.Now().Add(minRetryDelay)
	}
	deferMail(&m.delivery.status, content)
	return nil
}

func onlyDeferred(refused []candorv1alpha1.RefusedRecipient) []candorv1alpha1.RefusedRecipient {
	return slices.DeleteFunc(slices.Clone(refused), func(r candorv1alpha1.RefusedRecipient) bool { return !isTemporary(r.Code) })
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
