// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// Candidate is a newer version of the chart.
type Candidate struct {
	Version string
	Step    candorv1alpha1.ChartStep
	// Source is a result of imageupdate.ParseSource.
	Source string
	// Image is what the version sets in the place of the running image. It is zero if that is unknown.
	Image   candorv1alpha1.Artifact
	Changes []Change
	// NotCompared names the images that can change too, although Changes cannot show it. It can be empty.
	NotCompared string
	// Harms and OmittedHarms are the values for the status.
	Harms        []candorv1alpha1.Harm
	OmittedHarms int32
	// Verdict is set if the version needs no scan. Message explains it, and Reason is the condition's reason if it is Unknown.
	Verdict         candorv1alpha1.Verdict
	Reason, Message string
	// IsUnread is true if the verdict is Unknown only because Candor could not read the chart or an image.
	IsUnread bool
	// ChangesNoImage is true if the verdict is Rejected only because all images stay the same.
	ChangesNoImage bool
	// IsOther is true if the version is a candidate only because another pull request sets it.
	IsOther bool
	// IsLater is true if the version is beyond the scope, and is a candidate only for the advice.
	IsLater bool
	// IsDistant is true if the version lies beyond the next minor version.
	IsDistant bool
}

func (s *selection) newCandidate(version string) *Candidate {
	return &Candidate{Version: version, Step: s.upgrades.StepTo(version), IsDistant: s.upgrades.IsDistant(version)}
}

// tryOptional is like try for a version whose failure must not end the search.
func (s *selection) tryOptional(ctx context.Context, version string) (*Candidate, error) {
	c, err := s.try(ctx, version)
	f, isFault := errors.AsType[*fault.Fault](err)
	if !isFault || ctx.Err() != nil {
		return c, err
	}

	c = s.newCandidate(version)
	c.Verdict = candorv1alpha1.VerdictUnknown
	c.Message = f.Error()
	c.IsUnread = true
	return c, nil
}

// try renders a version. It returns nil if the version is deprecated or does not support the cluster.
func (s *selection) try(ctx context.Context, version string) (*Candidate, error) {
	c := s.newCandidate(version)
	r, err := s.renderVersion(ctx, version)
	if f, isFault := errors.AsType[*fault.Fault](err); isFault && isAboutOneVersion(f) {
		c.Verdict, c.Reason, c.Message = candorv1alpha1.VerdictUnknown, f.Reason, f.Error()
		c.IsUnread = f.Reason != candorv1alpha1.ReasonChartDigestMismatch
		return c, nil
	}
	if err != nil {
		return nil, err
	}

	used := r.findChart(s.chart.requested)
	if used.version.Deprecated || !used.version.Supports(s.Source.KubeVersion) {
		return nil, nil
	}

	r = r.withArguments(s.passed)
	c.Source = used.source
	c.Image = findSuccessor(s.affected[0], r.containers)
	if r.failure == nil {
		c.setHarms(listHarms(s.base.resources, r.resources))
	}

	// Values that Candor cannot read make the schema reject both versions.
	rejected := slices.DeleteFunc(slices.Clone(r.schemaErrors), func(e string) bool { return slices.Contains(s.base.schemaErrors, e) })
	if r.failure != nil && r.failure.Cause == render.ValuesRejected {
		rejected = []string{r.failure.Message}
	}
	changes, problem := pair(s.base.containers, r.containers)
	switch {
	case len(rejected) > 0:
		c.Verdict, c.Message = candorv1alpha1.VerdictRejected, fmt.Sprintf("The values schema of chart version %s rejects the release's values: %s. "+
			"Change the values first.", version, strings.TrimSuffix(fault.OneLine(strings.Join(rejected, "; "), 300), "."))
	case r.failure != nil:
		c.Decline(fmt.Sprintf("cannot be rendered (%s)", strings.TrimSuffix(fault.OneLine(r.failure.Message, 280), ".")))
	case problem != "":
		c.Decline(problem)
	case len(changes) == 0:
		c.Verdict, c.Message = candorv1alpha1.VerdictRejected, fmt.Sprintf("Chart version %s changes no images.", version)
		c.ChangesNoImage = true
	default:
		c.Changes, c.NotCompared = changes, describeUncompared(s.base, r)
	}
	return c, nil
}

// Decline gives c the verdict Unknown. problem is a phrase such as "adds container proxy of Deployment web".
func (c *Candidate) Decline(problem string) {
	c.Changes, c.Verdict, c.Reason = nil, candorv1alpha1.VerdictUnknown, candorv1alpha1.ReasonChartNotComparable
	c.Message = fmt.Sprintf("Chart version %s %s, so Candor cannot compare it. Review that version yourself.", c.Version, problem)
	if len(c.Harms) > 0 {
		c.Message += " It " + imageupdate.DescribeHarms(&candorv1alpha1.ChartUpdate{Harms: c.Harms, OmittedHarms: c.OmittedHarms}) + "."
	}
}

func isAboutOneVersion(f *fault.Fault) bool {
	return f.Reason == candorv1alpha1.ReasonChartDigestMismatch || f.Reason == candorv1alpha1.ReasonChartInvalid || f.Reason == candorv1alpha1.ReasonChartNotFound
}

// IsOptional reports whether the search succeeds even if the version cannot be compared.
func (c *Candidate) IsOptional() bool { return c.IsOther || c.IsLater || c.IsDistant }

// chooseSource prefers the chart's own repository, and then its application's. Charts also list the sources of their sidecars.
func chooseSource(name string, sources []string) string {
	for _, word := range []string{"chart", "helm", "/" + name, ""} {
		for _, stated := range sources {
			source := imageupdate.ParseSource(stated)
			if source != "" && strings.Contains("/"+path.Base(source), word) {
				return source
			}
		}
	}
	return ""
}
