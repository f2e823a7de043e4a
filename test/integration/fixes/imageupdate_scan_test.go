// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/suite"
)

func installAdmissionPolicy(ctx context.Context) {
	for _, name := range []string{"admission_policy.yaml", "admission_policy_binding.yaml"} {
		text, err := os.ReadFile("../../../config/scan-jobs/" + name)
		Expect(err).NotTo(HaveOccurred())
		var object unstructured.Unstructured
		Expect(yaml.Unmarshal(text, &object)).To(Succeed())
		Expect(cluster.Client.Create(ctx, &object)).To(Succeed())
	}
}

// scanOf matches the Job for an image.
func scanOf(digest string) OmegaMatcher {
	return HaveField("Spec.Template.Spec.Containers", ConsistOf(HaveField("Image", HaveSuffix("@"+digest))))
}

// expectScans waits for exactly one Job for each image, without playing the scanner.
func (t team) expectScans(ctx context.Context, images ...candorv1alpha1.Artifact) {
	GinkgoHelper()
	var matchers []any
	for _, image := range images {
		matchers = append(matchers, scanOf(image.Digest))
	}
	awaitSuccess(0, func(g Gomega) {
		var updates candorv1alpha1.ImageUpdateList
		g.Expect(cluster.Client.List(ctx, &updates, client.InNamespace(t.name))).To(Succeed())
		g.Expect(updates.Items).To(ContainElement(HaveField("Status.Scan", And(Not(BeNil()), HaveField("Jobs", HaveLen(len(images)))))))
		g.Expect(t.jobs(ctx)).To(ConsistOf(matchers...))
	})
}

// finish plays the scanner until the image has a proposal with the tag, and the Jobs are deleted.
func (t team) finish(ctx context.Context, image candorv1alpha1.Artifact, tag string) (u *candorv1alpha1.ImageUpdate) {
	GinkgoHelper()
	awaitSuccess(0, func(g Gomega) {
		u, _ = t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, 0)
		g.Expect(u.Status).To(And(HaveField("Proposal.Tag", tag), HaveField("Scan.Job", "")))
	})
	Expect(t.jobs(ctx)).To(BeEmpty())
	return u
}

// storeEarlierScan turns a finished scan into the running scan that earlier versions stored, with all images in one Job.
func (t team) storeEarlierScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) {
	job := scan.NewJob(u, &imageupdate.Settings{}, scan.JobName("0", "current"), corev1.PodTemplateSpec{})
	job.Name = "candor-scan-00112233aabbccdd"
	for _, c := range u.Status.Candidates {
		other := scan.NewJob(u, &imageupdate.Settings{}, scan.JobName("0", imageupdate.ContainerFor(c)), corev1.PodTemplateSpec{})
		job.Spec.Template.Spec.Containers = append(job.Spec.Template.Spec.Containers, other.Spec.Template.Spec.Containers...)
	}
	cluster.Create(ctx, job)
	u.Status.Scan = &candorv1alpha1.CandidateScan{Job: job.Name, StartTime: metav1.NewTime(clock.Now()), InputsHash: earlierHash(u)}
	Expect(cluster.Client.Status().Update(ctx, u)).To(Succeed())
}

// earlierHash returns the inputsHash that earlier versions stored for a scan of one candidate.
func earlierHash(u *candorv1alpha1.ImageUpdate) string {
	return imageupdate.Hash("candidate-"+imageupdate.Hash(u.Status.Candidates[0].Digest)[:8], "current", u.Spec.EntriesHash, "")
}

var _ = Describe("A scan of candidates", Label("scenario"), func() {
	var t team
	BeforeEach(func(ctx SpecContext) {
		t = newTeam(ctx)
		t.allowScans(ctx)
	})

	It("is not repeated for another list of candidates on the same day", func(ctx SpecContext) {
		image, other := t.push("1.0.0", "CVE-2099-1", "CVE-2099-2"), t.push("1.0.1", "CVE-2099-2")
		t.run(ctx, "web", image)
		t.finish(ctx, image, "1.0.1")

		By("pushing another tag")
		best := t.push("1.0.2")
		clock.Step(6 * time.Hour)
		t.expectScans(ctx, best)
		u := t.finish(ctx, image, "1.0.2")

		By("running an image whose own scan and whose candidate's scan have finished")
		writes, report := t.countWrites("jobs"), t.registry.Report(t.name, "StatefulSet", "api", "app", other)
		cluster.Create(ctx, builder.StatefulSet(t.name, "api"), report)
		t.finish(ctx, other, "1.0.2")
		Expect(t.countWrites("jobs")).To(Equal(writes))

		By("setting the retry annotation")
		patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"candor.dev/retry":"1"}}}`))
		newest := t.push("1.0.3")
		Expect(cluster.Client.Patch(ctx, u, patch)).To(Succeed())
		t.expectScans(ctx, image, newest)
	})

	It("covers only the newest tag of the most urgent image, and is not repeated for a vulnerability without a fix", func(ctx SpecContext) {
		first, high, critical := t.push("1.0.0", "CVE-2099-1"), t.push("2.0.0", "CVE-2099-2"), t.push("3.0.0", "CVE-2099-9")
		t.push("3.0.1")
		fixes := []candorv1alpha1.Artifact{t.push("1.0.1"), t.push("2.0.1"), t.push("3.0.2")}
		read := func(image candorv1alpha1.Artifact) (u candorv1alpha1.ImageUpdate) {
			Expect(client.IgnoreNotFound(cluster.Client.Get(ctx, client.ObjectKey{Namespace: t.name, Name: imageupdate.Name(image)}, &u))).To(Succeed())
			return u
		}
		for _, image := range []candorv1alpha1.Artifact{first, high, critical} {
			t.run(ctx, "web-"+image.Tag[:1], image)
			await(0, func() time.Time { return read(image).Status.ScanRequestTime.Time }).ShouldNot(BeZero())
		}
		t.expectScans(ctx, first, fixes[0])
		writes := t.countWrites("imageupdates")
		restart(ctx, nil)
		fence(ctx)
		Expect(t.countWrites("imageupdates")).To(Equal(writes))
		Expect(t.scanJobs(ctx)).To(Succeed())
		t.expectScans(ctx, critical, fixes[2])
		t.finish(ctx, high, "2.0.1")

		By("reporting a vulnerability without a fix")
		before, jobs := read(critical), t.countWrites("jobs")
		Expect(before.Status.Candidates[1].Verdict).To(Equal(candorv1alpha1.VerdictSkipped))
		unfixed := builder.Vulnerability("CVE-2099-4", "libc", "HIGH")
		unfixed["fixedVersion"] = ""
		t.registry.SetVulnerabilities(critical, append(imageWith("CVE-2099-9").Vulnerabilities, unfixed))
		clock.Step(time.Minute)
		t.run(ctx, "web-3", critical)
		await(0, func() string { return read(critical).Spec.EntriesHash }).ShouldNot(Equal(before.Spec.EntriesHash))
		fence(ctx)
		Expect(t.countWrites("jobs")).To(Equal(jobs))
		Expect(read(critical).Status.Proposal).To(Equal(before.Status.Proposal))
	})

	It("waits until the registry has pulls to spare, and needs no platform that the nodes lack", func(ctx SpecContext) {
		old, newer := imageWith("CVE-2099-1"), imageWith()
		old.Architectures, newer.Architectures = []string{"amd64", "mips64le"}, []string{"amd64", "riscv64"}
		image := t.pushImage("1.0.0", old)
		t.pushImage("1.0.1", newer)
		t.registry.LimitPulls(0)
		t.run(ctx, "web", image)
		u, message := t.waitFor(ctx, image, candorv1alpha1.ReasonRegistryRateLimited, 0)
		Expect(message).To(ContainSubstring("leaves the last 50% to your nodes"))
		Expect(imageupdate.IsBeingScanned(u)).To(BeFalse())
		Expect(t.jobs(ctx)).To(BeEmpty())
		t.registry.LimitPulls(100)
		clock.Step(16 * time.Minute)
		t.finish(ctx, image, "1.0.1")
	})

	It("has the workload's skip annotations, and ends after Kueue has resumed its Jobs", func(ctx SpecContext) {
		image, better := t.push("1.0.0", "CVE-2099-1"), t.push("1.0.1")
		annotations := map[string]string{"trivy-operator.aquasecurity.github.io/skip-dirs": "/opt/tools"}
		t.run(ctx, "web", image, func(s *appsv1.StatefulSet) { s.Annotations = annotations })
		t.expectScans(ctx, image, better)
		Eventually(func() error {
			job := t.jobs(ctx)[0]
			job.ObjectMeta, job.Spec.Suspend = metav1.ObjectMeta{Namespace: t.name, Name: "candor-scan-resumed"}, new(false)
			job.Spec.Selector, job.Spec.Template.Labels = nil, nil
			return running.Client().Create(ctx, &job, client.DryRunAll, client.DisableReadYourWritesConsistency)
		}).Should(MatchError(ContainSubstring("Candor can only create suspended Jobs")))
		for _, job := range t.jobs(ctx) {
			Expect(job.Annotations).To(Equal(annotations))
			job.Spec.Suspend = new(false)
			Expect(cluster.Client.Update(ctx, &job)).To(Succeed())
		}
		t.finish(ctx, image, "1.0.1")
	})

	It("replaces the verdicts of earlier versions without withdrawing the proposal", func(ctx SpecContext) {
		image, better := t.push("1.0.0", "CVE-2099-1"), t.push("1.0.1")
		t.run(ctx, "web", image)
		u := t.finish(ctx, image, "1.0.1")
		stop := func() {
			running.Stop()
			running = nil
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(u), u)).To(Succeed())
		}

		var writes, withdrawals atomic.Int32
		statusPath := t.name + "/imageupdates/" + imageupdate.Name(image) + "/status" // the manager outlives the spec, and t changes
		countWithdrawals := func(next http.RoundTripper) http.RoundTripper {
			return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
				if r.Method == http.MethodPut && strings.HasSuffix(r.URL.Path, statusPath) {
					body, _ := io.ReadAll(r.Body)
					r.Body = io.NopCloser(bytes.NewReader(body))
					writes.Add(1)
					if !bytes.Contains(body, []byte(`"proposal":{"tag":"1.0.1"`)) {
						withdrawals.Add(1)
					}
				}
				return next.RoundTrip(r)
			})
		}

		By("repeating a finished scan")
		stop()
		u.Status.Scan.InputsHash, u.Status.Scan.FixableHash = earlierHash(u), ""
		Expect(cluster.Client.Status().Update(ctx, u)).To(Succeed())
		restart(ctx, countWithdrawals)
		t.expectScans(ctx, image, better)
		t.finish(ctx, image, "1.0.1")

		By("replacing a Job that has all images")
		stop()
		t.storeEarlierScan(ctx, u)
		Expect(t.scanJobs(ctx)).To(Succeed())
		restart(ctx, countWithdrawals)
		t.expectScans(ctx, image, better)
		t.finish(ctx, image, "1.0.1")
		Expect(writes.Load()).NotTo(BeZero())
		Expect(withdrawals.Load()).To(BeZero())
	})

	It("is followed by one scan of the running image if a later candidate has other IDs", func(ctx SpecContext) {
		image := t.push("1.0.0", "CVE-2099-1", "CVE-2099-9")
		t.push("1.0.1", "CVE-2099-9")
		t.run(ctx, "web", image)
		t.finish(ctx, image, "1.0.1")
		later := t.push("1.0.2", "CVE-2099-2")
		clock.Step(6 * time.Hour)
		t.expectScans(ctx, later)
		Expect(t.scanJobs(ctx)).To(Succeed())
		t.expectScans(ctx, image)
		Expect(t.finish(ctx, image, "1.0.2").Status.Proposal.Added.Total).To(BeEquivalentTo(1))
	})

	for _, name := range []string{"api", "web"} {
		It("is repeated if only the workload "+name+" has a newer report", func(ctx SpecContext) {
			image, better := t.push("1.0.0", "CVE-2099-1"), t.push("1.0.1")
			t.run(ctx, "api", image)
			t.run(ctx, "web", image)
			await(0, func() []candorv1alpha1.AffectedContainer { return t.finish(ctx, image, "1.0.1").Spec.Containers }).Should(HaveLen(2))
			clock.Step(time.Minute)
			report := t.registry.Report(t.name, "StatefulSet", name, "app", image)
			report.Object["report"].(map[string]any)["vulnerabilities"] = []any{
				builder.Vulnerability("CVE-2099-1", "openssl", "HIGH"), builder.Vulnerability("CVE-2099-3", "openssl", "HIGH"),
			}
			builder.UpdatedAt(clock.Now())(report)
			Expect(cluster.Client.Delete(ctx, report.DeepCopy())).To(Succeed())
			cluster.Create(ctx, report)
			t.expectScans(ctx, image, better)
			t.finish(ctx, image, "1.0.1")
		})
	}

	It("covers the new digest of a floating tag that is pinned", func(ctx SpecContext) {
		image, rebuilt := t.push("16", "CVE-2099-1"), t.push("16")
		t.push("17")
		t.run(ctx, "web", image, func(s *appsv1.StatefulSet) {
			s.Spec.Template.Spec.Containers[0].Image = t.registry.Host + "/web:16@" + image.Digest
		})
		Expect(t.finish(ctx, image, "16").Status.Candidates).To(ConsistOf(HaveField("Digest", rebuilt.Digest)))
	})
})
