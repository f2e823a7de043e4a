// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// listFollowers returns the enabled policies with fixes.after.
func (c *Cluster) listFollowers() []fixPolicy {
	return slices.DeleteFunc(c.listFixPolicies(), func(f fixPolicy) bool {
		isEnabled := f.Provider != "" && (f.Mode == candorv1alpha1.FixModeSuggest || f.Mode == candorv1alpha1.FixModePullRequest)
		return !isEnabled || f.After == nil
	})
}

// checkStaging reports the values of fixes.after with which updates wait in vain, or do not wait at all.
func checkStaging(c *Cluster, check *Check) {
	heard, ownNames := c.listClusterNames()
	for _, f := range c.listFollowers() {
		if len(f.After.Clusters) > 0 && f.Mode == candorv1alpha1.FixModeSuggest {
			check.add(Warning, f.name, "Clusters report their rollout results in Git, which Candor does not read in the mode Suggest. "+
				"Set spec.fixes.mode to PullRequest, or remove spec.fixes.after.clusters.")
		}
		if slices.ContainsFunc(ownNames, func(name string) bool { return staging.ListsCluster(f.After, name) }) {
			continue // this cluster is staging, so nothing in it waits
		}

		if f.After.NamespaceSelector != nil {
			checkStagingSelector(c, check, f)
		}
		if f.Mode == candorv1alpha1.FixModePullRequest && c.Updates.Gap == "" {
			checkStagingClusters(c, check, f, heard)
		}
	}
}

// listClusterNames returns the clusters from which an ImageUpdate has an outcome, and the names of this cluster.
func (c *Cluster) listClusterNames() (heard sets.Set[string], own []string) {
	setting, _ := c.managerSetting("cluster-name")
	heard, ownNames := sets.New[string](), sets.New(strings.TrimSpace(setting))
	for _, u := range c.listAllUpdates() {
		if u.Status.PullRequest == nil {
			continue
		}
		for _, outcome := range u.Status.PullRequest.Outcomes {
			ownNames.Insert(outcome.Cluster)
		}
		for _, outcome := range u.Status.PullRequest.OtherOutcomes {
			heard.Insert(outcome.Cluster)
		}
	}
	return heard, sets.List(ownNames)
}

func checkStagingSelector(c *Cluster, check *Check, f fixPolicy) {
	const field = "spec.fixes.after.namespaceSelector"
	selector, err := metav1.LabelSelectorAsSelector(f.After.NamespaceSelector)
	switch {
	case err != nil:
		check.add(Warning, f.name, fmt.Sprintf("%s is invalid, so no namespace is staging: %v. Correct the selector.", field, err))
		return
	case selector.Empty():
		check.add(Warning, f.name, field+" is empty, so every namespace is staging, and no update waits. Add the label of your staging namespaces.")
		return
	case c.Namespaces.Gap != "":
		check.addGap(c.Namespaces.Gap)
		return
	}

	policies := c.policySet()
	var selected []string
	for _, namespace := range c.Namespaces.Items {
		if selector.Matches(labels.Set(namespace.Labels)) {
			selected = append(selected, namespace.Name)
		}
	}

	if len(selected) == 0 {
		check.add(Warning, f.name, fmt.Sprintf("%s (%s) matches no namespace. Label your staging namespaces, or correct the selector.", field, selector))
	} else if waiting := f.findUnjoined(policies, selected); waiting != "" && c.ClusterPolicies.Gap == "" {
		check.add(Warning, f.name, fmt.Sprintf("Namespace %s has no staging, because no ClusterSignalPolicy selects both it and a namespace "+
			"that %s matches, such as %s. Select both in one ClusterSignalPolicy.", waiting, field, selected[0]))
	}
}

// findUnjoined returns the first of f's namespaces that can learn from none of the staging namespaces, or an empty string.
func (f fixPolicy) findUnjoined(policies policy.Set, stagingNamespaces []string) string {
	governs := f.namespaceFilter(policies)
	for _, namespace := range slices.Sorted(maps.Keys(policies.Labels)) {
		isJoined := policies.JoinedTo(namespace)
		learnsFrom := func(other string) bool { return other == namespace || isJoined(other) }
		if governs(namespace) && !slices.ContainsFunc(stagingNamespaces, learnsFrom) {
			return namespace
		}
	}
	return ""
}

// checkStagingClusters warns only while an update waits, because outcomes are deleted with their ImageUpdates.
func checkStagingClusters(c *Cluster, check *Check, f fixPolicy, heard sets.Set[string]) {
	silent := slices.DeleteFunc(slices.Clone(f.After.Clusters), func(name string) bool { return heard.Has(staging.NameOf(name)) })
	if len(silent) == 0 {
		return
	}

	fact := "Candor has no rollout result from cluster " + strings.Join(silent, " or ")
	if !slices.ContainsFunc(c.listUpdates(), f.holdsBack) {
		check.add(OK, f.name, fact+", and no update waits for one.")
		return
	}
	check.add(Warning, f.name, fact+", and updates wait for staging. Check that the cluster has that CANDOR_CLUSTER_NAME, "+
		"the mode PullRequest and the same repository, and merge its pull requests.")
}

// holdsBack reports whether u waits for f's staging.
func (f fixPolicy) holdsBack(u *candorv1alpha1.ImageUpdate) bool {
	isGoverned := u.Spec.ClusterPolicy == f.ClusterPolicy && (f.cluster != nil || u.Namespace == f.Namespace)
	return isGoverned && u.Status.State == candorv1alpha1.UpdateStagingFirst
}
