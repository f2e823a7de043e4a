// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestClustersAreReadConcurrently(t *testing.T) {
	var started sync.WaitGroup
	started.Add(3)
	names, _, err := readClusters([]*source{{context: "c"}, {context: "a"}, {context: "b"}}, func(_ *source, cluster string) (string, error) {
		started.Done()
		started.Wait()
		return cluster, nil
	})
	NewWithT(t).Expect(names, err).To(Equal([]string{"c", "a", "b"}))
}

// The contexts "eu" and "us" select different namespaces of one API server. "down" always fails.
func TestCommandsCombineContexts(t *testing.T) {
	g, ctx, cluster := NewWithT(t), t.Context(), startCluster(t)
	down := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) }))
	t.Cleanup(down.Close)
	config, err := clientcmd.LoadFromFile(os.Getenv("KUBECONFIG"))
	g.Expect(err).NotTo(HaveOccurred())
	config.Clusters["down"] = &clientcmdapi.Cluster{Server: down.URL}
	config.Contexts["down"], config.Contexts["gone"] = &clientcmdapi.Context{Cluster: "down"}, &clientcmdapi.Context{Cluster: "down"}
	for name, severity := range map[string]candorv1alpha1.Severity{"eu": "HIGH", "us": "CRITICAL"} {
		namespace, f := "team-"+name, newFinding("web", severity)
		config.Contexts[name] = config.Contexts[config.CurrentContext].DeepCopy()
		config.Contexts[name].Namespace, f.Namespace = namespace, namespace
		f.Spec.Evidence.Top[0] = candorv1alpha1.Entry{ID: xz, Severity: string(severity), Package: "xz", InstalledVersion: "1.0.0", FixedVersion: "1.0.1"}
		f.Spec.Severity, f.Spec.Summary, f.Spec.Source.RefKind, f.Spec.Source.RefName = severity, "Some", "VulnerabilityReport", "web"
		g.Expect(cluster.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}})).To(Succeed())
		g.Expect(createWithStatus(ctx, cluster.Client, &f)).To(Succeed())
		g.Expect(cluster.Client.Create(ctx, builder.Policy(namespace, "default", []string{"trivy"}))).To(Succeed())
		g.Expect(cluster.Client.Create(ctx, builder.VulnerabilityReport(
			namespace, "Deployment", "web", "app", []any{builder.Vulnerability(xz, "xz", string(severity))}))).To(Succeed())
	}
	g.Expect(clientcmd.WriteToFile(*config, os.Getenv("KUBECONFIG"))).To(Succeed())
	run := func(args string, contexts ...string) (output, messages string) {
		var stdout, stderr bytes.Buffer
		cmd := NewCommand("test")
		cmd.SetOut(&stdout)
		cmd.SetErr(&stderr)
		cmd.SetArgs(strings.Fields(args + " --context=" + strings.Join(contexts, " --context=")))
		if err := cmd.ExecuteContext(ctx); err != nil {
			stderr.WriteString("error: " + err.Error())
		}
		return stdout.String(), stderr.String()
	}

	for args, want := range map[string]string{
		"top":                     `^CLUSTER +SEVERITY .*\nus +CRITICAL +team-us .*\neu +HIGH +team-eu .*\n$`,
		"images":                  `^CLUSTER +IMAGE .*\nus .*team-us/web\neu .*team-eu/web\n$`,
		"cve " + xz:               `\neu/team-eu .*\nus/team-us `,
		"coverage -o=json":        `Cluster down has not been read`,
		"new -o=json":             `Cluster down could not be read`,
		"top -o=json":             `(?s)"known": false.*"cluster": "us".*"cluster": "eu".*Cluster down could not be read`,
		"images -o=json":          `(?s)"cluster": "us".*"cluster": "eu".*Cluster down could not be read`,
		"export -o=csv -nteam-eu": `\neu,team-eu,.*Cluster down could not be read.*\nus,team-eu,`,
		"export -o=html -A":       `Cluster down could not be read`,
	} {
		output, messages := run(args, "eu", "down", "us")
		g.Expect(output).To(MatchRegexp(want), args)
		g.Expect(messages).To(MatchRegexp(`Warning: .*Cluster down could not be`), args)
		_, messages = run(args, "down", "gone")
		g.Expect(messages).To(MatchRegexp(`^error: no cluster could be read. Cluster down .* Cluster gone `), args)
		_, messages = run(args+" --cluster=one", "eu", "us")
		g.Expect(messages).To(HavePrefix("error: --server and --cluster"), args)
	}
	for _, args := range []string{"top", "images", "top -o=json", "images -o=json"} {
		output, _ := run(args, "eu", "eu")
		g.Expect(strings.ToLower(output)).To(And(ContainSubstring("team-eu"), Not(MatchRegexp(`^cluster|"cluster"`))), args)
	}
	output, _ := run("top", "down", "eu")
	g.Expect(output).To(HavePrefix("CLUSTER"))
	for args, want := range map[string]string{
		"top -n=empty": "no open, unsuppressed Findings in the contexts that could be read (2 of 3).", "cve CVE-1999-0001": "could be read (2 of 3)",
		"export -o=csv": "different namespaces", "export -o=openvex": "only us is read", "suppressions": "--context=eu is ignored",
	} {
		_, messages := run(args, "down", "eu", "us")
		g.Expect(messages).To(ContainSubstring(want), args)
	}
}
