// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/merge"
)

// listMergers returns the policies with fixes.merge and a scanner, in any mode.
func (c *Cluster) listMergers() []fixPolicy {
	return slices.DeleteFunc(c.listFixPolicies(), func(p fixPolicy) bool { return p.Merge == nil || p.Provider == "" })
}

// checkMerging reports what prevents all merges of a policy or in a repository.
func checkMerging(c *Cluster, check *Check) {
	for _, p := range c.listMergers() {
		if p.Mode != candorv1alpha1.FixModePullRequest {
			check.add(Warning, p.name, "Candor merges only its own pull requests, and opens none in this mode. "+
				"Set spec.fixes.mode to PullRequest, or remove spec.fixes.merge.")
			continue
		}

		checkMergeSchedule(c, check, p)
		if p.Merge.NamespaceSelector != nil {
			checkMergeSelector(c, check, p)
		}
		if operating, s := c.operatingPolicy(); operating.Spec.Mode == candorv1alpha1.ModeAudit {
			check.add(Warning, s.name, "The mode is Audit, so Candor merges nothing. To allow merges, change spec.mode.")
		}
		if p.MinimumAge() == 0 {
			check.add(Warning, p.name, "Candor can merge a release as soon as it is published, before a malicious one is withdrawn. "+
				"Raise or remove spec.fixes.rules.minimumAgeHours.")
		}
	}

	checkMergeHolds(c, check)
}

func checkMergeSchedule(c *Cluster, check *Check, p fixPolicy) {
	schedule, err := merge.ScheduleOf(p.Merge)
	if err != nil {
		check.add(Failed, p.name, fmt.Sprintf("Candor merges nothing until you correct spec.fixes.merge.%v.", err))
		return
	}

	isOpen := func(t time.Time) bool { return !schedule.FirstMatch(t).After(t) }
	if next := schedule.FirstMatch(c.Now); !isOpen(next.Add(-time.Minute)) && !isOpen(next.Add(time.Minute)) {
		check.add(Warning, p.name, "spec.fixes.merge.schedule allows only one minute at a time, which is too short for most merges. "+
			"To allow whole hours, start it with *.")
	}
}

func checkMergeSelector(c *Cluster, check *Check, p fixPolicy) {
	const field = "spec.fixes.merge.namespaceSelector"
	selector, err := metav1.LabelSelectorAsSelector(p.Merge.NamespaceSelector)
	switch {
	case err != nil:
		check.add(Failed, p.name, fmt.Sprintf("%s is invalid, so Candor merges nothing: %v. Correct the selector.", field, err))
		return
	case c.Namespaces.Gap != "":
		check.addGap(c.Namespaces.Gap)
		return
	}

	policies := c.policySet()
	governs := p.namespaceFilter(policies)
	for namespace, labels := range policies.Labels {
		if governs(namespace) && merge.Selects(p.Settings, labels) {
			return
		}
	}
	check.add(Warning, p.name, fmt.Sprintf("%s (%s) matches none of the policy's namespaces, so Candor merges nothing. "+
		"Label a namespace, or correct the selector.", field, selector))
}

// checkMergeHolds reads the open pull requests, because a server shows its rules and the token's permission only for one of those.
func checkMergeHolds(c *Cluster, check *Check) {
	lasting := []candorv1alpha1.MergeHold{candorv1alpha1.HoldPermission, candorv1alpha1.HoldQueue, candorv1alpha1.HoldRefused}
	for _, u := range c.listUpdates() {
		pr := u.Status.PullRequest
		if !pr.IsOpen() || pr.MergePlan == nil || pr.MergePlan.HasReason(candorv1alpha1.MergeNotSelected) {
			continue
		}

		if pr.Checks != nil && slices.Contains(lasting, pr.Checks.Hold) {
			check.add(Warning, subjectOfUpdate(u).name, "Candor cannot merge the pull request. "+pr.Checks.HoldMessage)
		}
	}
}
