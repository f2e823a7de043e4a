// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// ImageUpdateSpec returns a stored spec whose urgency needs another assessment if it lacks the hash of its exploits, as before 0.10.0.
func ImageUpdateSpec(stored candorv1alpha1.ImageUpdateSpec) candorv1alpha1.ImageUpdateSpec {
	if stored.Urgency.Exploited && stored.Urgency.ExploitsHash == "" {
		stored.UrgencyHash = ""
	}
	return stored
}

// ImageUpdateStatus sets the typed fields of a status that an earlier version has stored, and removes the verdicts that today's
// rules may contradict. It changes no other status.
func ImageUpdateStatus(status *candorv1alpha1.ImageUpdateStatus) {
	rejudgeRollouts(status)
	splitFields(status)

	check := status.RegistryCheck
	if check == nil {
		return
	}
	if check.Kind == "" {
		convertSearch(status)
	}
	if check.Kind == candorv1alpha1.SearchChart && check.ChartState == "" {
		check.ChartState = chartStateOf(status)
	}
	for i, c := range status.Candidates {
		if mayBeLopsided(c) {
			status.Candidates[i] = imageupdate.WithoutInspection(c)
		}
	}
	markSkippedMinors(status.Candidates)
	// An open pull request stays open until the new verdict, but is not ready to merge.
	if status.Proposal != nil && mayBeLopsided(*status.Proposal) {
		status.Proposal = nil
	}
}

// mayBeLopsided reports whether a version before 0.8.0 has found c Better, although it may add more HIGH or CRITICAL vulnerabilities than
// it removes. The stored counts lack the unselected removals, and the policy's rating of unrated entries.
func mayBeLopsided(c candorv1alpha1.Candidate) bool {
	isEarlier := c.RemovedHashes == "" && c.BuildDates == nil
	if !isEarlier || c.Verdict != candorv1alpha1.VerdictBetter || c.Removed == nil || c.Added == nil {
		return false
	}

	out, in := c.Removed.BySeverity, c.Added.BySeverity
	mayRemoveCritical := out.Critical+out.Unknown > 0 // otherwise, a severe addition was never Better
	return mayRemoveCritical && in.Critical+in.High+in.Unknown > out.Critical+out.High
}

// Scans makes the scans of versions before 0.8.0 due again. Those versions read no build dates, and had other rules for additions and
// platforms. The offer stays meanwhile, as during any other scan.
func Scans(status *candorv1alpha1.ImageUpdateStatus) {
	if scan := status.Scan; scan != nil && scan.Job != "" && len(scan.Jobs) == 0 { // one Job has all images, and is only deleted
		scan.Jobs = []string{scan.Job}
		scan.EndTime = cmp.Or(scan.EndTime, scan.StartTime)
	}

	for i, c := range status.Candidates {
		if isJudged := c.Removed != nil || c.MissingPlatforms != ""; isJudged && c.BuildDates == nil {
			status.Candidates[i] = imageupdate.WithoutInspection(c)
		}
	}
}

// rejudgeRollouts withdraws the failures that versions before 0.15.0 recorded without a sign that the image had started. The next reading
// of the Pods decides again.
func rejudgeRollouts(status *candorv1alpha1.ImageUpdateStatus) {
	for i := range status.Rollouts {
		r := &status.Rollouts[i]
		isRefusedChart := r.Cause == candorv1alpha1.FailureDeployer && r.ChartVersion != ""
		if r.State != candorv1alpha1.RolloutFailed || !r.ContainerStartTime.IsZero() || isRefusedChart {
			continue
		}

		switch {
		case r.Cause == candorv1alpha1.FailureCrash, r.Cause == candorv1alpha1.FailureDeadline && !r.EndTime.IsZero(): // no Pods are left to show otherwise
			r.ContainerStartTime = r.FailureTime
		case r.Cause == candorv1alpha1.FailureImagePull:
			r.State = candorv1alpha1.RolloutBlocked
		default:
			r.State = candorv1alpha1.RolloutStarting
		}
	}
}

// markSkippedMinors keeps the limit of versions before 0.11.0 until the next search. They stored no step, and no chart could skip the minor
// version of another candidate, as the version from another tool's pull request can.
func markSkippedMinors(candidates []candorv1alpha1.Candidate) {
	var unmarked []*candorv1alpha1.ChartUpdate
	var versions []charts.Version
	for _, c := range candidates {
		if c.Chart != nil && c.Chart.Step == "" {
			unmarked = append(unmarked, c.Chart)
			versions = append(versions, charts.Version{Version: c.Chart.Version})
		}
	}

	for _, chart := range unmarked {
		upgrades := charts.NewUpgrades(versions, chart.CurrentVersion, "")
		upgrades.MovesStepwise = true
		if step := upgrades.StepTo(chart.Version); step == candorv1alpha1.ChartStepSkipsMinor {
			chart.Step = step
		}
	}
}

func chartStateOf(status *candorv1alpha1.ImageUpdateStatus) candorv1alpha1.ChartState {
	var reason string
	if last := meta.FindStatusCondition(status.Conditions, "ChartAvailable"); last != nil {
		reason = last.Reason
	}
	if len(status.Candidates) > 0 || reason == "VersionsListed" || reason == "ChartNotReproduced" {
		return candorv1alpha1.ChartReproduced
	}
	return candorv1alpha1.ChartUnconfirmed
}

func convertSearch(status *candorv1alpha1.ImageUpdateStatus) {
	convertCheck(status.RegistryCheck, status.Conditions)
	for i := range status.Candidates {
		convertCandidate(&status.Candidates[i])
	}
	if status.Proposal != nil {
		convertCandidate(status.Proposal)
	}
}

// convertCheck splits the hash of a search for a chart, which was INPUTS.RELEASE.REVISION, or INPUTS..none if no chart set the image.
func convertCheck(check *candorv1alpha1.RegistryCheck, conditions []metav1.Condition) {
	inputs, rest, _ := strings.Cut(check.InputsHash, ".")
	release, revision, _ := strings.Cut(rest, ".")
	hasChart := meta.FindStatusCondition(conditions, "ChartAvailable") != nil
	hasTags := meta.FindStatusCondition(conditions, "RegistryAvailable") != nil
	check.InputsHash = inputs
	switch {
	case revision == "none":
		check.Kind = candorv1alpha1.SearchNone
	case hasChart && !hasTags:
		check.Kind = candorv1alpha1.SearchChart
		check.ReleaseHash = release
		check.RevisionHash = revision
	default:
		check.Kind = candorv1alpha1.SearchTags
	}
}

// convertCandidate handles the decisions that were stored only in the message.
func convertCandidate(c *candorv1alpha1.Candidate) {
	if _, images, isLimited := strings.Cut(c.Message, "Not compared: "); isLimited && c.Chart != nil {
		c.Chart.NotCompared = strings.TrimSuffix(images, ".")
	}
	if c.Verdict == candorv1alpha1.VerdictUnknown { // another scan gives it a reason
		*c = imageupdate.WithoutVerdict(*c)
	}
}
