// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findingsuite

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
)

// The credentials that the sinks require.
const (
	SinkToken      = "token-in-the-url-of-the-sink"
	SinkSigningKey = "signing-key-of-the-sink"
)

// Sinks is the server that receives the notifications for all specs. Each sink's URL path includes the spec's namespace.
var Sinks *sinkserver.Server

// startSinks starts the server and allows the manager to send notifications to it.
func startSinks(o *app.NotifyOptions) {
	GinkgoHelper()
	Sinks = sinkserver.Start(sinkserver.Options{Token: SinkToken, SigningKey: SinkSigningKey})
	DeferCleanup(Sinks.Close)
	o.ClusterName, o.GroupingDelay, o.AllowCIDRs, o.CABundle = "prod-eu", time.Second, "127.0.0.0/8", filepath.Join(GinkgoT().TempDir(), "ca.pem")
	Expect(os.WriteFile(o.CABundle, Sinks.CA(), 0o600)).To(Succeed())
}

// AddSinks adds one sink of each given type to the default SignalPolicy. It creates a Secret named after each sink but does not grant
// Candor access to the Secrets.
func (t *Team) AddSinks(ctx context.Context, types ...candorv1alpha1.SinkType) {
	GinkgoHelper()
	policy := builder.Policy(t.Name, "default", []string{"trivy"}, WithoutExplanations)
	for _, sinkType := range types {
		name := strings.ToLower(string(sinkType)) + "-sink"
		t.Apply(ctx, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: name},
			StringData: map[string]string{"url": Sinks.URL(sinkserver.Format(strings.ToLower(string(sinkType))), t.Name), "secret": SinkSigningKey},
		})
		ref := &candorv1alpha1.SecretKeyReference{Name: name}
		policy.Spec.Sinks = append(policy.Spec.Sinks, candorv1alpha1.Sink{Name: name, Type: sinkType, URLSecretRef: ref, SigningKeySecretRef: ref})
	}
	t.Apply(ctx, policy)
}

// Notifications returns a function that lists the requests received by t's sinks. Only requests in the given format are included.
func (t *Team) Notifications(format sinkserver.Format) func() []*sinkserver.Request {
	return func() []*sinkserver.Request {
		var all []*sinkserver.Request
		for _, r := range Sinks.Requests(format) {
			if strings.HasSuffix(r.Path, "/"+t.Name) {
				Expect(r.Problems).To(BeEmpty(), string(r.Body))
				all = append(all, r)
			}
		}
		return all
	}
}

// NotificationKinds is like notifications, but lists the kind of each event. For a message without events, it lists the kind of the
// message.
func (t *Team) NotificationKinds(format sinkserver.Format) func() []string {
	return func() []string {
		var kinds []string
		for _, r := range t.Notifications(format)() {
			if len(r.Events) == 0 {
				kinds = append(kinds, r.Kind)
			}
			for _, e := range r.Events {
				kinds = append(kinds, e.Kind)
			}
		}
		return kinds
	}
}

// WaitForSinks advances the clock until the default SignalPolicy's Notifying condition has the given status and reason.
func (t *Team) WaitForSinks(ctx context.Context, want string) *candorv1alpha1.SignalPolicy {
	GinkgoHelper()
	policy := builder.Policy(t.Name, "default", nil)
	Eventually(func() string {
		Clock.Step(30 * time.Second)
		return Condition(ctx, policy, candorv1alpha1.ConditionNotifying)()
	}).WithPolling(500 * time.Millisecond).Should(Equal(want))
	return policy
}

// WaitForSummaries advances the clock until each sink of the default SignalPolicy has its summary. A chat sink is ready before that, as
// soon as it has accepted the greeting.
func (t *Team) WaitForSummaries(ctx context.Context) {
	GinkgoHelper()
	Eventually(func() []candorv1alpha1.SinkStatus { return t.WaitForSinks(ctx, "True/Delivering").Status.Sinks }).
		WithPolling(500 * time.Millisecond).Should(HaveEach(HaveField("SummaryTime", Not(BeZero()))))
}
