// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// EarlierUsage is LLM usage that an earlier version of Candor recorded without an Explanation.
type EarlierUsage struct {
	// Namespace is the namespace whose budget is charged. If it is empty, only the cluster's budget is charged.
	Namespace string
	// Time is no earlier than the last of the requests.
	Time time.Time
	Cost Cost
}

// HasUnmarkedInputs reports whether f refers to an Explanation that an earlier version requested for the current inputs, before the
// entries were marked as events. The response is still valid, but the request must not be sent, because it can contain command lines.
func HasUnmarkedInputs(f *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing, model *candorv1alpha1.Model) bool {
	unmarked := *f
	unmarked.Spec.Evidence = nil
	return f.Status.Explanation != nil && f.Status.Explanation.InputsHash == InputsHash(&unmarked, sharing, model)
}
