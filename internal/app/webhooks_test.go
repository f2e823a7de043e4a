// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestCertificateSource(t *testing.T) {
	mounted, empty := t.TempDir(), t.TempDir()
	NewWithT(t).Expect(os.WriteFile(filepath.Join(mounted, "tls.crt"), nil, 0o600)).To(Succeed())
	secret := client.ObjectKey{Namespace: "candor-system", Name: "own"}
	for name, test := range map[string]struct {
		env   map[string]string
		args  []string
		olm   string
		want  certificateSource // want.because is a prefix
		wrong string
	}{
		"no options, without OLM":      {nil, nil, empty, certificateSource{because: "neither --webhook-cert-path nor --webhook-cert-secret"}, ""},
		"no options, with OLM":         {nil, nil, mounted, certificateSource{folder: mounted, because: "the OLM directory"}, ""},
		"a folder":                     {nil, []string{"--webhook-cert-path=" + empty}, mounted, certificateSource{folder: empty, because: "--webhook-cert-path"}, ""},
		"a folder in a variable":       {map[string]string{"CANDOR_WEBHOOK_CERT_PATH": empty}, nil, mounted, certificateSource{folder: empty, because: "--webhook-cert-path"}, ""},
		"a Secret":                     {nil, []string{"--webhook-cert-secret=own", "--pod-namespace=candor-system"}, mounted, certificateSource{secret: secret, because: "--webhook-cert-secret"}, ""},
		"a Secret in variables":        {map[string]string{"CANDOR_WEBHOOK_CERT_SECRET": "own", "CANDOR_POD_NAMESPACE": "candor-system"}, nil, empty, certificateSource{secret: secret, because: "--webhook-cert-secret"}, ""},
		"a Secret without a namespace": {nil, []string{"--webhook-cert-secret=own"}, empty, certificateSource{}, "--pod-namespace"},
		"a missing folder":             {nil, []string{"--webhook-cert-path=/nowhere"}, mounted, certificateSource{}, "--webhook-cert-path=/nowhere:"},
		"a file instead of a folder":   {nil, []string{"--webhook-cert-path=" + mounted + "/tls.crt"}, empty, certificateSource{}, "--webhook-cert-path=" + mounted + "/tls.crt:"},
		"a folder and a Secret":        {nil, []string{"--webhook-cert-path=" + mounted, "--webhook-cert-secret=own"}, empty, certificateSource{}, "combined with --webhook-cert-path"},
		"an empty folder":              {nil, []string{"--webhook-cert-path=" + empty}, empty, certificateSource{folder: empty, because: "--webhook-cert-path"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			options, err := read(test.env, test.args...)
			if test.wrong != "" {
				g.Expect(err).To(MatchError(ContainSubstring(test.wrong)))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			options.olmFolder = test.olm
			source, err := options.webhookCertificate()
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(source.folder).To(Equal(test.want.folder))
			g.Expect(source.secret).To(Equal(test.want.secret))
			g.Expect(source.because).To(HavePrefix(test.want.because))
		})
	}
}
