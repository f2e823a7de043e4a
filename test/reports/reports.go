// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package reports lets tests parse scanner reports in the same way as the report controller does.
package reports

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
)

// Read returns one result for each subject of a report, skipping subjects that cannot be translated. If only some subjects can be
// identified, Read returns their results along with an error.
func Read(reportType findings.ReportType, report *unstructured.Unstructured) ([]findings.Report, error) {
	compacted, err := reportType.Compact(report)
	if err != nil {
		return nil, err
	}
	report = compacted.(*unstructured.Unstructured)
	subjects, err := reportType.Subjects(report)
	var results []findings.Report
	for _, subject := range subjects {
		if result, translateErr := reportType.Translate(report, subject); translateErr == nil {
			results = append(results, result)
		}
	}
	return results, err
}
