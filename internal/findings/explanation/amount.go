// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"math"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// formatAmount converts millionths to an Amount. It returns an empty Amount for zero.
func formatAmount(millionths int64) candorv1alpha1.Amount {
	if millionths <= 0 {
		return ""
	}
	return candorv1alpha1.AmountOf(millionths)
}

// calculatePrice returns the cost of the given token usage in millionths of a currency unit, rounded up. It returns zero if prices is nil.
func calculatePrice(inputTokens, outputTokens int64, prices *candorv1alpha1.Prices) int64 {
	if prices == nil {
		return 0
	}
	total := float64(inputTokens)*float64(prices.InputPerMillionTokens.Millionths()) +
		float64(outputTokens)*float64(prices.OutputPerMillionTokens.Millionths())
	return int64(min(math.Ceil(total/1_000_000), candorv1alpha1.MaxMillionths))
}
