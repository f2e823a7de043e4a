// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"encoding/pem"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/source"
)

func TestEveryClientTrustsACAThatIsAddedAfterStartup(t *testing.T) {
	get := func(c *http.Client, err error) func(url string) error {
		return func(url string) error {
			if err != nil {
				return err
			}
			response, err := c.Get(url)
			if err != nil {
				return err
			}
			return response.Body.Close()
		}
	}
	for ownFlag, newSender := range map[string]func(context.Context, *builder) func(url string) error{
		"--notification-ca-bundle": func(_ context.Context, b *builder) func(string) error {
			sinks, err := b.options.Notify.newSinkClient(b.caFiles...)
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			return get(sinks.HTTP, nil)
		},
		"--exploit-data-ca-bundle": func(_ context.Context, b *builder) func(string) error {
			return get(b.options.ExploitData.newHTTPClient(b.caFiles...))
		},
		"--llm-ca-bundle": func(ctx context.Context, b *builder) func(string) error {
			return func(url string) error {
				_, err := b.models.NewBackend(candorv1alpha1.ModelProviderOpenAI, url).Call(ctx, []byte("{}"))
				return err
			}
		},
		"--fleet-ca-file": func(ctx context.Context, b *builder) func(string) error {
			return func(string) error { return b.fleet.client.ListCollectors(ctx, func(client.Collector) {}) }
		},
		"--ca-bundle": func(ctx context.Context, b *builder) func(string) error { // HTTP sources have no flag of their own
			opener, err := b.newSourceOpener()
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			return func(url string) error {
				s, _, err := opener.Open(fleetmanagementv1alpha1.ExternalSource{HTTP: &fleetmanagementv1alpha1.HTTPSource{URL: url}}, nil)
				if err != nil {
					return err
				}
				_, err = s.Fetch(ctx, "", func(source.Record) {})
				return errors.Join(err, s.Close())
			}
		},
	} {
		for name, flag := range map[string]string{
			"own.crt": ownFlag, "shared.crt": "--ca-bundle", "ca-bundle.crt": "--cluster-ca-dir", "service-ca.crt": "--cluster-ca-dir",
			"openshift-ca.crt": "--cluster-ca-dir", "openshift-service-ca.crt": "--cluster-ca-dir",
		} {
			t.Run(ownFlag+" with "+name, func(t *testing.T) {
				g := NewWithT(t)
				var isReached atomic.Bool
				server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { isReached.Store(true) }))
				server.Config.ErrorLog = log.New(io.Discard, "", 0)
				server.StartTLS()
				defer server.Close()
				file := filepath.Join(t.TempDir(), name)
				path := filepath.Dir(file)
				if flag != "--cluster-ca-dir" {
					path = file
					g.Expect(os.WriteFile(file, nil, 0o600)).To(Succeed())
				}
				options, err := parseOptions(nil, flag+"="+path,
					"--notification-allow-cidrs=127.0.0.0/8", "--external-source-allow-cidrs=127.0.0.0/8")
				g.Expect(err).NotTo(HaveOccurred())
				options.Fleet.Environment = client.Credentials{BaseURL: server.URL, Username: "1", Password: "token"}
				mgr, err := ctrl.NewManager(&rest.Config{Host: server.URL}, ctrl.Options{}) // not started, so it sends no requests
				g.Expect(err).NotTo(HaveOccurred())
				b, err := newBuilder(mgr, options, Dependencies{Clock: clock.RealClock{}})
				g.Expect(err).NotTo(HaveOccurred())
				send := newSender(t.Context(), b)

				g.Expect(send(server.URL)).NotTo(Succeed())
				g.Expect(isReached.Load()).To(BeFalse())
				g.Expect(os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600)).To(Succeed())
				err = send(server.URL)
				g.Expect(isReached.Load()).To(BeTrue(), "the request failed: %v", err)
			})
		}
	}
}
