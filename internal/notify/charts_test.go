// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAReleaseIsAnnouncedOnceForEachVersion(t *testing.T) {
	g, now := NewWithT(t), time.Unix(1_800_000_000, 0)
	target := newUpdateTarget(candorv1alpha1.SinkWebhook, now)
	updates := []candorv1alpha1.ImageUpdate{newProposal("worker", now), newProposal("front", now)}
	for i := range updates {
		updates[i].Spec.Containers = []candorv1alpha1.AffectedContainer{{Name: updates[i].Name}}
		updates[i].Status.Proposal.Chart = &candorv1alpha1.ChartUpdate{Name: "store", Release: "a", Version: "1.0.1"}
	}
	pending := func() []Message {
		messages := updateMessages(target, updates, now.Add(time.Minute))
		return messages
	}
	g.Expect(pending()).To(HaveExactElements(HaveField("Updates", HaveExactElements(And(HaveField("Name", "front"), HaveField("Containers", HaveLen(2)))))))
	updates[1].Status.NotifiedDigests = map[string]string{StateKey(target.Policy, target.Sink.Name): ProposalKey(updates[1].Status.Proposal)}
	g.Expect(pending()).To(BeEmpty())
	updates[1].Status.Proposal = nil
	g.Expect(pending()).To(BeEmpty(), "one image is upgraded before the other")
	updates[0].Status.Proposal.Chart.Version = "1.0.2"
	g.Expect(pending()).To(HaveLen(1), "another version with the same image")
}
