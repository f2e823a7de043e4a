// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
)

var errUnavailable = errors.New("the API server is unavailable")

// unreadableFinding is a Lookup that fails to read the Finding.
type unreadableFinding struct{ *fakeCluster }

func (unreadableFinding) Stored() (*candorv1alpha1.Finding, error) { return nil, errUnavailable }

func TestAFailedLookupDecidesNothing(t *testing.T) {
	for name, report := range map[string]findings.Report{"a fix": latest("new"), "a new ID": latest("new", "CVE-1", "CVE-2")} {
		c := newRunningSet(t, "CVE-1")
		c.runPod(0, "new")
		c.reports[c.subject(0)] = report
		in := c.input()
		in.Lookup = unreadableFinding{c}

		g := NewWithT(t)
		result, err := Next(cached(c.finding), in)
		g.Expect(err).To(MatchError(errUnavailable), name)
		g.Expect(result.Finding).To(BeNil(), name)
	}
}

// formerFinding is a Lookup for a new Finding that continues the cluster's.
type formerFinding struct{ *fakeCluster }

func (formerFinding) Replaces() ([]candorv1alpha1.WorkloadReference, error) {
	return []candorv1alpha1.WorkloadReference{{Kind: "ReplicaSet", Name: "web-1"}}, nil
}

func TestAFindingThatContinuesAnotherKeepsWhatThatOneKnew(t *testing.T) {
	c := newRunningSet(t, "CVE-1", "CVE-2")
	c.finding.Spec.Tracking.RenamedIDs = []candorv1alpha1.RenamedID{{ID: "CVE-1", FormerID: "GHSA-1"}}
	c.reports[c.subject(0)] = latest("old", "CVE-1")
	in := c.input()
	in.Lookup = formerFinding{c}

	g := NewWithT(t)
	result, err := Next(nil, in)
	g.Expect(err).NotTo(HaveOccurred())

	spec := result.Finding.Spec
	g.Expect(spec.Replaces).To(HaveLen(1))
	g.Expect(spec.Tracking.RenamedIDs).To(Equal(c.finding.Spec.Tracking.RenamedIDs))
	g.Expect(history.ClosedEntries(spec.History)).To(ConsistOf(HaveField("Outcome", isStale)), "the image is unchanged")
}

func TestAFindingWithoutAHistoryGetsOneOnlyIfThereIsSomethingToRecord(t *testing.T) {
	for name, test := range map[string]struct {
		stored, current findings.Report
		isMigrated      bool
	}{
		"it stays open":      {image("1", "CVE-1"), image("1", "CVE-1"), true},
		"it is resolved now": {image("1", "CVE-1"), image("2"), true},
		"it stays resolved":  {image("2"), image("2"), false},
	} {
		c := newCluster(t)
		c.scan(0, image("1", "CVE-1"))
		c.scan(day, test.stored)
		migrated := c.finding.Spec.History
		c.finding.Spec.History = nil
		c.images = []findings.Report{test.current}
		in := c.input()
		in.MigrateHistory = func(*candorv1alpha1.Finding, history.Scan, []candorv1alpha1.SignalPolicy, time.Time) *candorv1alpha1.History {
			return migrated
		}

		want := BeNil()
		if test.isMigrated {
			want = HaveField("StartTime", migrated.StartTime)
		}
		NewWithT(t).Expect(c.memo.Next(c.finding, in)).To(HaveField("Finding.Spec.History", want), name)
	}
}

func TestAFindingWithoutEvidenceGetsItFromTheReport(t *testing.T) {
	for _, class := range []findings.Class{findings.ClassVulnerability, findings.ClassConfigurationError} {
		for _, gap := range []*reader.Gap{nil, {IsStillRunning: true}} {
			c := newRunningSet(t, "CVE-1")
			c.reportType.Class = class
			c.finding.Spec.Evidence = nil
			in := c.input()
			in.Gap = gap

			g := NewWithT(t)
			result, err := Next(c.finding, in)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result.Finding.Spec.Evidence.Top).To(ConsistOf(HaveField("ID", "CVE-1")))
			g.Expect(IsUnchanged(c.finding, result.Finding)).To(BeFalse())
		}
	}
}
