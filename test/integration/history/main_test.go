// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"testing"

	"github.com/candor-dev/candor/test/support/slow"
)

func TestMain(m *testing.M) { slow.Run(m) }
