// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Update is an ImageUpdate with its Step.
type Update struct {
	Step
	Resource *candorv1alpha1.ImageUpdate

	// target is the Candidate, or the newer build or release that the advice names. It can be nil.
	target *candorv1alpha1.Candidate
	// removals has all IDs that the target removes, if hasRemovals is true.
	removals    imageupdate.Removals
	hasRemovals bool
	// removed and remaining hold the history.Key of each ID that the target lists.
	removed, remaining sets.Set[string]
	isCurrent          bool
}

func newUpdate(resource *candorv1alpha1.ImageUpdate, now time.Time) *Update {
	u := &Update{Step: At(resource, now), Resource: resource}
	u.target = u.Candidate
	if u.target == nil && u.IsAdvice() {
		u.target = imageupdate.Advised(resource)
	}
	if c := u.target; c != nil {
		u.removals, u.hasRemovals = imageupdate.RemovalsOf(c)
		u.removed, u.remaining = listedKeys(c.Removed), listedKeys(c.Remaining)
		u.isCurrent = imageupdate.HasCurrentVerdicts(resource)
	}
	return u
}

func listedKeys(set *candorv1alpha1.VulnerabilitySet) sets.Set[string] {
	keys := sets.New[string]()
	for _, v := range ptr.Deref(set, candorv1alpha1.VulnerabilitySet{}).Top {
		keys.Insert(history.Key(v.ID))
	}
	return keys
}

// rebuildActions lists the advice that names what a new build needs.
var rebuildActions = []candorv1alpha1.AdviceAction{candorv1alpha1.AdviceRebuild, candorv1alpha1.AdviceChangeBaseImage}

// isRemedyFor reports whether the step is the way to remove a vulnerability. u can be nil.
func (u *Update) isRemedyFor(id string, e urgency.Entry) bool {
	switch {
	case u == nil || u.State == Declined:
		return false
	case u.target != nil:
		return u.removes(id, e)
	case u.advice == "", slices.Contains(rebuildActions, u.advice), imageupdate.LacksFix(u.advice):
		return false
	default: // the fix comes with another tag, chart or operator
		return e.IsFixable
	}
}

// removes reports whether a scan has shown that the target lacks a vulnerability.
func (u *Update) removes(id string, e urgency.Entry) bool {
	if u.hasRemovals {
		return u.removals.Has(id)
	}
	// The target lists only its most severe IDs. Another one is removed if the scan covered it, and if it cannot be among those that remain.
	switch c, key := u.target, history.Key(id); {
	case u.remaining.Has(key): // one image of a release can keep what another loses
		return false
	case u.removed.Has(key):
		return true
	case !u.isCurrent || !e.IsFixable || isComplete(c.Removed):
		return false
	default:
		return c.RemovesAllFixable || isComplete(c.Remaining)
	}
}

// isComplete reports whether a set lists all of its vulnerabilities. set can be nil.
func isComplete(set *candorv1alpha1.VulnerabilitySet) bool {
	return set == nil || len(set.Top) >= int(set.Total)
}

// AdviceFor returns the advice for a fixable vulnerability in f's container. A Candidate has a message of its own, so only the
// Later release counts as advice then. Another tool's major update has none. u can be nil.
func (u *Update) AdviceFor(f *candorv1alpha1.Finding) Sentences {
	if u != nil && u.Reason == ReasonMajorUpdate && u.IsExternal {
		return u.lead
	}
	if u != nil && u.Candidate != nil {
		return u.later
	}
	if u == nil || u.Resource.Status.Advice == nil {
		return nil
	}
	advice := u.Resource.Status.Advice
	namesFirstWorkload := advice.Action == candorv1alpha1.AdviceChangeResource || imageupdate.IsManagedByOLM(u.Resource)
	isForOther := namesFirstWorkload && u.Resource.Spec.Containers[0].Finding != f.Name
	if isForOther || imageupdate.LacksFix(advice.Action) {
		return nil
	}
	return slices.Concat(describeProven(u.Resource, u.proven), say(RoleAction, quote(advice.Message)), u.later)
}

// Index finds the Update for a Finding of one cluster.
type Index map[indexKey]*Update

// indexKey has the digest, because right after a rollout, the previous image's ImageUpdate still lists the Finding.
type indexKey struct{ namespace, finding, digest string }

// NewIndex keeps pointers into updates. now is as for At.
func NewIndex(updates []candorv1alpha1.ImageUpdate, now time.Time) Index {
	index := Index{}
	for i := range updates {
		resource := &updates[i]
		if resource.Status.State == candorv1alpha1.UpdateObsolete {
			continue
		}
		u := newUpdate(resource, now)
		u.Step = u.WithNeighbors(updates)
		for _, c := range resource.Spec.Containers {
			index[indexKey{resource.Namespace, c.Finding, resource.Spec.Image.Digest}] = u
		}
	}
	return index
}

// For returns the Update for f's current image, or nil.
func (x Index) For(f *candorv1alpha1.Finding) *Update {
	return cmp.Or(x[indexKey{f.Namespace, f.Name, evidenceOf(f).Artifact.Digest}], x[indexKey{f.Namespace, f.Name, ""}])
}

// ListReady returns an Update for each pull request that is ready to merge and has a selected Candidate, most urgent first.
func (x Index) ListReady(selects func(*candorv1alpha1.Candidate) bool) []*Update {
	ready := slices.DeleteFunc(slices.Collect(maps.Values(x)), func(u *Update) bool { return u.State != Ready || !selects(u.Candidate) })
	slices.SortFunc(ready, func(a, b *Update) int {
		return cmp.Or(imageupdate.UrgencyOf(a.Resource).Compare(imageupdate.UrgencyOf(b.Resource)), cmp.Compare(a.Resource.UID, b.Resource.UID))
	})
	listed := sets.New[string]()
	return slices.DeleteFunc(ready, func(u *Update) bool {
		isRepeated := listed.Has(u.PullRequest)
		listed.Insert(u.PullRequest)
		return isRepeated
	})
}

func evidenceOf(f *candorv1alpha1.Finding) *candorv1alpha1.Evidence {
	if f.Spec.Evidence == nil {
		return &candorv1alpha1.Evidence{}
	}
	return f.Spec.Evidence
}
