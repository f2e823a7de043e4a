// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// InstallWebhooks installs the webhook configurations from manifestPath so that the API server calls a local webhook server. The webhook
// server must listen on the returned host and port. It must use the tls.crt and tls.key files in certDir. Until the webhook server is
// running, all calls to the webhooks fail. The name prefix from config/default is not applied.
func (c *Cluster) InstallWebhooks(ctx context.Context, manifestPath string) (certDir, host string, port int, err error) {
	if err := ctx.Err(); err != nil {
		return "", "", 0, err
	}
	options := &envtest.WebhookInstallOptions{Paths: []string{manifestPath}, MaxTime: timeout}
	c.webhooks = append(c.webhooks, options)
	if err := options.Install(c.Config); err != nil {
		return "", "", 0, fmt.Errorf("installing the webhooks from %s: %w", manifestPath, err)
	}
	if len(options.ValidatingWebhooks)+len(options.MutatingWebhooks) == 0 {
		return "", "", 0, fmt.Errorf("%s has no webhook configuration: run make manifests", manifestPath)
	}
	return options.LocalServingCertDir, options.LocalServingHost, options.LocalServingPort, nil
}
