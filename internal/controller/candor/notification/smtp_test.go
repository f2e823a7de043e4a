// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"encoding/base64"
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/smtpserver"
)

func TestLoginWorksWithAServerThatLacksAuthPlain(t *testing.T) {
	relay := smtpserver.Start(t)
	encode := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	relay.Reply("EHLO example.com", "250-relay\r\n250 AUTH NTLM LOGIN")
	relay.Reply("AUTH LOGIN", "334 "+encode("Username:"))
	relay.Reply(encode("user"), "334 "+encode("Password:"))
	relay.Reply(encode("right"), "235 ok")
	n := newEmailTest(t, relay.URL)
	to, err := n.Sinks.Resolve(t.Context(), "team-a", n.policy().Spec.Sinks[0])
	n.Expect(err).NotTo(HaveOccurred())
	to.url.User = url.UserPassword("user", "right") // Resolve would require TLS
	_, err = n.Sinks.openSession(t.Context(), to)
	n.Expect(err).NotTo(HaveOccurred())
	to.url.User = url.UserPassword("user", "wrong")
	_, err = n.Sinks.openSession(t.Context(), to)
	n.Expect(err).To(MatchError(ContainSubstring("login")))
}

func countLossNotices(relay *smtpserver.Server) int {
	return strings.Count(strings.Join(relay.Subjects(), "\n"), "prod: You have missed mails")
}
