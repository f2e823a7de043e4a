// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Earlier versions stored decisions only in these parts of a candidate's message. Never change them.
const (
	storedNoReport        = "The scanner wrote no complete report about "
	storedNoRunningReport = "The scanner wrote no complete report about the running image."
	storedEndOfLife       = "which has reached its end of life, so the scanner may have no advisories for it."
	storedNotCompared     = "Not compared: "
)

// storedVeto matches the message of a candidate that was rejected for one addition, before there were trade-offs.
var storedVeto = regexp.MustCompile(`^(?:\S+ ){1,3}adds \S+ \(`)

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
		hasCounts := c.Removed != nil && c.Added != nil
		if c.Verdict == candorv1alpha1.VerdictRejected && hasCounts && storedVeto.MatchString(c.Message) {
			status.Candidates[i] = imageupdate.Reweigh(c)
		}
		if imageupdate.MayBeLopsided(c) {
			status.Candidates[i] = imageupdate.WithoutVerdict(c)
		}
	}
	markSkippedMinors(status.Candidates)
	// An open pull request stays open until the new verdict, but is not ready to merge.
	if status.Proposal != nil && imageupdate.MayBeLopsided(*status.Proposal) {
		status.Proposal = nil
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

func convertCandidate(c *candorv1alpha1.Candidate) {
	if _, images, isLimited := strings.Cut(c.Message, storedNotCompared); isLimited && c.Chart != nil {
		c.Chart.NotCompared = strings.TrimSuffix(images, ".")
	}
	switch {
	case c.Verdict != candorv1alpha1.VerdictUnknown:
	case strings.HasPrefix(c.Message, storedNoRunningReport):
		c.Reason = candorv1alpha1.UnknownRunningScanFailed
	case strings.HasPrefix(c.Message, storedNoReport):
		c.Reason = candorv1alpha1.UnknownScanFailed
	case strings.Contains(c.Message, storedEndOfLife):
		c.Reason = candorv1alpha1.UnknownEndOfLife
	default:
		c.Reason = candorv1alpha1.UnknownNotComparable
	}
}
