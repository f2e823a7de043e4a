// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// These are the situations of a month in staging, with what a careful person would conclude. The conclusions are model-labelled.

const minute, hour = time.Minute, time.Hour

func alone(w workload) situation { return situation{workloads: []*workload{&w}} }

func together(workloads ...*workload) situation { return situation{workloads: workloads} }

func (s situation) inOtherCluster() situation { s.isOtherCluster = true; return s }

func (s situation) withHours(hours int32) situation { s.hours = hours; return s }

func (s situation) stopped(when period) situation { s.isStopped = when; return s }

func (s situation) deleted(when period) situation { s.isDeleted = when; return s }

func (s situation) pushedAgain(when period) situation { s.isPushedAgain = when; return s }

var night = daily(9*hour, 21*hour)

func TestProductionIsNeverReadyWithoutAProof(t *testing.T) {
	const (
		// Each wait ends in a refusal, or in a review with its cause.
		failed, takenBack, declined = "Failed", "TakenBack", "Declined"
		crashes, notSeen, left      = "Unproven Crashes", "Unproven NotSeen", "Unproven Left"
		notStarted                  = "Unproven NotStarted"
	)
	crashesFrom := func(start time.Duration) workload { return workload{exits: newVersion(from(start))} }
	twoOfThree := func(p *simulatedPod, t time.Duration) bool { return t > hour && p.index > 0 }
	otherTeam := func() *workload { return &workload{namespace: "blog-staging"} }

	for name, test := range map[string]struct {
		situation
		want string
	}{
		"it crashes at once":                              {alone(crashesFrom(0)), failed},
		"it never gets ready":                             {alone(workload{isUnready: newVersion(from(0))}), failed},
		"it crashes for good after 20 minutes":            {alone(crashesFrom(20 * minute)), failed},
		"it crashes for good after 5 hours":               {alone(workload{exits: newVersion(from(5 * hour)), replicas: 3}), failed},
		"it is unready for good after 5 hours":            {alone(workload{isUnready: newVersion(from(5 * hour))}), failed},
		"it runs out of memory every 5 minutes":           {alone(workload{exits: afterRunning(5 * minute)}), failed},
		"three Pods run out of memory every 5 minutes":    {alone(workload{exits: afterRunning(5 * minute), replicas: 3}), failed},
		"it runs out of memory every 20 minutes":          {alone(workload{exits: afterRunning(20 * minute)}), crashes},
		"it runs out of memory every 5 hours":             {alone(workload{exits: afterRunning(5 * hour)}), crashes},
		"two of three Pods crash after an hour":           {alone(workload{exits: twoOfThree, replicas: 3}), crashes},
		"it is scaled to zero for good after 10 minutes":  {alone(workload{isAsleep: from(10 * minute)}), notSeen},
		"it crashes, and is scaled to zero":               {alone(workload{exits: newVersion(from(hour)), isAsleep: from(2 * hour)}), failed},
		"each run of a CronJob fails":                     {alone(workload{kind: "CronJob", exits: newVersion(from(0))}), failed},
		"each run but the first fails":                    {alone(workload{kind: "CronJob", exits: newVersion(from(hour))}), crashes},
		"one of two workloads crashes":                    {together(&workload{}, &workload{name: "worker", exits: newVersion(from(0))}), failed},
		"one of two workloads finds no node":              {together(&workload{}, &workload{name: "worker", waitsFor: "Unschedulable", isWaiting: from(0)}), notStarted},
		"a Job succeeds, and the server crashes":          {together(new(crashesFrom(0)), &workload{name: "backup", kind: "CronJob"}), failed},
		"the server works, and later runs fail":           {together(&workload{}, &workload{name: "backup", kind: "CronJob", exits: newVersion(from(hour))}), crashes},
		"it runs elsewhere, and crashes here":             {together(new(crashesFrom(0)), otherTeam()), failed},
		"it runs elsewhere, and is not merged here":       {together(&workload{pull: candorv1alpha1.PullRequestOpen}, otherTeam()), "Unproven NotDeployed"},
		"it runs elsewhere, and is declined here":         {together(&workload{pull: candorv1alpha1.PullRequestDeclined}, otherTeam()), declined},
		"it runs elsewhere, and restarts where it was":    {together(&workload{aheadWith: fixed, exits: afterRunning(20 * minute)}, otherTeam()), crashes},
		"it runs elsewhere, and restarts here by day":     {together(&workload{aheadWith: fixed, exits: afterRunning(20 * minute), isAsleep: night}, otherTeam()), crashes},
		"the tag is pushed again after 5 hours":           {alone(workload{}).pushedAgain(from(5 * hour)), "Unproven OtherDigest"},
		"staging runs another variant":                    {alone(workload{aheadWith: fixed + "-alpine"}), "Unproven OtherVersions"},
		"it is upgraded again after 5 hours":              {alone(workload{nextTag: "1.0.2", nextTime: 5 * hour}), left},
		"it is rolled back after 5 hours":                 {alone(workload{nextTag: vulnerable, nextTime: 5 * hour}), takenBack},
		"it crashes while the manager is down":            {alone(crashesFrom(2 * hour)).stopped(between(hour, 26*hour)), crashes},
		"it is replaced while the manager is down":        {alone(workload{nextTag: "1.0.2", nextTime: 2 * hour}).stopped(between(hour, 26*hour)), left},
		"the preview is deleted after an hour":            {alone(workload{}).deleted(from(hour)), left},
		"the preview crashes, and is deleted":             {alone(crashesFrom(0)).deleted(from(hour)), left},
		"it was ahead, and crashes":                       {alone(workload{aheadWith: fixed, exits: newVersion(from(-day))}), crashes},
		"it crashes after 30 of 72 hours":                 {alone(crashesFrom(30 * hour)).withHours(72), crashes},
		"another cluster crashes at once":                 {alone(crashesFrom(0)).inOtherCluster(), failed},
		"another cluster crashes after 5 hours":           {alone(crashesFrom(5 * hour)).inOtherCluster(), failed},
		"another cluster restarts every 20 minutes":       {alone(workload{exits: afterRunning(20 * minute)}).inOtherCluster(), crashes},
		"another cluster upgrades again after 5 hours":    {alone(workload{nextTag: "1.0.2", nextTime: 5 * hour}).inOtherCluster(), left},
		"another cluster rolls back after 5 hours":        {alone(workload{nextTag: vulnerable, nextTime: 5 * hour}).inOtherCluster(), takenBack},
		"another cluster rolls back after 50 of 72 hours": {alone(workload{nextTag: vulnerable, nextTime: 50 * hour}).inOtherCluster().withHours(72), takenBack},
		"another cluster's manager stops before a crash":  {alone(crashesFrom(2 * hour)).inOtherCluster().stopped(from(hour)), notSeen},
		"another cluster crashes after 30 of 72 hours":    {alone(crashesFrom(30 * hour)).inOtherCluster().withHours(72), crashes},
		"the CronJob is suspended":                        {alone(workload{kind: "CronJob", isAsleep: from(-day)}), notStarted},
		"staging always has zero replicas":                {alone(workload{isAsleep: from(-day)}), notStarted},
		// The version is good, but nobody can tell that from its Pods.
		"it exits while the database is restored each night": {alone(workload{exits: anyVersion(daily(16*hour, 16*hour+10*minute))}), crashes},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g, s := NewWithT(t), test.play()
			c := &s.production.Status.Candidates[0]

			g.Expect(s.ready).To(Equal(never))
			got := string(c.StagingResult.State)
			if !imageupdate.IsHeldByStaging(c) {
				got += " " + string(c.StagingResult.Cause)
				g.Expect(s.review).To(BeNumerically("<=", LengthOf(s.after)+7*day+hour))
			}
			g.Expect(got).To(Equal(test.want))
		})
	}
}

func TestProductionFollowsOnceAGoodVersionHasWorkedForADay(t *testing.T) {
	waits := func(reason string) situation { return alone(workload{waitsFor: reason, isWaiting: between(0, hour)}) }
	exitsDuring := func(start, length time.Duration) workload {
		return workload{exits: anyVersion(between(start, start+length))}
	}
	const warns = true // a person would want to hear of it

	for name, test := range map[string]struct {
		situation
		// want is the time from which a person would trust the version.
		want    time.Duration
		mayWarn bool
	}{
		"it works":                                    {alone(workload{replicas: 3}), day, false},
		"it works in another cluster":                 {alone(workload{}).inOtherCluster(), day, false},
		"it works in a CronJob":                       {alone(workload{kind: "CronJob"}), day, false},
		"it works beside a suspended CronJob":         {together(&workload{}, &workload{name: "backup", kind: "CronJob", isAsleep: from(-day)}), day, false},
		"it works beside a CronJob that has run once": {together(&workload{}, &workload{name: "backup", kind: "CronJob", isAsleep: from(hour)}), day, false},
		"it works while the manager is down":          {alone(workload{}).stopped(between(hour, 26*hour)), 26 * hour, false},
		"it works while a preview moves on":           {together(&workload{}, &workload{namespace: "preview", nextTag: "1.0.2", nextTime: hour}), day, false},
		"a run fails, and the next is the last":       {together(&workload{}, &workload{name: "backup", kind: "CronJob", exits: anyVersion(between(hour, 2*hour)), isAsleep: from(3 * hour)}), 26 * hour, false},
		"it was ahead":                                {alone(workload{aheadWith: fixed}), 22 * hour, false},
		"it sleeps at night":                          {alone(workload{isAsleep: night}), day, false},
		"it was ahead, and sleeps at night":           {alone(workload{aheadWith: fixed, isAsleep: night}), 22 * hour, false},
		"it sleeps from its first hour for two days":  {alone(workload{isAsleep: between(hour, 2*day)}), 3 * day, false},
		"it finds no node for an hour":                {waits("Unschedulable"), 25 * hour, false},
		"it cannot be pulled for an hour":             {waits("ImagePullBackOff"), 25 * hour, false},
		"it lacks a Secret for an hour":               {waits("CreateContainerConfigError"), 25 * hour, false},
		"it is unready for its first 20 hours":        {alone(workload{isUnready: newVersion(between(0, 20*hour))}), 44 * hour, warns},
		"it starts in 5 minutes":                      {alone(workload{isUnready: whileYoungerThan(5 * minute)}), day, false},
		"it migrates its data for 15 minutes":         {alone(workload{isUnready: whileYoungerThan(15 * minute)}), day, warns},
		"it exits until a migration Job has ended":    {alone(workload{exits: newVersion(between(0, 2*minute))}), day, warns},
		"it exits twice":                              {alone(exitsDuring(5*hour, 3*tick)), day, false},
		"the database is away for a minute":           {alone(exitsDuring(5*hour, minute)), 29 * hour, false},
		"Pods exit for 10 minutes without a database": {alone(workload{replicas: 3, exits: anyVersion(between(5*hour, 5*hour+10*minute))}), 29*hour + 10*minute, warns},
		"probes fail for 10 minutes":                  {alone(workload{isUnready: anyVersion(between(5*hour, 5*hour+10*minute))}), day, false},
		"the database is away on the third day":       {alone(exitsDuring(50*hour, hour)), day, false},
		"the database is away before the merge":       {alone(workload{isRecreated: true, exits: anyVersion(between(-hour, hour))}), 25 * hour, false},
		"the old Pods exit during the rollout too":    {alone(exitsDuring(tick, 20*minute)), day + 20*minute, false},
		"a rolling update has a wrong setting":        {alone(workload{hasWrongSetting: between(5*hour, 6*hour)}), 30 * hour, false},
		"a StatefulSet has a wrong setting":           {alone(workload{kind: "StatefulSet", isRecreated: true, hasWrongSetting: between(5*hour, 6*hour)}), 30 * hour, warns},
		"the first run fails by chance":               {alone(workload{kind: "CronJob", exits: anyVersion(between(0, hour))}), 25 * hour, warns},
		"the third run fails by chance":               {alone(workload{kind: "CronJob", exits: anyVersion(between(2*hour, 3*hour))}), 27 * hour, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g, s := NewWithT(t), test.play()

			g.Expect(s.ready).To(And(BeNumerically(">=", test.want), BeNumerically("<=", test.want+hour+30*minute)))
			g.Expect(s.review).To(Equal(never))
			if !test.mayWarn {
				g.Expect(s.hasFailed).To(BeFalse())
			}
		})
	}
}

func TestATrialCostsAFewWritesADay(t *testing.T) {
	for name, s := range map[string]situation{
		"a sound version":             alone(workload{}),
		"a crash every 20 minutes":    alone(workload{exits: afterRunning(20 * minute)}),
		"an hourly run":               alone(workload{kind: "CronJob"}),
		"a staging that sleeps":       alone(workload{isAsleep: night}),
		"a version that was ahead":    alone(workload{aheadWith: fixed}),
		"a trial in another cluster":  alone(workload{}).inOtherCluster(),
		"restarts in another cluster": alone(workload{exits: afterRunning(20 * minute)}).inOtherCluster(),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			const days, writesOfRollout = 5, 8
			g, played := NewWithT(t), s.withHours(24*days).play()

			g.Expect(played.statusWrites).To(BeNumerically("<=", 2*4*days+writesOfRollout), "four in each environment")
			g.Expect(played.gitWrites).To(BeNumerically("<=", 3*days))
		})
	}
}
