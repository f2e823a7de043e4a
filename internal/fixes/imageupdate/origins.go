// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Inventory decides which ImageUpdates a namespace needs: one for each image and origin, because each can have one pull request.
type Inventory struct {
	Settings *Settings
	Findings []*candorv1alpha1.Finding
	Existing []candorv1alpha1.ImageUpdate
	// OriginOf returns the OriginKey of a workload. It is called only for an image that may need several ImageUpdates.
	OriginOf func(candorv1alpha1.WorkloadReference) string
}

// OriginKey identifies an origin, which can be nil. It is empty if no resource has confirmed that it deploys the workload.
func OriginKey(o *candorv1alpha1.Origin) string {
	if o == nil || o.Kind == "" {
		return ""
	}
	return o.Kind + " " + o.Namespace + "/" + o.Name
}

// Specs returns the specs of the ImageUpdates, keyed by name. They lack the values from Baseline.Assess. Only open, unsuppressed
// Findings from the scanner in Settings count, including stale ones whose image may still run. If an existing ImageUpdate is not in
// the result, the inventory controller removes its containers instead of deleting it, so that its pull request can be closed.
func (in Inventory) Specs() map[string]candorv1alpha1.ImageUpdateSpec {
	existing := map[string][]*candorv1alpha1.ImageUpdate{}
	for i := range in.Existing {
		image := Name(in.Existing[i].Spec.Image)
		existing[image] = append(existing[image], &in.Existing[i])
	}
	specs := map[string]candorv1alpha1.ImageUpdateSpec{}
	for image, group := range groupByImage(in.Settings, in.Findings) {
		whole := newSpec(in.Settings, group)
		for name, part := range in.divide(image, group, existing[image]) {
			spec := newSpec(in.Settings, part)
			spec.EntriesHash = whole.EntriesHash // moving a Finding to another ImageUpdate must not outdate the verdicts
			spec.UrgencyHash = whole.UrgencyHash
			specs[name] = spec
		}
	}
	return specs
}

// divide returns the Findings of an image, keyed by the name of their ImageUpdate. first is the image's Name, which one origin keeps.
func (in Inventory) divide(first string, group []*candorv1alpha1.Finding, existing []*candorv1alpha1.ImageUpdate) map[string][]*candorv1alpha1.Finding {
	names := sets.New(first)
	listedIn := map[string]string{} // the name of the ImageUpdate that lists each Finding today
	var shown string                // the origin in the status of the first ImageUpdate
	for _, u := range existing {
		names.Insert(u.Name)
		for _, c := range u.Spec.Containers {
			listedIn[c.Finding] = u.Name
		}
		if u.Name == first {
			shown = OriginKey(u.Status.Origin)
		}
	}
	hasSeveralWorkloads := slices.ContainsFunc(group, func(f *candorv1alpha1.Finding) bool { return workloadOf(f) != workloadOf(group[0]) })
	if !hasSeveralWorkloads && len(names) == 1 {
		return map[string][]*candorv1alpha1.Finding{first: group}
	}

	// The first ImageUpdate stays with the origin that its pull request is for. That is the one in its status (current), or else that of
	// a workload that it lists (listed), or else any (newcomer). Each other origin gets an ImageUpdate of its own.
	origins := make([]string, len(group))
	var current, listed, newcomer string
	for i, f := range group {
		origins[i] = in.OriginOf(workloadOf(f))
		switch origin := origins[i]; {
		case origin == "" || names.Has(nameForOrigin(first, origin)):
			// An unknown origin has no claim to the first ImageUpdate, and neither has one that already has its own.
		case origin == shown:
			current = origin
		case listedIn[f.Name] == first:
			listed = cmp.Or(listed, origin)
		default:
			newcomer = cmp.Or(newcomer, origin)
		}
	}
	parts := map[string][]*candorv1alpha1.Finding{}
	for i, f := range group {
		name := nameForOrigin(first, origins[i])
		switch origins[i] {
		case "": // an origin that cannot be read must not lose its pull request
			name = cmp.Or(listedIn[f.Name], first)
		case cmp.Or(current, listed, newcomer):
			name = first
		}
		parts[name] = append(parts[name], f)
	}
	return parts
}

func workloadOf(f *candorv1alpha1.Finding) candorv1alpha1.WorkloadReference {
	return candorv1alpha1.WorkloadReference{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name}
}

// nameForOrigin returns the name of a further ImageUpdate for the image that has the given Name.
func nameForOrigin(first, origin string) string { return first + "-" + Hash(origin)[:8] }

// hasOtherOrigin reports whether two ImageUpdates are known to have different origins.
func hasOtherOrigin(u, other *candorv1alpha1.ImageUpdate) bool {
	own, theirs := OriginKey(u.Status.Origin), OriginKey(other.Status.Origin)
	return own != "" && theirs != "" && own != theirs
}

// FindSibling returns the ImageUpdate for an image that u's candidates replace, or nil. updates holds those of u's namespace.
// It prefers the one that is named for u's origin, and otherwise returns the image's first ImageUpdate, whatever its origin.
func FindSibling(updates []candorv1alpha1.ImageUpdate, u *candorv1alpha1.ImageUpdate, image candorv1alpha1.Artifact) *candorv1alpha1.ImageUpdate {
	first := Name(image)
	for _, name := range []string{nameForOrigin(first, OriginKey(u.Status.Origin)), first} {
		for i := range updates {
			if updates[i].Name == name {
				return &updates[i]
			}
		}
	}
	return nil
}
