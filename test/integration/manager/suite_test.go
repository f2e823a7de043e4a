// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// These specs cover the manager as a whole: its API, webhooks, certificates, faults and upgrades.
package manager_test

import (
	"testing"

	"github.com/candor-dev/candor/test/support/findingsuite"
)

func TestSpecs(t *testing.T) { findingsuite.Run(t, "The manager") }
