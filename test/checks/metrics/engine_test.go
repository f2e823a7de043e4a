// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package metrics tests the dashboard in config/grafana and the alerts in config/prometheus. The tests check every query against metrics
// from a running manager. They also use promtool to verify that alerts fire when they should.
package metrics

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/util/annotations"
)

// step is both the sample interval and the rule evaluation interval.
const step = time.Minute

var (
	promQL = parser.NewParser(parser.Options{})
	engine = promql.NewEngine(promql.EngineOpts{MaxSamples: 1_000_000, Timeout: time.Minute, LookbackDelta: 5 * time.Minute, Parser: promQL})
)

// memoryStorage holds the series for the Prometheus engine.
type memoryStorage []promql.Series

// load adds series written in promtool's test notation, such as `candor_llm_paused 0x4 1x30`. Samples start at Unix time 0 and are one step
// apart.
func (m *memoryStorage) load(t *testing.T, descriptions ...string) {
	t.Helper()
	for _, d := range descriptions {
		metric, values, err := promQL.ParseSeriesDesc(d)
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), d)
		series := promql.Series{Metric: metric}
		for i, v := range values {
			if !v.Omitted {
				series.Floats = append(series.Floats, promql.FPoint{T: (time.Duration(i) * step).Milliseconds(), F: v.Value})
			}
		}
		*m = append(*m, series)
	}
}

// evaluate runs a query at the given offset from Unix time 0.
func (m memoryStorage) evaluate(t *testing.T, query string, at time.Duration) promql.Vector {
	t.Helper()
	g := NewWithT(t)
	q, err := engine.NewInstantQuery(context.Background(), m, nil, query, time.UnixMilli(0).Add(at))
	g.Expect(err).NotTo(HaveOccurred(), query)
	defer q.Close()
	result := q.Exec(context.Background())
	g.Expect(result.Err).NotTo(HaveOccurred(), query)
	vector, err := result.Vector()
	g.Expect(err).NotTo(HaveOccurred(), query)
	return slices.Clone(vector)
}

// Querier implements storage.Queryable.
func (m memoryStorage) Querier(mint, maxt int64) (storage.Querier, error) {
	return querier{Querier: storage.NoopQuerier(), memoryStorage: m, mint: mint, maxt: maxt}, nil
}

type querier struct {
	storage.Querier
	memoryStorage
	mint, maxt int64
}

// Select implements storage.Querier.
func (q querier) Select(_ context.Context, _ bool, _ *storage.SelectHints, matchers ...*labels.Matcher) storage.SeriesSet {
	var found []storage.Series
	for _, s := range q.memoryStorage {
		if slices.ContainsFunc(matchers, func(m *labels.Matcher) bool { return !m.Matches(s.Metric.Get(m.Name)) }) {
			continue
		}
		within := promql.Series{Metric: s.Metric}
		for _, point := range s.Floats {
			if point.T >= q.mint && point.T <= q.maxt {
				within.Floats = append(within.Floats, point)
			}
		}
		found = append(found, promql.NewStorageSeries(within))
	}
	return &seriesSet{series: found}
}

// seriesSet implements storage.SeriesSet. The series are not sorted.
type seriesSet struct {
	series []storage.Series
	next   int
}

func (s *seriesSet) Next() bool                        { s.next++; return s.next <= len(s.series) }
func (s *seriesSet) At() storage.Series                { return s.series[s.next-1] }
func (s *seriesSet) Err() error                        { return nil }
func (s *seriesSet) Warnings() annotations.Annotations { return nil }

// formatSamples returns one line for each sample, in sorted order. Each line contains the sample's labels and value.
func formatSamples(vector promql.Vector) []string {
	lines := []string{}
	for _, sample := range vector {
		lines = append(lines, fmt.Sprintf("%s %g", sample.Metric, sample.F))
	}
	slices.Sort(lines)
	return lines
}
