// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
)

// reconcileRetention runs the explanation-retention controller for all Explanations, in the form in which they are cached.
func (e *explanationTest) reconcileRetention() {
	e.Helper()
	for _, explanation := range e.explanations() {
		request := explanation.Spec.Request
		_, _ = cache.TransformExplanation(&explanation)
		explanation.Spec.Request = request
		_, err := (&RetentionReconciler{Client: e.Client, Clock: e.clock}).Reconcile(e.Context(), &explanation)
		e.Expect(err).NotTo(HaveOccurred())
	}
}

// backUp deletes f and all Explanations. The returned functions restore them as Velero does by default.
func (e *explanationTest) backUp(f *candorv1alpha1.Finding) (restoreFinding, restoreExplanations func()) {
	e.Helper()
	e.reconcileRetention()
	e.Expect(e.Client.Get(e.Context(), client.ObjectKeyFromObject(f), f)).To(Succeed())
	e.Expect(e.Client.Delete(e.Context(), f)).To(Succeed())
	explanations := e.explanations()
	e.Expect(e.Client.DeleteAllOf(e.Context(), &candorv1alpha1.Explanation{})).To(Succeed())
	restored := func(m metav1.ObjectMeta) metav1.ObjectMeta {
		return metav1.ObjectMeta{
			Namespace: m.Namespace, Name: m.Name, Annotations: m.Annotations, Labels: map[string]string{"velero.io/restore-name": "daily"},
			UID: m.UID + "-restored", CreationTimestamp: metav1.NewTime(e.clock.Now()),
		}
	}
	restoreFinding = func() {
		*f = candorv1alpha1.Finding{ObjectMeta: restored(f.ObjectMeta), Spec: f.Spec}
		e.Expect(e.Client.Create(e.Context(), f)).To(Succeed())
		f.Status.VerificationOutcome, f.Status.Severity = candorv1alpha1.OutcomeStillPresent, f.Spec.Severity
		e.syncExplanation(f)
	}
	return restoreFinding, func() {
		for _, saved := range explanations {
			err := e.Client.Create(e.Context(), &candorv1alpha1.Explanation{ObjectMeta: restored(saved.ObjectMeta), Spec: saved.Spec})
			e.Expect(client.IgnoreAlreadyExists(err)).To(Succeed())
		}
	}
}

func TestRestoreWithoutTheStatusSendsNoRequest(t *testing.T) {
	for name, test := range map[string]struct {
		sharing        candorv1alpha1.Sharing
		isFindingFirst bool
	}{
		"the Explanation comes first":   {candorv1alpha1.SharingCluster, false},
		"the Finding comes first":       {candorv1alpha1.SharingCluster, true},
		"the Explanation is not shared": {candorv1alpha1.SharingNone, false},
	} {
		t.Run(name, func(t *testing.T) {
			e := newExplanationTest(t)
			e.Expect(e.Client.Create(e.Context(), &candorv1alpha1.SignalPolicy{
				ObjectMeta: metav1.ObjectMeta{Namespace: "a", Name: "default"},
				Spec: candorv1alpha1.SignalPolicySpec{
					Providers: []string{"trivy"}, Explanations: &candorv1alpha1.ExplanationPolicy{Sharing: test.sharing},
				},
			})).To(Succeed())
			f := e.addFinding("a", "web", candorv1alpha1.SeverityHigh, "CVE-1")
			e.reconcile(0, 2)
			e.Expect(e.refreshExplainedReason(f)).To(Equal(candorv1alpha1.ReasonExplained))
			hypotheses := f.Status.Hypotheses

			second, first := e.backUp(f)
			if test.isFindingFirst {
				first, second = second, first
			}
			for _, step := range []func(){first, second, e.reconcileRetention} {
				step()
				e.reconcile(0, 2)
			}
			e.Expect(e.requestedIDs()).To(HaveLen(1))
			e.Expect(e.refreshExplainedReason(f)).To(Equal(candorv1alpha1.ReasonExplained))
			e.Expect(f.Status.Hypotheses).To(Equal(hypotheses))
		})
	}
}

func TestRestoreDoesNotResetTheBudget(t *testing.T) {
	e := newExplanationTest(t)
	e.setOperatingPolicy(func(s *candorv1alpha1.OperatingPolicySpec) {
		s.Budget = &candorv1alpha1.Budget{MaxCalls: new(int32(1))}
	})
	f := e.addFinding("a", "web", candorv1alpha1.SeverityHigh, "CVE-1")
	e.reconcile(0, 2)
	_, restoreExplanations := e.backUp(f)
	restoreExplanations()
	e.addFinding("a", "db", candorv1alpha1.SeverityHigh, "CVE-2")
	e.reconcile(0, 2)
	e.reconcileRetention()
	e.reconcile(0, 2)
	e.Expect(e.requestedIDs()).To(Equal([]string{"CVE-1"}))
}

func TestRestoredFindingIsExplainedAgainIfTheBackupLacksItsExplanation(t *testing.T) {
	e := newExplanationTest(t)
	f := e.addFinding("a", "web", candorv1alpha1.SeverityHigh, "CVE-1")
	restoreFinding, _ := e.backUp(f)
	restoreFinding()
	e.clock.Step(time.Hour)
	e.refreshExplainedReason(f)
	e.reconcile(0, 2)
	e.Expect(e.refreshExplainedReason(f)).To(Equal(candorv1alpha1.ReasonExplained))
}

func TestFindingsAreNotListedUnlessARequestCanBeSent(t *testing.T) {
	e := newExplanationTest(t)
	e.setOperatingPolicy(func(s *candorv1alpha1.OperatingPolicySpec) {
		s.Budget = &candorv1alpha1.Budget{MaxCalls: new(int32(2))}
	})
	lists := 0
	e.Client = interceptor.NewClient(e.Client.(client.WithWatch), interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isFindings := list.(*candorv1alpha1.FindingList); isFindings {
				lists++
			}
			return c.List(ctx, list, options...)
		},
	})
	e.addFinding("a", "web", candorv1alpha1.SeverityHigh, "CVE-1")
	e.reconcile(0, 5)
	e.Expect(lists).To(Equal(1), "nothing is pending")
	e.addFinding("a", "db", candorv1alpha1.SeverityHigh, "CVE-2")
	e.addFinding("a", "api", candorv1alpha1.SeverityHigh, "CVE-3")
	e.Expect(e.reconcile(0, 5)).To(Equal(24 * time.Hour))
	e.Expect(lists).To(Equal(2), "the cluster's budget is exhausted")
}
