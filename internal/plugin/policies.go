// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// loadPolicies reads the SignalPolicies, and the ClusterSignalPolicies if the user is allowed to.
func loadPolicies(ctx context.Context, l *loader) (policy.Set, error) {
	var set policy.Set
	var err error
	if set.Namespaced, err = list[candorv1alpha1.SignalPolicy](ctx, l); err != nil {
		return set, err
	}
	cluster := &loader{client: l.client}
	set.Cluster, err = list[candorv1alpha1.ClusterSignalPolicy](ctx, cluster)
	l.lacksClusterPolicies = err != nil && !meta.IsNoMatchError(err)
	l.skipped = append(l.skipped, cluster.skipped...)
	if err != nil || !set.NeedsLabels() {
		return set, ignoreUnreadable(err)
	}
	set.Labels, err = loadNamespaceLabels(ctx, l, "ClusterSignalPolicies")
	return set, err
}
