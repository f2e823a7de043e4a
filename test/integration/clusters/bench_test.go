// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/controller/candor/exporter"
)

var clusterCount = flag.Int("clusters", 200, "number of clusters that BenchmarkClusters simulates")

// recordScrape returns the output of a manager whose cluster has more IDs than the limit, of which 20 are new.
func recordScrape(b *testing.B) []byte {
	g, c := NewWithT(b), startCluster(b)
	scan := func(workload, first, count int) {
		ids := make([]string, count)
		for i := range ids {
			ids[i] = fmt.Sprintf("CVE-2026-%05d", first+i)
		}
		c.scan(fmt.Sprint("app-", workload), ids...)
	}
	for i := range 11 {
		scan(i, i*100, 200)
	}
	m := c.startManager()
	g.Eventually(m.series).Should(ContainElement("candor_vulnerabilities_open 1200"))
	c.clock.isCurrent.Store(true)
	scan(11, 5000, 20)
	g.Eventually(m.series).Should(ContainElement("candor_vulnerabilities_open 1220"))
	text, err := get(m.metrics.URL)
	g.Expect(err).NotTo(HaveOccurred())
	m.stop()
	return text
}

// BenchmarkClusters replays a manager's output to Prometheus as many clusters. Run it with -benchtime=1x.
func BenchmarkClusters(b *testing.B) {
	g, scrape := NewWithT(b), recordScrape(b)
	replay := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/plain; version=0.0.4")
		_, _ = w.Write(scrape)
	}))
	b.Cleanup(replay.Close)
	targets := map[string]string{}
	for i := range *clusterCount {
		targets[fmt.Sprint("cluster-", i)] = replay.URL
	}
	prometheus := startPrometheus(b, "20s", targets, strings.NewReplacer("interval: 2m", "interval: 30s"))
	g.Eventually(prometheus.query).WithArguments("sum(id:candor_vulnerability_clusters:count)", "").WithPolling(2 * time.Second).
		Should(HaveKeyWithValue("", float64(*clusterCount*exporter.MaxIDs)))
	// The rules' API reports an evaluation after it has ended, so wait for the next one.
	var status struct {
		Data struct {
			HeadStats struct{ NumSeries int }
			Groups    []struct {
				EvaluationTime float64
				LastEvaluation time.Time
			}
		}
	}
	readStatus := func(path string) {
		body, err := get("http://" + prometheus.address + "/api/v1/" + path)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(json.Unmarshal(body, &status)).To(Succeed())
	}
	complete := time.Now()
	g.Eventually(func() time.Time {
		readStatus("rules")
		return status.Data.Groups[0].LastEvaluation
	}).Should(BeTemporally(">", complete))

	panels := loadPanels(b, "CVE-2026-05000")
	g.Expect(prometheus.query(panels["Clusters with the selected vulnerability"][0], "cluster")).To(HaveLen(*clusterCount))
	for _, title := range slices.Sorted(maps.Keys(panels)) {
		times := make([]time.Duration, 5)
		for i := range times {
			start := time.Now()
			for _, expr := range panels[title] {
				g.Expect(prometheus.query(expr, "")).Error().NotTo(HaveOccurred())
			}
			times[i] = time.Since(start)
		}
		slices.Sort(times)
		b.Logf("Panel %q: %s (median of 5)", title, times[2].Round(100*time.Microsecond))
	}
	readStatus("status/tsdb")
	_, peak, _ := strings.Cut(readFile(b, fmt.Sprintf("/proc/%d/status", prometheus.pid)), "VmHWM:")
	b.Logf("%d clusters: %d series, %d KiB for each scrape, %.2f s for the rules, %s KiB peak memory of Prometheus",
		*clusterCount, status.Data.HeadStats.NumSeries, len(scrape)>>10, status.Data.Groups[0].EvaluationTime, strings.Fields(peak)[0])
	b.ReportMetric(0, "ns/op")
}
