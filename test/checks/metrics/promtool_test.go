// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"os/exec"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/test/support/needs"
)

// promtool runs the promtool binary with the given arguments. If the command returns an error, the test fails.
func promtool(t *testing.T, arguments ...string) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), needs.Program(t, "promtool"), arguments...).CombinedOutput()
	if err != nil {
		t.Fatalf("promtool %s: %s\n%s", strings.Join(arguments, " "), err, out)
	}
}

type object = map[string]any

// promtoolTestFile returns a promtool test file. The test asserts that the expected alerts, and no others, are firing at the given time.
// Write each alert in series notation, for example CandorDown{severity="critical"}.
func promtoolTestFile(t *testing.T, rules, name string, series []string, at time.Duration, want []string) []byte {
	t.Helper()
	g := NewWithT(t)
	var input, firing []object
	for _, s := range series {
		end := strings.LastIndex(s, "}") + 1
		input = append(input, object{"series": s[:end], "values": s[end:]})
	}
	for _, alert := range want {
		metric, err := promQL.ParseMetric(alert)
		g.Expect(err).NotTo(HaveOccurred(), alert)
		firing = append(firing, object{"value": 1, "labels": labels.NewBuilder(metric).
			Set(model.MetricNameLabel, "ALERTS").Set(model.AlertNameLabel, metric.Get(model.MetricNameLabel)).Set("alertstate", "firing").Labels().String()})
	}
	file, err := yaml.Marshal(object{
		"rule_files":          []string{rules},
		"evaluation_interval": step.String(),
		"tests": []object{{
			"name":             name,
			"interval":         step.String(),
			"input_series":     input,
			"promql_expr_test": []object{{"eval_time": at.String(), "expr": `ALERTS{alertstate="firing"}`, "exp_samples": firing}},
		}},
	})
	g.Expect(err).NotTo(HaveOccurred())
	return file
}
