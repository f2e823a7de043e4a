// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"cmp"
	"slices"

	"github.com/Masterminds/semver/v3"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Upgrades decides which later versions of a chart each scope allows, and which are worth trying.
type Upgrades struct {
	// MovesStepwise is true if the chart must not skip a minor version.
	MovesStepwise bool

	current *semver.Version
	// usable lists the releases that support the cluster and are not deprecated, from newest to oldest.
	usable []*semver.Version
	// nextMinor also counts the unusable releases, which a chart that moves stepwise cannot skip either.
	nextMinor uint64
}

// NewUpgrades returns the upgrades from the current version, for a version of Kubernetes. There are none if current is not valid.
func NewUpgrades(versions []Version, current, kubernetes string) Upgrades {
	base, err := semver.NewVersion(current)
	if err != nil {
		return Upgrades{current: &semver.Version{}}
	}

	newer := newestFirst(versions, func(v *semver.Version) bool {
		isRelease := v.Prerelease() == "" && IsExact(v.Original()) && len(v.Original()) <= maxVersionLength
		return isRelease && v.GreaterThan(base)
	})

	u := Upgrades{current: base}
	for _, listed := range newer {
		v := semver.MustParse(listed.Version)
		if v.Major() == base.Major() && v.Minor() > base.Minor() {
			u.nextMinor = v.Minor()
		}
		if !listed.Deprecated && listed.Supports(kubernetes) {
			u.usable = append(u.usable, v)
		}
	}
	return u
}

// MayFollowApplication reports whether the minor version has advanced as far as the application's between two versions of a chart, or
// whether that is unknown. Many applications support only one step at a time. Other charts raise their minor version for each new option,
// so the next one often has the same images.
func MayFollowApplication(fromChart, toChart, fromApplication, toApplication string) bool {
	chart, isChartValid := countMinorSteps(fromChart, toChart)
	application, isApplicationValid := countMinorSteps(fromApplication, toApplication)
	return !isChartValid || !isApplicationValid || chart == application
}

func countMinorSteps(from, to string) (steps int, isValid bool) {
	first, firstErr := semver.NewVersion(from)
	last, lastErr := semver.NewVersion(to)
	if firstErr != nil || lastErr != nil {
		return 0, false
	}
	return int(last.Minor()) - int(first.Minor()), true
}

// StepTo classifies a version. One that is not valid counts as a major step.
func (u Upgrades) StepTo(version string) candorv1alpha1.ChartStep {
	switch v, err := semver.NewVersion(version); {
	case err != nil, v.Major() != u.current.Major():
		return candorv1alpha1.ChartStepMajor
	case v.Minor() == u.current.Minor():
		return candorv1alpha1.ChartStepPatch
	case u.MovesStepwise && u.IsDistant(version):
		return candorv1alpha1.ChartStepSkipsMinor
	default:
		return candorv1alpha1.ChartStepMinor
	}
}

// IsDistant reports whether a version lies beyond the next minor version.
func (u Upgrades) IsDistant(version string) bool {
	v, err := semver.NewVersion(version)
	return err != nil || v.Major() != u.current.Major() || v.Minor() > max(u.nextMinor, u.current.Minor())
}

// Allows reports whether a version is within a scope.
func (u Upgrades) Allows(scope candorv1alpha1.UpdateScope, version string) bool {
	step := u.StepTo(version)
	if step == candorv1alpha1.ChartStepMinor {
		return scope == candorv1alpha1.UpdateScopeMinor
	}
	return step == candorv1alpha1.ChartStepPatch
}

// All returns the usable versions from newest to oldest.
func (u Upgrades) All() []string {
	var versions []string
	for _, v := range u.usable {
		versions = append(versions, v.Original())
	}
	return versions
}

// newestOfNextMinor returns the newest patch of the next minor version, or an empty string.
func (u Upgrades) newestOfNextMinor() string {
	return u.findNewest(func(version string) bool {
		return u.StepTo(version) == candorv1alpha1.ChartStepMinor && !u.IsDistant(version)
	})
}

func (u Upgrades) findNewest(accepts func(string) bool) string {
	for _, v := range u.usable {
		if accepts(v.Original()) {
			return v.Original()
		}
	}
	return ""
}

// NewestWithin returns an empty string if the scope has no version.
func (u Upgrades) NewestWithin(scope candorv1alpha1.UpdateScope) string {
	return u.findNewest(func(version string) bool { return u.Allows(scope, version) })
}

// Within returns the versions in a scope, in the order of tags: the newest patch of the running minor version, that of the next one, and
// then the others from newest to oldest.
func (u Upgrades) Within(scope candorv1alpha1.UpdateScope) []string {
	first := []string{u.NewestWithin(candorv1alpha1.UpdateScopePatch), u.newestOfNextMinor()}
	others := slices.DeleteFunc(u.All(), func(version string) bool { return slices.Contains(first, version) })
	return slices.DeleteFunc(slices.Concat(first, others), func(version string) bool { return !u.Allows(scope, version) })
}

// NearestBeyond returns the version that the scope Minor would reach, if the given scope excludes it. Otherwise, it returns the newest patch
// of the first minor version beyond the scope, or an empty string.
func (u Upgrades) NearestBeyond(scope candorv1alpha1.UpdateScope) string {
	if reach := u.NewestWithin(candorv1alpha1.UpdateScopeMinor); reach != "" && !u.Allows(scope, reach) {
		return reach
	}

	var nearest string
	for _, version := range u.All() {
		if u.Allows(scope, version) {
			break
		}
		if nearest == "" || ComparePreference(version, nearest) < 0 {
			nearest = version
		}
	}
	return nearest
}

// ComparePreference orders two results of Upgrades: the nearer minor version first, and within it the newer patch.
func ComparePreference(a, b string) int {
	x := semver.MustParse(a)
	y := semver.MustParse(b)
	return cmp.Or(cmp.Compare(x.Major(), y.Major()), cmp.Compare(x.Minor(), y.Minor()), y.Compare(x))
}
