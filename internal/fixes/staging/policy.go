// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"regexp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// This file says which environments are staging, and for whom.

const defaultHours = 24

// LengthOf returns how long a trial must last. after can be nil.
func LengthOf(after *candorv1alpha1.Staging) time.Duration {
	return time.Duration(ptr.Deref(ptr.Deref(after, candorv1alpha1.Staging{}).Hours, defaultHours)) * time.Hour
}

var unsafeInName = regexp.MustCompile(`[^\w.-]`)

// NameOf returns a cluster's name as pull requests and outcomes have it.
func NameOf(cluster string) string { return unsafeInName.ReplaceAllString(cluster, "-") }

// ListsCluster reports whether a cluster is staging.
func ListsCluster(after *candorv1alpha1.Staging, cluster string) bool {
	return cluster != "" && slices.ContainsFunc(after.Clusters, func(listed string) bool { return NameOf(listed) == NameOf(cluster) })
}

// Includes reports whether a namespace with some labels is staging. after can be nil. A selector for all namespaces leaves none that comes
// later, so it includes none.
func Includes(after *candorv1alpha1.Staging, cluster string, namespace labels.Set) bool {
	if after == nil {
		return false
	}

	selector, err := metav1.LabelSelectorAsSelector(after.NamespaceSelector)
	return ListsCluster(after, cluster) || (err == nil && !selector.Empty() && selector.Matches(namespace))
}

// isOwn reports whether an environment is a workload's own staging, given their owners or the results of HashOwner. Each can be empty.
func isOwn(workload, environment string) bool {
	return workload == "" || environment == "" || workload == environment
}

// MayBeSameTeam reports whether one of two ImageUpdates can be in the other's own staging.
func MayBeSameTeam(u, other *candorv1alpha1.ImageUpdate) bool {
	return isOwn(u.Spec.Owner, other.Spec.Owner)
}

// HashOwner identifies an owner in a pull request, which must not name it. The result is empty if the owner is.
func HashOwner(owner string) string {
	if owner == "" {
		return ""
	}
	return imageupdate.Hash(owner)
}

// SourceHash identifies the directory in Git from which u's workloads are deployed. It is the same in all clusters.
func SourceHash(u *candorv1alpha1.ImageUpdate) string {
	origin := ptr.Deref(u.Status.Origin, candorv1alpha1.Origin{})
	return imageupdate.Hash(origin.Repository, origin.Branch, origin.Path)
}
