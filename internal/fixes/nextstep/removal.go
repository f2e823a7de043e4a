// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import "github.com/candor-dev/candor/internal/findings/urgency"

// VersionWithout returns the version that a scan has shown to lack a vulnerability, or an empty string. A declined version counts, because
// a new exploit can change that decision. u can be nil.
func (u *Update) VersionWithout(id string, hasFix bool) string {
	if u == nil || u.target == nil || !u.removes(id, urgency.Entry{IsFixable: hasFix}) {
		return ""
	}
	return u.target.Version()
}
