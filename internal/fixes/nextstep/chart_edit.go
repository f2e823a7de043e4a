// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// describeChartEdit names the field to change, if a user has to update a chart without a pull request. origin can be nil.
func describeChartEdit(s Step, origin *candorv1alpha1.Origin) Sentences {
	chart := s.Candidate.Chart
	isPromoted := s.Reason == candorv1alpha1.ReasonPromotionRequired // Kargo would undo the edit
	if chart == nil || !s.needsUser() || s.isUnderWay() || isPromoted {
		return nil
	}

	field := describeVersionField(origin, chart)
	return say(RoleBackground, own("To update the chart, set "), quote(field), own(" to "), quote(chart.Version), own("."))
}

func describeVersionField(o *candorv1alpha1.Origin, chart *candorv1alpha1.ChartUpdate) string {
	if o == nil || o.Chart != chart.Name {
		return "the version of " + chart.Name + " in Git (dependencies in Chart.yaml, helmCharts in kustomization.yaml, or the release)"
	}

	resource := o.Kind + " " + o.Namespace + "/" + o.Name
	switch {
	case o.Kind == "Application":
		return "targetRevision of the chart's source in " + resource
	case strings.HasPrefix(chart.Repository, "oci://"):
		return "spec.chart.spec.version of " + resource + " (with an OCIRepository, ref.tag in that resource or in spec.chart.spec)"
	default:
		return "spec.chart.spec.version of " + resource
	}
}
