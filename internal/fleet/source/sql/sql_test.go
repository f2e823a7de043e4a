// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sql

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

func newGuard(t *testing.T, options netguard.Options) *netguard.Guard {
	t.Helper()
	g, err := netguard.New(netguard.Tenant, options)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return g
}

func tenantGuard(t *testing.T) *netguard.Guard { return newGuard(t, netguard.Options{}) }

// loopbackGuard returns a guard that allows the loopback and private addresses used by the test databases.
func loopbackGuard(t *testing.T) *netguard.Guard {
	return newGuard(t, netguard.Options{Allow: []string{"127.0.0.0/8", "::1/128", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"}})
}

func newSpec(driver, query string) *fleetmanagementv1alpha1.SQLSource {
	return &fleetmanagementv1alpha1.SQLSource{Driver: driver, Query: query}
}

// newSource creates a Source from dsn and a trivial query.
func newSource(t *testing.T, g *netguard.Guard, driver, dsn string) (*Source, error) {
	t.Helper()
	return New(Options{Guard: g}, newSpec(driver, "SELECT 1"), map[string][]byte{"dsn": []byte(dsn)})
}

func TestInvalidDSNsAreRejectedWithoutBeingEchoed(t *testing.T) {
	for name, test := range map[string]struct{ driver, dsn, target string }{
		"a URL":                                 {"postgres", "postgres://u:hunter2@db.example.com/inventory", "sql:postgres@db.example.com:5432"},
		"a URL with the postgresql scheme":      {"postgres", "postgresql://u:hunter2@DB.example.com:6432/inventory?sslmode=verify-full&connect_timeout=5", "sql:postgres@db.example.com:6432"},
		"a trailing newline":                    {"postgres", "postgres://u:hunter2@db.example.com/inventory\n", "sql:postgres@db.example.com:5432"},
		"a question mark in the password":       {"postgres", "postgres://u:hunter2?x@db.example.com/inventory", "sql:postgres@db.example.com:5432"},
		"keywords":                              {"postgres", "host=db.example.com user=u password='hunter2 x' dbname=inventory sslmode=require", "sql:postgres@db.example.com:5432"},
		"several hosts":                         {"postgres", "postgres://u:hunter2@a.example.com,b.example.com:5433/inventory?target_session_attrs=any", "sql:postgres@a.example.com:5432,b.example.com:5433"},
		"a DSN for MySQL":                       {"mysql", "u:hunter2@tcp(db.example.com)/inventory", "sql:mysql@db.example.com:3306"},
		"a DSN for MySQL with options":          {"mysql", "u:hunter2@tcp(DB.example.com:3307)/inventory?tls=true&parseTime=true&loc=Local&charset=utf8mb4&sql_mode=ANSI", "sql:mysql@db.example.com:3307"},
		"a slash in the password":               {"mysql", "u:hun/ter2@tcp(db.example.com)/inventory", "sql:mysql@db.example.com:3306"},
		"a byte order mark":                     {"mysql", "\xff\xfet\x00c\x00p\x00(\x00d\x00.\x00i\x00o\x00)\x00/\x00", "sql:mysql@d.io:3306"},
		"no DSN":                                {"postgres", " \n", ""},
		"an invalid DSN":                        {"postgres", "hunter2", ""},
		"a DSN for the other driver":            {"postgres", "u:hunter2@tcp(db.example.com:3306)/inventory", ""},
		"a URL for MySQL":                       {"mysql", "mysql://u:hunter2@db.example.com:3306/inventory", ""},
		"a colon in the password":               {"postgres", "postgres://u:x:hunter2@db.example.com/inventory", "sql:postgres@db.example.com:5432"},
		"a password instead of a port":          {"postgres", "postgres://u@db.example.com:hunter2/inventory", ""},
		"percent signs in the password":         {"postgres", "postgres://u:hunter2%zz@db.example.com/inventory", ""},
		"an unclosed quote":                     {"postgres", "host=db.example.com password='hunter2", ""},
		"a NUL byte":                            {"postgres", "host=db.example.com password=hunter2\x00", ""},
		"an unknown option":                     {"postgres", "postgres://u:p@db.example.com/x?hunter2=hunter2", ""},
		"an invalid sslmode":                    {"postgres", "postgres://u:p@db.example.com/x?sslmode=hunter2", ""},
		"a client certificate in a file":        {"postgres", "postgres://u:hunter2@db.example.com/x?sslcert=/etc/passwd&sslkey=/etc/passwd", ""},
		"a CA in a file":                        {"postgres", "host=db.example.com sslrootcert=/etc/passwd password=hunter2", ""},
		"a password file":                       {"postgres", "passfile=/home/hunter2/.pgpass host=db.example.com", ""},
		"a service":                             {"postgres", "host=db.example.com service=hunter2", ""},
		"an escaped service":                    {"postgres", "postgres://u:p@db.example.com/x?servic%65=hunter2", ""},
		"a service file":                        {"postgres", "host=db.example.com servicefile = /tmp/hunter2", ""},
		"replication":                           {"postgres", "postgres://u:hunter2@db.example.com/x?replication=database", ""},
		"a socket":                              {"postgres", "host=/var/run/hunter2 user=u", ""},
		"a socket after a server":               {"postgres", "host=db.example.com,/var/run/hunter2 user=u", ""},
		"no host":                               {"postgres", "user=u password=hunter2", ""},
		"an invalid DSN for MySQL":              {"mysql", "hunter2", ""},
		"an unclosed address":                   {"mysql", "u:hunter2@tcp(db.example.com:3306/inventory", ""},
		"a socket for MySQL":                    {"mysql", "u:hunter2@unix(/run/mysqld/mysqld.sock)/inventory", ""},
		"an unknown network":                    {"mysql", "u:p@hunter2(db.example.com:3306)/inventory", ""},
		"an unknown TLS configuration":          {"mysql", "u:p@tcp(db.example.com)/x?tls=hunter2", ""},
		"local files, for MySQL":                {"mysql", "u:hunter2@tcp(db.example.com)/x?allowAllFiles=true", ""},
		"several statements":                    {"mysql", "u:hunter2@tcp(db.example.com)/x?parseTime=true&multiStatements=true", ""},
		"an option that makes the driver panic": {"mysql", "u:hunter2@tcp(db.example.com)/x?strict=true", ""},
		"compression":                           {"mysql", "u:hunter2@tcp(db.example.com)/x?compress=true", ""},
		"an unknown option for MySQL":           {"mysql", "u:p@tcp(db.example.com)/x?hunter2=1", ""},
		"a password that looks like an option":  {"mysql", "u:p/a?hunter2=x@tcp(db.example.com)", ""},
		"a private address":                     {"postgres", "postgres://u:hunter2@10.0.0.1/x", ""},
		"a metadata service after a server":     {"postgres", "postgres://u:hunter2@db.example.com,169.254.169.254/x", ""},
		"loopback, for MySQL":                   {"mysql", "u:hunter2@tcp(localhost)/x", ""},
		"no address, for MySQL":                 {"mysql", "u:hunter2@/x", ""},
		"shared address space":                  {"mysql", "u:hunter2@tcp(100.64.0.1:3306)/x", ""},
		"IPv4 in IPv6":                          {"mysql", "u:hunter2@tcp([64:ff9b::a00:1]:3306)/x", ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s, err := newSource(t, tenantGuard(t), test.driver, test.dsn)
			if test.target != "" {
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(s.Target()).To(Equal(test.target))
				return
			}
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
			var f *fault.Fault
			g.Expect(errors.As(err, &f)).To(BeTrue())
			g.Expect(f.Kind).To(Equal(fault.Retry), "the Secret can change")
		})
	}
}

func TestUnknownDriversAreNotRetried(t *testing.T) {
	g := NewWithT(t)
	_, err := New(Options{Guard: tenantGuard(t)}, newSpec("oracle", "SELECT 1"), nil)
	g.Expect(err).To(MatchError(ContainSubstring("source.sql.driver")))
	var f *fault.Fault
	g.Expect(errors.As(err, &f)).To(BeTrue())
	g.Expect(f.Kind).To(Equal(fault.Terminal))
}

func TestConnectionErrorsDoNotContainTheDSN(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	port := listener.Addr().(*net.TCPAddr).Port
	NewWithT(t).Expect(listener.Close()).To(Succeed())
	for driver, dsn := range map[string]string{"postgres": "postgres://hunter2:hunter2@127.0.0.1:%d/hunter2", "mysql": "hunter2:hunter2@tcp(127.0.0.1:%d)/hunter2"} {
		t.Run(driver, func(t *testing.T) {
			g := NewWithT(t)
			s, err := newSource(t, loopbackGuard(t), driver, fmt.Sprintf(dsn, port))
			g.Expect(err).NotTo(HaveOccurred())
			_, err = fetch(t.Context(), s, "")
			g.Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

func TestProtocolErrorsDoNotContainTheDSN(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			_, _ = connection.Write([]byte("HTTP/1.1 400 Bad Request\r\nhunter2\r\n\r\n"))
			_ = connection.Close()
		}
	}()
	for driver, dsn := range map[string]string{"postgres": "postgres://hunter2:hunter2@%s/hunter2", "mysql": "hunter2:hunter2@tcp(%s)/hunter2"} {
		t.Run(driver, func(t *testing.T) {
			g := NewWithT(t)
			s, err := newSource(t, loopbackGuard(t), driver, fmt.Sprintf(dsn, listener.Addr()))
			g.Expect(err).NotTo(HaveOccurred())
			_, err = fetch(t.Context(), s, "")
			g.Expect(err).To(HaveOccurred()) // the message varies because a connection reset races with the response
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
		})
	}
}

func TestTheManagersPasswordFileIsIgnored(t *testing.T) {
	g := NewWithT(t)
	home := t.TempDir()
	t.Setenv("HOME", home)
	writeFile(t, home+"/.pgpass", "*:*:*:*:of-the-operator\n")
	s, err := newSource(t, tenantGuard(t), "postgres", "postgres://u@db.example.com/x?sslmode=verify-full")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(s.database.(*postgres).config.Password).To(BeEmpty())
	s, err = newSource(t, tenantGuard(t), "postgres", "host=db.example.com user=u")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(s.database.(*postgres).config.Password).To(BeEmpty())
}

func TestCertificatesInTheSecretAreTrusted(t *testing.T) {
	for name, test := range map[string]struct{ driver, dsn string }{
		"PostgreSQL": {"postgres", "postgres://u:p@a.example.com,b.example.com/x?sslmode=verify-full"},
		"MySQL":      {"mysql", "u:p@tcp(a.example.com)/x?tls=true"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			secret := map[string][]byte{"dsn": []byte(test.dsn), "ca.crt": []byte(newCertificate(t) + "-----BEGIN CERTIFICATE-----")}
			s, err := New(Options{Guard: tenantGuard(t)}, newSpec(test.driver, "SELECT 1"), secret)
			g.Expect(err).NotTo(HaveOccurred())
			var configs []*tls.Config
			if p, ok := s.database.(*postgres); ok {
				configs = tlsConfigs(p.config)
				g.Expect(configs).To(HaveLen(2))
			} else {
				configs = append(configs, s.database.(*mysqlDatabase).config.TLS)
			}
			for _, config := range configs {
				g.Expect(config.RootCAs).NotTo(BeNil())
				g.Expect(config.InsecureSkipVerify).To(BeFalse())
				g.Expect(config.ServerName).To(HaveSuffix(".example.com"))
			}

			secret["ca.crt"] = []byte("hunter2")
			_, err = New(Options{Guard: tenantGuard(t)}, newSpec(test.driver, "SELECT 1"), secret)
			g.Expect(err).To(MatchError(match.Substrings("ca.crt", "PEM")))
		})
	}
}

func writeFile(t *testing.T, path, content string) {
	t.Helper()
	NewWithT(t).Expect(os.WriteFile(path, []byte(content), 0o600)).To(Succeed())
}

// newCertificate returns a self-signed certificate.
func newCertificate(t *testing.T) string {
	t.Helper()
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
}

// startTLSServer starts a server that performs a PostgreSQL-style TLS handshake and then closes the connection. It returns the server's
// address and certificate.
func startTLSServer(t *testing.T) (string, string) {
	t.Helper()
	server := httptest.NewTLSServer(nil)
	t.Cleanup(server.Close)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			_, _ = io.ReadFull(connection, make([]byte, 8))
			_, _ = connection.Write([]byte("S"))
			secure := tls.Server(connection, &tls.Config{Certificates: server.TLS.Certificates})
			_, _ = secure.Read(make([]byte, 1<<10)) // closing a connection with unread data would reset it
			_ = secure.Close()
		}
	}()
	return listener.Addr().String(), string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
}

func TestServersAreVerifiedWithTheCertificatesInTheSecret(t *testing.T) {
	address, certificate := startTLSServer(t)
	for name, test := range map[string]struct{ mode, ca string }{
		"verify-full without the certificate": {"verify-full", ""},
		"verify-ca without the certificate":   {"verify-ca", ""},
		"verify-full with the certificate":    {"verify-full", certificate},
		"verify-ca with the certificate":      {"verify-ca", certificate},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			secret := map[string][]byte{"dsn": []byte("postgres://u:hunter2@" + address + "/x?sslmode=" + test.mode), "ca.crt": []byte(test.ca)}
			s, err := New(Options{Guard: loopbackGuard(t)}, newSpec("postgres", "SELECT 1"), secret)
			g.Expect(err).NotTo(HaveOccurred())
			_, err = fetch(t.Context(), s, "")
			g.Expect(err).To(HaveOccurred())
			g.Expect(strings.Contains(err.Error(), "not trusted")).To(Equal(test.ca == ""), "%v", err)
			message, _, _ := strings.Cut(err.Error(), ": x509:") // the rest depends on the operating system
			g.Expect(message).To(golden.Message(t))
			if strings.HasSuffix(t.Name(), "without_the_certificate") {
				g.Expect(err).To(MatchError(ContainSubstring(caKey)))
			}
		})
	}
}

func TestWithoutAHostNameCheckOnlyTheSecretsCAIsTrusted(t *testing.T) {
	g := NewWithT(t)
	_, certificate := startTLSServer(t)
	own := x509.NewCertPool()
	g.Expect(own.AppendCertsFromPEM([]byte(certificate))).To(BeTrue())

	for mode, isOnlyOwn := range map[string]bool{"verify-ca": true, "verify-full": false} {
		secret := map[string][]byte{"dsn": []byte("postgres://u@127.0.0.1/x?sslmode=" + mode), "ca.crt": []byte(certificate)}
		s, err := New(Options{Guard: loopbackGuard(t)}, newSpec("postgres", "SELECT 1"), secret)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(s.database.(*postgres).config.TLSConfig.RootCAs.Equal(own)).To(Equal(isOnlyOwn), mode)
	}
}

func TestACertificateForAnotherHostIsNamed(t *testing.T) {
	refusal := x509.HostnameError{Certificate: &x509.Certificate{DNSNames: []string{"db.example"}}, Host: "alias.example"}
	err := source.DescribeConnectionError(fmt.Errorf("connecting: %w", refusal))
	NewWithT(t).Expect(err).To(MatchError(match.Substrings("not trusted", "db.example", "alias.example")))
}

// fetchResult is the result of a fetch, including the records.
type fetchResult struct {
	source.Result
	Records []source.Record
}

func fetch(ctx context.Context, s source.Source, known string) (fetchResult, error) {
	var f fetchResult
	var err error
	f.Result, err = s.Fetch(ctx, known, func(record source.Record) { f.Records = append(f.Records, record) })
	if err != nil {
		f.Records = nil
	}
	return f, err
}

func TestQueriesThatWriteAFileAreRejected(t *testing.T) {
	open := func(query string) error {
		_, err := New(Options{Guard: tenantGuard(t)}, newSpec(mysqlDriver, query), map[string][]byte{"dsn": []byte("u:p@tcp(db.example.com)/x")})
		return err
	}
	for _, query := range []string{
		"SELECT id FROM hosts INTO OUTFILE 'hosts.txt'",
		"select id into\n\tdumpfile'hosts.txt' from hosts",
		"SELECT 1 INTO/**/OUTFILE 'hosts.txt'",
		"SELECT 1 INTO # comment\nOUTFILE\"hosts.txt\"",
		"SELECT 1 /*!50000INTO*/ /*M!100000OUTFILE*/ 'hosts.txt'",
		"SELECT 1e0INTO OUTFILE 'hosts.txt'",
		`SELECT '\' INTO OUTFILE 'hosts.txt' -- '`,
		"WITH a AS (SELECT 1) SELECT * FROM a UNION SELECT 2 INTO OUTFILE 'hosts.txt'",
	} {
		NewWithT(t).Expect(open(query)).To(MatchError(ContainSubstring("must not write a file")), query)
	}
	NewWithT(t).Expect(open("SELECT outfile, moved_into, outfile_path, last_dumpfile FROM hosts")).To(Succeed())
}
