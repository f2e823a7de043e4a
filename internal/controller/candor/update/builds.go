// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"errors"
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxBuildsMessage is the maximum length of status.registryCheck.buildsMessage.
const maxBuildsMessage = 1024

// searchBuilds looks for a newer build after a search has found nothing to propose. earlier holds the candidates from before that search.
// If isRequested is true, a user has changed the settings or the retry annotation, and expects a new scan.
//
// The advice needs no registry, so a refusal is no failure, and the next attempt comes with the next search.
func (r *Reconciler) searchBuilds(ctx context.Context, p *progress, earlier []candorv1alpha1.Candidate, isRequested bool) error {
	u := p.u
	if len(u.Status.Candidates) > 0 || !imageupdate.NamesOneBuild(u.Spec.Image) || !r.canUserChooseBuild(ctx, u) {
		return nil
	}
	search := imageupdate.BuildSearch{Image: u.Spec.Image}
	if !isRequested {
		search.Earlier = slices.DeleteFunc(slices.Clone(earlier), func(c candorv1alpha1.Candidate) bool { return !c.AdviceOnly })
	}
	found, err := r.findBuilds(ctx, p, search)
	awaitsScan := slices.ContainsFunc(found.Candidates, func(c candorv1alpha1.Candidate) bool { return c.Verdict == "" })
	switch f, isFault := errors.AsType[*fault.Fault](err); {
	case isFault && ctx.Err() == nil:
		u.Status.Candidates = search.Earlier
		u.Status.RegistryCheck.BuildsMessage = findings.Clean("Candor could not look for a newer build. "+f.Error(), maxBuildsMessage)
	case err != nil:
		return err
	case awaitsScan && !isRequested && imageupdate.HasRecentScan(u, r.Clock.Now()):
		u.Status.Candidates = search.Earlier
	default:
		u.Status.Candidates = found.Candidates
		u.Status.RegistryCheck.BuildsMessage = found.Message
	}
	return nil
}

func (r *Reconciler) findBuilds(ctx context.Context, p *progress, search imageupdate.BuildSearch) (found imageupdate.Builds, err error) {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	err = r.withRepository(ctx, p.u, search.Image, p.settings, func(repository *registry.Repository) (err error) {
		isVisible := false
		search.Resolve = func(tag string) (string, error) {
			digest, err := repository.Resolve(ctx, tag)
			isVisible = isVisible || digest != ""
			return digest, err
		}
		found, err = search.Run()
		if err == nil && !isVisible && search.Image.Tag != "" { // the registry may show the repository to the next pull Secret
			return repository.MissingTag(search.Image.Tag)
		}
		return err
	})
	return found, err
}

// canUserChooseBuild is false if OLM chooses the image, or if it is likely to be an operator's default, which is usually a digest.
func (r *Reconciler) canUserChooseBuild(ctx context.Context, u *candorv1alpha1.ImageUpdate) bool {
	switch owner, err := r.findOwner(ctx, u); {
	case err != nil: // chooseAdvice logs it
		return false
	case owner == nil:
		return true
	default:
		return !owner.IsOLM && u.Spec.Image.Tag != ""
	}
}

// describeBuilds returns what the search for a newer build has found, unless the advice has it. The result starts with a space.
func describeBuilds(u *candorv1alpha1.ImageUpdate) string {
	var text string
	if check := u.Status.RegistryCheck; check != nil && check.BuildsMessage != "" {
		text = " " + check.BuildsMessage
	}
	for _, c := range u.Status.Candidates {
		if isCompared := c.Removed != nil; c.AdviceOnly && !isCompared {
			text += fmt.Sprintf(" Candor has not compared the build %s. %s", c.Tag, c.Message)
		}
	}
	return text
}
