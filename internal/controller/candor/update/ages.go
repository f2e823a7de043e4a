// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// recordSighting stores when each candidate was first seen. earlier holds the candidates from before the search.
func (r *Reconciler) recordSighting(ctx context.Context, p *progress, earlier []candorv1alpha1.Candidate) error {
	sighting := imageupdate.Sighting{Time: r.Clock.Now(), Scope: p.settings.Scope, Earlier: earlier}
	if sighting.HasNews(p.u) {
		var list candorv1alpha1.ImageUpdateList
		if err := r.Client.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
			return fmt.Errorf("listing ImageUpdates: %w", err)
		}
		sighting.Others = list.Items
	}
	sighting.Record(p.u)
	return nil
}

// dateEarlierVerdicts reads the build dates of the better candidates that a version before 0.8.0 has judged. They keep their verdicts
// while the registry cannot be read.
func (r *Reconciler) dateEarlierVerdicts(ctx context.Context, p *progress) error {
	u := p.u
	var undated []int
	for i, c := range u.Status.Candidates {
		if c.Verdict.IsGain() && c.BuildDates == nil {
			undated = append(undated, i)
		}
	}
	if len(undated) == 0 || imageupdate.IsScanRunning(u) {
		return nil
	}
	if _, isDelayed := r.obstacles.Get(newObstacleKey(u, p.settings)); isDelayed {
		p.recheck = blockedRecheck
		return nil
	}
	if err := r.inspectImages(ctx, u, p.settings, undated, containersFor(u, undated)); err != nil {
		result, err := r.describeObstacle(u, p.settings, err)
		p.recheck = result.PollAfter
		return err
	}
	for _, i := range undated {
		switch c := u.Status.Candidates[i]; {
		case imageupdate.IsFarOlder(c) && imageupdate.IsSame(&c, u.Status.Offer()): // the scans of the others can take long
			u.Status.SetOffer(nil)
		case imageupdate.MayBeLopsided(c):
			u.Status.Candidates[i] = imageupdate.WithoutVerdict(c)
		}
	}
	return nil
}
