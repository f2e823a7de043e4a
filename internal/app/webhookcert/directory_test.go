// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package webhookcert

import (
	"context"
	"crypto/x509"
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/open-policy-agent/cert-controller/pkg/rotator"

	"github.com/candor-dev/candor/test/support/match"
)

// newPEM returns a PEM-encoded certificate and key for the given DNS name. The certificate is signed by a throwaway CA.
func newPEM(t *testing.T, name string) (cert, key []byte) {
	t.Helper()
	generator := &rotator.CertRotator{CAName: "other-ca", DNSName: name, ExtKeyUsages: &[]x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}}
	ca, err := generator.CreateCACert(start, start.Add(time.Hour))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	cert, key, err = generator.CreateCertPEM(ca, start, start.Add(time.Hour))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return cert, key
}

// mount writes files to a directory the way the kubelet does. Each file is a symlink into "..data", which is itself a symlink. The function
// swaps "..data" atomically and then deletes the previous files.
func mount(t *testing.T, directory, version string, files map[string][]byte) {
	t.Helper()
	g := NewWithT(t)
	g.Expect(os.Mkdir(filepath.Join(directory, version), 0o700)).To(Succeed())
	for name, content := range files {
		g.Expect(os.WriteFile(filepath.Join(directory, version, name), content, 0o600)).To(Succeed())
	}
	old, _ := os.Readlink(filepath.Join(directory, "..data"))
	g.Expect(os.Symlink(version, filepath.Join(directory, "..new"))).To(Succeed())
	g.Expect(os.Rename(filepath.Join(directory, "..new"), filepath.Join(directory, "..data"))).To(Succeed())
	for name := range files {
		if _, err := os.Lstat(filepath.Join(directory, name)); err != nil {
			g.Expect(os.Symlink(filepath.Join("..data", name), filepath.Join(directory, name))).To(Succeed())
		}
	}
	if old != "" {
		g.Expect(os.RemoveAll(filepath.Join(directory, old))).To(Succeed())
	}
}

// currentName returns a function for polling the DNS name of c's certificate. The function returns "" until c has a certificate.
func currentName(c *Certificate) func() string {
	return func() string {
		current, err := c.Get(nil)
		if err != nil {
			return ""
		}
		return current.Leaf.DNSNames[0]
	}
}

func TestCertificateIsReloadedWhenFilesChange(t *testing.T) {
	g := NewWithT(t)
	c, recorded, _ := newCertificate()
	directory := t.TempDir()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- (&Directory{Path: directory, Certificate: c}).Start(ctx) }()

	g.Eventually(recorded.snapshot).Should(HaveExactElements(ContainSubstring(directory + "/tls.crt: no such file")))
	g.Expect(c.Check(nil)).To(MatchError(ContainSubstring("no such file")))

	cert, _ := newPEM(t, "first")
	_, key := newPEM(t, "other")
	mount(t, directory, "..1", map[string][]byte{certFile: cert, keyFile: key})
	g.Eventually(recorded.snapshot, "10s").Should(HaveLen(2))
	g.Expect(c.Check(nil)).To(MatchError(match.Substrings(directory, "private key does not match")))

	cert, key = newPEM(t, "first")
	mount(t, directory, "..2", map[string][]byte{certFile: cert, keyFile: key})
	g.Eventually(currentName(c), "10s").Should(Equal("first"))
	g.Expect(c.Check(nil)).To(Succeed())

	cert, key = newPEM(t, "second")
	mount(t, directory, "..3", map[string][]byte{certFile: cert, keyFile: key})
	g.Eventually(currentName(c), "20s").Should(Equal("second"))
	g.Expect(recorded.snapshot()).To(HaveLen(3), "OnChange is not called for a renewal")

	cancel()
	g.Eventually(done).Should(Receive(Succeed()))
}

func TestCustomFileNames(t *testing.T) {
	g := NewWithT(t)
	c, _, _ := newCertificate()
	directory := t.TempDir()
	cert, key := newPEM(t, "renamed")
	mount(t, directory, "..1", map[string][]byte{"server.pem": cert, "server-key.pem": key})
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() {
		done <- (&Directory{Path: directory, CertFile: "server.pem", KeyFile: "server-key.pem", Certificate: c}).Start(ctx)
	}()
	g.Eventually(currentName(c), "10s").Should(Equal("renamed"))
	cancel()
	g.Eventually(done).Should(Receive(Succeed()))
}
