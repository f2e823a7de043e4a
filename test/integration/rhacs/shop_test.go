// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package rhacs_test follows a vulnerability to its merged fix in a cluster that has RHACS, and none of Trivy Operator's CRDs.
package rhacs_test

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
	"github.com/candor-dev/candor/test/support/rendertest"
	"github.com/candor-dev/candor/test/support/suite"
)

var (
	cluster *suite.Cluster
	clock   *clocktesting.FakeClock
	git     *gitea.Server
	shops   int
)

func TestInAManager(t *testing.T) {
	needs.ControlPlane(t)
	git = gitea.Start(t, "127.0.0.1:0")
	suite.Run(t, "fixes with RHACS")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	SetDefaultEventuallyTimeout(3 * time.Minute) // for a busy machine
	cluster, clock = suite.Start(ctx), suite.NewClock()
	for _, crd := range gitopscrds.For("Kustomization", "HelmRelease", "GitRepository", "HelmRepository") {
		cluster.Create(ctx, crd)
	}
	cluster.Create(ctx, &candorv1alpha1.OperatingPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName},
		Spec: candorv1alpha1.OperatingPolicySpec{
			AllowedGitHosts: []string{git.URL}, PullRequestRateLimit: &candorv1alpha1.PullRequestBudget{MaxPullRequests: 20},
		},
	})
})

// buildRepository is in the internal registry of another cluster, from which no scan can pull.
const buildRepository = "registry.development.svc/ci/build"

// shop is a namespace with its own servers and manager. The manager has no permission to create Jobs.
type shop struct {
	name       string
	central    *rhacsserver.Server
	registry   *registryserver.Server
	sinks      *sinkserver.Server
	repository *gitea.Repository
	options    app.Options
	manager    *suite.Manager
	// images holds all pushed images by a name such as web:1.0.0, and running holds that name for each workload.
	images    map[string]rhacsserver.Container
	running   map[string]string
	deferrals []rhacsserver.Deferral
	// uids holds the UID of each workload.
	uids map[string]string
	// The remaining fields apply to new workloads.
	labels, annotations map[string]string
	initContainers      []corev1.Container
}

func newShop(ctx context.Context) *shop {
	shops++
	s := &shop{
		name: fmt.Sprint("shop-", shops), central: rhacsserver.Start(), registry: registryserver.Start(), sinks: sinkserver.Start(sinkserver.Options{}),
		options: suite.NewOptions(), images: map[string]rhacsserver.Container{}, running: map[string]string{}, uids: map[string]string{},
	}
	DeferCleanup(s.close)
	suite.EnableOnly(s.options, "report", "finding", "signalpolicy", "operatingpolicy", "notification", "imageupdate", "pullrequest")
	dir := GinkgoT().TempDir()
	*s.options.Pollers["rhacs"] = app.PollerOptions{CredentialsDir: dir, Interval: time.Minute}
	s.options.ClusterResourceNamespace, s.options.Fixes.RegistryAllowCIDRs = s.name, "127.0.0.0/8"
	s.options.Notify.AllowCIDRs, s.options.Notify.CABundle = "127.0.0.0/8", filepath.Join(GinkgoT().TempDir(), "ca.pem")
	s.options.Notify.DigestInterval = 0
	Expect(os.WriteFile(s.options.Notify.CABundle, s.sinks.CA(), 0o600)).To(Succeed())
	for key, value := range s.central.Secret("prod") {
		s.setKey(key, value)
	}
	s.setKey("scanToken", rhacsserver.ScanToken)

	cluster.CreateNamespace(ctx, s.name)
	role, binding := builder.ScanRole(s.name)
	role.Rules = []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"get"}}}
	token := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: s.name, Name: "git"}, StringData: map[string]string{"token": git.Token}}
	cluster.Create(ctx, role, binding, token)
	return s
}

func (s *shop) close(ctx SpecContext) {
	s.manager.Stop()
	if CurrentSpecReport().Failed() {
		GinkgoWriter.Println("Messages:", s.messages(""))
		for _, u := range s.updates(ctx) {
			GinkgoWriter.Printf("%s: %+v\n", u.Name, u.Status.Conditions)
		}
	}
	for _, kind := range []string{"SignalPolicy", "ImageUpdate", "Finding"} {
		cluster.DeleteAll(ctx, s.name, candorv1alpha1.GroupVersion.WithKind(kind))
	}
	cluster.DeleteAll(ctx, "", candorv1alpha1.GroupVersion.WithKind("ClusterSignalPolicy"))
	s.central.Close()
	s.registry.Close()
	s.sinks.Close()
}

// setKey changes the Secret candor-rhacs.
func (s *shop) setKey(key, value string) {
	Expect(os.WriteFile(filepath.Join(s.options.Pollers["rhacs"].CredentialsDir, key), []byte(value), 0o600)).To(Succeed())
}

// start creates the repository and a policy, and starts the manager.
func (s *shop) start(ctx context.Context, files map[string]string) {
	s.repository = git.CreateRepository(GinkgoTB(), s.name, files)
	cluster.Create(ctx, builder.Policy(s.name, "default", []string{"rhacs", "coverage"}, func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModePullRequest}
		p.Spec.Sinks = []candorv1alpha1.Sink{{Name: "chat", Type: candorv1alpha1.SinkSlack, URL: s.sinks.URL(sinkserver.Slack, s.name)}}
		p.Spec.GitOpsRepo = &candorv1alpha1.GitOpsRepo{
			Provider: "gitea", Host: git.URL, Owner: gitea.Owner, Repo: s.name, SecretRef: candorv1alpha1.SecretReference{Name: "git"},
		}
	}))
	s.restart(ctx)
}

func (s *shop) restart(ctx context.Context) {
	s.manager.Stop()
	dependencies := app.Dependencies{Clock: clock, Renderer: rendertest.Renderer(GinkgoT())}
	s.manager = cluster.StartManager(ctx, s.options, dependencies)
}

// push adds clean images, which only the cluster can pull.
func (s *shop) push(images ...string) {
	for _, image := range images {
		name, tag, _ := strings.Cut(image, ":")
		pushed, err := s.registry.Push(name, tag, registryserver.Image{})
		Expect(err).NotTo(HaveOccurred())
		s.images[image] = rhacsserver.Container{
			Name: "app", Image: s.registry.Host + "/" + image, Digest: pushed.Digest, IsClusterLocal: true,
			Scan: &rhacsserver.Scan{OperatingSystem: "rhel:9", CleanPackages: []string{"bash"}, Time: clock.Now().Add(-time.Hour)},
		}
	}
}

// promote makes images copies of builds that Central has seen first. Central can pull the copies itself.
func (s *shop) promote(images ...string) {
	for _, name := range images {
		image := s.images[name]
		build := image
		build.Image = buildRepository + ":57"
		s.central.AddRecord(build)
		image.IsClusterLocal = false
		s.images[name] = image
	}
}

// disclose adds a vulnerability to images. Central has it after the next call to serve.
func (s *shop) disclose(v rhacsserver.Vulnerability, images ...string) {
	for _, name := range images {
		image := s.images[name]
		image.Scan = new(*image.Scan)
		image.Scan.Time = clock.Now()
		image.Scan.Vulnerabilities = append(slices.Clone(image.Scan.Vulnerabilities), v)
		s.images[name] = image
	}
}

// age makes Central's own scan of an image too old for a comparison.
func (s *shop) age(name string) {
	s.images[name].Scan.Time = clock.Now().Add(-13 * time.Hour)
}

// serveScans updates the results of Central's scans, but not its export.
func (s *shop) serveScans(fault rhacsserver.Fault) {
	scanner := rhacsserver.Scanner{Images: map[string]rhacsserver.Container{}, Now: clock.Now, Fault: fault, Deferrals: s.deferrals}
	scanner.Unreachable = []string{buildRepository}
	for _, image := range s.images {
		scanner.Images[image.Digest] = image
	}
	s.central.SetScanner(scanner)
}

// serve updates Central. The fault applies only to scans.
func (s *shop) serve(fault rhacsserver.Fault) {
	s.serveScans(fault)
	var workloads []rhacsserver.Workload
	for name, image := range s.running {
		workloads = append(workloads, rhacsserver.Workload{
			Cluster: "prod", Namespace: s.name, Kind: "StatefulSet", Name: name, UID: s.uids[name],
			Containers: []rhacsserver.Container{s.images[image]},
		})
	}
	s.central.Set(rhacsserver.NoFault, workloads...)
}

// deploy runs each image in a StatefulSet with the name of its repository.
func (s *shop) deploy(ctx context.Context, images ...string) {
	for _, reference := range images {
		name, _, _ := strings.Cut(reference, ":")
		image, workload := s.images[reference], builder.StatefulSet(s.name, name)
		spec := corev1.PodSpec{InitContainers: s.initContainers, Containers: []corev1.Container{{Name: "app", Image: image.Image}}}
		_, err := controllerutil.CreateOrUpdate(ctx, cluster.Client, workload, func() error {
			workload.Labels, workload.Annotations = maps.Clone(s.labels), maps.Clone(s.annotations)
			workload.Spec.Template.Spec = spec
			return nil
		})
		Expect(err).NotTo(HaveOccurred())
		pod := builder.Pod(s.name, name+"-0", workload, "StatefulSet")
		Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, pod.DeepCopy()))).To(Succeed())
		pod.Labels, pod.Spec = workload.Spec.Template.Labels, spec
		cluster.Create(ctx, pod)
		pod.Status.Phase = corev1.PodRunning
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", Image: image.Image, ImageID: s.registry.Host + "/" + name + "@" + image.Digest}}
		Expect(cluster.Client.Status().Update(ctx, pod)).To(Succeed())
		s.running[name] = reference
		s.uids[name] = string(workload.UID)
	}
	s.serve(rhacsserver.NoFault)
}

func (s *shop) updates(ctx context.Context) []candorv1alpha1.ImageUpdate {
	var list candorv1alpha1.ImageUpdateList
	Expect(cluster.Client.List(ctx, &list, client.InNamespace(s.name))).To(Succeed())
	return list.Items
}

func (s *shop) findings(ctx context.Context) []candorv1alpha1.Finding {
	var list candorv1alpha1.FindingList
	Expect(cluster.Client.List(ctx, &list, client.InNamespace(s.name))).To(Succeed())
	return list.Items
}

func (s *shop) policy(ctx context.Context) (p candorv1alpha1.SignalPolicy) {
	Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: s.name, Name: "default"}, &p)).To(Succeed())
	return p
}

// messages returns the messages that contain text.
func (s *shop) messages(text string) (bodies []string) {
	for _, r := range s.sinks.Requests() {
		if strings.Contains(string(r.Body), text) {
			bodies = append(bodies, string(r.Body))
		}
	}
	return bodies
}

// await polls read, and advances the clock by step whenever the manager's workers are idle.
func await[T any](ctx context.Context, step time.Duration, read func(context.Context) T) AsyncAssertion {
	return EventuallyWithOffset(1, func() T {
		if !suite.HasBusyWorkers() {
			clock.Step(step)
		}
		return read(ctx)
	}).WithPolling(30 * time.Millisecond)
}

// awaitExports lets time pass until the manager has processed several exports.
func (s *shop) awaitExports(ctx context.Context) {
	await(ctx, time.Minute, func(context.Context) int { return s.central.Requests() }).Should(BeNumerically(">", s.central.Requests()+10))
	s.manager.Settle(ctx)
}

func haveCondition(reason, text string) OmegaMatcher {
	return HaveField("Status.Conditions", ContainElement(And(HaveField("Reason", reason), HaveField("Message", ContainSubstring(text)))))
}
