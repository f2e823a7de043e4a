// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Event types.
const normal, warning = corev1.EventTypeNormal, corev1.EventTypeWarning

// enabledValue is the value of an annotation that is switched on.
const enabledValue = "true"

// maxListed is the maximum number of items to list in a message.
const maxListed = 10

// joinItems joins the first maxListed items and appends the number of omitted items.
func joinItems(items []string) string { return joinFirst(items, maxListed) }

// joinFirst joins the first n items and appends the number of omitted items.
func joinFirst(items []string, n int) string {
	if len(items) <= n {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:n], ", "), len(items)-n)
}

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

// formatCount formats n followed by noun, for example "1 collector" or "2 collectors".
func formatCount(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
