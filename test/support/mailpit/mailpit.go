// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package mailpit runs Mailpit, a real mail server, for tests.
package mailpit

import (
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/needs"
)

// Connection is a way to reach a mail server.
type Connection string

// Relay has neither TLS nor a login. The others require both.
const (
	Relay    Connection = "relay"
	StartTLS Connection = "starttls"
	TLS      Connection = "tls"
)

// The login. A URL would have to escape both values.
const (
	Username = "candor@example.com"
	Password = "p@ss/w#rd%"
)

// Server is a running Mailpit. It refuses recipients outside example.com.
type Server struct {
	URL string
	// CAFile holds the certificate, which is that of all httptest servers.
	CAFile string
	api    string
	g      Gomega
}

// Mail is a mail as Mailpit has decoded it.
type Mail struct{ ID, MessageID, Subject, Text, HTML string }

// Start runs a server until the test ends.
func Start(t testing.TB, connection Connection) *Server {
	t.Helper()
	program := needs.Program(t, filepath.Join(os.Getenv("HOME"), ".cache/candor/mailpit-1.30.1/bin/mailpit"), "mailpit")
	g, dir := NewWithT(t), t.TempDir()
	// These servers supply two free ports and a certificate.
	first, second := httptest.NewTLSServer(nil), httptest.NewServer(nil)
	smtp, api := first.Listener.Addr().String(), second.Listener.Addr().String()
	first.Close()
	second.Close()
	key, err := x509.MarshalPKCS8PrivateKey(first.TLS.Certificates[0].PrivateKey)
	g.Expect(err).NotTo(HaveOccurred())
	for name, content := range map[string][]byte{
		"cert.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: first.Certificate().Raw}),
		"key.pem":  pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		"users":    []byte(Username + ":" + Password),
	} {
		g.Expect(os.WriteFile(filepath.Join(dir, name), content, 0o600)).To(Succeed())
	}
	command := exec.Command(program, "--smtp="+smtp, "--listen="+api, "--database=mail.db", "--disable-version-check", "--smtp-disable-rdns",
		"--smtp-strict-rfc-headers", `--smtp-allowed-recipients=@example\.com$`)
	command.Dir = dir
	if connection != Relay {
		command.Args = append(command.Args,
			"--smtp-require-"+string(connection), "--smtp-tls-cert=cert.pem", "--smtp-tls-key=key.pem", "--smtp-auth-file=users")
	}
	g.Expect(command.Start()).To(Succeed())
	t.Cleanup(func() {
		_ = command.Process.Kill()
		_ = command.Wait()
	})
	for _, address := range []string{smtp, api} {
		g.Eventually(func() error {
			conn, err := net.Dial("tcp", address)
			if err != nil {
				return err
			}
			return conn.Close()
		}).WithTimeout(time.Minute).Should(Succeed())
	}
	s := &Server{URL: "smtp://" + smtp, CAFile: filepath.Join(dir, "cert.pem"), api: "http://" + api + "/api/v1/", g: g}
	if connection == TLS {
		s.URL = "smtps://" + smtp
	}
	return s
}

// Mails returns the received mails, oldest first.
func (s *Server) Mails() []Mail {
	var list struct{ Messages []Mail }
	s.get("messages", &list)
	for i, mail := range list.Messages {
		s.get("message/"+mail.ID, &list.Messages[i])
	}
	slices.Reverse(list.Messages)
	return list.Messages
}

func (s *Server) get(path string, into any) {
	response, err := http.Get(s.api + path)
	s.g.Expect(err).NotTo(HaveOccurred())
	defer response.Body.Close()
	s.g.Expect(json.NewDecoder(response.Body).Decode(into)).To(Succeed())
}
