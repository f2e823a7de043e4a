// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"context"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// exactVersion matches a chart's version that is not a range.
var exactVersion = regexp.MustCompile(`^v?\d+\.\d+\.\d+([-+_][\w.+-]+)?$`)

// ChartQuery describes a deployed chart and its replacement.
type ChartQuery struct {
	Source render.Source
	// Current and Proposed need a Name and a Version. If Git pins the digest of an OCI chart, Proposed needs a Digest too.
	Current, Proposed render.Chart
	// Images, if set, are the scanned changes. The edit must change exactly these images.
	Images []ImageChange
}

// ImageChange is an image that a new version of a chart replaces.
type ImageChange struct{ From, To Image }

// ProposeChart returns the edit after which the Source downloads the proposed version of a chart, and the same versions of other charts. The
// Result's Image has the chart's name, version and digest. It returns an error only if the Tree or the Renderer fails.
func ProposeChart(ctx context.Context, repository Repository, q ChartQuery) (Result, error) {
	if !exactVersion.MatchString(q.Proposed.Version) {
		return conclude(Result{}, refuse(NotEditable, "The proposed version of chart %s is not valid. Check the chart repository.", q.Current.Name))
	}
	return conclude(newExperiment(repository).proposeChart(ctx, q))
}

func (e *experiment) proposeChart(ctx context.Context, q ChartQuery) (Result, error) {
	r, err := e.render(ctx, q.Source, nil)
	if err != nil {
		return Result{}, err
	}
	current, err := findChart(r, q)
	if err != nil {
		return Result{}, err
	}
	before := Image{Repository: current.Name, Tag: current.Version, Digest: current.Digest}
	version := spellLike(q.Proposed.Version, current.Version)
	if isSelectedByTag(r, current) { // a tag cannot contain a plus sign
		version = strings.ReplaceAll(version, "+", "_")
	}
	after := before.replacedBy(Image{Tag: version, Digest: q.Proposed.Digest})
	if before.Digest != "" && !digestPattern.MatchString(after.Digest) {
		return Result{}, refuse(NotEditable, "%s pins the digest of chart %s. Change it to version %s yourself.", r, current.Name, q.Proposed.Version)
	}
	proposed := current
	proposed.Version, proposed.Digest = after.Tag, after.Digest
	roots := []root{r}
	places, err := e.findPlaces(ctx, roots, newSubstitution(before, after), current.Name)
	if err != nil {
		return Result{}, err
	}
	if i := slices.IndexFunc(places, func(p Place) bool { return isLockOf(p, current.Name) }); i >= 0 {
		return Result{}, refuse(NotEditable, "%s locks the version of chart %s. Set version %s in Chart.yaml and run helm dependency update.",
			places[i].File, current.Name, q.Proposed.Version)
	}
	// A tag and a digest change in two steps. The digest decides which archive is downloaded.
	e.mayDownload = func(chart render.Chart) bool {
		return chart.Repository == current.Repository && chart.Name == current.Name
	}
	kept, changed, err := e.findSmallest(ctx, roots, places, func(after []root) int { return countChartFaults(r, after[0], current, proposed) })
	if err != nil {
		return Result{}, err
	}
	if kept == nil {
		return Result{}, refuse(NotFound, "No value in the files that %s reads changes chart %s from %s to a version %s that can be rendered. %s",
			r, current.Name, q.Current.Version, q.Proposed.Version, remedyForChart(r))
	}
	if other := findOtherRelease(r, changed[0]); other != "" {
		return Result{}, refuse(NotEditable, "An edit of %s would also change %s, whose images were not compared. "+
			"Give each release a version of its own, or change the version yourself.", enumerate(kept), other)
	}
	if unexpected := findUnscanned(r, changed[0], q.Images); unexpected != "" {
		return Result{}, refuse(NotEditable, "With the values in Git, chart %s %s %s. Deploy the branch, or change the version yourself.",
			current.Name, q.Proposed.Version, unexpected)
	}
	return verified(roots, changed, kept, before, after)
}

// remedyForChart names the resource that has the version, if no rendered file defines it.
func remedyForChart(r root) string {
	for _, source := range r.source.Related {
		isInGit := slices.ContainsFunc(r.Parents, func(o render.Object) bool { return isResource(source, o) })
		if source["kind"] == deployer.KindOCIRepository && !isInGit {
			return "Change the version in " + describeLink(source) + " yourself."
		}
	}
	return remedyForSpec(r)
}

// normalizeVersion removes the differences between a chart's version and its OCI tag.
func normalizeVersion(version string) string {
	return strings.ReplaceAll(strings.TrimPrefix(version, "v"), "_", "+")
}

// spellLike gives a version the prefix v if the example has it.
func spellLike(version, example string) string {
	if strings.HasPrefix(example, "v") {
		return "v" + strings.TrimPrefix(version, "v")
	}
	return strings.TrimPrefix(version, "v")
}

// isSelectedByTag reports whether Git names an OCI chart by its tag, as an OCIRepository does. Other resources name its version.
func isSelectedByTag(r root, chart render.Chart) bool {
	if !strings.HasPrefix(chart.Repository, "oci://") {
		return false
	}

	isInGit := slices.ContainsFunc(r.Parents, func(o render.Object) bool { return o.Kind == deployer.KindOCIRepository })
	isInCluster := slices.ContainsFunc(r.source.Related, func(o render.Resource) bool { return o["kind"] == deployer.KindOCIRepository })
	isInline := slices.ContainsFunc(r.source.Chain, func(o render.Resource) bool { return deployer.Read[deployer.HelmRelease](o).HasInlineSource() })
	return isInGit || isInCluster || isInline || strings.Contains(chart.Version, "_")
}

// findChart returns the deployed chart as Git names it.
func findChart(r root, q ChartQuery) (render.Chart, error) {
	err := refuse(NotFound, "%s does not download chart %s. Check that the branch is deployed.", r, q.Current.Name)
	for _, chart := range r.Charts {
		isPinned := chart.Digest != "" && chart.Version == ""
		switch version := normalizeVersion(chart.Version); {
		case chart.Name != q.Current.Name:
		case version == normalizeVersion(q.Proposed.Version) || isPinned && chart.Digest == q.Proposed.Digest:
			err = refuse(AlreadyUpdated, "Git already sets version %s of chart %s in %s. Deploy that commit.", q.Proposed.Version, chart.Name, r)
		case !isPinned && !exactVersion.MatchString(chart.Version):
			err = refuse(NotEditable, "%s selects chart %s by the version range %q. Change the range so that it selects %s.",
				r, chart.Name, chart.Version, q.Proposed.Version)
		case isPinned || version == normalizeVersion(q.Current.Version):
			return chart, nil
		default:
			err = refuse(NotFound, "%s yields version %s of chart %s, but %s is running. Deploy the branch.", r, chart.Version, chart.Name, q.Current.Version)
		}
	}
	return render.Chart{}, err
}

func isLockOf(p Place, chart string) bool {
	return slices.Contains([]string{"Chart.lock", "requirements.lock"}, path.Base(p.File)) && child(p.parent, "name").Value == chart
}

// countChartFaults counts the resources that still come from the current chart, and the parts of the downloads that are not as proposed.
func countChartFaults(before, after root, current, proposed render.Chart) int {
	faults := 0
	for _, chart := range after.Charts {
		if chart == proposed || chart != current && slices.Contains(before.Charts, chart) {
			continue
		}
		for _, isRight := range []bool{chart.Version == proposed.Version, chart.Digest == proposed.Digest} {
			if !isRight {
				faults++
			}
		}
	}
	for _, o := range after.Objects {
		if o.Chart != nil && *o.Chart == current {
			faults++
		}
	}
	return faults
}

// findUnscanned describes a difference between the changes of two renderings and the scanned changes. It returns "" if there is none.
func findUnscanned(before, after root, scanned []ImageChange) string {
	if len(scanned) == 0 {
		return ""
	}
	old, changed := containerImages(before), containerImages(after)
	for _, image := range changed {
		if !slices.Contains(old, image) && !slices.ContainsFunc(scanned, func(c ImageChange) bool { return image.Selects(c.To) }) {
			return "yields " + image.String() + ", which was not scanned"
		}
	}

	for _, o := range after.Objects { // these are scanned only if they run
		for _, reference := range o.Arguments {
			changed = append(changed, ParseImage(reference))
		}
	}
	for _, c := range scanned {
		if !slices.ContainsFunc(changed, func(image Image) bool { return image.Selects(c.To) }) {
			return "does not yield " + c.To.String()
		}
	}
	return ""
}

func containerImages(r root) []Image {
	var images []Image
	for _, o := range r.Objects {
		for _, image := range slices.Concat(o.Images, o.Operands) {
			if image.Container != "" {
				images = append(images, ParseImage(image.Reference))
			}
		}
	}
	return images
}
