// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

const benchFindings, benchNamespaces, workloadsPerImage = 10_000, 100, 10

// createBenchFinding creates a Finding with 30 open and 10 fixed vulnerabilities from five scans. The first workload of each image always
// gets a report, because the pages show the plan of that workload.
func createBenchFinding(ctx context.Context, c client.Client, i, namespaces int, needsReport bool) error {
	image, f := i/workloadsPerImage, newFinding(fmt.Sprintf("app-%05d", i), "CRITICAL")
	f.Namespace, f.Spec.Source.Kind = fmt.Sprint("team-", image%namespaces), "StatefulSet"
	f.Spec.Severity, f.Spec.Summary = "CRITICAL", "30 vulnerabilities"
	f.Spec.Source.RefKind, f.Spec.Source.RefName = "VulnerabilityReport", f.Name
	var entries []findings.Entry
	for n := range 40 {
		id := (image*7 + n*31) % 2000
		if n == 39 {
			id = 2000 // in every Finding
		}
		entries = append(entries, findings.Entry{
			ID: fmt.Sprint("CVE-2026-", 90000+id), Rank: findings.Low + findings.Rank(id%4), Package: fmt.Sprint("package-", id%12), Fixed: "1.0.1",
		})
	}
	for scan, part := range [][2]int{{0, 25}, {0, 30}, {5, 33}, {5, 36}, {10, 40}} {
		recordScan(&f, 85-20*scan-image%5, entries[part[0]:part[1]])
	}
	f.Spec.Evidence.Digest, f.Spec.Evidence.Top = fmt.Sprint(image), nil
	f.Spec.Evidence.Artifact = candorv1alpha1.Artifact{Repository: "app", Tag: fmt.Sprint(image), Digest: fmt.Sprint("sha256:", image)}
	var reported []any
	for _, e := range entries[10:] {
		v := builder.Vulnerability(e.ID, e.Package, e.Rank.String())
		v["packagePURL"], reported = "pkg:apk/alpine/"+e.Package+"@1.0.0", append(reported, v)
		if len(f.Spec.Evidence.Top) < 25 {
			f.Spec.Evidence.Top = append(f.Spec.Evidence.Top, candorv1alpha1.Entry{
				ID: e.ID, Severity: e.Rank.String(), Package: e.Package, InstalledVersion: "1.0.0", FixedVersion: e.Fixed,
			})
		}
	}
	if err := createWithStatus(ctx, c, &f); err != nil || i%workloadsPerImage > 0 && !needsReport {
		return err
	}
	return c.Create(ctx, builder.VulnerabilityReport(f.Namespace, "StatefulSet", f.Name, "app", reported,
		builder.Tag(fmt.Sprint(image)), builder.UpdatedAt(time.Now())))
}

func createBenchNamespaces(b *testing.B, c client.Client, n int) {
	for i := range n {
		name := fmt.Sprint("team-", i)
		policy := builder.Policy(name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.MinSeverity, p.Spec.Deadlines = "LOW", &candorv1alpha1.Deadlines{CriticalDays: 14, HighDays: 30}
		})
		namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}
		NewWithT(b).Expect(errors.Join(c.Create(b.Context(), namespace), c.Create(b.Context(), policy))).To(Succeed())
	}
}

// benchmarkCommand runs a command with each plugin in $PLUGINS in turn, and reports the median times. The outputs must be equal.
func benchmarkCommand(b *testing.B, args ...string) {
	g, plugins := NewWithT(b), strings.Fields(os.Getenv("PLUGINS"))
	g.Expect(plugins).NotTo(BeEmpty(), "PLUGINS is not set; make bench-ui sets it")
	seconds, outputs := make([][]float64, len(plugins)), make([]string, len(plugins))
	for b.Loop() {
		for i, plugin := range plugins {
			started := time.Now()
			output, err := exec.CommandContext(b.Context(), plugin, args...).Output()
			g.Expect(err).NotTo(HaveOccurred())
			seconds[i] = append(seconds[i], time.Since(started).Seconds())
			outputs[i] = string(output)
		}
		g.Expect(outputs).To(HaveEach(outputs[0]))
	}
	for i, times := range seconds {
		slices.Sort(times)
		b.ReportMetric(times[len(times)/2], fmt.Sprint("s/plugin-", i+1))
	}
}

// BenchmarkUI compares two commands and the first page with kubectl, and measures the later pages. Run it with "make bench-ui".
func BenchmarkUI(b *testing.B) {
	kubectl, g, c := needs.Program(b, "kubectl"), NewWithT(b), startCluster(b).Client
	createBenchNamespaces(b, c, benchNamespaces)
	creating, ctx := errgroup.WithContext(b.Context())
	creating.SetLimit(16)
	for i := range benchFindings {
		creating.Go(func() error { return createBenchFinding(ctx, c, i, benchNamespaces, false) })
	}
	g.Expect(creating.Wait()).To(Succeed())

	// waitForData polls as often as the page's script does.
	waitForData := func(b *testing.B, address string) {
		for !strings.Contains(getPage(b, address), `"text":""`) {
			time.Sleep(200 * time.Millisecond)
		}
	}
	b.Run("kubectl", func(b *testing.B) {
		for b.Loop() {
			get := exec.CommandContext(b.Context(), kubectl, "get", "findings", "-A", "-o", "json", "--cache-dir", b.TempDir())
			get.Stdout = io.Discard
			NewWithT(b).Expect(get.Run()).To(Succeed())
		}
	})
	b.Run("top", func(b *testing.B) { benchmarkCommand(b, "top", "-A") })
	b.Run("cve", func(b *testing.B) { benchmarkCommand(b, "cve", "CVE-2026-90007", "-A") })
	b.Run("first page", func(b *testing.B) {
		var untilProgress time.Duration
		for b.Loop() {
			ctx, stop := context.WithCancel(b.Context())
			started, address := time.Now(), startUI(ctx, b)
			NewWithT(b).Expect(getPage(b, address)).To(ContainSubstring(`id="progress"`))
			untilProgress += time.Since(started)
			waitForData(b, address+"progress")
			NewWithT(b).Expect(getPage(b, address)).To(ContainSubstring("<small>in 10,000 containers"))
			stop()
		}
		b.ReportMetric(untilProgress.Seconds()*1000/float64(b.N), "ms-to-progress")
	})
	address := startUI(b.Context(), b)
	waitForData(b, address+"progress?reports=true")
	for _, path := range []string{
		"", "?namespace=team-7", "findings", "findings?q=app-09", "vulnerabilities?state=all", "vulnerability?id=CVE-2026-92000", "images",
		"finding?name=team-0/app-00000", "exceptions",
	} {
		b.Run("page "+path, func(b *testing.B) {
			for b.Loop() {
				getPage(b, address+path)
			}
		})
	}
}
