// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// maxFirstScan is the longest time after waitStart for which a scanner's first pass delays a summary.
	maxFirstScan = 2 * time.Hour
	// maxFirstReport is the time that a scanner gets for its first report, for which it downloads its database.
	maxFirstReport = 15 * time.Minute
	// maxScanPause is the time without a report after which the remaining containers are taken to be unscannable.
	maxScanPause = 3 * time.Minute
)

// Scanner describes the work of a policy's vulnerability providers. Only the summaries and digests for chat use it.
type Scanner interface {
	// IsStarting reports whether the manager is still reading the reports after its start.
	IsStarting() bool
	// CountReports counts the reports in the policy's namespaces, and in all namespaces. It makes no request.
	CountReports() (own, all coverage.Scans)
	// Containers lists the running containers in the policy's namespaces. The Since of one whose report is being replaced is
	// the time when that report was deleted. The boolean is false if the list fails.
	Containers() ([]coverage.Container, bool)
}

// firstScanDelay returns the time for which a chat sink's summary waits for a scanner's first pass. Otherwise, the backlog would be
// announced as new, image by image. The result is the time until the next check, and zero ends the wait. It applies only once
// summaryDelay is over, and maxSummaryDelay does not limit it. The sink receives a greeting in the meantime. Programs do not wait for it.
func (c chatPlanner) firstScanDelay(list []*candorv1alpha1.Finding) time.Duration {
	if c.Scanner == nil {
		return 0
	}
	if c.Scanner.IsStarting() {
		return changingRecheck
	}
	own, all := c.Scanner.CountReports()
	start := c.waitStart()
	// A report that is older than maxFirstScan shows that the first pass is over.
	isOld := func(s coverage.Scans) bool {
		return s.Current+s.Outdated > 0 && timeRemaining(s.Earliest, maxFirstScan, c.now) == 0
	}

	// The wait ends once the scanner has written no report for a while.
	patience := timeRemaining(own.Latest, maxScanPause, c.now)
	if own.Current == 0 {
		patience = timeRemaining(start, maxFirstReport, c.now)
	}
	if !isOld(all) { // the scanner may be busy with other namespaces
		patience = max(patience, timeRemaining(all.Latest, maxScanPause, c.now))
	}
	switch unsettled := max(timeRemaining(own.Latest, quietPeriod, c.now), c.quietDelay(list, metav1.Time{})); {
	case isOld(own), patience == 0, timeRemaining(start, maxFirstScan, c.now) == 0:
		// The first pass is long over, has stalled, or has had its time.
		return 0
	case unsettled > 0:
		// Reports or Findings have changed within the quiet period.
		return unsettled
	case c.awaitsFirstReports():
		// Nothing is changing, but some containers still lack a report.
		return min(patience, time.Minute)
	default:
		return 0
	}
}

// waitStart returns the time since which both the sink and the providers have been there. For the sink, that is the time of its greeting,
// so the wait has not begun until the sink has accepted one.
func (c chatPlanner) waitStart() time.Time {
	available := meta.FindStatusCondition(c.Policy.Status.Conditions, candorv1alpha1.ConditionProviderAvailable)
	if c.status.GreetingTime.IsZero() || available == nil {
		return c.now
	}
	return later(c.status.GreetingTime.Time, available.LastTransitionTime.Time)
}

// awaitsFirstReports reports whether a running container may still get its first report. An outdated report counts as none, because it can
// be that of another workload.
func (c chatPlanner) awaitsFirstReports() bool {
	containers, isListed := c.Scanner.Containers()
	return !isListed || slices.ContainsFunc(containers, func(container coverage.Container) bool {
		return container.Cause == coverage.NeverScanned || container.Cause == coverage.ReportOutdated
	})
}

// listRunning returns the workloads that have Pods, or nil if they are unknown.
func (c chatPlanner) listRunning() coverage.Running {
	if c.Scanner == nil {
		return nil
	}
	containers, isListed := c.Scanner.Containers()
	if !isListed {
		return nil
	}
	running := coverage.Running{}
	for _, container := range containers {
		running.Add(container)
	}
	return running
}

// countScans counts the sink's containers. A container without a Finding has no known owner, so a sink for some owners counts all
// containers of the namespaces in which it has Findings. If all reports are outdated, the result has only the time of the last one.
func (c chatPlanner) countScans(list []*candorv1alpha1.Finding) sinkformat.Scans {
	if c.Scanner == nil {
		return sinkformat.Scans{}
	}
	if own, _ := c.Scanner.CountReports(); own.Current == 0 && own.Outdated > 0 { // the scanner has stopped
		return sinkformat.Scans{StoppedTime: own.Latest}
	}
	namespaces, accepted := sets.New[string](), sets.New[findings.Identity]()
	for _, f := range list {
		if c.selects(f) {
			namespaces.Insert(f.Namespace)
		}
		if isSuppressed(f) {
			accepted.Insert(findings.IdentityOf(f))
		}
	}
	containers, isListed := c.Scanner.Containers()
	scans, causes := sinkformat.Scans{IsUnknown: !isListed}, map[coverage.Cause]int{}
	for _, container := range containers {
		switch {
		case SelectsByOwner(&c.Sink) && !namespaces.Has(container.Namespace):
			continue
		case container.Cause == "": // a cause is the reason why a container has no current report
			scans.Scanned++
		case accepted.Has(container.Identity(coverage.Provider)): // the Finding about the missing scan is suppressed
			scans.Accepted++
		default:
			causes[container.Cause]++
			if timeRemaining(container.Since, c.Grace, c.now) == 0 {
				scans.Lasting++
			}
		}
		scans.Containers++
		if causes[container.Cause] > causes[scans.Cause] { // the message names only the most frequent cause
			scans.Cause = container.Cause
		}
	}
	return scans
}

func isMissingScan(f *candorv1alpha1.Finding) bool {
	return f.Spec.Source.Provider == coverage.Provider
}
