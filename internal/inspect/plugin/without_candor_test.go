// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

func TestSearchAndCoverageNeedOnlyTrivyOperator(t *testing.T) {
	needs.ControlPlane(t)
	log.SetLogger(logr.Discard())
	g, ctx := NewWithT(t), t.Context()
	cluster, err := kube.Start(kube.Options{CRDs: []string{}})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(cluster.Stop()).To(Succeed()) })
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	g.Expect(cluster.Kubeconfig(kubeconfig)).To(Succeed())
	run := func(args ...string) (string, error) {
		var out strings.Builder
		cmd := NewCommand("test")
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs(append(args, "--kubeconfig="+kubeconfig))
		err := cmd.ExecuteContext(ctx)
		return out.String(), err
	}
	g.Expect(run("cve", xz, "-A")).Error().To(MatchError(ContainSubstring("a cluster with Trivy Operator")))

	g.Expect(cluster.InstallTrivyCRDs(ctx, "vulnerabilityreports")).To(Succeed())
	g.Expect(cluster.Client.Create(ctx, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "debug"},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "shell", Image: "busybox"}}},
	})).To(Succeed())
	for _, scope := range []string{"-A", "-n=default"} {
		g.Expect(run("cve", xz, scope)).To(And(ContainSubstring("0 of 1 container is scanned"), Not(ContainSubstring("SignalPolicy"))))
		_, err = run("cve", xz, scope, "--exit-code")
		g.Expect(err).To(MatchError(exitIncomplete))
		g.Expect(run("coverage", scope)).To(And(ContainSubstring("NoReport"), Not(ContainSubstring("SignalPolicy"))))
	}

	report := builder.VulnerabilityReport("default", "Deployment", "web", "app", []any{builder.Vulnerability(xz, "xz", "CRITICAL")})
	g.Expect(cluster.Client.Create(ctx, report)).To(Succeed())
	g.Expect(run("cve", xz, "-A")).To(ContainSubstring("Deployment/web"))
	g.Expect(run("cve", xz, "-A", "--as=dev")).Error().To(MatchError(ContainSubstring("use -n")))
}
