// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// subscriptionRecheck is the time until Candor reads a Subscription again. OLM is optional, so nothing watches its resources.
const subscriptionRecheck = 10 * time.Minute

// ownerKey changes with the workloads, their deployer and the retry annotation.
type ownerKey struct {
	update types.UID
	inputs string
}

// advise sets status.advice.
func (r *Reconciler) advise(ctx context.Context, p *progress) error {
	u := p.u
	advice, err := r.chooseAdvice(ctx, p)
	if err != nil {
		return err
	}
	u.Status.Advice = advice
	if imageupdate.IsManagedByOLM(u) {
		p.result.PollAfter = lifecycle.Earliest(p.result.PollAfter, subscriptionRecheck)
	}
	hasOwner := imageupdate.IsManagedByOLM(u) || advice != nil && advice.Action == candorv1alpha1.AdviceChangeResource
	if p.result.Reason == candorv1alpha1.ReasonTagNotVersioned && imageupdate.IsMovingTag(u.Spec.Image.Tag) && !hasOwner {
		p.result.Message += " To get proposals for newer versions, deploy the image with a version tag such as 1.2.3."
	}
	return nil
}

// hasNoBetterImage reports whether the search has ended without a proposal, and without a failure.
func hasNoBetterImage(p *progress) bool {
	reasons := []string{candorv1alpha1.ReasonNoBetterImage, candorv1alpha1.ReasonNoCandidates, candorv1alpha1.ReasonTagNotVersioned}
	return p.u.Status.Offer() == nil && slices.Contains(reasons, p.result.Reason)
}

// expectsProposal reports whether a scan or a wait can end in a proposal, so that it is too early to advise a rebuild.
func expectsProposal(p *progress) bool {
	isScanning := p.result.Reason == candorv1alpha1.ReasonScanning && !imageupdate.IsJudged(p.u)
	return isScanning || p.result.Reason == candorv1alpha1.ReasonTooNew || p.result.Reason == candorv1alpha1.ReasonStagingFirst
}

func (r *Reconciler) chooseAdvice(ctx context.Context, p *progress) (*candorv1alpha1.Advice, error) {
	u := p.u
	switch {
	case p.result.Reason == candorv1alpha1.ReasonImageIgnored:
		return nil, nil
	case imageupdate.IsRolledBack(u.Status.Offer()): // any advice would be a way to take that version
		return nil, nil
	case imageupdate.WithLinkedOffer(u) != u: // another tool's pull request is the step to take
		return nil, nil
	case isSetByChart(u) && u.Status.Offer() != nil:
		return nil, nil
	case isSetByChart(u):
		return r.adviseWithoutOffer(ctx, p, nil)
	}
	if advice := imageupdate.AdviseInstallation(u); advice != nil {
		return advice, nil
	}
	owner, err := r.findOwner(ctx, u)
	switch {
	case err != nil: // the verdicts must still be stored
		logf.FromContext(ctx).Error(err, "Failed to read the owner of the workload")
		p.result.PollAfter = lifecycle.Earliest(p.result.PollAfter, blockedRecheck)
		return u.Status.Advice, nil
	case u.Status.Offer() == nil:
		return r.adviseWithoutOffer(ctx, p, owner)
	case owner != nil:
		return imageupdate.AdviseOwner(*owner), nil
	default:
		return r.adviseRestart(ctx, u)
	}
}

// adviseWithoutOffer takes the workload's owner, or nil.
func (r *Reconciler) adviseWithoutOffer(ctx context.Context, p *progress, owner *imageupdate.Owner) (*candorv1alpha1.Advice, error) {
	u := p.u
	if owner == nil && expectsProposal(p) {
		return nil, nil
	}
	if owner == nil && hasNoBetterImage(p) && imageupdate.IsSearchOutdated(u) {
		// A scan has held up the search, or has just withdrawn the offer. The fixed tag may exist.
		if !imageupdate.IsScanRunning(u) { // The end of a scan causes the next reconciliation.
			p.recheck = lifecycle.Earliest(p.recheck, time.Second)
		}
		return nil, nil
	}
	needs, err := r.readNeeds(ctx, u)
	if err != nil {
		return nil, err
	}
	return imageupdate.AdviseWithoutOffer(u, imageupdate.Situation{
		Needs: needs, Owner: owner, IsSearched: hasNoBetterImage(p), MissingTag: p.missingTag,
	}), nil
}

// adviseRestart returns nil unless the workloads already name the offered image.
func (r *Reconciler) adviseRestart(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*candorv1alpha1.Advice, error) {
	if offer := u.Status.Offer(); offer == nil || offer.Tag != u.Spec.Image.Tag {
		return nil, nil
	}
	if isPinned, err := r.workloads.isPinned(ctx, u); isPinned || err != nil {
		return nil, err
	}
	return imageupdate.AdviseRestart(), nil
}

func (r *Reconciler) findOwner(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*imageupdate.Owner, error) {
	workloads := fmt.Sprint(u.Spec.Containers, imageupdate.HasDeployer(u))
	key := ownerKey{u.UID, imageupdate.Hash(workloads, u.Annotations[candorv1alpha1.AnnotationRetry])}
	if cached, isCached := r.owners.Get(key); isCached {
		return cached.(*imageupdate.Owner), nil
	}
	owner, err := r.Origins.FindOwner(ctx, u)
	if err != nil {
		return nil, err
	}
	ttl := originTTL
	if owner != nil && owner.IsOLM {
		ttl = subscriptionRecheck / 2
	}
	r.owners.Add(key, owner, ttl)
	return owner, nil
}

// readNeeds returns nil if no report describes the running image, as during a rescan.
func (r *Reconciler) readNeeds(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*imageupdate.Needs, error) {
	report, err := r.readFirstRunningReport(ctx, u)
	if report == nil {
		return nil, err
	}
	baseline, err := r.newBaseline(ctx, u, report)
	if err != nil {
		return nil, err
	}
	wanted := slices.DeleteFunc(baseline.Filter.Select(report.Entries).Entries, func(e findings.Entry) bool { return !baseline.Wanted.Has(e.ID) })
	return &imageupdate.Needs{Entries: wanted, EndOfLifeOS: report.EndOfLifeOS}, nil
}
