// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// addUpdates adds the updates that remove the matches. Unreadable ImageUpdates hide no workload, so the search stays complete.
func (r *searchResult) addUpdates(ctx context.Context, c *cluster) {
	if len(r.items) == 0 || len(c.Findings) == 0 {
		return
	}

	updates, err := listValid[candorv1alpha1.ImageUpdate](ctx, c.source, load.Updates)
	if err != nil && !meta.IsNoMatchError(err) {
		r.updateGaps = triage.InCluster(c.name, []string{"The ImageUpdates could not be listed, so updates may be missing."})
	}
	r.hasImageUpdates = len(updates) > 0

	remedies := triage.NewRemedies(nextstep.NewIndex(updates, c.Time))
	remedies.AddOccurrences(r.items, c.Findings)
	r.searching = remedies.CountSearching()
	for _, row := range remedies.Rows(c.Time) {
		r.updates = append(r.updates, clusterUpdate{c.name, row})
	}
}

// printRemedies prints the updates that remove the matches from some of the affected containers. flags is the result of scopeFlags.
func printRemedies(w io.Writer, r searchResult, affected int, flags string, now time.Time) {
	if !r.hasImageUpdates {
		return
	}

	none := r.items[0].ID
	some := r.items[0].ID
	if hasSeveralIDs(r.items) {
		none = "any of the matches"
		some = "one or more of the matches"
	}

	remedied := 0
	for _, u := range r.updates {
		remedied += u.CountRemedied()
	}
	switch {
	case len(r.updates) == 0:
		printLine(w, "No update is known to remove %s.", none)
	case remedied == 0:
		printLine(w, "No recommended update removes %s:", none)
		fmt.Fprintln(w)
	default:
		printLine(w, "Updates remove %s from %d of %s:", some, remedied, findings.FormatCount(affected, "container"))
		fmt.Fprintln(w)
	}

	causes := nextstep.Causes{}
	for _, u := range r.updates {
		place := withCluster(u.Cluster, triage.FormatNames(u.Namespaces))
		printLine(w, "%s (%s in %s)", u.Heading(), findings.FormatCount(len(u.Findings), "container"), place)
		printLine(w, "%s: %s", u.State.Label(), causes.Shorten(u.Step, u.Title()).Describe(now))
		fmt.Fprintln(w)
	}

	if slices.ContainsFunc(r.items, func(o triage.Occurrence) bool { return o.Update == "" }) {
		unfinished := ""
		if r.searching > 0 {
			unfinished = fmt.Sprintf("Candor has not finished its search for %s. ", findings.FormatCount(r.searching, "container"))
		}
		printLine(w, "%sFor each image's next step, run: kubectl candor updates%s", unfinished, flags)
		fmt.Fprintln(w)
	}
}

func hasSeveralIDs(occurrences []triage.Occurrence) bool {
	return slices.ContainsFunc(occurrences, func(o triage.Occurrence) bool { return o.ID != occurrences[0].ID })
}
