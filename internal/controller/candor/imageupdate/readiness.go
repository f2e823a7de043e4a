// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"path"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// renewScan makes the daily scan due for a pull request that could be ready.
func (r *Reconciler) renewScan(_ context.Context, p *progress) error {
	if claimed := judgment.FindClaimed(p.u); claimed != nil {
		imageupdate.ExpireVerdict(p.u, claimed, r.Clock.Now())
	}
	return nil
}

// renewReadiness checks the tags of a pull request that could be ready. If one has moved, a search finds the new image. Before an
// automatic merge, it also reads staging.
func (r *Reconciler) renewReadiness(ctx context.Context, p *progress) error {
	u, now := p.u, r.Clock.Now()
	claimed := judgment.FindClaimed(u)
	if claimed == nil {
		u.Status.Readiness = nil
		return nil
	}

	confirmsMerge := merge.NeedsConfirmation(u, now)
	if !confirmsMerge && !judgment.IsTagCheckDue(u, claimed, now) {
		p.recheck = lifecycle.Earliest(p.recheck, lifecycle.UntilTime(u.Status.Readiness.CheckTime.Add(judgment.TagCheckInterval), now))
		return nil
	}

	check := r.checkTags(ctx, p, claimed, now)
	if _, isFault := errors.AsType[*fault.Fault](check.Err); check.Err != nil && !isFault {
		return check.Err
	}

	if confirmsMerge || judgment.MustReadStagingAgain(u) {
		if err := r.readStaging(ctx, p, claimed, &check); err != nil {
			return err
		}
	}

	u.Status.Readiness = judgment.NewReadiness(u, claimed, check, now)
	p.recheck = lifecycle.Earliest(p.recheck, judgment.TagCheckInterval-check.Age) // namespaces that share a response stay in step

	if isNews := check.HasMoved && imageupdate.IndexOf(u, claimed) >= 0; isNews && u.Status.RegistryCheck != nil {
		u.Status.RegistryCheck.NextTime = metav1.NewTime(now).Rfc3339Copy()
	}
	return nil
}

// checkTags sends at most one HEAD request for each image of a candidate. Docker Hub does not count those as pulls.
func (r *Reconciler) checkTags(ctx context.Context, p *progress, c *candorv1alpha1.Candidate, now time.Time) judgment.TagCheck {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()

	var check judgment.TagCheck
	pinned := ptr.Deref(p.u.Status.RegistryCheck, candorv1alpha1.RegistryCheck{}).PinnedRepositories
	for _, change := range imageupdate.Changes(p.u.Spec.Image, *c) {
		if change.To.Tag == "" || slices.Contains(pinned, path.Join(change.To.Registry, change.To.Repository)) {
			continue
		}

		var confirmed time.Time
		err := r.registries.withRepository(ctx, p.u, change.To, p.settings, func(repository *registry.Repository) (err error) {
			confirmed, err = repository.ConfirmTag(ctx, change.To.Tag, change.To.Digest)
			return err
		})
		if err != nil {
			return judgment.TagCheck{Err: err}
		}
		if confirmed.IsZero() {
			return judgment.TagCheck{HasMoved: true}
		}
		check.Age = max(check.Age, now.Sub(confirmed))
	}
	return check
}
