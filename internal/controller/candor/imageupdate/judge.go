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
	"github.com/candor-dev/candor/internal/fixes/scan"
)

// judge gives candidates their verdicts under the current Findings, Suppressions and exploits.
type judge struct {
	*Sources
	releases releases
}

// compare returns c with its verdict. Only the vulnerabilities in open Findings count as removed.
func (j judge) compare(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, evidence scan.Evidence,
) (candorv1alpha1.Candidate, error) {
	var comparisons []imageupdate.Comparison
	changes := imageupdate.Changes(u.Spec.Image, c)
	for i, pair := range evidence {
		owner, err := j.releases.getUpdateFor(ctx, u, changes[i].From)
		if err != nil {
			return c, err
		}
		baseline, err := j.newBaseline(ctx, owner, j.annotate(pair.Baseline.Report))
		if err != nil {
			return c, err
		}
		baseline.Overdue, err = j.readOverdue(ctx, owner)
		if err != nil {
			return c, err
		}
		comparisons = append(comparisons, imageupdate.Comparison{Baseline: baseline, Report: j.annotate(pair.Candidate.Report)})
	}
	return j.judgeWithSuppressions(ctx, u, c, comparisons)
}

// judgeWithSuppressions returns c with its verdict, which ignores the additions that would be suppressed.
func (j judge) judgeWithSuppressions(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, comparisons []imageupdate.Comparison,
) (candorv1alpha1.Candidate, error) {
	outlook, outlookErr := j.readOutlook(ctx, u)
	replacements, listErr := j.releases.listReplacements(ctx, u, c)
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
func (j judge) trackAdditions(ctx context.Context, p *progress) error {
	u := p.u
	if imageupdate.IsScanRunning(u) || !slices.ContainsFunc(u.Status.Candidates, imageupdate.HasAdditions) {
		return nil
	}
	outlook, err := j.readOutlook(ctx, u)
	if err != nil {
		return err
	}
	for i, c := range u.Status.Candidates {
		if c.AdviceOnly && imageupdate.HasRecentScan(u, j.Clock.Now()) {
			continue
		}
		replacements, err := j.releases.listReplacements(ctx, u, c)
		if err != nil {
			return err
		}
		if c.AdditionsHash != outlook.AdditionsHash(c, replacements) {
			u.Status.Candidates[i] = imageupdate.WithoutVerdict(c)
		}
	}
	return nil
}

func (j judge) readOutlook(ctx context.Context, u *candorv1alpha1.ImageUpdate) (imageupdate.Outlook, error) {
	rules, err := cache.ListRules(ctx, j.Client, u.Namespace)
	return imageupdate.Outlook{Rules: rules, Exploits: j.Exploits.Get(), Provider: imageupdate.ProviderOf(u), Now: j.Clock.Now()}, err
}

// updatesForRule returns the ImageUpdates whose verdicts a Suppression, ClusterSuppression or VEXSource can change.
func (j judge) updatesForRule(ctx context.Context, rule client.Object) []reconcile.Request {
	var list candorv1alpha1.ImageUpdateList
	err := j.Client.List(ctx, &list, client.InNamespace(rule.GetNamespace()),
		client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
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
