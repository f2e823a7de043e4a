// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

func checkRegistries(c *Cluster, check *Check) {
	check.addGap(c.Updates.Gap)
	updates := c.listUpdates()
	reachesAnyRegistry := len(listSearchedRegistries(updates)) > 0

	for _, u := range updates {
		s := subjectOfUpdate(u)
		conditionTypes := []string{candorv1alpha1.ConditionRegistryAvailable, candorv1alpha1.ConditionChartAvailable}
		if !repeatsFailedSearch(u) {
			conditionTypes = append(conditionTypes, candorv1alpha1.ConditionReady)
		}

		for _, conditionType := range conditionTypes {
			switch found := s.find(conditionType); {
			case slices.Contains(registryFailures, found.Reason):
				fixes := findClusterFixes(c.ClusterPolicies.Items, u.Spec.ClusterPolicy)
				check.add(rateRegistryFailure(found.Reason, fixes, reachesAnyRegistry), s.name, found.Message)
			case slices.Contains(registryLimits, found.Reason):
				check.add(Warning, s.name, found.Message)
			}
		}

		if skipped := imageupdate.DescribeUnavailable(&u.Status); skipped != "" {
			check.add(Warning, subjectOfUpdate(u).name, skipped+" It may fix more than the proposed version.")
		}
	}

	if searched := listSearchedRegistries(c.listAllUpdates()); len(searched) > 0 {
		check.otherwise(OK, "Candor has listed tags in "+triage.FormatNames(searched)+".")
	}
	if len(updates) == 0 { // Candor deletes an obsolete ImageUpdate after a day, so it may have searched before
		check.otherwise(Unused, "Candor searches a registry while a policy enables fixes and an image is vulnerable.")
	}
	check.otherwise(Unused, "Candor has not searched for newer images.")
}

func listSearchedRegistries(updates []*candorv1alpha1.ImageUpdate) []string {
	searched := sets.New[string]()
	for _, u := range updates {
		if subjectOfUpdate(u).find(candorv1alpha1.ConditionRegistryAvailable).Status == metav1.ConditionTrue {
			searched.Insert(cmp.Or(u.Spec.Image.Registry, "docker.io"))
		}
	}
	return sets.List(searched)
}

// repeatsFailedSearch reports whether the Ready condition has the reason of the search. Any other failure of a registry postpones a scan.
func repeatsFailedSearch(u *candorv1alpha1.ImageUpdate) bool {
	s := subjectOfUpdate(u)
	reason := s.find(candorv1alpha1.ConditionReady).Reason
	return reason == s.find(candorv1alpha1.ConditionRegistryAvailable).Reason || reason == s.find(candorv1alpha1.ConditionChartAvailable).Reason
}

// findClusterFixes returns nil if no ClusterSignalPolicy has the name.
func findClusterFixes(policies []candorv1alpha1.ClusterSignalPolicy, name string) *candorv1alpha1.ClusterFixes {
	for i := range policies {
		if name != "" && policies[i].Name == name {
			return policies[i].Spec.Fixes
		}
	}
	return nil
}

// rateRegistryFailure returns the status for a registry that Candor cannot read. Most clusters run some private images, so a policy for the
// whole cluster is correct without access to them. fixes is nil under a SignalPolicy, which uses the pull Secrets of its workloads.
func rateRegistryFailure(reason string, fixes *candorv1alpha1.ClusterFixes, reachesAnyRegistry bool) Status {
	isDenied := reason == candorv1alpha1.ReasonRegistryUnauthorized || reason == candorv1alpha1.ReasonChartUnauthorized

	switch {
	case fixes == nil:
		return Failed
	case isDenied && fixes.RegistrySecretRef != nil:
		return Failed
	case isDenied:
		return Warning
	case reachesAnyRegistry: // a private registry can also have a private address or CA
		return Warning
	default:
		return Failed
	}
}
