// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// Edit is the result of an experiment that has found the change.
type Edit struct {
	manifest.Result
	// Base is the base branch.
	Base string
	// ValuesFiles lists the files that only the origin's own spec adds to its directory.
	ValuesFiles []string
	// IsDiffComplete is false if the record has no room for all changed lines.
	IsDiffComplete bool
}

// RiskOf returns the gravest risk of the Update's edit.
func RiskOf(f Facts, e Edit) candorv1alpha1.EditRisk {
	hasWorkload := func(matches func(manifest.Workload) bool) bool { return slices.ContainsFunc(e.Workloads, matches) }
	hasFile := func(matches func(file string) bool) bool {
		return slices.ContainsFunc(e.Places, func(p manifest.Place) bool { return matches(p.File) })
	}

	switch {
	case !e.IsVerified, len(e.Unreached) > 0, !e.IsDiffComplete:
		return candorv1alpha1.RiskUnverified
	case hasWorkload(func(w manifest.Workload) bool { return w.Namespace != "" && w.Namespace != f.Update.Namespace }):
		return candorv1alpha1.RiskOtherNamespaces
	case isDeployedTwice(f) && hasFile(func(file string) bool { return isInOrigin(f.Update, file) && !slices.Contains(e.ValuesFiles, file) }):
		return candorv1alpha1.RiskOtherNamespaces
	// Clusters often share a directory, such as that of their add-ons, and no cluster sees what another one deploys.
	case f.Settings.Cluster != "" && hasFile(func(file string) bool { return !hasName(e.Base+" "+file, f.Settings.Cluster) }):
		return candorv1alpha1.RiskOtherClusters
	case hasWorkload(func(w manifest.Workload) bool { return w.HasClaim }):
		return candorv1alpha1.RiskVolumeClaim
	case len(e.Workloads) == 0, hasWorkload(func(w manifest.Workload) bool { return !w.HasProbe && w.Kind != "CronJob" }):
		return candorv1alpha1.RiskNoProbe
	case len(e.Workloads) > 1 && hasWorkload(func(w manifest.Workload) bool { return !isFollowed(f, w) }):
		return candorv1alpha1.RiskUnfollowed
	default:
		return candorv1alpha1.RiskNone
	}
}

// isFollowed reports whether an ImageUpdate would record a workload's rollout.
func isFollowed(f Facts, w manifest.Workload) bool {
	follows := func(u *candorv1alpha1.ImageUpdate) bool {
		return u.Namespace == f.Update.Namespace && slices.ContainsFunc(u.Spec.Containers, func(c candorv1alpha1.AffectedContainer) bool {
			return c.Kind == w.Kind && c.Name == w.Name
		})
	}
	return follows(f.Update) || slices.ContainsFunc(f.Others, follows)
}

var separators = regexp.MustCompile(`[^\pL\d]+`)

// hasName compares whole words, so that device-plugin.yaml is not named after the cluster dev.
func hasName(text, name string) bool {
	words := func(s string) string { return separators.ReplaceAllString(" "+strings.ToLower(s)+" ", " ") }
	return strings.Contains(words(text), words(name))
}

// isDeployedTwice reports whether another Kustomization or Application deploys the Update's directory to another namespace. The Update's
// own rendering cannot show that.
func isDeployedTwice(f Facts) bool {
	origin := f.Update.Status.Origin
	if origin == nil || origin.Repository == "" || origin.Chart != "" || origin.Kind == deployer.KindHelmRelease {
		return false
	}

	return slices.ContainsFunc(f.Others, func(other *candorv1alpha1.ImageUpdate) bool {
		theirs := other.Status.Origin
		if theirs == nil || theirs.Path != origin.Path || other.Namespace == f.Update.Namespace {
			return false
		}
		isOtherResource := theirs.Namespace != origin.Namespace || theirs.Name != origin.Name
		return isOtherResource && theirs.Kind == origin.Kind && staging.SourceHash(other) == staging.SourceHash(f.Update)
	})
}

func isInOrigin(u *candorv1alpha1.ImageUpdate, file string) bool {
	directory := strings.Trim(strings.TrimPrefix(u.Status.Origin.Path, "./"), "/")
	return directory == "" || directory == "." || strings.HasPrefix(file, directory+"/")
}
