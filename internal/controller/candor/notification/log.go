// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"fmt"
	"hash/fnv"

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

	var findings, updates []klog.ObjectRef
	images := sets.New[string]()
	for _, e := range lifecycle.FirstItems(message.Events) {
		findings = append(findings, klog.KRef(e.Namespace, e.Finding))
		images.Insert(r.readImage(ctx, client.ObjectKey{Namespace: e.Namespace, Name: e.Finding}))
	}
	for _, u := range lifecycle.FirstItems(message.Updates) {
		updates = append(updates, klog.KRef(u.Namespace, u.Name))
		images.Insert(imageupdate.DescribeImage(u.Image))
	}

	if len(findings) > 0 {
		log = log.WithValues("count", len(message.Events), "Findings", findings)
	} else if len(updates) > 0 {
		log = log.WithValues("count", len(message.Updates), "ImageUpdates", updates)
	}
	if images.Delete(""); len(images) > 0 {
		log = log.WithValues("images", sets.List(images))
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

// firingAlerts identifies a set of firing alerts, in whatever order and messages they were sent.
type firingAlerts struct {
	count int
	// sum is the sum of the hashes of their labels.
	sum uint64
}

func (f *firingAlerts) add(alerts []sinkformat.Alert) {
	for _, alert := range alerts {
		if alert.IsFiring() {
			hash := fnv.New64a()
			_, _ = fmt.Fprintf(hash, "%q", alert.Labels) // fmt sorts the keys
			f.count++
			f.sum += hash.Sum64()
		}
	}
}

// logChangedAlerts logs a complete delivery whose firing alerts differ from those of the previous one.
func logChangedAlerts(ctx context.Context, target notify.Target, m *sinkMemory) {
	previous, current := m.firing, m.delivery.firing
	m.firing = &current

	if previous == nil {
		before := notify.StatusOf(target.Policy, target.Sink.Name)
		if isRestart := meta.IsStatusConditionTrue(before.Conditions, candorv1alpha1.ConditionReady); isRestart {
			return
		}
		previous = &firingAlerts{}
	}
	if *previous != current {
		logf.FromContext(ctx).Info("Sent changed alerts", "sinkType", target.Sink.Type, "count", current.count,
			"cause", "alerts have started or stopped firing")
	}
}

// logRecovery logs a complete delivery that ends a sink's failure.
func logRecovery(ctx context.Context, target notify.Target, d *delivery) {
	before := notify.StatusOf(target.Policy, target.Sink.Name)
	wasFailing := meta.IsStatusConditionFalse(before.Conditions, candorv1alpha1.ConditionReady)
	if !wasFailing || hasUndisprovedFailure(target, before, d) {
		return
	}

	if ready := readyCondition(target.Sink, d.status, nil, nil); ready.Status != metav1.ConditionFalse {
		logf.FromContext(ctx).Info("A sink has recovered", "sinkType", target.Sink.Type, "reason", ready.Reason)
	}
}
