// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// maxUpdates is the maximum number of image updates in one message.
	maxUpdates = 100
	// maxScanDelay is the maximum time for which other scans delay a message about an image update.
	maxScanDelay = 10 * time.Minute
)

// addUpdates adds the messages about the proposals that the sink has not received.
func (r *recipient) addUpdates(plan *Plan) {
	if !r.subscribesTo(candorv1alpha1.EventUpdateProposed) || r.status.SummaryTime.IsZero() {
		return
	}
	var pending []sinkformat.Update
	oldest, delay := r.now, r.GroupingDelay
	for i := range r.Updates {
		u := &r.Updates[i]
		if u.Status.State == candorv1alpha1.UpdateScanning {
			delay = maxScanDelay
		}
		if p := u.Status.Proposal; p == nil || isNotified(u, r.Updates, r.key) || !r.selectsProposal(p) {
			continue
		}
		if ready := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil && ready.LastTransitionTime.Time.Before(oldest) {
			oldest = ready.LastTransitionTime.Time
		}
		pending = addUpdate(pending, newUpdate(u, imageupdate.DescribeWithAdvice(u)))
	}
	if len(pending) == 0 {
		return
	}
	if wait := timeRemaining(oldest, delay, r.now); wait > 0 {
		plan.checkWithin(min(wait, max(r.GroupingDelay, changingRecheck)))
		return
	}
	slices.SortFunc(pending, func(a, b sinkformat.Update) int {
		x, y := a.Proposal.Removed, b.Proposal.Removed
		return cmp.Or(cmp.Compare(y.Exploited, x.Exploited), cmp.Compare(y.Total, x.Total), cmp.Compare(a.UID, b.UID))
	})
	for batch := range slices.Chunk(pending, maxUpdates) {
		var key []string
		for _, u := range batch {
			key = append(key, string(u.UID), ProposalKey(u.Proposal))
		}
		m := r.newMessage(sinkformat.KindUpdates, key...)
		m.Updates = batch
		plan.add(m)
	}
}

func (r *recipient) selectsProposal(p *candorv1alpha1.Candidate) bool {
	return p.Removed != nil && (r.Sink.MinSeverity == "" || highestRank(p.Removed.BySeverity) >= findings.RankOf(string(r.Sink.MinSeverity)))
}

func highestRank(counts candorv1alpha1.SeverityCounts) findings.Rank {
	highest := findings.Unknown
	for rank, count := range []int32{counts.Unknown, counts.Low, counts.Medium, counts.High, counts.Critical} {
		if count > 0 {
			highest = findings.Rank(rank)
		}
	}
	return highest
}

func newUpdate(u *candorv1alpha1.ImageUpdate, summary string) sinkformat.Update {
	update := sinkformat.Update{
		Namespace: u.Namespace, Name: u.Name, UID: u.UID, Summary: findings.Clean(summary, maxSummary),
		Image: u.Spec.Image, Proposal: u.Status.Proposal, Containers: u.Spec.Containers,
	}
	if pr := u.Status.PullRequest; pr.IsOpen() && pr.Digest == u.Status.Proposal.Digest {
		update.PullRequest = pr.URL
	}
	return update
}
