// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"fmt"
	"strings"
)

// DescribeIgnored returns the cause and the remedy for a Suppression that has no effect on the Findings of some providers.
func DescribeIgnored(providers []string) string {
	return fmt.Sprintf("A ClusterSignalPolicy ignores Suppressions for %s, so ask an administrator for a ClusterSuppression.",
		strings.Join(providers, ", "))
}

// DescribeEnded returns the cause and the remedy for a rule whose fingerprint no Finding has.
func DescribeEnded(kind string) string {
	return fmt.Sprintf("No Finding matches the fingerprint, which changes with a Finding's content. "+
		"Review the Finding, and then suppress it again or delete this %s.", kind)
}
