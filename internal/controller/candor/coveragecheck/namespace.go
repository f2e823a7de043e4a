// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/provider/unscanned"
)

const (
	// expiryPeriod is the time in which all reports of a stopped scanner are lost, if it scans daily. It includes an hour of tolerance.
	expiryPeriod = 25 * time.Hour
	// rescanTime is how long an ordinary rescan can leave a container without a report.
	rescanTime = 10 * time.Minute
)

// namespace is what is kept between two checks of a namespace.
type namespace struct {
	// scanners lists the vulnerability providers of the last check.
	scanners []string
	// checked is the start of the last check. due is the time of the next one, or zero if none is needed.
	checked, due time.Time
	// newestPod is the latest creation time of all Pods that were checked.
	newestPod time.Time
	gaps      map[findings.Identity]*gap
	// wantedDigests holds the images without a current report of their own. A report about them in any namespace causes a check.
	wantedDigests sets.Set[string]
	// covered and suppressed count the covered containers and the accepted gaps in the last check. summary lags behind them.
	covered, suppressed int32
	summary             Summary
	isSkipped           bool
	// lastReportChange is the last time that one of the namespace's vulnerability reports was created, changed or deleted.
	lastReportChange time.Time
	// lastCatchUp is the last time that a container was covered after it had waited for half of the grace period.
	lastCatchUp time.Time
	// differsSince is the time since which every check has had other counts than summary, or zero.
	differsSince time.Time
}

// gap is a container that is not covered.
type gap struct {
	coverage.Container
	// start is the time at which the grace period began, and causeStart the time of the first check with the current Cause.
	start, causeStart time.Time
	// isLost is true if the container was covered before, with the same Pod.
	isLost bool
	// isHeld is true if the grace period is over, and the Finding waits for the end of an outage.
	isHeld bool
	// notBefore gives a scanner that has resumed the time to catch up.
	notBefore time.Time
	// reported is the cause in the Finding. It is empty until the Finding is due.
	reported coverage.Cause
}

// snapshot is the input of one check.
type snapshot struct {
	// isSkipped is true for a namespace of the platform that no scanner reports on. It has no containers.
	isSkipped     bool
	containers    []coverage.Container
	newestPod     time.Time
	wantedDigests sets.Set[string]
	// nextExpiry is the time at which the next report is outdated, or zero.
	nextExpiry time.Time
	// findings holds the Findings of the coverage provider.
	findings map[findings.Identity]*candorv1alpha1.Finding
	// selectedSince is set in the first check after a restart, to the creation time of the policy that selected coverage before it.
	selectedSince time.Time
	// scannedRecently holds the containers that have a scanner's Finding that is not stale, as identities without a provider.
	scannedRecently sets.Set[findings.Identity]
}

// trackGaps replaces n's gaps with those in s.
func (n *namespace) trackGaps(s snapshot, now time.Time, grace time.Duration) {
	gaps := map[findings.Identity]*gap{}
	n.suppressed = 0
	for _, c := range s.containers {
		id := c.Identity(coverage.Provider)
		g := n.gaps[id]
		if c.Cause == "" {
			if g != nil && g.reported == "" && now.Sub(g.start) >= grace/2 { // an ordinary rescan is much faster
				n.lastCatchUp = now
			}
			continue
		}
		switch {
		case g == nil && recordsGap(s.findings[id]):
			g = &gap{start: now, reported: unscanned.CauseOf(s.findings[id])}
		case g == nil && s.predatesRestart(c):
			g = &gap{start: findings.Earliest(now, later(c.Since, s.selectedSince)), notBefore: now.Add(min(grace, rescanTime))}
		case g == nil:
			g = &gap{start: now, isLost: c.Cause == coverage.ReportOutdated || !c.Since.After(n.newestPod)}
		case !g.isLost && c.Since.After(g.Since): // the Pod has ended, and another one has taken its place
			g.start = now
		}
		if c.Cause != g.Cause {
			g.causeStart = now
		}
		if isGapAccepted(s.findings[id]) {
			n.suppressed++
		}
		g.Container, gaps[id] = c, g
	}
	n.gaps, n.covered = gaps, int32(len(s.containers)-len(gaps))
	n.isSkipped = s.isSkipped
	n.newestPod, n.wantedDigests = later(n.newestPod, s.newestPod), s.wantedDigests
}

// predatesRestart reports whether the manager has restarted, and nothing suggests that a container was covered shortly before. These gaps
// become due together, so those that an upgrade reveals share one message.
func (s snapshot) predatesRestart(c coverage.Container) bool {
	if s.selectedSince.IsZero() {
		return false
	}

	switch c.Cause {
	case coverage.UnsupportedOS, coverage.ImageVolume: // No rescan causes these gaps, and none ends them.
		return true
	case coverage.NeverScanned, coverage.Injected, coverage.InitContainer:
		return !s.scannedRecently.Has(c.Identity(""))
	default:
		return false
	}
}

// recordsGap reports whether f, which may be nil, exists because its container was uncovered at the last check.
func recordsGap(f *candorv1alpha1.Finding) bool {
	return f != nil && (f.Spec.Observed == candorv1alpha1.OutcomeStillPresent || f.Spec.Observed == candorv1alpha1.OutcomeOutOfPolicy)
}

// isGapAccepted reports whether f, which may be nil, records a gap, and all of its open IDs are suppressed.
func isGapAccepted(f *candorv1alpha1.Finding) bool {
	if !recordsGap(f) || f.Spec.History == nil || f.Spec.History.Total == 0 {
		return false
	}
	return !slices.ContainsFunc(f.Spec.History.BySeverity, func(s candorv1alpha1.SeverityHistory) bool { return s.Open > 0 })
}

// timing holds what the gaps of all namespaces depend on.
type timing struct {
	now, lastScan time.Time
	// outageEnd is the result of findOutageEnd.
	outageEnd time.Time
	// lastCatchUp is the latest of all namespaces.
	lastCatchUp     time.Time
	grace, interval time.Duration
}

// findOutageEnd returns the time at which a stopped scanner has lost all the reports that it is going to lose, plus the grace period.
// Findings that wait until then share one message. The result is zero if no container has lost its coverage since the last scan.
func findOutageEnd(namespaces map[string]*namespace, lastScan time.Time, grace time.Duration) time.Time {
	var first, last time.Time
	isAnyCovered := false
	for _, n := range namespaces {
		isAnyCovered = isAnyCovered || n.covered > 0
		for _, g := range n.gaps {
			if g.isLost && g.start.After(lastScan) {
				first, last = findings.Earliest(first, g.start), later(last, g.start)
			}
		}
	}
	if first.IsZero() {
		return time.Time{}
	}
	end := first.Add(expiryPeriod)
	if !isAnyCovered {
		end = findings.Earliest(end, last)
	}
	return end.Add(grace)
}

// advance reports g's cause if that is due. It returns the time at which to call it again, or zero.
func (g *gap) advance(t timing) time.Time {
	isScannerSilent := g.start.After(t.lastScan)
	if g.isHeld && !isScannerSilent {
		g.isHeld, g.notBefore = false, t.now.Add(t.grace)
	}
	due := later(g.start.Add(t.grace), g.notBefore)
	if !t.lastCatchUp.IsZero() { // the scanner is working through a backlog
		due = later(due, findings.Earliest(t.lastCatchUp.Add(t.grace), later(g.start, g.notBefore).Add(expiryPeriod)))
	}
	if g.reported != "" { // a rescan changes the cause for minutes
		due = g.causeStart.Add(t.grace)
	}
	switch {
	case g.reported == g.Cause:
		return time.Time{}
	case g.Cause.Refines(g.reported):
		return time.Time{} // another cause would end the Finding's Suppressions and announce it again
	case due.After(t.now):
		return due
	case g.reported == "" && isScannerSilent && t.outageEnd.After(t.now):
		g.isHeld = true
		return findings.Earliest(t.outageEnd, t.now.Add(t.interval)) // other namespaces can end the outage
	default:
		g.reported = g.Cause
		return time.Time{}
	}
}

// awaitsFirstScan reports whether the summary has no covered container, which looks like a broken scanner.
func (n *namespace) awaitsFirstScan() bool {
	return n.summary.Checked > 0 && n.summary.CoveredContainers == 0
}

// updateSummary takes over the counts of the last check. Rescans and short-lived Pods must cost no write, so it waits until the counts
// have differed for the grace period, unless fewer containers are uncovered, more are suppressed, or the first one is covered. It returns
// the end of that wait, or zero.
func (n *namespace) updateSummary(t timing) time.Time {
	current := Summary{Coverage: candorv1alpha1.Coverage{Containers: n.covered + int32(len(n.gaps)), CoveredContainers: n.covered}, Checked: 1}
	current.SuppressedContainers = n.suppressed
	if len(n.scanners) == 0 {
		current.WithoutScanner = 1
	}
	if n.isSkipped {
		current.SkippedNamespaces = 1
	}
	isBetter := int32(len(n.gaps)) < n.summary.Containers-n.summary.CoveredContainers || n.suppressed > n.summary.SuppressedContainers
	isFirst := n.summary.Checked == 0 || n.summary.WithoutScanner != current.WithoutScanner
	isFirstScan := n.awaitsFirstScan() && n.covered > 0
	isUrgent := isBetter || isFirst || isFirstScan
	n.differsSince, n.summary.Failed = findings.Earliest(n.differsSince, t.now), 0
	end := n.differsSince.Add(t.grace)
	if current != n.summary && !isUrgent && end.After(t.now) {
		return end
	}
	n.summary, n.differsSince = current, time.Time{}
	return time.Time{}
}

func later(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }
