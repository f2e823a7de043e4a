// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

const finalizer = "example.com/thing"

var start = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)

// testObject is a custom resource with only metadata and a status.
type testObject struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Status            testStatus `json:"status,omitempty"`
}

type testStatus struct {
	ObservedGeneration int64              `json:"observedGeneration,omitempty"`
	Seen               string             `json:"seen,omitempty"`
	Conditions         []metav1.Condition `json:"conditions,omitempty"`
}

func (o *testObject) DeepCopyObject() runtime.Object {
	c := *o
	o.DeepCopyInto(&c.ObjectMeta)
	c.Status.Conditions = append([]metav1.Condition(nil), o.Status.Conditions...)
	return &c
}

func (o *testObject) StatusConditions() *[]metav1.Condition { return &o.Status.Conditions }

func (o *testObject) ObservedGeneration() *int64 { return &o.Status.ObservedGeneration }

// syncer implements Syncer. deleter implements Syncer and Deleter.
type syncer func(*testObject) (SyncResult, error)

func (s syncer) Sync(_ context.Context, o *testObject) (SyncResult, error) { return s(o) }

type deleter struct {
	syncer
	remove func(*testObject) error
}

func (d deleter) Delete(_ context.Context, o *testObject) error { return d.remove(o) }

// fixture holds one object and records the writes and events that result from reconciling that object.
type fixture struct {
	t       *testing.T
	actions []string
	now     time.Time
	client  client.Client
	// patchErr and statusErr are the errors to return from patches and status updates, respectively.
	patchErr, statusErr error
	messages            []string
}

func newFixture(t *testing.T, object *testObject) *fixture {
	t.Helper()
	f := &fixture{t: t, now: start}
	scheme := runtime.NewScheme()
	scheme.AddKnownTypes(schema.GroupVersion{Group: "example.com", Version: "v1"}, &testObject{})
	metav1.AddToGroupVersion(scheme, schema.GroupVersion{Group: "example.com", Version: "v1"})
	f.client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(object).WithStatusSubresource(object).WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, opts ...client.PatchOption) error {
			f.actions = append(f.actions, "patch")
			if f.patchErr != nil {
				return f.patchErr
			}
			return c.Patch(ctx, o, patch, opts...)
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, name string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			f.actions = append(f.actions, name)
			if f.statusErr != nil {
				return f.statusErr
			}
			return c.SubResource(name).Update(ctx, o, opts...)
		},
	}).Build()
	return f
}

// Eventf implements events.EventRecorder.
func (f *fixture) Eventf(_, _ runtime.Object, kind, reason, action, note string, args ...any) {
	f.actions = append(f.actions, fmt.Sprintf("event %s %s", kind, reason))
	NewWithT(f.t).Expect(action).To(Equal(reason))
	f.messages = append(f.messages, fmt.Sprintf(note, args...))
}

func (f *fixture) read() *testObject {
	f.t.Helper()
	var o testObject
	NewWithT(f.t).Expect(f.client.Get(f.t.Context(), client.ObjectKey{Namespace: "team-a", Name: "one"}, &o)).To(Succeed())
	return &o
}

// reconcile resets the recorded actions and reconciles the stored object.
func (f *fixture) reconcile(s Syncer[*testObject]) (ctrl.Result, error) {
	f.t.Helper()
	f.actions = nil
	return f.reconcileObject(f.read(), s)
}

func (f *fixture) reconcileObject(o *testObject, s Syncer[*testObject]) (ctrl.Result, error) {
	r := &Reconciler[*testObject]{
		Client: f.client, Recorder: f, Syncer: s, Condition: "Ready", Finalizer: finalizer, Now: func() time.Time { return f.now },
	}
	return r.Reconcile(f.t.Context(), o)
}

func syncWithResult(o SyncResult) func(*testObject) (SyncResult, error) {
	return func(*testObject) (SyncResult, error) { return o, nil }
}

func syncWithError(err error) func(*testObject) (SyncResult, error) {
	return func(*testObject) (SyncResult, error) { return SyncResult{}, err }
}

func newObject() *testObject {
	return &testObject{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "one", Generation: 3}}
}

// newDeletedObject returns an object that is being deleted and still has finalizers.
func newDeletedObject(finalizers ...string) *testObject {
	o := newObject()
	o.Finalizers = finalizers
	o.DeletionTimestamp = &metav1.Time{Time: start}
	return o
}

func readyConditions(status metav1.ConditionStatus, reason, message string, at time.Time) []metav1.Condition {
	return []metav1.Condition{{
		Type: "Ready", Status: status, Reason: reason, Message: message, ObservedGeneration: 3, LastTransitionTime: metav1.NewTime(at.Local()),
	}}
}
