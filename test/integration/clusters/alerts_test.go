// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/needs"
)

// inSeconds shortens the waits in the rules and the dashboard. test/checks/metrics tests the real durations.
var inSeconds = strings.NewReplacer("interval: 2m", "interval: 1s", "for: 5m", "for: 1s", "[15m]", "[10s]", "> 600", "> 15")

// startAlertmanager uses the guide's route, but also sends resolutions. The returned function lists each message's alerts.
func startAlertmanager(t *testing.T) (address string, messages func() []string) {
	var mu sync.Mutex
	var received []string
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var message struct {
			Alerts []struct {
				Status              string
				Labels, Annotations map[string]string
			}
		}
		if err := json.NewDecoder(r.Body).Decode(&message); err != nil {
			t.Error(err)
		}
		var alerts []string
		for _, a := range message.Alerts {
			alerts = append(alerts, fmt.Sprint(a.Status, " ", a.Labels["alertname"], " ", a.Labels["cluster"]+a.Labels["id"], " ", a.Annotations["dashboard_path"]))
		}
		slices.Sort(alerts)
		mu.Lock()
		defer mu.Unlock()
		received = append(received, strings.Join(alerts, ", "))
	}))
	t.Cleanup(receiver.Close)
	route, webhook := readExample(t, "route:")["route"].(object), []object{{"url": receiver.URL, "send_resolved": true}}
	route["group_wait"], route["group_interval"] = "1s", "1s"
	s := startServer(t, needs.Program(t, "alertmanager", "prometheus-alertmanager"), object{
		"route": route, "receivers": []object{{"name": "default", "webhook_configs": webhook}, {"name": "vulnerabilities", "webhook_configs": webhook}},
	}, "--storage.path="+t.TempDir(), "--cluster.listen-address=")
	return s.address, func() []string {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(received)
	}
}

// mergeKubeconfigs returns a file with a context for each cluster.
func mergeKubeconfigs(t *testing.T, clusters map[string]*cluster) string {
	g, merged, path := NewWithT(t), clientcmdapi.NewConfig(), filepath.Join(t.TempDir(), "kubeconfig")
	for name, c := range clusters {
		config, err := clientcmd.LoadFromFile(c.kubeconfig)
		g.Expect(err).NotTo(HaveOccurred())
		current := config.Contexts[config.CurrentContext]
		merged.Clusters[name], merged.AuthInfos[name] = config.Clusters[current.Cluster], config.AuthInfos[current.AuthInfo]
		merged.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name}
	}
	g.Expect(clientcmd.WriteToFile(*merged, path)).To(Succeed())
	return path
}

// addExploitAndUnscannedPod gives the dashboard's other columns something to count.
func addExploitAndUnscannedPod(t *testing.T, c *cluster, id string) {
	catalog := fmt.Appendf(nil, `{"dateReleased": %q, "vulnerabilities": [{"cveID": %q, "dateAdded": "2025-06-01"}]}`, time.Now().UTC().Format(time.DateOnly), id)
	NewWithT(t).Expect(os.WriteFile(filepath.Join(c.dir, "kev.json"), catalog, 0o600)).To(Succeed())
	policy := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	policy.Spec.ExploitData = &candorv1alpha1.ExploitData{KEV: &candorv1alpha1.DataSource{File: "kev.json"}}
	c.create(policy, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "default"}}, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "debug"},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "shell", Image: "busybox"}}},
	})
}

func TestOneMessageForAllClusters(t *testing.T) {
	if testing.Short() {
		t.Skip("make test-long runs this test")
	}
	const old, spreading, local = "CVE-2025-1001", "CVE-2026-2001", "CVE-2026-2002"
	type values = map[string]float64
	announce := func(id string) string {
		return "firing CandorNewVulnerability " + id + " /d/candor-clusters?var-id=" + id
	}
	g, names := NewWithT(t), []string{"eu", "us", "asia"}
	alertmanager, messages := startAlertmanager(t)
	clusters, managers, targets := map[string]*cluster{}, map[string]*manager{}, map[string]string{}
	for _, name := range names {
		clusters[name] = startCluster(t)
		clusters[name].scan("web", old)
		if name == "eu" {
			addExploitAndUnscannedPod(t, clusters[name], old)
		}
		managers[name] = clusters[name].startManager()
		targets[name] = managers[name].metrics.URL
		g.Eventually(managers[name].series).Should(ContainElement(containersLine(old, 1)))
		clusters[name].clock.isCurrent.Store(true)
	}
	prometheus := startPrometheus(t, "2s", targets, inSeconds, alertmanager)
	panel := func(title string, column int, label string) AsyncAssertion {
		return g.Eventually(prometheus.query).WithArguments(inSeconds.Replace(loadPanels(t, spreading)[title][column]), label)
	}

	for i, name := range names {
		clusters[name].scan("web", old, spreading)
		panel("New vulnerabilities", 0, "id").Should(Equal(values{spreading: float64(i + 1)}))
		g.Eventually(messages).ShouldNot(BeEmpty())
	}
	g.Consistently(messages, 5*time.Second).Should(Equal([]string{announce(spreading)}))

	everywhere := And(HaveLen(3), HaveKey("eu"), HaveKey("us"), HaveKey("asia"))
	aroundNow := HaveEach(BeNumerically("~", time.Now().UnixMilli(), time.Hour.Milliseconds()))
	panel("Clusters with the selected vulnerability", 0, "cluster").Should(Equal(values{"eu": 1, "us": 1, "asia": 1}))
	panel("Clusters with the selected vulnerability", 1, "cluster").Should(And(everywhere, aroundNow))
	for column, want := range []values{{"eu": 2, "us": 2, "asia": 2}, {"eu": 1, "us": 0, "asia": 0}, {"eu": 0, "us": 0, "asia": 0}, {"eu": 1}, {"eu": 0, "us": 0, "asia": 0}} {
		panel("Clusters", column, "cluster").Should(Equal(want), "column %d", column)
	}
	panel("New vulnerabilities", 1, "id").Should(And(HaveLen(1), aroundNow))
	panel("Exploited vulnerabilities", 0, "id").Should(Equal(values{old: 1}))
	panel("Critical vulnerabilities", 0, "id").Should(Equal(values{old: 3, spreading: 3}))
	g.Expect(runPlugin(t, "cve", spreading, "-A", "--kubeconfig="+mergeKubeconfigs(t, clusters), "--context=eu", "--context=us", "--context=asia")).
		To(MatchRegexp(`\neu/team-a +StatefulSet/web .*\nus/team-a .*\nasia/team-a `))

	// Only the cluster that goes silent has the second ID, so all of its series disappear.
	clusters["asia"].scan("web", old, spreading, local)
	want := []string{announce(spreading), announce(spreading) + ", " + announce(local)}
	g.Eventually(messages).Should(Equal(want))
	managers["asia"].stop()
	want = append(want, "firing CandorClusterSilent asia /d/candor-clusters")
	g.Eventually(messages).Should(Equal(want))
	panel("Critical vulnerabilities", 0, "id").Should(Equal(values{old: 2, spreading: 2}))
	panel("Clusters", 5, "cluster").Should(And(everywhere, aroundNow))
	g.Consistently(messages, 5*time.Second).Should(Equal(want))
}
