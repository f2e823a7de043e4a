// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package charts tests chart updates in a manager, with the real renderer.
package charts

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/plugin"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/rendertest"
	"github.com/candor-dev/candor/test/suite"
)

const workloads = `{{- range $name, $image := .Values.images }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}}
spec:
  template:
    spec:
      containers: [{name: app, image: "{{ $.Values.registry }}/{{ $name }}:{{ $image }}"}]
{{- end }}
`

var (
	cluster  *suite.Cluster
	clock    *clocktesting.FakeClock
	requests *kube.Counter
	renderer *render.Renderer
	running  *suite.Manager
	options  app.Options
	sinks    *sinkserver.Server
	teams    int
)

func TestChartUpdates(t *testing.T) { suite.Run(t, "chart updates") }

var _ = BeforeSuite(func(ctx SpecContext) {
	EnforceDefaultTimeoutsWhenUsingContexts()
	cluster, renderer = suite.Start(ctx), rendertest.Renderer(GinkgoT())
	for _, crd := range gitopscrds.For("Kustomization", "HelmRelease", "Application", "GitRepository", "HelmRepository", "OCIRepository") {
		cluster.Create(ctx, crd)
	}
	Expect(cluster.InstallTrivyCRDs(ctx)).To(Succeed())
	background, stop := context.WithCancel(context.Background())
	DeferCleanup(stop)
	clock, requests, options, sinks = suite.NewRunningClock(background), kube.NewCounter(), suite.NewOptions(), sinkserver.Start(sinkserver.Options{})
	DeferCleanup(sinks.Close)
	options.Fixes.RegistryAllowCIDRs, options.ExploitData.Dir = "127.0.0.0/8", GinkgoT().TempDir()
	options.Notify.AllowCIDRs, options.Notify.CABundle = "127.0.0.0/8", filepath.Join(GinkgoT().TempDir(), "ca.pem")
	options.Notify.GroupingDelay, options.Notify.DigestInterval = time.Second, 0
	Expect(os.WriteFile(options.Notify.CABundle, sinks.CA(), 0o600)).To(Succeed())
	cluster.Create(ctx, &candorv1alpha1.OperatingPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName},
		Spec:       candorv1alpha1.OperatingPolicySpec{PullRequestRateLimit: &candorv1alpha1.PullRequestBudget{MaxPullRequests: 20}},
	})
	restart(ctx)
	DeferCleanup(func() { running.Stop() })
})

var _ = JustAfterEach(func(ctx SpecContext) {
	var updates candorv1alpha1.ImageUpdateList
	if CurrentSpecReport().Failed() && cluster.Client.List(ctx, &updates, client.InNamespace(fmt.Sprint("team-", teams))) == nil {
		for _, u := range updates.Items {
			GinkgoWriter.Printf("%s: %+v %+v\n", u.Name, u.Status.Origin, u.Status.Conditions)
		}
	}
})

func restart(ctx context.Context) {
	running.Stop()
	running = cluster.StartManager(ctx, options, app.Dependencies{Clock: clock, Renderer: renderer}, requests.Wrap)
}

// team is a namespace that runs version 1.0.0 of the chart store, with its own servers. The chart has the images front and worker.
type team struct {
	name          string
	registry      *registryserver.Server
	charts        *chartserver.Server
	git           *gitserver.Server
	front, worker candorv1alpha1.Artifact
	// digests has the digest of each version of the chart in the registry.
	digests map[string]string
}

func newTeam(ctx context.Context) *team {
	teams++
	t := &team{name: fmt.Sprint("team-", teams), registry: registryserver.Start(), charts: chartserver.Start(), digests: map[string]string{}}
	t.git = gitserver.StartGitLab(GinkgoTB(), nil)
	DeferCleanup(t.registry.Close)
	DeferCleanup(t.charts.Close)
	cluster.CreateNamespace(ctx, t.name)
	role, binding := builder.ScanRole(t.name)
	role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}})
	cluster.Create(ctx, role, binding)
	t.front, t.worker = t.push("front", "3.0.0", "CVE-2099-1", "CVE-2099-2"), t.push("worker", "7.0.0", "CVE-2099-2", "CVE-2099-3")
	t.push("front", "3.0.1")
	t.push("worker", "7.0.1", "CVE-2099-2")
	t.publish("1.0.0", "front: 3.0.0, worker: 7.0.0")
	return t
}

// push pushes an image with HIGH vulnerabilities. The ID "CVE-2099-9" is CRITICAL.
func (t *team) push(name, tag string, ids ...string) candorv1alpha1.Artifact {
	image := registryserver.Image{OS: "alpine"}
	for _, id := range ids {
		image.Vulnerabilities = append(image.Vulnerabilities, builder.Vulnerability(id, "openssl", map[bool]string{true: "CRITICAL", false: "HIGH"}[id == "CVE-2099-9"]))
	}
	artifact, err := t.registry.Push(name, tag, image)
	Expect(err).NotTo(HaveOccurred())
	return artifact
}

// publish adds a version of the chart to the index and to the registry.
func (t *team) publish(version, images string, changes ...func(*chartserver.Chart)) {
	chart := chartserver.Chart{Name: "store", Version: version, Files: map[string]string{
		"values.yaml": fmt.Sprintf("{registry: %q, images: {%s}}", t.registry.Host, images), "templates/workloads.yaml": workloads,
	}}
	for _, change := range changes {
		change(&chart)
	}
	t.charts.Add(chart)
	digest, err := t.registry.PushChart("charts/store", version, chart.Archive())
	Expect(err).NotTo(HaveOccurred())
	t.digests[version] = digest
}

// expand fills in the placeholders of a manifest.
func (t *team) expand(text string) string {
	return strings.NewReplacer("$NAMESPACE", t.name, "$INDEX", t.charts.URL, "$REGISTRY", t.registry.Host, "$GIT", t.git.URL+"/shop/deploy.git",
		"$DIGEST", t.digests["1.0.0"]).Replace(text)
}

func (t *team) create(ctx context.Context, kind, name, fields string) {
	GinkgoHelper()
	Eventually(func() error { return cluster.Client.Create(ctx, gitopscrds.New(kind, t.name, name, t.expand(fields))) }).Should(Succeed())
}

// run creates the release's workloads and their reports. The labels and annotations are those of the tool that deploys them.
func (t *team) run(ctx context.Context, labels, annotations map[string]string) {
	for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
		workload := builder.StatefulSet(t.name, image.Repository)
		workload.Labels, workload.Annotations, workload.Spec.Template.Spec.Containers[0].Name = labels, annotations, "app"
		cluster.Create(ctx, workload)
		t.report(ctx, image)
	}
}

func (t *team) report(ctx context.Context, image candorv1alpha1.Artifact) {
	report := t.registry.Report(t.name, "StatefulSet", image.Repository, "app", image)
	builder.UpdatedAt(clock.Now().Add(-time.Second))(report)
	Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, report.DeepCopy()))).To(Succeed())
	cluster.Create(ctx, report)
}

func (t *team) runHelmRelease(ctx context.Context) {
	t.run(ctx, map[string]string{"helm.toolkit.fluxcd.io/name": "store", "helm.toolkit.fluxcd.io/namespace": t.name},
		map[string]string{"meta.helm.sh/release-name": "store"})
}

func (t *team) enable(ctx context.Context, mode candorv1alpha1.FixMode) {
	operating := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	patch := client.MergeFrom(operating.DeepCopy())
	operating.Spec.AllowedGitHosts = []string{t.git.URL}
	Expect(cluster.Client.Patch(ctx, operating, patch)).To(Succeed())
	cluster.Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: "git"}, StringData: map[string]string{"token": gitserver.Token}})
	cluster.Create(ctx, builder.Policy(t.name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: mode}
		p.Spec.PullRequestBudget = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 2}
		p.Spec.Sinks = []candorv1alpha1.Sink{{Name: "chat", Type: candorv1alpha1.SinkSlack, URL: sinks.URL(sinkserver.Slack, t.name)}}
		p.Spec.GitOpsRepo = &candorv1alpha1.GitOpsRepo{
			Provider: "gitlab", Host: t.git.URL, Owner: "shop", Repo: "deploy", SecretRef: candorv1alpha1.SecretReference{Name: "git"},
		}
	}))
	DeferCleanup(func(ctx SpecContext) {
		cluster.DeleteAll(ctx, t.name, candorv1alpha1.GroupVersion.WithKind("SignalPolicy"))
	})
}

// waitUntil plays the scanner and advances the clock by step, until the image's ImageUpdate satisfies the matcher.
func (t *team) waitUntil(ctx context.Context, image candorv1alpha1.Artifact, step time.Duration, matcher OmegaMatcher) *candorv1alpha1.ImageUpdate {
	GinkgoHelper()
	var u *candorv1alpha1.ImageUpdate
	Eventually(func(g Gomega) {
		u = &candorv1alpha1.ImageUpdate{}
		clock.Step(step)
		g.Expect(t.registry.ScanJobs(ctx, cluster.Client, t.name)).To(Succeed())
		g.Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: imageupdate.Name(image)}, u)).To(Succeed())
		g.Expect(u).To(matcher)
	}).WithPolling(200 * time.Millisecond).Should(Succeed())
	return u
}

func haveCondition(kind, reason, text string) OmegaMatcher {
	return WithTransform(func(u *candorv1alpha1.ImageUpdate) any { return meta.FindStatusCondition(u.Status.Conditions, kind) },
		And(Not(BeNil()), HaveField("Reason", reason), HaveField("Message", ContainSubstring(text))))
}

func beReady(reason, text string) OmegaMatcher {
	return haveCondition(candorv1alpha1.ConditionReady, reason, text)
}

func (t *team) notifications() (bodies []string) {
	for _, r := range sinks.Requests() {
		if strings.Contains(r.Path, t.name) && strings.Contains(r.Kind, "image update") {
			bodies = append(bodies, string(r.Body))
		}
	}
	return bodies
}

func runPlugin(ctx context.Context, args ...string) string {
	var out strings.Builder
	kubeconfig, cmd := filepath.Join(GinkgoT().TempDir(), "kubeconfig"), plugin.NewCommand("test")
	Expect(cluster.Kubeconfig(kubeconfig)).To(Succeed())
	cmd.SetOut(&out)
	cmd.SetErr(io.Discard)
	cmd.SetArgs(append(args, "--kubeconfig="+kubeconfig))
	Expect(cmd.ExecuteContext(ctx)).To(Succeed())
	return out.String()
}
