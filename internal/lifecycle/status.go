// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// terminalRecheck is the requeue delay after a Terminal fault. Validation rules can change, so a rejected spec may be accepted later.
	terminalRecheck = 30 * time.Minute
	// reasonFailed is the condition reason for errors that do not specify one.
	reasonFailed = "Failed"
	// maxEventMessageBytes is the maximum size of an event message that the API server accepts.
	maxEventMessageBytes = 1024
	// maxConditionMessageBytes is the maximum size of a condition message that the API server accepts.
	maxConditionMessageBytes = 32768
)

// statusUpdate holds the values returned by Sync or Delete. It determines the condition, the event and the return value of Reconcile.
type statusUpdate struct {
	SyncResult
	// err is the original error, and the fault field holds its classification. Both are nil on success.
	fault *fault.Fault
	err   error
}

func newStatusUpdate(result SyncResult, err error) statusUpdate {
	if err == nil {
		result.Status = cmp.Or(result.Status, metav1.ConditionTrue)
		return statusUpdate{SyncResult: result}
	}
	f := fault.Of(err, reasonFailed)
	result = SyncResult{Reason: f.Reason, Message: err.Error(), Status: metav1.ConditionFalse, PollAfter: f.After, AfterStatusUpdate: result.AfterStatusUpdate}
	if f.Unclear {
		result.Status = metav1.ConditionUnknown
	}
	return statusUpdate{result, f, err}
}

// setConditions stores the result in obj's conditions and reports whether the main condition's status or reason changed. It updates
// observedGeneration only on success or after a Terminal fault.
func (r statusUpdate) setConditions(condition, summary string, obj Object, now time.Time) bool {
	if summary != "" && (!r.isStatusUnknown() || !isConditionTrue(obj, summary)) {
		SetCondition(obj, now, metav1.Condition{Type: summary, Status: r.Status, Reason: r.Reason, Message: r.Message})
	}
	changed := SetCondition(obj, now, metav1.Condition{Type: condition, Status: r.Status, Reason: r.Reason, Message: r.Message})
	isFinal := r.fault == nil || r.fault.Kind == fault.Terminal
	if observed := obj.ObservedGeneration(); observed != nil && isFinal {
		*observed = obj.GetGeneration()
	}
	return changed
}

func (r statusUpdate) isStatusUnknown() bool { return r.fault != nil && r.fault.Unclear }

// isConditionTrue reports whether a condition is True for the current generation.
func isConditionTrue(obj Object, condition string) bool {
	c := meta.FindStatusCondition(*obj.StatusConditions(), condition)
	return c != nil && c.Status == metav1.ConditionTrue && (obj.ObservedGeneration() == nil || c.ObservedGeneration == obj.GetGeneration())
}

func (r statusUpdate) recordEvent(recorder events.EventRecorder, obj runtime.Object) {
	if r.Silent {
		return
	}
	kind := corev1.EventTypeNormal
	if r.Status != metav1.ConditionTrue {
		kind = corev1.EventTypeWarning
	}
	RecordEvent(recorder, obj, kind, r.Reason, cmp.Or(r.EventMessage, r.Message))
}

func (r statusUpdate) reconcileResult() (ctrl.Result, error) {
	switch {
	case r.Retry != nil:
		return ctrl.Result{}, r.Retry
	case r.fault == nil, r.fault.Kind == fault.Wait:
		return ctrl.Result{RequeueAfter: r.PollAfter}, nil
	case r.fault.Kind == fault.Terminal:
		return ctrl.Result{RequeueAfter: terminalRecheck}, nil
	default:
		return ctrl.Result{}, r.err
	}
}

// SetCondition sets a condition for the current generation of obj. It reports whether the status or the reason changed.
func SetCondition(obj Object, now time.Time, c metav1.Condition) bool {
	last := meta.FindStatusCondition(*obj.StatusConditions(), c.Type)
	changed := last == nil || last.Status != c.Status || last.Reason != c.Reason
	if obj.ObservedGeneration() != nil {
		c.ObservedGeneration = obj.GetGeneration()
	}
	c.Message = truncate(c.Message, maxConditionMessageBytes)
	if last == nil || last.Status != c.Status {
		c.LastTransitionTime = metav1.NewTime(now)
	}
	meta.SetStatusCondition(obj.StatusConditions(), c)
	return changed
}

// WriteCondition sets a condition and writes the status if that has changed it. Unlike a Reconciler, it leaves status.observedGeneration.
func WriteCondition(ctx context.Context, writer client.StatusClient, obj Object, now time.Time, c metav1.Condition) error {
	before := slices.Clone(*obj.StatusConditions())
	SetCondition(obj, now, c)
	if equality.Semantic.DeepEqual(before, *obj.StatusConditions()) {
		return nil
	}
	return writer.Status().Update(ctx, obj)
}

// RemoveCondition removes the condition with the given type, if it exists.
func RemoveCondition(obj Object, condition string) {
	meta.RemoveStatusCondition(obj.StatusConditions(), condition)
}

// RecordEvent records an event. The reason is also used as the event's action. Long messages are truncated.
func RecordEvent(recorder events.EventRecorder, obj runtime.Object, kind, reason, message string) {
	recorder.Eventf(obj, nil, kind, reason, reason, "%s", truncate(message, maxEventMessageBytes))
}

func truncate(text string, limit int) string {
	return strings.ToValidUTF8(text[:min(len(text), limit)], "")
}

// RecordConditionEvent records a warning event for a condition.
func RecordConditionEvent(recorder events.EventRecorder, o Object, condition string) {
	if c := meta.FindStatusCondition(*o.StatusConditions(), condition); c != nil {
		RecordEvent(recorder, o, corev1.EventTypeWarning, condition, c.Message)
	}
}
