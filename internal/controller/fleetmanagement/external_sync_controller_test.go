// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fakeclient"
	"github.com/candor-dev/candor/test/support/golden"
)

type fakeSource struct {
	records []source.Record
	version string
	err     error
	// onFetch, if set, is called before each fetch.
	onFetch func()
	// fetches counts the calls to Fetch. known is the version passed to the last fetch.
	fetches int
	known   string
}

func (f *fakeSource) Open(fleetmanagementv1alpha1.ExternalSource, map[string][]byte) (source.Source, string, error) {
	return f, "https://cmdb.example:443", nil
}

func (f *fakeSource) Fetch(_ context.Context, known string, visit func(source.Record)) (source.Result, error) {
	if f.onFetch != nil {
		f.onFetch()
	}
	f.fetches++
	f.known = known
	if f.err != nil {
		return source.Result{}, f.err
	}
	if known != "" && known == f.version {
		return source.Result{Version: known, Unchanged: true}, nil
	}
	for _, record := range f.records {
		visit(record)
	}
	return source.Result{Version: f.version}, nil
}

func (*fakeSource) Close() error { return nil }

// externalSyncTest reconciles the ExternalAttributeSync returned by newSync, using a fake API server and a fake source.
type externalSyncTest struct {
	*testing.T
	WithT
	fakeSource
	client     client.Client
	clock      *clocktesting.FakePassiveClock
	config     ExternalSyncConfig
	reconciler *lifecycle.Reconciler[*fleetmanagementv1alpha1.ExternalAttributeSync]
	// registered holds the collectors in Fleet Management.
	registered []fleetclient.Collector
	// statusWrites is the number of status updates. onStatusWrite, if set, can reject a status update.
	statusWrites  int
	onStatusWrite func() error
	// enqueued holds the IDs of the collectors whose attributes changed.
	enqueued []string
	// arrived holds the attributes that the Collectors report. While isFleetDown is true, no further ones arrive.
	arrived     extsync.Attributes
	isFleetDown bool
}

// newSync returns an ExternalAttributeSync that sets the team attribute.
func newSync(changes ...func(*fleetmanagementv1alpha1.ExternalAttributeSync)) *fleetmanagementv1alpha1.ExternalAttributeSync {
	o := &fleetmanagementv1alpha1.ExternalAttributeSync{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "cmdb", UID: "1", Generation: 1},
		Spec: fleetmanagementv1alpha1.ExternalAttributeSyncSpec{
			Source: fleetmanagementv1alpha1.ExternalSource{
				Kind: fleetmanagementv1alpha1.SourceHTTP, HTTP: &fleetmanagementv1alpha1.HTTPSource{URL: "https://cmdb.example"},
			},
			Schedule: "10m", Selector: fleetmanagementv1alpha1.PolicySelector{Matchers: []string{"env!=prod"}},
			Mapping: fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "host", AttributeFields: map[string]string{"team": "owner"}},
		},
	}
	for _, change := range changes {
		change(o)
	}
	return o
}

// newExternalSyncTest returns a fixture with n registered collectors, each with a Collector resource. The IDs are edge-0000, edge-0001
// and so on.
func newExternalSyncTest(t *testing.T, n int, objects ...client.Object) *externalSyncTest {
	t.Helper()
	e := &externalSyncTest{T: t, WithT: *NewWithT(t), clock: clocktesting.NewFakePassiveClock(time.Date(2026, time.November, 30, 12, 0, 0, 0, time.UTC))}
	scheme := runtime.NewScheme()
	e.Expect(fleetmanagementv1alpha1.AddToScheme(scheme)).To(Succeed())
	e.Expect(corev1.AddToScheme(scheme)).To(Succeed())
	e.client = fakeclient.NewBuilder(scheme).WithObjects(objects...).WithStatusSubresource(newSync()).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			err := c.List(ctx, list, options...)
			if all, ok := list.(*fleetmanagementv1alpha1.CollectorList); ok && e.arrived != nil {
				layer := planner.SyncLayer(newSync())
				for i := range all.Items {
					layer.Attributes = e.arrived[all.Items[i].Spec.ID]
					setArrived(&all.Items[i], layer)
				}
			}
			return err
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, name string, o client.Object, options ...client.SubResourceUpdateOption) error {
			e.statusWrites++
			if e.onStatusWrite != nil {
				if err := e.onStatusWrite(); err != nil {
					return err
				}
			}
			return c.SubResource(name).Update(ctx, o, options...)
		},
	}).Build()
	e.config = ExternalSyncConfig{
		Client: e.client, Secrets: e.client, Sources: &e.fakeSource, Selectors: &planner.Selectors{}, Clock: e.clock, Recorder: events.NewFakeRecorder(100),
		Limits:  attributes.DefaultLimits(),
		Metrics: NewMetrics(), EnqueueCollectors: func(_ context.Context, _ string, ids []string) { e.enqueued = append(e.enqueued, ids...) },
	}
	for i := range n {
		e.addCollector(fmt.Sprintf("edge-%04d", i))
	}
	e.restart()
	e.listCollectors()
	return e
}

func (e *externalSyncTest) addCollector(id string) {
	e.Helper()
	c := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: id}, Spec: fleetmanagementv1alpha1.CollectorSpec{ID: id}}
	e.Expect(e.client.Create(e.Context(), c)).To(Succeed())
	e.registered = append(e.registered, fleetclient.Collector{ID: id})
}

// restart replaces the syncer, but keeps the list of collectors.
func (e *externalSyncTest) restart() {
	if e.config.Collectors == nil {
		e.config.Collectors = &collectors.Cache{Clock: e.clock, List: func(_ context.Context, visit func(fleetclient.Collector)) error {
			for _, c := range e.registered {
				visit(c)
			}
			return nil
		}}
	}
	e.config.Attributes = &extsync.Store{}
	e.reconciler = &lifecycle.Reconciler[*fleetmanagementv1alpha1.ExternalAttributeSync]{
		Client: e.client, Recorder: e.config.Recorder, Syncer: NewExternalSyncSyncer(e.config), Now: e.clock.Now,
		Condition: fleetmanagementv1alpha1.ConditionSynced, Summary: fleetmanagementv1alpha1.ConditionReady,
	}
}

func (e *externalSyncTest) listCollectors() {
	e.Helper()
	e.Expect(e.config.Collectors.Refresh(e.Context(), 0)).To(Succeed())
}

func (e *externalSyncTest) advanceClock(d time.Duration) { e.clock.SetTime(e.clock.Now().Add(d)) }

func (e *externalSyncTest) get() *fleetmanagementv1alpha1.ExternalAttributeSync {
	e.Helper()
	o := &fleetmanagementv1alpha1.ExternalAttributeSync{}
	e.Expect(e.client.Get(e.Context(), client.ObjectKeyFromObject(newSync()), o)).To(Succeed())
	return o
}

// reconcile runs one reconciliation and returns the updated ExternalAttributeSync along with the result. If the sync then waits
// for the collectors, their attributes arrive, which causes a second reconciliation.
func (e *externalSyncTest) reconcile() (*fleetmanagementv1alpha1.ExternalAttributeSync, ctrl.Result) {
	e.Helper()
	result, err := e.reconciler.Reconcile(e.Context(), e.get())
	if err == nil && extsync.IsUnfinished(e.get()) && !e.isFleetDown {
		e.arrived = e.config.Attributes.Assigned(newSync().UID)
		result, err = e.reconciler.Reconcile(e.Context(), e.get())
	}
	e.Expect(err).NotTo(HaveOccurred())
	return e.get(), result
}

func (e *externalSyncTest) updateSpec(change func(*fleetmanagementv1alpha1.ExternalAttributeSyncSpec)) *fleetmanagementv1alpha1.ExternalAttributeSync {
	e.Helper()
	o := e.get()
	change(&o.Spec)
	o.Generation++
	e.Expect(e.client.Update(e.Context(), o)).To(Succeed())
	o, _ = e.reconcile()
	return o
}

func (e *externalSyncTest) annotate(key, value string) (*fleetmanagementv1alpha1.ExternalAttributeSync, ctrl.Result) {
	e.Helper()
	o := e.get()
	metav1.SetMetaDataAnnotation(&o.ObjectMeta, key, value)
	e.Expect(e.client.Update(e.Context(), o)).To(Succeed())
	return e.reconcile()
}

func withAnnotation(key, value string) func(*fleetmanagementv1alpha1.ExternalAttributeSync) {
	return func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
		metav1.SetMetaDataAnnotation(&o.ObjectMeta, key, value)
	}
}

func pause(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec)   { s.Paused = true }
func unpause(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Paused = false }

// mapSite maps the team attribute to the record's site field.
func mapSite(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) {
	s.Mapping.AttributeFields = map[string]string{"team": "site"}
}

// hostRecords returns records for the first n collectors.
func hostRecords(n int, owner string) []source.Record {
	var all []source.Record
	for i := range n {
		all = append(all, source.Record{"host": fmt.Sprintf("edge-%04d", i), "owner": owner, "site": "berlin"})
	}
	return all
}

const syncedTrue = "True/Synced"

// conditionState formats the given condition as STATUS/REASON. It returns an empty string if o does not have the condition.
func conditionState(o *fleetmanagementv1alpha1.ExternalAttributeSync, condition string) string {
	if c := meta.FindStatusCondition(o.Status.Conditions, condition); c != nil {
		return string(c.Status) + "/" + c.Reason
	}
	return ""
}

func syncedMessage(o *fleetmanagementv1alpha1.ExternalAttributeSync) string {
	return meta.FindStatusCondition(o.Status.Conditions, fleetmanagementv1alpha1.ConditionSynced).Message
}

func TestRecordsAreFetchedOnlyWhenTheyAreDue(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.records, e.version = hostRecords(10, "x"), "v1"
	e.reconcile()
	spec := func(change func(*fleetmanagementv1alpha1.ExternalAttributeSyncSpec)) func() {
		return func() { e.updateSpec(change) }
	}
	fetchNow := func(value string) func() {
		return func() { e.annotate(fleetmanagementv1alpha1.AnnotationFetchNow, value) }
	}
	retry := func() { e.annotate(fleetmanagementv1alpha1.AnnotationRetry, "1") }
	removeCollector := func() { e.registered = e.registered[1:]; e.listCollectors() }
	for _, step := range []struct {
		name                  string
		do                    func()
		fetches, statusWrites int
	}{
		{"nothing happens", func() {}, 0, 0},
		{"a restart", e.restart, 0, 0},
		{"a restart shortly before the next fetch", func() { e.advanceClock(8 * time.Minute); e.restart() }, 0, 0},
		{"the next fetch is due", func() { e.advanceClock(3 * time.Minute) }, 1, 1},
		{"nothing happens after the fetch", func() {}, 0, 0},
		{"a collector is removed", removeCollector, 0, 1},
		{"another one is removed within a minute", removeCollector, 0, 0},
		{"a minute later", func() { e.advanceClock(time.Minute) }, 0, 1},
		{"a schedule change", spec(func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Schedule = "1h" }), 0, 1},
		{"a selector change", spec(func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Selector.CollectorIDs = []string{"x"} }), 0, 1},
		{"a mapping change", spec(func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Mapping.RequiredKeys = []string{"host"} }), 1, 1},
		{"a requested fetch", fetchNow("1"), 1, 1},
		{"nothing happens after the requested fetch", func() {}, 0, 0},
		{"a restart after the requested fetch", e.restart, 0, 0},
		{"another requested fetch", fetchNow("2"), 1, 1},
		{"a retry", retry, 1, 1},
		{"nothing happens after the retry", func() {}, 0, 0},
		{"a restart after the retry", e.restart, 0, 0},
		{"the sync is paused", spec(pause), 0, 1},
		{"a day later", func() { e.advanceClock(24 * time.Hour) }, 0, 0},
		{"a requested fetch while it is paused", fetchNow("3"), 0, 0},
		{"a restart while it is paused", e.restart, 0, 0},
		{"the sync is no longer paused", spec(unpause), 1, 1},
	} {
		t.Run(step.name, func(t *testing.T) {
			g := NewWithT(t)
			e.advanceClock(time.Second)
			fetches, statusWrites := e.fetches, e.statusWrites
			step.do()
			o, result := e.reconcile()
			g.Expect(e.fetches-fetches).To(Equal(step.fetches), "fetches")
			g.Expect(e.statusWrites-statusWrites).To(Equal(step.statusWrites), "status updates")
			if o.Spec.Paused {
				g.Expect(conditionState(o, "Ready")).To(Equal("True/Paused"))
				g.Expect(o.Status.NextSyncTime).To(BeNil())
				g.Expect(o.Status.OwnedKeys).To(HaveLen(8))
			} else {
				g.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
				g.Expect(o.Status.NextSyncTime.Time).To(BeTemporally(">", e.clock.Now()))
				g.Expect(result.RequeueAfter).To(BeNumerically(">", 0))
			}
		})
	}
}

func TestShortSchedulesAreReported(t *testing.T) {
	e := newExternalSyncTest(t, 1, newSync(func(o *fleetmanagementv1alpha1.ExternalAttributeSync) { o.Spec.Schedule = "5s" }))
	e.records = hostRecords(1, "x")
	o, result := e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(syncedMessage(o)).To(golden.Message(t, "5s"))
	e.Expect(result.RequeueAfter).To(BeNumerically("~", 30*time.Second, 3*time.Second))
	statusWrites := e.statusWrites
	e.restart()
	e.reconcile()
	e.Expect(e.statusWrites).To(Equal(statusWrites))
	o = e.updateSpec(func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { s.Schedule = "10m" })
	e.Expect(syncedMessage(o)).To(golden.Message(t, "10m"))
}

func TestUnchangedRecordsAreNotFetchedAgain(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.records, e.version = hostRecords(10, "x"), "v1"
	e.reconcile()
	e.advanceClock(11 * time.Minute)
	o, _ := e.reconcile()
	e.Expect(e.known).To(Equal("v1"))
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(o.Status.LastSuccessTime.Time).To(BeTemporally("==", e.clock.Now()))
	e.Expect([]int32{o.Status.RecordsSeen, o.Status.RecordsApplied}).To(Equal([]int32{10, 10}))

	// After a mapping change, all records must be fetched again, so the syncer does not pass the last known version to the source until a
	// fetch succeeds.
	e.err = errors.New("unavailable")
	o = e.updateSpec(mapSite)
	e.Expect(e.known).To(BeEmpty())
	e.Expect(conditionState(o, "Ready")).To(Equal("False/SourceFailed"))
	e.err = nil
	e.advanceClock(time.Minute)
	o, _ = e.reconcile()
	e.Expect(e.known).To(BeEmpty())
	e.Expect(o.Status.OwnedKeys[0].Attributes).To(Equal(map[string]string{"team": "berlin"}))
}

func TestRecordsAreFetchedForNewCollectors(t *testing.T) {
	e := newExternalSyncTest(t, 1, newSync())
	e.records, e.version = hostRecords(2, "x"), "v1"
	e.reconcile()
	e.advanceClock(time.Second)
	e.addCollector("not-in-the-records")
	e.listCollectors()
	e.reconcile()
	e.Expect(e.fetches).To(Equal(1))
	e.addCollector("edge-0001")
	e.listCollectors()
	_, result := e.reconcile()
	e.Expect(e.fetches).To(Equal(1))
	e.Expect(result.RequeueAfter).To(Equal(29*time.Second), "at most one fetch every 30 seconds")
	e.advanceClock(29 * time.Second)
	o, _ := e.reconcile()
	e.Expect(e.fetches).To(Equal(2))
	e.Expect(e.known).To(BeEmpty(), "unchanged records would not be returned")
	e.Expect(o.Status.RecordsApplied).To(Equal(int32(2)))
	e.advanceClock(time.Minute)
	e.reconcile()
	e.Expect(e.fetches).To(Equal(2))
}

func TestFailedFetchesAreRetriedWithBackoff(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.records = hostRecords(10, "x")
	e.reconcile()
	e.advanceClock(11 * time.Minute)
	e.err = errors.New("unavailable")
	end := e.clock.Now().Add(5 * time.Minute)
	var failed *fleetmanagementv1alpha1.ExternalAttributeSync
	for e.clock.Now().Before(end) {
		o, result := e.reconcile()
		e.Expect(conditionState(o, "Ready")).To(Equal("False/SourceFailed"))
		e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
		failed = o
		fetches, statusWrites := e.fetches, e.statusWrites
		e.restart()
		again, sameResult := e.reconcile()
		e.Expect([]int{e.fetches, e.statusWrites}).To(Equal([]int{fetches, statusWrites}), "a restart changes nothing")
		e.Expect(again.Status).To(Equal(o.Status))
		e.Expect(sameResult).To(Equal(result))
		e.advanceClock(result.RequeueAfter)
	}
	e.Expect(e.fetches).To(Equal(1 + 4))
	e.Expect(failed.Status.Failures).To(Equal(int32(4)))
	e.Expect(syncedMessage(failed)).To(Equal("unavailable"))
	e.err = nil
	o, _ := e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(o.Status.Failures).To(BeZero())
}

func TestErrorsDetermineTheReasonAndTheDelay(t *testing.T) {
	requestedDelay := func(d time.Duration) error {
		return &fault.Fault{Kind: fault.Wait, Reason: "SourceFailed", After: d, Err: errors.New("busy")}
	}
	secretRef := func(name, namespace string) func(*fleetmanagementv1alpha1.ExternalAttributeSync) {
		return func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
			o.Spec.Source.SecretRef = &fleetmanagementv1alpha1.SecretReference{Name: name, Namespace: namespace}
		}
	}
	for name, test := range map[string]struct {
		err    error
		change func(*fleetmanagementv1alpha1.ExternalAttributeSync)
		state  string
		delay  time.Duration
	}{
		"an error":                            {err: errors.New("x"), state: "False/SourceFailed", delay: 30 * time.Second},
		"a terminal error from the source":    {err: &fault.Fault{Kind: fault.Terminal, Reason: "SourceFailed", Err: errors.New("x")}, state: "False/SourceFailed", delay: 30 * time.Second},
		"a requested delay":                   {err: requestedDelay(5 * time.Minute), state: "False/SourceFailed", delay: 5 * time.Minute},
		"a requested delay that is too short": {err: requestedDelay(time.Second), state: "False/SourceFailed", delay: 30 * time.Second},
		"a requested delay that is too long":  {err: requestedDelay(1000 * time.Hour), state: "False/SourceFailed", delay: time.Hour},
		"an invalid schedule": {
			change: func(o *fleetmanagementv1alpha1.ExternalAttributeSync) { o.Spec.Schedule = "often" }, state: "False/InvalidSchedule", delay: 30 * time.Minute,
		},
		"an invalid selector": {
			change: func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
				o.Spec.Selector.Matchers = []string{`env=~"("`}
			},
			state: "False/ValidationError", delay: 30 * time.Minute,
		},
		"a Secret in another namespace": {change: secretRef("x", "other"), state: "False/SecretUnreadable", delay: 30 * time.Minute},
		"a missing Secret":              {change: secretRef("x", ""), state: "False/SecretUnreadable", delay: 30 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			o := newSync()
			if test.change != nil {
				test.change(o)
			}
			e := newExternalSyncTest(t, 1, o)
			e.err = test.err
			o, result := e.reconcile()
			e.Expect(conditionState(o, "Ready")).To(Equal(test.state))
			e.Expect(result.RequeueAfter).To(Equal(test.delay))
			statusWrites := e.statusWrites
			again, _ := e.reconcile()
			e.Expect(again.Status).To(Equal(o.Status))
			e.Expect(e.statusWrites).To(Equal(statusWrites))
		})
	}
}

func TestFailureReasonSurvivesARestart(t *testing.T) {
	e := newExternalSyncTest(t, 1, newSync())
	e.err = errors.New("unavailable")
	o, _ := e.reconcile()
	meta.SetStatusCondition(o.StatusConditions(), metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionSynced, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonTenantForbidden,
		Message: "No TenantPolicy allows the selector.", ObservedGeneration: o.Generation,
	})
	e.Expect(e.client.Status().Update(e.Context(), o)).To(Succeed())
	e.restart()
	o, _ = e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal("False/SourceFailed"), "the TenantPolicy no longer applies")
}

func TestCollectorsKeepAttributesIfTheSecretIsDeleted(t *testing.T) {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "cmdb"}}
	e := newExternalSyncTest(t, 10, secret, newSync(func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
		o.Spec.Source.SecretRef = &fleetmanagementv1alpha1.SecretReference{Name: "cmdb"}
	}))
	e.records = hostRecords(10, "x")
	e.reconcile()
	e.Expect(e.client.Delete(e.Context(), secret)).To(Succeed())
	e.enqueued = nil
	e.advanceClock(11 * time.Minute)
	for range 3 {
		o, _ := e.reconcile()
		e.Expect(conditionState(o, "Ready")).To(Equal("False/SecretUnreadable"))
		e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
		e.Expect(e.enqueued).To(BeEmpty())
		e.restart()
	}
}

func TestCollectorsKeepAttributesIfTheMemoryLimitIsReached(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.records = hostRecords(10, "x")
	e.reconcile()
	e.config.Attributes.MaxBytes = 1
	e.advanceClock(11 * time.Minute)
	o, _ := e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal("False/SourceFailed"))
	e.Expect(syncedMessage(o)).To(ContainSubstring("GOMEMLIMIT"))
	e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
}

func TestClockSkewDoesNotDelayFetches(t *testing.T) {
	for name, err := range map[string]error{"after a success": nil, "after a failure": errors.New("unavailable")} {
		for _, restarts := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, restart: %t", name, restarts), func(t *testing.T) {
				e := newExternalSyncTest(t, 10, newSync())
				e.records = hostRecords(10, "x")
				e.reconcile()
				e.err = err
				e.advanceClock(365 * 24 * time.Hour)
				e.reconcile()
				e.Expect(e.fetches).To(Equal(2))
				e.err = nil
				e.advanceClock(-365 * 24 * time.Hour)
				if restarts {
					e.restart()
				}
				o, result := e.reconcile()
				e.Expect(e.fetches).To(Equal(2), "the next fetch is not due")
				e.Expect(result.RequeueAfter).To(BeNumerically("<=", 11*time.Minute))
				e.Expect(o.Status.OwnedKeys).To(HaveLen(10))
				e.advanceClock(11 * time.Minute)
				o, _ = e.reconcile()
				e.Expect(e.fetches).To(Equal(3))
				e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
			})
		}
	}
}

func TestFetchesFromOneServerAreRateLimited(t *testing.T) {
	e := newExternalSyncTest(t, 1, newSync())
	e.config.TargetRate, e.config.TargetBurst = 0.1, 1
	e.restart()
	e.records = hostRecords(1, "x")
	e.reconcile()
	e.Expect(e.fetches).To(Equal(1))

	statusWrites := e.statusWrites
	o, result := e.annotate(fleetmanagementv1alpha1.AnnotationFetchNow, "1")
	e.Expect([]int{e.fetches, e.statusWrites}).To(Equal([]int{1, statusWrites}))
	e.Expect(result.RequeueAfter).To(Equal(10 * time.Second))
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.advanceClock(10 * time.Second)
	e.reconcile()
	e.Expect(e.fetches).To(Equal(2))

	o = e.updateSpec(mapSite)
	e.Expect(e.fetches).To(Equal(2))
	e.Expect(conditionState(o, "Synced")).To(Equal("Unknown/RateLimited"), "collectors do not have the attributes in the spec yet")
	e.Expect(conditionState(o, "Ready")).To(Equal("Unknown/RateLimited"))
	e.restart()
	e.advanceClock(10 * time.Second)
	o, _ = e.reconcile()
	e.Expect(o.Status.OwnedKeys[0].Attributes).To(Equal(map[string]string{"team": "berlin"}))
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
}

func TestChangedMappingAppliesAfterAPauseAndARestart(t *testing.T) {
	e := newExternalSyncTest(t, 1, newSync())
	e.records = hostRecords(1, "x")
	e.reconcile()
	e.updateSpec(func(s *fleetmanagementv1alpha1.ExternalAttributeSyncSpec) { pause(s); mapSite(s) })
	e.restart()
	e.reconcile()
	o := e.updateSpec(unpause)
	e.Expect(o.Status.OwnedKeys[0].Attributes).To(Equal(map[string]string{"team": "berlin"}))
}

func TestDryRunsChangeNothing(t *testing.T) {
	for mode, test := range map[string]struct{ value, state string }{
		"true":     {"x", "True/DryRun"},
		"redacted": {"(redacted)", "True/DryRun"},
		"True":     {"(redacted)", "False/ValidationError"},
	} {
		t.Run(mode, func(t *testing.T) {
			e := newExternalSyncTest(t, 10, newSync(withAnnotation(fleetmanagementv1alpha1.AnnotationDryRun, mode)))
			e.records = hostRecords(8, "x")
			e.registered[3].RemoteAttributes = map[string]string{"team": "y"}
			e.listCollectors()
			o, _ := e.reconcile()
			e.Expect(conditionState(o, "Ready")).To(Equal(test.state))
			e.Expect(syncedMessage(o)).To(golden.Message(t))
			e.Expect(o.Status.Sample).To(HaveLen(5))
			e.Expect(o.Status.Sample[0]).To(Equal(fleetmanagementv1alpha1.OwnedKeys{CollectorID: "edge-0000", Attributes: map[string]string{"team": test.value}}))
			e.Expect(o.Status.OwnedKeys).To(BeEmpty())
			e.Expect(e.enqueued).To(BeEmpty())
			e.restart()
			if test.state == "True/DryRun" {
				statusWrites := e.statusWrites
				e.reconcile()
				e.Expect([]int{e.statusWrites, e.fetches}).To(Equal([]int{statusWrites, 1}))
			}
			o, _ = e.annotate(fleetmanagementv1alpha1.AnnotationDryRun, "false")
			e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
			e.Expect(o.Status.Sample).To(BeEmpty())
			e.Expect(o.Status.OwnedKeys).To(HaveLen(8))
			e.Expect(e.enqueued).To(HaveLen(8))
		})
	}
}

func TestADryRunThatBeginsAfterARestartFetchesTheRecords(t *testing.T) {
	e := newExternalSyncTest(t, 1, newSync())
	e.records = hostRecords(1, "x")
	e.reconcile()
	e.restart()
	o, _ := e.annotate(fleetmanagementv1alpha1.AnnotationDryRun, "true")
	e.Expect(syncedMessage(o)).To(ContainSubstring("would set 1 attribute"))
}

func TestACollectorThatRegistersAgainIsEnqueued(t *testing.T) {
	e := newExternalSyncTest(t, 2, newSync())
	e.records = hostRecords(2, "x")
	e.reconcile()

	// Its Collector still lists the sync's attributes, although Fleet Management has deleted them.
	all := e.registered
	for _, e.registered = range [][]fleetclient.Collector{all[:1], all} {
		e.enqueued = nil
		e.advanceClock(time.Minute)
		e.listCollectors()
		e.reconcile()
	}
	e.Expect(e.enqueued).To(ConsistOf("edge-0001"))
}

func TestAttributesAreSetOnlyAfterTheStatusUpdate(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.isFleetDown = true
	e.onStatusWrite = func() error { // every other update succeeds
		if e.statusWrites%2 == 1 {
			return apierrors.NewConflict(schema.GroupResource{Resource: "externalattributesyncs"}, "cmdb", errors.New("it was changed"))
		}
		return nil
	}
	for round, owner := range []string{"x", "y", "z"} {
		e.records, e.enqueued = hostRecords(10, owner), nil
		_, result := e.reconcile()
		e.Expect(result.RequeueAfter).To(BeNumerically("<", time.Second))
		e.Expect(e.enqueued).To(BeEmpty())
		o, _ := e.reconcile()
		e.Expect(e.fetches).To(Equal(round+1), "a conflict does not cause another fetch")
		e.Expect(e.enqueued).To(HaveLen(10))
		e.Expect(o.Status.OwnedKeys[0].Attributes).To(Equal(map[string]string{"team": owner}))
		e.advanceClock(11 * time.Minute)
	}
}

func TestNothingIsWrittenAfterTheLeaseIsLost(t *testing.T) {
	e := newExternalSyncTest(t, 10, newSync())
	e.records = hostRecords(10, "x")
	ctx, cancel := context.WithCancel(t.Context())
	e.onFetch = cancel
	_, err := e.reconciler.Reconcile(ctx, e.get())
	e.Expect(err).NotTo(HaveOccurred())
	e.Expect(e.fetches).To(Equal(1))
	e.Expect(e.statusWrites).To(BeZero())
	e.Expect(e.enqueued).To(BeEmpty())
	e.restart()
	o, _ := e.reconcile()
	e.Expect(o.Status.OwnedKeys).To(HaveLen(10), "the next leader fetches the records")
}

func TestASyncIsReadyBeforeCollectorsAreRegistered(t *testing.T) {
	e := newExternalSyncTest(t, 0, newSync())
	e.records = hostRecords(2, "x")
	o, _ := e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal("True/NoMatch"))
	e.Expect(syncedMessage(o)).To(golden.Message(t))
	e.addCollector("edge-0000")
	e.listCollectors()
	e.advanceClock(30 * time.Second)
	o, _ = e.reconcile()
	e.Expect(conditionState(o, "Ready")).To(Equal(syncedTrue))
	e.Expect(e.enqueued).To(Equal([]string{"edge-0000"}))
}

func TestASyncIsReadyOnlyAfterItsAttributesHaveArrived(t *testing.T) {
	for _, n := range []int{3, 1001} {
		e := newExternalSyncTest(t, n, newSync())
		e.records, e.isFleetDown = hostRecords(n, "x"), true
		e.arrived = extsync.Attributes{"edge-0000": {"team": "x"}, "edge-0001": {"team": "old"}}
		for range 2 {
			e.restart()
			o, _ := e.reconcile()
			e.Expect(conditionState(o, fleetmanagementv1alpha1.ConditionReady)).To(Equal("False/Applying"))
			e.Expect([]int32{o.Status.RecordsApplied, o.Status.AttributesApplied}).To(Equal([]int32{1, 1}))
		}
		e.Expect(e.fetches).To(Equal(2), "an unfinished sync fetches again after a restart")
		e.isFleetDown = false
		o, _ := e.reconcile()
		e.Expect(conditionState(o, fleetmanagementv1alpha1.ConditionReady)).To(Equal(syncedTrue))
		e.Expect(o.Status.RecordsApplied).To(BeEquivalentTo(n))
	}
}

func TestANewCollectorGetsItsAttributesAfterARestart(t *testing.T) {
	e := newExternalSyncTest(t, 1, newSync())
	e.records = []source.Record{{"host": "edge-0000", "owner": "x"}, {"host": "late", "owner": "y"}}
	e.reconcile()
	e.advanceClock(time.Minute)
	e.restart()
	e.reconcile()
	e.Expect(e.fetches).To(Equal(1), "a restart alone causes no fetch")

	e.addCollector("late")
	e.listCollectors()
	e.reconcile()
	e.Expect(e.config.Attributes.Assigned(newSync().UID)).To(HaveKeyWithValue("late", map[string]string{"team": "y"}))
	e.Expect(e.fetches).To(Equal(2))
}
