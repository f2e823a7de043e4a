// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/secrets"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// searchInterval is the time between two searches in the registry.
	searchInterval = 6 * time.Hour
	searchTimeout  = 90 * time.Second
	// maxResolvedTags limits the requests for tags that turn out to be duplicates or deleted.
	maxResolvedTags = 6
)

// searchRegistry updates the candidates if a search is due. If the search fails, the previous candidates are kept.
func (r *Reconciler) searchRegistry(ctx context.Context, u *candorv1alpha1.ImageUpdate, fixes *candorv1alpha1.Fixes) error {
	secret, now := ptr.Deref(fixes.RegistrySecretRef, candorv1alpha1.SecretReference{}).Name, r.Clock.Now()
	inputs := imageupdate.Hash(u.Spec.Image.Tag, string(fixes.Scope), secret, u.Annotations[candorv1alpha1.AnnotationRetry])
	if last := u.Status.RegistryCheck; last != nil && last.InputsHash == inputs && now.Before(last.NextTime.Time) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	condition := metav1.Condition{
		Type: candorv1alpha1.ConditionRegistryAvailable, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonTagsListed,
	}
	delay := searchInterval
	message, err := r.updateCandidates(ctx, u, fixes.Scope, secret)
	if f, isFault := errors.AsType[*fault.Fault](err); isFault && !errors.Is(ctx.Err(), context.Canceled) {
		condition.Status, condition.Reason, message, delay = metav1.ConditionFalse, f.Reason, f.Error(), f.After
	} else if err != nil {
		return err
	}
	condition.Message = message
	lifecycle.SetCondition(u, now, condition)
	u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{NextTime: metav1.NewTime(now.Add(delay)).Rfc3339Copy(), InputsHash: inputs}
	return nil
}

// updateCandidates sets the candidates, and returns a description of the repository's tags.
func (r *Reconciler) updateCandidates(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, scope candorv1alpha1.UpdateScope, secret string,
) (string, error) {
	repository, err := r.openRepository(ctx, u, secret)
	if err != nil {
		return "", err
	}
	tags, err := repository.ListTags(ctx)
	if err != nil {
		return "", err
	}
	image := u.Spec.Image
	newer := imageupdate.NewerTags(image.Tag, tags, scope)
	message := fmt.Sprintf("The registry has %s with the same prefix and suffix within the scope %s.",
		findings.FormatCount(len(newer), "newer tag"), cmp.Or(scope, candorv1alpha1.UpdateScopePatch))
	if len(imageupdate.NewerTags(image.Tag, tags, candorv1alpha1.UpdateScopeMinor)) > len(newer) {
		message += " To include newer minor versions, set spec.fixes.scope to Minor in the SignalPolicy."
	}
	if i := slices.Index(newer, imageupdate.PinnedTag(&u.Status)); i > 0 {
		newer = slices.Concat(newer[i:i+1], newer[:i], newer[i+1:])
	}
	newer = newer[:min(len(newer), maxResolvedTags)]
	if image.Digest != "" { // the tag may have been pushed again
		newer = append(newer, image.Tag)
	}
	candidates, err := resolveCandidates(ctx, repository, u, newer)
	if err == nil {
		u.Status.Candidates = candidates
	}
	return message, err
}

func (r *Reconciler) openRepository(ctx context.Context, u *candorv1alpha1.ImageUpdate, secret string) (*registry.Repository, error) {
	if secret == "" {
		return r.Registry.Open(u.Spec.Image, nil)
	}
	data, err := r.Secrets.Get(ctx, client.ObjectKey{Namespace: u.Namespace, Name: secret}, corev1.DockerConfigJsonKey)
	if _, isUserError := errors.AsType[*secrets.SecretError](err); isUserError {
		return nil, &fault.Fault{Kind: fault.Wait, After: blockedRecheck, Reason: candorv1alpha1.ReasonRegistryUnauthorized, Err: err}
	} else if err != nil {
		return nil, err
	}
	return r.Registry.Open(u.Spec.Image, data[corev1.DockerConfigJsonKey])
}

// resolveCandidates returns a candidate for each of the first tags that have distinct digests. A digest that is already a candidate keeps
// its verdict, and its manifest is not requested again.
func resolveCandidates(
	ctx context.Context, repository *registry.Repository, u *candorv1alpha1.ImageUpdate, tags []string,
) ([]candorv1alpha1.Candidate, error) {
	var candidates []candorv1alpha1.Candidate
	seen := sets.New("", u.Spec.Image.Digest)
	currentPlatforms := sync.OnceValues(func() (sets.Set[string], error) {
		if u.Spec.Image.Digest == "" {
			return nil, nil
		}
		return repository.ListPlatforms(ctx, u.Spec.Image.Digest)
	})
	for _, tag := range tags {
		if len(candidates) == imageupdate.MaxCandidates {
			break
		}
		digest, err := repository.Resolve(ctx, tag)
		if err != nil {
			return nil, err
		} else if seen.Has(digest) {
			continue
		}
		seen.Insert(digest)
		if i := slices.IndexFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool { return c.Tag == tag && c.Digest == digest }); i >= 0 {
			candidates = append(candidates, u.Status.Candidates[i])
			continue
		}
		required, err := currentPlatforms()
		if err != nil {
			return nil, err
		}
		offered, err := repository.ListPlatforms(ctx, digest)
		if err != nil {
			return nil, err
		}
		c := candorv1alpha1.Candidate{Tag: tag, Digest: digest}
		if c.MissingPlatforms = findings.Clean(strings.Join(sets.List(required.Difference(offered)), ", "), 256); c.MissingPlatforms != "" {
			c = imageupdate.Baseline{}.Judge(c, nil)
		}
		candidates = append(candidates, c)
	}
	return candidates, nil
}
