// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/golden"
)

func sinkStatus(name string, status metav1.ConditionStatus, reason, message string) candorv1alpha1.SinkStatus {
	return candorv1alpha1.SinkStatus{Name: name, Conditions: []metav1.Condition{
		{Type: candorv1alpha1.ConditionReady, Status: status, Reason: reason, Message: message},
	}}
}

func TestTheLeastHealthySinkDeterminesTheNotifyingCondition(t *testing.T) {
	ready := sinkStatus("a", metav1.ConditionTrue, candorv1alpha1.ReasonDelivering, "Delivered.")
	pending := sinkStatus("b", metav1.ConditionUnknown, candorv1alpha1.ReasonSummaryPending, "Waiting.")
	failing := sinkStatus("c", metav1.ConditionFalse, candorv1alpha1.ReasonDeliveryFailed, "No response.")
	misconfigured := sinkStatus("d", metav1.ConditionFalse, candorv1alpha1.ReasonSinkMisconfigured, "No URL.")
	for name, test := range map[string]struct {
		sinks []candorv1alpha1.SinkStatus
		want  string
	}{
		"all ready":         {[]candorv1alpha1.SinkStatus{ready, ready}, "True/Delivering"},
		"one pending":       {[]candorv1alpha1.SinkStatus{ready, pending}, "Unknown/SummaryPending"},
		"two failing":       {[]candorv1alpha1.SinkStatus{failing, pending, failing}, "False/DeliveryFailed"},
		"one misconfigured": {[]candorv1alpha1.SinkStatus{failing, misconfigured}, "False/SinkMisconfigured"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := NotifyingCondition(test.sinks)
			g.Expect(string(c.Status) + "/" + c.Reason).To(Equal(test.want))
			g.Expect(c.Message).To(golden.Message(t))
		})
	}
}

func TestRemovingASinkPrunesItsStatus(t *testing.T) {
	g := NewWithT(t)
	p := newTarget().Policy
	p.Spec.Sinks = append(p.Spec.Sinks, candorv1alpha1.Sink{Name: "slack"})
	SetSinkStatus(p, candorv1alpha1.SinkStatus{Name: "slack"})
	g.Expect(p.Status.Sinks).To(HaveExactElements(HaveField("Name", "hook"), HaveField("Name", "slack")))
	p.Spec.Sinks = p.Spec.Sinks[1:]
	SetSinkStatus(p, candorv1alpha1.SinkStatus{Name: "hook"})
	g.Expect(p.Status.Sinks).To(HaveExactElements(HaveField("Name", "slack")))
	g.Expect(StateKeys([]candorv1alpha1.SignalPolicy{*p})).To(Equal([]string{"default/slack"}))
}
