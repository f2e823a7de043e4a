// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"cmp"
	"encoding/base64"
	"io"
	"net"
	"net/mail"
	"net/textproto"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	. "github.com/onsi/gomega"
)

func TestLoginWorksWithAServerThatLacksAuthPlain(t *testing.T) {
	relay := startRelay(t)
	encode := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	relay.reply("EHLO example.com", "250-relay\r\n250 AUTH NTLM LOGIN")
	relay.reply("AUTH LOGIN", "334 "+encode("Username:"))
	relay.reply(encode("user"), "334 "+encode("Password:"))
	relay.reply(encode("right"), "235 ok")
	n := newEmailTest(t, relay.url)
	to, err := n.Sinks.Resolve(t.Context(), "team-a", n.policy().Spec.Sinks[0])
	n.Expect(err).NotTo(HaveOccurred())
	to.url.User = url.UserPassword("user", "right") // Resolve would require TLS
	_, err = n.Sinks.openSession(t.Context(), to)
	n.Expect(err).NotTo(HaveOccurred())
	to.url.User = url.UserPassword("user", "wrong")
	_, err = n.Sinks.openSession(t.Context(), to)
	n.Expect(err).To(MatchError(ContainSubstring("login")))
}

// scriptedRelay is a mail server for the failures that Mailpit cannot produce.
type scriptedRelay struct {
	url string
	mu  sync.Mutex
	// replies maps a command to its reply. The greeting is the reply to "", and the content's is that to "." or to its Message-ID.
	replies map[string]string
	// ids holds the Message-IDs that each recipient was sent.
	ids         map[string][]string
	subjects    []string
	connections int
	// rejectedSubject is a text in the subject of the mails that a filter rejects. hangsUpAfter is the last command of each session.
	rejectedSubject, hangsUpAfter string
}

// These replies make the server misbehave instead.
const stall, hangUp, flood = "stall", "hang up", "flood"

func startRelay(t testing.TB) *scriptedRelay {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = listener.Close() })
	s := &scriptedRelay{url: "smtp://" + listener.Addr().String(), replies: map[string]string{}, ids: map[string][]string{}}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go s.serve(textproto.NewConn(conn))
		}
	}()
	return s
}

func (s *scriptedRelay) locked(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func (s *scriptedRelay) reply(command, reply string) { s.locked(func() { s.replies[command] = reply }) }

func (s *scriptedRelay) idsOf(address string) (ids []string) {
	s.locked(func() { ids = slices.Clone(s.ids[address]) })
	return ids
}

func (s *scriptedRelay) countLossNotices() (n int) {
	s.locked(func() { n = strings.Count(strings.Join(s.subjects, "\n"), "prod: You have missed mails") })
	return n
}

func (s *scriptedRelay) countConnections() (n int) {
	s.locked(func() { n = s.connections })
	return n
}

func (s *scriptedRelay) serve(conn *textproto.Conn) {
	defer conn.Close()
	s.locked(func() { s.connections++ })
	s.answer(conn, "", "220 ready")
	var recipients []string
	for {
		command, err := conn.ReadLine()
		if err != nil {
			return
		}
		if command != "DATA" {
			address, isRecipient := strings.CutPrefix(command, "RCPT TO:")
			if s.answer(conn, command, "250 ok") && isRecipient {
				recipients = append(recipients, strings.Trim(address, "<>"))
			}
			isLast := false
			s.locked(func() { isLast = command == s.hangsUpAfter })
			if isLast {
				return
			}
			continue
		}
		if !s.answer(conn, command, "354 go on") {
			continue
		}
		message, err := mail.ReadMessage(conn.DotReader())
		if err != nil {
			return
		}
		_, _ = io.Copy(io.Discard, message.Body)
		s.locked(func() { s.subjects = append(s.subjects, message.Header.Get("Subject")) })
		for _, address := range recipients {
			s.locked(func() { s.ids[address] = append(s.ids[address], message.Header.Get("Message-ID")) })
		}
		usual := "250 queued"
		s.locked(func() { usual = cmp.Or(s.replies[message.Header.Get("Message-ID")], usual) })
		s.locked(func() {
			if s.rejectedSubject != "" && strings.Contains(message.Header.Get("Subject"), s.rejectedSubject) {
				usual = contentRejected
			}
		})
		s.answer(conn, ".", usual)
	}
}

func (s *scriptedRelay) answer(conn *textproto.Conn, command, usual string) (isAccepted bool) {
	var reply string
	s.locked(func() { reply = cmp.Or(s.replies[command], usual) })
	switch reply {
	case stall:
		_, _ = io.Copy(io.Discard, conn.R)
	case hangUp:
		_ = conn.Close()
	case flood:
		for err := error(nil); err == nil; {
			err = conn.PrintfLine("220-%0900d", 0)
		}
	default:
		_ = conn.PrintfLine("%s", reply)
	}
	return reply == usual
}

// StartRelay gives the specs a scriptedRelay.
func StartRelay(t testing.TB) (address string, reply func(command, reply string), idsOf func(address string) []string) {
	s := startRelay(t)
	return s.url, s.reply, s.idsOf
}
