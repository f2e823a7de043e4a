// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"path"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxCRDs is the maximum length of an ImageUpdate's status.coupling.crds.
const maxCRDs = 253

// Subject returns the candidate whose edit Candor looks for, or nil. Without a proposal, the edit only shows where Git sets the version,
// and whether Git still couples other images, which may be what prevents a proposal.
func Subject(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	if u.Status.Offer() != nil {
		return u.Status.Offer()
	}
	u = imageupdate.WithMergeable(u)
	for _, isSuitable := range []func(c candorv1alpha1.Candidate) bool{
		func(c candorv1alpha1.Candidate) bool {
			return c.Version() == imageupdate.PinnedTag(&u.Status) && c.Verdict.IsGain()
		},
		func(c candorv1alpha1.Candidate) bool { return len(c.Companions) > 0 },
		func(c candorv1alpha1.Candidate) bool { return c.Chart != nil && len(c.Chart.Images) > 0 },
		func(c candorv1alpha1.Candidate) bool { return c.Chart == nil && c.Tag != u.Spec.Image.Tag },
		func(c candorv1alpha1.Candidate) bool { return c.Chart == nil },
	} {
		if i := slices.IndexFunc(u.Status.Candidates, isSuitable); i >= 0 {
			return &u.Status.Candidates[i]
		}
	}
	return nil
}

// Coupling returns u's status.coupling after the search for the edit of its Subject.
func Coupling(u *candorv1alpha1.ImageUpdate, found manifest.Result) *candorv1alpha1.Coupling {
	running, subject := u.Spec.Image, Subject(u)
	changesOnlyDigest := subject.Chart == nil && subject.Tag == running.Tag
	switch {
	case found.Outcome != manifest.Found, changesOnlyDigest: // the result does not show what a new tag would move
		return u.Status.Coupling
	case len(found.Companions) == 0 && found.CRDs == "", len(found.Companions) > candorv1alpha1.MaxCompanions:
		return nil
	}
	coupling := &candorv1alpha1.Coupling{CRDs: fault.OneLine(found.CRDs, maxCRDs)}
	for _, image := range found.Companions {
		// A companion has the publisher of the running image, but Git can spell it differently from the scanner.
		repository := path.Join(path.Dir(running.Repository), path.Base(image.Repository))
		coupling.Companions = append(coupling.Companions, candorv1alpha1.Artifact{Registry: running.Registry, Repository: repository, Tag: running.Tag})
	}
	return coupling
}

// CheckCoupling returns the edit, or a refusal if no scan can make it safe. u must have the result of Coupling.
func CheckCoupling(u *candorv1alpha1.ImageUpdate, found manifest.Result) manifest.Result {
	switch tag := Subject(u).Tag; {
	case found.Outcome != manifest.Found:
		return found
	case len(found.Companions) > candorv1alpha1.MaxCompanions:
		return manifest.Result{Outcome: manifest.NotEditable, Message: fmt.Sprintf(
			"An edit of %s would also change %d other images, and Candor compares at most %d. Change the tag to %s yourself.",
			fault.OneLine(found.Places[0].String(), 400), len(found.Companions), candorv1alpha1.MaxCompanions, tag)}
	case imageupdate.NeedsNewCRDs(u, tag):
		return manifest.Result{Outcome: manifest.NotEditable, Message: imageupdate.ExplainCRDs(u, tag)}
	default:
		return found
	}
}

// CompanionNames returns the results of ChangeName for the same edit, if the ImageUpdate of a companion makes it.
func CompanionNames(base string, found manifest.Result) []string {
	var names []string
	for _, image := range found.Companions {
		place := found.Places[0]
		place.Image.Repository = image.Repository
		names = append(names, ChangeName(base, place, found.Image))
	}
	return names
}

// movesOtherImages reports whether the edit moves other images than those that the proposal's verdict covers.
func (f Facts) movesOtherImages() bool {
	if f.proposal() == nil || f.Edit == nil || f.Edit.Outcome != manifest.Found {
		return false
	}
	return !slices.EqualFunc(f.Edit.Companions, f.proposal().Companions, func(moved manifest.Image, judged candorv1alpha1.ImageChange) bool {
		return path.Base(moved.Repository) == path.Base(judged.To.Repository)
	})
}

// awaitCompanions opens and closes nothing. The imageupdate controller takes the companions from status.coupling.
func (f Facts) awaitCompanions() Decision {
	cause := "The edit no longer changes other images"
	if len(f.Edit.Companions) > 0 {
		cause = "The same value in Git sets the tag of " + imageupdate.NameCompanions(f.Update)
	}
	return postpone(fault.Waitf(candorv1alpha1.ReasonNoProposal, f.PollInterval,
		"%s, so Candor is waiting for another scan. The Ready and RegistryAvailable conditions show its progress.", cause))
}

// followsCompanions reports whether Candor keeps status.coupling current although there is no proposal.
func (f Facts) followsCompanions() bool {
	subject := Subject(f.Update)
	return subject != nil && len(subject.Companions) > 0 && len(f.Update.Spec.Containers) > 0
}
