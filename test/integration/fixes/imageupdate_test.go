// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/inspect/plugin"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/jobscanner"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/rendertest"
	"github.com/candor-dev/candor/test/support/suite"
)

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

var _ = BeforeSuite(func(ctx SpecContext) {
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(busyTimeout)
	cluster = suite.Start(ctx)
	renderer = rendertest.Renderer(GinkgoT())
	for _, crd := range gitopscrds.For("Kustomization", "HelmRelease", "Application", "GitRepository", "HelmRepository", "OCIRepository",
		"ExternalArtifact", "ArtifactGenerator") {
		cluster.Create(ctx, crd)
	}
	Expect(cluster.InstallTrivyCRDs(ctx)).To(Succeed())
	installAdmissionPolicy(ctx)
	clock, requests, options, sinks = suite.NewClock(), kube.NewCounter(), suite.NewOptions(), sinkserver.Start(sinkserver.Options{})
	DeferCleanup(sinks.Close)
	options.Fixes.RegistryAllowCIDRs, options.ExploitData.Dir = "127.0.0.0/8", GinkgoT().TempDir()
	options.Notify.AllowCIDRs, options.Notify.CABundle = "127.0.0.0/8", filepath.Join(GinkgoT().TempDir(), "ca.pem")
	suite.EnableOnly(options, "report", "finding", "signalpolicy", "operatingpolicy", "suppression", "notification", "imageupdate", "pullrequest")
	options.ClusterResourceNamespace = admin.name
	cluster.CreateNamespace(ctx, admin.name)
	options.Notify.GroupingDelay, options.Notify.DigestInterval = time.Second, 0
	Expect(os.WriteFile(options.Notify.CABundle, sinks.CA(), 0o600)).To(Succeed())
	cluster.Create(ctx, &candorv1alpha1.OperatingPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName},
		Spec:       candorv1alpha1.OperatingPolicySpec{PullRequestRateLimit: &candorv1alpha1.PullRequestBudget{MaxPullRequests: 20}},
	})
	restart(ctx, nil)
	DeferCleanup(func() { running.Stop() })
})

var _ = JustAfterEach(func(ctx SpecContext) {
	var updates candorv1alpha1.ImageUpdateList
	if CurrentSpecReport().Failed() && cluster.Client.List(ctx, &updates) == nil {
		for _, u := range updates.Items {
			GinkgoWriter.Printf("%s/%s: %+v %+v %+v\n", u.Namespace, u.Name, u.Status.Origin, u.Status.Scan, u.Status.Conditions)
		}
	}
})

func restart(ctx context.Context, wrap func(http.RoundTripper) http.RoundTripper) {
	running.Stop()
	dependencies := app.Dependencies{Clock: clock, Renderer: renderer}
	running = cluster.StartManager(ctx, options, dependencies, wrap, requests.Wrap)
}

// team is a namespace that has fixes enabled, with its own registry.
type team struct {
	name     string
	registry *registryserver.Server
}

// newNamespace returns a team without a SignalPolicy. Any that a spec creates is deleted after the spec.
func newNamespace(ctx context.Context) team {
	teams++
	t := team{fmt.Sprint("team-", teams), registryserver.Start()}
	DeferCleanup(t.registry.Close)
	cluster.CreateNamespace(ctx, t.name)
	DeferCleanup(func(ctx SpecContext) {
		cluster.DeleteAll(ctx, t.name, candorv1alpha1.GroupVersion.WithKind("SignalPolicy"))
	})
	return t
}

func newTeam(ctx context.Context) team {
	t := newNamespace(ctx)
	cluster.Create(ctx, builder.Policy(t.name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest}
		p.Spec.Sinks = []candorv1alpha1.Sink{{Name: "chat", Type: candorv1alpha1.SinkSlack, URL: sinks.URL(sinkserver.Slack, t.name)}}
	}))
	return t
}

var scanRule = rbacv1.PolicyRule{APIGroups: []string{"batch"}, Resources: []string{"jobs"}, Verbs: []string{"create", "delete"}}

func (t team) allowScans(ctx context.Context) { t.grant(ctx, "candor-scan", scanRule) }

// grant gives the manager a Role, and waits until the API server applies it. After a refusal, the manager would not retry for minutes.
func (t team) grant(ctx context.Context, name string, rules ...rbacv1.PolicyRule) {
	role, binding := builder.ScanRole(t.name)
	role.Name, binding.Name, binding.RoleRef.Name = name, name, name
	role.Rules = rules
	cluster.Create(ctx, role, binding)
	rule := rules[0]
	request := &authorizationv1.ResourceAttributes{
		Namespace: t.name, Verb: rule.Verbs[0], Group: rule.APIGroups[0], Resource: rule.Resources[0], Name: strings.Join(rule.ResourceNames, ""),
	}
	Eventually(func() (bool, error) {
		review := &authorizationv1.SubjectAccessReview{
			Spec: authorizationv1.SubjectAccessReviewSpec{Groups: []string{binding.Subjects[0].Name}, ResourceAttributes: request},
		}
		err := cluster.Client.Create(ctx, review)
		return review.Status.Allowed, err
	}).Should(BeTrue())
}

// imageWith returns an image with HIGH vulnerabilities. The ID "CVE-2099-9" is CRITICAL.
func imageWith(ids ...string) registryserver.Image {
	image := registryserver.Image{OS: "alpine"}
	for _, id := range ids {
		image.Vulnerabilities = append(image.Vulnerabilities, builder.Vulnerability(id, "openssl", map[bool]string{true: "CRITICAL", false: "HIGH"}[id == "CVE-2099-9"]))
	}
	return image
}

func (t team) push(tag string, ids ...string) candorv1alpha1.Artifact {
	return t.pushImage(tag, imageWith(ids...))
}

func (t team) pushImage(tag string, image registryserver.Image) candorv1alpha1.Artifact {
	artifact, err := t.registry.Push("web", tag, image)
	Expect(err).NotTo(HaveOccurred())
	return artifact
}

// run creates a workload or replaces its report.
func (t team) run(ctx context.Context, name string, image candorv1alpha1.Artifact, change ...func(*appsv1.StatefulSet)) {
	workload, report := builder.StatefulSet(t.name, name), t.registry.Report(t.name, "StatefulSet", name, "app", image)
	builder.UpdatedAt(clock.Now().Add(-time.Second))(report)
	workload.Spec.Template.Spec.Containers[0].Name = "app"
	for _, c := range change {
		c(workload)
	}
	workload.Spec.Template.Spec.ServiceAccountName = "puller"
	Expect(client.IgnoreAlreadyExists(cluster.Client.Create(ctx, workload))).To(Succeed())
	Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, report.DeepCopy()))).To(Succeed())
	cluster.Create(ctx, report)
}

// waitFor plays the scanner and advances the clock by step, until the Ready condition of the image's ImageUpdate has the reason.
func (t team) waitFor(ctx context.Context, image candorv1alpha1.Artifact, reason string, step time.Duration) (*candorv1alpha1.ImageUpdate, string) {
	GinkgoHelper()
	var u *candorv1alpha1.ImageUpdate
	var ready *metav1.Condition
	awaitSuccess(step, func(g Gomega) {
		u = &candorv1alpha1.ImageUpdate{}
		g.Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: imageupdate.Name(image)}, u)).To(Succeed())
		g.Expect(t.scanJobs(ctx)).To(Succeed())
		ready = meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionReady)
		g.Expect(ready).To(HaveField("Reason", reason))
	})
	return u, ready.Message
}

func (t team) scanJobs(ctx context.Context) error {
	return jobscanner.Scan(ctx, cluster.Client, t.registry, t.name)
}

func (t team) jobs(ctx context.Context) []batchv1.Job {
	var jobs batchv1.JobList
	Expect(cluster.Client.List(ctx, &jobs, client.InNamespace(t.name))).To(Succeed())
	return jobs.Items
}

func (t team) awaitJobs(ctx context.Context) AsyncAssertion {
	return await(0, func() []batchv1.Job { return t.jobs(ctx) })
}

func (t team) deleteJobs(ctx context.Context) {
	for _, job := range t.jobs(ctx) {
		Expect(cluster.Client.Delete(ctx, &job, client.PropagationPolicy(metav1.DeletePropagationBackground))).To(Succeed())
	}
}

func (t team) countWrites(resource string) (n int) {
	for _, r := range requests.Requests() {
		if !r.Reads() && r.Namespace == t.name && strings.HasPrefix(r.Resource, resource) {
			n++
		}
	}
	return n
}

func (t team) proposals() (bodies []string) {
	for _, r := range sinks.Requests() {
		if strings.Contains(r.Path, t.name) && strings.Contains(r.Kind, "image update") {
			Expect(r.Problems).To(BeEmpty())
			bodies = append(bodies, string(r.Body))
		}
	}
	return bodies
}

// fence waits until the manager has handled a new image in another namespace, which takes longer than any work that is already due.
func fence(ctx context.Context) {
	other := newTeam(ctx)
	image := other.push("0c4fe91", "CVE-2099-1")
	other.run(ctx, "web", image)
	_, message := other.waitFor(ctx, image, candorv1alpha1.ReasonTagNotVersioned, 0)
	Expect(message).To(ContainSubstring(`The tag "0c4fe91" is not a version`))
}

func runPlugin(ctx context.Context, args ...string) string {
	out, err := tryPlugin(ctx, args...)
	Expect(err).NotTo(HaveOccurred())
	return out
}

func tryPlugin(ctx context.Context, args ...string) (string, error) {
	var out strings.Builder
	kubeconfig, cmd := filepath.Join(GinkgoT().TempDir(), "kubeconfig"), plugin.NewCommandWithClock("test", clock)
	Expect(cluster.Kubeconfig(kubeconfig)).To(Succeed())
	cmd.SetOut(&out)
	cmd.SetErr(io.Discard)
	cmd.SetArgs(append(args, "--kubeconfig="+kubeconfig))
	err := cmd.ExecuteContext(ctx)
	return out.String(), err
}

var _ = Describe("An ImageUpdate", func() {
	It("proposes the best scanned tag once, and costs nothing after a restart and a rescan", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.push("1.0.0", "CVE-2099-1", "CVE-2099-2", "CVE-2099-3")
		t.push("1.0.1", "CVE-2099-3")
		t.push("1.0.2", "CVE-2099-9")
		t.pushImage("1.0.3", registryserver.Image{OS: "alpine", Architectures: []string{"arm64", "s390x"}})
		t.push("2.0.0")
		t.run(ctx, "web", image)
		t.run(ctx, "api", image)
		t.awaitJobs(ctx).Should(And(HaveLen(2), HaveEach(HaveField("Spec.Template.Spec", And(
			HaveField("ServiceAccountName", "puller"), HaveField("Containers", HaveLen(1)))))))
		const proposal = "web 1.0.0 → 1.0.1 removes 2 vulnerabilities and adds none."
		u, message := t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, 0)
		Expect(message).To(Equal(proposal))
		Expect(u.Status.Candidates).To(HaveExactElements(HaveField("Message", "1.0.3 is not available for linux/amd64."),
			HaveField("Message", "1.0.2 removes 3 vulnerabilities (3 high), but adds CVE-2099-9 (CRITICAL)."), HaveField("Remaining.Total", int32(1)),
			And(HaveField("Tag", "2.0.0"), HaveField("Verdict", candorv1alpha1.VerdictSkipped))))
		t.awaitJobs(ctx).Should(BeEmpty())
		awaitSuccess(10*time.Second, func(g Gomega) {
			u, _ = t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, 0)
			g.Expect(u.Status.NotifiedDigests).To(HaveLen(1))
			g.Expect(u.Status.Scan.Job).To(BeEmpty())
		})
		Expect(runPlugin(ctx, "fix", u.Spec.Containers[0].Finding, "-n", t.name)).To(ContainSubstring(proposal))
		Expect(runPlugin(ctx, "top", "-n", t.name)).To(ContainSubstring("image 1.0.1 removes 2 vulnerabilities"))
		var findings candorv1alpha1.FindingList
		Expect(cluster.Client.List(ctx, &findings, client.InNamespace(t.name))).To(Succeed())
		Expect(findings.Items).To(HaveLen(2), "the Job has no Findings")

		By("restarting and scanning again")
		cost := func() []int {
			return []int{t.registry.Requests(), t.countWrites("jobs"), t.countWrites("imageupdates")}
		}
		before := cost()
		restart(ctx, nil)
		t.run(ctx, "web", image)
		fence(ctx)
		Expect(cost()).To(Equal(before))

		By("searching the unchanged registry")
		clock.Step(6 * time.Hour)
		await(0, t.registry.Requests).Should(BeNumerically(">", before[0]))
		fence(ctx)
		Expect(t.countWrites("jobs")).To(Equal(before[1]))
		Expect(t.proposals()).To(ConsistOf(ContainSubstring(proposal)))

		By("deleting the workloads")
		cluster.DeleteAll(ctx, t.name, appsv1.SchemeGroupVersion.WithKind("StatefulSet"), t.registry.Report("", "", "", "", image).GroupVersionKind())
		u, _ = t.waitFor(ctx, image, candorv1alpha1.ReasonObsolete, 0)
		Expect(u.Status.Proposal).To(BeNil())
		await(25*time.Hour, func() error { return cluster.Client.Get(ctx, client.ObjectKeyFromObject(u), u) }).Should(Satisfy(apierrors.IsNotFound))
	})

	It("names each obstacle with its remedy, and recovers", func(ctx SpecContext) {
		t := newTeam(ctx)
		image, better := t.push("1.0.0", "CVE-2099-1", "CVE-2099-2"), t.push("1.0.1", "CVE-2099-2")
		t.registry.Intercept(func(w http.ResponseWriter, _ *http.Request) bool {
			w.WriteHeader(http.StatusInternalServerError)
			return true
		})
		t.run(ctx, "web", image)
		u, _ := t.waitFor(ctx, image, candorv1alpha1.ReasonRegistryUnavailable, 0)
		Expect(u.Status.State).To(Equal(candorv1alpha1.UpdateUnknown))

		By("proposing a tag that already runs, as long as scans are forbidden")
		t.run(ctx, "canary", better)
		t.registry.Intercept(nil)
		_, message := t.waitFor(ctx, image, candorv1alpha1.ReasonScanForbidden, 5*time.Minute)
		Expect(message).To(MatchRegexp(`kubectl -n team-\d+ create rolebinding candor-scan --role=candor-scan --serviceaccount=\S+:\S+ .* auth reconcile -f -$`))
		await(time.Minute, func() *candorv1alpha1.Candidate {
			u, _ = t.waitFor(ctx, image, candorv1alpha1.ReasonScanForbidden, 0)
			return u.Status.Proposal
		}).Should(HaveField("RunningIn", "StatefulSet canary"))

		By("hitting a quota")
		none := corev1.ResourceList{"count/jobs.batch": resource.MustParse("0")}
		quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: "jobs"}, Spec: corev1.ResourceQuotaSpec{Hard: none}}
		cluster.Create(ctx, quota)
		quota.Status = corev1.ResourceQuotaStatus{Hard: none, Used: none}
		Expect(cluster.Client.Status().Update(ctx, quota)).To(Succeed())
		t.allowScans(ctx)
		_, message = t.waitFor(ctx, image, candorv1alpha1.ReasonScanRefused, time.Minute)
		Expect(message).To(And(ContainSubstring("exceeded quota: jobs"), ContainSubstring("Raise the quota")))
		Expect(cluster.Client.Delete(ctx, quota)).To(Succeed())
		u, _ = t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, 5*time.Second)
		Expect(u.Status.Proposal).To(And(HaveField("Tag", "1.0.1"), HaveField("RunningIn", "")))
	})

	It("is unknown if the scanner cannot pull or read the candidates", Label("scenario"), func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.push("1.0.0", "CVE-2099-1")
		t.pushImage("1.0.1", registryserver.Image{})
		t.pushImage("1.0.2", registryserver.Image{OS: "alpine", IsBroken: true})
		t.run(ctx, "web", image)
		t.awaitJobs(ctx).Should(HaveLen(2))
		t.waitFor(ctx, image, candorv1alpha1.ReasonScanning, 0)
		fence(ctx)
		u, message := t.waitFor(ctx, image, candorv1alpha1.ReasonScanIncomplete, 5*time.Minute)
		Expect(message).To(HavePrefix("The scanner wrote no complete report about 1.0.2. The scanner detected no operating system in 1.0.1"))
		Expect(u.Status).To(And(HaveField("State", candorv1alpha1.UpdateUnknown), HaveField("Proposal", BeNil())))
		Expect(message).To(And(ContainSubstring("probably could not pull the image"), HaveSuffix("logs deployment/trivy-operator")))
		t.awaitJobs(ctx).Should(BeEmpty())

		By("repeating only the failed scan within the hour")
		clock.Step(31 * time.Minute)
		t.awaitJobs(ctx).Should(ConsistOf(scanOf(u.Status.Candidates[0].Digest)))
	})

	It("requests a scan again that could not start, and cancels it if the tag is no longer a version", Label("scenario"), func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.push("1.0.0", "CVE-2099-1")
		t.pushImage("1.0.1", registryserver.Image{IsBroken: true})
		t.run(ctx, "web", image)
		t.awaitJobs(ctx).Should(HaveLen(2))
		first := t.jobs(ctx)[0].Name
		running.Stop()
		t.deleteJobs(ctx)
		clock.Step(time.Hour)
		restart(ctx, nil)
		t.awaitJobs(ctx).Should(And(HaveLen(2), HaveEach(HaveField("Name", Not(Equal(first))))))
		image.Tag = ""
		t.run(ctx, "web", image)
		u, message := t.waitFor(ctx, image, candorv1alpha1.ReasonTagNotVersioned, 0)
		Expect(message).To(And(ContainSubstring("only by its digest"), Not(ContainSubstring("version tag"))))
		Expect(u.Status.Candidates).To(BeEmpty())
		Expect(t.jobs(ctx)).To(BeEmpty())
	})

	It("creates one Job for each image even if the manager stops after each write", Label("scenario"), func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.push("1.0.0", "CVE-2099-1")
		t.push("1.0.1")
		t.run(ctx, "web", image)
		t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, 0)
		running.Stop()
		running = nil
		t.deleteJobs(ctx)
		cluster.DeleteAll(ctx, t.name, candorv1alpha1.GroupVersion.WithKind("ImageUpdate"))
		DeferCleanup(func(ctx SpecContext) { restart(ctx, nil) })

		var created atomic.Int32
		for u := (&candorv1alpha1.ImageUpdate{}); u.Status.Proposal == nil || u.Status.Scan.Job != ""; {
			var isClaimed, hasWritten atomic.Bool
			restart(ctx, func(next http.RoundTripper) http.RoundTripper {
				return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
					isJob := strings.Contains(r.URL.Path, "/jobs")
					if r.Method == http.MethodGet || isDryRun(r) || !strings.Contains(r.URL.Path, t.name+"/imageupdates") && !isJob {
						return next.RoundTrip(r)
					} else if isClaimed.Swap(true) {
						return nil, errors.New("the manager has stopped")
					}
					response, err := next.RoundTrip(r)
					if err == nil && isJob && response.StatusCode == http.StatusCreated {
						created.Add(1)
					}
					isClaimed.Store(err == nil && response.StatusCode < http.StatusBadRequest)
					hasWritten.Store(isClaimed.Load())
					return response, err
				})
			})
			await(0, hasWritten.Load).Should(BeTrue())
			running.Stop()
			running, u = nil, &candorv1alpha1.ImageUpdate{}
			Expect(t.scanJobs(ctx)).To(Succeed())
			Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: imageupdate.Name(image)}, u)).To(Succeed())
		}
		Expect(created.Load()).To(BeEquivalentTo(2))
		Expect(t.jobs(ctx)).To(BeEmpty())
	})
})

// isDryRun reports whether r is a dry run. A DELETE request has its options in the body.
func isDryRun(r *http.Request) bool {
	if r.Method != http.MethodDelete {
		return r.URL.Query().Has("dryRun")
	}
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	return bytes.Contains(body, []byte(metav1.DryRunAll))
}
