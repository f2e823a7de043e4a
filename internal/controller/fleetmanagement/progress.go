// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// describeUnfinished returns the result for a RemoteAttributePolicy or ExternalAttributeSync whose progress is not done.
func describeUnfinished(p attributes.Progress) lifecycle.SyncResult {
	total := wording.Count(p.Applied+p.Overridden+p.Applying+p.Failed, "collector")
	if p.Failed > 0 {
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonCollectorsFailed, Status: metav1.ConditionFalse, Message: fmt.Sprintf(
			"Candor cannot update the attributes of %d of %s. See the conditions of Collector %s, which reports %s.",
			p.Failed, total, p.FailedName, p.FailedReason)}
	}
	return lifecycle.SyncResult{
		Reason: fleetmanagementv1alpha1.ReasonApplying, Status: metav1.ConditionFalse, Silent: true,
		Message: fmt.Sprintf("Candor is still updating the attributes of %d of %s.", p.Applying, total),
	}
}

func describeOverridden(p attributes.Progress) string {
	if p.Overridden == 0 {
		return ""
	}
	return fmt.Sprintf("On %s, a value from another resource or client takes precedence.", wording.Count(p.Overridden, "collector"))
}

func syncedReason(c *fleetmanagementv1alpha1.Collector) string {
	if synced := meta.FindStatusCondition(c.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced); synced != nil {
		return synced.Reason
	}
	return ""
}

// hasProgressed reports whether a Collector has changed in a way that attributes.Progress counts.
func hasProgressed(before, after *fleetmanagementv1alpha1.Collector) bool {
	return syncedReason(before) != syncedReason(after) ||
		!maps.Equal(before.Status.EffectiveRemoteAttributes, after.Status.EffectiveRemoteAttributes) ||
		!reflect.DeepEqual(before.Status.AttributeOwners, after.Status.AttributeOwners)
}

// ownsAttribute reports whether a resource with o's name has set one of c's attributes.
func ownsAttribute(o client.Object, c *fleetmanagementv1alpha1.Collector) bool {
	name := client.ObjectKeyFromObject(o).String()
	return slices.ContainsFunc(c.Status.AttributeOwners, func(owner fleetmanagementv1alpha1.AttributeOwner) bool { return owner.OwnerName == name })
}

// countDelay is how long changes to n collectors are collected before they are counted again. The cost of counting grows with n, so the
// delay does too.
func countDelay(n int) time.Duration { return time.Duration(n/1000) * time.Second }

// expectedCollectors estimates the number of collectors that a RemoteAttributePolicy or ExternalAttributeSync applies to.
func expectedCollectors(o client.Object) int {
	if p, isPolicy := o.(*fleetmanagementv1alpha1.RemoteAttributePolicy); isPolicy {
		return int(p.Status.MatchedCount)
	}
	return int(o.(*fleetmanagementv1alpha1.ExternalAttributeSync).Status.RecordsSeen)
}
