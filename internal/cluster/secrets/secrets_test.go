// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package secrets

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/test/support/golden"
)

// fakeSecrets is a client that returns the same Secret for every name. Like the real client, it logs the response.
type fakeSecrets struct {
	client.Reader
	data  map[string][]byte
	err   error
	reads int
}

func (f *fakeSecrets) Get(ctx context.Context, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	f.reads++
	o.(*corev1.Secret).Data = f.data
	klog.FromContext(ctx).V(8).Info("Response Body", "body", o)
	return f.err
}

var slackSecret = types.NamespacedName{Namespace: "team-a", Name: "slack"}

func TestSecretIsCachedForTwentySeconds(t *testing.T) {
	g := NewWithT(t)
	api, clock := &fakeSecrets{data: map[string][]byte{"url": []byte("a")}}, clocktesting.NewFakeClock(time.Unix(0, 0))
	secrets := NewSecrets(api, clock)
	read := func() string {
		values, err := secrets.Get(t.Context(), slackSecret, "url")
		g.Expect(err).NotTo(HaveOccurred())
		return string(values["url"])
	}
	g.Expect(read()).To(Equal("a"))
	api.data = map[string][]byte{"url": []byte("b")}
	clock.Step(19 * time.Second)
	g.Expect(read()).To(Equal("a"))
	clock.Step(2 * time.Second)
	g.Expect(read()).To(Equal("b"))
	api.data = map[string][]byte{"url": []byte("c"), "ca.crt": make([]byte, 1<<20)}
	clock.Step(time.Minute)
	g.Expect(read()).To(Equal("c"))
	g.Expect(read()).To(Equal("c"))
	g.Expect(api.reads).To(Equal(3), "the size of other values does not matter")
}

func TestMissingSecretIsNotReadOnEveryRequest(t *testing.T) {
	g := NewWithT(t)
	api, clock := &fakeSecrets{err: apierrors.NewNotFound(corev1.Resource("secrets"), "slack")}, clocktesting.NewFakeClock(time.Unix(0, 0))
	secrets := NewSecrets(api, clock)
	for range 10 {
		_, err := secrets.Get(t.Context(), slackSecret, "url")
		g.Expect(err).To(BeAssignableToTypeOf(&SecretError{}))
		g.Expect(err).To(MatchError(ContainSubstring("not exist")))
	}
	g.Expect(api.reads).To(Equal(1))
	api.data, api.err = map[string][]byte{"url": []byte("a")}, nil
	clock.Step(secretErrorTTL + time.Second)
	g.Expect(secrets.Get(t.Context(), slackSecret, "url")).To(HaveKeyWithValue("url", []byte("a")))
}

func TestErrorsDescribeHowToFixASecret(t *testing.T) {
	secrets := corev1.Resource("secrets")
	for name, test := range map[string]struct {
		api       fakeSecrets
		isFixable bool
	}{
		"missing":     {fakeSecrets{err: apierrors.NewNotFound(secrets, "slack")}, true},
		"wrong key":   {fakeSecrets{data: map[string][]byte{"URL": []byte("https://secret.example")}}, true},
		"empty value": {fakeSecrets{data: map[string][]byte{"url": {}}}, true},
		"forbidden": {
			fakeSecrets{err: apierrors.NewForbidden(secrets, "slack", errors.New(`User "system:serviceaccount:candor-system:candor-controller-manager" cannot get resource "secrets"`))},
			true,
		},
		"no response": {fakeSecrets{err: errors.New("connection refused")}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			_, err := NewSecrets(&test.api, clocktesting.NewFakeClock(time.Unix(0, 0))).Get(t.Context(), slackSecret, "url")
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(err.Error()).NotTo(ContainSubstring("secret.example"))
			var secretErr *SecretError
			g.Expect(errors.As(err, &secretErr)).To(Equal(test.isFixable))
		})
	}
}

func TestSecretsAreNotLogged(t *testing.T) {
	g := NewWithT(t)
	var logged strings.Builder
	log := funcr.New(func(_, args string) { logged.WriteString(args) }, funcr.Options{Verbosity: 10})
	_, err := NewSecrets(&fakeSecrets{data: map[string][]byte{"url": []byte("secret")}}, clocktesting.NewFakeClock(time.Unix(0, 0))).
		Get(klog.NewContext(t.Context(), log), slackSecret, "url")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(logged.String()).To(BeEmpty())
}
