// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// propose chooses among the judged candidates. If the search or the scan of tags has failed, it falls back on an image that already runs.
func (r *Reconciler) propose(ctx context.Context, p *progress) error {
	u, previous := p.u, p.u.Status.Offer()
	scansOnlyForAdvice := imageupdate.IsJudged(u) && slices.ContainsFunc(u.Status.Candidates, lacksVerdict)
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
	if err := r.running.propose(ctx, u, p.settings.Scope); err != nil {
		return err
	}
	p.settings.ApplyMinimumAge(&u.Status, r.Clock.Now()) // the search may know that the image is new
	return r.staging.apply(ctx, p)
}

func lacksVerdict(c candorv1alpha1.Candidate) bool { return c.Verdict == "" }

// chooseOffer needs verdicts on all candidates that can be proposed. It waits for no scan that only the advice needs.
func (r *Reconciler) chooseOffer(ctx context.Context, p *progress) error {
	u := p.u
	others, err := r.releases.listOthers(ctx, u)
	if err != nil {
		return err
	}

	u.Status.SetOffer(imageupdate.ChooseFor(imageupdate.WithProposable(u), others))
	if u.Status.Offer() == nil && p.result.Reason == candorv1alpha1.ReasonScanning {
		return nil
	}

	proposable := imageupdate.WithProposable(u)
	facts := imageupdate.SearchFacts{
		ScanRemedy: scan.ExplainFailure(proposable), StagingWait: staging.Describe(imageupdate.Awaited(&proposable.Status), true),
	}
	if p.result.Status == metav1.ConditionFalse {
		facts.ScanObstacle = p.result.Message
	}
	if imageupdate.IsUnmovedFloatingTag(u) {
		facts.IsPinned, err = r.workloads.isPinned(ctx, u)
		if err != nil {
			return err
		}
	}

	conclusion := imageupdate.Conclude(u, facts)
	p.result.Status = conclusion.Status
	p.result.Reason = conclusion.Reason
	p.result.Message = conclusion.Message
	return nil
}
