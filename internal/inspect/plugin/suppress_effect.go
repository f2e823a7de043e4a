// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	statusTimeout      = 5 * time.Second
	statusPollInterval = 200 * time.Millisecond
)

// awaitStatus returns a new Suppression with its status, or s if the manager does not write one in time or the user cannot read it. Only
// the status shows the effect of the cluster's policies, which most users cannot read.
func awaitStatus(ctx context.Context, c client.Reader, s *candorv1alpha1.Suppression) *candorv1alpha1.Suppression {
	var stored candorv1alpha1.Suppression
	err := wait.PollUntilContextTimeout(ctx, statusPollInterval, statusTimeout, true, func(ctx context.Context) (bool, error) {
		err := c.Get(ctx, client.ObjectKeyFromObject(s), &stored)
		return hasStatus(&stored), err
	})
	if err != nil {
		return s
	}
	return &stored
}

func hasStatus(s *candorv1alpha1.Suppression) bool { return s.Status.ObservedGeneration > 0 }

// describeEffect returns the lines that describe what is in force. matched holds the open IDs that the selectors of s match.
func (in *suppressOptions) describeEffect(s *candorv1alpha1.Suppression, matched []*triage.Record) []string {
	var hidden, ignored []*triage.Record
	for _, r := range matched {
		if slices.Contains(s.Status.IgnoredProviders, r.Finding.Spec.Source.Provider) {
			ignored = append(ignored, r)
		} else {
			hidden = append(hidden, r)
		}
	}

	var lines []string
	if len(ignored) > 0 {
		lines = append(lines, fmt.Sprintf("Warning: the Suppression has no effect on %s, because a ClusterSignalPolicy ignores it. "+
			"Ask an administrator for a ClusterSuppression.", triage.FormatNames(listIDs(ignored))))
		if len(hidden) == 0 {
			return lines
		}
	}

	lines = slices.Concat(lines, describeHidden(hidden), describeEnd(s))
	if exploited := listExploitedIDs(hidden); len(exploited) > 0 && len(in.ids) > 0 { // otherwise, confirm has warned
		lines = append(lines, fmt.Sprintf("Warning: attackers are known to exploit %s.", strings.Join(exploited, ", ")))
	}
	if !hasStatus(s) && in.dryRun == "none" {
		lines = append(lines, fmt.Sprintf("Warning: Candor has not confirmed the Suppression yet, and a policy may shorten or ignore it. "+
			"To check, run: kubectl get suppression %s -n %s -o wide", s.Name, s.Namespace))
	}
	return lines
}

func describeHidden(hidden []*triage.Record) []string {
	ids := listIDs(hidden)
	if len(ids) == 0 {
		return []string{"The Suppression hides no recorded ID that is open now."}
	}

	amount := triage.Window{}.Count(hidden, triage.StateAll).String()
	if slices.ContainsFunc(hidden, func(r *triage.Record) bool { return !r.IsVulnerability }) {
		amount = findings.FormatCount(len(ids), "ID")
	}

	lines := []string{fmt.Sprintf("The Suppression hides %s: %s.", amount, triage.FormatNames(ids))}
	if slices.ContainsFunc(hidden, func(r *triage.Record) bool { return r.Suppressed }) {
		lines = append(lines, "This includes IDs that another Suppression or a VEXSource already hides. Candor may not know whether they are exploited.")
	}
	return lines
}

// describeEnd includes the time of day, which shows that --until=1m is a minute and not a month.
func describeEnd(s *candorv1alpha1.Suppression) []string {
	var lines []string
	if s.Spec.UntilFixAvailable {
		lines = append(lines, "Each vulnerability is suppressed only until the scanner reports a fixed version.")
	}

	requested := s.Spec.ExpiresAt
	switch actual := s.Status.ExpirationTime; {
	case actual != nil && !actual.Equal(requested):
		lines = append(lines, fmt.Sprintf("The Suppression expires at %s, when it reaches the maximum age that the OperatingPolicy allows.",
			actual.UTC().Format(time.RFC3339)))
	case requested != nil:
		lines = append(lines, fmt.Sprintf("The Suppression expires at %s.", requested.UTC().Format(time.RFC3339)))
	}
	return lines
}

// listIDs returns the distinct IDs of the records, most urgent first.
func listIDs(records []*triage.Record) []string {
	var ids []string
	for _, r := range slices.SortedStableFunc(slices.Values(records), triage.CompareRecords) {
		for _, id := range r.IDs {
			if !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

func listExploitedIDs(records []*triage.Record) []string {
	return listIDs(slices.DeleteFunc(slices.Clone(records), func(r *triage.Record) bool {
		// Earlier versions of the manager do not record the exploits of IDs that are suppressed one by one.
		before := r.EarlierStateAt(r.SuppressionTime.Add(-time.Second))
		wasExploited := r.Suppressed && before.Exploited
		return !r.IsExploited && !wasExploited
	}))
}
