// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
)

func TestAFindingShowsWhatTheSinksOfAnUnreadPolicyHaveReceived(t *testing.T) {
	type states = map[string]candorv1alpha1.NotifiedState
	const earlier = "2026-03-01T12:00:00Z"

	var cluster candorv1alpha1.ClusterSignalPolicy
	cluster.Name, cluster.Spec.Sinks = "readable", []candorv1alpha1.Sink{{Name: "chat"}}
	read := policy.Set{Cluster: []candorv1alpha1.ClusterSignalPolicy{cluster}}.All()

	for name, test := range map[string]struct {
		states
		want Receipt
	}{
		"no record":                 {nil, NoReceipt},
		"the team's own sink":       {states{"default/chat": "CRITICAL/0"}, NoReceipt},
		"a policy that was read":    {states{StateKey(&read[0], "chat"): "CRITICAL/0"}, NoReceipt},
		"a Suppressed event":        {states{"a1": earlier + "/" + earlier}, NoReceipt},
		"a pending message":         {states{"a1": ""}, Unconfirmed},
		"a daily message":           {states{"a1": "CRITICAL/0;deferred=" + earlier}, Deferred},
		"a change for that message": {states{"a1": "CRITICAL/0;deferred=" + earlier + "/" + earlier}, ReceivedEarlier},
		"a lower severity":          {states{"a1": "HIGH/0"}, ReceivedEarlier},
		"one of two sinks":          {states{"a1": "", "b2": "CRITICAL/0"}, Received},
	} {
		var f candorv1alpha1.Finding
		f.Status.VerificationOutcome = candorv1alpha1.OutcomeStillPresent
		f.Status.Severity = "CRITICAL"
		f.Status.NotifiedStates = test.states

		NewWithT(t).Expect(FindClusterReceipt(&f, read)).To(Equal(test.want), name)
	}
}
