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

	// place identifies the value in Git. It can be empty.
	place string
}

// vetoDuringScan stands for the objection of an image that awaits a verdict.
var vetoDuringScan = Veto{Objection: imageupdate.ObjectionOtherUpdate}

func (v Veto) awaitsVerdict() bool { return v.Objection == imageupdate.ObjectionOtherUpdate }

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

// vetoOf returns u's own objection to another pull request. isNew is true while a first verdict can be expected. wasHarmful is true if the
// reader has recorded an objection, which a repeated scan must not interrupt.
func vetoOf(u *candorv1alpha1.ImageUpdate, other *Other, isNew, wasHarmful bool) Veto {
	c := imageupdate.FindVersion(u, other.Version)
	isKnown := c != nil && other.IsConfirmed()
	awaitsScan := isNew || wasHarmful
	switch {
	case other.Version == "":
		return Veto{}
	case imageupdate.VerdictOn(u, other) != nil:
		return newVeto(u, c)
	case !isKnown && !isNew:
		return Veto{}
	case !isKnown, isNew && imageupdate.PinsOtherImage(other, c):
		return vetoDuringScan
	case imageupdate.PinsOtherImage(other, c):
		return Veto{Objection: imageupdate.ObjectionRejected, Name: nameOf(u, c), Version: c.Version()}
	case c.Verdict == "" && awaitsScan, other.Harmful && wasHarmful:
		return vetoDuringScan
	case c.Verdict == "":
		return Veto{}
	default: // the scan has failed, but the age and the CRDs need none
		return newVeto(u, c)
	}
}

// ListVetoes returns the gravest objection that the ImageUpdates other than u have to each pull request, by URL.
func ListVetoes(u *candorv1alpha1.ImageUpdate, all []candorv1alpha1.ImageUpdate, now time.Time) map[string]Veto {
	vetoes := map[string]Veto{}
	for i := range all {
		sibling := &all[i]
		isSelf := sibling.Namespace == u.Namespace && sibling.Name == u.Name
		if isSelf || len(sibling.Spec.Containers) == 0 {
			continue
		}
		for _, other := range recordOf(sibling).Others {
			isNew := now.Sub(other.FirstSeenTime.Time) < maxHold
			wasHarmful := slices.ContainsFunc(recordOf(u).Others, func(o Other) bool { return o.URL == other.URL && o.Harmful })
			if v := vetoOf(sibling, &other, isNew, wasHarmful); v.isGraverThan(vetoes[other.URL]) {
				v.place = other.PlaceHash
				vetoes[other.URL] = v
			}
		}
	}
	return vetoes
}

// ListChangedVetoes returns the URLs of the pull requests for which a change to an ImageUpdate can change the result of ListVetoes.
func ListChangedVetoes(before, after *candorv1alpha1.ImageUpdate) []string {
	vetoOn := func(u *candorv1alpha1.ImageUpdate, number int64) Veto {
		if other := FindOther(recordOf(u).Others, number); other != nil {
			return vetoOf(u, other, true, true)
		}
		return Veto{}
	}
	var urls []string
	for _, other := range slices.Concat(recordOf(before).Others, recordOf(after).Others) {
		if vetoOn(before, other.Number) != vetoOn(after, other.Number) {
			urls = append(urls, other.URL)
		}
	}
	return urls
}

// isVetoed reports whether another ImageUpdate has a graver objection to a pull request than that to c. The images of one release have the
// same objection.
func (f Facts) isVetoed(other *Other, c *candorv1alpha1.Candidate) bool {
	return f.Vetoes[other.URL].Objection > imageupdate.ObjectionTo(f.Update, c)
}

// isNoFixBecauseOfVeto reports whether a veto is worth a pull request of Candor's own.
func (f Facts) isNoFixBecauseOfVeto(other *Other, c *candorv1alpha1.Candidate) bool {
	veto := f.Vetoes[other.URL]
	isSameVersion := veto.Name == nameOf(f.Update, c) && veto.Version == c.Version()
	switch {
	case !f.isVetoed(other, c):
		return false
	case veto.awaitsVerdict(): // until the verdict, Candor neither opens nor gives up a pull request
		return HoldsPlace(&f.Record)
	case isSameVersion && veto.place == other.PlaceHash: // Candor would make the same edit
		return false
	case isSameVersion && veto.Objection == imageupdate.ObjectionTooNew: // Candor has only seen it a little later in another namespace
		return false
	default:
		return true
	}
}
