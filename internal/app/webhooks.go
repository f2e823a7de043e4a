// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/candor-dev/candor/internal/app/webhookcert"
)

const (
	// olmCertDir is the directory where OLM mounts the webhook certificate.
	olmCertDir = "/tmp/k8s-webhook-server/serving-certs"

	reasonWebhooksNotServed = "WebhooksNotServed"
	reasonWebhooksServed    = "WebhooksServed"
)

// certificateSource describes where the webhook certificate comes from. The manager either reads the certificate from a directory, or
// issues the certificate itself and stores it in a Secret. If both fields are empty, the webhooks are disabled.
type certificateSource struct {
	directory string
	secret    client.ObjectKey
	reason    string
}

func (o *Options) webhookCertificate() (certificateSource, error) {
	switch {
	case o.WebhookCertPath != "" && o.WebhookCertSecret != "":
		return certificateSource{}, fmt.Errorf("--webhook-cert-secret=%s: cannot be combined with --webhook-cert-path", o.WebhookCertSecret)
	case o.WebhookCertPath != "":
		if info, err := os.Stat(o.WebhookCertPath); err != nil || !info.IsDir() {
			return certificateSource{}, fmt.Errorf("--webhook-cert-path=%s: must be a directory containing tls.crt and tls.key", o.WebhookCertPath)
		}
		return certificateSource{directory: o.WebhookCertPath, reason: "--webhook-cert-path is set"}, nil
	case o.WebhookCertSecret != "":
		namespace := o.podNamespace()
		if namespace == "" {
			return certificateSource{}, fmt.Errorf("--webhook-cert-secret=%s: outside a cluster, set --pod-namespace to the namespace of the Secret", o.WebhookCertSecret)
		}
		return certificateSource{secret: client.ObjectKey{Namespace: namespace, Name: o.WebhookCertSecret}, reason: "--webhook-cert-secret is set"}, nil
	}
	if _, err := os.Stat(filepath.Join(o.olmCertDir, "tls.crt")); !errors.Is(err, fs.ErrNotExist) {
		return certificateSource{directory: o.olmCertDir, reason: "the OLM directory contains a certificate"}, nil
	}
	return certificateSource{
		reason: "neither --webhook-cert-path nor --webhook-cert-secret is set, and the OLM directory " + o.olmCertDir + " contains no certificate",
	}, nil
}

// isEmpty reports whether no certificate is configured, in which case the webhooks are disabled.
func (s certificateSource) isEmpty() bool { return s.directory == "" && s.secret.Name == "" }

func (s certificateSource) String() string {
	if s.directory != "" {
		return "directory " + s.directory
	}
	return "Secret " + s.secret.String()
}

// newCertificate returns an empty Certificate for the webhooks. Even tests must use the real clock here, because the API server validates
// the certificate against the real time.
func newCertificate() *webhookcert.Certificate {
	return &webhookcert.Certificate{Clock: clock.RealClock{}}
}

// addCertificate adds a runnable that keeps c up to date, and a readiness check for the webhooks.
func (b *builder) addCertificate(c *webhookcert.Certificate, source certificateSource) error {
	log := b.mgr.GetLogger().WithName("setup")
	if b.webhooks = !source.isEmpty(); !b.webhooks {
		log.Info("Admission webhooks disabled", "cause", source.reason)
		if b.options.isEnabled("pipeline") || b.options.isEnabled("collector") {
			log.Info("Without the admission webhooks, Candor checks no permissions of the authors of Fleet Management resources, "+
				"and enforces only TenantPolicies with spec.namespaceSelector", "remedy", "set --webhook-cert-secret or --webhook-cert-path")
		}
		return nil
	}
	log.Info("Admission webhooks enabled", "certificate", source.String(), "cause", source.reason)
	c.OnChange = b.newCertificateChangeHandler()
	runnable, err := b.newCertificateRunnable(c, source)
	if err != nil {
		return err
	}
	if err := b.mgr.Add(runnable); err != nil {
		return fmt.Errorf("adding the webhook certificate: %w", err)
	}
	server := b.mgr.GetWebhookServer().StartedChecker()
	err = b.mgr.AddReadyzCheck("webhooks", func(r *http.Request) error {
		if err := c.Check(r); err != nil {
			return err
		}
		return server(r)
	})
	if err != nil {
		return fmt.Errorf("adding /readyz/webhooks: %w", err)
	}
	return nil
}

func (b *builder) newCertificateRunnable(c *webhookcert.Certificate, source certificateSource) (manager.Runnable, error) {
	if source.directory != "" {
		return &webhookcert.Directory{Path: source.directory, CertFile: b.options.WebhookCertName, KeyFile: b.options.WebhookCertKey, Certificate: c}, nil
	}
	uncached, err := b.newUncachedClient()
	return &webhookcert.Own{
		Client: uncached, Secret: source.secret, Service: b.options.WebhookService, Configuration: b.options.WebhookConfiguration,
		Clock: c.Clock, Certificate: c,
	}, err
}

// newCertificateChangeHandler returns a Certificate.OnChange callback that logs each change. The callback also records an event on the pod
// when an error occurs or clears.
func (b *builder) newCertificateChangeHandler() func(error) {
	log, failed := b.mgr.GetLogger().WithName("webhooks"), false
	return func(problem error) {
		switch {
		case problem != nil:
			log.Error(problem, "Failed to load or renew the admission webhook certificate, retrying")
			b.recordPodEvent(corev1.EventTypeWarning, reasonWebhooksNotServed, problem.Error())
		case failed:
			log.Info("The admission webhook certificate is valid")
			b.recordPodEvent(corev1.EventTypeNormal, reasonWebhooksServed, "The admission webhook certificate is valid.")
		default:
			log.Info("Loaded the admission webhook certificate")
		}
		failed = problem != nil
	}
}
