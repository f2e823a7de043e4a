// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/candor-dev/candor/internal/fleet/validation"
	fleetwebhook "github.com/candor-dev/candor/internal/webhook/fleetmanagement/v1alpha1"
)

func (b *builder) serveFleet(controller string, setUp func(manager.Manager, fleetwebhook.Options) error) error {
	o, err := b.fleetWebhookOptions(controller)
	if err != nil {
		return err
	}
	return setUp(b.mgr, o)
}

func (b *builder) fleetWebhookOptions(controller string) (fleetwebhook.Options, error) {
	options, f := b.options.Fleet, b.fleet
	guard, err := options.Sources.newGuard()
	if err != nil {
		return fleetwebhook.Options{}, err
	}
	o := fleetwebhook.Options{DisabledBy: b.disablingFlagFor(controller), Options: validation.Options{
		MaxPipelineBytes: options.MaxPipelineBytes, AttributeValueMax: options.AttributeValueMax, NameScope: options.NameScope, CheckURL: guard.CheckURL,
	}}
	if f.pipelines != nil {
		o.Names = f.pipelines
		o.Originals = f.pipelines
		if mode := options.WebhookRemoteValidate; mode != remoteOff {
			o.Checker, o.Enforce = f.pipelines, mode == remoteEnforce
		}
	}
	if f.collectors != nil {
		o.CollectorIDs = f.collectors
	}
	uncached, err := b.newUncachedClient()
	if err != nil {
		return o, err
	}
	o.Access = uncached
	o.AllowsAnyDiscovery = !options.AuthorizeDiscoveries
	if f.tenancy == nil {
		return o, nil
	}
	if f.managerUsername == "" {
		if f.managerUsername, err = getManagerUsername(context.Background(), uncached); err != nil {
			return o, err
		}
	}
	o.Tenancy, o.Self = f.tenancy, f.managerUsername
	return o, nil
}

// disablingFlagFor returns the flag that disables the named controller or its dependency. If both are enabled, it returns an empty string.
func (b *builder) disablingFlagFor(controller string) string {
	all := setups()
	return b.options.disablingFlag(all[slices.IndexFunc(all, func(s setup) bool { return s.name == controller })])
}

const selfSubjectReviewTimeout = 30 * time.Second

// getManagerUsername returns the username that the manager authenticates as. This user is exempt from TenantPolicies.
func getManagerUsername(ctx context.Context, c client.Client) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, selfSubjectReviewTimeout)
	defer cancel()
	var review authenticationv1.SelfSubjectReview
	err := c.Create(ctx, &review)
	if err == nil && review.Status.UserInfo.Username == "" {
		err = errors.New("the response contains no username")
	}
	if err != nil {
		return "", fmt.Errorf("reading the manager's username from the API server: %w", err)
	}
	return review.Status.UserInfo.Username, nil
}

func servePipelines(b *builder) error {
	return b.serveFleet("pipeline", fleetwebhook.SetupPipelineWebhook)
}

func serveCollectors(b *builder) error {
	return b.serveFleet("collector", fleetwebhook.SetupCollectorWebhook)
}

func serveRemoteAttributePolicies(b *builder) error {
	return b.serveFleet("policy", fleetwebhook.SetupRemoteAttributePolicyWebhook)
}

func servePipelineDiscoveries(b *builder) error {
	return b.serveFleet("pipeline-discovery", fleetwebhook.SetupPipelineDiscoveryWebhook)
}

func serveCollectorDiscoveries(b *builder) error {
	return b.serveFleet("collector-discovery", fleetwebhook.SetupCollectorDiscoveryWebhook)
}

func serveExternalAttributeSyncs(b *builder) error {
	return b.serveFleet("external-sync", fleetwebhook.SetupExternalAttributeSyncWebhook)
}

func serveTenantPolicies(b *builder) error {
	return b.serveFleet("tenant-policy", fleetwebhook.SetupTenantPolicyWebhook)
}
