// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

func newDeleter(err error) deleter {
	return deleter{
		syncer: syncWithResult(SyncResult{Reason: "Active"}),
		remove: func(*testObject) error { return err },
	}
}

func isDeleted(f *fixture) bool {
	return apierrors.IsNotFound(f.client.Get(f.t.Context(), client.ObjectKey{Namespace: "team-a", Name: "one"}, &testObject{}))
}

// newCreatingDeleter returns a Deleter whose Sync method calls EnsureFinalizer and then the create function.
func newCreatingDeleter(f *fixture, create func() error) deleter {
	d := newDeleter(nil)
	d.syncer = func(o *testObject) (SyncResult, error) {
		o.Status.Seen = "before"
		if err := EnsureFinalizer(f.t.Context(), f.client, o, finalizer); err != nil {
			return SyncResult{}, err
		}
		return SyncResult{Reason: "Active"}, create()
	}
	return d
}

func TestEnsureFinalizerStoresTheFinalizerBeforeTheRemoteWrite(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, newObject())
	d := newCreatingDeleter(f, func() error {
		g.Expect(f.read().Finalizers).To(Equal([]string{finalizer}))
		return nil
	})
	_, err := f.reconcile(d)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(f.actions).To(Equal([]string{"patch", "status", "event Normal Active"}))
	g.Expect(f.read().Finalizers).To(Equal([]string{finalizer}))
	g.Expect(f.read().Status.Seen).To(Equal("before"), "changes to the status are kept")
}

func TestNothingIsCreatedWithoutAStoredFinalizer(t *testing.T) {
	for name, test := range map[string]struct {
		err    error
		result ctrl.Result
		failed bool
	}{
		"conflict":    {errConflict, ctrl.Result{RequeueAfter: 100 * time.Millisecond}, false},
		"other error": {errUnavailable, ctrl.Result{}, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newObject())
			f.patchErr = test.err
			result, err := f.reconcile(newCreatingDeleter(f, func() error { t.Error("created without a finalizer"); return nil }))
			g.Expect(err != nil).To(Equal(test.failed))
			g.Expect(result).To(Equal(test.result))
		})
	}
}

func TestObjectWithoutExternalResourcesHasNoFinalizer(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, newObject())
	_, err := f.reconcile(newDeleter(nil))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(f.actions).To(Equal([]string{"status", "event Normal Active"}))
	g.Expect(f.read().Finalizers).To(BeEmpty())
}

func TestObjectsWithOnlyForeignFinalizersAreIgnored(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, newDeletedObject("example.com/other"))
	_, err := f.reconcile(syncer(func(*testObject) (SyncResult, error) {
		t.Error("an object that is being deleted was synced")
		return SyncResult{}, nil
	}))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(f.actions).To(BeEmpty())
}

func TestFinalizerIsRemovedAfterCleanup(t *testing.T) {
	for name, err := range map[string]error{
		"remote resource is deleted":     nil,
		"remote resource does not exist": &fault.Fault{Kind: fault.NotFound, Reason: "NotFound", Err: errPlain},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newDeletedObject(finalizer))
			result, got := f.reconcile(newDeleter(err))
			g.Expect(got).NotTo(HaveOccurred())
			g.Expect(result).To(Equal(ctrl.Result{}))
			g.Expect(f.actions).To(Equal([]string{"patch"}))
			g.Expect(isDeleted(f)).To(BeTrue())
		})
	}
	t.Run("other finalizers are kept", func(t *testing.T) {
		g := NewWithT(t)
		f := newFixture(t, newDeletedObject("example.com/other", finalizer))
		_, err := f.reconcile(newDeleter(nil))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(f.read().Finalizers).To(Equal([]string{"example.com/other"}))

		_, err = f.reconcile(deleter{remove: func(*testObject) error { t.Error("Delete was called twice"); return nil }})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(f.actions).To(BeEmpty())
	})
}

func TestFailedCleanupKeepsTheFinalizer(t *testing.T) {
	for name, test := range map[string]struct {
		kind    fault.Kind
		result  ctrl.Result
		retried bool
	}{
		"Retry":    {fault.Retry, ctrl.Result{}, true},
		"Wait":     {fault.Wait, ctrl.Result{RequeueAfter: 7 * time.Second}, false},
		"Terminal": {fault.Terminal, ctrl.Result{RequeueAfter: 30 * time.Minute}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newDeletedObject(finalizer))
			attempts := 0
			d := deleter{remove: func(*testObject) error {
				attempts++
				return &fault.Fault{Kind: test.kind, Reason: "Rejected", After: 7 * time.Second, Err: errPlain}
			}}
			result, err := f.reconcile(d)
			g.Expect(err != nil).To(Equal(test.retried))
			g.Expect(result).To(Equal(test.result))
			g.Expect(f.actions).To(Equal([]string{"status", "event Warning Rejected"}))
			g.Expect(f.read().Finalizers).To(Equal([]string{finalizer}))
			g.Expect(f.read().Status.Conditions).To(BeComparableTo(readyConditions(metav1.ConditionFalse, "Rejected", "failure", start)))

			_, _ = f.reconcile(d)
			g.Expect(attempts).To(Equal(2), "the next reconciliation calls Delete again")
			g.Expect(f.actions).To(BeEmpty())
		})
	}
}

func TestFinalizerRemovalErrorsAreHandled(t *testing.T) {
	for name, test := range map[string]struct {
		err    error
		result ctrl.Result
		failed bool
	}{
		"conflict":       {errConflict, ctrl.Result{RequeueAfter: 100 * time.Millisecond}, false},
		"deleted object": {errNotFound, ctrl.Result{}, false},
		"other error":    {errUnavailable, ctrl.Result{}, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newDeletedObject(finalizer))
			f.patchErr = test.err
			result, err := f.reconcile(newDeleter(nil))
			g.Expect(err != nil).To(Equal(test.failed))
			g.Expect(result).To(Equal(test.result))
			g.Expect(f.actions).To(Equal([]string{"patch"}))
		})
	}
}

func TestStaleObjectIsReconciledAgain(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, newObject())
	stale := f.read()
	_, err := f.reconcile(syncer(syncWithResult(SyncResult{Reason: "Active"})))
	g.Expect(err).NotTo(HaveOccurred())
	f.actions = nil
	result, err := f.reconcileObject(stale, syncer(syncWithResult(SyncResult{Reason: "Other"})))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result).To(Equal(ctrl.Result{RequeueAfter: 100 * time.Millisecond}))
	g.Expect(f.actions).To(Equal([]string{"status"}))
	g.Expect(f.read().Status.Conditions).To(HaveLen(1))
	g.Expect(f.read().Status.Conditions[0].Reason).To(Equal("Active"))
}

func TestFinalizerChangesKeepMetadataThatTheCacheDrops(t *testing.T) {
	g := NewWithT(t)
	stored := newObject()
	stored.Annotations = map[string]string{"example.com/note": "kept"}
	f := newFixture(t, stored)
	cached := f.read()
	cached.Annotations = nil
	_, err := f.reconcileObject(cached, newCreatingDeleter(f, func() error { return nil }))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(f.read().Finalizers).To(Equal([]string{finalizer}))
	g.Expect(f.read().Annotations).To(Equal(stored.Annotations))
}
