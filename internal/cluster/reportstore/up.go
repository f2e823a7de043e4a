// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// IsUp reports whether a provider's reports can be read. A format without a CRD is up while the same tools' other format is being read.
func (p *Providers) IsUp(name string) bool {
	state, _ := p.State(name)
	if other := provider.OtherFormat(name); other != "" && state.Phase == crdgate.Absent {
		otherState, _ := p.State(other)
		return isServing(otherState)
	}
	return isServing(state) || state.Phase == crdgate.Idle
}

func isServing(state crdgate.State) bool { return state.Phase == crdgate.Serving && state.Err == nil }
