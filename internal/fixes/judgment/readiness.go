// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// TagCheckInterval is the time between two checks of the tags in a pull request that could be ready.
	TagCheckInterval = 10 * time.Minute
	// TagCheckLifetime is the longest time in which a tag can move while its pull request stays ready.
	TagCheckLifetime = 15 * time.Minute
	// ScanLifetime is how long a scan supports a merge. Candor repeats it after half that time, so a short outage delays no merge.
	ScanLifetime = 2 * imageupdate.ProofLifetime

	maxReadinessMessage = 1024
)

// FindClaimed returns the candidate of u's open pull request, if only the age of its evidence can keep it from being ready. Otherwise, it
// returns nil.
func FindClaimed(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	if pr := u.Status.PullRequest; !isRecordedOpen(pr) || pr.URL == "" {
		return nil
	}

	r := ReadRecorded(u).WithCaveat()
	if r.Effect != Allow && r.Reason != ReasonUnconfirmed {
		return nil
	}
	return r.Candidate
}

// IsTagCheckDue reports whether u's stored readiness is missing, old or contradicted, or describes other images or another scan than c's.
func IsTagCheckDue(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, now time.Time) bool {
	stored := u.Status.Readiness
	switch {
	case stored == nil, stored.CandidateHash != hashCandidate(c):
		return true
	case !stored.EndTime.IsZero() && isContradicted(u, c):
		return true
	default:
		age := now.Sub(stored.CheckTime.Time)
		return age >= TagCheckInterval || age < -TagCheckInterval // a manager with a fast clock has stored it
	}
}

// isContradicted reports whether a later search or scan speaks against c. An offer keeps its verdict until all candidates have new ones.
func isContradicted(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	i := imageupdate.IndexOf(u, c)
	return i < 0 || imageupdate.IsRefused(&u.Status.Candidates[i]) || imageupdate.IsTradeOff(&u.Status.Candidates[i])
}

// TagCheck is what the registry has responded for the tags of a candidate.
type TagCheck struct {
	// HasMoved is true if a tag refers to another image than the scanned one, or to none.
	HasMoved bool
	// Age is that of the oldest response, which another ImageUpdate may have received.
	Age time.Duration
	// Err is set if the registry could not be read.
	Err error
	// HasReadStaging is true if staging's Pods were read too, and HasTroubleInStaging if they do not work with the candidate.
	HasReadStaging, HasTroubleInStaging bool
	// StagingInGit is set only with HasReadStaging.
	StagingInGit StagingInGit
}

// StagingInGit is what Git shows about the version that staging runs.
type StagingInGit int

const (
	// NotReverted also covers a staging whose files Candor is not set up to read.
	NotReverted StagingInGit = iota
	// Reverted means that Git has an earlier version.
	Reverted
	// Unreadable means that the Git server or the rendering has failed.
	Unreadable
)

// MustReadStagingAgain reports whether the last reading of staging has caused an objection, which only another one can end.
func MustReadStagingAgain(u *candorv1alpha1.ImageUpdate) bool {
	stored := u.Status.Readiness
	return stored != nil && (stored.TroubleInStaging || !stored.StagingDoubtTime.IsZero())
}

// NewReadiness returns the value for u's status.readiness after a check of c's tags.
func NewReadiness(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, check TagCheck, now time.Time) *candorv1alpha1.Readiness {
	stored := u.Status.Readiness
	checked := now.Add(-check.Age)
	next := &candorv1alpha1.Readiness{CheckTime: metav1.NewTime(checked), CandidateHash: hashCandidate(c)}
	scanEnd := c.ScanTime.Add(ScanLifetime)
	if check.HasReadStaging {
		next.StagingCheckTime, next.TroubleInStaging = metav1.NewTime(now), check.HasTroubleInStaging
	}
	if check.StagingInGit != NotReverted {
		next.StagingDoubtTime = cmp.Or(ptr.Deref(stored, candorv1alpha1.Readiness{}).StagingDoubtTime, metav1.NewTime(now))
	}

	switch {
	case check.HasMoved:
		next.Message = "A tag no longer refers to the scanned image."
	case isContradicted(u, c):
		next.Message = "The latest search or scan no longer supports this version."
	case c.Chart != nil && !c.Chart.ResourcesCompared: // an earlier release has found the version, and no search has succeeded since
		next.Message = "Candor has not compared the resources of this chart version yet. If that lasts, see the ChartAvailable condition."
	case c.ScanTime.IsZero():
		next.Message = "The image awaits its next scan."
	case !now.Before(scanEnd):
		next.Message = fmt.Sprintf("The last complete scan is from %s. If no other follows, run kubectl candor check.",
			c.ScanTime.UTC().Format(imageupdate.MinuteLayout))
	case check.StagingInGit == Reverted:
		next.Message = "Git has an earlier version for staging, which has yet to deploy it. Deploy that revert, or set this version there again."
	case check.Err != nil:
		next.Message = fault.OneLine("Candor cannot check the tag. "+check.Err.Error(), maxReadinessMessage)
		if stored != nil && stored.CandidateHash == next.CandidateHash && now.Before(stored.EndTime.Time) {
			next.EndTime = stored.EndTime
		}
	case check.StagingInGit == Unreadable:
		next.Message = "Candor cannot read staging's files in Git, which may have a revert. If that lasts, see the cause in the manager's log."
	default:
		next.EndTime = metav1.NewTime(slices.MinFunc([]time.Time{scanEnd, checked.Add(TagCheckLifetime)}, time.Time.Compare))
	}
	return next
}

func hashCandidate(c *candorv1alpha1.Candidate) string {
	fields := []string{c.Version(), fmt.Sprint(c.ScanTime.Unix())}
	for _, change := range imageupdate.Changes(candorv1alpha1.Artifact{}, *c) {
		fields = append(fields, change.To.Digest)
	}
	if c.Chart != nil { // a check from before the comparison must not outlast it, and supports no merge
		fields = append(fields, fmt.Sprint(c.Chart.ResourcesCompared))
	}
	return imageupdate.Hash(fields...)
}

// readiness returns the stored readiness if it describes the row's candidate. Otherwise, the result is empty.
func (r *Row) readiness() candorv1alpha1.Readiness {
	stored := r.Update.Status.Readiness
	if stored == nil || stored.CandidateHash != hashCandidate(r.scanned()) {
		return candorv1alpha1.Readiness{}
	}
	return *stored
}

// ReadyUntil returns the time when the evidence for a merge ends. It is zero if there is none.
func (r *Row) ReadyUntil() time.Time { return r.readiness().EndTime.UTC() }

// isUnconfirmed is false for a reader without a clock until a check has failed. The message about a new pull request can precede that check.
func (r *Row) isUnconfirmed() bool {
	switch {
	case r.record.URL == "":
		return false
	case r.readTime.IsZero():
		return r.ReadyUntil().IsZero() && r.readiness().CandidateHash != ""
	default:
		return !r.readTime.Before(r.ReadyUntil())
	}
}
