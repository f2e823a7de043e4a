// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// readOutage returns the time since a manager last renewed the Lease, or the zero value. Call it before the election overwrites that time.
func (b *builder) readOutage(ctx context.Context) candorv1alpha1.TimeSpan {
	if !b.options.LeaderElect {
		return candorv1alpha1.TimeSpan{}
	}

	var lease coordinationv1.Lease
	err := b.apiReader.Get(ctx, client.ObjectKey{Namespace: b.options.leaseNamespace(), Name: leaseName}, &lease)
	if client.IgnoreNotFound(err) != nil {
		ctrl.Log.Error(err, "Failed to read when a manager last ran, so exports will not name that outage")
	}
	if lease.Spec.RenewTime == nil {
		return candorv1alpha1.TimeSpan{}
	}
	return candorv1alpha1.TimeSpan{
		StartTime: metav1.NewTime(lease.Spec.RenewTime.Time).Rfc3339Copy(), EndTime: metav1.NewTime(b.deps.Clock.Now()).Rfc3339Copy(),
	}
}
