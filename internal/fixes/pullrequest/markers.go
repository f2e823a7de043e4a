// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// Between clusters, a pull request carries the outcome of its update. A named cluster marks its own pull requests, and writes a line into
// the description of each merged one. Only its author and the users with write access can edit that, but another tool can copy a
// stranger's release notes into it. An outcome therefore has one of the pull request's commits, which such notes cannot know.
//
// Other versions of Candor read these markers, so they can only gain fields at the end.

var (
	// updateLine has the cluster, the release, a staging.SourceHash or anySource, and the details.
	updateLine = regexp.MustCompile(`(?m)^<!-- candor update ([\w.-]{1,253}) (\w{1,64}) (\w{1,64})([^>\n]*)-->`)
	// outcomeLine has the cluster, the release, the state, its time and the commit. It can have the trial's seenTime, and the details. The
	// sentence for people follows in the same paragraph, unless an editor has moved it or deleted it.
	outcomeLine = regexp.MustCompile(
		`(?m)^<!-- candor outcome ([\w.-]{1,253}) (\w{1,64}) (\w{1,64}) (-?\d+) (\w+)(?: (\d+)\b)?([^>\n]*)-->.*(?:\n[^<\r\n].*)?(?:\r?\n)*`)
	// hashes matches the value of a detail.
	hashes = regexp.MustCompile(`^[0-9a-f,]+$`)
)

// detail is a part of an outcome that a marker has as KEY=VALUE.
type detail struct {
	key string
	// limit is the maximum length of the field.
	limit int
	value *string
}

func listDetails(o *candorv1alpha1.ClusterOutcome) []detail {
	return []detail{{"owner", 64, &o.OwnerHash}, {"source", 64, &o.SourceHash}, {"names", 64, &o.NameHashes}, {"images", 512, &o.ImageHashes}}
}

// These details have no value.
const interrupted, left = "interrupted", "left"

// formatDetails starts each with a space.
func formatDetails(o candorv1alpha1.ClusterOutcome) string {
	var text strings.Builder
	for _, d := range listDetails(&o) {
		if *d.value != "" {
			text.WriteString(" " + d.key + "=" + *d.value)
		}
	}
	if o.Trial.Interrupted {
		text.WriteString(" " + interrupted)
	}
	if o.Left {
		text.WriteString(" " + left)
	}
	return text.String()
}

// parseDetails ignores the unknown ones, and those that the status could not store.
func parseDetails(text string, o *candorv1alpha1.ClusterOutcome) {
	for word := range strings.FieldsSeq(text) {
		key, value, _ := strings.Cut(word, "=")
		for _, d := range listDetails(o) {
			if d.key == key && len(value) <= d.limit && hashes.MatchString(value) {
				*d.value = value
			}
		}
		o.Trial.Interrupted = o.Trial.Interrupted || word == interrupted
		o.Left = o.Left || word == left
	}
}

// parseTime returns zero for a missing time, and for one that the status could not store.
func parseTime(text string) metav1.Time {
	seconds, err := strconv.ParseUint(text, 10, 32)
	if err != nil || seconds == 0 {
		return metav1.Time{}
	}
	return metav1.Unix(int64(seconds), 0)
}

// ownBranch matches the end of a result of ChangeName or NthBranch.
var ownBranch = regexp.MustCompile(`-[0-9a-f]{10}(-\d+)?$`)

// anySource marks an edit of a file that other environments can use.
const anySource = "any"

// updateMarker is empty for a cluster without a name.
func (d Description) updateMarker() string {
	if d.Cluster == "" {
		return ""
	}
	source := staging.SourceHash(d.Update)
	if ChangesOtherEnvironments(d.Edit, d.Origin) {
		source = anySource
	}

	o := candorv1alpha1.ClusterOutcome{
		ReleaseIdentity: staging.IdentityOf(d.Update, d.Update.Status.Offer()),
		OwnerHash:       staging.HashOwner(d.Update.Spec.Owner), SourceHash: staging.SourceHash(d.Update),
	}
	return fmt.Sprintf("<!-- candor update %s %s %s%s -->\n\n", staging.NameOf(d.Cluster), o.Release, source, formatDetails(o))
}

// WithOutcome returns the description of a merged pull request with a cluster's outcome at its start, in the place of an earlier one.
func WithOutcome(pull *forge.PullRequest, outcome candorv1alpha1.ClusterOutcome) string {
	body := outcomeLine.ReplaceAllStringFunc(pull.Body, func(line string) string {
		if hasSameSubject(parseOutcome(outcomeLine.FindStringSubmatch(line)), outcome) {
			return ""
		}
		return line
	})

	commit := cmp.Or(pull.MergeCommit, pull.Commit) // a server that has a MergeCommit can list another Commit later
	marker := fmt.Sprintf("<!-- candor outcome %s %s %s %d %s %d%s -->",
		outcome.Cluster, outcome.Release, outcome.State, outcome.Time.Unix(), commit, max(outcome.Trial.SeenTime.Unix(), 0), formatDetails(outcome))
	return fmt.Sprintf("%s\n**In cluster %s, %s.**\n\n%s", marker, code(outcome.Cluster), describeOutcome(outcome), body)
}

// HasOutcome reports whether another ImageUpdate or an earlier check has written an outcome, or a later sight of the same trial.
func HasOutcome(pull *forge.PullRequest, outcome candorv1alpha1.ClusterOutcome) bool {
	return slices.ContainsFunc(listWritten(pull), func(o candorv1alpha1.ClusterOutcome) bool {
		hasTrial := o.Trial.StartTime.Equal(&outcome.Trial.StartTime) && !o.Trial.SeenTime.Before(&outcome.Trial.SeenTime)
		return hasSameSubject(o, outcome) && o.State == outcome.State && o.Left == outcome.Left && hasTrial
	})
}

// hasSameSubject reports whether an outcome takes the place of a written one. One pull request can update several images and teams.
func hasSameSubject(written, outcome candorv1alpha1.ClusterOutcome) bool {
	hasSource := written.SourceHash == "" || written.SourceHash == outcome.SourceHash
	return written.Cluster == outcome.Cluster && written.Release == outcome.Release && hasSource
}

// ListLostOutcomes returns the outcomes that this cluster has written, but that their pull requests lack. Each edit replaces the whole
// description, so another cluster can undo one. A pull request that is not among pulls counts as unchanged.
func ListLostOutcomes(own []candorv1alpha1.OwnOutcome, pulls []*forge.PullRequest) []candorv1alpha1.ClusterOutcome {
	var lost []candorv1alpha1.ClusterOutcome
	for _, outcome := range own {
		lacksIt := func(pull *forge.PullRequest) bool {
			return URL(pull) == outcome.URL && !HasOutcome(pull, outcome.ClusterOutcome)
		}
		if IsWritten(outcome) && slices.ContainsFunc(pulls, lacksIt) {
			lost = append(lost, outcome.ClusterOutcome)
		}
	}
	return lost
}

// IsWritten is false for a merged pull request that has yet to get its first outcome.
func IsWritten(outcome candorv1alpha1.OwnOutcome) bool {
	return outcome.State != candorv1alpha1.StagingPending
}

func describeOutcome(outcome candorv1alpha1.ClusterOutcome) string {
	switch outcome.State {
	case candorv1alpha1.StagingRunning:
		if outcome.Trial.StartTime.IsZero() {
			return "crashes, a failed run or an outage have interrupted the trial of this update"
		}
		return "all Pods were ready with this update" + staging.DescribeTrial(outcome.Trial)
	case candorv1alpha1.StagingFailed:
		return "this update has failed at " + outcome.Time.UTC().Format(imageupdate.MinuteLayout)
	case candorv1alpha1.StagingTakenBack:
		return "this update was taken back"
	case candorv1alpha1.StagingDown:
		return "a workload is down with this update"
	default:
		return "this update has no result now"
	}
}

func listWritten(pull *forge.PullRequest) []candorv1alpha1.ClusterOutcome {
	if pull.State != forge.Merged {
		return nil
	}

	var outcomes []candorv1alpha1.ClusterOutcome
	for _, match := range outcomeLine.FindAllStringSubmatch(pull.Body, -1) {
		if isCopied := match[5] != pull.Commit && match[5] != pull.MergeCommit; !isCopied {
			outcomes = append(outcomes, parseOutcome(match))
		}
	}
	return outcomes
}

// parseOutcome takes a match of outcomeLine.
func parseOutcome(match []string) candorv1alpha1.ClusterOutcome {
	outcome := candorv1alpha1.ClusterOutcome{
		Cluster: match[1], Release: match[2], State: candorv1alpha1.StagingState(match[3]), Time: parseTime(match[4]),
	}
	parseDetails(match[7], &outcome)

	if outcome.State == candorv1alpha1.StagingRunning && !outcome.Time.IsZero() {
		outcome.Trial.StartTime = outcome.Time
		outcome.Trial.SeenTime = cmp.Or(parseTime(match[6]), outcome.Time) // without that time, the trial has no length
	}
	return outcome
}

// KeepMarkers returns a pull request with only the text that ListOutcomes reads, or nil if it has none.
func KeepMarkers(pull *forge.PullRequest) *forge.PullRequest {
	markers := slices.Concat(outcomeLine.FindAllString(pull.Body, -1), updateLine.FindAllString(pull.Body, 1))
	if len(markers) == 0 || (pull.State == forge.Closed && IsClosedBody(pull.Body)) { // Candor has withdrawn it
		return nil
	}
	kept := *pull
	kept.Body = strings.Join(markers, "\n")
	return &kept
}

// ListOutcomes returns what some pull requests show about the updates of other clusters than the named one.
func ListOutcomes(u *candorv1alpha1.ImageUpdate, pulls []*forge.PullRequest, cluster string) []candorv1alpha1.ClusterOutcome {
	var all []candorv1alpha1.ClusterOutcome
	for _, pull := range pulls {
		// Each check reads up to 100 descriptions, and the patterns are slow.
		if !strings.Contains(pull.Body, "<!-- candor update ") && !strings.Contains(pull.Body, "<!-- candor outcome ") {
			continue
		}

		outcomes := listWritten(pull)
		// Gitea forgets the name of a deleted branch. A merge without an outcome only adds a link, so a copied marker can do no harm.
		isOwn := ownBranch.MatchString(pull.Branch) || pull.State == forge.Merged
		if match := updateLine.FindStringSubmatch(pull.Body); match != nil && isOwn {
			opened := candorv1alpha1.ClusterOutcome{Cluster: match[1], Release: match[2], State: candorv1alpha1.StagingPending}
			parseDetails(match[4], &opened)
			switch {
			case pull.State == forge.Closed:
				opened.State = candorv1alpha1.StagingDeclined
			case pull.State == forge.Merged: // its cluster may never report
				opened.State = candorv1alpha1.StagingUnknown
			case match[3] == anySource, match[3] == staging.SourceHash(u):
				opened.State = candorv1alpha1.StagingMayBeShared
			}
			if !slices.ContainsFunc(outcomes, func(o candorv1alpha1.ClusterOutcome) bool { return o.Cluster == opened.Cluster }) {
				outcomes = append(outcomes, opened)
			}
		}

		for _, outcome := range outcomes {
			outcome.URL = URL(pull)
			if outcome.Cluster != staging.NameOf(cluster) {
				all = append(all, outcome)
			}
		}
	}
	return all
}
