// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"bufio"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"io"
	"math/big"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/app/webhookcert"
	"github.com/candor-dev/candor/test/support/golden"
)

func TestReceiverOptionsAreValidated(t *testing.T) {
	directory := t.TempDir()
	for name, test := range map[string]struct {
		args  []string
		valid bool
	}{
		"disabled by default":              {nil, true},
		"dedicated certificate":            {[]string{"--signal-receiver-port=9444", "--signal-receiver-cert-path=" + directory}, true},
		"webhook certificate directory":    {[]string{"--signal-receiver-port=9444", "--webhook-cert-path=" + directory}, true},
		"webhook certificate Secret":       {[]string{"--signal-receiver-port=9444", "--webhook-cert-secret=own", "--pod-namespace=candor-system"}, true},
		"missing directory while disabled": {[]string{"--signal-receiver-cert-path=/missing"}, true},
		"no certificate":                   {[]string{"--signal-receiver-port=9444"}, false},
		"missing directory":                {[]string{"--signal-receiver-port=9444", "--signal-receiver-cert-path=/missing"}, false},
		"invalid port":                     {[]string{"--signal-receiver-port=70000", "--signal-receiver-cert-path=" + directory}, false},
		"same port as the webhooks":        {[]string{"--signal-receiver-port=9443", "--signal-receiver-cert-path=" + directory}, false},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseOptions(nil, test.args...)
			if test.valid {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
			} else {
				NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
			}
		})
	}
}

// startReceiver starts the signal receiver on a free port, using the certificate in directory. It returns the receiver's address and a
// function that stops the receiver.
func startReceiver(t *testing.T, directory string, handler http.Handler) (address string, stop func() error) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	loaded := make(chan error, 8)
	certificate := &webhookcert.Certificate{Clock: clock.RealClock{}, OnChange: func(err error) { loaded <- err }}
	var running sync.WaitGroup
	running.Go(func() { _ = (&webhookcert.Directory{Path: directory, Certificate: certificate}).Start(ctx) })
	g := NewWithT(t)
	g.Expect(<-loaded).To(Succeed())
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).NotTo(HaveOccurred())
	server := newReceiverServer(0)
	server.configure(handler, Options{}, certificate, logr.Discard())
	var result error
	running.Go(func() { result = server.serve(ctx, listener) })
	stop = func() error {
		cancel()
		running.Wait()
		return result
	}
	t.Cleanup(func() { _ = stop() })
	return listener.Addr().String(), stop
}

// writeCertificate writes a self-signed certificate and its key to directory. name is the certificate's common name.
func writeCertificate(t *testing.T, directory, name string) {
	t.Helper()
	g := NewWithT(t)
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	g.Expect(err).NotTo(HaveOccurred())
	template := &x509.Certificate{SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	g.Expect(err).NotTo(HaveOccurred())
	private, err := x509.MarshalPKCS8PrivateKey(key)
	g.Expect(err).NotTo(HaveOccurred())
	for file, block := range map[string]*pem.Block{"tls.crt": {Type: "CERTIFICATE", Bytes: certificate}, "tls.key": {Type: "PRIVATE KEY", Bytes: private}} {
		temporary := filepath.Join(directory, file+".new")
		g.Expect(os.WriteFile(temporary, pem.EncodeToMemory(block), 0o600)).To(Succeed())
		g.Expect(os.Rename(temporary, filepath.Join(directory, file))).To(Succeed())
	}
}

func dialReceiver(t *testing.T, address string) *tls.Conn {
	t.Helper()
	conn, err := tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return conn
}

func TestReceiverUsesARenewedCertificate(t *testing.T) {
	g, directory := NewWithT(t), t.TempDir()
	writeCertificate(t, directory, "first")
	address, _ := startReceiver(t, directory, http.NotFoundHandler())
	name := func() string {
		conn := dialReceiver(t, address)
		defer conn.Close() // the receiver limits the number of connections per client
		return conn.ConnectionState().PeerCertificates[0].Subject.CommonName
	}
	g.Expect(name()).To(Equal("first"))
	writeCertificate(t, directory, "second")
	g.Eventually(name).WithTimeout(30 * time.Second).Should(Equal("second"))
}

func TestInFlightRequestsCompleteBeforeShutdown(t *testing.T) {
	g, directory := NewWithT(t), t.TempDir()
	writeCertificate(t, directory, "candor")
	running, finish := make(chan struct{}), make(chan struct{})
	address, stop := startReceiver(t, directory, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		close(running)
		<-finish
		w.WriteHeader(http.StatusAccepted)
	}))
	conn := dialReceiver(t, address)
	_, err := io.WriteString(conn, "POST / HTTP/1.1\r\nHost: candor\r\nContent-Length: 0\r\n\r\n")
	g.Expect(err).NotTo(HaveOccurred())
	<-running
	stopped := make(chan error, 1)
	go func() { stopped <- stop() }()
	g.Eventually(func() error { // the server has closed its listener
		conn, err := net.Dial("tcp", address)
		if err == nil {
			_ = conn.Close()
		}
		return err
	}).Should(HaveOccurred())
	close(finish)
	line, err := bufio.NewReader(conn).ReadString('\n')
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(line).To(HavePrefix("HTTP/1.1 202 "))
	g.Expect(<-stopped).To(Succeed())
}

func TestAPortInUseIsReportedWithItsFlag(t *testing.T) {
	g := NewWithT(t)
	listener, err := net.Listen("tcp", ":0")
	g.Expect(err).NotTo(HaveOccurred())
	defer listener.Close()
	port := listener.Addr().(*net.TCPAddr).Port
	g.Expect(newReceiverServer(port).Start(t.Context())).To(And(MatchError(syscall.EADDRINUSE), MatchError(HavePrefix("--signal-receiver-port=%d:", port))))
}

func TestOneClientCannotBlockTheReceiverForOthers(t *testing.T) {
	g, directory := NewWithT(t), t.TempDir()
	writeCertificate(t, directory, "candor")
	address, _ := startReceiver(t, directory, http.NotFoundHandler())
	for range receiverConnections {
		conn, err := net.Dial("tcp", address)
		g.Expect(err).NotTo(HaveOccurred())
		defer conn.Close()
	}
	otherClient := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}, Timeout: 5 * time.Second}
	conn, err := tls.DialWithDialer(otherClient, "tcp", address, &tls.Config{InsecureSkipVerify: true})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(conn.Close()).To(Succeed())
}

func TestClientCanReconnectAfterClosingAConnection(t *testing.T) {
	g, directory := NewWithT(t), t.TempDir()
	writeCertificate(t, directory, "candor")
	address, _ := startReceiver(t, directory, http.NotFoundHandler())
	var latest net.Conn
	for range receiverClientConnections {
		latest = dialReceiver(t, address)
	}
	dial := func() error {
		conn, err := tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true})
		if err == nil {
			_ = conn.Close()
		}
		return err
	}
	g.Expect(dial()).NotTo(Succeed())
	g.Expect(latest.Close()).To(Succeed())
	g.Eventually(dial).Should(Succeed())
}
