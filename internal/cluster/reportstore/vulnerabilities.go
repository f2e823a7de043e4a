// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"slices"
	"strings"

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
		isWanted := func(id string) bool { return len(matchingKeys(reportType, id, keys)) > 0 }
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
				reported.Insert(matchingKeys(reportType, e.ID, keys)...)
			}
			for _, rule := range view.Report.Excepted {
				reported.Insert(matchingKeys(reportType, rule, keys)...)
			}
			for key := range reported {
				containers[key] = append(containers[key], id)
			}
		}
	}
	return containers, nil
}

// matchingKeys returns the keys that a reported ID stands for. A policy that fails without naming a rule stands for each of its rules,
// because it may have been rewritten as a kind without rules.
func matchingKeys(reportType findings.ReportType, id string, keys sets.Set[string]) []string {
	if reportType.Class != findings.ClassCheck {
		if key := history.Key(id); keys.Has(key) {
			return []string{key}
		}
		return nil
	}
	var matching []string
	own := history.CheckKey(id)
	for key := range keys {
		if key == own || strings.HasPrefix(key, own+"/") {
			matching = append(matching, key)
		}
	}
	return matching
}
