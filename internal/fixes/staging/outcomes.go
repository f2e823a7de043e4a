// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// maxOwnOutcomes is the number of merged pull requests that an ImageUpdate goes on writing to.
const maxOwnOutcomes = 4

// NoteMerge returns the outcomes with an item for a merged pull request. release is a rollout.ReleaseID.
func NoteMerge(outcomes []candorv1alpha1.OwnOutcome, cluster, url, release string) []candorv1alpha1.OwnOutcome {
	if cluster == "" || release == "" || indexOf(outcomes, url) >= 0 {
		return outcomes
	}
	merged := candorv1alpha1.OwnOutcome{State: candorv1alpha1.StagingPending, Cluster: NameOf(cluster), URL: url, Release: release}
	return append(slices.Clone(outcomes[max(len(outcomes)+1-maxOwnOutcomes, 0):]), merged)
}

// WithWritten returns the outcomes after one of DueOutcomes was written.
func WithWritten(outcomes []candorv1alpha1.OwnOutcome, written candorv1alpha1.ClusterOutcome) []candorv1alpha1.OwnOutcome {
	outcomes = slices.Clone(outcomes)
	outcomes[indexOf(outcomes, written.URL)].ClusterOutcome = written
	return outcomes
}

// IsRenewal reports whether an outcome only gives a written trial a later seenTime.
func IsRenewal(outcomes []candorv1alpha1.OwnOutcome, outcome candorv1alpha1.ClusterOutcome) bool {
	written := outcomes[indexOf(outcomes, outcome.URL)].Trial
	return written.StartTime.Equal(&outcome.Trial.StartTime) && written.SeenTime.Before(&outcome.Trial.SeenTime)
}

func indexOf(outcomes []candorv1alpha1.OwnOutcome, url string) int {
	return slices.IndexFunc(outcomes, func(o candorv1alpha1.OwnOutcome) bool { return o.URL == url })
}

// WithRead returns the outcomes of other clusters after a reading of Git. A result stays if its pull request is no longer among the recent
// ones.
func WithRead(u *candorv1alpha1.ImageUpdate, stored, read []candorv1alpha1.ClusterOutcome) []candorv1alpha1.ClusterOutcome {
	stored = slices.DeleteFunc(slices.Clone(stored), func(o candorv1alpha1.ClusterOutcome) bool {
		isUnfinished := o.State == candorv1alpha1.StagingPending || o.State == candorv1alpha1.StagingMayBeShared
		return isUnfinished || slices.ContainsFunc(read, func(r candorv1alpha1.ClusterOutcome) bool { return r.URL == o.URL && r.Cluster == o.Cluster })
	})

	outcomes := slices.DeleteFunc(slices.Concat(stored, read), func(o candorv1alpha1.ClusterOutcome) bool {
		return !slices.ContainsFunc(listCandidates(u), func(c *candorv1alpha1.Candidate) bool { return compare(u, c, o.ReleaseIdentity) != different })
	})

	// If the list is full, it must keep u's own staging, and of that the slowest.
	isOther := func(o candorv1alpha1.ClusterOutcome) bool { return !isOwn(HashOwner(u.Spec.Owner), o.OwnerHash) }
	slices.SortFunc(outcomes, func(a, b candorv1alpha1.ClusterOutcome) int {
		return cmp.Or(compareProgress(readOutcome(a), readOutcome(b)), cmp.Compare(a.SourceHash, b.SourceHash), cmp.Compare(a.Release, b.Release))
	})
	own := slices.DeleteFunc(slices.Clone(outcomes), isOther)
	others := slices.DeleteFunc(outcomes, func(o candorv1alpha1.ClusterOutcome) bool { return !isOther(o) })
	outcomes = slices.Concat(own, others)
	return outcomes[:min(len(outcomes), candorv1alpha1.MaxOutcomes)]
}

// readOutcomes returns the evidence from u's own staging in other clusters, by environment.
func (f Facts) readOutcomes(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) map[string][]evidence {
	byEnvironment := map[string][]evidence{}
	for _, o := range recordOf(u).OtherOutcomes {
		e := readOutcome(o)
		e.likeness = compare(u, c, o.ReleaseIdentity)
		if e.state == candorv1alpha1.StagingRunning || e.state == candorv1alpha1.StagingDown || e.isBad() {
			e.deployTime = metav1.NewTime(f.Now).Rfc3339Copy()
		}

		isKnown := slices.Contains(byProgress, e.state) // a later version of Candor can write other states
		if isKnown && e.likeness != different && ListsCluster(f.After, o.Cluster) && isOwn(HashOwner(u.Spec.Owner), o.OwnerHash) {
			environment := o.Cluster + "/" + o.SourceHash
			byEnvironment[environment] = append(byEnvironment[environment], e)
		}
	}

	// A user can close one pull request, and deploy the version with another.
	for environment, list := range byEnvironment {
		byEnvironment[environment] = omitIfOthers(list, func(e evidence) bool { return !e.isDeployed() })
	}
	return byEnvironment
}

func readOutcome(o candorv1alpha1.ClusterOutcome) evidence {
	return evidence{state: o.State, cluster: o.Cluster, url: o.URL, trial: o.Trial, hasLeft: o.Left, hasOwner: o.OwnerHash != ""}
}

// applyComparison returns the state of some evidence, once the pullrequest controller may have compared the two edits.
func applyComparison(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, e evidence) candorv1alpha1.StagingState {
	isOpen := e.state == candorv1alpha1.StagingMayBeShared || e.state == candorv1alpha1.StagingPending
	switch comparison := FindComparison(u.Status.PullRequest, c, e.url); {
	case !isOpen || comparison == nil:
		return e.state
	case comparison.Shared:
		return candorv1alpha1.StagingShared
	default:
		return candorv1alpha1.StagingPending
	}
}

// FindComparison returns nil until Candor has compared the edit for c with the pull request at an address. pr can be nil.
func FindComparison(pr *candorv1alpha1.PullRequestStatus, c *candorv1alpha1.Candidate, url string) *candorv1alpha1.EditComparison {
	for _, comparison := range ptr.Deref(pr, candorv1alpha1.PullRequestStatus{}).Comparisons {
		if comparison.URL == url && comparison.Release == rollout.IDOf(c) {
			return &comparison
		}
	}
	return nil
}

// DueOutcomes returns those of u's own outcomes that must be written again. A pull request has an outcome for each release and source.
// updates has the cluster's other ImageUpdates, because one source can serve several namespaces. after is that of u's own policy, and
// can be nil.
func DueOutcomes(u *candorv1alpha1.ImageUpdate, updates []candorv1alpha1.ImageUpdate, after *candorv1alpha1.Staging) []candorv1alpha1.ClusterOutcome {
	var due []candorv1alpha1.ClusterOutcome
	for _, written := range recordOf(u).Outcomes {
		isShared := func(o candorv1alpha1.OwnOutcome) bool { return o.URL == written.URL && o.Release == written.Release }
		list := listMerged(u, written.Release, updates)
		for i := range updates {
			other := &updates[i]
			if other.UID != u.UID && slices.ContainsFunc(recordOf(other).Outcomes, isShared) && SourceHash(other) == SourceHash(u) {
				list = append(list, listMerged(other, written.Release, updates)...)
			}
		}

		outcome := withIdentity(u, withResult(written.ClusterOutcome, list))
		isUndeployed := outcome.State == candorv1alpha1.StagingUnknown && written.State == candorv1alpha1.StagingPending
		if !isUndeployed && isNews(written.ClusterOutcome, outcome, after) {
			due = append(due, outcome)
		}
	}
	return due
}

// withResult sets the state Unknown if there is no result, or none any more.
func withResult(outcome candorv1alpha1.ClusterOutcome, list []evidence) candorv1alpha1.ClusterOutcome {
	e := evidence{state: candorv1alpha1.StagingUnknown}
	if len(list) > 0 {
		e = findSlowest(list)
	}

	outcome.State, outcome.Time = e.state, e.failureTime
	outcome.Trial, outcome.Left = candorv1alpha1.Trial{}, false
	switch {
	case e.state != candorv1alpha1.StagingRunning:
		// Only a version that works has a trial.
	case e.trial == candorv1alpha1.Trial{}:
		outcome.State = candorv1alpha1.StagingUnknown
	default:
		outcome.Time = e.trial.StartTime
		outcome.Trial, outcome.Left = e.trial, e.hasLeft
	}
	return outcome
}

// isNews reports whether an outcome is worth an edit of the pull request that has another. An edit moves the pull request to the top of
// the list that other clusters read, so a long trial is renewed ever more rarely. after is that of this cluster's policy, and can be nil.
func isNews(written, outcome candorv1alpha1.ClusterOutcome, after *candorv1alpha1.Staging) bool {
	before, now := readOutcome(written), readOutcome(outcome)
	if written.State != outcome.State || written.Left != outcome.Left || !before.trial.StartTime.Equal(&now.trial.StartTime) {
		return true
	}

	hasEnded := before.seenFor() < LengthOf(after) && now.seenFor() >= LengthOf(after)
	return hasEnded || now.seenFor()-before.seenFor() >= max(rollout.RenewalTime, before.seenFor()/4)
}

// withIdentity adds what other clusters need to recognize the release and the environment.
func withIdentity(u *candorv1alpha1.ImageUpdate, outcome candorv1alpha1.ClusterOutcome) candorv1alpha1.ClusterOutcome {
	outcome.OwnerHash = HashOwner(u.Spec.Owner)
	outcome.SourceHash = cmp.Or(outcome.SourceHash, SourceHash(u)) // another value would leave the earlier line behind

	for i := range u.Status.Rollouts {
		if identity := identityOfRollout(u, &u.Status.Rollouts[i]); identity.Release == outcome.Release {
			outcome.ReleaseIdentity = identity
		}
	}

	for _, c := range listCandidates(u) {
		identity := IdentityOf(u, c)
		if identity.Release != outcome.Release {
			continue
		}
		if len(c.Companions) > 0 { // the trial covers them, and they have no outcome of their own
			identity.ImageHashes = strings.Trim(identity.ImageHashes+","+HashImages(rollout.ListDigests(u, c)[1:]), ",")
		}
		outcome.ReleaseIdentity = identity
	}
	return outcome
}

// listMerged returns what u's namespace shows about a release.
func listMerged(u *candorv1alpha1.ImageUpdate, release string, updates []candorv1alpha1.ImageUpdate) []evidence {
	list := readRollouts(u, func(identity candorv1alpha1.ReleaseIdentity) likeness {
		if identity.Release == release {
			return same
		}
		return different
	})

	for _, r := range u.Status.Rollouts {
		if rollout.ReleaseID(r.Digest, r.ChartVersion) == release {
			return selectRelevant(append(list, listCompanions(u, r.Version(), updates)...))
		}
	}
	return selectRelevant(list)
}

// listCompanions returns the failures of the other images that u's deployer has given the same version. Their crashes interrupt u's trial.
func listCompanions(u *candorv1alpha1.ImageUpdate, version string, updates []candorv1alpha1.ImageUpdate) []evidence {
	if !imageupdate.IsInRelease(u) && imageupdate.KindOf(u) != candorv1alpha1.SearchChart {
		return nil
	}

	var list []evidence
	for i := range updates {
		other := &updates[i]
		if other.Namespace != u.Namespace || other.UID == u.UID || SourceHash(other) != SourceHash(u) {
			continue
		}
		for _, r := range other.Status.Rollouts {
			if r.State == candorv1alpha1.RolloutFailed && r.Version() == version {
				list = append(list, evidence{state: candorv1alpha1.StagingFailed, likeness: part, failureTime: r.FailureTime})
			}
		}
	}
	return list
}
