// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/support/bodies"
)

func TestATeamsMessageNamesOnlyItsOwnNamespaces(t *testing.T) {
	long := strings.Repeat("n", 60)
	for _, c := range []struct {
		sink       candorv1alpha1.Sink
		namespaces []string
		want       string
	}{
		{candorv1alpha1.Sink{}, []string{"shop"}, "-A"},
		{candorv1alpha1.Sink{Owners: []string{"blue"}, Unowned: true}, []string{"shop"}, "-A"},
		{candorv1alpha1.Sink{Owners: []string{"blue"}}, []string{"shop", "cart", "shop"}, "-n cart,shop"},
		{candorv1alpha1.Sink{Owners: []string{"blue"}}, nil, "-n team-a"},
		{candorv1alpha1.Sink{Owners: []string{"blue"}}, []string{long + "1", long + "2", long + "3", long + "4"}, "-n NAMESPACE"},
	} {
		list := []*candorv1alpha1.Finding{
			newFinding("foreign", "HIGH", ownedBy("red")), newFinding("moved", "HIGH", ownedBy("blue"), withOutcome(candorv1alpha1.OutcomeWorkloadGone)),
		}
		for _, namespace := range c.namespaces {
			list = append(list, newFinding("web", "HIGH", ownedBy("blue"), func(f *candorv1alpha1.Finding) { f.Namespace = namespace }))
		}
		c.sink.Type = candorv1alpha1.SinkSlack
		messages := []Message{{Message: sinkformat.Message{
			Kind: sinkformat.KindSummary, Sink: c.sink, Summary: &sinkformat.Summary{}, Overview: &sinkformat.Overview{},
		}}}

		Target{Sink: c.sink}.setOwnerNamespaces(messages, list)
		NewWithT(t).Expect(bodies.ChatText(messages[0].Message)).To(MatchRegexp("kubectl candor top " + c.want + "[^,]"))
	}
}
