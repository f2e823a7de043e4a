// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
)

// Event types.
const normal, warning = corev1.EventTypeNormal, corev1.EventTypeWarning

// enabledValue is the value of an annotation that is switched on.
const enabledValue = "true"

// quoteAll truncates each item to 100 characters and quotes it.
func quoteAll(items []string) []string {
	all := make([]string, 0, len(items))
	for _, item := range items {
		all = append(all, fmt.Sprintf("%q", truncate(item, 100)))
	}
	return all
}

// truncate limits text to the given number of characters.
func truncate(text string, characters int) string { return fmt.Sprintf("%.*s", characters, text) }
