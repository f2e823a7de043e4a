// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/rand"
	"io"
	mathrand "math/rand/v2"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// maxDeferredMails applies to one sink, and maxDeferredBytes to all sinks of a policy, which must fit into one resource.
	maxDeferredMails = 20
	maxDeferredBytes = 256 << 10
	// maxMailBytes exceeds the size of any mail that Candor composes.
	maxMailBytes = 1 << 20
)

// deferMail keeps a mail for the recipients with a temporary failure, such as a full mailbox. The Findings record the mail as delivered,
// because a retry of the whole sink would block the other recipients or repeat their mail.
func deferMail(status *candorv1alpha1.SinkStatus, content []byte) {
	var recipients []candorv1alpha1.EmailAddress
	for _, recipient := range onlyDeferred(status.RefusedRecipients) {
		recipients = append(recipients, recipient.Address)
	}
	if len(recipients) > 0 {
		status.DeferredMails = append(status.DeferredMails, candorv1alpha1.DeferredMail{To: recipients, Content: compress(content)})
	}
}

// fitDeferredMails returns the mails of a sink that fit into p's status, after one notice for the older ones.
func fitDeferredMails(p *candorv1alpha1.SignalPolicy, status candorv1alpha1.SinkStatus) []candorv1alpha1.DeferredMail {
	room := maxDeferredBytes
	for _, other := range p.Status.Sinks {
		if other.Name != status.Name {
			room -= countBytes(other.DeferredMails)
		}
	}
	mails, maxBytes := status.DeferredMails, max(room, 0)
	if len(mails) <= maxDeferredMails && countBytes(mails) <= maxBytes {
		return mails
	}
	recipients := sets.New[candorv1alpha1.EmailAddress]()
	for len(mails) >= maxDeferredMails || countBytes(mails) > maxBytes {
		recipients.Insert(mails[0].To...)
		mails = mails[1:]
	}
	return append([]candorv1alpha1.DeferredMail{{To: sets.List(recipients)}}, mails...)
}

func countBytes(mails []candorv1alpha1.DeferredMail) int {
	total := 0
	for _, mail := range mails {
		total += len(mail.Content)
	}
	return total
}

// retryRecipients sends the deferred mails if they are due. A recipient stays in the status until it has all of them, or leaves the sink.
func (r *Reconciler) retryRecipients(ctx context.Context, target notify.Target, to Destination, m *sinkMemory) error {
	status, start := &m.delivery.status, r.Clock.Now()
	for _, recipient := range slices.Clone(status.RefusedRecipients) {
		if !slices.Contains(to.email.To, recipient.Address) {
			forgetRecipient(status, recipient.Address)
		}
	}
	if start.Before(m.deferredRetryTime) {
		return nil
	}
	m.deferredRetryTime = start.Add(maxShortRetryDelay)
	// In a fixed order, a recipient whom the server refuses slowly would use up every turn.
	waiting := onlyDeferred(status.RefusedRecipients)
	for _, i := range mathrand.Perm(len(waiting)) {
		for hasMore := true; hasMore && r.Clock.Since(start) < maxTurn; {
			if err := r.Watchdog.Check(); err != nil {
				return err
			}
			hasMore = r.resendOldest(ctx, target, to, status, waiting[i].Address)
			m.status = status
			if err := r.updatePolicy(ctx, target.Policy, *status); err != nil {
				return err
			}
		}
	}
	return nil
}

// resendOldest sends one deferred mail to a recipient, and reports whether another one can follow.
func (r *Reconciler) resendOldest(
	ctx context.Context, target notify.Target, to Destination, status *candorv1alpha1.SinkStatus, address candorv1alpha1.EmailAddress,
) bool {
	isForRecipient := func(mail candorv1alpha1.DeferredMail) bool { return slices.Contains(mail.To, address) }
	oldest := &candorv1alpha1.DeferredMail{} // the notice, if an earlier version has kept the mails in memory
	if i := slices.IndexFunc(status.DeferredMails, isForRecipient); i >= 0 {
		oldest = &status.DeferredMails[i]
	}
	refused, err := r.resend(ctx, target, to, oldest.Content, address)
	if isRejection(err) { // the mail would block the later ones
		refused, err = r.resend(ctx, target, to, nil, address)
	}
	if err != nil {
		return false
	}
	if slices.ContainsFunc(refused, mayAcceptLater) {
		updateRefusal(status, refused[0])
		return false
	}
	oldest.To = without(oldest.To, address)
	status.DeferredMails = slices.DeleteFunc(status.DeferredMails, hasNoRecipient)
	if len(refused) == 0 && slices.ContainsFunc(status.DeferredMails, isForRecipient) {
		return true
	}
	forgetRecipient(status, address)
	status.RefusedRecipients = append(status.RefusedRecipients, refused...)
	return false
}

// mayAcceptLater reports whether a recipient keeps its deferred mails. A refusal of the sender or of the cluster is not about the recipient.
func mayAcceptLater(recipient candorv1alpha1.RefusedRecipient) bool {
	return isTemporary(recipient.Code) || refusalOf(recipient).appliesToEveryMail()
}

// updateRefusal stores the latest reply for a recipient whose mails keep waiting. A temporary code marks such a recipient, so it stays.
func updateRefusal(status *candorv1alpha1.SinkStatus, latest candorv1alpha1.RefusedRecipient) {
	for i := range status.RefusedRecipients {
		switch stored := &status.RefusedRecipients[i]; {
		case stored.Address != latest.Address:
		case isTemporary(latest.Code):
			*stored = latest
		default:
			stored.Cause = latest.Cause
		}
	}
}

// resend sends the notice about missed mails if compressed holds no mail.
func (r *Reconciler) resend(
	ctx context.Context, target notify.Target, to Destination, compressed []byte, address candorv1alpha1.EmailAddress,
) ([]candorv1alpha1.RefusedRecipient, error) {
	ctx = logf.IntoContext(ctx, logf.FromContext(ctx).WithValues("cause", "the mail server had deferred the recipient"))
	if content, err := decompress(compressed); err == nil {
		return r.Sinks.sendMail(ctx, to, content, address)
	}
	notice := sinkformat.Message{
		Cluster: r.Cluster, Namespace: target.Policy.Namespace, Policy: target.Policy.Name, Sink: target.Sink, Time: r.Clock.Now(), Key: rand.Text(),
	}
	notice.Sink.Email.To = []candorv1alpha1.EmailAddress{address}
	content, err := composeMail(notice, notice.LossNotice())
	if err != nil {
		return nil, err
	}
	return r.Sinks.sendMail(ctx, to, content, address)
}

func forgetRecipient(status *candorv1alpha1.SinkStatus, address candorv1alpha1.EmailAddress) {
	status.RefusedRecipients = slices.DeleteFunc(status.RefusedRecipients, func(r candorv1alpha1.RefusedRecipient) bool { return r.Address == address })
	for i, mail := range status.DeferredMails {
		status.DeferredMails[i].To = without(mail.To, address)
	}
	status.DeferredMails = slices.DeleteFunc(status.DeferredMails, hasNoRecipient)
}

func hasNoRecipient(mail candorv1alpha1.DeferredMail) bool { return len(mail.To) == 0 }

func without(addresses []candorv1alpha1.EmailAddress, address candorv1alpha1.EmailAddress) []candorv1alpha1.EmailAddress {
	return sets.List(sets.New(addresses...).Delete(address))
}

func compress(content []byte) []byte {
	var compressed bytes.Buffer
	writer := gzip.NewWriter(&compressed)
	_, _ = writer.Write(content) // a buffer accepts every write
	_ = writer.Close()
	return compressed.Bytes()
}

func decompress(compressed []byte) ([]byte, error) {
	reader, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(reader, maxMailBytes))
}
