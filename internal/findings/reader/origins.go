// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Origin identifies a report that entries came from.
type Origin = candorv1alpha1.ReportReference

// Origins returns the reports that contribute a selected entry. It omits reports about pods, which routinely end with their pod.
func (v View) Origins(isSelected func(findings.Entry) bool) []Origin {
	var origins []Origin
	for _, part := range v.parts {
		if part.Subject.Kind != PodKind && slices.ContainsFunc(part.Entries, isSelected) {
			origins = append(origins, originOf(part))
		}
	}
	return origins
}

// CheckOrigins returns a Gap if one of the previous reports is missing although its resource still counts. If several tools report on a
// workload, the remaining reports would otherwise appear to prove that the missing report's entries are gone.
func (v View) CheckOrigins(reportType findings.ReportType, previous []Origin) *Gap {
	for _, origin := range previous {
		resource := Ref(origin.Resource)
		if v.controllers[resource] && !slices.ContainsFunc(v.parts, func(part findings.Report) bool { return originOf(part) == origin }) {
			return &Gap{MissingReport: origin, Message: fmt.Sprintf(
				"%s %s no longer has results for %s. Check the tool that wrote it.", reportType.Kind.Kind, origin.Name, resource)}
		}
	}
	return nil
}

func originOf(report findings.Report) Origin {
	return Origin{Name: report.Name, Resource: candorv1alpha1.WorkloadReference{Kind: report.Subject.Kind, Name: report.Subject.Name}}
}
