// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// HasCurrentVerdicts reports whether u's last scan covers each vulnerability that has a fix or a known exploit now. It is false
// during a scan. hasSameFixes compares the hash of those vulnerabilities with the one that the last scan has stored.
func HasCurrentVerdicts(u *candorv1alpha1.ImageUpdate) bool {
	return !IsBeingScanned(u) && hasSameFixes(u)
}
