// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/test/fakes/smtpserver"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/mailpit"
	"github.com/candor-dev/candor/test/support/match"
)

const dev, ops = "dev@example.com", "ops@example.com"

// newEmailTest returns a sink without TLS whose summary is due.
func newEmailTest(t *testing.T, url string) *notificationTest {
	n := newNotificationTest(t, 1)
	n.updateSink(func(s *candorv1alpha1.Sink) {
		s.Type, s.URL = candorv1alpha1.SinkEmail, url
		s.Email = candorv1alpha1.EmailOptions{From: "candor@example.com", To: []candorv1alpha1.EmailAddress{dev, ops}, TLS: "Disabled"}
	})
	n.clock.Step(time.Hour)
	return n
}

func (n *notificationTest) updateSink(change func(*candorv1alpha1.Sink)) {
	p := n.policy()
	change(&p.Spec.Sinks[0])
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())
}

func (n *notificationTest) useLogin(url, username, password string) {
	n.Expect(n.Client.Create(n.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "smtp"},
		Data:       map[string][]byte{"url": []byte(url), "username": []byte(username), "password": []byte(password)},
	})).To(Succeed())
	n.updateSink(func(s *candorv1alpha1.Sink) {
		s.URL, s.URLSecretRef = "", &candorv1alpha1.SecretKeyReference{Name: "smtp"}
	})
}

func TestMailIsRetriedAfterAFailureInAnyStep(t *testing.T) {
	for _, command := range []string{"", "MAIL FROM:<candor@example.com>", "RCPT TO:<" + dev + ">", "DATA", "."} {
		for _, reply := range []string{"451 internal", "550 internal", smtpserver.Stall, smtpserver.HangUp, smtpserver.Flood} {
			t.Run(command+" "+reply, func(t *testing.T) {
				relay := smtpserver.Start(t)
				n := newEmailTest(t, relay.URL)
				n.updateSink(func(s *candorv1alpha1.Sink) { s.Email.To = s.Email.To[:1] })
				n.reconcileAfter(0)
				n.createFinding("new")
				relay.Reply(command, reply)
				n.Sinks.Timeout = time.Hour
				if reply == smtpserver.Stall {
					n.Sinks.Timeout = 20 * time.Millisecond
				}
				wait := n.reconcileAfter(time.Minute)
				n.Expect(n.notifyingCondition()).To(And(HavePrefix("DeliveryFailed"), Not(ContainSubstring("internal"))))

				relay.Reply(command, "")
				n.Sinks.Timeout = time.Hour
				n.restart()
				n.reconcileAfter(wait)
				n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
				ids := relay.IDsOf(dev)
				n.Expect(ids[1:]).To(HaveEach(And(Equal(ids[len(ids)-1]), Not(Equal(ids[0])))), "a resent mail keeps its own ID")
			})
		}
	}
}

func TestAcceptedMailIsNotRepeatedIfTheServerHangsUp(t *testing.T) {
	relay := smtpserver.Start(t)
	relay.Reply("QUIT", smtpserver.HangUp)
	n := newEmailTest(t, relay.URL)
	for range 3 {
		n.reconcileAfter(time.Hour)
		n.restart()
	}
	n.Expect(relay.IDsOf(dev)).To(HaveExactElements(MatchRegexp(`^<[0-9a-f]{32}@example\.com>$`)))
	n.Expect(relay.CountConnections()).To(Equal(1))
}

func TestRefusedRecipientIsNamedUntilItIsRemoved(t *testing.T) {
	server := mailpit.Start(t, mailpit.Relay)
	n := newEmailTest(t, server.URL)
	n.updateSink(func(s *candorv1alpha1.Sink) { s.Email.To[0] = "dev@example.org" })
	n.reconcileAfter(0)
	n.createFinding("new")
	for range 3 {
		n.reconcileAfter(time.Minute)
		n.Expect(server.Mails()).To(HaveLen(2))
		n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed", "dev@example.org", "550"))
		n.restart()
	}
	n.updateSink(func(s *candorv1alpha1.Sink) { s.Email.To[0] = dev })
	n.reconcileAfter(0)
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
}

// deferMails sends mails that the server defers for dev. Afterwards, the server accepts dev again.
func deferMails(t *testing.T, mails int) (*notificationTest, *smtpserver.Server) {
	relay := smtpserver.Start(t)
	relay.Reply("RCPT TO:<"+dev+">", "452 mailbox full")
	n := newEmailTest(t, relay.URL)
	for i := range mails {
		n.createFinding(fmt.Sprint("new-", i))
		n.reconcileAfter(10 * time.Minute)
		n.Expect(relay.IDsOf(ops)).To(HaveLen(i + 1))
	}
	relay.Reply("RCPT TO:<"+dev+">", "")
	return n, relay
}

func TestDeferredRecipientCatchesUpInOrderWithoutDelayingTheOthers(t *testing.T) {
	n, relay := deferMails(t, 3)
	n.createFinding("before-the-retry")
	n.Expect(n.reconcileAfter(time.Minute)).To(BeNumerically("<", maxShortRetryDelay))
	n.Expect(relay.IDsOf(ops)).To(HaveLen(4))
	n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed", dev, "452"))
	n.reconcileAfter(maxShortRetryDelay)
	n.Expect(relay.IDsOf(dev)).To(And(HaveLen(4), Equal(relay.IDsOf(ops))))
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
}

func TestDeferredMailsOutlastRestarts(t *testing.T) {
	n, relay := deferMails(t, 3)
	for range 3 {
		n.restart()
		n.reconcileAfter(maxShortRetryDelay)
		n.Expect(relay.IDsOf(dev)).To(And(HaveLen(3), Equal(relay.IDsOf(ops))))
	}
	n.Expect(n.policy().Status.Sinks[0].DeferredMails).To(BeEmpty())
}

func TestADeferredMailOutlastsAFailedWriteOfTheStatus(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		n, relay := deferMails(t, 1)
		relay.Reply("RCPT TO:<"+dev+">", "452 mailbox full")
		n.createFinding("unstored")
		n.isPolicyReadOnly = true
		for range 3 {
			n.reconcileAfter(time.Minute)
		}
		sent := relay.IDsOf(ops)
		n.isPolicyReadOnly = false
		relay.Reply("RCPT TO:<"+dev+">", "")
		if restarts {
			n.restart()
		}
		n.reconcileAfter(maxShortRetryDelay)
		n.Expect(relay.IDsOf(dev)).To(And(HaveLen(2), Equal(sent)))
	}
}

func TestAFailedRetryOfDeferredMailsWritesNothing(t *testing.T) {
	n, relay := deferMails(t, 3)
	relay.Reply("RCPT TO:<"+dev+">", "452 mailbox full")
	version, connections := n.policy().ResourceVersion, relay.CountConnections()
	n.reconcileAfter(maxShortRetryDelay)
	n.reconcileAfter(time.Minute)
	n.Expect(n.policy().ResourceVersion).To(Equal(version))
	n.Expect(relay.CountConnections()).To(Equal(connections + 1))
}

func TestDeferredMailsLeaveWithTheirRecipient(t *testing.T) {
	n, relay := deferMails(t, 2)
	n.updateSink(func(s *candorv1alpha1.Sink) { s.Email.To = s.Email.To[1:] })
	n.reconcileAfter(maxShortRetryDelay)
	n.Expect(relay.IDsOf(dev)).To(BeEmpty())
	n.Expect(n.policy().Status.Sinks[0].DeferredMails).To(BeEmpty())
}

func TestANoticeReplacesTheOldestDeferredMails(t *testing.T) {
	n, relay := deferMails(t, maxDeferredMails+2)
	n.reconcileAfter(maxShortRetryDelay)
	n.Expect(countLossNotices(relay)).To(Equal(1))
	n.Expect(relay.IDsOf(dev)[1:]).To(Equal(relay.IDsOf(ops)[3:]))
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
}

func TestANoticeReplacesTheMailsThatAnEarlierVersionDidNotStore(t *testing.T) {
	n, relay := deferMails(t, 2)
	p := n.policy()
	p.Status.Sinks[0].DeferredMails = nil
	n.Expect(n.Client.Status().Update(n.Context(), p)).To(Succeed())
	n.restart()
	n.reconcileAfter(0)
	n.Expect(countLossNotices(relay)).To(Equal(1))
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
}

func TestSinksShareTheRoomForDeferredMails(t *testing.T) {
	mail, p := []byte("mail"), &candorv1alpha1.SignalPolicy{}
	others := []candorv1alpha1.DeferredMail{{Content: make([]byte, maxDeferredBytes-len(compress(mail)))}}
	p.Status.Sinks = []candorv1alpha1.SinkStatus{{Name: "other", DeferredMails: others}}
	status := &candorv1alpha1.SinkStatus{RefusedRecipients: []candorv1alpha1.RefusedRecipient{{Address: dev, Code: 452}, {Address: ops, Code: 550}}}
	for range 3 {
		deferMail(status, mail)
	}
	to := []candorv1alpha1.EmailAddress{dev}
	NewWithT(t).Expect(fitDeferredMails(p, *status)).To(Equal([]candorv1alpha1.DeferredMail{{To: to}, {To: to, Content: compress(mail)}}))
}

func TestRejectedMailDoesNotBlockADeferredRecipient(t *testing.T) {
	n, relay := deferMails(t, 2)
	relay.Reply(".", "554 spam")
	n.reconcileAfter(maxShortRetryDelay)
	n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed", dev))
	n.Expect(n.policy().Status.Sinks[0].DeferredMails[0].Content).NotTo(BeEmpty(), "the server has rejected the notice too")
	relay.Reply(".", "")
	relay.Reply(relay.IDsOf(ops)[0], "554 spam")
	rejected := countLossNotices(relay)
	n.reconcileAfter(maxShortRetryDelay)
	n.Expect(countLossNotices(relay)).To(Equal(rejected + 1))
	n.Expect(relay.IDsOf(dev)).To(ContainElement(relay.IDsOf(ops)[1]))
}

func TestMisconfiguredEmailSinkDoesNotConnect(t *testing.T) {
	relay := smtpserver.Start(t)
	sink := func(change func(*candorv1alpha1.Sink)) func(*notificationTest) {
		return func(n *notificationTest) { n.updateSink(change) }
	}
	prefix := func(text string) func(*notificationTest) {
		return sink(func(s *candorv1alpha1.Sink) { s.URL = strings.Replace(s.URL, "smtp://", text, 1) })
	}
	for name, change := range map[string]func(*notificationTest){
		"no addresses":           sink(func(s *candorv1alpha1.Sink) { s.Email = candorv1alpha1.EmailOptions{} }),
		"another type":           sink(func(s *candorv1alpha1.Sink) { s.Type = candorv1alpha1.SinkSlack }),
		"a token":                sink(func(s *candorv1alpha1.Sink) { s.TokenKey = "token" }),
		"a query":                sink(func(s *candorv1alpha1.Sink) { s.URL += "?tls=off" }),
		"another scheme":         prefix("https://"),
		"a password in the spec": prefix("smtp://user:password@"),
		"smtps without TLS":      prefix("smtps://"),
		"a password without TLS": func(n *notificationTest) { n.useLogin(relay.URL, "user", "password") },
		"no password":            func(n *notificationTest) { n.useLogin(relay.URL, "user", "") },
		"no URL":                 func(n *notificationTest) { n.useLogin("", "user", "password") },
		"a blocked network":      func(n *notificationTest) { n.Sinks.Guard = &netguard.Guard{} },
	} {
		t.Run(name, func(t *testing.T) {
			n := newEmailTest(t, relay.URL)
			change(n)
			n.reconcileAfter(0)
			n.Expect(n.notifyingCondition()).To(And(HavePrefix("SinkMisconfigured"), golden.Message(t)))
			n.Expect(relay.CountConnections()).To(BeZero())
		})
	}
}

func TestGuardChecksTheConnectionToAMailServer(t *testing.T) {
	relay := smtpserver.Start(t)
	n := newEmailTest(t, relay.URL)
	to, err := n.Sinks.Resolve(t.Context(), "team-a", n.policy().Spec.Sinks[0])
	n.Expect(err).NotTo(HaveOccurred())
	n.Sinks.Guard = &netguard.Guard{}
	n.Expect(n.Sinks.sendMail(t.Context(), to, nil, dev)).Error().To(MatchError(ContainSubstring("blocked")))
	n.Expect(relay.CountConnections()).To(BeZero())
}

func TestFailuresOfTLSAndOfTheLoginNameTheRemedy(t *testing.T) {
	relay, starttls, implicit := mailpit.Start(t, mailpit.Relay), mailpit.Start(t, mailpit.StartTLS), mailpit.Start(t, mailpit.TLS)
	for name, test := range map[string]struct {
		url, username, password string
		lacksCA                 bool
		timeout                 time.Duration
	}{
		"no STARTTLS":              {url: relay.URL},
		"no login":                 {url: starttls.URL},
		"a wrong password":         {url: starttls.URL, username: mailpit.Username, password: "wrong"},
		"unknown CA with STARTTLS": {url: starttls.URL, lacksCA: true},
		"unknown CA with smtps":    {url: implicit.URL, lacksCA: true},
		"smtps instead of smtp":    {url: strings.Replace(starttls.URL, "smtp", "smtps", 1)},
		"smtp instead of smtps":    {url: strings.Replace(implicit.URL, "smtps", "smtp", 1), timeout: 20 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			n := newEmailTest(t, "")
			n.useLogin(test.url, test.username, test.password)
			n.updateSink(func(s *candorv1alpha1.Sink) { s.Email.TLS = "" })
			n.Sinks.Timeout = cmp.Or(test.timeout, time.Hour)
			if !test.lacksCA {
				ca, err := egress.OpenCAFile(relay.CAFile, logr.Discard())
				n.Expect(err).NotTo(HaveOccurred())
				n.Sinks.CAFiles = []*egress.CAFile{ca}
			}
			n.reconcileAfter(0)
			n.Expect(n.notifyingCondition()).To(golden.Message(t))
			n.Expect([][]mailpit.Mail{relay.Mails(), starttls.Mails(), implicit.Mails()}).To(HaveEach(BeEmpty()))
		})
	}
}
