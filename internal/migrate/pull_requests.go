// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"

// PullRequestStatus names the state of a paused record, which versions before 0.6.0 stored with a text hash and without a state.
func PullRequestStatus(record *candorv1alpha1.PullRequestStatus) {
	if record.State == "" && record.TextHash != "" {
		record.State = candorv1alpha1.PullRequestPaused
	}
}
