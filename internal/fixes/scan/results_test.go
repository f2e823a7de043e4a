// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestAResultIsReusedForADayAndASharedFailureForHalfAnHour(t *testing.T) {
	partial := Result{Report: &findings.Report{IsPartial: true}}
	for name, test := range map[string]struct {
		settings *imageupdate.Settings
		result   Result
		age      time.Duration
		isReused bool
	}{
		"a report":              {teamPolicy(), found("a"), 24*time.Hour - time.Second, true},
		"an old report":         {teamPolicy(), found("a"), 24 * time.Hour, false},
		"a failure":             {teamPolicy(), Result{}, 0, false},
		"a partial report":      {teamPolicy(), partial, 0, false},
		"a shared failure":      {clusterPolicy(), Result{}, 30*time.Minute - time.Second, true},
		"an old shared failure": {clusterPolicy(), partial, 30 * time.Minute, false},
	} {
		g := NewWithT(t)
		r := newResults(test.settings)
		g.Expect(runScan(r, 0, map[string]Result{candidate: test.result})).To(ConsistOf(HaveField("Report", test.result.Report)), name)
		g.Expect(r.HasAll([]string{candidate}, start.Add(test.age))).To(Equal(test.isReused), name)

		// A scan that has omitted the image can use its result, however long that scan takes.
		_, isAvailable := runScan(r, test.age, map[string]Result{current: {}})[candidate]
		g.Expect(isAvailable).To(Equal(test.isReused), name)
	}
}

func TestAResultIsReusedOnlyIfItCoversTheRunningImagesEntries(t *testing.T) {
	const otherEntries = "spec: {entriesHash: other}"
	const firstRetry = "metadata: {annotations: {candor.dev/retry: '1'}}"
	for name, test := range map[string]struct {
		change   string
		running  *findings.Report
		isReused bool
	}{
		"an unchanged rescan":          {"", newReport(time.Minute), true},
		"entries from before the scan": {otherEntries, newReport(-time.Minute), true},
		"entries from the same time":   {otherEntries, newReport(0), false},
		"entries from after the scan":  {otherEntries, newReport(time.Minute), false},
		"entries without a date":       {otherEntries, &findings.Report{}, false},
		"entries without a report":     {otherEntries, nil, false},
		"another retry":                {"metadata: {annotations: {candor.dev/retry: '2'}}", newReport(-time.Minute), false},
	} {
		r := newResults(teamPolicy())
		r.Update = newUpdate(firstRetry)
		runScan(r, 0, map[string]Result{candidate: found()})

		r.Update = newUpdate(firstRetry, test.change)
		r.Running = test.running
		NewWithT(t).Expect(r.HasAll([]string{candidate}, start.Add(time.Hour))).To(Equal(test.isReused), name)
	}
}

func TestASharedFailureIsReusedForOtherEntries(t *testing.T) {
	r := newResults(clusterPolicy())
	runScan(r, 0, map[string]Result{candidate: {}})

	r.Update = newUpdate("spec: {entriesHash: other}")
	r.Running = newReport(-time.Minute)
	NewWithT(t).Expect(r.HasAll([]string{candidate}, start.Add(time.Minute))).To(BeTrue())
}

func TestAResultIsSharedOnlyBetweenEqualJobs(t *testing.T) {
	for name, test := range map[string]struct {
		change   func(*Results)
		isReused bool
	}{
		"the workload's namespace": {func(r *Results) { r.Update.Namespace = "other" }, true},
		"an unrelated annotation":  {func(r *Results) { r.Workload.Annotations = map[string]string{"team": "shop"} }, true},
		"the skipped directories":  {func(r *Results) { r.Workload.Annotations = map[string]string{skipDirs: "/opt"} }, false},
		"the Job's namespace":      {func(r *Results) { r.Settings.Namespace = "other" }, false},
		"the scanner":              {func(r *Results) { r.Settings.Provider = "rhacs" }, false},
		"the Secret":               {func(r *Results) { r.Settings.RegistrySecret = "other" }, false},
		"the kind of policy":       {func(r *Results) { r.Settings.Cluster = nil }, false},
		"the digest":               {func(r *Results) { r.Update.Spec.Image.Digest = "sha256:9" }, false},
	} {
		r := newResults(clusterPolicy())
		runScan(r, 0, map[string]Result{current: found()})

		test.change(&r)
		NewWithT(t).Expect(r.HasAll([]string{current}, start)).To(Equal(test.isReused), name)
	}
}

func TestAResultIsNotKeptIfTheEntriesChangeDuringItsScan(t *testing.T) {
	g := NewWithT(t)
	r := newResults(teamPolicy())
	Begin(r.Update, r.Settings, candorv1alpha1.CandidateScan{}, start)
	r.Update.Spec.EntriesHash = "other"

	g.Expect(r.Collect(map[string]Result{current: found()})).To(HaveKey(current))
	g.Expect(r.Missing([]string{current}, start)).To(ConsistOf(current))
}

func TestARecentStoredScanReplacesARequestForTheRunningImage(t *testing.T) {
	for name, test := range map[string]struct {
		provider string
		stored   *findings.Report
		// started is zero if the stored scan cannot be used.
		started time.Time
	}{
		"a recent scan":               {"rhacs", newReport(-11*time.Hour, "a"), start.Add(-11 * time.Hour)},
		"a clock that is ahead":       {"rhacs", newReport(time.Hour, "a"), start},
		"an old scan":                 {"rhacs", newReport(-12*time.Hour, "a"), time.Time{}},
		"a candidate with another ID": {"rhacs", newReport(-time.Hour), time.Time{}},
		"no scan":                     {"rhacs", nil, time.Time{}},
		"a scanner without an API":    {"", newReport(-time.Hour, "a"), time.Time{}},
	} {
		g := NewWithT(t)
		r := newResults(teamPolicy())
		r.Update.Spec.Provider = test.provider
		r.FindStored = func(string) *findings.Report { return test.stored }
		g.Expect(r.Missing([]string{candidate}, start)).To(ConsistOf(candidate), name)

		baseline, isUsed := runScan(r, 0, map[string]Result{candidate: found("a")})[current]
		g.Expect(isUsed).To(Equal(!test.started.IsZero()), name)
		g.Expect(baseline.started).To(Equal(test.started), name)
	}
}
