// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	searchTimeout = 90 * time.Second
	// maxResolvedTags limits the requests for tags that turn out to be duplicates, deleted or refused.
	maxResolvedTags = imageupdate.MaxTags + 3
)

// searchRegistry updates the candidates if a search is due. If the search fails, the previous candidates are kept.
func (r *Reconciler) searchRegistry(ctx context.Context, p *progress) error {
	u, settings := p.u, p.settings
	now, last := r.Clock.Now(), u.Status.RegistryCheck
	hasChanged := last != nil && (last.Kind != candorv1alpha1.SearchTags || isSearchRequested(u, settings))
	isDue := hasChanged || p.hasDroppedSeries || isSearchDue(u, settings, now)
	if imageupdate.IsScanRunning(u) || !isDue {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()

	shared := registry.Search{
		Running: u.Spec.Image.Digest, Exploits: u.Spec.Urgency.ExploitsHash, NotBefore: imageupdate.OldestUsableList(u, now), IsRequested: hasChanged,
	}

	var found search
	err := r.registries.withRepository(ctx, u, u.Spec.Image, settings, func(repository *registry.Repository) (err error) {
		started := repository.Join(shared)
		if imageupdate.IsVersioned(u.Spec.Image.Tag) {
			found, err = r.findUpgrades(ctx, repository, u, settings)
		} else {
			found, err = findRebuild(ctx, repository, u, started)
		}
		if err != nil {
			return err
		}
		if err := addOtherTags(ctx, repository, u, &found); err != nil {
			return err
		}
		addLaterTags(ctx, repository, u, &found)
		confirmVariant(ctx, repository, u, &found)
		return nil
	})
	if err == nil {
		err = r.addCompanions(ctx, p, &found)
	}
	for _, tag := range found.unpublished {
		found.candidates = append(found.candidates, imageupdate.Unpublished(tag))
	}
	condition := metav1.Condition{Type: candorv1alpha1.ConditionRegistryAvailable}
	var next time.Time
	switch f, isFault := errors.AsType[*fault.Fault](err); {
	case err == nil:
		condition.Status, condition.Reason, condition.Message = metav1.ConditionTrue, candorv1alpha1.ReasonTagsListed, found.summary+found.details
		u.Status.Candidates = found.candidates
		next = found.listed.Add(searchIntervalOf(u, now)) // searches that share a list stay in step
		p.hasSearched = true
	case isFault && !errors.Is(ctx.Err(), context.Canceled):
		condition.Status, condition.Reason, condition.Message, next = metav1.ConditionFalse, f.Reason, f.Error(), now.Add(f.After)
		if last != nil && !hasChanged {
			found.variant, found.isPartial = last.VariantTag, last.PartialList
		}
	default:
		return err
	}
	hasNotMoved := err == nil && len(found.candidates) == 0 && imageupdate.IsFloating(u.Spec.Image)
	if hasNotMoved && p.chartState == candorv1alpha1.ChartAwaitingGit {
		next = now.Add(gitRecheck) // no check for a pull request will show that Git has recovered
	}
	lifecycle.SetCondition(u, now, condition)
	u.Status.RegistryCheck = p.newCheck(candorv1alpha1.SearchTags, next)
	if last != nil { // a failed search must not forget a downgrade
		found.running = cmp.Or(found.running, last.RunningTag)
	}
	u.Status.RegistryCheck.RunningTag = found.running
	u.Status.RegistryCheck.VariantTag = found.variant
	u.Status.RegistryCheck.PartialList = found.isPartial
	return nil
}

// search is the result of a search in the registry.
type search struct {
	candidates []candorv1alpha1.Candidate
	// unpublished lists the tags that another pull request sets, and that the registry does not have.
	unpublished []string
	// summary is a sentence about the repository's tags. Each sentence in details starts with a space.
	summary, details string
	// hasNewer is true if the scope has a newer release that is spelled like the running tag.
	hasNewer bool
	// listed is the time when the registry listed the tags, possibly for another ImageUpdate.
	listed time.Time
	// later is the result of LaterTags.
	later []string
	// running is the result of FindRunningTag.
	running string
	// variant is the result of NewerVariant.
	variant string
	// isPartial is true if the registry may not list all tags.
	isPartial bool
}

func findNewerTags(
	ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings,
) (search, error) {
	tags, listed, err := repository.ListTags(ctx)
	if err != nil {
		return search{}, err
	}
	image, scope := u.Spec.Image, settings.Scope
	newer := imageupdate.PreferPatches(u, imageupdate.NewerTags(image, tags, scope))
	summary := fmt.Sprintf("The registry has %s of the tag %s.", imageupdate.DescribeNewer(len(newer), scope), image.Tag)
	hasNewer := len(newer) > 0
	var details string
	if len(newer) > imageupdate.MaxTags {
		details += fmt.Sprintf(" Candor scans at most %d of them.", imageupdate.MaxTags)
	}
	var partial string
	if repository.MayBeCache() {
		partial = imageupdate.ExplainPartialList(image.Tag, tags)
	}
	if partial != "" {
		details += " " + partial
	}
	newer = imageupdate.MoveToFront(newer, imageupdate.PinnedTag(&u.Status))
	kept := settings.KeptVersion(&u.Status)
	newer = imageupdate.KeepWithin(newer, imageupdate.MaxTags, func(tag string) bool { return tag == kept })
	newer = newer[:min(len(newer), maxResolvedTags)]
	if image.Digest != "" && !imageupdate.IsPreRelease(image.Tag) { // the tag may have been pushed again
		newer = append(newer, image.Tag)
	}
	found := search{summary: summary, hasNewer: hasNewer, details: details, listed: listed, isPartial: partial != ""}
	found.variant = imageupdate.NewerVariant(image, tags, scope)
	found.later = imageupdate.LaterTags(u, tags, scope)
	err = found.resolveCandidates(ctx, repository, u, newer)
	return found, err
}

// findRebuild returns the image that a tag such as "16" or "stable" refers to now, unless it is the running image.
func findRebuild(ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate, started time.Time) (search, error) {
	tag := u.Spec.Image.Tag
	found := search{summary: fmt.Sprintf("The tag %q is not a version, so the only candidate is a new image with that tag.", tag), listed: started}

	switch digest, err := repository.Resolve(ctx, tag); {
	case err != nil:
		return search{}, err
	case digest == "": // no list of tags has shown that the credentials work
		return search{}, repository.MissingTag(tag)
	case digest != u.Spec.Image.Digest:
		found.candidates = append(found.candidates, candidateFor(u, tag, digest))
	}
	return found, nil
}

// resolveCandidates adds a candidate for each of the first tags that have distinct digests. A digest that is already a candidate keeps its
// verdict. Refused tags get the remaining places, and fail the search only if the registry serves no tag at all.
func (s *search) resolveCandidates(ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate, tags []string) error {
	var refused []candorv1alpha1.Candidate
	var skipped []string
	var refusal error
	served := sets.New[string]()

	for _, tag := range tags {
		if len(s.candidates) == imageupdate.MaxTags {
			break
		}

		digest, err := repository.Resolve(ctx, tag)
		status := registry.DenialOf(err).ImageStatus
		switch {
		case err != nil && status == 0:
			return err
		case digest == "" && tag == u.Spec.Image.Tag: // nothing suggests that it was pushed again
		case err != nil:
			refused = append(refused, refusedCandidate(u, tag, status))
			refusal = cmp.Or(refusal, registry.Blocked(imageupdate.DescribeImage(imageWithTag(u, tag)), status))
			skipped = append(skipped, fmt.Sprintf("%s (HTTP %d)", tag, status))
		case digest == "":
			skipped = append(skipped, tag+" (HTTP 404)")
		case served.Has(digest), digest == u.Spec.Image.Digest:
			served.Insert(digest)
		default:
			served.Insert(digest)
			s.candidates = append(s.candidates, candidateFor(u, tag, digest))
		}
	}
	if len(served) == 0 && refusal != nil {
		return refusal
	}

	room := imageupdate.MaxTags - len(s.candidates)
	s.candidates = append(s.candidates, refused[:min(len(refused), room)]...)
	if len(skipped) > 0 {
		s.details += " Candor skips " + strings.Join(skipped, ", ") + ", which the registry lists but does not serve."
	}
	return nil
}

func candidateFor(u *candorv1alpha1.ImageUpdate, tag, digest string) candorv1alpha1.Candidate {
	isSame := func(c candorv1alpha1.Candidate) bool { return c.Tag == tag && c.Digest == digest && !c.AdviceOnly }
	if i := slices.IndexFunc(u.Status.Candidates, isSame); i >= 0 {
		return imageupdate.RetryIfUnavailable(u.Status.Candidates[i])
	}
	return candorv1alpha1.Candidate{Tag: tag, Digest: digest}
}

// refusedCandidate keeps the tag's last known digest, so that a passing refusal does not restart the minimum age.
func refusedCandidate(u *candorv1alpha1.ImageUpdate, tag string, status int) candorv1alpha1.Candidate {
	refused := candorv1alpha1.Candidate{Tag: tag, Digest: imageupdate.NoDigest}
	if i := slices.IndexFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool { return c.Tag == tag }); i >= 0 {
		refused = u.Status.Candidates[i]
	}
	return imageupdate.Unavailable(refused, imageWithTag(u, tag), status)
}

func imageWithTag(u *candorv1alpha1.ImageUpdate, tag string) candorv1alpha1.Artifact {
	return candorv1alpha1.Artifact{Registry: u.Spec.Image.Registry, Repository: u.Spec.Image.Repository, Tag: tag}
}

// addOtherTags adds the tags that other pull requests set, whatever the scope. They come only from the image's own repository.
func addOtherTags(ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate, found *search) error {
	for _, tag := range imageupdate.OtherVersions(&u.Status) {
		isFound := slices.ContainsFunc(found.candidates, func(c candorv1alpha1.Candidate) bool { return c.Tag == tag })
		if isFound || imageupdate.ParseNewer(u, tag) != tag { // the search has covered the running tag
			continue
		}
		digest, err := repository.Resolve(ctx, tag)
		switch status := registry.DenialOf(err).ImageStatus; {
		case status != 0:
			found.candidates = append(found.candidates, refusedCandidate(u, tag, status))
		case err != nil:
			return err
		case digest == "":
			found.unpublished = append(found.unpublished, tag)
		case digest != u.Spec.Image.Digest:
			found.candidates = append(found.candidates, candidateFor(u, tag, digest))
		}
	}
	return nil
}

// addLaterTags adds the releases beyond the scope, for the advice. A failure must not hold up the other candidates, so the tag then keeps
// its last known digest, or is omitted.
func addLaterTags(ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate, found *search) {
	for _, tag := range found.later {
		if len(found.candidates)+len(found.unpublished) >= imageupdate.MaxStored {
			return
		}

		digest, err := repository.Resolve(ctx, tag)
		if known := imageupdate.FindVersion(u, tag); err != nil && known != nil && known.Digest != imageupdate.NoDigest {
			digest = known.Digest
		}

		isFound := slices.ContainsFunc(found.candidates, func(c candorv1alpha1.Candidate) bool { return c.Tag == tag || c.Digest == digest })
		if digest != "" && digest != u.Spec.Image.Digest && !isFound {
			found.candidates = append(found.candidates, candidateFor(u, tag, digest))
		}
	}
}

// confirmVariant drops the tag in another spelling if it is only another name of a known image, as 1.27.5 is of 1.27. After a failure, the
// tag stays, because it is only named.
func confirmVariant(ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate, found *search) {
	if found.variant == "" {
		return
	}

	digest, err := repository.Resolve(ctx, found.variant)
	isCandidate := slices.ContainsFunc(found.candidates, func(c candorv1alpha1.Candidate) bool { return c.Digest == digest })
	isNew := digest != "" && digest != u.Spec.Image.Digest && !isCandidate
	if err == nil && !isNew {
		found.variant = ""
		return
	}

	if !found.hasNewer { // the summary would deny that a newer version exists
		found.summary = fmt.Sprintf("The registry has the newer tag %s, which is not a candidate, because it is not spelled like %s.",
			found.variant, u.Spec.Image.Tag)
	}
}
