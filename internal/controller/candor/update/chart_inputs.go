// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

// releaseRecheck is the time between two looks at the resource that deploys a chart. Candor has no permission to watch it.
const releaseRecheck = 5 * time.Minute

// releaseState has the hashes of a release's origin. It is zero without an origin.
type releaseState struct {
	// declared covers the specs of the resource and its source. revision covers what the resource has deployed.
	declared, revision string
}

// releaseKey is the key of a releaseState among the cached origins.
type releaseKey originKey

func stateOf(o *origin.Origin) releaseState {
	if o == nil || len(o.Source.Chain) == 0 {
		return releaseState{}
	}
	declared, _ := json.Marshal([]any{o.Source.Chain[len(o.Source.Chain)-1], o.Source.Related})
	return releaseState{imageupdate.Hash(string(declared)), imageupdate.Hash(o.Revision)}
}

// searchedRelease returns the state of the release at the time of a search for a chart.
func searchedRelease(check *candorv1alpha1.RegistryCheck) releaseState {
	return releaseState{check.ReleaseHash, check.RevisionHash}
}

// hasReleaseChanged reports whether the origin of an image that a chart sets differs from that of the latest search.
func (r *Reconciler) hasReleaseChanged(ctx context.Context, u *candorv1alpha1.ImageUpdate) (bool, error) {
	if !isSetByChart(u) {
		return false, nil
	}
	searched := searchedRelease(u.Status.RegistryCheck)
	key := releaseKey{u.UID, imageupdate.Hash(u.Status.RegistryCheck.InputsHash, searched.declared, searched.revision)}
	if _, isConfirmed := r.origins.Get(key); isConfirmed {
		return false, nil
	}
	deployment, err := r.Origins.Find(ctx, u)
	if err != nil {
		return false, err
	}
	if stateOf(deployment.Origin) != searched {
		return true, nil
	}
	r.origins.Add(key, searched, releaseRecheck-time.Second) // it must have expired at the next poll
	return false, nil
}

// withdrawOutdated removes a proposal whose version no longer sets the images that were scanned.
func withdrawOutdated(u *candorv1alpha1.ImageUpdate) {
	p := u.Status.Proposal
	if p == nil || p.Chart == nil {
		return
	}
	isConfirmed := slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return c.Chart != nil && c.Chart.Version == p.Chart.Version && slices.Equal(c.Chart.Images, p.Chart.Images)
	})
	if !isConfirmed {
		u.Status.Proposal = nil
	}
}
