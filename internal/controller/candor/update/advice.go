// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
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

// ownerKey changes with the workload and the retry annotation.
type ownerKey struct {
	update   types.UID
	workload candorv1alpha1.AffectedContainer
	retry    string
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
	if p.result.Reason == candorv1alpha1.ReasonTagNotVersioned && !hasOwner {
		p.result.Message += " Deploy the image with a version tag such as 1.2.3, optionally followed by a digest."
	}
	return nil
}

// hasNoBetterImage reports whether the search has ended without a proposal, and without a failure.
func hasNoBetterImage(p *progress) bool {
	reasons := []string{candorv1alpha1.ReasonNoBetterImage, candorv1alpha1.ReasonNoCandidates, candorv1alpha1.ReasonTagNotVersioned}
	return p.u.Status.Offer() == nil && slices.Contains(reasons, p.result.Reason)
}

func (r *Reconciler) chooseAdvice(ctx context.Context, p *progress) (*candorv1alpha1.Advice, error) {
	u := p.u
	switch {
	case p.result.Reason == candorv1alpha1.ReasonImageIgnored:
		return nil, nil
	case imageupdate.WithLinkedOffer(u) != u: // another tool's pull request is the step to take
		return nil, nil
	case isSetByChart(u) && hasNoBetterImage(p):
		return imageupdate.AdviseRelease(), nil
	case isSetByChart(u):
		return nil, nil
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
	case owner != nil:
		return imageupdate.AdviseOwner(*owner), nil
	case hasNoBetterImage(p):
		return r.adviseRebuild(ctx, u)
	default:
		return r.adviseRestart(ctx, u)
	}
}

// adviseRestart returns nil unless the workloads already name the offered image.
func (r *Reconciler) adviseRestart(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*candorv1alpha1.Advice, error) {
	if offer := u.Status.Offer(); offer == nil || offer.Tag != u.Spec.Image.Tag {
		return nil, nil
	}
	if isPinned, err := r.isPinned(ctx, u); isPinned || err != nil {
		return nil, err
	}
	return imageupdate.AdviseRestart(), nil
}

func (r *Reconciler) findOwner(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*imageupdate.Owner, error) {
	key := ownerKey{u.UID, u.Spec.Containers[0], u.Annotations[candorv1alpha1.AnnotationRetry]}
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

// adviseRebuild names the packages of the selected, unsuppressed vulnerabilities, or the images that must be rebuilt together. If the
// publisher has a newer variant, it names that instead.
func (r *Reconciler) adviseRebuild(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*candorv1alpha1.Advice, error) {
	if advice := imageupdate.AdviseCompanions(u); advice != nil {
		return advice, nil
	}
	report, err := r.readFirstRunningReport(ctx, u)
	if report == nil { // the advice stays during a rescan
		return u.Status.Advice, err
	}
	baseline, err := r.newBaseline(ctx, u, report)
	if err != nil {
		return nil, err
	}
	wanted := slices.DeleteFunc(baseline.Filter.Select(report.Entries).Entries, func(e findings.Entry) bool { return !baseline.Wanted.Has(e.ID) })
	if len(wanted) == 0 { // the Findings are about to end
		return nil, nil
	}
	advice := imageupdate.AdviseRebuild(wanted)
	switch check := u.Status.RegistryCheck; {
	case advice.Action != candorv1alpha1.AdviceRebuild || check == nil:
		return advice, nil
	case check.VariantTag != "":
		return imageupdate.AdviseVariant(check.VariantTag), nil
	case check.PartialList:
		return imageupdate.AdviseOriginalRegistry(advice), nil
	default:
		return advice, nil
	}
}
