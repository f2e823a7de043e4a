// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// WithAdvice returns the message of the Ready condition for the result of a finished search.
func WithAdvice(result string, advice *candorv1alpha1.Advice) string {
	return result + " " + advice.Message
}

// WithoutAdvice is the inverse of WithAdvice.
func WithoutAdvice(message string, advice *candorv1alpha1.Advice) string {
	return strings.TrimSuffix(message, WithAdvice("", advice))
}
