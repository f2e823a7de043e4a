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
// Suppression applies. It also finds the failed and excepted rules in policy reports, by their history.CheckKey.
func (c *Cluster) FindVulnerabilities(
	ctx context.Context, providers []string, includes func(namespace string) bool, keys sets.Set[string],
) (map[string][]findings.Identity, error) {
	containers := map[string][]findings.Identity{}
	for _, reportType := range c.ReportTypes {
		if !reportType.CanContainCVEs() || !slices.Contains(providers, reportType.Provider) {
			continue
		}
		keyOf := history.Key
		if reportType.Class == findings.ClassCheck {
			keyOf = history.CheckKey
		}
		isWanted := func(id string) bool { return keys.Has(keyOf(id)) }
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
			reported := sets.New[string]()
			for _, e := range view.Report.Entries {
				reported.Insert(keyOf(e.ID))
			}
			for _, rule := range view.Report.Excepted {
				reported.Insert(keyOf(rule))
			}
			for key := range reported.Intersection(keys) {
				containers[key] = append(containers[key], id)
			}
		}
	}
	return containers, nil
}
