// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestOperatingPolicyReadsOneFindingOfABacklog(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(candorv1alpha1.AddToScheme(scheme)).To(Succeed())
	p := &candorv1alpha1.OperatingPolicy{Spec: candorv1alpha1.OperatingPolicySpec{
		Model:  &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderOpenAI, Name: "small"},
		Budget: &candorv1alpha1.Budget{MaxCalls: new(int32(0))},
	}}
	models := &llmsettings.Models{
		APIKey: func(candorv1alpha1.ModelProvider) (string, error) { return "key", nil }, CheckURL: func(string) error { return nil },
	}
	signalPolicy := builder.Policy("team-a", "default", []string{"trivy"})
	_, sharing := policy.ExplanationSettings([]candorv1alpha1.SignalPolicy{*signalPolicy}, "trivy")
	objects := []client.Object{signalPolicy}
	for i := range 100 {
		name := fmt.Sprint("web", i)
		f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: name}}
		f.Spec.Source.Provider, f.Status.VerificationOutcome = "trivy", candorv1alpha1.OutcomeStillPresent
		f.Status.Explanation = &candorv1alpha1.FindingExplanation{Name: name, InputsHash: explanation.InputsHash(f, sharing, models.Get(p))}
		objects = append(objects, f, &candorv1alpha1.Explanation{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
	read, none := 0, func(client.Object) []string { return nil }
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).
		WithIndex(&candorv1alpha1.Finding{}, cache.IndexExplanation, func(o client.Object) []string { return []string{o.GetName()} }).
		WithIndex(&candorv1alpha1.Finding{}, cache.IndexExploited, none).WithIndex(&candorv1alpha1.Finding{}, cache.IndexUnmigrated, none).
		WithInterceptorFuncs(interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				err := c.List(ctx, list, options...)
				if findings, isFindings := list.(*candorv1alpha1.FindingList); isFindings {
					read += len(findings.Items)
				}
				return err
			},
		}).Build()
	r := OperatingPolicyReconciler{Client: c, Models: models, Exploits: &exploits.Store{}, Clock: clocktesting.NewFakeClock(time.Time{})}
	g.Expect(r.Sync(t.Context(), p)).Error().NotTo(HaveOccurred())
	g.Expect(meta.IsStatusConditionTrue(p.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted)).To(BeTrue())
	g.Expect(read).To(Equal(1))
}

func TestOperatingPolicyReportsThatNoPolicyEnablesExplanations(t *testing.T) {
	clusterPolicy := func(explanations *candorv1alpha1.ExplanationPolicy) client.Object {
		p := &candorv1alpha1.ClusterSignalPolicy{ObjectMeta: metav1.ObjectMeta{Name: "platform"}}
		p.Spec.Providers, p.Spec.Explanations = []string{"trivy"}, explanations
		return p
	}
	const disabled, enabled = "No policy enables", "will be explained"
	for name, test := range map[string]struct {
		policy  client.Object
		isAudit bool
		want    string
	}{
		"unset":               {clusterPolicy(nil), false, disabled},
		"unset in Audit mode": {clusterPolicy(nil), true, disabled},
		"disabled":            {clusterPolicy(&candorv1alpha1.ExplanationPolicy{Mode: candorv1alpha1.ExplanationModeDisabled}), false, disabled},
		"empty":               {clusterPolicy(&candorv1alpha1.ExplanationPolicy{}), false, enabled},
		"a SignalPolicy":      {builder.Policy("team-a", "default", []string{"trivy"}), false, enabled},
	} {
		t.Run(name, func(t *testing.T) {
			g, scheme := NewWithT(t), runtime.NewScheme()
			g.Expect(candorv1alpha1.AddToScheme(scheme)).To(Succeed())
			none := func(client.Object) []string { return nil }
			r := OperatingPolicyReconciler{
				Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(test.policy).
					WithIndex(&candorv1alpha1.Finding{}, cache.IndexExploited, none).
					WithIndex(&candorv1alpha1.Finding{}, cache.IndexUnmigrated, none).Build(),
				Models: &llmsettings.Models{
					APIKey: func(candorv1alpha1.ModelProvider) (string, error) { return "key", nil }, CheckURL: func(string) error { return nil },
				},
				Exploits: &exploits.Store{}, Clock: clocktesting.NewFakeClock(time.Time{}),
			}
			p := &candorv1alpha1.OperatingPolicy{}
			p.Spec.Model = &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderOpenAI, Name: "small"}
			if test.isAudit {
				p.Spec.Mode = candorv1alpha1.ModeAudit
			}
			g.Expect(r.Sync(t.Context(), p)).To(HaveField("Message", ContainSubstring(test.want)))
		})
	}
}
