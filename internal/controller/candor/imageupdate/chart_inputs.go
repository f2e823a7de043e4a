// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"encoding/json"
	"time"

	"github.com/candor-dev/candor/internal/fixes/chartupdate"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

// releaseRecheck is the time between two looks at the resource that deploys a chart. Candor has no permission to watch it.
const releaseRecheck = 5 * time.Minute

// releaseKey is the key of a ReleaseState among the cached origins.
type releaseKey originKey

func stateOf(o *origin.Origin) chartupdate.ReleaseState {
	if o == nil || len(o.Source.Chain) == 0 {
		return chartupdate.ReleaseState{}
	}
	declared, _ := json.Marshal([]any{o.Source.Chain[len(o.Source.Chain)-1], o.Source.Related})
	return chartupdate.ReleaseState{Declared: imageupdate.Hash(string(declared)), Revision: imageupdate.Hash(o.Revision)}
}

// hasReleaseChanged reports whether the origin of an image that a chart sets differs from that of the latest search.
func (r *Reconciler) hasReleaseChanged(ctx context.Context, p *progress) (bool, error) {
	u := p.u
	if !isSetByChart(u) {
		return false, nil
	}
	searched := chartupdate.SearchedRelease(u.Status.RegistryCheck)
	key := releaseKey{u.UID, imageupdate.Hash(u.Status.RegistryCheck.InputsHash, searched.Declared, searched.Revision)}
	if _, isConfirmed := r.origins.Get(key); isConfirmed {
		return false, nil
	}
	deployment, err := r.findDeployment(ctx, p)
	if err != nil {
		return false, err
	}
	if stateOf(deployment.Origin) != searched {
		return true, nil
	}
	r.origins.Add(key, searched, releaseRecheck-time.Second) // it must have expired at the next poll
	return false, nil
}
