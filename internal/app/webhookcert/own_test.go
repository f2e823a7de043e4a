// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package webhookcert

import (
	"context"
	"crypto/x509"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/slow"
)

const dnsName = "candor-webhook-service.candor-system.svc"

// fakeCluster simulates a cluster that contains the Secret and the ValidatingWebhookConfiguration from config/default.
type fakeCluster struct {
	client.WithWatch
	clock         *clocktesting.FakePassiveClock
	reads, writes atomic.Int32
	// errors maps a verb and kind, such as "update Secret", to the error that matching requests return.
	errors map[string]error
	// forbidsWatches can change while a replica runs.
	forbidsWatches atomic.Bool
}

func newFakeCluster() *fakeCluster {
	cluster := &fakeCluster{clock: clocktesting.NewFakePassiveClock(start), errors: map[string]error{}}
	cluster.WithWatch = fake.NewClientBuilder().WithObjects(
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "candor-system", Name: "own"}},
		&admissionregistrationv1.ValidatingWebhookConfiguration{
			ObjectMeta: metav1.ObjectMeta{Name: "candor"},
			Webhooks:   []admissionregistrationv1.ValidatingWebhook{{Name: "a.candor.dev"}, {Name: "b.candor.dev"}},
		},
	).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
			cluster.reads.Add(1)
			if err := cluster.errors["get "+kindName(o)]; err != nil {
				return err
			}
			return c.Get(ctx, key, o, options...)
		},
		Watch: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
			if cluster.forbidsWatches.Load() {
				return nil, apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("access denied"))
			}
			return c.Watch(ctx, list, options...)
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.UpdateOption) error {
			cluster.writes.Add(1)
			if err := cluster.errors["update "+kindName(o)]; err != nil {
				return err
			}
			return c.Update(ctx, o, options...)
		},
	}).Build()
	return cluster
}

func kindName(o client.Object) string {
	if _, ok := o.(*corev1.Secret); ok {
		return "Secret"
	}
	return "ValidatingWebhookConfiguration"
}

func (cluster *fakeCluster) newReplica() *Own {
	c, _, _ := newCertificate()
	c.Clock = cluster.clock
	return &Own{
		Client: cluster, Secret: client.ObjectKey{Namespace: "candor-system", Name: "own"}, Service: "candor-webhook-service", Configuration: "candor",
		Clock: cluster.clock, Certificate: c,
	}
}

// verifyCertificate verifies o's certificate against each webhook's CA bundle and returns the certificate.
func (cluster *fakeCluster) verifyCertificate(t *testing.T, o *Own) *x509.Certificate {
	t.Helper()
	g := NewWithT(t)
	current, err := o.Certificate.Get(nil)
	g.Expect(err).NotTo(HaveOccurred())
	for _, webhook := range cluster.configuration(t).Webhooks {
		pool := x509.NewCertPool()
		g.Expect(pool.AppendCertsFromPEM(webhook.ClientConfig.CABundle)).To(BeTrue(), webhook.Name)
		_, err = current.Leaf.Verify(x509.VerifyOptions{DNSName: dnsName, Roots: pool, CurrentTime: cluster.clock.Now()})
		g.Expect(err).NotTo(HaveOccurred(), webhook.Name)
	}
	return current.Leaf
}

func (cluster *fakeCluster) configuration(t *testing.T) *admissionregistrationv1.ValidatingWebhookConfiguration {
	t.Helper()
	var c admissionregistrationv1.ValidatingWebhookConfiguration
	NewWithT(t).Expect(cluster.Get(t.Context(), client.ObjectKey{Name: "candor"}, &c)).To(Succeed())
	return &c
}

func TestCertificateIsCreatedOnce(t *testing.T) {
	g, cluster := NewWithT(t), newFakeCluster()
	first := cluster.newReplica()
	g.Expect(first.reconcile(t.Context())).To(Succeed())
	certificate := cluster.verifyCertificate(t, first)
	g.Expect(certificate.NotAfter).To(Equal(start.Add(certificateLifetime)))
	g.Expect(cluster.writes.Load()).To(BeEquivalentTo(2))

	g.Expect(first.reconcile(t.Context())).To(Succeed())
	second := cluster.newReplica()
	g.Expect(second.reconcile(t.Context())).To(Succeed())
	g.Expect(cluster.verifyCertificate(t, second)).To(Equal(certificate))
	g.Expect(cluster.writes.Load()).To(BeEquivalentTo(2))
}

func TestCertificateIsRenewedWithTheSameCA(t *testing.T) {
	g, cluster := NewWithT(t), newFakeCluster()
	one, two := cluster.newReplica(), cluster.newReplica()
	g.Expect(one.reconcile(t.Context())).To(Succeed())
	g.Expect(two.reconcile(t.Context())).To(Succeed())
	bundle := cluster.configuration(t).Webhooks[0].ClientConfig.CABundle

	cluster.clock.SetTime(start.Add(certificateLifetime - renewBefore - time.Minute))
	g.Expect(one.reconcile(t.Context())).To(Succeed())
	g.Expect(cluster.writes.Load()).To(BeEquivalentTo(2), "the certificate is not due for renewal yet")

	cluster.clock.SetTime(start.Add(certificateLifetime - renewBefore + time.Minute))
	g.Expect(one.reconcile(t.Context())).To(Succeed())
	g.Expect(cluster.verifyCertificate(t, one).NotAfter).To(Equal(cluster.clock.Now().Add(certificateLifetime)))
	g.Expect(cluster.configuration(t).Webhooks[0].ClientConfig.CABundle).To(Equal(bundle))
	g.Expect(cluster.verifyCertificate(t, two).NotAfter).To(Equal(start.Add(certificateLifetime)), "the previous certificate is still trusted")
}

func TestCAIsReplacedBeforeItExpires(t *testing.T) {
	g, cluster := NewWithT(t), newFakeCluster()
	o := cluster.newReplica()
	g.Expect(o.reconcile(t.Context())).To(Succeed())
	bundle := cluster.configuration(t).Webhooks[0].ClientConfig.CABundle
	cluster.clock.SetTime(start.Add(caLifetime - renewBefore + time.Minute))
	g.Expect(o.reconcile(t.Context())).To(Succeed())
	g.Expect(cluster.configuration(t).Webhooks[0].ClientConfig.CABundle).NotTo(Equal(bundle))
	cluster.verifyCertificate(t, o)
}

func TestNotYetValidCertificateIsReplaced(t *testing.T) {
	g, cluster := NewWithT(t), newFakeCluster()
	cluster.clock.SetTime(start.Add(30 * 24 * time.Hour))
	o := cluster.newReplica()
	g.Expect(o.reconcile(t.Context())).To(Succeed())
	cluster.clock.SetTime(start)
	g.Expect(o.reconcile(t.Context())).To(Succeed())
	cluster.verifyCertificate(t, o)
	g.Expect(o.reconcile(t.Context())).To(Succeed())
	g.Expect(cluster.writes.Load()).To(BeEquivalentTo(4))
}

func TestInvalidCertificatesAreReplaced(t *testing.T) {
	slow.Scenario(t)
	for name, change := range map[string]func(*corev1.Secret, *admissionregistrationv1.ValidatingWebhookConfiguration){
		"the CA bundle is removed": func(_ *corev1.Secret, c *admissionregistrationv1.ValidatingWebhookConfiguration) {
			c.Webhooks[1].ClientConfig.CABundle = nil
		},
		"the Secret is empty": func(s *corev1.Secret, _ *admissionregistrationv1.ValidatingWebhookConfiguration) { s.Data = nil },
		"the certificate is corrupt": func(s *corev1.Secret, _ *admissionregistrationv1.ValidatingWebhookConfiguration) {
			s.Data[certFile] = []byte("x")
		},
		"the CA key does not match": func(s *corev1.Secret, _ *admissionregistrationv1.ValidatingWebhookConfiguration) {
			s.Data[caKeyFile] = s.Data[keyFile]
			s.Data[keyFile] = nil
		},
		"the CA is corrupt": func(s *corev1.Secret, _ *admissionregistrationv1.ValidatingWebhookConfiguration) {
			s.Data[caFile] = []byte("x")
		},
		"the certificate key does not match": func(s *corev1.Secret, _ *admissionregistrationv1.ValidatingWebhookConfiguration) {
			s.Data[keyFile] = s.Data[caKeyFile]
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, cluster := NewWithT(t), newFakeCluster()
			o := cluster.newReplica()
			g.Expect(o.reconcile(t.Context())).To(Succeed())
			var secret corev1.Secret
			g.Expect(cluster.Get(t.Context(), o.Secret, &secret)).To(Succeed())
			configuration := cluster.configuration(t)
			change(&secret, configuration)
			g.Expect(cluster.Update(t.Context(), &secret)).To(Succeed())
			g.Expect(cluster.Update(t.Context(), configuration)).To(Succeed())
			g.Expect(o.reconcile(t.Context())).To(Succeed())
			cluster.verifyCertificate(t, o)
		})
	}
}

func TestErrorsContainARemedy(t *testing.T) {
	slow.Scenario(t)
	secrets, configurations := schema.GroupResource{Resource: "secrets"}, schema.GroupResource{Resource: "validatingwebhookconfigurations"}
	for name, test := range map[string]struct {
		verb string
		err  error
	}{
		"missing Secret":                                                  {"get Secret", apierrors.NewNotFound(secrets, "own")},
		"missing permission to read the Secret":                           {"get Secret", apierrors.NewForbidden(secrets, "own", errors.New("access denied"))},
		"missing permission to update the Secret":                         {"update Secret", apierrors.NewForbidden(secrets, "own", errors.New("access denied"))},
		"missing ValidatingWebhookConfiguration":                          {"get ValidatingWebhookConfiguration", apierrors.NewNotFound(configurations, "candor")},
		"missing permission to update the ValidatingWebhookConfiguration": {"update ValidatingWebhookConfiguration", apierrors.NewForbidden(configurations, "candor", errors.New("access denied"))},
		"unavailable API server":                                          {"get Secret", apierrors.NewServiceUnavailable("stopping")},
	} {
		t.Run(name, func(t *testing.T) {
			g, cluster := NewWithT(t), newFakeCluster()
			o := cluster.newReplica()
			cluster.errors[test.verb] = test.err
			err := o.reconcile(t.Context())
			g.Expect(err).To(MatchError(And(ContainSubstring(test.err.Error()), golden.Message(t))))
			o.Certificate.setError(err)
			g.Expect(o.Certificate.Check(nil)).To(MatchError(err.Error()), "there is no certificate")

			delete(cluster.errors, test.verb)
			g.Expect(o.reconcile(t.Context())).To(Succeed())
			cluster.verifyCertificate(t, o)
		})
	}
}

func TestConcurrentReplicasUseTheSameCertificate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, cluster := NewWithT(t), newFakeCluster()
		ctx, cancel := context.WithCancel(t.Context())
		replicas, done := []*Own{cluster.newReplica(), cluster.newReplica()}, make(chan error, 2)
		recorded := &recorder{}
		for _, o := range replicas {
			o.Certificate.OnChange = recorded.record
			go func() { done <- o.Start(ctx) }()
		}

		time.Sleep(checkInterval) // the replica that lost a conflict checks again
		synctest.Wait()

		for _, o := range replicas {
			g.Expect(o.Certificate.Check(nil)).To(Succeed())
		}
		g.Expect(cluster.verifyCertificate(t, replicas[0])).To(Equal(cluster.verifyCertificate(t, replicas[1])))
		g.Expect(recorded.snapshot()).To(HaveEach(""), "conflicts are not reported")

		cancel()
		for range replicas {
			g.Eventually(done).Should(Receive(Succeed()))
		}
	})
}

func TestTheCertificateIsCheckedOnlyAfterAChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, cluster := NewWithT(t), newFakeCluster()
		o := cluster.newReplica()
		go func() { _ = o.Start(t.Context()) }()
		pass := func(d time.Duration) {
			time.Sleep(d)
			synctest.Wait()
		}
		removeBundle := func() {
			configuration := cluster.configuration(t)
			configuration.Webhooks[0].ClientConfig.CABundle = nil
			g.Expect(cluster.Update(t.Context(), configuration)).To(Succeed())
		}

		pass(checkInterval)
		reads := cluster.reads.Load()
		pass(maxWatchTime / 2)
		g.Expect(cluster.reads.Load()).To(Equal(reads))

		removeBundle()
		pass(0)
		cluster.verifyCertificate(t, o)

		pass(checkInterval)
		cluster.clock.SetTime(start.Add(certificateLifetime - renewBefore + time.Minute))
		pass(maxWatchTime)
		g.Expect(cluster.verifyCertificate(t, o).NotAfter).To(Equal(cluster.clock.Now().Add(certificateLifetime)))

		// An installation can have the permissions of an earlier version.
		cluster.forbidsWatches.Store(true)
		pass(maxWatchTime)
		removeBundle()
		pass(checkInterval)
		cluster.verifyCertificate(t, o)
	})
}
