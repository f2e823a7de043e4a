// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/docs"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/jobscanner"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
	"github.com/candor-dev/candor/test/support/suite"
)

// move is an installation that moves between API servers. Its registry, Git server and sinks stay the same.
type move struct {
	team
	git *gitserver.Server
	// images holds the image of each workload.
	images map[string]candorv1alpha1.Artifact
	dir    string
	// backup is the folder to restore.
	backup string
}

// newMove stops the suite's manager until the end of the spec.
func newMove() *move {
	shared := cluster
	controllers := options.Controllers
	running.Stop()
	DeferCleanup(func(ctx SpecContext) {
		cluster = shared
		options.Controllers = controllers
		restart(ctx, nil)
	})

	m := &move{team: team{"moving", registryserver.Start()}, images: map[string]candorv1alpha1.Artifact{}, dir: GinkgoT().TempDir()}
	DeferCleanup(m.registry.Close)
	files := map[string]string{}
	for name, id := range map[string]string{"cart": "CVE-2099-1", "shop": "CVE-2099-2"} {
		m.images[name] = m.publish(name, "1.0.0", id, "CVE-2099-7")
		m.publish(name, "1.0.1")
		files[name+".yaml"] = fmt.Sprintf("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: %[1]s}\n"+
			"spec:\n  template:\n    spec:\n      containers:\n      - name: app\n        image: %[2]s/%[1]s:1.0.0\n", name, m.registry.Host)
	}
	m.git = gitserver.StartGitLab(GinkgoTB(), files)
	return m
}

func (m *move) publish(name, tag string, ids ...string) candorv1alpha1.Artifact {
	artifact, err := m.registry.Push(name, tag, imageWith(ids...))
	Expect(err).NotTo(HaveOccurred())
	return artifact
}

// startCluster switches to a new API server that has everything that the backup omits.
func (m *move) startCluster(ctx context.Context) {
	running.Stop()
	cluster = suite.Start(ctx)
	DeferCleanup(func() { running.Stop() })
	Expect(cluster.InstallTrivyCRDs(ctx)).To(Succeed())
	Expect(cluster.Kubeconfig(filepath.Join(m.dir, "kubeconfig"))).To(Succeed())
	m.shell(ctx, "kubectl apply -k "+filepath.Join(cluster.Root(), "config/records"))
	installAdmissionPolicy(ctx)

	cluster.CreateNamespace(ctx, m.name)
	cluster.Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: m.name, Name: "git"}, StringData: map[string]string{"token": gitserver.Token}})
	m.grant(ctx, "candor-scan", scanRule, rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}})
	for name, image := range m.images {
		m.run(ctx, name, image)
	}
}

func (m *move) createPolicies(ctx context.Context) {
	operating := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	operating.Spec.AllowedGitHosts = []string{m.git.URL}

	p := builder.Policy(m.name, "default", []string{"trivy"})
	p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 30}
	p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModePullRequest}
	p.Spec.PullRequestBudget = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 5}
	p.Spec.GitOpsRepo = &candorv1alpha1.GitOpsRepo{
		Provider: "gitlab", Host: m.git.URL, Owner: "shop", Repo: "deploy", SecretRef: candorv1alpha1.SecretReference{Name: "git"},
	}
	p.Spec.Sinks = []candorv1alpha1.Sink{
		{Name: "chat", Type: candorv1alpha1.SinkSlack, URL: sinks.URL(sinkserver.Slack, m.name)},
		{Name: "hook", Type: candorv1alpha1.SinkWebhook, URL: sinks.URL(sinkserver.Webhook, m.name)},
	}
	cluster.Create(ctx, operating, p, builder.ClusterPolicy("checks", []string{"trivy/config"}))
}

func (m *move) shell(ctx context.Context, script string) {
	GinkgoHelper()
	command := exec.CommandContext(ctx, "bash", "-ec", script)
	command.Dir = m.dir
	command.Env = append(os.Environ(), "KUBECONFIG="+filepath.Join(m.dir, "kubeconfig"), "KUBECACHEDIR="+m.dir)
	output, err := command.CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), "%s\n%s", script, output)
	GinkgoWriter.Print(string(output))
}

// follow runs the commands in some sections of the backup page.
func (m *move) follow(ctx context.Context, headings ...string) {
	GinkgoHelper()
	blocks, err := docs.ReadBlocks(filepath.Join(cluster.Root(), "docs/operations/backup.md"))
	Expect(err).NotTo(HaveOccurred())
	for _, heading := range headings {
		var block docs.Block
		Expect(blocks).To(ContainElement(And(HaveField("Heading", heading), HaveField("Language", "shell")), &block))
		script := block.Script()
		if heading == "Restore" {
			script = "cd " + m.backup + "\n" + script
		}
		m.shell(ctx, script)
		if strings.Contains(block.Script(), "kubectl delete pod") {
			m.replacePod(ctx)
		}
	}
}

func (m *move) listBackups() []string {
	GinkgoHelper()
	folders, err := filepath.Glob(filepath.Join(m.dir, "candor-backup-*"))
	Expect(err).NotTo(HaveOccurred())
	return folders
}

// replacePod restarts the manager with the controllers that the ConfigMap candor-settings leaves on. As in an installation without Fleet
// Management, no other controller runs.
func (m *move) replacePod(ctx context.Context) {
	var settings corev1.ConfigMap
	Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: "candor-system", Name: "candor-settings"}, &settings)).To(Succeed())
	mount := GinkgoT().TempDir()
	for key, value := range settings.Data {
		Expect(os.WriteFile(filepath.Join(mount, key), []byte(value), 0o600)).To(Succeed())
	}

	parsed, err := app.Parse([]string{"--settings-dir=" + mount, "--fleet-opt-in", "--enable-tenant-policy-controller=false"})
	Expect(err).NotTo(HaveOccurred())
	options.Controllers = parsed.Controllers
	restart(ctx, nil)
}

func (m *move) awaitPullRequest(ctx context.Context, workload, reason string) *candorv1alpha1.ImageUpdate {
	GinkgoHelper()
	var u candorv1alpha1.ImageUpdate
	awaitSuccess(time.Minute, func(g Gomega) {
		g.Expect(jobscanner.Scan(ctx, cluster.Client, m.registry, m.name)).To(Succeed())
		g.Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: m.name, Name: imageupdate.Name(m.images[workload])}, &u)).To(Succeed())
		g.Expect(u.Status.Conditions).To(ContainElement(HaveField("Reason", reason)))
	})
	return &u
}

// settle lets enough time pass for a summary, a message and a poll of the Git server.
func (m *move) settle(ctx context.Context) {
	for range 6 {
		running.Settle(ctx)
		clock.Step(5 * time.Minute)
	}
	running.Settle(ctx)
}

// record returns what must survive the move.
func (m *move) record(ctx context.Context) map[string]any {
	var operating candorv1alpha1.OperatingPolicy
	Expect(cluster.Client.Get(ctx, client.ObjectKey{Name: candorv1alpha1.OperatingPolicyName}, &operating)).To(Succeed())
	record := map[string]any{"declined": operating.Status.DeclinedVersions}

	var accepted candorv1alpha1.Suppression
	Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: m.name, Name: "accepted"}, &accepted)).To(Succeed())
	record["accepted"] = suppression.CreationTime(&accepted)

	var findings candorv1alpha1.FindingList
	Expect(cluster.Client.List(ctx, &findings)).To(Succeed())
	for _, f := range findings.Items {
		record[f.Spec.Source.Name] = []any{f.Spec.History, f.Status.DueTime, f.Status.Deadlines, f.Status.VerificationOutcome}
	}
	return record
}

func (m *move) messages() (bodies []string) {
	for _, r := range sinks.Requests() {
		if strings.Contains(r.Path, m.name) {
			bodies = append(bodies, string(r.Body))
		}
	}
	return bodies
}

var _ = It("moves to another cluster by the commands of the backup page", Label("scenario"), func(ctx SpecContext) {
	needs.Program(GinkgoTB(), "kubectl")
	needs.Program(GinkgoTB(), "jq")
	m := newMove()
	m.startCluster(ctx)
	m.createPolicies(ctx)
	cluster.Create(ctx, builder.Suppression(m.name, "accepted", "", func(s *candorv1alpha1.Suppression) {
		s.Spec.VulnerabilityIDs = []string{"CVE-2099-7"}
	}))
	restart(ctx, nil)

	open := m.awaitPullRequest(ctx, "shop", candorv1alpha1.ReasonPullRequestOpen).Status.PullRequest.Number
	m.git.Close(m.awaitPullRequest(ctx, "cart", candorv1alpha1.ReasonPullRequestOpen).Status.PullRequest.Number)
	m.awaitPullRequest(ctx, "cart", candorv1alpha1.ReasonPullRequestDeclined)
	m.settle(ctx)
	record := m.record(ctx)
	Expect(record).To(And(HaveLen(4), HaveKeyWithValue("declined", HaveLen(1))))

	By("backing up with and without ConfigMaps")
	m.follow(ctx, "Back up")
	m.follow(ctx, "Pause Candor")
	earlier := m.listBackups()
	m.follow(ctx, "Back up")
	added := slices.DeleteFunc(m.listBackups(), func(folder string) bool { return slices.Contains(earlier, folder) })
	Expect(added).To(HaveLen(1))
	m.backup = added[0]

	expectQuietRestore := func() {
		GinkgoHelper()
		sent := len(m.messages())
		writes := m.git.Writes()
		m.follow(ctx, "Restore", "Resume Candor")
		m.settle(ctx)

		Expect(m.record(ctx)).To(BeComparableTo(record))
		Expect(m.messages()[sent:]).To(BeEmpty())
		Expect(m.git.Writes()).To(Equal(writes))
	}

	By("restoring to a second API server")
	m.startCluster(ctx)
	m.follow(ctx, "Pause Candor")
	expectQuietRestore()

	By("repairing a cluster in which Candor has started without the backup")
	running.Stop()
	m.shell(ctx, "cd "+m.backup+" && kubectl delete -f policies.json -f records.json")
	m.createPolicies(ctx)
	restart(ctx, nil)
	await(0, func() map[string]any { return m.record(ctx) }).Should(HaveKeyWithValue("shop", Not(BeComparableTo(record["shop"]))))
	m.follow(ctx, "Pause Candor", "Back up") // which must not overwrite the backup to restore
	m.deleteJobs(ctx)                        // in place of the garbage collector
	expectQuietRestore()

	By("announcing only a new CVE, and still closing its own pull request")
	sent := len(m.messages())
	m.run(ctx, "shop", m.publish("shop", "2.0.0", "CVE-2099-3"))
	await(time.Minute, func() []string { return m.messages()[sent:] }).Should(ContainElement(ContainSubstring("CVE-2099-3")))
	await(time.Minute, m.git.PullRequests).Should(ContainElement(And(HaveField("Number", open), HaveField("State", "closed"))))
	Expect(m.git.PullRequests()).To(HaveLen(2))
})
