// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// These specs cover the controllers that read reports, and that maintain, explain and announce Findings.
// The name of each file starts with the package of its controller.
package findings_test

import (
	"testing"

	"github.com/candor-dev/candor/test/support/findingsuite"
)

func TestSpecs(t *testing.T) { findingsuite.Run(t, "Findings") }
