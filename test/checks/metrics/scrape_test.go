// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"strconv"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql"
)

const samples = 90

// simulateScrapes simulates repeated scrapes of a pod. Gauges stay constant. On every scrape, each counter increases by its value in f.
func (f families) simulateScrapes(pod string) memoryStorage {
	var m memoryStorage
	for name, family := range f {
		for _, metric := range family.GetMetric() {
			add := func(name string, value float64, grows bool, more ...string) {
				m = append(m, generateSeries(seriesLabels(name, pod, metric.GetLabel(), more), value, grows))
			}
			switch family.GetType() {
			case dto.MetricType_COUNTER:
				add(name, metric.GetCounter().GetValue(), true)
			case dto.MetricType_GAUGE:
				add(name, metric.GetGauge().GetValue(), false)
			case dto.MetricType_HISTOGRAM:
				h := metric.GetHistogram()
				for _, b := range h.GetBucket() {
					add(name+"_bucket", float64(b.GetCumulativeCount()), true, "le", strconv.FormatFloat(b.GetUpperBound(), 'g', -1, 64))
				}
				add(name+"_bucket", float64(h.GetSampleCount()), true, "le", "+Inf")
				add(name+"_sum", h.GetSampleSum(), true)
				add(name+"_count", float64(h.GetSampleCount()), true)
			}
		}
	}
	return m
}

func seriesLabels(name, pod string, own []*dto.LabelPair, more []string) labels.Labels {
	all := append([]string{model.MetricNameLabel, name, "namespace", "candor-system", "job", "candor", "pod", pod}, more...)
	for _, pair := range own {
		if pair.GetValue() != "" { // Prometheus drops empty labels
			all = append(all, pair.GetName(), pair.GetValue())
		}
	}
	return labels.FromStrings(all...)
}

func generateSeries(metric labels.Labels, value float64, grows bool) promql.Series {
	series := promql.Series{Metric: metric}
	for i := range samples {
		v := value
		if grows {
			v *= float64(i + 1)
		}
		series.Floats = append(series.Floats, promql.FPoint{T: (time.Duration(i) * step).Milliseconds(), F: v})
	}
	return series
}
