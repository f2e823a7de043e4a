// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// retiredStateLabel is a copy of the state label that Findings stored before version 0.14.0 have.
const retiredStateLabel = "candor.dev/outcome"

// RemoveRetiredLabel changes both Findings, so that the patch from base to next removes the label. Call it for each patch that can change
// the state, which the label would contradict.
func RemoveRetiredLabel(base, next *candorv1alpha1.Finding) {
	metav1.SetMetaDataLabel(&base.ObjectMeta, retiredStateLabel, "") // the cache omits it
	delete(next.Labels, retiredStateLabel)
}
