// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// These specs read the log of a manager that runs all controllers against a stand-in for each service.
package logging_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/jobscanner"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/fakes/smtpserver"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/rendertest"
	"github.com/candor-dev/candor/test/support/suite"
)

func TestSpecs(t *testing.T) { suite.Run(t, "The manager's log") }

const namespace = "shop"

// No line may have these values.
const (
	chatPath       = "chat-path-5d1e"
	hookToken      = "hook-token-77c0"
	signingKey     = "signing-key-19ab"
	llmKey         = "llm-key-0123456789abcdef"
	fleetPassword  = "fleet-password-e402"
	pipelineSecret = "pipeline-secret-6f3d"
	attributeValue = "attribute-value-b8a4"
)

// installation is a cluster with one team, a manager and the stand-ins. Its clock moves only in await.
type installation struct {
	cluster *suite.Cluster
	clock   *clocktesting.FakeClock
	options app.Options
	manager *suite.Manager
	log     *gbytes.Buffer

	registry *registryserver.Server
	git      *gitserver.Server
	sinks    *sinkserver.Server
	mail     *smtpserver.Server
	llm      *llmserver.Server
	fleet    *fleetserver.Server

	// running has a newer tag without vulnerabilities.
	running candorv1alpha1.Artifact
}

// newInstallation does not start the manager.
func newInstallation(ctx context.Context) *installation {
	in := &installation{cluster: suite.Start(ctx), clock: suite.NewClock(), log: gbytes.NewBuffer()}
	GinkgoWriter.TeeTo(in.log)
	DeferCleanup(GinkgoWriter.ClearTeeWriters)

	in.startStandIns()
	in.setOptions()
	Expect(in.cluster.InstallTrivyCRDs(ctx)).To(Succeed())
	in.cluster.CreateNamespace(ctx, namespace)
	in.createPolicies(ctx)
	in.createFleetResources(ctx)
	in.cluster.Create(ctx, newWorkload("web"))
	in.scan(ctx, "web", in.running)

	DeferCleanup(func() { in.manager.Stop() })
	return in
}

func (in *installation) startStandIns() {
	in.registry = registryserver.Start()
	DeferCleanup(in.registry.Close)
	in.running = in.push("web", "1.0.0", "CVE-2099-1")
	in.push("web", "1.0.1")

	in.git = gitserver.StartGitLab(GinkgoTB(), in.manifests("1.0.0"))
	in.mail = smtpserver.Start(GinkgoTB())
	in.sinks = sinkserver.Start(sinkserver.Options{})
	DeferCleanup(in.sinks.Close)
	in.llm = llmserver.Start(llmserver.Options{Key: llmKey})
	DeferCleanup(in.llm.Close)
	in.fleet = fleetserver.New(fleetserver.Options{Username: "123", Password: fleetPassword, Clock: in.clock})
	DeferCleanup(in.fleet.Close)
	in.fleet.PutCollector(&collectorv1.Collector{Id: "edge-1"})
}

func (in *installation) setOptions() {
	dir := GinkgoT().TempDir()
	for name, content := range map[string]string{
		"sinks.pem": string(in.sinks.CA()), "fleet.pem": string(in.fleet.CA()), "openai-api-key": llmKey,
		"base-url": in.fleet.URL(), "username": "123", "password": fleetPassword,
	} {
		Expect(os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600)).To(Succeed())
	}

	o := suite.NewOptions()
	o.ExploitData.Dir, o.Models.KeyDir, o.Fleet.CredentialsDir = dir, dir, dir
	o.Notify.CABundle, o.Fleet.CAFile = filepath.Join(dir, "sinks.pem"), filepath.Join(dir, "fleet.pem")
	o.Notify.AllowCIDRs, o.Fixes.RegistryAllowCIDRs = "127.0.0.0/8", "127.0.0.0/8"
	o.Notify.GroupingDelay, o.Notify.DigestInterval = time.Second, 0
	o.Fleet.RPS, o.Fleet.Burst = 1000, 1000
	o.FindingRetention, o.MaxClosedFindings = 4*time.Hour, 1
	in.options = o
}

func (in *installation) createPolicies(ctx context.Context) {
	scanRole, scanBinding := builder.ScanRole(namespace)
	scanRole.Rules = append(scanRole.Rules, rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}})
	secret := &corev1.Secret{ObjectMeta: named("credentials"), StringData: map[string]string{
		"token": gitserver.Token, "chat": in.sinks.URL(sinkserver.Slack, chatPath), "hook": in.sinks.URL(sinkserver.Webhook),
		"bearer": hookToken, "signing": signingKey,
	}}
	in.cluster.Create(ctx, scanRole, scanBinding, secret)

	operating := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	operating.Spec.AllowedGitHosts = []string{in.git.URL}
	operating.Spec.Model = &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderOpenAI, Name: "llama4", BaseURL: in.llm.OpenAIURL()}

	key := func(key string) *candorv1alpha1.SecretKeyReference {
		return &candorv1alpha1.SecretKeyReference{Name: secret.Name, Key: key}
	}
	policy := builder.Policy(namespace, "default", []string{"trivy"})
	policy.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModePullRequest}
	policy.Spec.Fixes.Rules = &candorv1alpha1.FixRules{Labels: []string{"security"}}
	policy.Spec.GitOpsRepo = &candorv1alpha1.GitOpsRepo{
		Provider: "gitlab", Host: in.git.URL, Owner: gitserver.Owner, Repo: gitserver.Name,
		SecretRef: candorv1alpha1.SecretReference{Name: secret.Name},
	}
	policy.Spec.Sinks = []candorv1alpha1.Sink{
		{Name: "chat", Type: candorv1alpha1.SinkSlack, URLSecretRef: key("chat")},
		{Name: "hook", Type: candorv1alpha1.SinkWebhook, URLSecretRef: key("hook"), TokenKey: "bearer", SigningKeySecretRef: key("signing")},
		{Name: "alerts", Type: candorv1alpha1.SinkAlertmanager, URL: in.sinks.URL(sinkserver.Alertmanager)},
		{Name: "mail", Type: candorv1alpha1.SinkEmail, URL: in.mail.URL, Email: candorv1alpha1.EmailOptions{
			From: "candor@example.com", To: []candorv1alpha1.EmailAddress{"team@example.com"}, TLS: candorv1alpha1.EmailTLSDisabled,
		}},
	}
	in.cluster.Create(ctx, operating, policy)
}

func (in *installation) createFleetResources(ctx context.Context) {
	pipeline := &fleetmanagementv1alpha1.Pipeline{ObjectMeta: named("logs")}
	pipeline.Spec.Name = "shop_logs"
	pipeline.Spec.Contents = fmt.Sprintf("local.file \"token\" {\n  filename = %q\n}\n", pipelineSecret)

	collector := &fleetmanagementv1alpha1.Collector{ObjectMeta: named("edge")}
	collector.Spec.ID, collector.Spec.Name = "edge-1", "Edge"
	collector.Spec.RemoteAttributes = map[string]string{"site": attributeValue}
	in.cluster.Create(ctx, pipeline, collector)
}

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: namespace, Name: name} }

func newWorkload(name string) client.Object {
	workload := builder.StatefulSet(namespace, name)
	workload.Spec.Template.Spec.Containers[0].Name = "app"
	return workload
}

func (in *installation) push(repository, tag string, ids ...string) candorv1alpha1.Artifact {
	image := registryserver.Image{OS: "alpine"}
	for _, id := range ids {
		image.Vulnerabilities = append(image.Vulnerabilities, builder.Vulnerability(id, "openssl", "CRITICAL"))
	}
	artifact, err := in.registry.Push(repository, tag, image)
	Expect(err).NotTo(HaveOccurred())
	return artifact
}

func (in *installation) manifests(tag string) map[string]string {
	return map[string]string{"web.yaml": "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: web}\nspec:\n  template:\n    spec:\n" +
		"      containers:\n      - name: app\n        image: " + in.running.Registry + "/web:" + tag + "\n"}
}

// scan creates or replaces the report about a workload.
func (in *installation) scan(ctx context.Context, workload string, image candorv1alpha1.Artifact) {
	report := in.registry.Report(namespace, "StatefulSet", workload, "app", image)
	builder.UpdatedAt(in.clock.Now().Add(-time.Second))(report)
	Expect(client.IgnoreNotFound(in.cluster.Client.Delete(ctx, report.DeepCopy()))).To(Succeed())
	in.cluster.Create(ctx, report)
}

func (in *installation) restart(ctx context.Context, wrappers ...func(http.RoundTripper) http.RoundTripper) {
	in.manager.Stop()
	dependencies := app.Dependencies{Clock: in.clock, Renderer: rendertest.Renderer(GinkgoT())}
	in.manager = in.cluster.StartManager(ctx, in.options, dependencies, wrappers...)
	in.manager.Settle(ctx)
}

// step plays the scanner, and lets the manager do what becomes due in a period.
func (in *installation) step(ctx context.Context, period time.Duration) {
	GinkgoHelper()
	Expect(jobscanner.Scan(ctx, in.cluster.Client, in.registry, namespace)).To(Succeed())
	in.manager.Settle(ctx)
	in.clock.Step(period)
	in.manager.Settle(ctx)
}

// await takes steps until a line has all the texts.
func (in *installation) await(ctx context.Context, period time.Duration, texts ...string) {
	GinkgoHelper()
	const maxSteps = 100
	for i := 0; i < maxSteps && len(in.lines(texts...)) == 0; i++ {
		in.step(ctx, period)
	}
	Expect(in.lines(texts...)).NotTo(BeEmpty(), "a line has %q", texts)
}

// lines returns the lines that have all the texts.
func (in *installation) lines(texts ...string) []string {
	return slices.DeleteFunc(strings.Split(string(in.log.Contents()), "\n"), func(line string) bool {
		return slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(line, text) })
	})
}
