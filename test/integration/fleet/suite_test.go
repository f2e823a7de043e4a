// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// These specs cover the controllers and webhooks for Fleet Management.
package fleet_test

import (
	"testing"

	"github.com/candor-dev/candor/test/support/suite"
)

func TestSpecs(t *testing.T) { suite.Run(t, "Fleet Management") }
