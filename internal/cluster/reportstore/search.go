// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// FindVulnerabilities returns the containers whose current reports have one of the IDs, by its history.Key. No policy's filter and no
// Suppression applies.
func (c *Cluster) FindVulnerabilities(
	ctx context.Context, providers []string, includes func(namespace string) bool, keys sets.Set[string],
) (map[string][]findings.Identity, error) {
	isWanted := func(id string) bool { return keys.Has(history.Key(id)) }
	containers := map[string][]findings.Identity{}
	for _, reportType := range c.ReportTypes {
		if reportType.Class != findings.ClassVulnerability || !slices.Contains(providers, reportType.Provider) {
			continue
		}
		for _, subject := range c.Pool.FindSubjects(reportType.Provider, isWanted) {
			if !includes(subject.Namespace) {
				continue
			}
			id, view, err := c.readWorkload(ctx, reportType, subject) // the subject can be an idle revision
			if err != nil {
				return nil, err
			}
			if view.Report == nil {
				continue
			}
			for key := range history.Keys(view.Report.Entries).Intersection(keys) {
				containers[key] = append(containers[key], id)
			}
		}
	}
	return containers, nil
}
