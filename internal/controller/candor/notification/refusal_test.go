// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/smtpserver"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

const (
	rcptDev = "RCPT TO:<" + dev + ">"
	// These replies, and those marked "Postfix" below, are from Postfix 3.7.11.
	relayDenied     = "454 4.7.1 <dev@example.com>: Relay access denied"
	senderRejected  = "554 5.7.1 <candor@example.com>: Sender address rejected: Access denied"
	contentRejected = smtpserver.ContentRejected
)

func TestARefusalNamesItsCauseAndNoTextOfTheServer(t *testing.T) {
	for name, test := range map[string]struct{ command, reply, remedy string }{
		"Postfix, default relay rule":   {rcptDev, relayDenied, "mynetworks"},
		"Postfix, strict relay rule":    {rcptDev, "554 5.7.1 <dev@example.com>: Relay access denied", "mynetworks"},
		"Postfix, client":               {rcptDev, "554 5.7.1 <unknown[127.0.0.1]>: Client host rejected: Access denied", "mynetworks"},
		"Postfix, EHLO name":            {rcptDev, "554 5.7.1 <example.com>: Helo command rejected: Access denied", "EHLO"},
		"Postfix, sender":               {rcptDev, senderRejected, "Set email.from"},
		"Postfix, sender at DATA":       {"DATA", senderRejected, "Set email.from"},
		"Postfix, sender after content": {".", senderRejected, "Set email.from"},
		"Postfix, unknown sender": {
			rcptDev, "550 5.1.0 <candor@example.com>: Sender address rejected: User unknown in relay recipient table", "Set email.from",
		},
		"Postfix, unknown recipient": {
			rcptDev, "550 5.1.1 <dev@example.com>: Recipient address rejected: User unknown in relay recipient table", "Correct email.to",
		},
		"Postfix, greylisting":          {rcptDev, "450 4.7.1 <dev@example.com>: Recipient address rejected: Greylisted", "greylisting"},
		"Postfix, no login":             {rcptDev, "554 5.7.1 <dev@example.com>: Recipient address rejected: Access denied", "login"},
		"Postfix, no TLS":               {"MAIL FROM:<candor@example.com>", "530 5.7.0 Must issue a STARTTLS command first", "email.tls"},
		"Postfix, size":                 {".", "552 5.3.4 Error: message file too big", "size limit"},
		"Postfix, content":              {".", contentRejected, "content filters"},
		"a temporary rule without text": {rcptDev, "451 4.7.1 internal", "email.from"},
		"a malformed sender":            {"MAIL FROM:<candor@example.com>", "553 5.1.3 internal", "Set email.from"},
		"an unverified address":         {".", "554 Email address is not verified.", "Verify"},
		"a pending verification":        {rcptDev, "450 4.1.1 internal", "retry"},
		"a full mailbox":                {rcptDev, "452 4.2.2 internal", "mailbox"},
		"no enhanced code":              {rcptDev, "550 internal", "email.to"},
		"a phrase in an address":        {rcptDev, "550 5.1.1 <greylist@example.com> internal", "Correct email.to"},
	} {
		t.Run(name, func(t *testing.T) {
			relay := smtpserver.Start(t)
			relay.Reply(test.command, test.reply)
			n := newEmailTest(t, relay.URL)
			n.updateSink(func(s *candorv1alpha1.Sink) { s.Email.To = s.Email.To[:1] })
			n.reconcileAfter(0)
			n.Expect(n.notifyingCondition()).To(And(ContainSubstring(test.remedy), Not(MatchRegexp("internal|rejected|denied")), golden.Message(t)))
		})
	}
}

func TestEachRefusedRecipientKeepsItsCauseAcrossARestart(t *testing.T) {
	relay := smtpserver.Start(t)
	relay.Reply(rcptDev, relayDenied)
	relay.Reply("RCPT TO:<left@example.com>", "550 5.1.1 User unknown")
	n := newEmailTest(t, relay.URL)
	n.updateSink(func(s *candorv1alpha1.Sink) { s.Email.To = append(s.Email.To, "left@example.com") })
	n.reconcileAfter(0)
	n.restart()
	n.reconcileAfter(time.Minute)
	n.Expect(n.notifyingCondition()).To(And(match.Substrings("454 4.7.1", "mynetworks", "550 5.1.1", "email.to"), golden.Message(t)))
}

// addStaleFinding gives the next digest a change that has no message of its own.
func (n *notificationTest) addStaleFinding() {
	n.createFinding("stale")
	n.updateFinding("stale", setOutcome(candorv1alpha1.OutcomeStale))
}

func TestARefusalAfterTheContentLosesNoDigest(t *testing.T) {
	for reply, maxLogins := range map[string]int{senderRejected: 1, "554 internal": maxConsecutiveMailRejections} {
		relay := smtpserver.Start(t)
		n := newEmailTest(t, relay.URL)
		n.reconcileAfter(0)
		n.addStaleFinding()
		lastDigest := n.policy().Status.Sinks[0].LastDigestTime
		relay.Reply(".", reply)
		wait := 24 * time.Hour
		for range 5 {
			before := relay.CountConnections()
			wait = n.reconcileAfter(wait)
			n.Expect(relay.CountConnections()-before).To(And(BeNumerically(">", 0), BeNumerically("<=", maxLogins)), reply)
			n.Expect(n.notifyingCondition()).To(HavePrefix("DeliveryFailed"), reply)
			n.Expect(n.policy().Status.Sinks[0].LastDigestTime).To(Equal(lastDigest), reply)
		}
		relay.Reply(".", "")
		n.reconcileAfter(wait)
		n.Expect(relay.Subjects()[len(relay.Subjects())-1]).To(ContainSubstring("Digest"))
		n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
	}
}

func TestAServerThatRejectsEveryMailSeesFewLogins(t *testing.T) {
	relay := smtpserver.Start(t)
	n := newEmailTest(t, relay.URL)
	n.reconcileAfter(0)
	relay.Reply(".", contentRejected)
	for i := range 20 {
		n.createFinding(fmt.Sprint("new-", i))
	}
	n.reconcileAfter(10 * time.Minute)
	n.Expect(relay.CountConnections()).To(Equal(1 + maxConsecutiveMailRejections))
}

func TestARejectedDigestIsDroppedOnceTheServerAcceptsAnotherMail(t *testing.T) {
	relay := smtpserver.Start(t)
	n := newEmailTest(t, relay.URL)
	n.reconcileAfter(0)
	n.addStaleFinding()
	relay.RejectSubject("open Finding")
	n.reconcileAfter(24 * time.Hour)
	connections := relay.CountConnections()
	n.reconcileAfter(time.Hour)
	n.Expect(relay.CountConnections()).To(Equal(connections), "the server has accepted the digest's steps, but not its counts")
	n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed", "content"), "no mail has disproved the failure")
	n.createFinding("new")
	n.reconcileAfter(time.Minute)
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
}

func TestAChangeOfThePolicyEndsAFailureThatIsNotRetried(t *testing.T) {
	relay := smtpserver.Start(t)
	n := newEmailTest(t, relay.URL)
	n.reconcileAfter(0)
	n.addStaleFinding()
	relay.RejectSubject("Digest")
	n.createFinding("new")
	n.reconcileAfter(24 * time.Hour)
	n.reconcileAfter(time.Hour)
	n.Expect(relay.CountConnections()).To(Equal(2+maxConsecutiveMailRejections), "the accepted news shows that only the digest is rejected")
	n.Expect(n.notifyingCondition()).To(HavePrefix("DeliveryFailed"))
	p := n.policy()
	p.Generation++
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())
	n.reconcileAfter(0)
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
}

func TestARejectedSummaryDoesNotSilenceAnEmailSink(t *testing.T) {
	relay := smtpserver.Start(t)
	relay.RejectSubject("Findings in")
	n := newEmailTest(t, relay.URL)
	for range 3 {
		n.reconcileAfter(maxShortRetryDelay)
	}
	n.createFinding("new")
	n.reconcileAfter(maxShortRetryDelay)
	n.Expect(relay.Subjects()[len(relay.Subjects())-1]).To(ContainSubstring("1 Finding (HIGH) new"))
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
}

func TestDeferredMailsOutlastARefusalOfTheSender(t *testing.T) {
	n, relay := deferMails(t, 2)
	relay.Reply(rcptDev, senderRejected)
	n.reconcileAfter(maxShortRetryDelay)
	n.Expect(n.notifyingCondition()).To(ContainSubstring("email.from"))
	relay.Reply(rcptDev, "")
	n.reconcileAfter(maxShortRetryDelay)
	n.Expect(relay.IDsOf(dev)).To(And(HaveLen(2), Equal(relay.IDsOf(ops))))
}

func TestAFailedHandshakeIsNamed(t *testing.T) {
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.TLS = &tls.Config{MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{tls.TLS_RSA_WITH_AES_256_GCM_SHA384}}
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	relay := smtpserver.Start(t)
	relay.Reply("EHLO example.com", "250-relay\r\n250 STARTTLS")
	relay.Reply("STARTTLS", "220 ready")
	relay.HangUpAfter("STARTTLS")
	for _, url := range []string{server.URL, strings.Replace(server.URL, "https", "smtps", 1), relay.URL} {
		n := newEmailTest(t, url)
		n.updateSink(func(s *candorv1alpha1.Sink) {
			s.Email.TLS = ""
			if url == server.URL {
				s.Type, s.Email = candorv1alpha1.SinkSlack, candorv1alpha1.EmailOptions{}
			}
		})
		n.reconcileAfter(0)
		n.Expect(n.notifyingCondition()).To(match.Substrings("TLS handshake", "ECDHE"), url)
	}
}
