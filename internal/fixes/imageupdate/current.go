// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// HasCurrentVerdicts reports whether the vulnerabilities that have a fix or a known exploit are unchanged since u's last scan. It is
// false while a scan is awaited or running, and after a change of the retry annotation or of the companions' fixable vulnerabilities.
// Unlike IsScanCurrent, it ignores the other vulnerabilities. It starts no scan: package nextstep uses it to infer removals that are
// not listed.
func HasCurrentVerdicts(u *candorv1alpha1.ImageUpdate) bool {
	return !IsBeingScanned(u) && hasSameFixes(u)
}
