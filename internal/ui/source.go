// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package ui shows Findings as web pages, and writes them as CSV and HTML files. It reads clusters only through a Source.
package ui

import (
	"context"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/triage"
)

// UnnamedContext is the Context of a cluster that is not from a kubeconfig file.
const UnnamedContext = "(unnamed)"

// SharedContext is the Context of the shared page, whose users have no kubeconfig file.
const SharedContext = "this cluster"

// Source reads one cluster. It has two steps because the reports are much larger than the Findings, and the pages can start without them.
type Source interface {
	// Context returns the name of the cluster's context in the kubeconfig file.
	Context() string
	// Read calls progress with the number of Findings read so far. A missing permission or CRD is a Gap, not an error.
	Read(ctx context.Context, progress func(findings int)) (*Snapshot, error)
	// ReadReports adds the workloads and the reports to a Planner. It returns warnings about those that it cannot read.
	ReadReports(ctx context.Context, s *Snapshot, planner *triage.Planner) ([]string, error)
}

// Snapshot holds the resources of a cluster that the user can read.
type Snapshot struct {
	Time time.Time
	// Namespace is empty if the Snapshot covers all namespaces.
	Namespace       string
	Findings        []candorv1alpha1.Finding
	Policies        policy.Set
	Rules           triage.RuleSet
	OperatingPolicy *candorv1alpha1.OperatingPolicy
	Updates         []candorv1alpha1.ImageUpdate
	Pipelines       []fleetmanagementv1alpha1.Pipeline
	Ownership       triage.Ownership
	Gaps            []Gap
	// LacksPolicies is true if reading the policies failed.
	LacksPolicies bool
	// LacksClusterPolicies is true if the user cannot list the ClusterSignalPolicies.
	LacksClusterPolicies bool
	// LacksOperatingPolicy is true if the user is known to have no permission for the OperatingPolicy.
	LacksOperatingPolicy bool
	// Leases holds the managers' leader election Leases.
	Leases []coordinationv1.Lease
	// IsLimited is true if the Snapshot covers only the PermittedNamespaces, of which there can be any number.
	IsLimited           bool
	PermittedNamespaces []string
}

// Gap describes data that is missing, and what to do about it.
type Gap struct {
	Topic Topic
	Text  string
}

// Topic is the type of data that a Gap affects. A page shows only the Gaps of its topics.
type Topic int

// Topics.
const (
	// TopicAccess means that the Findings could not be listed at all.
	TopicAccess Topic = iota
	TopicFindings
	TopicExceptions
	TopicReports
	TopicUpdates
	TopicPipelines
)
