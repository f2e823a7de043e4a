// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"context"
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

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
	roots, err := e.findRoots(ctx, q, false)
	if err == nil {
		return conclude(e.proposeImage(ctx, roots, q))
	}
	failure, otherErr := conclude(Result{}, err)
	var bare *onlyValues
	switch {
	case otherErr != nil || failure.Outcome == InvalidPaths || failure.Outcome == NotEditable:
		return failure, otherErr
	case q.File != "" && q.YAMLPath != "":
		return conclude(e.editYAMLPath(ctx, q))
	case errors.As(err, &bare):
		return conclude(e.editValues(ctx, bare, q))
	}
	return failure, nil
}

// findRoots renders the Query's Sources, or else searches for them. Each container or one of its owners is in one of the roots.
func (e *experiment) findRoots(ctx context.Context, q Query, isForChart bool) ([]root, error) {
	if len(q.Sources) == 0 {
		return e.searchRoots(ctx, q, isForChart)
	}
	var roots []root
	for _, source := range q.Sources {
		r, err := e.render(ctx, q.inCluster(source), nil)
		if err != nil {
			return nil, err
		}
		roots = append(roots, r)
	}
	for _, c := range q.Containers {
		if len(findUses(roots, q, c)) == 0 {
			return nil, refuse(NotFound, "%s%s yields no container %s of %s %s. Check that the branch is deployed, and that Git names the image.",
				enumerate(roots), describeOmitted(roots), c.Name, c.Kind, c.Workload)
		}
	}
	return roots, nil
}

func (q Query) inCluster(source render.Source) render.Source {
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

// findUses returns the image of a container. If its workload is not rendered, it returns the uses of the image in the workload's owners.
func findUses(roots []root, q Query, c Container) []use {
	var direct, owned []use
	for i, r := range roots {
		for k, o := range r.Objects {
			if o.Namespace != "" && q.Namespace != "" && o.Namespace != q.Namespace {
				continue
			}
			isWorkload, isOwner := o.Kind == c.Kind && o.Name == c.Workload, slices.Contains(c.Owners, Owner{o.Kind, o.Name})
			for n, image := range o.Images {
				reference := ParseImage(image.Reference)
				switch {
				case isWorkload && image.Container == c.Name:
					direct = append(direct, use{i, k, n})
				case isOwner && (reference.Selects(q.Current) || reference.Selects(q.Proposed)):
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
	before := ParseImage(uses[0].in(roots).Reference)
	isRead := slices.ContainsFunc(roots, func(r root) bool { return slices.Contains(r.Files, q.File) })
	if kept == nil && len(q.Sources) > 0 && q.File != "" && q.YAMLPath != "" && !isRead {
		// The file can define the origin itself, which was read from the cluster.
		return e.editYAMLPath(ctx, q)
	}
	if kept == nil {
		return Result{}, explainNoEdit(roots, uses[0], places, q)
	}
	for i := range roots {
		if changed := findSideEffect(roots, roots[i], after[i], q); changed != "" {
			return Result{}, refuse(NotEditable, "An edit of %s would also change %s. Give the image a value of its own, or change it to %s yourself.",
				enumerate(kept), changed, q.Proposed)
		}
	}
	return verified(roots, kept, before, before.replacedBy(q.Proposed))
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
				return nil, refuse(NotFound, "%s%s yields %s for container %s of %s %s, but %s is running. "+
					"Deploy the branch, or set the running image in Git.",
					r, describeOmitted([]root{r}), cmp.Or(u.in(roots).Reference, "no valid image"), c.Name, c.Kind, c.Workload, q.Current)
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

// findSideEffect describes a change between two renderings that the new image does not explain. It returns "" if there is none.
func findSideEffect(roots []root, before, after root, q Query) string {
	old, changed := slices.Concat(before.Parents, before.Objects), slices.Concat(after.Parents, after.Objects)
	if len(old) != len(changed) {
		return "the number of resources"
	}
	if len(after.SchemaErrors) > len(before.SchemaErrors) {
		return "the values so that the chart's schema rejects " + enumerate(after.SchemaErrors)
	}
	for i, o := range old {
		switch {
		case o.Hash != changed[i].Hash || len(o.Images) != len(changed[i].Images):
			return o.Kind + " " + o.Name
		case o.Name != changed[i].Name && !slices.Contains([]string{"ConfigMap", "Secret", "Job"}, o.Kind):
			return "the name of " + o.Kind + " " + o.Name
		case o.Deploys != nil && o.Deploys.Hash != changed[i].Deploys.Hash && !isInChain(roots, o):
			return o.Kind + " " + o.Name + ", which was not rendered"
		}
		for k, image := range o.Images {
			from, to := ParseImage(image.Reference), ParseImage(changed[i].Images[k].Reference)
			// Values in a ConfigMap can lack the registry, which a chart adds.
			if image.Container == "" && strings.HasSuffix(q.Current.Repository, "/"+from.Repository) {
				from.Repository, to.Repository = q.Current.Repository, q.Current.Repository
			}
			if from != to && (!from.Selects(q.Current) || to != from.replacedBy(q.Proposed)) {
				return "image " + from.String() + " in " + o.Kind + " " + o.Name
			}
		}
	}
	return ""
}

// isInChain reports whether one of the roots has rendered what a resource deploys.
func isInChain(roots []root, o render.Object) bool {
	for _, r := range roots {
		for _, link := range r.source.Chain {
			metadata, _ := link["metadata"].(map[string]any)
			namespace, _ := metadata["namespace"].(string)
			if link["kind"] == o.Kind && metadata["name"] == o.Name && (namespace == "" || o.Namespace == "" || namespace == o.Namespace) {
				return true
			}
		}
	}
	return false
}

func explainNoEdit(roots []root, u use, tried []Place, q Query) error {
	r, effect := roots[u.root], ""
	if len(tried) > 0 {
		effect = ", and changing " + enumerate(tried) + " does not yield " + q.Proposed.String()
	}
	if q.File != "" && q.YAMLPath != "" {
		return refuse(NotFound, "The value at %s in %s does not set %s%s. Correct or remove gitOpsRepo.yamlPath.", q.YAMLPath, q.File, q.Current, effect)
	}
	if chart := r.Objects[u.object].Chart; chart != nil {
		return refuse(NotFound, "Chart %s %s sets the tag or the digest of %s%s. Update the chart.", chart.Name, chart.Version, q.Current, effect)
	}
	return refuse(NotFound, "No file that %s reads sets the tag and the digest of %s%s. Set them in one of these files.", r, q.Current, effect)
}
