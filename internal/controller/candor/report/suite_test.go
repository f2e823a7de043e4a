// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"testing"

	"github.com/candor-dev/candor/test/findingsuite"
)

func TestControllers(t *testing.T) { findingsuite.Run(t, "report controllers") }
