// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/candor-dev/candor/internal/cluster/metrics"
	"github.com/candor-dev/candor/internal/controller/candor/exporter"
	"github.com/candor-dev/candor/internal/controller/candor/imageupdate"
	"github.com/candor-dev/candor/internal/controller/candor/pullrequest"
	fleetcontroller "github.com/candor-dev/candor/internal/controller/fleetmanagement"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/receiver"
	"github.com/candor-dev/candor/internal/fleet/client"
)

// descPattern extracts the name, help text and labels from the output of prometheus.Desc.String. Parsing is necessary because Desc has no
// accessors for these fields.
var descPattern = regexp.MustCompile(`fqName: "(.*?)", help: "(.*?)", .*variableLabels: \{(.*)\}\}`)

func metricsPage() (string, error) {
	var rows table
	collectors := slices.Concat(metrics.NewMetrics(nil).Collectors(), llm.NewMetrics().Collectors(), fleetcontroller.NewMetrics().Collectors(), client.NewMetrics().Collectors(),
		receiver.NewMetrics(nil).Collectors(), pullrequest.NewMetrics().Collectors(), imageupdate.NewMetrics().Collectors(),
		[]prometheus.Collector{&exporter.Exporter{}})
	for _, collector := range collectors {
		descriptions := make(chan *prometheus.Desc, 16)
		collector.Describe(descriptions)
		close(descriptions)
		for d := range descriptions {
			match := descPattern.FindStringSubmatch(d.String())
			if match == nil {
				return "", fmt.Errorf("cannot parse the metric description %s: update descPattern", d)
			}
			rows = append(rows, []string{
				inlineCode(match[1]), metricType(collector, match[1]), strings.ReplaceAll(match[3], ",", ", "), match[2],
			})
		}
	}
	slices.SortFunc(rows, slices.Compare[[]string])
	drops, err := valuesTable("reason", "internal/findings/report.go")
	outcomes, outcomesErr := valuesTable("outcome", "internal/findings/llm/error.go")
	rejections, rejectionsErr := valuesTable("reason", "internal/findings/receiver/reason.go")
	results, resultsErr := valuesTable("result", "internal/findings/receiver/result.go")
	return "To enable the metrics endpoint, set `--metrics-bind-address`. The endpoint also serves metrics from controller-runtime, client-go and the Go\n" +
		"runtime. Labels never include resource or namespace names.\n\n" + append(table{{"Name", "Type", "Labels", "Meaning"}}, rows...).String() +
		"\n## Reasons for `candor_reports_dropped_total`\n\n" + drops.String() +
		"\n## Outcomes of `candor_llm_calls_total`\n\n`Succeeded` means that the LLM returned a valid explanation. The other values identify the cause of a failure.\n\n" +
		outcomes.String() +
		"\n## Results of `candor_signals_received_total`\n\n" + results.String() +
		"\n## Reasons for `candor_signals_refused_total`\n\n" + rejections.String(), errors.Join(err, outcomesErr, rejectionsErr, resultsErr)
}

// valuesTable returns a table of the possible values of label. The values are the string constants in the Go file at path.
func valuesTable(label, path string) (table, error) {
	rows := table{{inlineCode(label), "Meaning"}}
	all, err := parseConstants(path)
	for _, c := range all {
		rows = append(rows, []string{inlineCode(c.value), c.meaning})
	}
	return rows, err
}

// metricType infers a metric's type from its collector and name, because prometheus.Desc does not record the type.
func metricType(collector prometheus.Collector, name string) string {
	switch collector.(type) {
	case prometheus.Histogram, *prometheus.HistogramVec:
		return "histogram"
	}
	if strings.HasSuffix(name, "_total") {
		return "counter"
	}
	return "gauge"
}
