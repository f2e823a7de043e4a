// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// maxUpdates is the maximum number of routine image updates in one message.
	maxUpdates = 100
	// maxLinks is the number of pull requests that fit into a message for any chat service.
	maxLinks = 8
	// maxScanDelay is the maximum time for which other scans delay a message about an image update.
	maxScanDelay = 10 * time.Minute
)

// addUpdates adds the messages about the offers that the sink has not received, for any kind of sink. They wait until the summary is
// recorded, then for one window from the oldest offer, or up to maxScanDelay while other images are unfinished. Only chat receives
// withdrawals, and programs receive no offer that needs a review. A pull request that opens later causes a second message only in chat,
// and only if it removes a new exploit. followups.go leaves the other changes to the daily message.
func (r *recipient) addUpdates(plan *Plan) {
	if !r.subscribesTo(candorv1alpha1.EventUpdateProposed) || r.status.SummaryTime.IsZero() {
		return
	}

	if sinkformat.FormatOf(r.Sink).IsChat {
		r.addReviews(plan)
	}

	pending, wait := r.listPendingUpdates(plan)
	if len(pending) == 0 {
		return
	}
	if wait > 0 { // the wait ends early if the scans finish, so it is checked once in each window
		plan.checkWithin(min(wait, max(r.GroupingDelay, changingRecheck)))
		return
	}
	slices.SortFunc(pending, func(a, b sinkformat.Update) int {
		x, y := a.Proposal.Removed, b.Proposal.Removed
		return cmp.Or(cmp.Compare(y.Exploited, x.Exploited), cmp.Compare(y.Total, x.Total), cmp.Compare(a.UID, b.UID))
	})
	for _, batch := range batchUpdates(pending) {
		var key []string
		for _, u := range batch {
			key = append(key, string(u.UID), DeliveryKey(u))
		}
		m := r.newMessage(sinkformat.KindUpdates, key...)
		m.Updates = batch
		if sinkformat.FormatOf(r.Sink).IsChat {
			r.addWithdrawals(&m)
		}
		plan.add(m)
	}
}

// batchUpdates divides updates into messages. Chat only counts the end of a long list, so the fixes for new exploits come first, in short
// messages of their own. Only those have a LinkKey, which identifies the pull request and the exploit.
func batchUpdates(updates []sinkformat.Update) [][]sinkformat.Update {
	routine := slices.DeleteFunc(slices.Clone(updates), func(u sinkformat.Update) bool { return u.LinkKey != "" })
	urgent := slices.DeleteFunc(slices.Clone(updates), func(u sinkformat.Update) bool { return u.LinkKey == "" })

	var batches [][]sinkformat.Update
	for links := range slices.Chunk(groupUpdates(urgent, func(u sinkformat.Update) string { return u.LinkKey }), maxLinks) {
		batches = append(batches, slices.Concat(links...))
	}
	return slices.AppendSeq(batches, slices.Chunk(routine, maxUpdates))
}

// groupUpdates keeps the order in which the keys first appear.
func groupUpdates(updates []sinkformat.Update, keyOf func(sinkformat.Update) string) [][]sinkformat.Update {
	var groups [][]sinkformat.Update
	for _, u := range updates {
		i := slices.IndexFunc(groups, func(group []sinkformat.Update) bool { return keyOf(group[0]) == keyOf(u) })
		if i < 0 {
			groups = append(groups, []sinkformat.Update{u})
			continue
		}
		groups[i] = append(groups[i], u)
	}
	return groups
}

// listPendingUpdates returns the updates that the sink has not received, and how long their message still waits for further ones.
func (r *recipient) listPendingUpdates(plan *Plan) (pending []sinkformat.Update, wait time.Duration) {
	isChat := sinkformat.FormatOf(r.Sink).IsChat
	isProgram := !isChat && !sinkformat.FormatOf(r.Sink).IsStateless // People read Alertmanager's alerts.
	oldest := r.now
	var unfinished []*candorv1alpha1.ImageUpdate

	for i := range r.Updates {
		u := r.viewOf(&r.Updates[i])
		if u.Status.State == candorv1alpha1.UpdateScanning {
			unfinished = append(unfinished, u)
		}
		if p := u.Status.Offer(); p == nil || !r.selectsProposal(p) {
			continue
		}

		var link string
		if isChat {
			link = LinkKey(u, r.now)
		}
		// Chat receives a known version again if its pull request has since become the fix for a new exploit. link is empty for any other fix.
		isKnown := isNotified(u, u.Status.Offer(), r.Updates, r.key)
		isLinkDue := lacksLink(link, r.Updates, r.key) // false for an empty link
		if isKnown && !isLinkDue {
			continue
		}

		step := nextstep.Of(u).WithNeighbors(r.Updates)
		isDeclined := step.State == nextstep.Declined || u.Status.PullRequest.Declines(u.Status.Offer())
		switch {
		case isProgram && len(judgment.ListReviews(u, u.Status.Offer())) > 0:
			// A program may deploy whatever it receives, but this offer needs a person's decision.
			continue
		case isChat && step.AwaitsRollout:
			// Git already has the version. If the rollout needs a person, an alarm or the digest reports that.
			continue
		case isChat && step.IsLeftToCandor() && !isLinkDue && !imageupdate.RemovesNewExploit(u.Status.Offer(), r.now):
			// The digest lists the merge. The offer stays pending, so it gets its message as soon as it needs a person.
			continue
		case isDeclined && !isLinkDue:
			// A declined version is proposed again only if it has since become the fix for a new exploit.
			continue
		case isChat && isBeingReplaced(u, step):
			// The message waits for the new pull request, because the link to the old one would be useless.
			plan.checkWithin(max(r.GroupingDelay, changingRecheck))
			continue
		case awaitsCheck(step) && !imageupdate.RemovesNewExploit(u.Status.Offer(), r.now):
			// No second message would bring the link, so the first one waits for the result, however long the scan's queue is.
			unfinished = append(unfinished, u)
			continue
		case awaitsCheck(step):
			// The fix for a new exploit waits only briefly. Its link follows in a message of its own.
			unfinished = append(unfinished, u)
		}

		oldest = findings.Earliest(oldest, offerTime(u))
		pending = addUpdate(pending, newUpdate(u, step, link))
	}

	if isWorthAwaiting(unfinished, pending, r.now) {
		return pending, timeRemaining(oldest, maxScanDelay, r.now)
	}
	return pending, timeRemaining(oldest, r.GroupingDelay, r.now)
}

// awaitsCheck reports whether a pull request can follow without a person and within hours: after another scan, a check in Git, or its turn.
func awaitsCheck(step nextstep.Step) bool {
	reasons := []string{candorv1alpha1.ReasonNoProposal, string(candorv1alpha1.WaitScan), string(candorv1alpha1.WaitPace)}
	return slices.Contains(reasons, step.Reason) && step.State == nextstep.Waiting && step.PullRequest == ""
}

// offerTime returns since when u's offer can be announced. After a trial or the minimum age, u has been Ready for days, so the opening of
// the pull request dates the offer.
func offerTime(u *candorv1alpha1.ImageUpdate) time.Time {
	var latest time.Time
	for _, c := range u.Status.Conditions {
		isOpening := c.Type == candorv1alpha1.ConditionPullRequest && c.Status == metav1.ConditionTrue
		if c.Type == candorv1alpha1.ConditionReady || isOpening {
			latest = later(latest, c.LastTransitionTime.Time)
		}
	}
	return latest
}

// MayCauseMessage reports whether a change to an ImageUpdate can make a message due. after is empty for a deletion.
func MayCauseMessage(before, after *candorv1alpha1.ImageUpdate, now time.Time) bool {
	offer := imageupdate.WithLinkedOffer(after).Status.Offer()
	switch {
	case LinkKey(before, now) != LinkKey(after, now), !slices.Equal(summarizeFailures(before), summarizeFailures(after)):
		return true
	case offer == nil:
		return false
	case !equality.Semantic.DeepEqual(imageupdate.WithLinkedOffer(before).Status.Offer(), offer):
		return true
	}

	earlier, step := nextstep.Of(before), nextstep.Of(after)
	hasPassedLimit := earlier.Reason == string(candorv1alpha1.WaitOpenLimit) && step.Reason != earlier.Reason
	needsPerson := earlier.IsLeftToCandor() && !step.IsLeftToCandor()
	return hasPassedLimit || needsPerson || (awaitsCheck(earlier) && !awaitsCheck(step))
}

// summarizeFailures returns a text for each of u's alarms, and for each version that needs a review because of a rollout.
func summarizeFailures(u *candorv1alpha1.ImageUpdate) []string {
	var failures []string
	for _, a := range rollout.ListAlarms(u) {
		failures = append(failures, fmt.Sprint(a.Alarm, nextstep.FindRevert(a)))
	}
	for i := range u.Status.Candidates {
		if c := &u.Status.Candidates[i]; imageupdate.HasBadRollout(c) {
			failures = append(failures, c.Digest+string(u.Status.State))
		}
	}
	return failures
}

// isWorthAwaiting reports whether a message waits for the images that are being scanned, or checked in Git. In chat, the fix for a new
// exploit does not wait for routine work, and the other pending updates leave with it. Other sinks have no LinkKey, so they always wait.
func isWorthAwaiting(unfinished []*candorv1alpha1.ImageUpdate, pending []sinkformat.Update, now time.Time) bool {
	isUrgent := slices.ContainsFunc(pending, func(u sinkformat.Update) bool { return u.LinkKey != "" })
	return slices.ContainsFunc(unfinished, func(u *candorv1alpha1.ImageUpdate) bool {
		return !isUrgent || imageupdate.ScanPriority(u, now) == imageupdate.PriorityNewExploit
	})
}

// viewOf returns u as the sink sees it. If another tool, such as Renovate, has a pull request for the image, chat gets that version as the
// offer, unless it has already received Candor's own.
func (r *recipient) viewOf(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.ImageUpdate {
	linked := imageupdate.WithLinkedOffer(u)
	if linked == u || !sinkformat.FormatOf(r.Sink).IsChat {
		return u
	}

	j := judgment.ReadRecorded(u)
	switch {
	case j.IsWarning() && !j.AwaitsJudgment():
		// Candor warns against merging the other tool's pull request, so it offers its own version. A pull request that is only not judged
		// yet stays the offer, because the sink would otherwise receive both versions.
		return u
	case u.Status.Offer() != nil && isNotified(u, u.Status.Offer(), r.Updates, r.key):
		return u
	default:
		return linked
	}
}

// selectsProposal reports whether p removes a vulnerability of at least the sink's own minimum severity. The policy's
// minimum is not checked here.
func (r *recipient) selectsProposal(p *candorv1alpha1.Candidate) bool {
	return p.Removed != nil && sinkformat.HighestRank(p.Removed.BySeverity) >= r.sinkMinRank()
}

func newUpdate(u *candorv1alpha1.ImageUpdate, step nextstep.Step, link string) sinkformat.Update {
	proposal := *u.Status.Offer()
	proposal.RemovedHashes = "" // it is internal, and can be large
	return sinkformat.Update{
		Namespace: u.Namespace, Name: u.Name, UID: u.UID, Summary: findings.Clean(imageupdate.DescribeWithAdvice(u), maxSummary),
		Image: u.Spec.Image, Proposal: &proposal, Containers: u.Spec.Containers, PullRequest: nextstep.OwnPullRequest(u), Step: step,
		Merger: step.Merger, LinkKey: link,
	}
}

// DeliveryKey returns the value that status.notifiedDigests stores for an update.
func DeliveryKey(u sinkformat.Update) string { return ProposalKey(u.Proposal) + u.LinkKey }

// ProposalKey identifies a proposal. It is the same for all images of a Helm release.
func ProposalKey(p *candorv1alpha1.Candidate) string {
	if p.Chart != nil {
		return "chart:" + p.Chart.Release + ":" + p.Chart.Version
	}
	return p.Digest
}

// isNotified reports whether a sink has received a version as u's latest offer. Another ImageUpdate of the release or of the image can
// have the record.
func isNotified(u *candorv1alpha1.ImageUpdate, offer *candorv1alpha1.Candidate, all []candorv1alpha1.ImageUpdate, stateKey string) bool {
	key := ProposalKey(offer)
	hasRecord := func(u *candorv1alpha1.ImageUpdate) bool {
		recorded, _, _ := strings.Cut(u.Status.NotifiedDigests[stateKey], linkPrefix)
		return recorded != "" && recorded == key
	}

	if hasRecord(u) {
		return true
	}
	for i := range all {
		isSameImage := all[i].Namespace == u.Namespace && all[i].Spec.Image == u.Spec.Image
		sharesOffer := offer.Chart != nil || isSameImage
		if sharesOffer && hasRecord(&all[i]) {
			return true
		}
	}
	return false
}

// addUpdate adds an update to a list. If the list has the same chart version for the same release, that item gets the containers and the
// pull request instead, because one change deploys both. Equal images stay separate, because each namespace has to deploy its own.
func addUpdate(updates []sinkformat.Update, next sinkformat.Update) []sinkformat.Update {
	i := slices.IndexFunc(updates, func(u sinkformat.Update) bool { return ProposalKey(u.Proposal) == ProposalKey(next.Proposal) })
	if i < 0 || next.Proposal.Chart == nil {
		return append(updates, next)
	}
	first, second := updates[i], next
	if second.Name < first.Name { // the cache lists in any order, but the message's ID must not change
		first, second = second, first
	}
	first.Containers = slices.Concat(first.Containers, second.Containers)
	addsPullRequest := first.PullRequest == "" && second.PullRequest != ""
	addsLink := first.LinkKey == "" && second.LinkKey != ""
	if addsPullRequest || addsLink {
		first.PullRequest, first.Merger, first.Step = second.PullRequest, second.Merger, second.Step
		first.LinkKey = second.LinkKey
	}
	updates[i] = first
	return updates
}
