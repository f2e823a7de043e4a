// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// storedPolicy is a policy of either kind.
type storedPolicy struct {
	candorv1alpha1.SignalPolicy
	// cluster is the ClusterSignalPolicy that the SignalPolicy was converted from, or nil.
	cluster *candorv1alpha1.ClusterSignalPolicy
}

// getPolicy reads the policy that a sink belongs to.
func getPolicy(ctx context.Context, reader client.Reader, key SinkKey) (*storedPolicy, error) {
	p := &storedPolicy{}
	if key.Namespace != "" {
		return p, reader.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: key.Policy}, &p.SignalPolicy)
	}
	p.cluster = &candorv1alpha1.ClusterSignalPolicy{}
	err := reader.Get(ctx, client.ObjectKey{Name: key.Policy}, p.cluster)
	p.SignalPolicy = policy.FromCluster(p.cluster)
	return p, err
}

// withStatus returns a copy of the stored resource with the given status.
func (p *storedPolicy) withStatus(status candorv1alpha1.SignalPolicyStatus) client.Object {
	if p.cluster != nil {
		updated := p.cluster.DeepCopy()
		updated.Status.SignalPolicyStatus = status
		return updated
	}
	updated := p.DeepCopy()
	updated.Status = status
	return updated
}
