// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package smtpserver is a mail server for the failures that Mailpit cannot produce.
package smtpserver

import (
	"cmp"
	"io"
	"net"
	"net/mail"
	"net/textproto"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/onsi/gomega"
)

// Server accepts every mail until a test changes its replies.
type Server struct {
	URL string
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
const (
	Stall  = "stall"
	HangUp = "hang up"
	Flood  = "flood"
)

// ContentRejected is the reply of a content filter.
const ContentRejected = "550 5.7.1 message content rejected"

// Start starts a Server on the loopback address, and stops it at the end of the test.
func Start(t testing.TB) *Server {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	gomega.NewWithT(t).Expect(err).NotTo(gomega.HaveOccurred())
	t.Cleanup(func() { _ = listener.Close() })
	s := &Server{URL: "smtp://" + listener.Addr().String(), replies: map[string]string{}, ids: map[string][]string{}}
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

func (s *Server) locked(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

// Reply sets the reply to a command. An empty reply restores the usual one.
func (s *Server) Reply(command, reply string) { s.locked(func() { s.replies[command] = reply }) }

// IDsOf returns the Message-IDs that a recipient was sent.
func (s *Server) IDsOf(address string) (ids []string) {
	s.locked(func() { ids = slices.Clone(s.ids[address]) })
	return ids
}

// Subjects returns the subjects of all mails.
func (s *Server) Subjects() (subjects []string) {
	s.locked(func() { subjects = slices.Clone(s.subjects) })
	return subjects
}

// RejectSubject makes a content filter reject the mails whose subject has the text.
func (s *Server) RejectSubject(text string) { s.locked(func() { s.rejectedSubject = text }) }

// HangUpAfter ends each session after the command.
func (s *Server) HangUpAfter(command string) { s.locked(func() { s.hangsUpAfter = command }) }

// CountConnections returns the number of sessions so far.
func (s *Server) CountConnections() (n int) {
	s.locked(func() { n = s.connections })
	return n
}

func (s *Server) serve(conn *textproto.Conn) {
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
				usual = ContentRejected
			}
		})
		s.answer(conn, ".", usual)
	}
}

func (s *Server) answer(conn *textproto.Conn, command, usual string) (isAccepted bool) {
	var reply string
	s.locked(func() { reply = cmp.Or(s.replies[command], usual) })
	switch reply {
	case Stall:
		_, _ = io.Copy(io.Discard, conn.R)
	case HangUp:
		_ = conn.Close()
	case Flood:
		for err := error(nil); err == nil; {
			err = conn.PrintfLine("220-%0900d", 0)
		}
	default:
		_ = conn.PrintfLine("%s", reply)
	}
	return reply == usual
}
