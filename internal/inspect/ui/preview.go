// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"net/http"
	"slices"

	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// errNotInPreview is the response for the pages and exports that would be empty, and would look like good news.
var errNotInPreview = &pageError{http.StatusNotFound, "A preview has no history, updates or Suppressions. For those, install Candor."}

// ListenForPreview is like Listen for Findings that exist only in memory, and are never read again. name is that of their cluster or file.
func ListenForPreview(
	ctx context.Context, port uint16, name string, snapshot *load.Snapshot, reports *load.Reports, c clock.PassiveClock,
) (*Server, error) {
	x, err := indexFindings(name, snapshot).withReports(ctx, reports)
	if err != nil {
		return nil, err
	}

	s, err := Listen(port, nil, c)
	if err != nil {
		return nil, err
	}
	s.clusters = []*cluster{{state: clusterState{context: name, index: x, isPreview: true}}}
	return s, nil
}

func isPreview(states []clusterState) bool { return len(states) == 1 && states[0].isPreview }

// IsPreview reports whether the page must omit all that needs an installation, such as dates, deadlines and trends.
func (v *view) IsPreview() bool { return isPreview(v.states) }

func (p page) needsInstallation() bool {
	return slices.Contains([]string{"updates", "exceptions", "pipelines"}, p.path)
}

// forPreview returns the page without the states that a new Finding cannot have.
func (p page) forPreview(knowsExploits bool) page {
	if p.needsInstallation() {
		p.build = func(context.Context, *view) (any, error) { return nil, errNotInPreview }
	}
	if p.hasSeverity {
		p.states = slices.DeleteFunc(slices.Clone(p.states), func(o option) bool {
			switch triage.State(o.Value) {
			case triage.StateOpen, triage.StateAll:
				return false
			case triage.StateExploited:
				return !knowsExploits
			default:
				return true
			}
		})
	}
	return p
}
