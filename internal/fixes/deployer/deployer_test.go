// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deployer

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAnUnknownFieldOfAnApplicationIsInertOnlyInItsSyncPolicy(t *testing.T) {
	type object = map[string]any
	spec := object{
		"syncPolicy": object{"automated": object{"rollbackAware": true}, "manualDefaults": object{"prune": true}},
		"source":     object{"overrides": "images.yaml"},
	}

	NewWithT(t).Expect(Unfollowed[ApplicationSpec](spec)).To(ConsistOf("spec.source.overrides"))
}
