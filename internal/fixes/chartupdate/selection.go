// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"context"
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxWithinScope leaves room in the status for the versions of other pull requests, and for the newest one.
const maxWithinScope = imageupdate.MaxStored - imageupdate.MaxOtherVersions - 1

// selection chooses the candidates, once the search has found the chart that sets the image.
type selection struct {
	*search
	chart    usedChart
	upgrades charts.Upgrades
	result   *Result
}

// findCandidates returns nil if the values pin the image's tag.
func (s *search) findCandidates(ctx context.Context, chart usedChart) (*Result, error) {
	source, err := s.Open(ctx, chart.requested)
	if err != nil {
		return nil, err
	}
	versions, err := s.charts.Versions(ctx, source, s.Freshness)
	if err != nil {
		return nil, err
	}

	result := &Result{
		Name: source.ChartName(), Repository: source.Repository(), CurrentVersion: fault.OneLine(chart.version.Version, 128),
		Release: s.releaseOf(source), Omitted: fault.OneLine(strings.Join(s.base.omitted, ", "), 300), Containers: s.base.containers,
	}
	chosen := selection{s, chart, charts.NewUpgrades(versions, chart.version.Version, s.Source.KubeVersion), result}
	chosen.upgrades.MovesStepwise, err = chosen.movesStepwise(ctx)
	if err != nil {
		return nil, err
	}

	if err := chosen.addWithinScope(ctx); err != nil {
		return nil, err
	}
	if err := chosen.addOthers(ctx, versions); err != nil {
		return nil, err
	}
	if s.isMentioned && !s.changesTag(result) {
		return nil, nil
	}
	if err := chosen.addLater(ctx); err != nil {
		return nil, err
	}
	return result, nil
}

// movesStepwise compares the deployed chart with the newest of its major version, which is usually a candidate anyway.
func (s *selection) movesStepwise(ctx context.Context) (bool, error) {
	newest := s.upgrades.NewestWithin(candorv1alpha1.UpdateScopeMinor)
	if newest == "" || !s.upgrades.IsDistant(newest) || s.chart.appVersion == "" {
		return true, nil
	}

	r, err := s.renderVersion(ctx, newest)
	switch {
	case err == nil:
		return charts.MayFollowApplication(s.chart.version.Version, newest, s.chart.appVersion, r.findChart(s.chart.requested).appVersion), nil
	case s.Pinned != "" && s.upgrades.IsDistant(s.Pinned): // a guess could close that version's pull request
		return false, err
	default:
		return true, nil
	}
}

func (s *selection) renderVersion(ctx context.Context, version string) (*rendering, error) {
	return s.render(ctx, s.inputs, variant{Chart: s.chart.requested, Selector: version})
}

func (s *selection) has(version string) bool {
	return slices.ContainsFunc(s.result.Candidates, func(c Candidate) bool { return c.Version == version })
}

func (s *selection) addWithinScope(ctx context.Context) error {
	newer := s.upgrades.Within(s.Scope)
	s.result.Newer = len(newer)

	// The versions that must stay get places of their own, or they would hide the newest one.
	limit := imageupdate.MaxCandidates
	for _, kept := range []string{s.Pinned, s.Kept} {
		if slices.Index(newer, kept) >= limit {
			limit++
			newer = imageupdate.KeepWithin(newer, limit, func(version string) bool { return version == kept })
		}
	}

	for _, version := range newer[:min(len(newer), maxTriedVersions)] {
		// If all candidates do harm, an earlier version that does none gets a further place.
		isFull := len(s.result.Candidates) >= limit
		hasFurtherPlace := len(s.result.Candidates) < maxWithinScope && lacksHarmless(s.result.Candidates)
		if isFull && !hasFurtherPlace {
			break
		}

		switch c, err := s.try(ctx, version); {
		case err != nil:
			return err
		case c == nil:
			s.result.Newer--
		case !isFull || c.isHarmless():
			s.result.Candidates = append(s.result.Candidates, *c)
		}
	}

	// An earlier candidate wins a tie.
	slices.SortFunc(s.result.Candidates, func(a, b Candidate) int { return charts.ComparePreference(a.Version, b.Version) })
	return nil
}

func (s *selection) addOthers(ctx context.Context, listed []charts.Version) error {
	for _, version := range s.Others {
		if s.has(version) {
			continue
		}

		if !slices.ContainsFunc(listed, func(v charts.Version) bool { return v.Version == version }) {
			c := s.newCandidate(version)
			c.Verdict = candorv1alpha1.VerdictRejected
			c.Message = fmt.Sprintf("The repository does not have chart version %s.", version)
			s.result.Candidates = append(s.result.Candidates, *c)
			continue
		}

		c, err := s.tryOptional(ctx, version)
		if err != nil {
			return err
		}
		if c != nil {
			c.IsOther = true
			s.result.Candidates = append(s.result.Candidates, *c)
		}
	}
	return nil
}

// addLater adds the newest version, which shows whether any chart changes the image. The nearest one beyond the scope is worth a second
// rendering only if it can be scanned, or if a setting would allow it.
func (s *selection) addLater(ctx context.Context) error {
	nearest := s.upgrades.NearestBeyond(s.Scope)
	isUseful := s.IsExploited || s.upgrades.Allows(candorv1alpha1.UpdateScopeMinor, nearest)
	hasRoom := len(s.result.Candidates) < imageupdate.MaxStored-1
	if nearest != "" && isUseful && hasRoom {
		if err := s.addForAdvice(ctx, nearest); err != nil {
			return err
		}
	}

	for tried, version := range s.upgrades.All() {
		if tried == maxTriedVersions {
			return nil
		}
		if err := s.addForAdvice(ctx, version); err != nil {
			return err
		}
		if s.has(version) {
			s.result.Newest = version
			return nil
		}
	}

	s.result.Newest = s.result.CurrentVersion
	return nil
}

// addForAdvice does nothing if the version is a candidate already, or turns out to be unusable.
func (s *selection) addForAdvice(ctx context.Context, version string) error {
	if s.has(version) {
		return nil
	}
	c, err := s.tryOptional(ctx, version)
	if c == nil {
		return err
	}

	c.IsLater = true
	switch {
	case c.Verdict == candorv1alpha1.VerdictUnknown: // its message has the cause
	case !s.IsExploited, Yields(c.Image, s.Image):
		c.Changes = nil
		c.ChangesNoImage = false
		c.Verdict = candorv1alpha1.VerdictSkipped
	case c.Verdict == candorv1alpha1.VerdictRejected: // a major version often needs other values, and can still be the fix
		c.Verdict = candorv1alpha1.VerdictUnknown
	}

	s.result.Candidates = append(s.result.Candidates, *c)
	return nil
}
