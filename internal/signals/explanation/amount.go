// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// maxMillionths is the largest value that an Amount can represent, in millionths of a currency unit.
const maxMillionths = 999_999_999_999_999

// parseAmount converts an Amount to millionths of a currency unit. It returns zero if the Amount is empty or invalid.
func parseAmount(a candorv1alpha1.Amount) int64 {
	whole, fraction, _ := strings.Cut(string(a), ".")
	millionths, err := strconv.ParseInt(whole+(fraction + "000000")[:6], 10, 64)
	if err != nil {
		return 0
	}
	return millionths
}

// formatAmount converts millionths to an Amount. It returns an empty Amount for zero.
func formatAmount(millionths int64) candorv1alpha1.Amount {
	if millionths <= 0 {
		return ""
	}
	millionths = min(millionths, maxMillionths)
	text := fmt.Sprintf("%d.%06d", millionths/1_000_000, millionths%1_000_000)
	return candorv1alpha1.Amount(strings.TrimSuffix(strings.TrimRight(text, "0"), "."))
}

// calculatePrice returns the cost of the given token usage in millionths of a currency unit, rounded up. It returns zero if prices is nil.
func calculatePrice(inputTokens, outputTokens int64, prices *candorv1alpha1.Prices) int64 {
	if prices == nil {
		return 0
	}
	total := float64(inputTokens)*float64(parseAmount(prices.InputPerMillionTokens)) +
		float64(outputTokens)*float64(parseAmount(prices.OutputPerMillionTokens))
	return int64(min(math.Ceil(total/1_000_000), maxMillionths))
}
