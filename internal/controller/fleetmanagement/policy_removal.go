// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// allowRemovals records that a policy needs no approval.
func allowRemovals(p *fleetmanagementv1alpha1.RemoteAttributePolicy, now time.Time) {
	if !p.Spec.Selector.IncludeRemoteAttributes {
		lifecycle.RemoveCondition(p, fleetmanagementv1alpha1.ConditionStalled)
		return
	}
	lifecycle.SetCondition(p, now, metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionStalled, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonNotStalled,
		Message: "No removal is awaiting approval.",
	})
}

// checkRemoval compares the attributes that a policy has set with those on the collectors that it still selects, and updates the Stalled
// condition. If the removal needs approval, it returns the condition's message.
func checkRemoval(p *fleetmanagementv1alpha1.RemoteAttributePolicy, owned, kept extsync.Attributes, now time.Time) string {
	blocked := now
	if stalled := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionStalled); stalled != nil {
		blocked = stalled.LastTransitionTime.Time
	}

	removal := extsync.NewRemoval(owned, kept, extsync.DefaultMaxShrinkPercent, blocked)
	if !removal.IsLarge || p.Annotations[fleetmanagementv1alpha1.AnnotationApproveRemoval] == removal.Token {
		allowRemovals(p, now)
		return ""
	}

	message := wording.Sentences(
		fmt.Sprintf("Attribute removal needs approval: %d of %s, such as %q, would lose the attributes %q. Existing attributes were kept.",
			removal.Losing, wording.Count(removal.Collectors, "collector"), removal.IDs, removal.Keys),
		"Since Candor was upgraded, the selector also reads the attributes that other resources set.",
		extsync.DescribeWrongToken(p),
		fmt.Sprintf("Correct spec.selector, or approve the removal by setting the %s annotation to %q.",
			fleetmanagementv1alpha1.AnnotationApproveRemoval, removal.Token),
	)
	lifecycle.SetCondition(p, now, metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionStalled, Status: metav1.ConditionTrue, Reason: fleetmanagementv1alpha1.ReasonStalled, Message: message,
	})
	return message
}
