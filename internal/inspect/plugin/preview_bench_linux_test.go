// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

var previewReports = flag.Int("preview-reports", 10_000, "Number of reports for BenchmarkPreview")

// newBenchReport returns a report with 30 vulnerabilities, of which the preview selects half.
func newBenchReport(i int) *unstructured.Unstructured {
	image := i / workloadsPerImage
	var entries []any
	for n := range 30 {
		id := (image*7 + n*31) % 2000
		rank := findings.Low + findings.Rank(id%4)
		entries = append(entries, builder.PackageVulnerability(
			fmt.Sprint("CVE-2026-", 90000+id), rank.String(), "apk", fmt.Sprint("package-", id%12), "1.0.0", "1.0.1"))
	}
	return builder.VulnerabilityReport(fmt.Sprint("team-", image%benchNamespaces), "StatefulSet", fmt.Sprint("app-", i), "nginx", entries,
		builder.Tag(fmt.Sprint("1.0.", image)), builder.UpdatedAt(time.Now()))
}

// BenchmarkPreview compares the time and the peak memory of the preview with those of kubectl. Each report has a workload and a Pod.
func BenchmarkPreview(b *testing.B) {
	g := NewWithT(b)
	kubectl := needs.Program(b, "kubectl")
	plugins := strings.Fields(os.Getenv("PLUGINS"))
	g.Expect(plugins).NotTo(BeEmpty(), "PLUGINS is not set; make bench-preview sets it")

	c := startCluster(b).Client
	createBenchNamespaces(b, c, benchNamespaces)
	creating, ctx := errgroup.WithContext(b.Context())
	creating.SetLimit(16)
	for i := range *previewReports {
		report := newBenchReport(i)
		creating.Go(func() error {
			workload := builder.StatefulSet(report.GetNamespace(), fmt.Sprint("app-", i))
			if err := c.Create(ctx, workload); err != nil {
				return err
			}
			pod := builder.Pod(workload.Namespace, workload.Name+"-0", workload, "StatefulSet")
			pod.Spec.Containers[0].Image = fmt.Sprint("nginx:1.0.", i/workloadsPerImage)
			if err := c.Create(ctx, pod); err != nil {
				return err
			}
			return c.Create(ctx, report)
		})
	}
	g.Expect(creating.Wait()).To(Succeed())

	args := []string{"preview", "-A", catalogFlag(b, "CVE-2026-90007")}
	g.Expect(exec.CommandContext(b.Context(), plugins[0], args...).Output()).To(ContainSubstring("in %d containers", *previewReports))

	b.Run("preview", func(b *testing.B) { benchmarkProcess(b, plugins[0], args...) })
	b.Run("kubectl", func(b *testing.B) {
		benchmarkProcess(b, kubectl, "get", "vulnerabilityreports", "-A", "-o", "json", "--cache-dir", b.TempDir())
	})
}

// benchmarkProcess reports the peak memory and the CPU time of a program, and returns the CPU time of one run.
func benchmarkProcess(b *testing.B, program string, args ...string) time.Duration {
	var peakKiB float64
	var cpu time.Duration
	for b.Loop() {
		process := exec.CommandContext(b.Context(), program, args...)
		process.Env = append(os.Environ(), "GOGC=100") // the default, whatever the build uses
		NewWithT(b).Expect(process.Run()).To(Succeed())
		peakKiB = max(peakKiB, float64(process.ProcessState.SysUsage().(*syscall.Rusage).Maxrss))
		cpu += process.ProcessState.UserTime() + process.ProcessState.SystemTime()
	}

	cpu /= time.Duration(b.N)
	b.ReportMetric(peakKiB/1024, "peak-MiB")
	b.ReportMetric(cpu.Seconds(), "cpu-s/op")
	return cpu
}
