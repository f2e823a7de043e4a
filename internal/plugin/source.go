// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"net"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/triage"
	"github.com/candor-dev/candor/internal/ui"
)

// source implements ui.Source with the user's permissions.
type source struct {
	context string
	client  client.Reader
	clock   clock.PassiveClock
	// namespace is empty for all namespaces. If the user cannot list the Findings in namespace, fallback is used unless it is empty.
	namespace, fallback string
	selector            labels.Selector
}

// Context implements ui.Source.
func (s *source) Context() string { return s.context }

// Read implements ui.Source.
func (s *source) Read(ctx context.Context, progress func(int)) (*ui.Snapshot, error) {
	snapshot, l := &ui.Snapshot{}, &loader{client: s.client, namespace: s.namespace, selector: s.selector, progress: progress}
	var err error
	if snapshot.Findings, err = listFindings(ctx, l, false); apierrors.IsForbidden(err) && s.fallback != "" {
		l.namespace = s.fallback
		snapshot.Findings, err = listFindings(ctx, l, false)
		snapshot.Gaps = append(snapshot.Gaps, ui.Gap{Topic: ui.TopicFindings, Text: fmt.Sprintf(
			"You cannot list Findings in all namespaces, so only namespace %s was read. To select another one, add -n.", s.fallback)})
	}
	l.progress, snapshot.Namespace = nil, l.namespace
	networkErr, isUnreachable := errors.AsType[*net.OpError](err)
	switch {
	case isUnreachable:
		return nil, fmt.Errorf("the API server is unreachable: %w; check your connection and the address in your kubeconfig file", networkErr)
	case meta.IsNoMatchError(err):
		snapshot.Gaps = append(snapshot.Gaps, ui.Gap{Topic: ui.TopicAccess, Text: "The Finding CRD is not installed in this cluster. " +
			"Select another cluster with --context, or install Candor."})
	case apierrors.IsUnauthorized(err):
		return nil, errors.New("the API server rejected your credentials; log in again")
	case err != nil && !apierrors.IsForbidden(err):
		return nil, err
	}
	// record turns an error and the skipped resources into Gaps. A kind whose CRD is not installed has no resources to miss.
	record := func(topic ui.Topic, kinds string, err error) {
		if apierrors.IsForbidden(err) {
			l.skipped = append(l.skipped, fmt.Sprintf("You do not have permission to list %s in %s. "+
				"Select another namespace with -n, or ask an administrator for access.", kinds, describeNamespace(l.namespace)))
		} else if ignoreUnreadable(err) != nil {
			l.skipped = append(l.skipped, fmt.Sprintf("Listing %s failed: %v.", kinds, err))
		}
		for _, text := range l.skipped {
			snapshot.Gaps = append(snapshot.Gaps, ui.Gap{Topic: topic, Text: text})
		}
		l.skipped = nil
	}
	if s.selector != nil && !s.selector.Empty() {
		l.skipped = append(l.skipped, fmt.Sprintf("Only Findings with the labels %s are included.", s.selector))
	}
	record(ui.TopicFindings, "Findings", nil)
	record(ui.TopicAccess, "Findings", err)
	snapshot.Policies, err = loadPolicies(ctx, l)
	snapshot.LacksPolicies = err != nil && !meta.IsNoMatchError(err)
	snapshot.LacksClusterPolicies, snapshot.Leases = l.lacksClusterPolicies, loadLeases(ctx, l)
	record(ui.TopicFindings, "SignalPolicies", err)
	snapshot.OperatingPolicy, _ = get[candorv1alpha1.OperatingPolicy](ctx, l, candorv1alpha1.OperatingPolicyName) // the pages report a nil
	snapshot.Ownership = loadOwnership(ctx, l, snapshot.Findings)
	record(ui.TopicFindings, "OperatingPolicies", nil)
	snapshot.Rules, err = loadRules(ctx, l)
	record(ui.TopicExceptions, "Suppressions", err)
	snapshot.Updates, err = list[candorv1alpha1.ImageUpdate](ctx, l)
	record(ui.TopicUpdates, "ImageUpdates", err)
	snapshot.Pipelines, err = listAs[fleetmanagementv1alpha1.Pipeline](ctx, l, fleetmanagementv1alpha1.GroupVersion.WithKind("Pipeline"))
	record(ui.TopicPipelines, "Pipelines", err)
	snapshot.Time = s.clock.Now()
	return snapshot, ctx.Err()
}

// ReadReports implements ui.Source.
func (s *source) ReadReports(ctx context.Context, snapshot *ui.Snapshot, planner *triage.Planner) ([]string, error) {
	return fillPlanner(ctx, &loader{client: s.client, namespace: snapshot.Namespace}, planner)
}
