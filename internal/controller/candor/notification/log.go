// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"fmt"
	"hash/fnv"
	"path"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// messageLog returns the logger for the line that the SinkClient writes once a sink has accepted the message.
func (r *Reconciler) messageLog(ctx context.Context, message sinkformat.Message) logr.Logger {
	log := logf.FromContext(ctx).WithValues("reason", message.Kind)
	if message.Kind == sinkformat.KindAlerts { // Alertmanager gets all alerts again and again, so logChangedAlerts reports the changes
		return log.V(1)
	}

	var findings, updates, workloads []klog.ObjectRef
	images := sets.New[string]()
	for _, e := range lifecycle.FirstItems(message.Events) {
		findings = append(findings, klog.KRef(e.Namespace, e.Finding))
		images.Insert(r.readImage(ctx, client.ObjectKey{Namespace: e.Namespace, Name: e.Finding}))
	}
	for _, u := range lifecycle.FirstItems(message.Updates) {
		updates = append(updates, klog.KRef(u.Namespace, u.Name))
		images.Insert(imageupdate.DescribeImage(u.Image))
	}
	for _, a := range lifecycle.FirstItems(message.Alarms) {
		workloads = append(workloads, klog.KRef(a.Namespace, a.Name))
	}

	if len(findings) > 0 {
		log = log.WithValues("count", len(message.Events), "Findings", findings)
	} else if len(updates) > 0 {
		log = log.WithValues("count", len(message.Updates), "ImageUpdates", updates)
	}
	if len(workloads) > 0 {
		log = log.WithValues("count", len(message.Alarms), "workloads", workloads)
	}
	if images.Delete(""); len(images) > 0 {
		log = log.WithValues("images", sets.List(images))
	}
	if kinds := listKinds(message); len(kinds) > 0 {
		log = log.WithValues("kinds", kinds)
	}
	return log
}

// readImage returns the image of a cached Finding, or an empty string.
func (r *Reconciler) readImage(ctx context.Context, key client.ObjectKey) string {
	var f candorv1alpha1.Finding
	err := r.Client.Get(ctx, key, &f, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil || f.Spec.Evidence == nil || f.Spec.Evidence.Artifact.Repository == "" {
		return ""
	}
	return imageupdate.DescribeImage(f.Spec.Evidence.Artifact)
}

// listKinds returns what a message reports: the types of its events, the states of its steps with their reasons, and withdrawals.
func listKinds(message sinkformat.Message) []string {
	const withdrawn = "Withdrawn"
	kinds := sets.New[string]()

	for _, e := range message.Events {
		kinds.Insert(string(e.Type))
	}
	for _, u := range message.Updates {
		kinds.Insert(string(candorv1alpha1.EventUpdateProposed))
		if len(u.Withdrawals) > 0 {
			kinds.Insert(withdrawn)
		}
	}
	for _, a := range message.Alarms {
		kinds.Insert(path.Join(string(candorv1alpha1.EventRolloutFailed), string(a.End)))
	}
	for _, todo := range message.Steps {
		if todo.Withdrawal != nil {
			kinds.Insert(withdrawn)
		} else if todo.Recovery != nil {
			kinds.Insert("Recovered")
		} else if step := todo.Update; step != nil {
			kinds.Insert(path.Join(string(step.State), step.Reason))
		}
	}
	return sets.List(kinds)
}

// alertID identifies an alert. Findings store no state for Alertmanager, so only the manager's memory knows which alerts have fired.
type alertID struct {
	// finding has no name in the alert about a budget.
	finding klog.ObjectRef
	// labels is a hash.
	labels uint64
}

// firingAlerts maps alerts to the time of their last change.
type firingAlerts map[alertID]time.Time

func (f firingAlerts) add(alerts []sinkformat.Alert) {
	for _, alert := range alerts {
		if alert.IsFiring() {
			hash := fnv.New64a()
			_, _ = fmt.Fprintf(hash, "%q", alert.Labels) // fmt sorts the keys
			f[alertID{klog.KRef(alert.Labels["namespace"], alert.Labels["finding"]), hash.Sum64()}] = *alert.StartsAt
		}
	}
}

// logChangedAlerts logs a complete delivery whose firing alerts differ from those of the previous one.
func (r *Reconciler) logChangedAlerts(ctx context.Context, target notify.Target, m *sinkMemory) {
	previous := sets.KeySet(m.firing)
	current := sets.KeySet(m.delivery.firing)

	before := notify.StatusOf(target.Policy, target.Sink.Name)
	if isRestart := m.firing == nil && meta.IsStatusConditionTrue(before.Conditions, candorv1alpha1.ConditionReady); isRestart {
		for id, changed := range m.delivery.firing {
			if changed.Unix() < r.electionTime.Load() { // the previous leader has sent it
				previous.Insert(id)
			}
		}
	}
	m.firing = m.delivery.firing

	r.logAlerts(ctx, target.Sink, current.Difference(previous), "the alerts have started firing")
	r.logAlerts(ctx, target.Sink, previous.Difference(current), "the alerts have stopped firing")
}

func (r *Reconciler) logAlerts(ctx context.Context, sink candorv1alpha1.Sink, alerts sets.Set[alertID], cause string) {
	if len(alerts) == 0 {
		return
	}

	var findings []klog.ObjectRef
	images := sets.New[string]()
	for _, id := range lifecycle.FirstItems(alerts.UnsortedList()) {
		if id.finding.Name != "" {
			findings = append(findings, id.finding)
			images.Insert(r.readImage(ctx, client.ObjectKey{Namespace: id.finding.Namespace, Name: id.finding.Name}))
		}
	}

	logf.FromContext(ctx).Info("Sent changed alerts", "sinkType", sink.Type, "count", len(alerts), "Findings", findings,
		"images", sets.List(images.Delete("")), "cause", cause)
}

// logRecovery logs a complete delivery that ends a sink's failure.
func logRecovery(ctx context.Context, target notify.Target, d *delivery) {
	before := notify.StatusOf(target.Policy, target.Sink.Name)
	wasFailing := meta.IsStatusConditionFalse(before.Conditions, candorv1alpha1.ConditionReady)
	if !wasFailing || d.readErr != nil || hasUndisprovedFailure(target, before, d) {
		return
	}

	if ready := readyCondition(target.Sink, d.status, nil, nil); ready.Status != metav1.ConditionFalse {
		logf.FromContext(ctx).Info("A sink has recovered", "sinkType", target.Sink.Type, "reason", ready.Reason)
	}
}
