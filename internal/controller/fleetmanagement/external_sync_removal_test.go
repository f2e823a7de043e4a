// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"errors"
	"regexp"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

// approvalToken extracts the approval token from a sync's condition message.
func (e *externalSyncTest) approvalToken(o *fleetmanagementv1alpha1.ExternalAttributeSync) string {
	e.Helper()
	groups := regexp.MustCompile(`.*approve-removal[^"]*"([0-9a-f]{8})"`).FindStringSubmatch(syncedMessage(o))
	e.Expect(groups).NotTo(BeNil(), "no token in %q", syncedMessage(o))
	return groups[1]
}

// approve approves a sync's pending removal.
func (e *externalSyncTest) approve(o *fleetmanagementv1alpha1.ExternalAttributeSync) *fleetmanagementv1alpha1.ExternalAttributeSync {
	e.Helper()
	o, _ = e.annotate(fleetmanagementv1alpha1.AnnotationApproveRemoval, e.approvalToken(o))
	return o
}

// fetch makes the source return records for the first n collectors, triggers a fetch and returns the updated sync.
func (e *externalSyncTest) fetch(n int) *fleetmanagementv1alpha1.ExternalAttributeSync {
	e.Helper()
	e.records, e.enqueued = hostRecords(n, "x"), nil
	e.advanceClock(11 * time.Minute)
	o, _ := e.reconcile()
	return o
}

func setMatchers(matchers ...string) func(*fleetmanagementv1alpha1.ExternalAttributeSyncSpec) {
	return func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Selector.Matchers = matchers }
}

func TestLargeRemovalsNeedApproval(t *testing.T) {
	e := newExternalSyncTest(t, 500, newSync())
	o := e.fetch(500)
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(syncedMessage(o)).To(match.Substrings("500 attributes", "500 collectors", "500 records"))
	e.Expect(e.enqueued).To(HaveLen(500))
	e.Expect(conditionState(o, "Stalled")).To(BeEmpty())

	o = e.fetch(1)
	for condition, state := range map[string]string{
		"Ready": "False/Stalled", "Synced": "False/Stalled", "Stalled": "True/Stalled", "Truncated": "False/NotTruncated",
	} {
		e.Expect(conditionState(o, condition)).To(Equal(state), condition)
	}
	e.Expect(e.enqueued).To(BeEmpty())
	e.Expect(o.Status.OwnedKeys).To(HaveLen(500))
	e.Expect([]int32{o.Status.RecordsSeen, o.Status.RecordsApplied}).To(Equal([]int32{1, 500}))
	e.Expect(syncedMessage(o)).To(match.Substrings("499 of 500 collectors", "499 of 500 attributes"))
	e.Expect(syncedMessage(o)).To(MatchRegexp(`maxShrinkPercent\D+25\b`))
	e.Expect(syncedMessage(o)).To(ContainSubstring(`["edge-0001" "edge-0002" "edge-0003" "edge-0004" "edge-0005"]`))
	token := e.approvalToken(o)

	statusWrites := e.statusWrites
	o, _ = e.annotate(fleetmanagementv1alpha1.AnnotationApproveRemoval, "deadbeef")
	e.Expect(conditionState(o, "Ready")).To(Equal("False/Stalled"))
	e.Expect(syncedMessage(o)).To(ContainSubstring(`"deadbeef"`))
	e.Expect(e.approvalToken(o)).To(Equal(token))
	e.Expect(e.statusWrites).To(Equal(statusWrites + 1))
	e.restart()
	o, _ = e.reconcile()
	e.Expect(conditionState(o, "Stalled")).To(Equal("True/Stalled"))
	e.Expect([]int{e.statusWrites, e.fetches}).To(Equal([]int{statusWrites + 1, 2}), "a restart changes nothing")

	o = e.approve(o)
	e.Expect(e.fetches).To(Equal(3), "the new process does not have the records")
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(conditionState(o, "Stalled")).To(BeEmpty())
	e.Expect(o.Status.OwnedKeys).To(HaveLen(1))
	e.Expect(e.enqueued).To(HaveLen(500), "the first records of a process also reach the unchanged collector")
}

func TestBlankValuesAreRemovedOnlyWithApproval(t *testing.T) {
	e := newExternalSyncTest(t, 20, newSync())
	e.fetch(20)
	e.records = hostRecords(20, "")
	e.advanceClock(11 * time.Minute)
	o, _ := e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal("False/Stalled"))
	e.Expect(o.Status.OwnedKeys).To(HaveLen(20))
	e.Expect(o.Status.OwnedKeys[0].Attributes).To(HaveKeyWithValue("team", "x"))
	e.Expect(e.approve(o).Status.OwnedKeys).To(BeEmpty())
}

func TestALostColumnIsNamed(t *testing.T) {
	four := map[string]string{"team": "x", "cost": "7", "site": "fra", "env": "prod"}
	records := &extsync.Records{Count: 1, Attributes: extsync.Attributes{"edge": {"team": "x", "cost": "7", "site": "fra"}}}
	sync := newSync()
	state := extsync.NewState(sync)
	state.RecordFetch(sync, extsync.Schedule{}, time.Unix(1, 0), records, nil)

	plan := extsync.NewPlan(sync, state, extsync.Attributes{"edge": four}, map[string]bool{"edge": true}, time.Unix(1, 0))
	g := NewWithT(t)
	g.Expect(plan.NeedsApproval).To(BeTrue())
	g.Expect(plan.Removal.DescribeExcess()).To(match.Substrings("1 of 1 collector", `"env"`))
}

func TestARemovalContinuesAfterARestart(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.fetch(10)
	e.isFleetDown = true
	e.Expect(conditionState(e.fetch(9), "Ready")).To(Equal("False/Applying"))
	e.restart()
	o, _ := e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal("False/Applying"))
	e.Expect(o.Status.OwnedKeys).To(HaveLen(9))
}

func TestATokenApprovesOneRemoval(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.fetch(10)
	o := e.fetch(0)
	e.Expect(conditionState(o, "Ready")).To(Equal("False/Stalled"))
	token := e.approvalToken(o)
	o = e.fetch(0)
	e.Expect(e.approvalToken(o)).To(Equal(token), "the removal is still the same")
	fetches := e.fetches
	o = e.approve(o)
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(o.Status.OwnedKeys).To(BeEmpty())
	e.Expect(e.fetches).To(Equal(fetches), "the records are still in memory")

	e.Expect(e.fetch(10).Status.OwnedKeys).To(HaveLen(10))
	o = e.fetch(0)
	e.Expect(conditionState(o, "Ready")).To(Equal("False/Stalled"), "the token was for the first removal")
	e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
}

func TestUnregisteredCollectorsDoNotNeedApproval(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.fetch(10)
	e.registered = e.registered[:2]
	e.listCollectors()
	o := e.fetch(2)
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(o.Status.RecordsApplied).To(Equal(int32(2)))
}

func TestNothingIsRemovedBeforeTheCollectorsAreListed(t *testing.T) {
	e := newExternalSyncTest(t, 500, newSync())
	e.fetch(500)
	e.config.Collectors = nil
	e.restart()
	o := e.fetch(1)
	e.Expect(e.fetches).To(Equal(2))
	e.Expect(o.Status.OwnedKeys).To(HaveLen(500))
	e.Expect(conditionState(o, "Stalled")).To(BeEmpty())
	e.Expect(conditionState(o, "Synced")).To(Equal("Unknown/Synced"))
	_, result := e.reconcile()
	e.Expect(result.RequeueAfter).To(Equal(listRecheckDelay))
	e.listCollectors()
	o, _ = e.reconcile()
	e.Expect(e.fetches).To(Equal(2))
	e.Expect(o.Status.OwnedKeys).To(HaveLen(500))
	e.Expect(conditionState(o, "Stalled")).To(Equal("True/Stalled"))
}

func TestNothingIsRemovedIfTheCollectorsAreListedDuringTheFetch(t *testing.T) {
	e := newExternalSyncTest(t, 500, newSync())
	e.fetch(500)
	e.config.Collectors = nil
	e.restart()
	e.onFetch = e.listCollectors
	e.Expect(e.fetch(1).Status.OwnedKeys).To(HaveLen(500))
	o, _ := e.reconcile()
	e.Expect(o.Status.OwnedKeys).To(HaveLen(500))
	e.Expect(conditionState(o, "Stalled")).To(Equal("True/Stalled"))
}

func TestLargeRemovalsCausedBySpecEditsNeedApproval(t *testing.T) {
	for name, test := range map[string]struct {
		edit        func(*fleetmanagementv1alpha1.ExternalAttributeSyncSpec)
		sourceFails bool
		want        []string
	}{
		"selector":                        {edit: setMatchers("os=linux"), want: []string{"spec.selector"}},
		"selector while the source fails": {edit: setMatchers("os=linux"), sourceFails: true},
		"collectorIDField": {
			edit: func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Mapping.CollectorIDField = "hots" },
			want: []string{"spec.mapping.collectorIDField", `"hots"`, `["host" "owner" "site"]`, "collector ID: 10."},
		},
		"field in attributeFields": {
			edit: func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) {
				s.Mapping.AttributeFields = map[string]string{"team": "ownr"}
			},
			want: []string{"spec.mapping.attributeFields", `["ownr"]`, `["host" "owner" "site"]`},
		},
		"key in attributeFields": {
			edit: func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) {
				s.Mapping.AttributeFields = map[string]string{"taem": "owner"}
			},
			want: []string{"10 of 10 attributes"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := newExternalSyncTest(t, 10, newSync())
			e.fetch(10)
			if test.sourceFails {
				e.err = errors.New("unavailable")
				e.fetch(10)
			}
			e.enqueued = nil
			o := e.updateSpec(test.edit)
			e.Expect(conditionState(o, "Stalled")).To(Equal("True/Stalled"))
			e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
			e.Expect(e.enqueued).To(BeEmpty())
			e.Expect(e.config.Attributes.CanRemove(o.UID, "edge-0000")).To(BeFalse())
			if test.sourceFails {
				e.Expect(conditionState(o, "Ready")).To(Equal("False/SourceFailed"))
				return
			}
			e.Expect(conditionState(o, "Ready")).To(Equal("False/Stalled"))
			e.Expect(syncedMessage(o)).To(match.Substrings(test.want...))

			e.restart()
			o, _ = e.reconcile()
			e.Expect(conditionState(o, "Ready")).To(Equal("False/Stalled"))
			e.Expect(e.enqueued).To(BeEmpty())
			o = e.approve(o)
			e.Expect(conditionState(o, "Stalled")).To(BeEmpty())
			e.Expect(e.enqueued).To(HaveLen(10))
		})
	}
}

func TestNoApprovalIsNeededAfterTheSelectorIsCorrected(t *testing.T) {
	for name, restarts := range map[string]bool{"without a restart": false, "with a restart": true} {
		t.Run(name, func(t *testing.T) {
			e := newExternalSyncTest(t, 10, newSync())
			e.fetch(10)
			e.updateSpec(setMatchers("os=linux"))
			rechecked := 0
			if restarts {
				e.restart()
				e.reconcile()
				rechecked = 10
			}
			e.enqueued = nil
			o := e.updateSpec(setMatchers("env!=prod"))
			e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
			e.Expect(conditionState(o, "Stalled")).To(BeEmpty())
			e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
			e.Expect(e.enqueued).To(HaveLen(rechecked))
		})
	}
}

func TestLargeRemovalsCausedByCollectorChangesNeedApproval(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.fetch(10)
	setEnv := func(n int, env string) *fleetmanagementv1alpha1.ExternalAttributeSync {
		e.enqueued = nil
		for i := range n {
			e.registered[i].LocalAttributes = map[string]string{"env": env}
		}
		e.listCollectors()
		e.advanceClock(time.Minute)
		o, _ := e.reconcile()
		return o
	}
	o := setEnv(2, "prod")
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(o.Status.OwnedKeys).To(HaveLen(8))
	e.Expect(e.enqueued).To(Equal([]string{"edge-0000", "edge-0001"}))
	e.Expect(e.config.Attributes.CanRemove(o.UID, "edge-0000")).To(BeTrue())
	o = setEnv(10, "prod")
	e.Expect(conditionState(o, "Ready")).To(Equal("False/Stalled"))
	e.Expect(o.Status.OwnedKeys).To(HaveLen(8))
	e.Expect(e.enqueued).To(BeEmpty())
	o = setEnv(10, "test")
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
	e.Expect(e.fetches).To(Equal(1))
}

func TestPausedSyncsRemoveNothing(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.fetch(10)
	o := e.updateSpec(func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { pause(s); setMatchers("os=linux")(s) })
	e.Expect(conditionState(o, "Ready")).To(Equal("True/Paused"))
	e.restart()
	o, _ = e.reconcile()
	e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
	e.Expect(e.config.Attributes.CanRemove(o.UID, "edge-0000")).To(BeFalse())
	e.Expect(conditionState(e.updateSpec(unpause), "Ready")).To(Equal("False/Stalled"))
}

func TestApprovalIsStillNeededAfterOtherChanges(t *testing.T) {
	schedule := func(text string) func(*fleetmanagementv1alpha1.ExternalAttributeSyncSpec) {
		return func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Schedule = text }
	}
	for name, change := range map[string]func(*externalSyncTest) *fleetmanagementv1alpha1.ExternalAttributeSync{
		"a pause and a restart": func(e *externalSyncTest) *fleetmanagementv1alpha1.ExternalAttributeSync {
			e.updateSpec(pause)
			e.restart()
			e.reconcile()
			return e.updateSpec(unpause)
		},
		"an invalid schedule and a restart": func(e *externalSyncTest) *fleetmanagementv1alpha1.ExternalAttributeSync {
			e.updateSpec(schedule("often"))
			e.restart()
			return e.updateSpec(schedule("10m"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := newExternalSyncTest(t, 10, newSync())
			e.fetch(10)
			o := e.fetch(1)
			message := syncedMessage(o)
			o = change(e)
			e.Expect(conditionState(o, "Ready")).To(Equal("False/Stalled"))
			e.Expect(syncedMessage(o)).To(Equal(message))
			e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
			o = e.approve(o)
			e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
			e.Expect(o.Status.OwnedKeys).To(HaveLen(1))
		})
	}
}

func TestTheMessageNamesTheFieldThatMatchesNothing(t *testing.T) {
	record := source.Record{"a": 1, "b": 1, "c": 1, "host\n": 1, "d": 1, "secret": "s3cret", "host": "edge-0000", "owner": "x"}
	for name, change := range map[string]func(*fleetmanagementv1alpha1.ExternalAttributeSyncSpec){
		"a collectorIDField that does not exist": func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Mapping.CollectorIDField = "fdqn" },
		"a collectorIDField without IDs":         func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Mapping.CollectorIDField = "secret" },
		"attributeFields": func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) {
			s.Mapping.AttributeFields = map[string]string{"team": "ownr", "t": "ownr"}
		},
		"requiredKeys": func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Mapping.RequiredKeys = []string{"site"} },
		"selector":     setMatchers("os=linux"),
	} {
		t.Run(name, func(t *testing.T) {
			e := newExternalSyncTest(t, 1, newSync(func(o *fleetmanagementv1alpha1.ExternalAttributeSync) { change(&o.Spec) }))
			e.records = []source.Record{record}
			o, _ := e.reconcile()
			e.Expect(conditionState(o, "Ready")).To(Equal("False/NoMatch"))
			e.Expect(syncedMessage(o)).To(golden.Message(t))
			e.Expect(syncedMessage(o)).NotTo(ContainSubstring("s3cret"))
			statusWrites := e.statusWrites
			e.restart()
			e.reconcile()
			e.Expect(e.statusWrites).To(Equal(statusWrites), "the result is the same after a restart")
		})
	}
}

func TestAnEmptySourceIsNotAnError(t *testing.T) {
	e := newExternalSyncTest(t, 1, newSync())
	o, _ := e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(syncedMessage(o)).To(golden.Message(t))
}
