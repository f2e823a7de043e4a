// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// skipIgnoredImage ends the steps for an image that the policy ignores, before any request to a registry.
func (r *Reconciler) skipIgnoredImage(ctx context.Context, p *progress) error {
	u := p.u
	if !p.settings.IgnoresImage(u.Spec.Image) {
		return nil
	}
	forgetSearch(u)
	return r.skipIgnored(ctx, p, "the image")
}

// skipManagedImage ends the steps for an image that the cluster's provider or an injector chooses. A newer tag in the workload is no fix.
func (r *Reconciler) skipManagedImage(ctx context.Context, p *progress) error {
	u := p.u
	if imageupdate.HasDeployer(u) && !imageupdate.MayBeStandIn(u) {
		return nil
	}

	owner, err := r.findOwner(ctx, u)
	if err != nil { // chooseAdvice logs it
		owner = &imageupdate.Owner{IsProvider: imageupdate.IsAddOn(u)}
	}

	var cause string
	switch {
	case owner != nil && owner.IsProvider:
		cause = "A label or field manager marks the workload as the provider's"
	case owner != nil && owner.IsInjector:
		cause = "The CronJob only stands in for injected containers"
	default:
		return nil
	}

	p.result = lifecycle.SyncResult{
		Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonNoCandidates, PollAfter: searchInterval,
		Message: cause + ", so Candor does not search for newer images.",
	}
	p.isDone = true

	forgetSearch(u)
	return r.withdraw(ctx, u)
}

func forgetSearch(u *candorv1alpha1.ImageUpdate) {
	u.Status.Candidates = nil
	u.Status.RegistryCheck = nil
	lifecycle.RemoveCondition(u, candorv1alpha1.ConditionRegistryAvailable)
	lifecycle.RemoveCondition(u, candorv1alpha1.ConditionChartAvailable)
}

// skipIgnoredRelease ends the steps before any scan. Only the search shows whether the chart sets the image, and what else it changes.
func (r *Reconciler) skipIgnoredRelease(ctx context.Context, p *progress) error {
	if ignored := p.settings.IgnoredInRelease(p.u); ignored != "" {
		return r.skipIgnored(ctx, p, ignored)
	}
	return nil
}

func (r *Reconciler) skipIgnored(ctx context.Context, p *progress, subject string) error {
	p.result = lifecycle.SyncResult{
		Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonImageIgnored,
		Message: fmt.Sprintf("In %s, spec.fixes.rules.ignore lists %s.", p.settings.Describe(), subject),
	}
	p.isDone = true
	return r.withdraw(ctx, p.u)
}
