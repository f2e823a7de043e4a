// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

const (
	namespace = "team-a"
	modelKey  = "key-of-the-test-0123456789"
)

// families holds the exported metrics, keyed by name.
type families map[string]*dto.MetricFamily

// collectMetrics runs a leader and a standby replica against a real API server and returns the metrics of each. Many metrics are exported
// only after their first use, so collectMetrics exercises the leader before it gathers the metrics.
func collectMetrics(t *testing.T) (leader, standby families) {
	t.Helper()
	needs.ControlPlane(t)
	g, ctx := NewWithT(t), t.Context()
	log.SetLogger(logr.Discard())
	cluster, err := kube.Start(kube.Options{Scheme: app.NewScheme()})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(cluster.Stop()).To(Succeed()) })
	g.Expect(cluster.InstallManagerRBAC(ctx)).To(Succeed())
	g.Expect(cluster.InstallTrivyCRDs(ctx)).To(Succeed())
	server := llmserver.Start(llmserver.Options{Key: modelKey})
	t.Cleanup(server.Close)
	fleet := startFleet(t)
	g.Eventually(startManager(t, cluster, fleet, nil)).WithTimeout(time.Minute).Should(BeClosed(), "the manager is the leader")
	standbyRegistry := prometheus.NewRegistry()
	startManager(t, cluster, fleet, standbyRegistry)
	createReports(ctx, g, cluster.Client, server)
	populateFleetMetrics(ctx, g, cluster.Client, fleet, startInventory(t))

	waitForMetrics(g, "candor_reports_dropped_total", "candor_llm_calls_total", "candor_explanations", "candor_notification_sinks",
		"candor_exploit_data_up")
	g.Expect(gather(g, metrics.Registry)).To(HaveKey("candor_finding_resolution_seconds"), "increase() needs the series before its first value")

	var web client.Object = builder.VulnerabilityReport(namespace, "StatefulSet", "web", "main", []any{}, builder.Tag("fixed"))
	stored := web.DeepCopyObject().(*unstructured.Unstructured)
	g.Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(web), stored)).To(Succeed())
	web.SetResourceVersion(stored.GetResourceVersion())
	g.Expect(cluster.Client.Update(ctx, web)).To(Succeed())
	waitForObservations(g, "candor_entry_fix_seconds", "candor_finding_resolution_seconds")
	return gather(g, metrics.Registry), gather(g, standbyRegistry)
}

// startManager starts a manager with leader election enabled. The returned channel is closed when the manager becomes the leader.
func startManager(t *testing.T, cluster *kube.Cluster, fleet *fleetserver.Server, registry app.Registry) <-chan struct{} {
	t.Helper()
	g := NewWithT(t)
	config, err := cluster.ManagerConfig(t.Context())
	g.Expect(err).NotTo(HaveOccurred())
	o := app.DefaultOptions()
	o.Memory.Container = 512 << 20
	o.HealthProbeBindAddress, o.LeaderElect, o.LeaderElectionNamespace = "0", true, "candor-system"
	o.Models.KeyDir = t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(o.Models.KeyDir, "anthropic-api-key"), []byte(modelKey), 0o600)).To(Succeed())
	useFleet(g, &o.Fleet, fleet, t.TempDir())
	ctx, cancel := context.WithCancel(context.Background())
	mgr, err := app.New(ctx, config, o, app.Dependencies{SkipNameValidation: true, Registry: registry})
	g.Expect(err).NotTo(HaveOccurred())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		g.Expect(<-ended).To(Succeed())
	})
	return mgr.Elected()
}

// createReports creates two valid reports and one that does not identify its workload. It also sets an LLM budget that allows only one
// explanation.
func createReports(ctx context.Context, g Gomega, c client.Client, server *llmserver.Server) {
	broken := builder.VulnerabilityReport(namespace, "StatefulSet", "broken", "main", []any{})
	unstructured.RemoveNestedField(broken.Object, "metadata", "labels", "trivy-operator.resource.name")
	broken.SetOwnerReferences(nil)
	for _, o := range []client.Object{
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}},
		&candorv1alpha1.OperatingPolicy{
			ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName},
			Spec: candorv1alpha1.OperatingPolicySpec{
				Model:  &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderAnthropic, Name: "some-model", BaseURL: server.AnthropicURL()},
				Budget: &candorv1alpha1.Budget{MaxCalls: ptr.To[int32](1)},

				ExploitData: &candorv1alpha1.ExploitData{KEV: &candorv1alpha1.DataSource{File: "missing.json"}},
			},
		},
		builder.Policy(namespace, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Webhook = &candorv1alpha1.Webhook{URL: "https://10.0.0.1"} // a blocked address
		}),
		builder.StatefulSet(namespace, "web"), builder.StatefulSet(namespace, "api"),
		builder.VulnerabilityReport(namespace, "StatefulSet", "web", "main", builder.Vulnerabilities(2, "CRITICAL")),
		builder.VulnerabilityReport(namespace, "StatefulSet", "api", "main", builder.Vulnerabilities(3, "HIGH")),
		broken,
	} {
		g.Expect(c.Create(ctx, o)).To(Succeed())
	}
}

// waitForMetrics waits until the leader exports all the named metrics.
func waitForMetrics(g Gomega, names ...string) {
	g.Eventually(func() (missing []string) {
		all := gather(g, metrics.Registry)
		for _, name := range names {
			if all[name] == nil {
				missing = append(missing, name)
			}
		}
		return missing
	}).WithTimeout(time.Minute).Should(BeEmpty(), "missing metrics")
}

// waitForObservations waits until each of the leader's named histograms has a value.
func waitForObservations(g Gomega, names ...string) {
	for _, name := range names {
		g.Eventually(func() (count uint64) {
			for _, metric := range gather(g, metrics.Registry)[name].GetMetric() {
				count += metric.GetHistogram().GetSampleCount()
			}
			return count
		}).WithTimeout(time.Minute).ShouldNot(BeZero(), name)
	}
}

func gather(g Gomega, from prometheus.Gatherer) families {
	list, err := from.Gather()
	g.Expect(err).NotTo(HaveOccurred())
	all := families{}
	for _, family := range list {
		all[family.GetName()] = family
	}
	return all
}
