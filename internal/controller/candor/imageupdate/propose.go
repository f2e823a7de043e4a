// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// propose chooses among the judged candidates. If the search or the scan of tags has failed, it falls back on an image that already runs.
func (r *Reconciler) propose(ctx context.Context, p *progress) error {
	u, previous := p.u, p.u.Status.Offer()
	scansOnlyForAdvice := imageupdate.IsJudged(u) && hasVerdict(u, "")
	if p.isJudged || scansOnlyForAdvice {
		if err := r.chooseOffer(ctx, p); err != nil {
			return err
		}
	}

	isProven := u.Status.Offer() != nil && u.Status.Offer().RunningIn == ""
	hasOrderedTags := !isSetByChart(u) && imageupdate.IsVersioned(u.Spec.Image.Tag)
	if isProven || !hasOrderedTags || p.result.Status != metav1.ConditionFalse {
		return nil
	}
	if previous != nil && previous.RunningIn != "" {
		u.Status.SetOffer(previous)
	}
	if err := r.proposeRunningImage(ctx, u, p.settings.Scope); err != nil {
		return err
	}
	p.settings.ApplyMinimumAge(&u.Status, r.Clock.Now()) // the search may know that the image is new
	return nil
}

// chooseOffer needs verdicts on all candidates that can be proposed. It waits for no scan that only the advice needs.
func (r *Reconciler) chooseOffer(ctx context.Context, p *progress) error {
	u := p.u
	others, err := r.listRelease(ctx, u)
	if err != nil {
		return err
	}

	u.Status.SetOffer(imageupdate.ChooseFor(imageupdate.WithProposable(u), others))
	if u.Status.Offer() == nil && p.result.Reason == candorv1alpha1.ReasonScanning {
		return nil
	}

	result, err := r.describeSearch(ctx, imageupdate.WithProposable(u))
	if err != nil {
		return err
	}
	result.Message += describeBuilds(u)
	if p.result.Status == metav1.ConditionFalse {
		result.Message += " Candor could not scan " + nameAdvised(u) + ". " + p.result.Message
	}

	result.PollAfter = p.result.PollAfter
	p.result = result
	return nil
}

func nameAdvised(u *candorv1alpha1.ImageUpdate) string {
	if slices.ContainsFunc(u.Status.Candidates, imageupdate.IsAdviceOnly) {
		return "the newest build"
	}
	return "a release beyond the scope"
}

// describeSearch is like describeVerdicts. A floating tag without a new image or a pinned digest needs a version first, even if the
// registry has failed.
func (r *Reconciler) describeSearch(ctx context.Context, u *candorv1alpha1.ImageUpdate) (lifecycle.SyncResult, error) {
	if imageupdate.KindOf(u) == candorv1alpha1.SearchNone {
		return notReady(candorv1alpha1.ReasonTagNotVersioned, describeUnversioned(u.Spec.Image)), nil
	}
	if isSetByChart(u) || len(u.Status.Candidates) > 0 || !imageupdate.IsFloating(u.Spec.Image) {
		return r.describeVerdicts(u), nil
	}
	if isPinned, err := r.isPinned(ctx, u); isPinned || err != nil {
		return r.describeVerdicts(u), err
	}
	state := " The tag still refers to the running image."
	if meta.IsStatusConditionFalse(u.Status.Conditions, candorv1alpha1.ConditionRegistryAvailable) {
		state = " Candor could not check whether the tag now refers to another image. The RegistryAvailable condition has the cause."
	}
	return notReady(candorv1alpha1.ReasonTagNotVersioned, describeUnversioned(u.Spec.Image)+state), nil
}

// describeVerdicts returns the result for an ImageUpdate whose candidates all have verdicts.
func (r *Reconciler) describeVerdicts(u *candorv1alpha1.ImageUpdate) lifecycle.SyncResult {
	if u.Status.TradeOff != nil {
		return lifecycle.SyncResult{Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonTradeOff, Message: imageupdate.Describe(u)}
	}
	if u.Status.Proposal != nil {
		return lifecycle.SyncResult{Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonProposed, Message: imageupdate.Describe(u)}
	}
	if c := imageupdate.Awaited(&u.Status); c != nil {
		message := fmt.Sprintf("%s %s The wait ends at %s.",
			imageupdate.DescribeCandidate(u, c), imageupdate.DescribeWait(c), imageupdate.WaitsUntil(c).Format(time.RFC3339))
		return lifecycle.SyncResult{Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonTooNew, Message: message}
	}
	if !isSetByChart(u) {
		return r.explainNoProposal(u, candorv1alpha1.ConditionRegistryAvailable, "tag")
	}
	result := r.explainNoProposal(u, candorv1alpha1.ConditionChartAvailable, "version")
	if !slices.Contains(registryFailures, result.Reason) {
		result.Message += " To check again now, set the " + candorv1alpha1.AnnotationRetry + " annotation to a new value."
	}
	return result
}

// registryFailures lists the reasons whose messages name the retry annotation themselves.
var registryFailures = []string{
	candorv1alpha1.ReasonRegistryUnauthorized, candorv1alpha1.ReasonRegistryUnavailable, candorv1alpha1.ReasonRegistryRateLimited,
	candorv1alpha1.ReasonRepositoryNotFound, candorv1alpha1.ReasonTooManyTags,
}

// explainNoProposal takes the type of the condition that reports the search, and the noun for a candidate.
func (r *Reconciler) explainNoProposal(u *candorv1alpha1.ImageUpdate, searchCondition, noun string) lifecycle.SyncResult {
	var messages []string
	for _, c := range u.Status.Candidates {
		if imageupdate.IsUnavailable(c) { // chat truncates a long message
			messages = slices.Insert(messages, 0, c.Message)
			continue
		}
		messages = append(messages, c.Message)
	}
	verdicts := strings.Join(slices.Compact(messages), " ")
	search := meta.FindStatusCondition(u.Status.Conditions, searchCondition)
	switch {
	case search != nil && search.Status != metav1.ConditionTrue:
		return notReady(search.Reason, search.Message)
	case slices.ContainsFunc(u.Status.Candidates, imageupdate.HasFailedScan):
		return notReady(candorv1alpha1.ReasonScanIncomplete, verdicts+" "+r.scannerFor(u.Spec.Provider).explainFailure(u))
	case slices.ContainsFunc(u.Status.Candidates, imageupdate.IsUnavailable):
		return notReady(candorv1alpha1.ReasonScanIncomplete, verdicts+" If the registry is a cache, pull the tag through it, "+
			"and otherwise check its policies. Candor retries with the next search.")
	case slices.ContainsFunc(u.Status.Candidates, hasUnusableScan):
		return notReady(candorv1alpha1.ReasonScanIncomplete, verdicts+" Compare the images yourself, or wait for a newer "+noun+".")
	case hasVerdict(u, candorv1alpha1.VerdictBetter), hasVerdict(u, candorv1alpha1.VerdictTradeOff):
		verdicts = "The version that is best for the images that are updated together does not change this image."
	}
	if search != nil {
		verdicts = strings.TrimSpace(verdicts + " " + search.Message)
	}
	reason := candorv1alpha1.ReasonNoBetterImage
	if len(u.Status.Candidates) == 0 {
		reason = candorv1alpha1.ReasonNoCandidates
	}
	return lifecycle.SyncResult{Status: metav1.ConditionTrue, Reason: reason, Message: verdicts}
}

func hasUnusableScan(c candorv1alpha1.Candidate) bool {
	return c.Verdict == candorv1alpha1.VerdictUnknown && !imageupdate.IsIncomparableChart(&c)
}
