// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/test/support/golden"
)

func TestCertificateSource(t *testing.T) {
	mounted, empty := t.TempDir(), t.TempDir()
	NewWithT(t).Expect(os.WriteFile(filepath.Join(mounted, "tls.crt"), nil, 0o600)).To(Succeed())
	secret := client.ObjectKey{Namespace: "candor-system", Name: "own"}
	hidePaths := strings.NewReplacer(mounted, "MOUNTED", empty, "EMPTY").Replace
	for name, test := range map[string]struct {
		env     map[string]string
		args    []string
		olm     string
		want    certificateSource
		wantErr string
	}{
		"no options, without OLM":          {nil, nil, empty, certificateSource{}, ""},
		"no options, with OLM":             {nil, nil, mounted, certificateSource{directory: mounted}, ""},
		"a directory":                      {nil, []string{"--webhook-cert-path=" + empty}, mounted, certificateSource{directory: empty}, ""},
		"a directory from the environment": {map[string]string{"CANDOR_WEBHOOK_CERT_PATH": empty}, nil, mounted, certificateSource{directory: empty}, ""},
		"a Secret":                         {nil, []string{"--webhook-cert-secret=own", "--pod-namespace=candor-system"}, mounted, certificateSource{secret: secret}, ""},
		"a Secret from the environment":    {map[string]string{"CANDOR_WEBHOOK_CERT_SECRET": "own", "CANDOR_POD_NAMESPACE": "candor-system"}, nil, empty, certificateSource{secret: secret}, ""},
		"a Secret without a namespace":     {nil, []string{"--webhook-cert-secret=own"}, empty, certificateSource{}, "--pod-namespace"},
		"a missing directory":              {nil, []string{"--webhook-cert-path=/nowhere"}, mounted, certificateSource{}, "--webhook-cert-path=/nowhere:"},
		"a file instead of a directory":    {nil, []string{"--webhook-cert-path=" + mounted + "/tls.crt"}, empty, certificateSource{}, "--webhook-cert-path=" + mounted + "/tls.crt:"},
		"a directory and a Secret":         {nil, []string{"--webhook-cert-path=" + mounted, "--webhook-cert-secret=own"}, empty, certificateSource{}, "--webhook-cert-path"},
		"an empty directory":               {nil, []string{"--webhook-cert-path=" + empty}, empty, certificateSource{directory: empty}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			options, err := parseOptions(test.env, test.args...)
			if test.wantErr != "" {
				g.Expect(err).To(MatchError(ContainSubstring(test.wantErr)))
				g.Expect(hidePaths(err.Error())).To(golden.Message(t))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			options.olmCertDir = test.olm
			source, err := options.webhookCertificate()
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(source.directory).To(Equal(test.want.directory))
			g.Expect(source.secret).To(Equal(test.want.secret))
			g.Expect(hidePaths(source.reason)).To(golden.Message(t))
		})
	}
}
