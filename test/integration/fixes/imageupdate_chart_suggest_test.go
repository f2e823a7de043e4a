// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/registryserver"
)

// chartProposal counts CVE-2099-2 as removed, although only one of the two images loses it.
const chartProposal = "store 1.0.0 → 1.0.1 changes 2 images, removes 3 vulnerabilities and adds none."

// suggest deploys a HelmRelease that is not in Git.
func (t *store) suggest(ctx context.Context, repositoryFields, releaseFields string) {
	t.create(ctx, "HelmRepository", "charts", `spec: {url: "$INDEX", `+repositoryFields+`}`)
	t.create(ctx, "HelmRelease", "store", `{status: {history: [{chartVersion: 1.0.0}]},
spec: {chart: {spec: {chart: store, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}, `+releaseFields+`}}`)
	t.runHelmRelease(ctx)
	t.enable(ctx, candorv1alpha1.FixModeSuggest)
}

var _ = Describe("In the mode Suggest, a release", Label("scenario"), func() {
	It("gets one proposal and one notification, for which each version is downloaded and rendered once", func(ctx SpecContext) {
		t, renderings := newStore(ctx), renderer.Count()
		t.pushTo("worker", "7.0.2", "CVE-2099-9")
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
		t.publish("1.0.2", "front: 3.0.1, worker: 7.0.2")
		t.publish("2.0.0", "front: 3.0.1, worker: 7.0.1")
		t.suggest(ctx, "", "")
		var u *candorv1alpha1.ImageUpdate
		for image, tag := range map[candorv1alpha1.Artifact]string{t.front: "3.0.1", t.worker: "7.0.1"} {
			u = t.waitUntil(ctx, image, 3*time.Second, beReady(candorv1alpha1.ReasonProposed, chartProposal))
			Expect(u.Status.Proposal.Tag).To(Equal(tag))
			Expect(u.Status.Candidates).To(HaveExactElements(
				HaveField("Message", MatchRegexp(`^Chart version 1.0.2 removes .*, but adds CVE-2099-9 \(CRITICAL\) in worker 7.0.2.$`)),
				HaveField("Chart.Version", "1.0.1"), And(HaveField("Chart.Version", "2.0.0"), HaveField("Verdict", candorv1alpha1.VerdictSkipped))))
		}
		Expect(runPlugin(ctx, "fix", u.Spec.Containers[0].Finding, "-n", t.name)).To(And(ContainSubstring(chartProposal),
			ContainSubstring("set spec.chart.spec.version of HelmRelease "+t.name+"/store to 1.0.1.")))
		Expect(runPlugin(ctx, "top", "-n", t.name)).To(ContainSubstring("chart store 1.0.1 removes 3 vulnerabilities"))
		await(10*time.Second, t.proposals).ShouldNot(BeEmpty())
		isIdle := HaveField("Status.Scan", And(HaveField("Jobs", BeEmpty()), HaveField("EndTime.Time", Not(BeZero()))))
		t.waitUntil(ctx, t.front, 0, isIdle)
		t.waitUntil(ctx, t.worker, 0, isIdle)

		By("searching the unchanged repository")
		jobs, indexRequests := t.countWrites("jobs"), t.charts.Requests()
		clock.Step(6 * time.Hour)
		for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
			t.waitUntil(ctx, image, 0, HaveField("Status.RegistryCheck.NextTime.Time", BeTemporally(">", clock.Now().Add(5*time.Hour))))
		}
		Expect(t.charts.Requests()).To(Equal(indexRequests + 1))

		By("restarting, and waiting for a release in another namespace")
		restart(ctx, nil)
		other := newStore(ctx)
		other.suggest(ctx, "", "")
		for _, image := range []candorv1alpha1.Artifact{other.front, other.worker} {
			other.waitUntil(ctx, image, 3*time.Second, beReady(candorv1alpha1.ReasonNoCandidates, "Chart store 1.0.0 sets the image, and has no newer patch version"))
		}
		Expect(t.charts.Downloads()).To(Equal(map[string]int{"index.yaml": 1, "store-1.0.0.tgz": 1, "store-1.0.1.tgz": 1, "store-1.0.2.tgz": 1, "store-2.0.0.tgz": 1}))
		Expect(renderer.Count()-renderings).To(BeEquivalentTo(4+1), "four versions, and one for the other release")
		Expect(t.countWrites("jobs")).To(Equal(jobs))
		Expect(t.proposals()).To(ConsistOf(And(ContainSubstring("1 image update"), ContainSubstring(chartProposal))))
		Expect(t.git.Requests()).To(BeZero())
	})

	It("keeps the search among tags for an image that the values pin", func(ctx SpecContext) {
		t := newStore(ctx)
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
		t.suggest(ctx, "", "values: {images: {worker: 7.0.0}}")
		t.waitUntil(ctx, t.front, 3*time.Second, beReady(candorv1alpha1.ReasonProposed, "store 1.0.0 → 1.0.1 changes 1 image, removes 2"))
		u := t.waitUntil(ctx, t.worker, 3*time.Second, beReady(candorv1alpha1.ReasonProposed, "worker 7.0.0 → 7.0.1 removes 1"))
		Expect(u.Status.Conditions).NotTo(ContainElement(HaveField("Type", candorv1alpha1.ConditionChartAvailable)))
	})

	It("names each obstacle with its remedy, and recovers", Label("scenario"), func(ctx SpecContext) {
		t := newStore(ctx)
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.0")
		t.charts.SetFile("store-1.0.1.tgz", []byte("truncated"))
		t.charts.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
			http.NotFound(w, r)
			return true
		})
		t.suggest(ctx, "secretRef: {name: charts}", "")
		t.waitUntil(ctx, t.front, time.Second, beReady(candorv1alpha1.ReasonChartUnauthorized, "Secret charts does not exist in namespace"))
		cluster.Create(ctx, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: "charts"}, StringData: map[string]string{"username": "shop", "password": "hunter2"},
		})
		u := t.waitUntil(ctx, t.front, time.Minute, beReady(candorv1alpha1.ReasonChartNotFound, "has no index.yaml (HTTP 404). Check"))
		Expect(u.Status).To(And(HaveField("State", candorv1alpha1.UpdateUnknown), HaveField("Candidates", BeEmpty())))
		t.charts.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
			_, password, _ := r.BasicAuth()
			if password != "hunter2" {
				w.WriteHeader(http.StatusUnauthorized)
			}
			return password != "hunter2"
		})
		t.waitUntil(ctx, t.front, 5*time.Minute, beReady(candorv1alpha1.ReasonChartInvalid, "Report it to the chart's maintainers"))

		By("publishing versions whose images are missing, lack a platform, or cannot be scanned")
		Expect(t.registry.Push("worker", "7.0.3", registryserver.Image{OS: "alpine", Architectures: []string{"arm64"}})).Error().NotTo(HaveOccurred())
		Expect(t.registry.Push("worker", "7.0.4", registryserver.Image{IsBroken: true})).Error().NotTo(HaveOccurred())
		for _, patch := range []string{"2", "3", "4"} {
			t.publish("1.0."+patch, "front: 3.0.1, worker: 7.0."+patch)
		}
		clock.Step(6 * time.Hour)
		u = t.waitUntil(ctx, t.front, 2*time.Minute, beReady(candorv1alpha1.ReasonChartNotComparable, "worker:7.0.2, which the registry does not have"))
		Expect(u.Status.Candidates).To(HaveExactElements(
			And(HaveField("Verdict", candorv1alpha1.VerdictUnknown), HaveField("Message", HavePrefix("The scanner wrote no complete report"))),
			And(HaveField("Verdict", candorv1alpha1.VerdictRejected), HaveField("MissingPlatforms", "linux/amd64")),
			HaveField("Verdict", candorv1alpha1.VerdictUnknown)))
		Expect(u.Status.Proposal).To(BeNil())

		By("publishing a version that changes only one image")
		t.publish("1.0.5", "front: 3.0.1, worker: 7.0.0")
		clock.Step(6 * time.Hour)
		t.waitUntil(ctx, t.front, 2*time.Minute, beReady(candorv1alpha1.ReasonProposed, "store 1.0.0 → 1.0.5 changes 1 image"))
		t.waitUntil(ctx, t.worker, 2*time.Minute, And(HaveField("Status.Proposal", BeNil()), HaveField("Status.Candidates", ContainElement(
			And(HaveField("Chart.Version", "1.0.5"), HaveField("Verdict", candorv1alpha1.VerdictBetter))))))
	})

	It("is not rendered again at once if the manager was killed during the rendering", Label("scenario"), func(ctx SpecContext) {
		t := newStore(ctx)
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
		t.charts.Intercept(func(_ http.ResponseWriter, r *http.Request) bool {
			<-r.Context().Done()
			return true
		})
		t.suggest(ctx, "", "")
		var updates candorv1alpha1.ImageUpdateList
		Eventually(func() ([]candorv1alpha1.ImageUpdate, error) { // the manager does not become idle
			clock.Step(idlePoll)
			err := cluster.Client.List(ctx, &updates, client.InNamespace(t.name))
			return updates.Items, err
		}).WithPolling(idlePoll).Should(And(HaveLen(2), HaveEach(HaveField("Status.Rendering", Not(BeNil())))))
		running.Stop()
		running = nil

		By("restoring the records, which only an orderly stop removes")
		for _, killed := range updates.Items {
			var u candorv1alpha1.ImageUpdate
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(&killed), &u)).To(Succeed())
			Expect(u.Status.Rendering).To(BeNil())
			u.Status.Rendering = killed.Status.Rendering
			Expect(cluster.Client.Status().Update(ctx, &u)).To(Succeed())
		}

		t.charts.Intercept(nil)
		renderings := renderer.Count()
		restart(ctx, nil)
		for _, image := range []candorv1alpha1.Artifact{t.front, t.worker} {
			t.waitUntil(ctx, image, 0, beReady(candorv1alpha1.ReasonChartUnavailable, "the manager stopped during the previous rendering"))
		}
		Expect(renderer.Count()).To(Equal(renderings))
		clock.Step(15 * time.Minute)
		t.waitUntil(ctx, t.front, 3*time.Second, And(beReady(candorv1alpha1.ReasonProposed, chartProposal), HaveField("Status.Rendering", BeNil())))
	})

	It("gets no proposal for a tag if its source does not exist", func(ctx SpecContext) {
		t := newStore(ctx)
		t.create(ctx, "HelmRelease", "store", `spec: {chart: {spec: {chart: store, version: 1.0.0, sourceRef: {kind: HelmRepository, name: chrats}}}}`)
		t.runHelmRelease(ctx)
		t.enable(ctx, candorv1alpha1.FixModeSuggest)
		t.waitUntil(ctx, t.front, time.Second, And(HaveField("Status.Proposal", BeNil()),
			beReady(candorv1alpha1.ReasonChartNotFound, "correct the reference. To check again now")))
	})

	It("gets new verdicts when the Findings about another of its images change", func(ctx SpecContext) {
		t := newStore(ctx)
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
		t.suggest(ctx, "", "")
		t.waitUntil(ctx, t.front, 3*time.Second, beReady(candorv1alpha1.ReasonProposed, chartProposal))
		suppression := &candorv1alpha1.Suppression{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: "unused"}}
		suppression.Spec.VulnerabilityIDs, suppression.Spec.Reason = []string{"CVE-2099-3"}, "The worker does not use this feature."
		cluster.Create(ctx, suppression)
		t.waitUntil(ctx, t.front, 3*time.Second, beReady(candorv1alpha1.ReasonProposed, "changes 2 images, removes 2 vulnerabilities"))
	})

	It("says that a Secret has the values that select the image, and still searches among tags", func(ctx SpecContext) {
		t := newStore(ctx)
		t.worker = t.pushTo("worker", "6.0.0", "CVE-2099-3")
		t.pushTo("worker", "6.0.1")
		t.publish("1.0.1", "front: 3.0.1, worker: 7.0.1")
		t.suggest(ctx, "", "valuesFrom: [{kind: Secret, name: values}]")
		t.waitUntil(ctx, t.worker, 3*time.Second, And(beReady(candorv1alpha1.ReasonProposed, "worker 6.0.0 → 6.0.1"),
			haveCondition(candorv1alpha1.ConditionChartAvailable, candorv1alpha1.ReasonChartNotReproduced, "Secret values")))
		t.waitUntil(ctx, t.front, 3*time.Second, beReady(candorv1alpha1.ReasonChartNotComparable, "StatefulSet worker, which does not run the image"))
	})
})
