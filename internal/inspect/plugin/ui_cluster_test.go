// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/needs"
	"github.com/candor-dev/candor/test/support/scans"
)

// startCluster starts an API server with the VulnerabilityReport CRD, and sets KUBECONFIG.
func startCluster(t testing.TB) *kube.Cluster {
	needs.ControlPlane(t)
	log.SetLogger(logr.Discard())
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(errors.Join(
		candorv1alpha1.AddToScheme(scheme), fleetmanagementv1alpha1.AddToScheme(scheme), clientgoscheme.AddToScheme(scheme),
	)).To(Succeed())
	_, isBenchmark := t.(*testing.B)
	cluster, err := kube.Start(kube.Options{Scheme: scheme, IsBenchmark: isBenchmark})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(cluster.Stop()).To(Succeed()) })
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	g.Expect(errors.Join(cluster.Kubeconfig(kubeconfig), cluster.InstallTrivyCRDs(t.Context(), "vulnerabilityreports"))).To(Succeed())
	t.Setenv("KUBECONFIG", kubeconfig)
	return cluster
}

// createWithStatus creates a resource and then writes its status.
func createWithStatus(ctx context.Context, c client.Client, resource client.Object) error {
	created := resource.DeepCopyObject().(client.Object)
	if err := c.Create(ctx, created); err != nil {
		return err
	}
	resource.SetResourceVersion(created.GetResourceVersion())
	return c.Status().Update(ctx, resource)
}

// recordScan adds a scan to a Finding's history.
func recordScan(f *candorv1alpha1.Finding, daysAgo int, unsuppressed []findings.Entry, suppressed ...findings.Entry) {
	filter := policy.Filter{MinRank: findings.Low}
	f.Spec.History = history.Update(f.Spec.History, history.Scan{
		Entries: append(suppressed, unsuppressed...), Unsuppressed: unsuppressed, Filter: filter, PreviousFilter: &filter, HasVersions: true,
		Close: scans.CloseAs(candorv1alpha1.OutcomeResolved),
	}, time.Now().Add(-time.Duration(daysAgo)*24*time.Hour)).History
}

// startUI runs the ui command until ctx is canceled, and returns the address that it prints.
func startUI(ctx context.Context, t testing.TB, args ...string) string {
	return startPages(ctx, t, append([]string{"ui"}, args...)...)
}

// startPages is like startUI for any command that serves pages.
func startPages(ctx context.Context, t testing.TB, args ...string) string {
	output, input := io.Pipe()
	cmd := NewCommand("test")
	cmd.SetOut(input)
	cmd.SetErr(io.Discard)
	cmd.SetArgs(append(args, "--open=false"))
	go func() { input.CloseWithError(cmd.ExecuteContext(ctx)) }()
	address, err := bufio.NewReader(output).ReadString('\n')
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return strings.TrimSpace(address)
}

func getPage(t testing.TB, address string) string {
	g := NewWithT(t)
	response, err := http.Get(address)
	g.Expect(err).NotTo(HaveOccurred())
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(response.StatusCode).To(Equal(http.StatusOK), "%s", content)
	return string(content)
}
