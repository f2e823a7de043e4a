// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package webhookcert

import (
	"bytes"
	"context"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"time"

	"github.com/open-policy-agent/cert-controller/pkg/rotator"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	caName    = "candor-webhook-ca"
	caFile    = "ca.crt"
	caKeyFile = "ca.key"

	caLifetime          = 10 * 365 * 24 * time.Hour
	certificateLifetime = 365 * 24 * time.Hour
	// renewBefore is how long before expiry a certificate is renewed.
	renewBefore = 90 * 24 * time.Hour
	// maxClockSkew is how far the API server's clock may lag behind the manager's.
	maxClockSkew = time.Hour

	// The Secret and the ValidatingWebhookConfiguration are checked after each change, but at most once in checkInterval. The checks pick up
	// certificates renewed by another replica and restore the CA bundle if an upgrade removes it. After an error, they are repeated.
	checkInterval = 5 * time.Second
	// maxWatchTime is the time until a check without a change, which notices that a certificate is about to expire.
	maxWatchTime = time.Hour
)

var serverAuth = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}

// Own creates and renews a CA and a serving certificate. It stores both in a Secret shared by all replicas and writes the CA bundle to the
// ValidatingWebhookConfiguration. Any replica can renew the certificate, because the Secret's resourceVersion prevents replicas from
// overwriting each other's changes.
type Own struct {
	// Client must not use a cache, because the manager does not have permission to list Secrets.
	Client client.WithWatch
	// Secret identifies the Secret that stores the certificates. The Secret must already exist, but may be empty.
	Secret client.ObjectKey
	// Service is the name of the webhook Service, which is in the same namespace as the Secret.
	Service string
	// Configuration is the name of the ValidatingWebhookConfiguration.
	Configuration string
	Clock         clock.PassiveClock
	Certificate   *Certificate
}

// NeedLeaderElection implements manager.LeaderElectionRunnable. It returns false because every replica serves the webhooks.
func (*Own) NeedLeaderElection() bool { return false }

// Start implements manager.Runnable.
func (o *Own) Start(ctx context.Context) error {
	wait.NonSlidingUntilWithContext(ctx, o.checkAndWait, checkInterval)
	return nil
}

// checkAndWait returns when the next check is needed. If a watch cannot start, that is at once.
func (o *Own) checkAndWait(ctx context.Context) {
	watching, stop := context.WithTimeout(ctx, maxWatchTime)
	defer stop()

	// The watches start first, so that no change falls between the check and them.
	o.watch(watching, &corev1.SecretList{}, o.Secret, stop)
	o.watch(watching, &admissionregistrationv1.ValidatingWebhookConfigurationList{}, client.ObjectKey{Name: o.Configuration}, stop)

	switch err := o.reconcile(ctx); {
	case err == nil:
		<-watching.Done()
	case ctx.Err() != nil, apierrors.IsConflict(err):
		// The manager is stopping, or another replica has renewed the certificate.
	default:
		o.Certificate.setError(err)
	}
}

// watch calls changed once a resource has changed, or can no longer be watched. An informer would need the permission to list.
func (o *Own) watch(ctx context.Context, list client.ObjectList, key client.ObjectKey, changed func()) {
	w, err := o.Client.Watch(ctx, list, client.InNamespace(key.Namespace), client.MatchingFields{metav1.ObjectNameField: key.Name})
	if err != nil {
		changed()
		return
	}
	context.AfterFunc(ctx, w.Stop)

	go func() {
		defer changed()
		for event := range w.ResultChan() {
			if event.Type != watch.Added { // a watch starts with the existing resource
				return
			}
		}
	}()
}

// reconcile renews the certificate if necessary, updates the CA bundle, and loads the certificate. It writes to the Secret and the
// ValidatingWebhookConfiguration only if they are out of date.
func (o *Own) reconcile(ctx context.Context) error {
	var secret corev1.Secret
	if err := o.Client.Get(ctx, o.Secret, &secret); err != nil {
		return addRemedy(fmt.Errorf("reading Secret %s: %w", o.Secret, err))
	}
	if err := o.renew(ctx, &secret); err != nil {
		return err
	}
	certificate, err := tls.X509KeyPair(secret.Data[certFile], secret.Data[keyFile])
	if err != nil {
		return fmt.Errorf("loading the certificate from Secret %s: %w", o.Secret, err)
	}
	if err := o.updateCABundle(ctx, secret.Data[caFile]); err != nil {
		return err
	}
	o.Certificate.set(&certificate)
	return nil
}

// renew issues a new certificate if the one in the Secret is invalid or about to expire. If the CA is also invalid or about to expire,
// renew replaces the CA first.
func (o *Own) renew(ctx context.Context, secret *corev1.Secret) error {
	generator, now, data := o.newGenerator(), o.Clock.Now(), secret.Data
	if isValid(now, data[caFile], data[certFile], data[keyFile], generator.DNSName, generator.ExtKeyUsages) {
		return nil
	}
	ca, err := parseCA(data)
	if err != nil || !isValid(now, data[caFile], data[caFile], data[caKeyFile], caName, nil) {
		if ca, err = generator.CreateCACert(now.Add(-maxClockSkew), now.Add(caLifetime)); err != nil {
			return fmt.Errorf("creating the webhook CA: %w", err)
		}
	}
	cert, key, err := generator.CreateCertPEM(ca, now.Add(-maxClockSkew), now.Add(certificateLifetime))
	if err != nil {
		return fmt.Errorf("creating the webhook certificate: %w", err)
	}
	secret.Data = map[string][]byte{caFile: ca.CertPEM, caKeyFile: ca.KeyPEM, certFile: cert, keyFile: key}
	if err := o.Client.Update(ctx, secret); err != nil {
		return addRemedy(fmt.Errorf("updating Secret %s: %w", o.Secret, err))
	}
	return nil
}

// isValid reports whether a certificate is valid now and will remain valid for at least renewBefore.
func isValid(now time.Time, ca, cert, key []byte, name string, usages *[]x509.ExtKeyUsage) bool {
	validNow, _ := rotator.ValidCert(ca, cert, key, name, usages, now)
	validLater, _ := rotator.ValidCert(ca, cert, key, name, usages, now.Add(renewBefore))
	return validNow && validLater
}

func (o *Own) newGenerator() *rotator.CertRotator {
	return &rotator.CertRotator{
		CAName: caName, CAOrganization: "candor", DNSName: o.Service + "." + o.Secret.Namespace + ".svc", ExtKeyUsages: &serverAuth,
	}
}

func parseCA(data map[string][]byte) (*rotator.KeyPairArtifacts, error) {
	pair, err := tls.X509KeyPair(data[caFile], data[caKeyFile])
	if err != nil {
		return nil, err
	}
	key, ok := pair.PrivateKey.(*rsa.PrivateKey)
	if !ok {
		return nil, errors.New("the CA key is not an RSA key")
	}
	return &rotator.KeyPairArtifacts{Cert: pair.Leaf, Key: key, CertPEM: data[caFile], KeyPEM: data[caKeyFile]}, nil
}

// updateCABundle sets the CA bundle of every webhook in the ValidatingWebhookConfiguration to ca.
func (o *Own) updateCABundle(ctx context.Context, ca []byte) error {
	var configuration admissionregistrationv1.ValidatingWebhookConfiguration
	if err := o.Client.Get(ctx, client.ObjectKey{Name: o.Configuration}, &configuration); err != nil {
		return addRemedy(fmt.Errorf("reading ValidatingWebhookConfiguration %s: %w", o.Configuration, err))
	}
	changed := false
	for i := range configuration.Webhooks {
		clientConfig := &configuration.Webhooks[i].ClientConfig
		changed = changed || !bytes.Equal(clientConfig.CABundle, ca)
		clientConfig.CABundle = ca
	}
	if !changed {
		return nil
	}
	if err := o.Client.Update(ctx, &configuration); err != nil {
		return addRemedy(fmt.Errorf("updating ValidatingWebhookConfiguration %s: %w", o.Configuration, err))
	}
	return nil
}

// addRemedy adds a suggested fix to NotFound and Forbidden errors, which retrying cannot resolve.
func addRemedy(err error) error {
	switch {
	case apierrors.IsNotFound(err):
		return fmt.Errorf("%w: reapply Candor's manifests or Helm chart to create the resource", err)
	case apierrors.IsForbidden(err):
		return fmt.Errorf("%w: reapply Candor's manifests or Helm chart to grant the permission", err)
	default:
		return err
	}
}
