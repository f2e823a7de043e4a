// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Veto is the objection of one ImageUpdate to another tool's pull request. A tool can group the updates of several images or namespaces,
// and a person merges all of them or none.
type Veto struct {
	Objection imageupdate.Objection
	// Name and Version identify the image or chart in the pull request.
	Name, Version string
	// Until is the end of the wait for the minimum age.
	Until time.Time
}

// vetoDuringScan stands for the objection of an image whose scan is being repeated.
var vetoDuringScan = Veto{Objection: imageupdate.ObjectionOtherUpdate}

func newVeto(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) Veto {
	v := Veto{Objection: imageupdate.ObjectionTo(u, c), Name: nameOf(u, c), Version: c.Version()}
	if v.Objection == imageupdate.ObjectionTooNew {
		v.Until = imageupdate.WaitsUntil(c)
	}
	return v
}

// isGraverThan also compares the names, because the cache lists ImageUpdates in any order.
func (v Veto) isGraverThan(other Veto) bool {
	switch {
	case v.Objection != other.Objection:
		return v.Objection > other.Objection
	case !v.Until.Equal(other.Until):
		return v.Until.After(other.Until)
	default:
		return v.Name < other.Name
	}
}

// ListObjections returns u's own objections to the other pull requests, by URL.
func ListObjections(u *candorv1alpha1.ImageUpdate) map[string]Veto {
	var objections map[string]Veto
	for _, other := range recordOf(u).Others {
		c := imageupdate.VerdictOn(u, &other)
		if imageupdate.ObjectionTo(u, c) == imageupdate.NoObjection {
			continue
		}
		if objections == nil {
			objections = map[string]Veto{}
		}
		objections[other.URL] = newVeto(u, c)
	}
	return objections
}

// ListVetoes returns the gravest objection that the ImageUpdates other than u have to each pull request, by URL.
func ListVetoes(u *candorv1alpha1.ImageUpdate, all []candorv1alpha1.ImageUpdate) map[string]Veto {
	vetoes := map[string]Veto{}
	add := func(url string, v Veto) {
		if v.isGraverThan(vetoes[url]) {
			vetoes[url] = v
		}
	}
	for i := range all {
		sibling := &all[i]
		isSelf := sibling.Namespace == u.Namespace && sibling.Name == u.Name
		if isSelf || len(sibling.Spec.Containers) == 0 {
			continue
		}
		for url, v := range ListObjections(sibling) {
			add(url, v)
		}
		for _, other := range recordOf(sibling).Others {
			if lacksVerdict(sibling, other) && wasHarmful(u, other.URL) {
				add(other.URL, vetoDuringScan)
			}
		}
	}
	return vetoes
}

// lacksVerdict reports whether an objection may be missing only because a scan is running, or because it has failed after a rejection.
func lacksVerdict(u *candorv1alpha1.ImageUpdate, other Other) bool {
	c := imageupdate.FindVersion(u, other.Version)
	if c == nil || imageupdate.VerdictOn(u, &other) != nil {
		return false
	}
	return c.Verdict == "" || other.Harmful
}

func wasHarmful(u *candorv1alpha1.ImageUpdate, url string) bool {
	return slices.ContainsFunc(recordOf(u).Others, func(o Other) bool { return o.URL == url && o.Harmful })
}

// isVetoed reports whether another ImageUpdate has a graver objection to a pull request than that to c. The images of one release have the
// same objection.
func (f Facts) isVetoed(other *Other, c *candorv1alpha1.Candidate) bool {
	return f.Vetoes[other.URL].Objection > imageupdate.ObjectionTo(f.Update, c)
}

// isNoFixBecauseOfVeto is false if the pull request only waits until the same version is old enough for another namespace. Candor has seen
// that version there a little later, which is not worth a second pull request.
func (f Facts) isNoFixBecauseOfVeto(other *Other, c *candorv1alpha1.Candidate) bool {
	veto := f.Vetoes[other.URL]
	waitsForSameImage := veto.Objection == imageupdate.ObjectionTooNew && veto.Name == nameOf(f.Update, c) && veto.Version == c.Version()
	return f.isVetoed(other, c) && !waitsForSameImage
}
