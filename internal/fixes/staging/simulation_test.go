// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file calls the rules when the controllers would. Production has the vulnerable version, and waits for the fixed one.

const never = -time.Duration(1)

// situation is what happens in staging after its merge.
type situation struct {
	workloads []*workload
	// hours defaults to 24.
	hours          int32
	isOtherCluster bool
	// isStopped concerns staging's manager, isDeleted its namespaces, and isPushedAgain the fixed tag.
	isStopped, isDeleted, isPushedAgain period
}

// simulation has the state of a situation, and what production has been told.
type simulation struct {
	situation
	after      *candorv1alpha1.Staging
	production *candorv1alpha1.ImageUpdate
	witnesses  map[string]*candorv1alpha1.ImageUpdate
	readings   map[*workload]*rollout.Observation
	// obsoleteSince has the time when each witness lost its last container.
	obsoleteSince map[string]time.Duration

	// ready and review are the first times at which production's pull request needed no review, and needed one.
	ready, review time.Duration
	hasFailed     bool
	// statusWrites counts those of all ImageUpdates, and gitWrites the edits of staging's pull request.
	statusWrites, gitWrites int
}

// play stops once production is ready, or else a day after the longest wait.
func (s situation) play() *simulation {
	sim := s.begin()
	for t := -2 * time.Hour; t < LengthOf(sim.after)+maxWait+day && sim.ready == never; t += tick {
		for _, w := range s.workloads {
			w.advance(t)
		}
		if s.isDeleted.has(t) {
			clear(sim.witnesses)
		}

		for _, w := range s.workloads {
			isWoken := len(w.changed) > 0 || t%time.Minute == 0
			if u := sim.witnesses[w.namespace]; u != nil && isWoken && !s.isStopped.has(t) {
				sim.reconcileWitness(u, w, t)
			}
		}
		if t >= 0 && t%(15*time.Minute) == 0 && (s.isOtherCluster || !s.isStopped.has(t)) {
			sim.reconcileProduction(t)
		}
	}
	return sim
}

func (s situation) begin() *simulation {
	sim := &simulation{
		situation: s, after: &candorv1alpha1.Staging{NamespaceSelector: &metav1.LabelSelector{}, Hours: new(cmp.Or(s.hours, 24))},
		production: newUpdate("production"), witnesses: map[string]*candorv1alpha1.ImageUpdate{},
		readings: map[*workload]*rollout.Observation{}, obsoleteSince: map[string]time.Duration{}, ready: never, review: never,
	}
	sim.production.Status.PullRequest = &candorv1alpha1.PullRequestStatus{}
	if s.isOtherCluster {
		sim.after.NamespaceSelector, sim.after.Clusters = nil, []string{"staging"}
	}

	for _, w := range s.workloads {
		w.namespace, w.name, w.kind = cmp.Or(w.namespace, "staging"), cmp.Or(w.name, "web"), cmp.Or(w.kind, "Deployment")
		w.pull = cmp.Or(w.pull, candorv1alpha1.PullRequestMerged)
		if w.aheadWith != "" {
			continue
		}

		if sim.witnesses[w.namespace] == nil {
			sim.witnesses[w.namespace] = newUpdate(w.namespace, offers, has(candorv1alpha1.PullRequestOpen))
			sim.witnesses[w.namespace].Spec.Containers = nil
		}
		u := sim.witnesses[w.namespace]
		u.Spec.Containers = append(u.Spec.Containers, w.container())
	}
	return sim
}

func (s *simulation) reconcileWitness(u *candorv1alpha1.ImageUpdate, w *workload, t time.Duration) {
	c, clock := w.container(), at(t).Time
	if t == 0 {
		has(w.pull)(u)
		if s.isOtherCluster {
			u.Status.PullRequest.Outcomes = NoteMerge(nil, "staging", stagingPR, rollout.FindMergedID(u))
		}
	}

	hasChanged := s.followFinding(u, w, t) ||
		slices.ContainsFunc(w.changed, func(p *simulatedPod) bool { return rollout.MayChange(u, c, w.build(p), clock) })
	last, interval := s.readings[w], rollout.Recheck(u, c, clock)
	isDue := interval > 0 && (last == nil || clock.Sub(last.Time) >= last.MaxAge(interval))
	if !hasChanged && !isDue && t%(15*time.Minute) != 0 {
		return
	}

	var followers []*candorv1alpha1.ImageUpdate
	if !s.isOtherCluster {
		followers = append(followers, s.production)
	}
	renewal := RenewalFor(u, followers, s.after)
	if hasChanged || isDue || (last != nil && renewal.HasEndBetween(last.Time, clock)) {
		s.readings[w] = w.observe(u, t)
		s.readings[w].Renewal = renewal
		s.record(u, s.readings[w])
	}

	obsoleteFor := t - s.obsoleteSince[u.Namespace]
	isNeeded := rollout.IsFollowing(u, clock) || IsCited(u, followers) || MayOweOutcome(u, obsoleteFor, s.after)
	if len(u.Spec.Containers) == 0 && obsoleteFor >= day && !isNeeded {
		delete(s.witnesses, u.Namespace)
	}
}

// followFinding reports whether the workload has left the vulnerable image, or has returned to it. A scan takes up to five minutes.
func (s *simulation) followFinding(u *candorv1alpha1.ImageUpdate, w *workload, t time.Duration) bool {
	hasOldPod := w.kind != "CronJob" && slices.ContainsFunc(w.pods, func(p *simulatedPod) bool { return p.tag == vulnerable })
	isVulnerable := w.tagAt(t) == vulnerable || hasOldPod
	if t%(5*time.Minute) != 0 || isVulnerable == slices.Contains(u.Spec.Containers, w.container()) {
		return false
	}

	containers := slices.DeleteFunc(slices.Clone(u.Spec.Containers), func(c candorv1alpha1.AffectedContainer) bool { return c == w.container() })
	if isVulnerable {
		containers = append(containers, w.container())
		u.Status.Candidates[0].Rollback = &candorv1alpha1.WorkloadRollback{Time: at(t)}
	}
	u.Spec.FormerContainers, u.Spec.Containers = rollout.ListFormer(&u.Spec, containers), containers
	s.obsoleteSince[u.Namespace] = t
	return true
}

// record also carries each due outcome to production.
func (s *simulation) record(u *candorv1alpha1.ImageUpdate, o *rollout.Observation) {
	before := slices.Clone(u.Status.Rollouts)
	rollout.Record(u, o)
	if !slices.Equal(before, u.Status.Rollouts) {
		s.statusWrites++
	}
	s.hasFailed = s.hasFailed || slices.ContainsFunc(u.Status.Rollouts, func(r candorv1alpha1.Rollout) bool { return r.State == candorv1alpha1.RolloutFailed })

	written, read := u.Status.PullRequest, s.production.Status.PullRequest
	for _, outcome := range DueOutcomes(u, nil, s.after) {
		s.gitWrites++
		written.Outcomes = WithWritten(written.Outcomes, outcome)
		read.OtherOutcomes = WithRead(s.production, read.OtherOutcomes, []candorv1alpha1.ClusterOutcome{outcome})
	}
}

func (s *simulation) reconcileProduction(t time.Duration) {
	u, c := s.production, &s.production.Status.Candidates[0]
	if s.isPushedAgain.has(t) && c.Digest != "sha256:rebuilt" {
		c.Digest, c.StagingResult, c.RolloutResult = "sha256:rebuilt", nil, nil
	}

	facts := Facts{After: s.after, Now: at(t).Time, Surveys: map[string]*rollout.Survey{}}
	if !s.isOtherCluster && !s.isDeleted.has(t) {
		facts.Witnesses = slices.Collect(maps.Values(s.witnesses))
		for _, w := range s.workloads {
			survey := cmp.Or(facts.Surveys[w.namespace], rollout.NewSurvey(facts.Now, "", ""))
			for _, p := range w.pods {
				survey.AddPod(w.build(p))
			}
			survey.AddImage(candorv1alpha1.Artifact{Repository: "shop/web", Tag: w.tagAt(t), Digest: "sha256:" + w.tagAt(t)}, candorv1alpha1.AffectedContainer{})
			facts.Surveys[w.namespace] = survey
		}
	}

	before := resultOf(c)
	rollout.ApplyResults(u, facts.Witnesses, facts.Now)
	facts.Apply(u)
	if !equality.Semantic.DeepEqual(before, resultOf(c)) {
		s.statusWrites++
	}

	switch offer := imageupdate.Choose(&u.Status); {
	case offer == nil:
	case len(imageupdate.ListDoubts(u, offer)) == 0:
		s.ready = t
	case s.review == never:
		s.review = t
	}
}
