// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxHarms is the maximum length of a candidate's chart.harms.
const maxHarms = 16

// resourcesOf returns what listHarms needs of a rendering.
func resourcesOf(r *render.Rendering) []render.Object {
	var resources []render.Object
	for _, o := range r.Objects {
		if o.HoldsData() || o.Immutable != nil || len(o.Claims) > 0 {
			resources = append(resources, render.Object{
				APIVersion: o.APIVersion, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name,
				Immutable: o.Immutable, Claims: o.Claims, IsKept: o.IsKept, IsHook: o.IsHook,
			})
		}
	}

	// Argo CD does not track such a CRD, and so never prunes it.
	for _, name := range r.PackagedCRDs {
		resources = append(resources, render.Object{APIVersion: "apiextensions.k8s.io/v1", Kind: "CustomResourceDefinition", Name: name, IsKept: true})
	}
	return resources
}

// listHarms compares the resources of the deployed version with those of another one. The losses of data come first.
func listHarms(before, after []render.Object) []candorv1alpha1.Harm {
	remaining, mounted := sets.New[render.Key](), sets.New[render.Key]()
	for _, o := range after {
		if !o.IsHook { // a resource that becomes a hook leaves the release
			remaining.Insert(o.Key())
		}
		mounted.Insert(claimsOf(o)...)
	}

	var harms []candorv1alpha1.Harm
	named := sets.New[render.Key]()
	add := func(harmType candorv1alpha1.HarmType, key render.Key, field string) {
		if !named.Has(key) {
			named.Insert(key)
			harms = append(harms, candorv1alpha1.Harm{Type: harmType, Kind: key.Kind, Name: cmp.Or(fault.OneLine(key.Name, 253), "without a name"), Field: field})
		}
	}

	for _, o := range before {
		if o.HoldsData() && !o.IsKept && !remaining.Has(o.Key()) {
			add(candorv1alpha1.HarmDeleted, o.Key(), "")
		}
	}
	for _, o := range before {
		for _, claim := range slices.DeleteFunc(claimsOf(o), mounted.Has) {
			add(candorv1alpha1.HarmUnmounted, claim, "")
		}
	}
	for _, refusal := range render.ListRefusals(before, after) {
		add(candorv1alpha1.HarmRefused, refusal.Key(), refusal.Field)
	}
	return harms
}

func claimsOf(workload render.Object) []render.Key {
	var claims []render.Key
	for _, name := range workload.Claims {
		claims = append(claims, render.Key{Kind: "PersistentVolumeClaim", Namespace: workload.Namespace, Name: name})
	}
	return claims
}

// setHarms keeps as many as a status has room for.
func (c *Candidate) setHarms(harms []candorv1alpha1.Harm) {
	c.Harms = harms[:min(len(harms), maxHarms)]
	c.OmittedHarms = int32(len(harms) - len(c.Harms)) //nolint:gosec // a rendering's size is limited
}

// isHarmless reports whether a scan could make the version ready to merge.
func (c Candidate) isHarmless() bool { return c.Verdict == "" && len(c.Harms) == 0 }

// lacksHarmless reports whether a candidate does harm, and none could take its place.
func lacksHarmless(candidates []Candidate) bool {
	isHarmful := func(c Candidate) bool { return len(c.Harms) > 0 }
	return slices.ContainsFunc(candidates, isHarmful) && !slices.ContainsFunc(candidates, Candidate.isHarmless)
}
