// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/fixes/staging"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// indexImage indexes ImageUpdates by the last part of their repository, and by the digests that they know.
	indexImage = "image"
	// surveyTTL is how long all ImageUpdates share one reading of the Pods in staging.
	surveyTTL = 15 * time.Minute
	// confirmationAge is how long the merges that follow each other share such a reading.
	confirmationAge = 15 * time.Second
)

func imageKeys(u *candorv1alpha1.ImageUpdate) []string {
	return append(staging.ListDigests(u), path.Base(u.Spec.Image.Repository))
}

type surveyKey struct{ provider, namespace, ownerLabel, owner string }

// stagingReader gives the candidates what staging has shown about them.
type stagingReader struct {
	*Sources
	cached  ctrlcache.Cache
	running runningImages
	// cluster is the name of this cluster. It can be empty.
	cluster string
	// surveys maps surveyKeys to *rollout.Surveys.
	surveys *lru.LRUExpireCache
}

// findStagingVersion lets a search keep the version that staging has, even if many releases have followed it. A version that staging
// has taken since the last search makes the next one due, so that no earlier candidate overtakes it.
func (r stagingReader) findStagingVersion(ctx context.Context, p *progress) error {
	facts, err := r.readFacts(ctx, p, surveyTTL)
	if facts == nil {
		return err
	}

	version, last := facts.FindVersion(p.u), p.u.Status.RegistryCheck
	p.settings.StagingVersion = version
	isNew := version != "" && last != nil && last.StagingVersion != version && imageupdate.FindVersion(p.u, version) == nil
	if now := metav1.NewTime(r.Clock.Now()).Rfc3339Copy(); isNew && now.Before(&last.NextTime) {
		last.NextTime = now
	}
	return nil
}

// apply sets the stagingResult of each candidate, and withdraws an offer that must wait.
func (r stagingReader) apply(ctx context.Context, p *progress) error {
	u, now := p.u, r.Clock.Now()
	facts, err := r.readFacts(ctx, p, surveyTTL)
	if err != nil {
		return err
	}
	if facts == nil {
		staging.Mark(u, func(c *candorv1alpha1.Candidate) bool { return r.isAwaited(ctx, p, c) })
		return nil
	}

	if end := facts.Apply(u); !end.IsZero() {
		p.recheck = lifecycle.Earliest(p.recheck, lifecycle.UntilTime(end, now))
	}
	if awaited := imageupdate.Awaited(&u.Status); imageupdate.AwaitsStaging(awaited) && facts.DependsOnPods(u, awaited) {
		p.recheck = lifecycle.Earliest(p.recheck, surveyTTL) // nothing announces a change to the Pods
	}
	p.missingTag = imageupdate.FindMissingTag(u, facts.FindRunning(u), p.settings.Scope)
	imageupdate.WithdrawWaiting(&u.Status)
	return nil
}

// planRenewal returns when u must renew its trials for the environments that follow it. after can be nil.
func (r stagingReader) planRenewal(ctx context.Context, u *candorv1alpha1.ImageUpdate, after *candorv1alpha1.Staging) rollout.Renewal {
	return staging.RenewalFor(u, r.listFollowers(ctx, u), after)
}

// markAlarms records whether u's alarms are in staging. after can be nil.
func (r stagingReader) markAlarms(ctx context.Context, u *candorv1alpha1.ImageUpdate, after *candorv1alpha1.Staging) error {
	if rollout.FindAlarm(u) == nil {
		return nil
	}
	policies, err := cache.LoadPolicies(ctx, r.Client, u.Namespace)
	if err != nil {
		return err
	}
	namespaceLabels, err := cache.GetNamespaceLabels(ctx, r.Client, u.Namespace)
	if err != nil {
		return err
	}

	// Another namespace's SignalPolicy does not count, or any team could keep an outage in production from paging.
	isStaging := staging.Includes(after, r.cluster, namespaceLabels) || slices.ContainsFunc(policies.Cluster, func(p candorv1alpha1.ClusterSignalPolicy) bool {
		return p.Spec.Fixes != nil && staging.Includes(p.Spec.Fixes.After, r.cluster, namespaceLabels)
	})
	rollout.MarkAlarms(u, isStaging)
	return nil
}

// readFacts returns nil if the update waits for no staging. maxAge applies to the reading of the Pods.
func (r stagingReader) readFacts(ctx context.Context, p *progress, maxAge time.Duration) (*staging.Facts, error) {
	u, after := p.u, p.settings.After
	if after == nil || staging.ListsCluster(after, r.cluster) {
		return nil, nil
	}
	ownLabels, err := cache.GetNamespaceLabels(ctx, r.Client, u.Namespace)
	if err != nil || staging.Includes(after, r.cluster, ownLabels) { // staging need not list all namespaces
		return nil, err
	}

	if p.surveys == nil || maxAge < surveyTTL { // an earlier step can have accepted older readings
		if p.surveys, err = r.surveyAll(ctx, u, after, maxAge); p.surveys == nil {
			return nil, err
		}
	}

	facts := staging.Facts{After: after, Now: r.Clock.Now(), Surveys: p.surveys}.NarrowTo(u)
	facts.Witnesses = r.listRelated(ctx, u, func(other *candorv1alpha1.ImageUpdate) bool {
		_, isStaging := p.surveys[other.Namespace]
		_, hasImage := facts.Surveys[other.Namespace] // another team's witness can know the owner of those Pods
		return hasImage || (isStaging && staging.MayBeSameTeam(u, other))
	})
	return &facts, nil
}

// surveyAll returns the Survey of each staging namespace that u may learn from. The result is nil if u's own is one of them.
func (r stagingReader) surveyAll(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, after *candorv1alpha1.Staging, maxAge time.Duration,
) (map[string]*rollout.Survey, error) {
	namespaces, err := r.listNamespaces(ctx, u.Namespace, after)
	if _, isStaging := namespaces[u.Namespace]; err != nil || isStaging {
		return nil, err
	}
	ownerLabel, err := cache.GetOwnerLabel(ctx, r.Client)
	if err != nil {
		return nil, err
	}

	surveys := make(map[string]*rollout.Survey, len(namespaces))
	for name, namespaceLabels := range namespaces {
		surveys[name], err = r.survey(ctx, u, surveyKey{imageupdate.ProviderOf(u), name, ownerLabel, namespaceLabels[ownerLabel]}, maxAge)
		if err != nil {
			return nil, err
		}
	}
	return surveys, nil
}

// listNamespaces returns the labels of the staging namespaces that a namespace may learn from. They can include itself. An invalid
// selector selects none.
func (r stagingReader) listNamespaces(ctx context.Context, namespace string, after *candorv1alpha1.Staging) (map[string]labels.Set, error) {
	selector, invalid := metav1.LabelSelectorAsSelector(after.NamespaceSelector)
	if after.NamespaceSelector == nil || invalid != nil {
		return nil, nil //nolint:nilerr // package staging holds each update back, and says why
	}
	all, err := cache.ListNamespaceLabels(ctx, r.Client)
	if err != nil {
		return nil, fmt.Errorf("listing the staging namespaces: %w", err)
	}

	learnsFrom := witnesses{r.cached}.joinedTo(ctx, namespace)
	maps.DeleteFunc(all, func(name string, set labels.Set) bool { return !selector.Matches(set) || !learnsFrom(name) })
	return all, nil
}

// listRelated returns the ImageUpdates of other namespaces that match, and concern one of u's images, in a fixed order.
func (r stagingReader) listRelated(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, matches func(*candorv1alpha1.ImageUpdate) bool,
) []*candorv1alpha1.ImageUpdate {
	related := sets.New[*candorv1alpha1.ImageUpdate]()
	for _, key := range imageKeys(u) {
		updates, _ := cache.ListByInformerIndex(ctx, r.cached, &candorv1alpha1.ImageUpdate{}, indexImage, key) // reading the cache does not fail
		for _, other := range updates {
			if other.Namespace != u.Namespace && matches(other) && staging.IsRelated(u, other) {
				related.Insert(other)
			}
		}
	}
	return slices.SortedFunc(maps.Keys(related), func(a, b *candorv1alpha1.ImageUpdate) int { return cmp.Compare(a.UID, b.UID) })
}

// listOwn omits the ImageUpdates of other teams, which neither wait for u nor decide for it. Hundreds of teams can share a sidecar.
func (r stagingReader) listOwn(ctx context.Context, u *candorv1alpha1.ImageUpdate) []*candorv1alpha1.ImageUpdate {
	return r.listRelated(ctx, u, func(other *candorv1alpha1.ImageUpdate) bool { return staging.MayBeSameTeam(u, other) })
}

// survey reads the Pods of a staging namespace. The reports add the images of workloads that have none now.
func (r stagingReader) survey(ctx context.Context, u *candorv1alpha1.ImageUpdate, key surveyKey, maxAge time.Duration) (*rollout.Survey, error) {
	if cached, isCached := r.surveys.Get(key); isCached && r.Clock.Since(cached.(*rollout.Survey).Time) <= maxAge {
		return cached.(*rollout.Survey), nil
	}

	survey := rollout.NewSurvey(r.Clock.Now(), key.ownerLabel, key.owner)
	reported, err := r.running.listReported(ctx, &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: key.namespace}, Spec: u.Spec})
	if err := cmp.Or(err, r.Cluster.Survey(ctx, key.namespace, survey)); err != nil {
		return nil, err
	}
	for _, report := range reported {
		user := report.subject
		survey.AddImage(report.image, candorv1alpha1.AffectedContainer{Kind: user.Kind, Name: user.Name, Container: user.Container})
	}

	r.surveys.Add(key, survey, surveyTTL)
	return survey, nil
}

// isAwaited reports whether an update in another namespace or cluster waits for the candidate of an update in staging.
func (r stagingReader) isAwaited(ctx context.Context, p *progress, c *candorv1alpha1.Candidate) bool {
	if p.settings.After != nil && staging.ListsCluster(p.settings.After, r.cluster) {
		return true
	}

	return slices.ContainsFunc(r.listOwn(ctx, p.u), func(other *candorv1alpha1.ImageUpdate) bool {
		if !staging.Awaits(other, p.u, c) {
			return false
		}
		theirs, _ := cache.GetFixes(ctx, r.Client, other.Namespace, "") // only a sentence depends on the result
		if theirs == nil || theirs.After == nil {
			return false
		}
		ownLabels, err := cache.GetNamespaceLabels(ctx, r.Client, p.u.Namespace)
		isStaging := err == nil && staging.Includes(theirs.After, "", ownLabels)
		return isStaging && witnesses{r.cached}.joinedTo(ctx, other.Namespace)(p.u.Namespace)
	})
}

// listFollowers returns the ImageUpdates that can wait for u's rollouts.
func (r stagingReader) listFollowers(ctx context.Context, u *candorv1alpha1.ImageUpdate) []*candorv1alpha1.ImageUpdate {
	if len(u.Status.Rollouts) == 0 {
		return nil
	}
	return slices.DeleteFunc(r.listOwn(ctx, u), func(other *candorv1alpha1.ImageUpdate) bool { return !hasStaging(other) || isBeside(u, other) })
}

// listAffected returns the ImageUpdates that can wait for o, or that o can wait for.
func (r stagingReader) listAffected(ctx context.Context, o client.Object) []reconcile.Request {
	u := o.(*candorv1alpha1.ImageUpdate)
	var requests []reconcile.Request
	for _, other := range r.listOwn(ctx, u) {
		mayNeedCopy := len(u.Status.Rollouts) > 0 && other.Status.Advice != nil
		isConcerned := hasStaging(u) || hasStaging(other) || isStagingOfOthers(other) || mayNeedCopy
		if isConcerned && !isBeside(u, other) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(other)})
		}
	}
	return requests
}

// isBeside reports whether two ImageUpdates wait for the same staging. Otherwise, staging can follow another environment in turn.
func isBeside(u, other *candorv1alpha1.ImageUpdate) bool {
	return hasStaging(u) && hasStaging(other) && u.Spec.ClusterPolicy != "" && u.Spec.ClusterPolicy == other.Spec.ClusterPolicy
}

// hasStaging reports whether a policy's fixes.after applies to u.
func hasStaging(u *candorv1alpha1.ImageUpdate) bool {
	return slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return c.StagingResult != nil && c.StagingResult.State != candorv1alpha1.StagingAwaited
	})
}

func isStagingOfOthers(u *candorv1alpha1.ImageUpdate) bool {
	return imageupdate.StagingStateOf(u.Status.Offer()) == candorv1alpha1.StagingAwaited
}

// stagingChanged skips the creation of an ImageUpdate, which has no status then. At the start, all are reconciled anyway.
var stagingChanged = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		return staging.Summarize(e.ObjectOld.(*candorv1alpha1.ImageUpdate)) != staging.Summarize(e.ObjectNew.(*candorv1alpha1.ImageUpdate))
	},
}
