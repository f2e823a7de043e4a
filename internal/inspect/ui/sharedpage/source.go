// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"errors"

	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/inspect/ui"
)

// source implements ui.Source and load.Cluster with the resources that one user may list.
type source struct {
	*visible
	clock clock.PassiveClock
}

var errWatchFailed = errors.New("this page's server cannot watch them; ask an administrator to check its log")

func (s *source) List(_ context.Context, k *load.Kind, visit func(load.Item)) load.Listing {
	for _, i := range s.items[k] {
		if p, isPolicy := i.Value.(*candorv1alpha1.ClusterSignalPolicy); isPolicy && !s.access[load.Findings].IsEverywhere {
			p = new(*p)
			p.Status.Omitted, i.Value = nil, p // counts the reports of all namespaces
		}
		visit(i)
	}
	switch s.states[k] {
	case listed:
		return load.Listing{Grant: s.access.reading(k)}
	case notInstalled:
		return load.Listing{State: load.NotInstalled}
	default:
		return load.Listing{State: load.Failed, Err: errWatchFailed}
	}
}

func (s *source) reader() load.Reader {
	return load.Reader{Cluster: s, Scope: s.access[load.Findings], Existing: s.namespaces}
}

func (*source) Context() string { return ui.SharedContext }

func (s *source) Read(ctx context.Context, _ func(int)) (*load.Snapshot, error) {
	return s.reader().Read(ctx, s.clock, ui.Topics...)
}

// maxOccurrences limits a search to about 50 MiB. Otherwise, one user's search for "lib" could exhaust the memory for all users.
const maxOccurrences = 250_000

func (s *source) ReadReports(ctx context.Context, _ *load.Snapshot, search *triage.Search) []string {
	search.MaxOccurrences = maxOccurrences
	return s.reader().ReadReports(ctx, search)
}
