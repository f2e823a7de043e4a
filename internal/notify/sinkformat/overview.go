// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings/coverage"
)

// Overview is the content of a summary or a digest for chat. It counts IDs and their occurrences, as the pages do.
type Overview struct {
	Vulnerabilities, Checks Progress
	// Others is the number of open Findings about anything else.
	Others int
	// ShortLived is the number of Pods, Jobs and new workloads that were deleted since the previous digest.
	ShortLived int
	// HasExploitData is false if a count of zero exploited vulnerabilities would prove nothing.
	HasExploitData bool
	// Exploited names the exploited vulnerabilities in a summary.
	Exploited NewsLine
	Scans     Scans
	// PullRequests is the number of pull requests that are ready to merge.
	PullRequests int
}

// Progress counts the IDs of one class.
type Progress struct {
	Open, Critical, Fixable, Exploited, Overdue Tally
	// New, Fixed and Dropped cover the time since the previous digest. A dropped ID has left the reports without a fix.
	New, Fixed, Dropped Tally
	// Findings is the number of Findings with open IDs.
	Findings int
}

// Tally counts distinct IDs, and their occurrences in Findings.
type Tally struct {
	ids         sets.Set[string]
	occurrences int
}

// Add counts IDs that occur in each of some Findings.
func (t *Tally) Add(ids []string, findings int) {
	if t.ids == nil {
		t.ids = sets.New[string]()
	}
	t.ids.Insert(ids...)
	t.occurrences += len(ids) * findings
}

// Scans describes how much the vulnerability scanner covers.
type Scans struct {
	// Containers is the number of running containers, of which Scanned have a current report. Suppressions accept that Accepted have none.
	Containers, Scanned, Accepted int
	// Cause is the most common reason why the others have none.
	Cause coverage.Cause
	// IsUnknown is true if the containers could not be listed.
	IsUnknown bool
	// StoppedTime is the time of the latest scan if all reports are outdated, and zero otherwise.
	StoppedTime time.Time
}

// Step is something that the reader of a summary or a digest can do.
type Step struct {
	// Subject names an image, an update or a resource. It is empty if the step is about a check.
	Subject string
	// IDs holds the most urgent IDs, and Findings the number of containers or resources. Both are unset for a waiting pull request.
	IDs      []NewsID
	Findings int
	// Action is a sentence that can contain third-party text. PullRequest is an address. All three fields are optional.
	Action, PullRequest, Command string
}

// NamedExploits returns the exploited IDs that a summary names. It only counts the others.
func (o *Overview) NamedExploits() []NewsID {
	return o.Exploited.IDs[:min(len(o.Exploited.IDs), maxNewsIDs)]
}

func (o *Overview) isEmpty() bool {
	hasGaps := o.Scans.Cause != "" || !o.Scans.StoppedTime.IsZero()
	return o.Vulnerabilities.isEmpty() && o.Checks.isEmpty() && o.PullRequests == 0 && !hasGaps
}

func (p Progress) isEmpty() bool {
	return p.Open.occurrences+p.New.occurrences+p.Fixed.occurrences+p.Dropped.occurrences == 0
}
