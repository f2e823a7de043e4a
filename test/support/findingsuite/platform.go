// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findingsuite

import (
	"context"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
)

// ClusterPolicySpec shortens the functions that change a Platform.
type ClusterPolicySpec = candorv1alpha1.ClusterSignalPolicySpec

// Platform is a ClusterSignalPolicy that selects only the namespaces of one spec.
type Platform struct {
	*candorv1alpha1.ClusterSignalPolicy
	// Admin is the cluster resource namespace.
	Admin *Team
}

// NewPlatform creates a Platform, and deletes it after the spec.
func NewPlatform(ctx context.Context, providers []string, change ...func(*ClusterPolicySpec)) Platform {
	GinkgoHelper()
	teams++
	p := Platform{builder.ClusterPolicy(fmt.Sprint("platform-", teams), providers, change...), &Team{Name: Options.ClusterResourceNamespace}}
	p.Spec.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"exceptions": p.Name}}
	DeferCleanup(func(ctx SpecContext) {
		for _, reportType := range provider.ReportTypes().ChildrenOf(providers) {
			Cluster.DeleteAll(ctx, "", reportType.Kind)
		}
		Settle(ctx)
		Cluster.DeleteAll(ctx, p.Admin.Name, candorv1alpha1.GroupVersion.WithKind("Finding"))
	})
	CreateClusterScoped(ctx, p.ClusterSignalPolicy)
	return p
}

// AddTeam creates a namespace that p selects. It has no SignalPolicy.
func (p Platform) AddTeam(ctx context.Context) *Team {
	GinkgoHelper()
	teams++
	t := UseTeam(ctx, fmt.Sprint("team-", teams))
	t.SetTier(ctx, p.Name)
	return t
}

// Update patches the policy's spec.
func (p Platform) Update(ctx context.Context, change func(*ClusterPolicySpec)) {
	GinkgoHelper()
	before := p.DeepCopy()
	change(&p.Spec)
	Expect(Cluster.Client.Patch(ctx, p.ClusterSignalPolicy, client.MergeFrom(before))).To(Succeed())
}

// WaitForStatus advances the clock until p's status satisfies the matcher.
func (p Platform) WaitForStatus(ctx context.Context, matcher OmegaMatcher) {
	GinkgoHelper()
	Eventually(func() candorv1alpha1.ClusterSignalPolicyStatus {
		Clock.Step(30 * time.Second)
		var current candorv1alpha1.ClusterSignalPolicy
		Expect(Cluster.Client.Get(ctx, client.ObjectKey{Name: p.Name}, &current)).To(Succeed())
		return current.Status
	}).WithPolling(200 * time.Millisecond).Should(matcher)
}

// HaveCondition matches a status that has the condition.
func HaveCondition(conditionType, reason string) OmegaMatcher {
	return HaveField("Conditions", ContainElement(And(HaveField("Type", conditionType), HaveField("Reason", reason))))
}

// NewSink returns a sink whose URL and signing key are in a Secret in t's namespace. The Secret and the URL are named after path.
func (t *Team) NewSink(ctx context.Context, sinkType candorv1alpha1.SinkType, path string) candorv1alpha1.Sink {
	GinkgoHelper()
	object, url := metav1.ObjectMeta{Namespace: t.Name, Name: path}, Sinks.URL(sinkserver.Format(strings.ToLower(string(sinkType))), path)
	t.Apply(ctx, &corev1.Secret{ObjectMeta: object, StringData: map[string]string{"url": url, "secret": SinkSigningKey}},
		&rbacv1.Role{ObjectMeta: object, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: []string{path}, Verbs: []string{"get"}},
		}},
		&rbacv1.RoleBinding{
			ObjectMeta: object, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: path},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: "candor-system", Name: "candor-controller-manager"}},
		})
	ref := &candorv1alpha1.SecretKeyReference{Name: path}
	return candorv1alpha1.Sink{
		Name: "security-channel", Type: sinkType, URLSecretRef: ref, SigningKeySecretRef: ref,
		Events: []candorv1alpha1.EventType{candorv1alpha1.EventCreated, candorv1alpha1.EventNewEntries},
	}
}
