// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/chartupdate"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// incomparable has a phrase for chartupdate.Candidate.Decline.
type incomparable struct {
	phrase   string
	isDenied bool
}

// Error implements error.
func (e incomparable) Error() string { return e.phrase }

// imageResolver finds the digests of the images that the versions of one chart set. It requests each tag once.
type imageResolver struct {
	*Sources
	registries registries
	u          *candorv1alpha1.ImageUpdate
	settings   *imageupdate.Settings
	digests    map[candorv1alpha1.Artifact]string
}

// resolveVersions returns u's new candidates. A version that still sets the same images keeps its verdict. If an image cannot be found,
// the version is declined in found.
func (r *Reconciler) resolveVersions(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, found *chartupdate.Result,
) ([]candorv1alpha1.Candidate, error) {
	if err := r.declineUnrendered(ctx, u.Namespace, found); err != nil {
		return nil, err
	}
	resolver := imageResolver{&r.Sources, r.registries, u, settings, map[candorv1alpha1.Artifact]string{}}
	var candidates []candorv1alpha1.Candidate
	for i := range found.Candidates {
		version := &found.Candidates[i]
		rejectIfIgnored(version, settings)
		images, err := resolver.resolveChanges(ctx, version.Changes)
		if problem, isIncomparable := errors.AsType[incomparable](err); isIncomparable {
			version.Decline(problem.phrase)
			version.IsUnread = problem.isDenied
		} else if _, isFault := errors.AsType[*fault.Fault](err); isFault && version.IsOptional() {
			version.Decline("sets an image whose registry Candor cannot read")
			version.IsUnread = true
		} else if err != nil {
			return nil, err
		}
		c := newChartCandidate(u.Spec.Image, found, *version, images)
		known := slices.IndexFunc(u.Status.Candidates, func(old candorv1alpha1.Candidate) bool {
			return old.Chart != nil && old.Chart.Version == version.Version && slices.Equal(old.Chart.Images, images)
		})
		switch {
		case len(images) == 0:
		case known >= 0:
			c = imageupdate.KeepVerdict(u.Status.Candidates[known], c.Chart)
			c.Source = version.Source
		default:
			switch err := resolver.checkAccess(ctx, version.Changes); {
			case isDenied(err):
				version.Decline("sets an image to which the registry denies access")
				c = newChartCandidate(u.Spec.Image, found, *version, nil)
			case err != nil:
				return nil, err
			}
		}
		candidates = append(candidates, c)
	}
	return candidates, nil
}

// rejectIfIgnored rejects a distant version that changes an ignored image. Most distant versions change all images, so it would otherwise
// end the updates to the nearer versions too.
func rejectIfIgnored(version *chartupdate.Candidate, settings *imageupdate.Settings) {
	i := slices.IndexFunc(version.Changes, func(change chartupdate.Change) bool { return settings.IgnoresImage(change.From) })
	if i < 0 || !version.IsDistant || version.IsOther {
		return
	}

	version.Verdict = candorv1alpha1.VerdictRejected
	version.Message = fmt.Sprintf("Chart version %s changes %s, which spec.fixes.rules.ignore lists.",
		version.Version, imageupdate.DescribeImage(version.Changes[i].From))
	version.Changes = nil
}

// declineUnrendered declines the versions that need a scan if the renderings lack both an input and a container that runs.
func (r *Reconciler) declineUnrendered(ctx context.Context, namespace string, found *chartupdate.Result) error {
	needsScan := func(c chartupdate.Candidate) bool { return c.Verdict == "" }
	if found.Omitted == "" || !slices.ContainsFunc(found.Candidates, needsScan) {
		return nil
	}
	missing, err := r.workloads.findUnrendered(ctx, namespace, found.Containers)
	if missing == nil {
		return err
	}
	for i, c := range found.Candidates {
		if needsScan(c) {
			found.Candidates[i].Decline("may change " + missing.String())
			found.Candidates[i].Message = fmt.Sprintf("Candor cannot compare %s, because it renders the chart without %.150s. "+
				"Set the values that enable it in the release itself, or review chart version %s yourself.", missing, found.Omitted, c.Version)
		}
	}
	return nil
}

// newChartCandidate returns a candidate whose tag and digest are those of the image that replaces the running one, if any.
func newChartCandidate(
	running candorv1alpha1.Artifact, found *chartupdate.Result, version chartupdate.Candidate, images []candorv1alpha1.ImageChange,
) candorv1alpha1.Candidate {
	own := version.Image
	hasSameDigests := len(images) == 0 && version.Verdict == ""
	if hasSameDigests || chartupdate.Yields(own, running) {
		own = running
	}
	if i := slices.IndexFunc(images, func(change candorv1alpha1.ImageChange) bool { return change.From == running }); i >= 0 {
		own = images[i].To
	}
	c := candorv1alpha1.Candidate{
		Tag: cmp.Or(own.Tag, imageupdate.NoTag), Digest: cmp.Or(own.Digest, imageupdate.NoDigest), Source: version.Source,
		Verdict: version.Verdict, Message: findings.Clean(version.Message, 512),
		Chart: &candorv1alpha1.ChartUpdate{
			Name: found.Name, Repository: found.Repository, Release: found.Release, CurrentVersion: found.CurrentVersion, Version: version.Version,
			Step: version.Step, Images: images,
			ResourcesCompared: len(images) > 0, Harms: version.Harms, OmittedHarms: version.OmittedHarms,
		},
	}
	if c.Verdict == candorv1alpha1.VerdictSkipped {
		return imageupdate.SkipBeyondScope(c)
	}
	if len(images) > 0 {
		c.Chart.NotCompared = findings.Clean(version.NotCompared, 512)
	}
	if c.Verdict == candorv1alpha1.VerdictUnknown {
		c.Reason = candorv1alpha1.UnknownNotComparable
	}
	if hasSameDigests {
		c.Verdict, c.Message = candorv1alpha1.VerdictRejected, fmt.Sprintf("Chart version %s changes no images.", version.Version)
		version.ChangesNoImage = true
	}
	if version.ChangesNoImage {
		c.Removed, c.Added = &candorv1alpha1.VulnerabilitySet{}, &candorv1alpha1.VulnerabilitySet{}
	}
	return c
}

func (r imageResolver) resolveChanges(ctx context.Context, changes []chartupdate.Change) ([]candorv1alpha1.ImageChange, error) {
	var images []candorv1alpha1.ImageChange
	for _, change := range changes {
		from, err := r.findRunning(ctx, change)
		if err != nil {
			return nil, err
		}
		to, err := r.resolve(ctx, change.To)
		if err != nil {
			return nil, err
		}
		images = append(images, candorv1alpha1.ImageChange{From: from, To: to})
	}
	if !slices.ContainsFunc(images, func(change candorv1alpha1.ImageChange) bool { return change.From.Digest != change.To.Digest }) {
		return nil, nil
	}
	return images, nil
}

// findRunning returns the image that the scanner reported for the changed containers. A container that does not run, such as that of a
// hook, has the image to which its tag refers.
func (r imageResolver) findRunning(ctx context.Context, change chartupdate.Change) (candorv1alpha1.Artifact, error) {
	if chartupdate.Yields(change.From, r.u.Spec.Image) {
		return r.u.Spec.Image, nil
	}
	for _, c := range change.Containers {
		if c.IsField() || c.Namespace != r.u.Namespace { // a field has no report, and those in other namespaces are not for this tenant
			continue
		}
		view, err := reader.Reader{Cluster: r.Cluster}.Read(ctx, r.reportType(r.u), findings.Identity{
			Provider: imageupdate.ProviderOf(r.u), Namespace: c.Namespace, Kind: c.Kind, Name: c.Workload, Container: c.Name,
		})
		if err != nil {
			return change.From, err
		}
		reports := view.Reports()
		for _, report := range reports {
			if chartupdate.Yields(change.From, report.Artifact) {
				return report.Artifact, nil
			}
		}
		if len(reports) > 0 && c.Kind != jobKind { // a finished Job keeps its image
			return change.From, incomparable{phrase: fmt.Sprintf("changes %s, which does not run the image that the deployed version yields", c)}
		}
	}
	return r.resolve(ctx, change.From)
}

func (r imageResolver) resolve(ctx context.Context, image candorv1alpha1.Artifact) (candorv1alpha1.Artifact, error) {
	if image.Digest != "" {
		return image, nil
	}
	if _, isKnown := r.digests[image]; !isKnown {
		err := r.registries.withRepository(ctx, r.u, image, r.settings, func(repository *registry.Repository) (err error) {
			r.digests[image], err = repository.Resolve(ctx, image.Tag)
			return err
		})
		if isDenied(err) { // another version may not need this repository
			delete(r.digests, image)
			return image, incomparable{phrase: fmt.Sprintf("needs a scan of %s, to which the registry denies access", imageupdate.DescribeImage(image)), isDenied: true}
		}
		if err != nil {
			return image, err
		}
	}
	if r.digests[image] == "" {
		return image, incomparable{phrase: fmt.Sprintf("needs a scan of %s, which the registry does not have", imageupdate.DescribeImage(image))}
	}
	image.Digest = r.digests[image]
	return image, nil
}

// checkAccess covers the new images that the chart sets by digest, for which resolve sends no request.
func (r imageResolver) checkAccess(ctx context.Context, changes []chartupdate.Change) error {
	for _, change := range changes {
		if change.To.Digest == "" {
			continue
		}
		check := func(repository *registry.Repository) error { return repository.CheckAccess(ctx, change.To.Digest) }
		if err := r.registries.withRepository(ctx, r.u, change.To, r.settings, check); err != nil {
			return err
		}
	}
	return nil
}
