// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/common/model"
	"github.com/prometheus/common/promslog"
	"github.com/prometheus/prometheus/model/rulefmt"
	"sigs.k8s.io/yaml"
)

const centralRulesFile = "../../../config/prometheus/clusters.yaml"

func loadCentralAlerts(t *testing.T) []rulefmt.Rule {
	t.Helper()
	content, err := os.ReadFile(centralRulesFile)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	groups, errs := rulefmt.Parse(content, false, model.UTF8Validation, promQL, promslog.NewNopLogger())
	NewWithT(t).Expect(errs).To(BeEmpty())
	return slices.DeleteFunc(groups.Groups[0].Rules, func(r rulefmt.Rule) bool { return r.Alert == "" })
}

// report is a pod's report of one ID. The times are relative to the start of the test.
type report struct {
	cluster, pod           string
	from, until, firstSeen time.Duration
	isBacklog              bool
}

// pushInterval is the interval of Red Hat ACM, which is the longest that the rules must support.
const pushInterval = 5 * time.Minute

func (r report) series() []object {
	values := func(value float64) string {
		text := fmt.Sprintf("%.0f+0x%d stale", value, (r.until-r.from)/pushInterval)
		if r.from > 0 {
			return fmt.Sprintf("_x%d %s", r.from/pushInterval, text)
		}
		return text
	}
	target := fmt.Sprintf("cluster=%q, pod=%q", r.cluster, r.pod)
	return []object{
		{"series": fmt.Sprintf(`candor_vulnerabilities_open{%s}`, target), "values": values(1)},
		{"series": fmt.Sprintf(`candor_vulnerability_containers{%s, id="CVE-1", severity="HIGH"}`, target), "values": values(3)},
		{
			"series": fmt.Sprintf(`candor_vulnerability_first_seen_timestamp_seconds{%s, id="CVE-1", backlog="%t"}`, target, r.isBacklog),
			"values": values(r.firstSeen.Seconds()),
		},
	}
}

func TestCentralRules(t *testing.T) {
	const hour, minute, isNew, silentA = time.Hour, time.Minute, `{alertname="CandorNewVulnerability", id="CVE-1"}`, `{alertname="CandorClusterSilent", cluster="a"}`
	type firing = map[time.Duration][]string
	var tests []object
	for name, test := range map[string]struct {
		reports []report
		want    firing
	}{
		"an ID that spreads has one alert, until a day after its first sighting": {
			[]report{{cluster: "a", until: 4 * hour, firstSeen: -21 * hour}, {cluster: "b", from: hour, until: 4 * hour, firstSeen: hour}},
			firing{10 * minute: {isNew}, 70 * minute: {isNew}, 170 * minute: {isNew}, 190 * minute: nil},
		},
		"the first day of a cluster announces nothing": {
			[]report{{cluster: "a", until: hour, isBacklog: true}}, firing{30 * minute: nil},
		},
		"a newly connected cluster does not announce old IDs": {
			[]report{{cluster: "a", from: hour, until: 2 * hour, firstSeen: -48 * hour}}, firing{90 * minute: nil},
		},
		"another cluster's first day does not hide a new ID": {
			[]report{{cluster: "a", until: hour, isBacklog: true}, {cluster: "b", until: hour}}, firing{30 * minute: {isNew}},
		},
		"an old ID is not new in a further cluster, even after the first goes silent": {
			[]report{{cluster: "a", until: hour, firstSeen: -48 * hour, isBacklog: true}, {cluster: "b", until: 3 * hour}},
			firing{30 * minute: nil, 2 * hour: {silentA}},
		},
		"a silent cluster resolves nothing": {
			[]report{{cluster: "a", until: hour}}, firing{70 * minute: {isNew}, 84 * minute: {isNew, silentA}, 4 * hour: {isNew, silentA}},
		},
		"a failover changes nothing": {
			[]report{{cluster: "a", pod: "old", until: hour}, {cluster: "a", pod: "new", from: 70 * minute, until: 2 * hour}},
			firing{66 * minute: {isNew}, 68 * minute: {isNew}, 72 * minute: {isNew}, 80 * minute: {isNew}},
		},
	} {
		var input, checks []object
		for _, r := range test.reports {
			input = append(input, r.series()...)
		}
		for at, alerts := range test.want {
			var samples []object
			for _, alert := range alerts {
				samples = append(samples, object{"labels": alert, "value": 1})
			}
			checks = append(checks, object{
				"eval_time": at.String(), "expr": `count by (alertname, id, cluster) (ALERTS{alertstate="firing"})`, "exp_samples": samples,
			})
			if test.reports[0].pod != "" {
				checks = append(checks, object{
					"eval_time": at.String(), "expr": "sum(id:candor_vulnerability_clusters:count)", "exp_samples": []object{{"labels": "{}", "value": 1}},
				})
			}
		}
		tests = append(tests, object{"name": name, "interval": pushInterval.String(), "input_series": input, "promql_expr_test": checks})
	}
	g, path := NewWithT(t), filepath.Join(t.TempDir(), "test.yaml")
	rules, err := filepath.Abs(centralRulesFile)
	g.Expect(err).NotTo(HaveOccurred())
	file, err := yaml.Marshal(object{"rule_files": []string{rules}, "evaluation_interval": "2m", "tests": tests})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(os.WriteFile(path, file, 0o600)).To(Succeed())
	promtool(t, "check", "rules", rules)
	promtool(t, "test", "rules", path)
}
