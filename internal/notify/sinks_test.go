// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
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
	f := &candorv1alpha1.Finding{}
	f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{"default/slack": "HIGH", "default/removed": "HIGH"}
	g.Expect(StateKeysToRemove([]candorv1alpha1.SignalPolicy{*p}, f, "other/chat")).To(Equal([]string{"default/removed"}))
}

func TestATeamsSinksLeaveRoomForTheStateOfAClusterSink(t *testing.T) {
	g, f := NewWithT(t), &candorv1alpha1.Finding{}
	policies := []candorv1alpha1.SignalPolicy{policy.FromCluster(builder.ClusterPolicy("platform", nil))}
	policies[0].Spec.Sinks = []candorv1alpha1.Sink{{Name: "first"}, {Name: "second"}}
	first, second := StateKey(&policies[0], "first"), StateKey(&policies[0], "second")
	f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{first: "HIGH"}
	for i := range maxNotifiedStates - 1 {
		p := builder.Policy("team-a", fmt.Sprint("policy-", i), nil)
		p.Spec.Sinks = []candorv1alpha1.Sink{{Name: "chat"}}
		policies, f.Status.NotifiedStates[StateKey(p, "chat")] = append(policies, *p), "HIGH"
	}
	g.Expect(StateKeysToRemove(policies, f, second)).To(ConsistOf("policy-0/chat"))
	g.Expect(StateKeysToRemove(policies, f, first)).To(BeEmpty(), "the key exists")
	g.Expect(StateKeysToRemove(policies, f, "another/chat")).To(BeEmpty(), "a team's sink displaces none")
	g.Expect(StateKeysToRemove(policies[:len(policies)-1], f, second)).To(ConsistOf("policy-254/chat"), "a policy was deleted")
}
