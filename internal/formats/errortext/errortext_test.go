// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package errortext

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyPositionsAreRemoved(t *testing.T) {
	for message, want := range map[string]string{
		"7:3: no such block":                           "no such block",
		"/data/remote:7:3: first; 12:1: 3:9: second":   "first; second",
		"yaml: line 31: did not find expected key":     "yaml: did not find expected key",
		"7:3: listen tcp 0.0.0.0:4317: address in use": "listen tcp 0.0.0.0:4317: address in use",
	} {
		NewWithT(t).Expect(WithoutPositions(message)).To(Equal(want))
	}
}
