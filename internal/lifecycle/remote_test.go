// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

func TestPendingWorkCausesNoWrites(t *testing.T) {
	pending := fmt.Errorf("submitting: %w", ErrPending)
	t.Run("in Sync", func(t *testing.T) {
		g := NewWithT(t)
		f := newFixture(t, newObject())
		result, err := f.reconcile(syncer(func(o *testObject) (SyncResult, error) {
			o.Status.Seen = "half"
			return SyncResult{}, pending
		}))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(result).To(Equal(ctrl.Result{RequeueAfter: time.Minute}))
		g.Expect(f.actions).To(BeEmpty())
	})
	t.Run("in Delete", func(t *testing.T) {
		g := NewWithT(t)
		f := newFixture(t, newDeletedObject(finalizer))
		result, err := f.reconcile(newDeleter(pending))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(result).To(Equal(ctrl.Result{RequeueAfter: time.Minute}))
		g.Expect(f.actions).To(BeEmpty())
		g.Expect(f.read().Finalizers).To(Equal([]string{finalizer}))
	})
}

func TestReadyFollowsSyncedExceptDuringTransientErrors(t *testing.T) {
	transient := &fault.Fault{Kind: fault.Wait, Reason: "RateLimited", After: 7 * time.Second, Unclear: true, Err: errPlain}
	succeeds, rejected := syncWithResult(SyncResult{Reason: "Active"}), syncWithError(&fault.Fault{Kind: fault.Terminal, Reason: "Rejected", Err: errPlain})
	formatCondition := func(o *testObject, condition string) string {
		c := meta.FindStatusCondition(o.Status.Conditions, condition)
		return fmt.Sprintf("%s %s at generation %d", c.Status, c.Reason, c.ObservedGeneration)
	}
	for name, test := range map[string]struct {
		results     []func(*testObject) (SyncResult, error)
		summary     string
		condition   string
		specChanged bool
	}{
		"success":                             {[]func(*testObject) (SyncResult, error){succeeds}, "True Active at generation 3", "True Active at generation 3", false},
		"error":                               {[]func(*testObject) (SyncResult, error){succeeds, rejected}, "False Rejected at generation 3", "False Rejected at generation 3", false},
		"transient error after a success":     {[]func(*testObject) (SyncResult, error){succeeds, syncWithError(transient)}, "True Active at generation 3", "Unknown RateLimited at generation 3", false},
		"transient error after another error": {[]func(*testObject) (SyncResult, error){rejected, syncWithError(transient)}, "Unknown RateLimited at generation 3", "Unknown RateLimited at generation 3", false},
		"transient error in the first reconciliation": {[]func(*testObject) (SyncResult, error){syncWithError(transient)}, "Unknown RateLimited at generation 3", "Unknown RateLimited at generation 3", false},
		"transient error after the spec changed":      {[]func(*testObject) (SyncResult, error){succeeds, syncWithError(transient)}, "Unknown RateLimited at generation 4", "Unknown RateLimited at generation 4", true},
		"success after a transient error":             {[]func(*testObject) (SyncResult, error){succeeds, syncWithError(transient), succeeds}, "True Active at generation 3", "True Active at generation 3", false},
		"error after a transient error":               {[]func(*testObject) (SyncResult, error){succeeds, syncWithError(transient), rejected}, "False Rejected at generation 3", "False Rejected at generation 3", false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, newObject())
			for i, sync := range test.results {
				o := f.read()
				if test.specChanged && i == len(test.results)-1 {
					o.Generation++
				}
				r := &Reconciler[*testObject]{
					Client: f.client, Recorder: f, Syncer: syncer(sync), Condition: "Synced", Summary: "Ready", Now: func() time.Time { return f.now },
				}
				_, err := r.Reconcile(t.Context(), o)
				g.Expect(err).NotTo(HaveOccurred())
			}
			got := f.read()
			g.Expect(formatCondition(got, "Ready")).To(Equal(test.summary))
			g.Expect(formatCondition(got, "Synced")).To(Equal(test.condition))
		})
	}
}
