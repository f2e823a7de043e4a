// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

var (
	resource       = schema.GroupResource{Group: "example.com", Resource: "things"}
	errConflict    = apierrors.NewConflict(resource, "one", errors.New("changed"))
	errNotFound    = apierrors.NewNotFound(resource, "one")
	errUnavailable = apierrors.NewServiceUnavailable("the API server is unavailable")
	errPlain       = errors.New("failure")
)

func TestSuccessUpdatesTheStatusAndRecordsAnEvent(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, newObject())
	succeeds := syncer(func(o *testObject) (SyncResult, error) {
		o.Status.Seen = "what Sync saw"
		return SyncResult{Reason: "Active", Message: "It works.", PollAfter: time.Hour, AfterStatusUpdate: func() { f.actions = append(f.actions, "AfterStatusUpdate") }}, nil
	})
	result, err := f.reconcile(succeeds)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result).To(Equal(ctrl.Result{RequeueAfter: time.Hour}))
	g.Expect(f.actions).To(Equal([]string{"status", "event Normal Active", "AfterStatusUpdate"}), "the status is stored before the event")
	g.Expect(f.messages).To(Equal([]string{"It works."}))
	g.Expect(f.read().Status).To(BeComparableTo(testStatus{
		ObservedGeneration: 3, Seen: "what Sync saw", Conditions: readyConditions(metav1.ConditionTrue, "Active", "It works.", start),
	}))
}

func TestAfterStatusUpdateIsCalledIfSyncFails(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, newObject())
	failure := errors.New("connection reset")
	_, err := f.reconcile(syncer(func(*testObject) (SyncResult, error) {
		return SyncResult{AfterStatusUpdate: func() { f.actions = append(f.actions, "AfterStatusUpdate") }}, failure
	}))
	g.Expect(err).To(MatchError(failure))
	g.Expect(f.actions).To(HaveExactElements("status", HavePrefix("event Warning"), "AfterStatusUpdate"))
}

func TestUnchangedStatusIsNotWritten(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, newObject())
	succeeds := syncer(syncWithResult(SyncResult{Reason: "Active", Message: "It works.", PollAfter: time.Hour}))
	_, err := f.reconcile(succeeds)
	g.Expect(err).NotTo(HaveOccurred())
	for range 5 {
		f.now = f.now.Add(time.Hour)
		result, err := f.reconcile(succeeds)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(result).To(Equal(ctrl.Result{RequeueAfter: time.Hour}))
		g.Expect(f.actions).To(BeEmpty())
	}
}

func TestEventsAreRecordedOnlyForTransitions(t *testing.T) {
	later := start.Add(time.Minute)
	active := SyncResult{Reason: "Active", Message: "It works."}
	for name, test := range map[string]struct {
		next    SyncResult
		actions []string
		stored  []metav1.Condition
	}{
		"message": {
			SyncResult{Reason: "Active", Message: "It works well."}, []string{"status"}, readyConditions(metav1.ConditionTrue, "Active", "It works well.", start),
		},
		"reason": {
			SyncResult{Reason: "Better", Message: "It works."}, []string{"status", "event Normal Better"}, readyConditions(metav1.ConditionTrue, "Better", "It works.", start),
		},
		"status": {
			SyncResult{Reason: "Bad", Message: "It does not.", Status: metav1.ConditionFalse},
			[]string{"status", "event Warning Bad"},
			readyConditions(metav1.ConditionFalse, "Bad", "It does not.", later),
		},
		"status to Unknown": {
			SyncResult{Reason: "Unclear", Status: metav1.ConditionUnknown},
			[]string{"status", "event Warning Unclear"},
			readyConditions(metav1.ConditionUnknown, "Unclear", "", later),
		},
		"status without an event": {
			SyncResult{Reason: "Bad", Status: metav1.ConditionFalse, Silent: true}, []string{"status"}, readyConditions(metav1.ConditionFalse, "Bad", "", later),
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newObject())
			_, err := f.reconcile(syncer(syncWithResult(active)))
			g.Expect(err).NotTo(HaveOccurred())
			f.now = later
			result, err := f.reconcile(syncer(syncWithResult(test.next)))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result).To(Equal(ctrl.Result{}))
			g.Expect(f.actions).To(Equal(test.actions))
			g.Expect(f.read().Status).To(BeComparableTo(testStatus{ObservedGeneration: 3, Conditions: test.stored}))
		})
	}
}

func TestFaultKindDeterminesTheRetry(t *testing.T) {
	newFault := func(kind fault.Kind) error {
		return fmt.Errorf("reading: %w", &fault.Fault{Kind: kind, Reason: "Rejected", After: 7 * time.Second, Err: errPlain})
	}
	for name, test := range map[string]struct {
		err      error
		result   ctrl.Result
		retried  bool
		observed int64
		reason   string
	}{
		"other error": {err: errPlain, retried: true, reason: "Failed"},
		"Retry":       {err: newFault(fault.Retry), retried: true, reason: "Rejected"},
		"NotFound":    {err: newFault(fault.NotFound), retried: true, reason: "Rejected"},
		"Wait":        {err: newFault(fault.Wait), result: ctrl.Result{RequeueAfter: 7 * time.Second}, reason: "Rejected"},
		"Terminal":    {err: newFault(fault.Terminal), result: ctrl.Result{RequeueAfter: 30 * time.Minute}, observed: 3, reason: "Rejected"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newObject())
			result, err := f.reconcile(syncer(syncWithError(test.err)))
			if test.retried {
				g.Expect(err).To(MatchError(errPlain))
			} else {
				g.Expect(err).NotTo(HaveOccurred(), "controller-runtime ignores RequeueAfter if there is an error")
			}
			g.Expect(result).To(Equal(test.result))
			g.Expect(f.actions).To(Equal([]string{"status", "event Warning " + test.reason}))
			g.Expect(f.messages).To(Equal([]string{test.err.Error()}))
			g.Expect(f.read().Status).To(BeComparableTo(testStatus{
				ObservedGeneration: test.observed, Conditions: readyConditions(metav1.ConditionFalse, test.reason, test.err.Error(), start),
			}))

			f.now = start.Add(time.Hour)
			_, _ = f.reconcile(syncer(syncWithError(test.err)))
			g.Expect(f.actions).To(BeEmpty(), "the result did not change")
		})
	}
}

func TestNoEventIsRecordedIfTheStatusUpdateFails(t *testing.T) {
	for name, test := range map[string]struct {
		statusErr error
		result    ctrl.Result
		err       error
	}{
		"conflict":       {errConflict, ctrl.Result{RequeueAfter: 100 * time.Millisecond}, nil},
		"deleted object": {errNotFound, ctrl.Result{}, nil},
		"other error":    {errUnavailable, ctrl.Result{}, errUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newObject())
			f.statusErr = test.statusErr
			result, err := f.reconcile(syncer(syncWithResult(SyncResult{Reason: "Active", AfterStatusUpdate: func() { t.Error("AfterStatusUpdate was called before the status was stored") }})))
			if test.err == nil {
				g.Expect(err).NotTo(HaveOccurred())
			} else {
				g.Expect(err).To(MatchError(test.err))
			}
			g.Expect(result).To(Equal(test.result))
			g.Expect(f.actions).To(Equal([]string{"status"}))
			g.Expect(f.read().Status).To(BeComparableTo(testStatus{}))

			f.statusErr = nil
			_, err = f.reconcile(syncer(syncWithResult(SyncResult{Reason: "Active"})))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(f.actions).To(Equal([]string{"status", "event Normal Active"}), "the event is recorded after the status is stored")
		})
	}
}

func TestStatusIsNotUpdatedAfterSyncDeletesTheObject(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, newObject())
	result, err := f.reconcile(syncer(syncWithResult(SyncResult{Reason: "Ended", Gone: true})))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result).To(Equal(ctrl.Result{}))
	g.Expect(f.actions).To(BeEmpty())

	_, err = f.reconcile(syncer(func(*testObject) (SyncResult, error) { return SyncResult{Gone: true}, errPlain }))
	g.Expect(err).To(MatchError(errPlain))
	g.Expect(f.actions).To(Equal([]string{"status", "event Warning Failed"}), "the object could not be deleted")
}

func TestLongMessagesAreTruncated(t *testing.T) {
	for name, test := range map[string]struct {
		text               string
		note, messageBytes int
	}{
		"1,024 bytes":           {strings.Repeat("x", 1024), 1024, 1024},
		"1,025 bytes":           {strings.Repeat("x", 1025), 1024, 1025},
		"three-byte characters": {strings.Repeat("界", 400), 1023, 1200},
		"four-byte characters":  {"x" + strings.Repeat("😀", 300), 1021, 1201},
		"40,000 bytes":          {strings.Repeat("x", 40_000), 1024, 32768},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newObject())
			_, err := f.reconcile(syncer(syncWithResult(SyncResult{Reason: "Active", Message: test.text})))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(f.messages).To(HaveLen(1))
			note, message := f.messages[0], f.read().Status.Conditions[0].Message
			g.Expect([]int{len(note), len(message)}).To(Equal([]int{test.note, test.messageBytes}))
			g.Expect(utf8.ValidString(note) && utf8.ValidString(message)).To(BeTrue())
			g.Expect(test.text).To(HavePrefix(note))
		})
	}
}

func TestEventMessagesAreNotFormatStrings(t *testing.T) {
	f := newFixture(t, newObject())
	_, err := f.reconcile(syncer(syncWithResult(SyncResult{Reason: "Active", Message: "100 %d of %s"})))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(f.messages).To(Equal([]string{"100 %d of %s"}))
}

// generatedObject is a custom resource whose spec is written by Candor.
type generatedObject struct{ *testObject }

func (generatedObject) ObservedGeneration() *int64 { return nil }

func TestGeneratedObjectsHaveNoObservedGeneration(t *testing.T) {
	g := NewWithT(t)
	o := generatedObject{newObject()}
	g.Expect(SetCondition(o, start, metav1.Condition{Type: "Ready", Status: metav1.ConditionTrue, Reason: "Active"})).To(BeTrue())
	g.Expect(o.Status).To(BeComparableTo(testStatus{Conditions: []metav1.Condition{{
		Type: "Ready", Status: metav1.ConditionTrue, Reason: "Active", LastTransitionTime: metav1.NewTime(start),
	}}}))
	before := o.DeepCopyObject()
	o.Generation = 4
	g.Expect(SetCondition(o, start.Add(time.Hour), metav1.Condition{Type: "Ready", Status: metav1.ConditionTrue, Reason: "Active"})).To(BeFalse())
	g.Expect(o.Status).To(BeComparableTo(before.(*testObject).Status), "a new generation does not change the condition")

	RemoveCondition(o, "Ready")
	g.Expect(o.Status.Conditions).To(BeEmpty())
	RemoveCondition(o, "Ready")
}
