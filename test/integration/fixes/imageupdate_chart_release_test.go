// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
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

// store is a namespace that runs version 1.0.0 of the chart store, with its own servers. The chart has the images front and worker.
type store struct {
	team
	charts        *chartserver.Server
	git           *gitserver.Server
	front, worker candorv1alpha1.Artifact
	// digests has the digest of each version of the chart in the registry.
	digests map[string]string
}

func newStore(ctx context.Context) *store {
	t := &store{team: newNamespace(ctx), charts: chartserver.Start(), digests: map[string]string{}}
	t.git = gitserver.StartGitLab(GinkgoTB(), nil)
	DeferCleanup(t.charts.Close)
	t.grant(ctx, "candor-scan", scanRule, rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}})
	t.front, t.worker = t.pushTo("front", "3.0.0", "CVE-2099-1", "CVE-2099-2"), t.pushTo("worker", "7.0.0", "CVE-2099-2", "CVE-2099-3")
	t.pushTo("front", "3.0.1")
	t.pushTo("worker", "7.0.1", "CVE-2099-2")
	t.publish("1.0.0", "front: 3.0.0, worker: 7.0.0")
	return t
}

func (t *store) pushTo(name, tag string, ids ...string) candorv1alpha1.Artifact {
	artifact, err := t.registry.Push(name, tag, imageWith(ids...))
	Expect(err).NotTo(HaveOccurred())
	return artifact
}

// publish adds a version of the chart to the index and to the registry.
func (t *store) publish(version, images string, changes ...func(*chartserver.Chart)) {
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
func (t *store) expand(text string) string {
	return strings.NewReplacer("$NAMESPACE", t.name, "$INDEX", t.charts.URL, "$REGISTRY", t.registry.Host, "$GIT", t.git.URL+"/shop/deploy.git",
		"$DIGEST", t.digests["1.0.0"]).Replace(text)
}

func (t *store) create(ctx context.Context, kind, name, fields string) {
	GinkgoHelper()
	Eventually(func() error { return cluster.Client.Create(ctx, gitopscrds.New(kind, t.name, name, t.expand(fields))) }).Should(Succeed())
}

// runWorkloads creates the release's workloads and their reports. The labels and annotations are those of the tool that deploys them.
func (t *store) runWorkloads(ctx context.Context, labels, annotations map[string]string) {
	for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
		workload := builder.StatefulSet(t.name, image.Repository)
		workload.Labels, workload.Annotations, workload.Spec.Template.Spec.Containers[0].Name = labels, annotations, "app"
		cluster.Create(ctx, workload)
		t.report(ctx, image)
	}
}

func (t *store) report(ctx context.Context, image candorv1alpha1.Artifact) {
	report := t.registry.Report(t.name, "StatefulSet", image.Repository, "app", image)
	builder.UpdatedAt(clock.Now().Add(-time.Second))(report)
	Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, report.DeepCopy()))).To(Succeed())
	cluster.Create(ctx, report)
}

func (t *store) runHelmRelease(ctx context.Context) {
	t.runWorkloads(ctx, map[string]string{"helm.toolkit.fluxcd.io/name": "store", "helm.toolkit.fluxcd.io/namespace": t.name},
		map[string]string{"meta.helm.sh/release-name": "store"})
}

func (t *store) enable(ctx context.Context, mode candorv1alpha1.FixMode) {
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
}

// waitUntil plays the scanner and advances the clock by step, until the image's ImageUpdate satisfies the matcher.
func (t *store) waitUntil(ctx context.Context, image candorv1alpha1.Artifact, step time.Duration, matcher OmegaMatcher) *candorv1alpha1.ImageUpdate {
	GinkgoHelper()
	var u *candorv1alpha1.ImageUpdate
	awaitSuccess(step, func(g Gomega) {
		u = &candorv1alpha1.ImageUpdate{}
		g.Expect(t.scanJobs(ctx)).To(Succeed())
		g.Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: imageupdate.Name(image)}, u)).To(Succeed())
		g.Expect(u).To(matcher)
	})
	return u
}

func haveCondition(kind, reason, text string) OmegaMatcher {
	return WithTransform(func(u *candorv1alpha1.ImageUpdate) any { return meta.FindStatusCondition(u.Status.Conditions, kind) },
		And(Not(BeNil()), HaveField("Reason", reason), HaveField("Message", ContainSubstring(text))))
}

func beReady(reason, text string) OmegaMatcher {
	return haveCondition(candorv1alpha1.ConditionReady, reason, text)
}
