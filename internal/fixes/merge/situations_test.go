// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"errors"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file lists what happens in a month, with what a careful person would do. The expected results are model-labelled. The reports
// are public issues of other tools that merge.

type situation struct {
	name   string
	change change
	want   candorv1alpha1.MergePlan
}

type checks = candorv1alpha1.PullRequestChecks

var mergesNow = waitsFor(candorv1alpha1.MergeDue)

func waitsFor(reason candorv1alpha1.MergeReason) candorv1alpha1.MergePlan {
	return candorv1alpha1.MergePlan{Merger: candorv1alpha1.MergerCandor, Reason: reason}
}

func waitsUntil(reason candorv1alpha1.MergeReason, text string) candorv1alpha1.MergePlan {
	plan := waitsFor(reason)
	if err := plan.EarliestTime.UnmarshalQueryParameter(text); err != nil {
		panic(err)
	}
	plan.EarliestTime.Time = plan.EarliestTime.UTC()
	return plan
}

func handsOver(reason candorv1alpha1.MergeReason) candorv1alpha1.MergePlan {
	return candorv1alpha1.MergePlan{Merger: candorv1alpha1.MergerPerson, Reason: reason}
}

var (
	server   = manifest.Workload{Kind: "Deployment", Name: "web", HasProbe: true}
	worker   = manifest.Workload{Kind: "Deployment"}
	database = manifest.Workload{Kind: "StatefulSet", HasProbe: true, HasClaim: true}
)

func isYoung(f *fixture) {
	f.candidate().FirstSeenTime, f.candidate().MinimumAgeTime = ago(day), ago(-2*day)
}

// claimsToBeOld is for a version with an old build date, which the image's first search has found some time ago.
func claimsToBeOld(known time.Duration) change {
	return func(f *fixture) {
		f.Update.Status.FirstSearchTime = ago(known)
		f.candidate().BuildDates = &candorv1alpha1.BuildDates{CandidateTime: ago(30 * day)}
	}
}

func removesExploit(f *fixture) { f.candidate().Removed.Exploited = 1 }

func resultElsewhere(state candorv1alpha1.RolloutState) change {
	return func(f *fixture) {
		f.candidate().RolloutResult = &candorv1alpha1.RolloutResult{State: state, OtherNamespace: true}
	}
}

func otherCluster(tag string, state candorv1alpha1.StagingState, isInterrupted bool) change {
	return func(f *fixture) {
		f.record().OtherOutcomes = []candorv1alpha1.ClusterOutcome{{
			Cluster: "east", State: state, Release: rollout.ReleaseID(digestOf("web", tag), ""), Trial: candorv1alpha1.Trial{Interrupted: isInterrupted},
		}}
	}
}

var aboutVersions = []situation{
	{"a patch for staging", inStaging, mergesNow},
	{"a patch for production that staging has proven", all(), mergesNow},
	{"the team has not opted in", func(f *fixture) { f.Settings.IsSelected = false }, handsOver(candorv1alpha1.MergeNotSelected)},
	{"a minor update", tags("1.0.0", "1.1.0"), handsOver(candorv1alpha1.MergeBeyondScope)},
	{"a minor update with the scope Minor", all(tags("1.0.0", "1.1.0"), scopeMinor), mergesNow},
	{"a major update with the scope Minor", all(tags("1.0.0", "2.0.0"), scopeMinor), handsOver(candorv1alpha1.MergeBeyondScope)},
	{"a rebuild of a full version", tags("1.0.0", "1.0.0"), mergesNow},
	{"a new digest for 7-alpine", tags("7-alpine", "7-alpine"), handsOver(candorv1alpha1.MergeBeyondScope)},
	{"a new digest for latest", all(tags("latest", "latest"), scopeMinor), handsOver(candorv1alpha1.MergeNeedsReview)},
	{"the release is a day old", isYoung, waitsUntil(candorv1alpha1.MergeAge, "2027-01-07T10:00:00Z")},
	{"only the build date says that the release is old", claimsToBeOld(2 * day), waitsUntil(candorv1alpha1.MergeAge, "2027-01-06T10:00:00Z")},
	{"only the build date says that an exploit's fix is old", all(claimsToBeOld(day), removesExploit), handsOver(candorv1alpha1.MergeTooNew)},
	{"the first search found the release three days ago", claimsToBeOld(3 * day), mergesNow},
	{"the team wants no minimum age", all(claimsToBeOld(-time.Second), func(f *fixture) { f.Settings.MinimumAge = 0 }), mergesNow},
	{"another ImageUpdate saw the release appear last week", all(claimsToBeOld(time.Hour), func(f *fixture) { f.candidate().FirstSeenTime = ago(7 * day) }), mergesNow},
	{"the release is a day old, and removes an exploit", all(inStaging, isYoung, removesExploit), handsOver(candorv1alpha1.MergeTooNew)},
	{"the fix for an exploit is old enough, and proven", removesExploit, mergesNow},
	{"a trade-off", func(f *fixture) { f.candidate().Verdict = candorv1alpha1.VerdictTradeOff }, handsOver(candorv1alpha1.MergeNeedsReview)},
	{"a later scan rejects the version", caveat(candorv1alpha1.CaveatRejected), waitsFor(candorv1alpha1.MergeNotReady)},
	{"the tag was pushed again", func(f *fixture) { f.tagCheck.HasMoved = true }, waitsFor(candorv1alpha1.MergeNotReady)},
	{"the scan is of a later build than the pull request", func(f *fixture) { f.candidate().Digest = "sha256:rebuilt" }, waitsFor(candorv1alpha1.MergeNotReady)},
	{"the registry has just gone down", afterwards(func(f *fixture) {
		f.tagCheck.Err = errors.New("no response")
		f.Update.Status.Readiness = judgment.NewReadiness(f.Update, f.candidate(), f.tagCheck, f.Now)
	}), waitsFor(candorv1alpha1.MergeNotReady)},
	{"the manager was stopped for three days", func(f *fixture) { f.checkTime = tuesday.Add(-3 * day) }, waitsFor(candorv1alpha1.MergeNotReady)},
	{"the tag has not been checked yet", afterwards(func(f *fixture) { f.Update.Status.Readiness = nil }), waitsFor(candorv1alpha1.MergeNotReady)},
	{"the version is no candidate any more", afterwards(func(f *fixture) {
		f.Update.Status.Candidates = nil
		f.Update.Status.SetOffer(nil)
	}), handsOver(candorv1alpha1.MergeUnproven)},

	{"a patch of a chart for staging", all(chart("2.0.1", fixed), inStaging), mergesNow},
	{"a proven patch of a chart", all(chart("2.0.1", fixed), workloads(server, server)), mergesNow},
	{"a patch of a chart has a minor update of an image", chart("2.0.1", "1.1.0"), handsOver(candorv1alpha1.MergeBeyondScope)},
	{"one workload of a chart has no probe", all(chart("2.0.1", fixed), workloads(server, worker)), handsOver(candorv1alpha1.MergeNoProbe)},
	{"a chart deletes a claim in staging", all(chart("2.0.1", fixed), inStaging, func(f *fixture) {
		f.candidate().Chart.Harms = []candorv1alpha1.Harm{{Type: candorv1alpha1.HarmDeleted, Kind: "PersistentVolumeClaim", Name: "data"}}
	}), handsOver(candorv1alpha1.MergeNeedsReview)},
	{
		"another image of the chart has crashed elsewhere", all(chart("2.0.1", fixed), other("mail-production", "worker", deployed(day, crashes, runs))),
		handsOver(candorv1alpha1.MergeFailedBefore),
	},
}

var aboutPeople = []situation{
	{"Renovate has opened the pull request", func(f *fixture) { f.record().External = true }, handsOver(candorv1alpha1.MergeNotOwn)},
	{"a user has pushed a commit", func(f *fixture) { f.record().LeftAlone = true }, handsOver(candorv1alpha1.MergeNotOwn)},
	{"a user has made it a draft", func(f *fixture) { f.record().Draft = true }, waitsFor(candorv1alpha1.MergeNotReady)},
	{"a reviewer has just requested changes", func(f *fixture) { f.checks().ChangesRequested = true }, waitsFor(candorv1alpha1.MergeNotReady)},
	{"a user has only commented", func(f *fixture) { f.checks().UpdateTime = ago(time.Minute) }, mergesNow},
	{"a required review is missing", hold(candorv1alpha1.HoldApproval), waitsFor(candorv1alpha1.MergeRules)},
	{"a user has closed the previous patch", func(f *fixture) { f.record().DeclinedTags = []string{"1.0.1-rc1"} }, handsOver(candorv1alpha1.MergeNeedsReview)},
	{"a user has closed a major update", func(f *fixture) { f.record().DeclinedTags = []string{"2.0.0"} }, mergesNow},
	{"a user has rolled back another patch", func(f *fixture) {
		f.Update.Spec.Rollbacks = []candorv1alpha1.WorkloadRollback{{From: candorv1alpha1.TrackedImage{Tag: "1.0.2"}}}
	}, handsOver(candorv1alpha1.MergeNeedsReview)},
	{"a freeze through Audit mode", func(f *fixture) { f.IsAudit = true }, waitsFor(candorv1alpha1.MergeAudit)},
	{"a freeze through a suspended Kustomization", own(suspended), handsOver(candorv1alpha1.MergeObstacle)},
	{"Argo CD syncs staging only by hand", all(inStaging, func(f *fixture) {
		f.Update.Status.Origin.Obstacle = &candorv1alpha1.Obstacle{Cause: candorv1alpha1.ObstacleManualSync}
	}), handsOver(candorv1alpha1.MergeObstacle)},
}

func pendingFor(age time.Duration) change {
	return func(f *fixture) { f.checks().Hold, f.checks().HoldTime = candorv1alpha1.HoldPending, ago(age) }
}

var aboutServers = []situation{
	{"Renovate 2201: CI has not started", checksAre(5*time.Minute, checks{}), waitsFor(candorv1alpha1.MergeChecks)},
	{"Renovate 46236: the pipeline is that of the previous commit", func(f *fixture) { f.checks().Commit = "previous" }, waitsFor(candorv1alpha1.MergeChecks)},
	{"Gitea 39214: the check fails after a rebase", checksAre(2*time.Hour, checks{Failed: "test"}), waitsFor(candorv1alpha1.MergeChecks)},
	{"automerge-action 90: an optional check still runs", checksAre(2*time.Hour, checks{Passed: true, PendingTime: ago(time.Hour)}), waitsFor(candorv1alpha1.MergeChecks)},
	{"Renovate 27633: no rule requires the failed check", checksAre(2*time.Hour, checks{Passed: true, Failed: "lint"}), waitsFor(candorv1alpha1.MergeChecks)},
	{"GitLab 593465: the branch has a merge train", hold(candorv1alpha1.HoldQueue), handsOver(candorv1alpha1.MergeRefused)},
	{"Kargo 5761: a parallel merge has moved the base branch", hold(candorv1alpha1.HoldPending), waitsFor(candorv1alpha1.MergeServer)},
	{"Renovate 751: the branch conflicts after another merge", caveat(candorv1alpha1.CaveatConflicting), waitsFor(candorv1alpha1.MergeNotReady)},
	{"Renovate 22279: the version was merged and reverted", func(f *fixture) { f.record().DeclinedTags = []string{fixed} }, handsOver(candorv1alpha1.MergeNeedsReview)},
	{"infra-deployments 11583: the version can migrate its data", workloads(database), handsOver(candorv1alpha1.MergeVolumeClaim)},

	{"the repository has no CI", checksAre(time.Hour, checks{}), mergesNow},
	{"a quick check has passed before the others appear", checksAre(time.Minute, checks{Passed: true}), waitsUntil(candorv1alpha1.MergeChecks, "2027-01-05T10:01:00Z")},
	{"the first check runs", checksAre(5*time.Minute, checks{PendingTime: ago(time.Minute)}), waitsFor(candorv1alpha1.MergeChecks)},
	{"a check has waited for a runner for a day", checksAre(day, checks{PendingTime: ago(day)}), handsOver(candorv1alpha1.MergeChecksUnknown)},
	{"a failed check runs again after the weekend", checksAre(4*day, checks{Failed: "test", PendingTime: ago(time.Minute)}), waitsFor(candorv1alpha1.MergeChecks)},
	{"an approval starts a check after the weekend", checksAre(4*day, checks{Passed: true, PendingTime: ago(time.Minute)}), waitsFor(candorv1alpha1.MergeChecks)},
	{"a required check has not reported for an hour", pendingFor(time.Hour), waitsFor(candorv1alpha1.MergeServer)},
	{"a required check has not reported for a day", pendingFor(day), handsOver(candorv1alpha1.MergeChecksUnknown)},
	{"the rules have been met since before the weekend", all(pendingFor(4*day), hold(candorv1alpha1.HoldNone)), mergesNow},
	{"the checks passed before the weekend", checksAre(4*day, checks{Passed: true}), mergesNow},
	{"the checks have not been read yet", func(f *fixture) { f.record().Checks = nil }, waitsFor(candorv1alpha1.MergeChecks)},
	{"the token may not read the checks", caveat(candorv1alpha1.CaveatChecksUnreadable), handsOver(candorv1alpha1.MergeChecksUnknown)},
	{"the token may not merge", hold(candorv1alpha1.HoldPermission), handsOver(candorv1alpha1.MergeRefused)},
	{"the server has refused the merge for good", hold(candorv1alpha1.HoldRefused), handsOver(candorv1alpha1.MergeRefused)},
	{"a rule requires an up-to-date branch", hold(candorv1alpha1.HoldBehind), waitsFor(candorv1alpha1.MergeRules)},
	{"a rule requires resolved conversations", hold(candorv1alpha1.HoldRule), waitsFor(candorv1alpha1.MergeRules)},
	{"only another repository has a merge queue", all(hold(""), neighbor(opened, meetsQueue, func(u *candorv1alpha1.ImageUpdate) {
		u.Status.PullRequest.RepositoryHash = "another"
	})), waitsFor(candorv1alpha1.MergeServer)},
	{"only another policy's token has met a queue", all(hold(""), other("other-tenant", "api", opened, meetsQueue)), waitsFor(candorv1alpha1.MergeServer)},
	{"the rules have not been read yet", hold(""), waitsFor(candorv1alpha1.MergeServer)},
	{"the pull request may not have been opened", func(f *fixture) { f.record().State = candorv1alpha1.PullRequestReserved }, waitsFor(candorv1alpha1.MergeNotReady)},
	{"the response to the merge was lost", own(requested), waitsFor(candorv1alpha1.MergeRequested)},
	{"an earlier pull request was merged and reverted", func(f *fixture) {
		f.record().AutomaticMerge = &candorv1alpha1.AutomaticMerge{URL: "https://git.example/deploy/pulls/1", Confirmed: true}
	}, mergesNow},
}

var aboutFiles = []situation{
	{"no rendering has verified the edit", func(f *fixture) { f.edit.IsVerified = false }, handsOver(candorv1alpha1.MergeUnverified)},
	{"a hook keeps the running image", func(f *fixture) { f.edit.Unreached = []string{"Job/migrate"} }, handsOver(candorv1alpha1.MergeUnverified)},
	{"the pull request is older than fixes.merge", all(inStaging, afterwards(func(f *fixture) { f.record().Risk = "" })), handsOver(candorv1alpha1.MergeUnverified)},
	{"staging's value is in a base", all(inStaging, func(f *fixture) { f.record().OtherEnvironments = new(true) }), handsOver(candorv1alpha1.MergeOtherEnvironments)},
	{"the sharing of the file is unknown", func(f *fixture) { f.record().OtherEnvironments = nil }, handsOver(candorv1alpha1.MergeOtherEnvironments)},
	{
		"one Kustomization deploys to two namespaces", all(inStaging, workloads(server, manifest.Workload{Kind: "Deployment", Namespace: "mail"})),
		handsOver(candorv1alpha1.MergeOtherEnvironments),
	},
	{"another namespace has the same value", elsewhere(opened, sharesValue), handsOver(candorv1alpha1.MergeOtherEnvironments)},
	{"a deleted namespace had the same value", elsewhere(opened, sharesValue, obsolete), mergesNow},
	{"another image of the namespace has the same value", neighbor(opened, sharesValue), mergesNow},
	{"a staging cluster has its own directory", inStagingCluster("dev", "clusters/dev/web.yaml"), mergesNow},
	{"two clusters can share the add-ons", inStagingCluster("dev", "addons/web.yaml"), handsOver(candorv1alpha1.MergeOtherClusters)},
	{"an add-on's name starts like the cluster's", inStagingCluster("dev", "addons/device-plugin.yaml"), handsOver(candorv1alpha1.MergeOtherClusters)},

	{"a worker in staging has no probe", all(inStaging, workloads(worker)), mergesNow},
	{"a database in staging has a claim", all(inStaging, workloads(database)), mergesNow},
	{"a worker in production has no probe", workloads(worker), handsOver(candorv1alpha1.MergeNoProbe)},
	{"a CronJob in production", workloads(manifest.Workload{Kind: "CronJob"}), mergesNow},
	{"a CronJob in production has a claim", workloads(manifest.Workload{Kind: "CronJob", HasClaim: true}), handsOver(candorv1alpha1.MergeVolumeClaim)},
	{"the workload is down before the merge", func(f *fixture) { f.Update.Status.FailingWorkloads = []string{"Deployment/web"} }, handsOver(candorv1alpha1.MergeAlreadyFailing)},
	{"a chart also changes a workload without Findings", workloads(
		manifest.Workload{Kind: "Deployment", Name: "web", HasProbe: true}, manifest.Workload{Kind: "Deployment", Name: "worker", HasProbe: true},
	), handsOver(candorv1alpha1.MergeUnfollowed)},
	{"the chart's other workload has its own ImageUpdate", all(withAPI("Deployment"), neighbor()), mergesNow},
	{"only another namespace follows a workload of that name", all(withAPI("Deployment"), other("mail-production", "api")), handsOver(candorv1alpha1.MergeUnfollowed)},
	{"only a workload of another kind is followed", all(withAPI("DaemonSet"), neighbor()), handsOver(candorv1alpha1.MergeUnfollowed)},
}

func withAPI(kind string) change {
	return workloads(server, manifest.Workload{Kind: kind, Name: "api", HasProbe: true})
}

func meetsQueue(u *candorv1alpha1.ImageUpdate) {
	u.Status.PullRequest.Checks = &candorv1alpha1.PullRequestChecks{Commit: "head", Hold: candorv1alpha1.HoldQueue}
}

func sharesValue(u *candorv1alpha1.ImageUpdate) { u.Status.PullRequest.PlaceHash = production + "/web" }

func stagingInGit(state judgment.StagingInGit) change {
	return func(f *fixture) { f.tagCheck.StagingInGit = state }
}

var aboutStaging = []situation{
	{"Flux has yet to deploy a revert in staging", stagingInGit(judgment.Reverted), waitsFor(candorv1alpha1.MergeNotReady)},
	{"staging has not deployed its revert for a day", afterwards(func(f *fixture) {
		f.tagCheck.StagingInGit = judgment.Reverted
		for _, checked := range []metav1.Time{ago(day), ago(0)} {
			f.Update.Status.Readiness = judgment.NewReadiness(f.Update, f.candidate(), f.tagCheck, checked.Time)
		}
	}), handsOver(candorv1alpha1.MergeStagingInDoubt)},
	{"staging's Git server is down", stagingInGit(judgment.Unreadable), waitsFor(candorv1alpha1.MergeNotReady)},
	{"staging's trial goes on", stagingIs(candorv1alpha1.StagingOnTrial), waitsFor(candorv1alpha1.MergeNotReady)},
	{"staging has no replicas", stagingIs(candorv1alpha1.StagingPending), waitsFor(candorv1alpha1.MergeNotReady)},
	{"staging has had no replicas for a week, or runs another digest", stagingIs(candorv1alpha1.StagingUnproven), handsOver(candorv1alpha1.MergeNeedsReview)},
	{"the team's staging lacks the image", stagingIs(candorv1alpha1.StagingAbsent), handsOver(candorv1alpha1.MergeUnproven)},
	{
		"only another team runs the version", all(stagingIs(candorv1alpha1.StagingAbsent), resultElsewhere(candorv1alpha1.RolloutRunning)),
		handsOver(candorv1alpha1.MergeUnproven),
	},
	{"one value sets the version for staging too", stagingIs(candorv1alpha1.StagingShared), handsOver(candorv1alpha1.MergeUnproven)},
	{"the fix for a new exploit is untried", all(removesExploit, stagingIs(candorv1alpha1.StagingUrgent)), handsOver(candorv1alpha1.MergeUnproven)},
	{"staging has failed since the pull request opened", stagingIs(candorv1alpha1.StagingFailed), handsOver(candorv1alpha1.MergeNeedsReview)},
	{"staging has rolled back after its proof", stagingIs(candorv1alpha1.StagingTakenBack), handsOver(candorv1alpha1.MergeNeedsReview)},
	{"staging crashed, and has worked for a day since", func(f *fixture) {
		f.candidate().StagingResult.Trial.Interrupted = true
	}, handsOver(candorv1alpha1.MergeFailedBefore)},
	{"staging's Pods were not read with the tag", func(f *fixture) { f.tagCheck.HasReadStaging = false }, waitsFor(candorv1alpha1.MergeConfirming)},
	{"staging's Pods were read five minutes ago", func(f *fixture) { f.checkTime = tuesday.Add(-5 * time.Minute) }, waitsFor(candorv1alpha1.MergeConfirming)},
	{"a fast clock has dated that reading", func(f *fixture) { f.checkTime = tuesday.Add(5 * time.Minute) }, waitsFor(candorv1alpha1.MergeConfirming)},
	{"staging's Pods crash at the last look", func(f *fixture) { f.tagCheck.HasTroubleInStaging = true }, handsOver(candorv1alpha1.MergeFailedBefore)},

	{"another cluster runs the version", otherCluster(fixed, candorv1alpha1.StagingRunning, false), mergesNow},
	{"another cluster has failed with the version", resultElsewhere(candorv1alpha1.RolloutFailed), handsOver(candorv1alpha1.MergeNeedsReview)},
	{"another cluster has recovered from crashes", otherCluster(fixed, candorv1alpha1.StagingRunning, true), handsOver(candorv1alpha1.MergeFailedBefore)},
	{"another cluster is down with the version", otherCluster(fixed, candorv1alpha1.StagingDown, false), handsOver(candorv1alpha1.MergeFailedBefore)},
	{"another cluster has had crashes with another version", otherCluster("1.0.2", candorv1alpha1.StagingRunning, true), mergesNow},
}

var aboutTheNamespace = []situation{
	{"another image of the previous release is starting", neighbor(deployed(time.Minute)), waitsFor(candorv1alpha1.MergePrevious)},
	{"a neighbor has met a merge queue", all(neighbor(opened, meetsQueue), hold("")), handsOver(candorv1alpha1.MergeRefused)},
	{"the queue is gone since a neighbor met it", neighbor(opened, meetsQueue), mergesNow},
	{"the previous merge is requested", neighbor(requested), waitsFor(candorv1alpha1.MergePrevious)},
	{"the previous merge is not deployed yet", neighbor(mergedByCandor(10 * time.Minute)), waitsFor(candorv1alpha1.MergePrevious)},
	{"a user's merge is not deployed yet", neighbor(mergedByUser(10 * time.Minute)), waitsFor(candorv1alpha1.MergePrevious)},
	{"the previous image has just lost its Findings", neighbor(mergedByCandor(time.Minute), obsolete), waitsFor(candorv1alpha1.MergePrevious)},
	{"the previous merge has deleted its workload", neighbor(mergedByCandor(10*time.Minute), obsolete), mergesNow},
	{"the previous merge is starting", neighbor(mergedByCandor(10*time.Minute), deployed(time.Minute)), waitsFor(candorv1alpha1.MergePrevious)},
	{"the previous merge runs", neighbor(mergedByCandor(10*time.Minute), deployed(5*time.Minute, runs)), mergesNow},
	{
		"the previous merge has reached one of two workloads", neighbor(mergedByCandor(10*time.Minute), deployed(5*time.Minute, runs), hasSecondWorkload),
		waitsFor(candorv1alpha1.MergePrevious),
	},
	{"the previous merge has run at once", neighbor(mergedByCandor(time.Minute), deployed(time.Minute, runs)), mergesNow},
	{"a DaemonSet has been rolling for three hours", neighbor(mergedByCandor(3*time.Hour), deployed(3*time.Hour, starts)), waitsFor(candorv1alpha1.MergePrevious)},
	{"the previous merge was for a monthly CronJob, or zero replicas", neighbor(mergedByCandor(2*time.Hour), deployed(2*time.Hour)), mergesNow},
	{"the previous workload was scaled to zero while it started", neighbor(mergedByCandor(2*day), deployed(2*day, starts)), mergesNow},
	{"the previous version was replaced while it started", neighbor(mergedByCandor(time.Hour), deployed(10*time.Minute, ends)), mergesNow},
	{
		"only the version before the previous merge was taken back", neighbor(deployed(day, withTag("1.0.2"), ends), mergedByCandor(10*time.Minute)),
		waitsFor(candorv1alpha1.MergePrevious),
	},
	{"the previous merge is not deployed after a day", neighbor(mergedByCandor(day)), handsOver(candorv1alpha1.MergeNotDeployed)},
	{"a user's merge is not deployed after a day", neighbor(mergedByUser(day)), mergesNow},
	{"the previous merge was reverted before its deployment", neighbor(mergedByCandor(time.Hour), reverted), mergesNow},
	{
		"another pull request has opened since the previous merge", neighbor(mergedByCandor(10*time.Minute), func(u *candorv1alpha1.ImageUpdate) {
			reaches(u, candorv1alpha1.PullRequestOpen, 0)
		}), waitsFor(candorv1alpha1.MergePrevious),
	},
	{"the previous merge has failed", neighbor(mergedByCandor(day), deployed(day, crashes)), waitsFor(candorv1alpha1.MergePaused)},
	{"a merge has failed in staging", all(inStaging, neighbor(mergedByCandor(day), deployed(day, crashes))), waitsFor(candorv1alpha1.MergePaused)},
	{"a user's merge has failed", neighbor(mergedByUser(day), deployed(day, crashes)), waitsFor(candorv1alpha1.MergePaused)},
	{"the image's own previous version still fails", own(deployed(day, withTag("1.0.2"), crashes)), waitsFor(candorv1alpha1.MergePaused)},
	{"the previous merge finds no node", neighbor(mergedByCandor(time.Hour), deployed(time.Hour, findsNoNode)), waitsFor(candorv1alpha1.MergePaused)},
	{"a user's merge finds no node", neighbor(mergedByUser(time.Minute), deployed(time.Minute, findsNoNode), hasSecondWorkload), mergesNow},
	{"the failed workload has recovered", neighbor(mergedByCandor(day), deployed(day, crashes, runs)), mergesNow},
	{"a user has merged the way back", neighbor(mergedByCandor(day), deployed(day, crashes, ends), reverted), mergesNow},
	{"another namespace has failed with another image", other("mail-production", "api", mergedByCandor(day), deployed(day, crashes)), mergesNow},
	{"another namespace is taking another image", other("mail-production", "api", requested), mergesNow},

	{"another update has its last look", neighbor(planned(candorv1alpha1.MergeConfirming)), waitsFor(candorv1alpha1.MergePrevious)},
	{"another update waits for its checks", neighbor(planned(candorv1alpha1.MergeChecks)), mergesNow},
	{"the other update's check fails before its last look", neighbor(planned(candorv1alpha1.MergeConfirming), func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Conditions[0].Status = metav1.ConditionFalse
	}), mergesNow},
	{"another image of the release has copied the plan", neighbor(planned(candorv1alpha1.MergeConfirming), func(u *candorv1alpha1.ImageUpdate) {
		u.Status.PullRequest.Shared = true
	}), mergesNow},
	{"another update asks for a look after this one's", all(own(planned(candorv1alpha1.MergeDue)), neighbor(planned(candorv1alpha1.MergeConfirming))), mergesNow},
}

func hasSecondWorkload(u *candorv1alpha1.ImageUpdate) {
	u.Spec.Containers = append(u.Spec.Containers, candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: "second", Container: "app"})
}

func unanswered(u *candorv1alpha1.ImageUpdate) { u.Status.PullRequest.AutomaticMerge.Time = ago(day) }

var aboutOtherNamespaces = []situation{
	{"the canary's merge is requested", elsewhere(requested), waitsFor(candorv1alpha1.MergeCanary)},
	{"the canary's Git server has been down for a day since its request", elsewhere(requested, unanswered), mergesNow},
	{"a neighbor's Git server has been down for a day since its request", neighbor(requested, unanswered), handsOver(candorv1alpha1.MergeNotDeployed)},
	{"the canary has its last look", elsewhere(planned(candorv1alpha1.MergeConfirming)), waitsFor(candorv1alpha1.MergeCanary)},
	{"the canary is starting", elsewhere(mergedByCandor(time.Minute), deployed(time.Minute)), waitsFor(candorv1alpha1.MergeCanary)},
	{"the canary is starting, and has forgotten its pull request", elsewhere(mergedByCandor(time.Minute), deployed(time.Minute), func(u *candorv1alpha1.ImageUpdate) {
		u.Status.PullRequest = nil
	}), waitsFor(candorv1alpha1.MergeCanary)},
	{"the canary runs", elsewhere(mergedByCandor(time.Hour), deployed(time.Hour, runs)), mergesNow},
	{"the canary's Kustomization is suspended", elsewhere(mergedByCandor(time.Hour), suspended), mergesNow},
	{"the canary finds no node", elsewhere(mergedByCandor(time.Hour), deployed(time.Hour, findsNoNode)), mergesNow},
	{"the canary is down for an unknown cause", elsewhere(mergedByCandor(time.Hour), deployed(time.Hour, findsNoNode, isDown)), waitsFor(candorv1alpha1.MergeCanary)},
	{"the canary has been down for a day, for an unknown cause", elsewhere(mergedByCandor(day), deployed(day, findsNoNode, isDown)), mergesNow},
	{"a user's update of the canary finds no node for one of its workloads", elsewhere(mergedByUser(time.Minute), hasSecondWorkload,
		deployed(time.Minute, findsNoNode), deployed(time.Minute, func(r *candorv1alpha1.Rollout) { r.Container.Name = "second" })), mergesNow},
	{"the canary has just crashed", elsewhere(mergedByCandor(time.Hour), deployed(time.Hour, crashes)), handsOver(candorv1alpha1.MergeFailedBefore)},
	{"the canary has crashed, and has recovered", elsewhere(mergedByCandor(day), deployed(day, crashes, runs)), handsOver(candorv1alpha1.MergeFailedBefore)},
	{"the canary runs out of memory every few hours", elsewhere(mergedByCandor(day), deployed(day, runs, restarts)), handsOver(candorv1alpha1.MergeFailedBefore)},
	{"another team's staging has crashed", all(inStaging, elsewhere(deployed(day, crashes))), handsOver(candorv1alpha1.MergeFailedBefore)},
	{"a second workload has crashed with the version, and has recovered", own(hasSecondWorkload, deployed(day, crashes, runs)), handsOver(candorv1alpha1.MergeFailedBefore)},
	{"another team still fails with an earlier version, and awaits this one", elsewhere(deployed(7*day, withTag("1.0.1-rc1"), crashes), opened), mergesNow},
	{"another staging is taking the version", all(inStaging, elsewhere(requested)), mergesNow},
	{"a namespace of another policy is taking the version", other("other-tenant", "web", requested), mergesNow},
	{"a namespace of another policy reports a crash", other("other-tenant", "web", deployed(day, crashes)), mergesNow},
}

var aboutTime = []situation{
	{"a minute before nine", at("2027-01-05T08:59:00Z"), waitsUntil(candorv1alpha1.MergeSchedule, "2027-01-05T09:00:00Z")},
	{"nine o'clock", at("2027-01-05T09:00:00Z"), mergesNow},
	{"the last second on Thursday", at("2027-01-07T14:59:59Z"), mergesNow},
	{"three o'clock on Thursday", at("2027-01-07T15:00:00Z"), waitsUntil(candorv1alpha1.MergeSchedule, "2027-01-11T09:00:00Z")},
	{"staging on a Sunday", all(inStaging, at("2027-01-10T12:00:00Z")), waitsUntil(candorv1alpha1.MergeSchedule, "2027-01-11T09:00:00Z")},
	{"a commit appears a minute before three", all(at("2027-01-05T14:59:00Z"), checksAre(-4*time.Hour-59*time.Minute, checks{})), waitsUntil(candorv1alpha1.MergeChecks, "2027-01-06T09:00:00Z")},
	{"Berlin before summer time", all(schedule("", "Europe/Berlin"), at("2027-03-25T14:00:00Z")), waitsUntil(candorv1alpha1.MergeSchedule, "2027-03-29T07:00:00Z")},
	{"Berlin in summer time", all(schedule("", "Europe/Berlin"), at("2027-03-29T07:00:00Z")), mergesNow},
	{"Berlin after summer time", all(schedule("", "Europe/Berlin"), at("2027-11-01T07:30:00Z")), waitsUntil(candorv1alpha1.MergeSchedule, "2027-11-01T08:00:00Z")},
	{"Monday in Auckland is Sunday in UTC", all(schedule("", "Pacific/Auckland"), at("2027-01-10T21:00:00Z")), mergesNow},
	{"a freeze in December", all(schedule("* 9-14 * JAN-NOV MON-THU", ""), at("2026-12-15T10:00:00Z")), waitsUntil(candorv1alpha1.MergeSchedule, "2027-01-04T09:00:00Z")},
	{"a misspelled time zone", schedule("", "Europe/Berln"), handsOver(candorv1alpha1.MergeInvalidSchedule)},
	{"a schedule that never opens", schedule("* * 30 2 *", ""), handsOver(candorv1alpha1.MergeInvalidSchedule)},
}

var situations = slices.Concat(aboutVersions, aboutPeople, aboutServers, aboutFiles, aboutStaging, aboutTheNamespace, aboutOtherNamespaces, aboutTime)

func TestThePlanIsThatOfACarefulPerson(t *testing.T) {
	for _, s := range situations {
		t.Run(s.name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture(s.change)
			before := f.Update.DeepCopy()

			g.Expect(*Decide(f.Facts)).To(Equal(s.want))
			g.Expect(f.Update).To(Equal(before))
		})
	}
}

func TestStagingSkipsOnlyTheConditionsThatProtectProduction(t *testing.T) {
	skipped := []candorv1alpha1.MergeReason{
		candorv1alpha1.MergeUnproven, candorv1alpha1.MergeVolumeClaim, candorv1alpha1.MergeNoProbe, candorv1alpha1.MergeUnfollowed,
		candorv1alpha1.MergeStagingInDoubt, candorv1alpha1.MergeCanary, candorv1alpha1.MergeConfirming,
	}

	for _, s := range situations {
		g, f := NewWithT(t), newFixture(s.change)
		f.Settings.IsStaging = true

		if plan := *Decide(f.Facts); slices.Contains(skipped, s.want.Reason) {
			g.Expect(plan.Reason).NotTo(BeElementOf(skipped), s.name)
		} else {
			g.Expect(plan).To(Equal(s.want), s.name)
		}
	}
}

func TestEachConditionHasASituationAndItsOwnClause(t *testing.T) {
	var clauses []string
	for _, c := range slices.Concat(handOvers, waits) {
		g := NewWithT(t)
		g.Expect(slices.ContainsFunc(situations, func(s situation) bool { return s.want.Reason == c.reason })).To(BeTrue(), string(c.reason))

		clause := Explain(&candorv1alpha1.MergePlan{Reason: c.reason})
		g.Expect(clause).To(And(Equal(c.clause), Not(BeEmpty()), Not(BeElementOf(clauses))))
		clauses = append(clauses, clause)
	}
}
