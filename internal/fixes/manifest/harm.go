// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// findOutranking returns an omitted input that can override an edit, or "".
func findOutranking(before, after root) string {
	for _, input := range slices.Sorted(maps.Keys(after.Outranked)) {
		if hash, exists := before.Outranked[input]; exists && hash != after.Outranked[input] {
			return input
		}
	}
	return ""
}

// checkImmutable refuses an edit that the API server would refuse.
func checkImmutable(before, after root, places []Place, version string) error {
	refusals := render.ListRefusals(slices.Concat(before.Parents, before.Objects), slices.Concat(after.Parents, after.Objects))
	if len(refusals) == 0 {
		return nil
	}

	// The refusal can be all that keeps a workload from starting without its data, so only a Job may simply be replaced.
	first := refusals[max(slices.IndexFunc(refusals, func(r render.Refusal) bool { return r.HoldsData() }), 0)]
	remedy := "Look in the release notes for the upgrade steps before you change the version to %s."
	switch {
	case first.HoldsData():
		remedy = "Replacing that resource would lose its data, so keep the field's value when you change the version to %s."
	case first.Kind == "Job":
		remedy = "Make that resource a hook or force its replacement, or delete it when you change the version to %s."
	}
	return refuse(NotEditable, "An edit of %s would also change %s %s in a field that the API server refuses to change, %s. "+remedy,
		enumerate(places), first.Kind, first.Name, first.Field, version)
}

// findSideEffects compares the renderings before and after the edit of an image. changed describes a difference that neither the image nor
// its companions explain, or is "".
func findSideEffects(roots []root, before, after root, q Query) (companions []Image, changed string) {
	old, edited := slices.Concat(before.Parents, before.Objects), slices.Concat(after.Parents, after.Objects)
	if len(old) != len(edited) {
		return nil, "the number of resources"
	}
	if len(after.SchemaErrors) > len(before.SchemaErrors) {
		return nil, "the values so that the chart's schema rejects " + enumerate(after.SchemaErrors)
	}
	for i, o := range old {
		switch {
		case o.Hash != edited[i].Hash || len(o.Images) != len(edited[i].Images):
			return nil, o.Kind + " " + o.Name
		case o.Name != edited[i].Name && !slices.Contains([]string{"ConfigMap", "Secret", "Job"}, o.Kind):
			return nil, "the name of " + o.Kind + " " + o.Name
		case deploysUnseenChange(roots, o, edited[i]):
			return nil, o.Kind + " " + o.Name + ", which was not rendered"
		}
		for k, image := range o.Images {
			from, to := ParseImage(image.Reference), ParseImage(edited[i].Images[k].Reference)
			// Values in a ConfigMap can lack the registry, which a chart adds.
			if image.Container == "" && strings.HasSuffix(q.Current.Repository, "/"+from.Repository) {
				from.Repository, to.Repository = q.Current.Repository, q.Current.Repository
			}
			switch {
			case from == to:
			case from.Selects(q.Current) && to == from.replacedBy(q.Proposed):
			case isCompanion(from, to, q):
				companions = append(companions, to)
			default:
				return nil, "image " + from.String() + " in " + o.Kind + " " + o.Name
			}
		}
	}
	return companions, ""
}

// isCompanion reports whether another image of the same publisher gets the same change of its tag, as a worker does with its server. An
// image with a digest would not change.
func isCompanion(from, to Image, q Query) bool {
	hasSameTags := from.Tag == q.Current.Tag && from.Digest == "" && to == Image{Repository: from.Repository, Tag: q.Proposed.Tag}
	return hasSameTags && hasSamePublisher(from, q.Current)
}

// hasSamePublisher is false for the official images on Docker Hub.
func hasSamePublisher(image, other Image) bool {
	sibling := path.Join(path.Dir(other.Repository), path.Base(image.Repository))
	isOfficial := isSameRepository(sibling, path.Base(sibling))
	return !isOfficial && isSameRepository(sibling, image.Repository)
}

// findSiblings returns the value of Result.Siblings.
func findSiblings(after []root, q Query) []Image {
	if q.Current.Tag == q.Proposed.Tag {
		return nil
	}

	var siblings []Image
	for _, r := range after {
		for _, image := range containerImages(r) {
			isOther := !isSameRepository(image.Repository, q.Current.Repository)
			if isOther && image.Tag == q.Current.Tag && hasSamePublisher(image, q.Current) {
				siblings = append(siblings, Image{Repository: image.Repository, Tag: image.Tag})
			}
		}
	}

	slices.SortFunc(siblings, func(a, b Image) int { return strings.Compare(a.Repository, b.Repository) })
	return slices.Compact(siblings)
}

// findCRDs returns the CRDs of a controller whose image an edit changes, or "". The edit must have no side effects.
func findCRDs(before, after []root) string {
	for i, r := range before {
		for k, o := range r.Objects {
			for n, image := range o.Images {
				if crds := o.Controllers[image.Container]; crds != "" && image != (use{i, k, n}).in(after) {
					return crds
				}
			}
		}
	}
	return ""
}

// findOtherRelease describes what the edit of a chart's version changes outside its release, or returns "".
func findOtherRelease(before, after root) string {
	if len(before.Parents) != len(after.Parents) {
		return "the number of resources"
	}
	for i, o := range before.Parents {
		edited := after.Parents[i]
		hasOtherImages := !slices.Equal(o.Images, edited.Images) || !slices.Equal(o.Operands, edited.Operands)
		if hasOtherImages || deploysUnseenChange([]root{before}, o, edited) {
			return o.Kind + " " + o.Name
		}
	}
	return ""
}

// changesTemplate reports whether an edit changes an ApplicationSet. The renderings must have equally many Parents.
func changesTemplate(before, after root) bool {
	for i, o := range before.Parents {
		if o.Kind == deployer.KindApplicationSet && deploysChange(o, after.Parents[i]) {
			return true
		}
	}
	return false
}

func deploysChange(before, after render.Object) bool {
	return before.Deploys != nil && after.Deploys != nil && before.Deploys.Hash != after.Deploys.Hash
}

// deploysUnseenChange reports whether an edit changes a resource of Flux or Argo CD that none of the roots has rendered.
func deploysUnseenChange(roots []root, before, after render.Object) bool {
	return deploysChange(before, after) && !slices.ContainsFunc(roots, func(r root) bool {
		return slices.ContainsFunc(r.source.Chain, func(link render.Resource) bool { return isResource(link, before) })
	})
}

func isResource(link render.Resource, o render.Object) bool {
	m := metadataOf(link)
	isInNamespace := m.Namespace == "" || o.Namespace == "" || m.Namespace == o.Namespace
	return link["kind"] == o.Kind && m.Name == o.Name && isInNamespace
}

func metadataOf(link render.Resource) deployer.Metadata {
	return deployer.Read[deployer.Metadata](link["metadata"])
}

func describeLink(link render.Resource) string {
	return fmt.Sprint(link["kind"], " ", metadataOf(link).Name)
}
