// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"os"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func TestChartShipsTheCentralRulesAndDashboard(t *testing.T) {
	g := NewWithT(t)
	rendered := mustRender(t, "{metrics: {vulnerabilities: true}, alerts: {clusters: true}, grafana: {dashboards: {clusters: true}}}")
	rules, err := os.ReadFile(root + "/config/prometheus/clusters.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(yaml.Marshal(rendered["PrometheusRule candor-clusters-rules"]["spec"])).To(MatchYAML(rules))
	dashboard, err := os.ReadFile(root + "/config/grafana/clusters.json")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(rendered["ConfigMap candor-clusters-dashboard"]["data"]).To(HaveKeyWithValue("candor-clusters.json", MatchJSON(dashboard)))
	g.Expect(yaml.Marshal(rendered.deployment())).To(ContainSubstring("CANDOR_VULNERABILITY_METRICS"))

	_, err = render(t, parseValues(t, "metrics: {vulnerabilities: true, enabled: false}"))
	g.Expect(err).To(MatchError(ContainSubstring("requires metrics.enabled")))
}
