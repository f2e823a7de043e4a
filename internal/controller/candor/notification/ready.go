// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// maxOwnersBytes limits the owners that a condition names.
const maxOwnersBytes = 256

func readyCondition(sink candorv1alpha1.Sink, status candorv1alpha1.SinkStatus, failure *SinkError, unmatchedOwners []string) metav1.Condition {
	c := metav1.Condition{Type: candorv1alpha1.ConditionReady}
	switch {
	case failure != nil:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, failure.Reason, failure.Message
	case status.SummaryTime.IsZero() && !sinkformat.FormatOf(sink).IsStateless:
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, candorv1alpha1.ReasonSummaryPending, "Waiting for the first scan to finish."
	case len(unmatchedOwners) > 0:
		c.Status, c.Reason = metav1.ConditionTrue, candorv1alpha1.ReasonOwnerNotFound
		c.Message = fmt.Sprintf("No Finding has the owner %s. If that owner has workloads with problems, check the spelling and their labels.",
			findings.Truncate(strings.Join(unmatchedOwners, " or "), maxOwnersBytes))
	default:
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, candorv1alpha1.ReasonDelivering, "All notifications have been delivered."
	}
	return c
}
