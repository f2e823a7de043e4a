// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/test/support/builder"
)

const findingsPerNamespace = 20

// createBenchUser returns the token of a user who may list everything in a namespace, or in the cluster if namespace is empty.
func createBenchUser(b *testing.B, c client.Client, name, namespace string) string {
	in := metav1.ObjectMeta{Namespace: namespace, Name: name}
	account, request := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}, &authenticationv1.TokenRequest{}
	subjects := []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: "default", Name: name}}
	role := rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"}
	var binding client.Object = &rbacv1.RoleBinding{ObjectMeta: in, Subjects: subjects, RoleRef: role}
	if namespace == "" {
		binding = &rbacv1.ClusterRoleBinding{ObjectMeta: in, Subjects: subjects, RoleRef: role}
	}
	NewWithT(b).Expect(errors.Join(
		c.Create(b.Context(), account), c.Create(b.Context(), binding), c.SubResource("token").Create(b.Context(), account, request),
	)).To(Succeed())
	return request.Status.Token
}

// sharedPage is a running candor-ui.
type sharedPage struct {
	Address, Probes string
	pid             int
}

// startSharedPage returns when the program is ready. It has the Deployment's GOMEMLIMIT.
func startSharedPage(b *testing.B, program string) sharedPage {
	g, cmd := NewWithT(b), exec.CommandContext(b.Context(), program, "--port=0", "--health-probe-bind-address=127.0.0.1:0")
	cmd.Env = append(os.Environ(), "GOMEMLIMIT=409MiB", "GOGC=100")
	logs, err := cmd.StderrPipe()
	g.Expect(errors.Join(err, cmd.Start())).To(Succeed())
	b.Cleanup(func() { _ = cmd.Wait() })
	page := sharedPage{pid: cmd.Process.Pid}
	for lines := bufio.NewScanner(logs); page.Address == ""; {
		g.Expect(lines.Scan()).To(BeTrue(), "the program has stopped")
		g.Expect(json.Unmarshal(lines.Bytes(), &page)).To(Succeed())
	}
	go func() { _, _ = io.Copy(os.Stderr, logs) }()
	g.Eventually(func() (*http.Response, error) { return http.Head("http://" + page.Probes + "/readyz") }, 10*time.Minute, 100*time.Millisecond).
		Should(HaveHTTPStatus(http.StatusOK))
	return page
}

// get returns a page and the milliseconds that it took.
func (p sharedPage) get(b *testing.B, token, path string) (string, float64) {
	g, started := NewWithT(b), time.Now()
	request, err := http.NewRequestWithContext(b.Context(), http.MethodGet, "http://"+p.Address+"/"+path, nil)
	g.Expect(err).NotTo(HaveOccurred())
	request.Header.Set("Authorization", "Bearer "+token)
	response, err := http.DefaultClient.Do(request)
	g.Expect(err).NotTo(HaveOccurred())
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(response.StatusCode).To(Equal(http.StatusOK), "%s: %s", path, content)
	return string(content), time.Since(started).Seconds() * 1000
}

func (p sharedPage) peakMiB(b *testing.B) float64 {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.pid))
	NewWithT(b).Expect(err).NotTo(HaveOccurred(), "the peak memory is known only on Linux")
	kibibytes, _ := strconv.ParseFloat(string(regexp.MustCompile(`VmHWM:\s*(\d+)`).FindSubmatch(status)[1]), 64)
	return kibibytes / 1024
}

// cpuMilliseconds returns the CPU time so far, which depends less on other processes than the time of a request does.
func (p sharedPage) cpuMilliseconds(b *testing.B) float64 {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", p.pid))
	NewWithT(b).Expect(err).NotTo(HaveOccurred())
	fields := strings.Fields(string(stat))
	user, _ := strconv.ParseFloat(fields[13], 64)
	system, _ := strconv.ParseFloat(fields[14], 64)
	return 10 * (user + system)
}

// BenchmarkSharedUI measures candor-ui with 10,000 Findings in 500 namespaces. Each Finding has a StatefulSet, a pod and a report.
// CANDOR_BENCH_FINDINGS sets another size. Run it with "make bench-ui".
func BenchmarkSharedUI(b *testing.B) {
	g, c, program := NewWithT(b), startCluster(b).Client, filepath.Join(b.TempDir(), "candor-ui")
	size, err := strconv.Atoi(cmp.Or(os.Getenv("CANDOR_BENCH_FINDINGS"), "10000"))
	g.Expect(err).NotTo(HaveOccurred(), "CANDOR_BENCH_FINDINGS must be a number")
	g.Expect(size).To(BeNumerically(">=", 5*findingsPerNamespace), "CANDOR_BENCH_FINDINGS is too small")
	output, err := exec.CommandContext(b.Context(), "go", "build", "-o", program, "../../../cmd/candor-ui").CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s", output)
	namespaces := size / findingsPerNamespace
	createBenchNamespaces(b, c, namespaces)
	team, admin := createBenchUser(b, c, "team", "team-0"), createBenchUser(b, c, "admin", "")
	creating, ctx := errgroup.WithContext(b.Context())
	creating.SetLimit(16)
	for i := range size {
		creating.Go(func() error {
			workload := builder.StatefulSet(fmt.Sprint("team-", i/workloadsPerImage%namespaces), fmt.Sprintf("app-%05d", i))
			workload.Spec.Template.Spec.Containers[0].Name = "app"
			if err := errors.Join(c.Create(ctx, workload), createBenchFinding(ctx, c, i, namespaces, true)); err != nil {
				return err
			}
			pod := builder.Pod(workload.Namespace, workload.Name+"-0", workload, "StatefulSet")
			pod.Spec.Containers[0].Name, pod.Spec.Containers[0].Image = "app", fmt.Sprint("nginx:", i/workloadsPerImage)
			return c.Create(ctx, pod)
		})
	}
	g.Expect(creating.Wait()).To(Succeed())

	started := time.Now()
	page := startSharedPage(b, program)
	metrics := map[string]float64{"s-to-ready": time.Since(started).Seconds(), "MiB-when-ready": page.peakMiB(b)}
	metrics["cpu-ms-to-ready"] = page.cpuMilliseconds(b)
	for _, user := range []struct {
		name, token string
		findings    int
	}{{"team", team, findingsPerNamespace}, {"admin", admin, size}} {
		cpu := page.cpuMilliseconds(b)
		content, first := page.get(b, user.token, "")
		metrics[user.name+"-first-page-cpu-ms"] = page.cpuMilliseconds(b) - cpu
		g.Expect(regexp.MustCompile(`(\d),(\d)`).ReplaceAllString(content, "$1$2")).To(ContainSubstring("<small>in %d containers", user.findings))
		var slowest float64
		for _, path := range []string{
			"", "?namespace=team-0", "findings", "findings?q=app-00", "vulnerabilities?state=all", "vulnerability?id=CVE-2026-92000", "images",
			"finding?name=team-0/app-00000", "exceptions", "coverage", "search?q=92000",
		} {
			cpu = page.cpuMilliseconds(b)
			_, later := page.get(b, user.token, path)
			slowest = max(slowest, later)
			fmt.Printf("%s /%s: %.0f ms, CPU %.0f ms\n", user.name, path, later, page.cpuMilliseconds(b)-cpu)
		}
		metrics[user.name+"-first-page-ms"], metrics[user.name+"-slowest-later-page-ms"] = first, slowest
	}
	// The memory is highest while a large view is rebuilt.
	g.Expect(createBenchFinding(b.Context(), c, size, namespaces, true)).To(Succeed())
	g.Eventually(func() string {
		content, _ := page.get(b, admin, fmt.Sprintf("findings?q=app-%05d", size))
		return content
	}, 10*time.Minute, time.Second).Should(ContainSubstring("StatefulSet/app-%05d", size))
	for b.Loop() {
		page.get(b, team, "")
	}
	metrics["MiB-peak"] = page.peakMiB(b)
	for unit, value := range metrics { // b.Loop has deleted earlier metrics
		b.ReportMetric(value, unit)
	}
}
