// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"bytes"
	"encoding/pem"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/test/support/golden"
)

// withNegativeSerialNumber sets the sign bit of a PEM certificate's serial number, which follows the version field.
func withNegativeSerialNumber(certificate string) string {
	block, _ := pem.Decode([]byte(certificate))
	versionAndIntegerTag := []byte{0xa0, 3, 2, 1, 2, 2}
	first := bytes.Index(block.Bytes, versionAndIntegerTag) + len(versionAndIntegerTag) + 1
	block.Bytes[first] = 0x80
	return string(pem.EncodeToMemory(block))
}

func encodePEM(blockType, content string) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: blockType, Bytes: []byte(content)}))
}

func TestInvalidCABundlesAreRejected(t *testing.T) {
	valid := string(certificatePEM(startServer(t, startHTTPS, helloHandler)))
	for name, bundle := range map[string]string{
		"text without PEM":             "no certificate",
		"a newline":                    "\n",
		"a truncated certificate":      valid[:len(valid)/2],
		"only an unusable certificate": withNegativeSerialNumber(valid),
		"a private key":                valid + encodePEM("PRIVATE KEY", "secret"),
		"a truncated private key":      valid + encodePEM("EC PRIVATE KEY", "secret")[:40],
	} {
		t.Run(name, func(t *testing.T) {
			_, err := NewClient(Options{Guard: newAdministratorGuard(t, netguard.Options{}), CABundle: []byte(bundle), MaxBody: maxBody})
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

func TestUnusableCertificatesAreSkipped(t *testing.T) {
	server := startServer(t, startHTTPS, helloHandler)
	valid := string(certificatePEM(server))
	for name, test := range map[string]struct {
		bundle  string
		skipped int
	}{
		"two certificates with comments":   {"# first\n" + valid + "\n# second\n" + valid + "# end\n", 0},
		"Windows line endings":             {strings.ReplaceAll(valid, "\n", "\r\n"), 0},
		"a negative serial number":         {withNegativeSerialNumber(valid) + valid, 1},
		"corrupt first certificate":        {strings.Replace(valid, "\n", "\n!", 1) + valid, 1},
		"truncated second certificate":     {valid + valid[:len(valid)/2], 1},
		"a PEM block with invalid content": {valid + encodePEM("CERTIFICATE", "no certificate"), 1},
		"a revocation list":                {valid + encodePEM("X509 CRL", "list"), 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(post(t.Context(), newTestClient(t, Options{CABundle: []byte(test.bundle)}), server.URL)).To(HavePrefix("hello"))
			bundle, err := ParseBundle([]byte(test.bundle))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(bundle.Skipped).To(HaveLen(test.skipped))
			if test.skipped > 0 {
				g.Expect(bundle.Skipped[0]).To(golden.Message(t))
			}
		})
	}
}

// caFileTest is a client that trusts a CA file, and a server whose certificate is not otherwise trusted.
type caFileTest struct {
	*WithT
	t                      *testing.T
	path, url, certificate string
	client                 *http.Client
	logged                 []string
}

// newCAFileTest starts with an empty CA file.
func newCAFileTest(t *testing.T) *caFileTest {
	t.Helper()
	server := startServer(t, startHTTPS, helloHandler)
	c := &caFileTest{
		WithT: NewWithT(t), t: t, path: filepath.Join(t.TempDir(), "ca.crt"), url: server.URL, certificate: string(certificatePEM(server)),
	}
	c.write("")
	file, err := OpenCAFile(c.path, funcr.New(func(_, line string) { c.logged = append(c.logged, line) }, funcr.Options{}))
	c.Expect(err).NotTo(HaveOccurred())
	c.client = newTestClient(t, Options{CAFiles: []*CAFile{file}})
	return c
}

// write replaces the target of a symbolic link, as the kubelet does when a ConfigMap changes.
func (c *caFileTest) write(content string) {
	target := filepath.Join(c.t.TempDir(), "ca.crt")
	c.Expect(os.WriteFile(target, []byte(content), 0o600)).To(Succeed())
	c.Expect(os.Symlink(target, c.path+".new")).To(Succeed())
	c.Expect(os.Rename(c.path+".new", c.path)).To(Succeed())
}

func (c *caFileTest) post() error {
	_, err := post(c.t.Context(), c.client, c.url)
	return err
}

func TestChangesToACAFileApplyToTheNextRequest(t *testing.T) {
	c := newCAFileTest(t)
	c.Expect(c.logged).To(ConsistOf(And(ContainSubstring("is empty"), ContainSubstring(c.path))))
	c.Expect(c.post()).To(MatchError(ContainSubstring("unknown authority")))

	c.write(withNegativeSerialNumber(c.certificate) + c.certificate)
	c.Expect(c.post()).To(Succeed())
	c.Expect(c.post()).To(Succeed())
	c.Expect(c.logged[1:]).To(HaveExactElements(ContainSubstring("negative serial number"), ContainSubstring(`"certificates"=1`)))

	c.write("\n")
	c.Expect(c.post()).To(MatchError(ContainSubstring("unknown authority")), "the open connection must not be reused")
}

func TestAnOptionalCAFileCanAppearAndDisappear(t *testing.T) {
	c := newCAFileTest(t)
	c.Expect(os.Remove(c.path)).To(Succeed())
	c.logged = nil
	file := OpenOptionalCAFile(c.path, funcr.New(func(_, line string) { c.logged = append(c.logged, line) }, funcr.Options{}))
	c.client = newTestClient(t, Options{CAFiles: []*CAFile{file}})
	c.Expect(c.post()).To(MatchError(ContainSubstring("unknown authority")))
	c.Expect(c.logged).To(BeEmpty())

	c.write(c.certificate)
	c.Expect(c.post()).To(Succeed())
	c.Expect(os.Remove(c.path)).To(Succeed())
	c.Expect(c.post()).To(MatchError(ContainSubstring("unknown authority")))
}

func TestCertificatesAreKeptWhileACAFileIsUnusable(t *testing.T) {
	c := newCAFileTest(t)
	c.write(c.certificate)
	c.Expect(c.post()).To(Succeed())
	for keyword, breakFile := range map[string]func(){
		"no usable certificate": func() { c.write(c.certificate[:100]) },
		"no such file":          func() { c.Expect(os.Remove(c.path)).To(Succeed()) },
	} {
		c.logged = nil
		breakFile()
		for range 3 {
			c.client.CloseIdleConnections()
			c.Expect(c.post()).To(Succeed())
		}
		c.Expect(c.logged).To(ConsistOf(ContainSubstring(keyword)))
	}
}

func TestConnectionsAreKeptWhileACAFileIsUnchanged(t *testing.T) {
	c := newCAFileTest(t)
	c.url = startServer(t, startHTTPS, func(w http.ResponseWriter, r *http.Request) { _, _ = w.Write([]byte(r.RemoteAddr)) }).URL
	c.write(c.certificate)
	first, err := post(t.Context(), c.client, c.url)
	c.Expect(err).NotTo(HaveOccurred())
	c.write(c.certificate)
	c.Expect(post(t.Context(), c.client, c.url)).To(Equal(first))
}
