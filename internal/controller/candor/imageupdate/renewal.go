// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// renewalRecheck is the time until Candor checks again whether it can repeat an old scan.
	renewalRecheck = 30 * time.Minute
	// reservedPullsIfRenewal is larger than reservedPulls, so that the first scans of later images still get their share.
	reservedPullsIfRenewal = 75
)

// renewOffer repeats the old scan of u's offer if that can start at once. Otherwise, u stays as it is, and the result has only the time
// until the next attempt. A renewal therefore never waits in the queue, and never blocks an update.
func (s *scans) renewOffer(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings,
) (lifecycle.SyncResult, error) {
	i := imageupdate.FindRenewal(u, s.clock.Now())
	if i < 0 {
		return lifecycle.SyncResult{}, nil
	}

	later := lifecycle.SyncResult{PollAfter: renewalRecheck}
	if isBusy, err := s.slots.isAnyWaiting(ctx); isBusy || err != nil {
		return later, err
	}

	due := []int{i}
	attempt := u.DeepCopy()
	attempt.Status.Candidates[i] = imageupdate.WithoutVerdict(attempt.Status.Candidates[i])

	thrifty := s.inspector
	thrifty.reservedPulls = reservedPullsIfRenewal
	err := thrifty.inspect(ctx, attempt, settings, due, scan.ContainersFor(attempt, due))
	if f, isFault := errors.AsType[*fault.Fault](err); isFault {
		return lifecycle.SyncResult{PollAfter: max(f.After, renewalRecheck)}, nil
	}
	if err != nil {
		return later, err
	}

	result, err := s.reserve(ctx, attempt, settings, due)
	if err != nil || !imageupdate.IsScanRunning(attempt) {
		return later, err
	}

	attempt.Status.Scan.Renewal = true
	u.Status = attempt.Status
	return result, nil
}
