// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suite

import (
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// WarningClient is a client that records warnings from the API server.
type WarningClient struct {
	client.Client
	mu       sync.Mutex
	warnings []string
}

// NewWarningClient returns a WarningClient with administrator permissions.
func (c *Cluster) NewWarningClient() *WarningClient {
	GinkgoHelper()
	w := &WarningClient{}
	config := rest.CopyConfig(c.Config)
	config.WarningHandler = w
	var err error
	w.Client, err = client.New(config, client.Options{Scheme: c.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	return w
}

// HandleWarningHeader implements rest.WarningHandler.
func (w *WarningClient) HandleWarningHeader(_ int, _, text string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.warnings = append(w.warnings, text)
}

// NewWarnings returns the warnings received since the last call.
func (w *WarningClient) NewWarnings() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	warnings := w.warnings
	w.warnings = nil
	return warnings
}
