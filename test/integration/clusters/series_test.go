// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/inspect/plugin"
	"github.com/candor-dev/candor/test/support/builder"
)

func runPlugin(t *testing.T, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	cmd := plugin.NewCommand("test")
	cmd.SetOut(&out)
	cmd.SetErr(io.Discard)
	cmd.SetArgs(args)
	NewWithT(t).Expect(cmd.ExecuteContext(t.Context())).To(Succeed())
	return out.String()
}

func containersLine(id string, containers int) string {
	return fmt.Sprintf(`candor_vulnerability_containers{exploited="false",fixable="true",id=%q,severity="CRITICAL"} %d`, id, containers)
}

// exportedSeries returns the series that the open rows of the plugin's export call for.
func exportedSeries(t *testing.T, c *cluster, newID string) []string {
	t.Helper()
	g := NewWithT(t)
	rows, err := csv.NewReader(strings.NewReader(runPlugin(t, "export", "-A", "-o=csv", "--kubeconfig="+c.kubeconfig))).ReadAll()
	g.Expect(err).NotTo(HaveOccurred())
	times := map[string][]time.Time{}
	for _, row := range rows[1:] {
		cell := func(column string) string { return row[slices.Index(rows[0], column)] }
		if id := cell("Vulnerability"); id != "" && cell("State") == "Open" {
			seen, err := time.Parse(time.DateTime, cell("First seen (UTC)"))
			g.Expect(err).NotTo(HaveOccurred())
			times[id] = append(times[id], seen)
		}
	}
	lines := []string{"candor_vulnerabilities_omitted 0", fmt.Sprint("candor_vulnerabilities_open ", len(times))}
	for id, all := range times {
		lines = append(lines, containersLine(id, len(all)), fmt.Sprintf(`candor_vulnerability_first_seen_timestamp_seconds{backlog="%t",id=%q} %g`,
			id != newID, id, float64(slices.MinFunc(all, time.Time.Compare).Unix())))
	}
	return lines
}

func TestSeriesAgreeWithThePluginAndSurviveAFailover(t *testing.T) {
	const suppressed, notAffected, common, added = "CVE-2026-1001", "CVE-2026-1002", "CVE-2026-1003", "CVE-2026-1004"
	g, c := NewWithT(t), startCluster(t)
	named := metav1.ObjectMeta{Namespace: namespace, Name: "vex"}
	c.create(
		&corev1.ConfigMap{ObjectMeta: named, Data: map[string]string{"vex.json": `{"@context": "https://openvex.dev/ns/v0.2.0", "author": "Vendor",
			"timestamp": "2026-01-01T00:00:00Z", "statements": [{"vulnerability": {"name": "` + notAffected + `"}, "status": "not_affected",
			"products": [{"@id": "pkg:oci/nginx"}], "justification": "component_not_present"}]}`}},
		&rbacv1.Role{ObjectMeta: named, Rules: []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"configmaps"}, Verbs: []string{"get"}}}},
		&rbacv1.RoleBinding{
			ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: "vex"},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.GroupKind, Name: "system:authenticated"}},
		},
	)
	for _, workload := range []string{"web", "api", "db"} {
		c.scan(workload, suppressed, notAffected, common)
	}
	leader := c.startManager()
	g.Eventually(leader.series).Should(ContainElements(containersLine(suppressed, 3), containersLine(notAffected, 3)))
	standby := c.startManager()

	c.clock.isCurrent.Store(true)
	c.scan("db", suppressed, notAffected, common, added)
	c.create(builder.Suppression(namespace, "accepted", "", func(s *candorv1alpha1.Suppression) {
		s.Spec.VulnerabilityIDs, s.Spec.Workload = []string{suppressed}, &candorv1alpha1.WorkloadReference{Kind: "StatefulSet", Name: "web"}
	}), &candorv1alpha1.VEXSource{ObjectMeta: metav1.ObjectMeta{Name: "vendor"}, Spec: candorv1alpha1.VEXSourceSpec{
		ConfigMapRef: &candorv1alpha1.ConfigMapKeyReference{Namespace: namespace, Name: "vex"}, ImageRepositories: []string{"docker.io/library/nginx"},
	}})
	g.Eventually(leader.series).Should(ContainElements(
		containersLine(suppressed, 2), containersLine(common, 3), containersLine(added, 1), "candor_vulnerabilities_open 3"))
	want := exportedSeries(t, c, added)
	g.Expect(leader.series()).To(ConsistOf(want))
	g.Expect(standby.series()).To(BeEmpty())

	leader.stop()
	var first []string
	g.Eventually(func() (_ []string, err error) {
		first, err = standby.series()
		return first, err
	}).WithPolling(10 * time.Millisecond).ShouldNot(BeEmpty())
	g.Expect(first).To(ConsistOf(want), "the first scrape of the new leader")

	config, err := c.ManagerConfig(t.Context())
	g.Expect(err).NotTo(HaveOccurred())
	for flag, remedy := range map[string]string{"--enable-report-controller=false": "report controller", "--metrics-bind-address=0": "metrics endpoint"} {
		o, err := app.Parse([]string{"--vulnerability-metrics", "--health-probe-bind-address=0", flag})
		g.Expect(err).NotTo(HaveOccurred())
		_, err = app.New(t.Context(), config, o, app.Dependencies{SkipNameValidation: true})
		g.Expect(err).To(MatchError(ContainSubstring("--vulnerability-metrics: requires the " + remedy)))
	}
}
