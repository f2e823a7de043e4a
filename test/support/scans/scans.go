// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package scans helps tests to build the input for a history.
package scans

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

// CloseAs returns a value for history.Scan.Close that gives all missing IDs the same outcome.
func CloseAs(outcome candorv1alpha1.Outcome) func(history.Item) history.Item {
	return func(item history.Item) history.Item {
		item.Outcome = outcome
		return item
	}
}
