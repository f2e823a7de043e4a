// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

// planAttributes plans the changes to the live collector's remote attributes. See planner.Planner.Plan.
func (s *CollectorSyncer) planAttributes(ctx context.Context, c *fleetmanagementv1alpha1.Collector, live fleetclient.Collector, rules tenant.Rules,
) (plan attributes.Plan, desired attributes.Merged, forbidden string, err error) {
	p := planner.Planner{Selectors: s.Selectors, Store: s.ExternalAttributes, Limits: s.Limits, Rules: rules}
	if err := loadPlanner(ctx, s.Client, c.Namespace, &p); err != nil {
		return plan, desired, "", err
	}
	plan, desired, forbidden = p.Plan(c, live)
	return plan, desired, forbidden, nil
}

// loadPlanner gives p the RemoteAttributePolicies and ExternalAttributeSyncs of a namespace.
func loadPlanner(ctx context.Context, reader client.Reader, namespace string, p *planner.Planner) error {
	policies, err := listPolicies(ctx, reader, namespace)
	if err != nil {
		return err
	}
	p.Policies = planner.CompilePolicies(policies, p.Selectors, p.Rules)

	var syncs fleetmanagementv1alpha1.ExternalAttributeSyncList
	err = reader.List(ctx, &syncs, client.InNamespace(namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil {
		return fmt.Errorf("listing the ExternalAttributeSyncs in namespace %s: %w", namespace, err)
	}
	p.Syncs = syncs.Items
	return nil
}

// listPolicies returns the RemoteAttributePolicies of a namespace. They belong to the cache and must not be modified.
func listPolicies(ctx context.Context, reader client.Reader, namespace string) ([]fleetmanagementv1alpha1.RemoteAttributePolicy, error) {
	var list fleetmanagementv1alpha1.RemoteAttributePolicyList
	if err := reader.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		return nil, fmt.Errorf("listing the RemoteAttributePolicies in namespace %s: %w", namespace, err)
	}
	return list.Items, nil
}
