// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
)

// recordSighting stores when each candidate was first seen. earlier holds the candidates from before the search.
func (r *Reconciler) recordSighting(ctx context.Context, p *progress, earlier []candorv1alpha1.Candidate) error {
	sighting := imageupdate.Sighting{Time: r.Clock.Now(), Scope: p.settings.Scope, Earlier: earlier, HasDroppedSeries: p.hasDroppedSeries}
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

// dateLaterRelease reads the build dates for the tag that the advice would name, and continues with the next series if that one has ended.
// A date costs pulls, so Candor reads each only once. While the registry cannot be read, the advice names the tag anyway.
func (r *Reconciler) dateLaterRelease(ctx context.Context, p *progress) error {
	u := p.u
	for imageupdate.IsJudged(u) && !imageupdate.IsScanRunning(u) && imageupdate.KindOf(u) == candorv1alpha1.SearchTags {
		if imageupdate.DropEndedSeries(&u.Status) {
			p.hasDroppedSeries = true
			p.recheck = time.Second // the plan has yet to see the next series
			if err := r.listCandidates(ctx, p); err != nil {
				return err
			}
			continue
		}

		next := imageupdate.NextToDate(u, r.Clock.Now())
		if next < 0 {
			return nil
		}
		if _, isDelayed := r.inspector.findObstacle(u, p.settings); isDelayed {
			return nil
		}

		due := []int{next}
		if err := r.inspector.inspect(ctx, u, p.settings, due, scan.ContainersFor(u, due)); err != nil {
			_, err = r.inspector.recordObstacle(u, p.settings, err)
			return err
		}
	}
	return nil
}
