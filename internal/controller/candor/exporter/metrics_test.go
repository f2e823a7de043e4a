// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package exporter

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestSeriesAreLimitedAndAScrapeComputesNothing(t *testing.T) {
	g, e := NewWithT(t), &Exporter{Clock: clock.RealClock{}}
	registry := prometheus.NewPedanticRegistry()
	g.Expect(registry.Register(e)).To(Succeed())
	g.Expect(registry.Gather()).To(BeEmpty(), "before the Findings are read")

	ids := make([]string, MaxIDs+7)
	for i := range ids {
		ids[i] = fmt.Sprint("CVE-2026-", i)
	}
	f := &candorv1alpha1.Finding{}
	f.Spec.History = &candorv1alpha1.History{Open: []candorv1alpha1.EntryGroup{
		{IDs: strings.Join(ids, " "), EntryDates: candorv1alpha1.EntryDates{Severity: "HIGH", FirstSeenTime: metav1.Unix(1e9, 0)}},
	}}
	object, err := summarize(f)
	g.Expect(err).NotTo(HaveOccurred())
	e.update([]any{object})

	families, err := registry.Gather()
	g.Expect(err).NotTo(HaveOccurred())
	var got []string
	for _, family := range families {
		got = append(got, fmt.Sprintf("%d %s %.0f", len(family.Metric), family.GetName(), family.Metric[0].GetGauge().GetValue()))
	}
	g.Expect(got).To(ConsistOf("1 candor_vulnerabilities_omitted 7", "1 candor_vulnerabilities_open 1007",
		"1000 candor_vulnerability_containers 1", "1000 candor_vulnerability_first_seen_timestamp_seconds 1000000000"))
	ch := make(chan prometheus.Metric, 5*MaxIDs)
	g.Expect(testing.AllocsPerRun(1, func() { e.Collect(ch) })).To(BeZero())
}
