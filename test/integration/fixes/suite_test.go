// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// These specs cover the controllers that find better images and open pull requests.
// The name of each file starts with the package of its controller.
package fixes_test

import (
	"testing"

	"github.com/candor-dev/candor/test/support/suite"
)

func TestSpecs(t *testing.T) { suite.Run(t, "Image updates and pull requests") }
