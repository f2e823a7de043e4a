// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// judgeWithSuppressions returns c with its verdict, which ignores the additions that would be suppressed.
func (r *Reconciler) judgeWithSuppressions(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, comparisons []imageupdate.Comparison,
) (candorv1alpha1.Candidate, error) {
	outlook, outlookErr := r.readOutlook(ctx, u)
	replacements, listErr := r.listReplacements(ctx, u, c)
	if err := errors.Join(outlookErr, listErr); err != nil {
		return c, err
	}
	for i, comparison := range comparisons {
		if comparison.Report != nil {
			comparisons[i].Baseline.Accepted = outlook.Accepted(replacements[i], comparison.Report.Entries)
		}
	}
	c = imageupdate.Judge(c, comparisons)
	c.AdditionsHash = outlook.AdditionsHash(c, replacements)
	return c, nil
}

// trackAdditions removes the verdicts whose additions have other Suppressions or exploits now.
func (r *Reconciler) trackAdditions(ctx context.Context, p *progress) error {
	u := p.u
	if imageupdate.IsScanRunning(u) || !slices.ContainsFunc(u.Status.Candidates, imageupdate.HasAdditions) {
		return nil
	}
	outlook, err := r.readOutlook(ctx, u)
	if err != nil {
		return err
	}
	for i, c := range u.Status.Candidates {
		if c.AdviceOnly && imageupdate.HasRecentScan(u, r.Clock.Now()) {
			continue
		}
		replacements, err := r.listReplacements(ctx, u, c)
		if err != nil {
			return err
		}
		if c.AdditionsHash != outlook.AdditionsHash(c, replacements) {
			u.Status.Candidates[i] = imageupdate.WithoutVerdict(c)
		}
	}
	return nil
}

func (r *Reconciler) readOutlook(ctx context.Context, u *candorv1alpha1.ImageUpdate) (imageupdate.Outlook, error) {
	rules, err := cache.ListRules(ctx, r.Client, u.Namespace)
	return imageupdate.Outlook{Rules: rules, Exploits: r.Exploits.Get(), Provider: imageupdate.ProviderOf(u), Now: r.Clock.Now()}, err
}

// listReplacements returns c's new images, in the order of Changes.
func (r *Reconciler) listReplacements(ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate) ([]imageupdate.Replacement, error) {
	var replacements []imageupdate.Replacement
	for _, change := range imageupdate.Changes(u.Spec.Image, c) {
		owner, err := r.getUpdateFor(ctx, u, change.From)
		if err != nil {
			return nil, err
		}
		replacements = append(replacements, imageupdate.Replacement{Image: change.To, Containers: owner.Spec.Containers})
	}
	return replacements, nil
}

// updatesForRule returns the ImageUpdates whose verdicts a Suppression, ClusterSuppression or VEXSource can change.
func (r *Reconciler) updatesForRule(ctx context.Context, rule client.Object) []reconcile.Request {
	var list candorv1alpha1.ImageUpdateList
	err := r.Client.List(ctx, &list, client.InNamespace(rule.GetNamespace()), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the ImageUpdates for a Suppression")
	}
	var requests []reconcile.Request
	for i := range list.Items {
		if u := &list.Items[i]; slices.ContainsFunc(u.Status.Candidates, imageupdate.DependsOnSuppressions) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(u)})
		}
	}
	return requests
}
