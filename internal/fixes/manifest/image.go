// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

var digits, versionPath = regexp.MustCompile(`\d+`), regexp.MustCompile(`(?i)image|version|tag`)

// Propose returns the smallest edit after which the containers get the proposed image and nothing else changes, except for other uses of
// the image and text that repeats its version. It returns an error only if the Tree or the Renderer fails.
func Propose(ctx context.Context, repository Repository, q Query) (Result, error) {
	if q.Proposed.Tag != "" && !tagPattern.MatchString(q.Proposed.Tag) || q.Proposed.Digest != "" && !digestPattern.MatchString(q.Proposed.Digest) {
		return conclude(Result{}, refuse(NotEditable, "The proposed tag or digest is not valid. Check the registry."))
	}
	e := newExperiment(repository, q.Current.Tag, q.Current.Digest, q.Proposed.Tag, q.Proposed.Digest)
	e.imageRepository = q.Current.Repository
	roots, err := e.findRoots(ctx, q, false)
	namesValue := q.File != "" && q.YAMLPath != ""
	// The user knows which value a plugin reads, whereas a rendering without the plugin can only suggest one.
	prefersNamedValue := namesValue && lacksPlugin(roots)
	if err == nil && !prefersNamedValue {
		return conclude(e.proposeImage(ctx, roots, q))
	}
	failure, otherErr := conclude(Result{}, err)
	var bare *onlyValues
	var result Result
	switch {
	case otherErr != nil || failure.Outcome == InvalidPaths || failure.Outcome == NotEditable:
		return failure, otherErr
	case needsRemote(failure):
		result, err = e.editRemote(ctx, failure.Err, q)
	case namesValue:
		result, err = e.editYAMLPath(ctx, q)
	case errors.As(err, &bare):
		result, err = e.editValues(ctx, bare, q)
	default:
		return failure, nil
	}
	if err == nil {
		result.Unreached = q.NameUnconfirmed()
		err = checkOriginOverrides(q, result.Places[0])
	}
	return conclude(result, err)
}

// findRoots renders the Query's Sources, or else searches for them. Each container or one of its owners is in one of the roots.
func (e *experiment) findRoots(ctx context.Context, q Query, isForChart bool) ([]root, error) {
	if len(q.Sources) == 0 {
		return e.searchRoots(ctx, q, isForChart)
	}

	roots, err := e.renderSources(ctx, q)
	maySearch := len(q.Downstream) > 0 && q.YAMLPath == ""
	if maySearch && hasOtherLayout(err) {
		return e.searchRoots(ctx, q, isForChart)
	}
	return roots, err
}

// hasOtherLayout reports whether an origin's directory is missing, or does not define the workload. That is usual in the branch from which
// CI renders the deployed one.
func hasOtherLayout(err error) bool {
	if broken, isBroken := errors.AsType[*render.Error](err); isBroken {
		return broken.Cause == render.Invalid
	}

	_, isRefused := errors.AsType[*refusal](err)
	_, hasValues := errors.AsType[*onlyValues](err)
	return isRefused && !hasValues
}

func (e *experiment) renderSources(ctx context.Context, q Query) ([]root, error) {
	var roots []root
	for _, source := range q.Sources {
		r, err := e.render(ctx, q.InCluster(source), nil)
		if err != nil {
			return nil, err
		}
		roots = append(roots, r)
	}
	for _, c := range q.Containers {
		if len(findUses(roots, q, c)) == 0 {
			return nil, explainNoUse(roots, c, q)
		}
	}
	return roots, nil
}

// explainNoUse returns the error for a container that none of the roots yields.
func explainNoUse(roots []root, c Container, q Query) error {
	err := refuseOtherResult(roots, fmt.Sprintf("no container %s of %s %s", c.Name, c.Kind, c.Workload),
		"Check that the branch is deployed, and that Git names the image.")
	switch r := roots[0]; {
	case len(r.LooseValues) > 0:
		return &onlyValues{error: err, files: r.LooseValues, isOfRelease: true}
	case r.source.IsChartElsewhere:
		return refuse(NotFound, "The chart of %s is in another Git repository or revision, and the values do not name %s. "+
			"Set the image's repository and tag in the values, or change the chart yourself.", r, q.Current)
	case len(r.Remote) > 0:
		return render.NeedsRemote(r.String(), r.Files...)
	}
	return err
}

func (q Query) isElsewhere(o render.Object) bool {
	return o.Namespace != "" && q.Namespace != "" && o.Namespace != q.Namespace
}

// InCluster returns a Source with the Query's KubeVersion and APIVersions.
func (q Query) InCluster(source render.Source) render.Source {
	source.KubeVersion = q.KubeVersion
	source.APIVersions = q.APIVersions
	return source
}

// use is the position of an image in the renderings of the roots.
type use struct{ root, object, image int }

// in returns an empty Image if an edit has changed the structure of the renderings.
func (u use) in(roots []root) render.Image {
	if objects := roots[u.root].Objects; u.object < len(objects) && u.image < len(objects[u.object].Images) {
		return objects[u.object].Images[u.image]
	}
	return render.Image{}
}

// findUses returns the image of a container. If its workload is not rendered, it returns the uses of the image in the workload's owners,
// in the values of its release, or in the hooks that can have another name in the cluster.
func findUses(roots []root, q Query, c Container) []use {
	var direct, owned []use
	for i, r := range roots {
		for k, o := range r.Objects {
			if q.isElsewhere(o) {
				continue
			}
			isWorkload := o.Kind == c.Kind && o.Name == c.Workload
			isOwner := o.Kind == render.KindValues || slices.Contains(c.Owners, Owner{o.Kind, o.Name})
			isSimilarHook := c.IsHook && o.IsHook && o.Kind == c.Kind
			for n, image := range o.Images {
				reference := ParseImage(image.Reference)
				switch {
				case isWorkload && image.Container == c.Name:
					direct = append(direct, use{i, k, n})
				case !reference.Selects(q.Current) && !reference.Selects(q.Proposed):
				case isOwner, isSimilarHook && image.Container == c.Name:
					owned = append(owned, use{i, k, n})
				}
			}
		}
	}
	if len(direct) > 0 {
		return direct
	}
	return owned
}

func (e *experiment) proposeImage(ctx context.Context, roots []root, q Query) (Result, error) {
	uses, err := findOutdatedUses(roots, q)
	if err != nil {
		return Result{}, err
	}
	for _, u := range uses {
		// Some scanners report no digest.
		q.Current.Digest = cmp.Or(q.Current.Digest, ParseImage(u.in(roots).Reference).Digest)
	}
	for _, r := range roots {
		if err := checkAutomation(q, r.Automated); err != nil {
			return Result{}, err
		}
	}
	places, err := e.findPlaces(ctx, roots, newSubstitution(q.Current, q.Proposed), path.Base(q.Current.Repository))
	if err != nil {
		return Result{}, err
	}
	numbers, err := e.findNumbers(ctx, roots, q)
	if err != nil {
		return Result{}, err
	}
	places = append(places, numbers[:min(len(numbers), max(maxTrials-len(places), 0))]...)
	places = slices.DeleteFunc(places, func(p Place) bool { return q.YAMLPath != "" && p.File == q.File && !q.isYAMLPath(p) && !p.isDigest() })
	e.mayDownload = func(render.Chart) bool { return false }
	kept, after, err := e.findSmallest(ctx, roots, places, func(after []root) int { return countFaults(roots, after, uses, q) })
	if err != nil {
		return Result{}, err
	}
	isRead := slices.ContainsFunc(roots, func(r root) bool { return slices.Contains(r.Files, q.File) })
	if kept == nil && len(q.Sources) > 0 && q.File != "" && q.YAMLPath != "" && !isRead {
		// The file can define the origin itself, which was read from the cluster.
		return e.editYAMLPath(ctx, q)
	}
	if kept == nil {
		return Result{}, explainNoEdit(roots, uses[0], places, q)
	}
	result, err := verifyImage(roots, after, kept, uses[0], q)
	if err != nil {
		return Result{}, err
	}
	return e.extend(ctx, imageEdit{result, roots, after, uses}, places, q)
}

// verifyImage returns the result for places that yield the proposed image, unless they do harm. first is one of the changed uses.
func verifyImage(roots, after []root, kept []Place, first use, q Query) (Result, error) {
	before := ParseImage(first.in(roots).Reference)
	var companions []Image
	for i := range roots {
		moved, changed := findSideEffects(roots, roots[i], after[i], q)
		if changed != "" {
			return Result{}, refuse(NotEditable, "An edit of %s would also change %s. Change the image to %s yourself.", enumerate(kept), changed, q.Proposed)
		}
		companions = append(companions, moved...)
	}
	result, err := verified(roots, after, kept, before, before.replacedBy(q.Proposed))
	if err != nil {
		return Result{}, err
	}
	slices.SortFunc(companions, func(a, b Image) int { return strings.Compare(a.String(), b.String()) })
	result.Companions = slices.CompactFunc(companions, Image.Selects)
	result.Siblings = findSiblings(after, q)
	result.CRDs = findCRDs(roots, after)
	return result, nil
}

// findNumbers returns the values from which a template can compose the tag, as in "patch: 4". The tags must differ in only that number.
func (e *experiment) findNumbers(ctx context.Context, roots []root, q Query) ([]Place, error) {
	old, changed := digits.FindAllString(q.Current.Tag, -1), digits.FindAllString(q.Proposed.Tag, -1)
	if len(old) != len(changed) {
		return nil, nil
	}
	var from, to []string
	for i := range old {
		if old[i] != changed[i] {
			from, to = append(from, cmp.Or(strings.TrimLeft(old[i], "0"), "0")), append(to, cmp.Or(strings.TrimLeft(changed[i], "0"), "0"))
		}
	}
	if len(from) != 1 {
		return nil, nil
	}
	places, err := e.findPlaces(ctx, roots, newSubstitution(Image{Tag: from[0]}, Image{Tag: to[0]}), path.Base(q.Current.Repository))
	places = slices.DeleteFunc(places, func(p Place) bool {
		return p.word != from[0] || p.parent == nil || !versionPath.MatchString(p.YAMLPath)
	})
	for i := range places {
		places[i].isPlain = false // a number stays a number
	}
	return places, err
}

func (q Query) isYAMLPath(p Place) bool { return strings.TrimLeft(q.YAMLPath, "$.") == p.YAMLPath }

// findOutdatedUses returns the uses that have the running image, which is at least one. All others must have the proposed image.
func findOutdatedUses(roots []root, q Query) ([]use, error) {
	var outdated []use
	isPushedAgain := false
	for _, c := range q.Containers {
		for _, u := range findUses(roots, q, c) {
			r, got := roots[u.root], ParseImage(u.in(roots).Reference)
			switch {
			case got.Selects(q.Proposed):
				isPushedAgain = isPushedAgain || got.Selects(q.Current)
			case got.Selects(q.Current):
				outdated = append(outdated, u)
			case got.Repository == "" && r.Objects[u.object].IsEncrypted:
				return nil, refuse(NotEditable, "The image of %s %s is encrypted with SOPS. Change it to %s yourself.", c.Kind, c.Workload, q.Proposed)
			default:
				other := fmt.Sprintf("%s for container %s of %s %s, but %s is running",
					cmp.Or(u.in(roots).Reference, "no valid image"), c.Name, c.Kind, c.Workload, q.Current)
				return nil, refuseOtherResult([]root{r}, other, adviseOtherImage(got, q))
			}
		}
	}
	switch {
	case len(outdated) > 0:
		return outdated, nil
	case isPushedAgain:
		return nil, notPinned(enumerate(roots))
	}
	return nil, alreadyUpdated(enumerate(roots))
}

// adviseOtherImage returns the remedy if Git has another image than the workload.
func adviseOtherImage(inGit Image, q Query) string {
	hasSameName := path.Base(inGit.Repository) == path.Base(q.Current.Repository)
	isMirrored := hasSameName && !isSameRepository(inGit.Repository, q.Current.Repository)
	if isMirrored && inGit.Tag == q.Current.Tag {
		return "Set the running image in Git, or let admission rewrite only Pods, because a webhook has probably changed the workload's registry."
	}
	return "Deploy the branch, or set the running image in Git."
}

func notPinned(where string) error {
	return refuse(NotPinned, "The tag in %s was pushed again, so Git needs no change. Restart the workload with imagePullPolicy Always.", where)
}

func alreadyUpdated(where string) error {
	return refuse(AlreadyUpdated, "Git already sets the proposed image in %s. Deploy that commit.", where)
}

// checkAutomation refuses an image that is in one of the image lists of Argo CD Image Updater.
func checkAutomation(q Query, lists []string) error {
	for _, word := range wordPattern.FindAllString(strings.Join(lists, ","), -1) {
		if isSameRepository(ParseImage(word).Repository, q.Current.Repository) {
			return refuse(NotEditable, "Argo CD Image Updater manages %s. Allow tag %s there.", q.Current.Repository, q.Proposed.Tag)
		}
	}
	return nil
}

// countFaults counts the parts of the uses that do not have their proposed value. An operator can read a field "version" in addition to the
// image, so that is a part too.
func countFaults(before, after []root, uses []use, q Query) int {
	faults := 0
	for _, u := range uses {
		old, got := u.in(before), u.in(after)
		want, image := ParseImage(old.Reference).replacedBy(q.Proposed), ParseImage(got.Reference)
		version, _ := newSubstitution(q.Current, q.Proposed).apply(old.Version)
		for _, isRight := range []bool{image.Repository == want.Repository, image.Tag == want.Tag, image.Digest == want.Digest, got.Version == version} {
			if !isRight {
				faults++
			}
		}
	}
	return faults
}

// remedyForSpec is the next step if a version is in the spec of an origin, but in no file.
func remedyForSpec(r root) string {
	for _, link := range r.source.Chain {
		if link["kind"] == deployer.KindApplicationSet {
			return "Change the version in " + describeLink(link) + " or its generators yourself."
		}
	}
	return "Change the version yourself."
}

func explainNoEdit(roots []root, u use, tried []Place, q Query) error {
	r, effect := roots[u.root], ""
	if len(tried) > 0 {
		effect = ", and changing " + enumerate(tried) + " does not yield " + q.Proposed.String()
	}
	if q.File != "" && q.YAMLPath != "" {
		return refuse(NotFound, "The value at %s in %s does not set %s%s. Correct or remove gitOpsRepo.yamlPath.", q.YAMLPath, q.File, q.Current, effect)
	}
	if len(r.LiveOverrides) > 0 {
		return refuseLiveOverrides(r.LiveOverrides, q)
	}
	if link := findOverride(r.source, q.Current); link != nil {
		return refuse(NotFound, "%s sets the version of %s in its spec, but no value in the files that %s reads changes that spec. %s",
			describeLink(link), q.Current, r, remedyForSpec(r))
	}
	if chart := r.Objects[u.object].Chart; chart != nil {
		return refuse(NotFound, "Chart %s %s sets the tag or the digest of %s%s. Update the chart.", chart.Name, chart.Version, q.Current, effect)
	}
	return refuse(NotFound, "No file that %s reads sets the tag and the digest of %s%s. Set them in one of these files.", r, q.Current, effect)
}
