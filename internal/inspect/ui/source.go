// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package ui shows Findings as web pages, and writes them as CSV and HTML files. It reads clusters only through a Source.
//
// The kubectl plugin serves the pages, so they have the user's permissions and need no login. The manager can read every namespace, and
// would need an access check for each request. The plugin reads the Findings first and the larger reports afterwards, and every page is
// rendered from memory. Only the remediations of a Finding's failed checks are read when its page is opened.
package ui

import (
	"context"
	"slices"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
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
	Read(ctx context.Context, progress func(findings int)) (*load.Snapshot, error)
	// ReadReports adds the workloads and the reports to a Search. It returns warnings about those that it cannot read.
	ReadReports(ctx context.Context, s *load.Snapshot, search *triage.Search) []string
}

var (
	// ExportTopics lists what the Snapshot for an export must have.
	ExportTopics = []load.Topic{
		load.TopicAccess, load.TopicFindings, load.TopicPolicies, load.TopicOmissions, load.TopicExploits,
		load.TopicExceptions, load.TopicReports, load.TopicUpdates,
	}
	// Topics lists what a Source must read.
	Topics = slices.Concat(ExportTopics, []load.Topic{load.TopicPipelines})
)
