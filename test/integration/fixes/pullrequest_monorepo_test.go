// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/suite"
)

var (
	monorepoTeams  = flag.Int("teams", 30, "Number of teams in the large monorepo")
	monorepoImages = flag.Int("own-images", 4, "Number of images that each team in the large monorepo runs besides the sidecar; at least 1")
	monorepoOwners = flag.Bool("owners", false, "Give the namespaces of each team in a monorepo an owner")
)

// monorepo has a Kustomize base for each team, and an overlay for its staging and its production. All teams run one sidecar.
type monorepo struct {
	platform
	git                   *gitserver.Server
	stagings, productions []team
	namespaces            sets.Set[string]
	sidecar, fix          candorv1alpha1.Artifact
	// lists counts the requests that list pull requests.
	lists atomic.Int32
}

// expense is what the manager has done during one event. It omits the requests for the namespaces of other specs.
type expense struct {
	api                                           kube.Counts
	statusWrites, git, gitWrites, lists, rendered int
	// waiting has an entry for each of the statusWrites to a proposal that waits for a limit.
	waiting []client.ObjectKey
}

// checkWrites omits the writes to waiting proposals, because each of those has its own time of day.
func (e expense) checkWrites() int { return e.statusWrites - len(e.waiting) }

func newMonorepo(ctx context.Context) *monorepo {
	m := &monorepo{
		platform: newPlatform(ctx, candorv1alpha1.ClusterFixes{}), namespaces: sets.New("", admin.name),
		git: gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"}),
	}
	m.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, "/pulls") {
			m.lists.Add(1)
		}
		next.ServeHTTP(w, r)
	})

	publishCatalog("CVE-2099-3003")
	m.applySetup(ctx, m.git, setupFile)
	mergePatch(ctx, m.policy.DeepCopy(), `{"spec": {"fixes": {"after": {"namespaceSelector": {"matchLabels": {"environment": "staging"}}, "hours": 0}}}}`)
	if *monorepoOwners {
		mergePatch(ctx, &candorv1alpha1.OperatingPolicy{Name: candorv1alpha1.OperatingPolicyName}, `{"spec": {"ownerLabel": "team"}}`)
	}
	m.sidecar, m.fix = m.releaseWithFix("sidecar", "CVE-2099-9")
	return m
}

func mergePatch(ctx context.Context, o client.Object, text string) {
	GinkgoHelper()
	Expect(cluster.Client.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(text)))).To(Succeed())
}

func (m *monorepo) releaseWithFix(name, id string) (vulnerable, fix candorv1alpha1.Artifact) {
	lastMonth := clock.Now().AddDate(0, -1, 0)
	return m.release(name, "1.0.0", lastMonth, id), m.release(name, "1.0.1", lastMonth.Add(time.Hour))
}

// addTeam deploys the sidecar and a number of further images, and returns the team's files.
func (m *monorepo) addTeam(ctx context.Context, ownImages int) map[string]string {
	n := len(m.stagings)
	images := []candorv1alpha1.Artifact{m.sidecar}
	for i := range ownImages {
		image, _ := m.releaseWithFix(fmt.Sprintf("app-%d-%d", n, i), "CVE-2099-1")
		images = append(images, image)
	}

	directory := fmt.Sprint("teams/", n)
	files := map[string]string{}
	base, overlay := "resources:\n", "resources:\n- ../base\nimages:\n"
	var members []string
	for _, image := range images {
		files[directory+"/base/"+image.Repository+".yaml"] = strings.Replace(statefulSetWith(image), ":"+image.Tag, "", 1)
		base += "- " + image.Repository + ".yaml\n"
		overlay += fmt.Sprintf("- name: %s/%s\n  newTag: %s\n", image.Registry, image.Repository, image.Tag)
		members = append(members, "{group: apps, kind: StatefulSet, namespace: NAMESPACE, name: "+image.Repository+"}")
	}
	files[directory+"/base/kustomization.yaml"] = base

	staging, production := m.join(ctx), m.join(ctx)
	m.stagings, m.productions = append(m.stagings, staging), append(m.productions, production)
	m.namespaces.Insert(staging.name, production.name)

	for environment, t := range map[string]team{"staging": staging, "production": production} {
		mergePatch(ctx, &corev1.Namespace{Name: t.name}, fmt.Sprintf(`{"metadata": {"labels": {"environment": %q, "team": "%d"}}}`, environment, n))
		files[directory+"/"+environment+"/kustomization.yaml"] = "namespace: " + t.name + "\n" + overlay
		cluster.Create(ctx, gitopscrds.New("Application", t.name, "shop", strings.ReplaceAll(fmt.Sprintf(`{
  spec: {destination: {server: "https://kubernetes.default.svc", namespace: NAMESPACE}, source: {repoURL: "%s/shop/deploy", path: %s/%s}},
  status: {resources: [%s]}}`, m.git.URL, directory, environment, strings.Join(members, ", ")), "NAMESPACE", t.name)))

		for _, image := range images {
			t.run(ctx, image.Repository, image, func(s *appsv1.StatefulSet) {
				s.Annotations = map[string]string{"argocd.argoproj.io/tracking-id": fmt.Sprintf("%[1]s_shop:apps/StatefulSet:%[1]s/%[2]s", t.name, s.Name)}
				s.Spec.Template.Spec.Containers[0].Image = image.Registry + "/" + image.Repository + ":" + image.Tag
			})
			t.runPod(ctx, 0, image, podReady)
		}
	}
	return files
}

// pass lets time pass in steps, and plays the scanner.
func (m *monorepo) pass(ctx context.Context, d, step time.Duration) {
	for range d / step {
		clock.Step(step)
		running.Settle(ctx)
		Expect(m.scanJobs(ctx)).To(Succeed())
	}
	running.Settle(ctx)
}

// awaitOpen lets time pass until a number of pull requests are open, and no image awaits a scan.
func (m *monorepo) awaitOpen(ctx context.Context, count int) {
	GinkgoHelper()
	countOpen := func() int {
		return len(slices.DeleteFunc(m.git.PullRequests(), func(p gitserver.PullRequest) bool { return p.State != "open" }))
	}

	lastOpening := clock.Now()
	for end := clock.Now().Add(12 * time.Hour); countOpen() < count || m.isScanning(ctx); {
		open, step := countOpen(), time.Minute
		Expect(clock.Now()).To(BeTemporally("<", end), "%d of %d pull requests are open", open, count)
		switch {
		case m.isScanning(ctx):
			step = maxScanStep
		case open >= 60 && clock.Since(lastOpening) > time.Minute: // the pace allows no more in this hour
			step = 15 * time.Minute
		}

		m.pass(ctx, step, step)
		if countOpen() > open {
			lastOpening = clock.Now()
		}
	}
	Expect(countOpen()).To(Equal(count))
}

// awaitSearches lets time pass without the scanner, until a number of images have had their first search. If a scan ended sooner, a less
// urgent image could take the namespace's only pull request.
func (m *monorepo) awaitSearches(ctx context.Context, count int) {
	GinkgoHelper()
	countSearched := func() int {
		running.Settle(ctx)

		var updates candorv1alpha1.ImageUpdateList
		Expect(running.Cache.List(ctx, &updates, client.UnsafeDisableDeepCopy)).To(Succeed())
		return len(slices.DeleteFunc(updates.Items, func(u candorv1alpha1.ImageUpdate) bool {
			return !m.namespaces.Has(u.Namespace) || !meta.IsStatusConditionTrue(u.Status.Conditions, candorv1alpha1.ConditionRegistryAvailable)
		}))
	}
	for end := clock.Now().Add(time.Hour); countSearched() < count; clock.Step(maxScanStep) {
		Expect(clock.Now()).To(BeTemporally("<", end), "%d of %d images were searched", countSearched(), count)
	}
}

func (m *monorepo) isScanning(ctx context.Context) bool {
	var updates candorv1alpha1.ImageUpdateList
	Expect(running.Cache.List(ctx, &updates, client.UnsafeDisableDeepCopy)).To(Succeed())
	return slices.ContainsFunc(updates.Items, func(u candorv1alpha1.ImageUpdate) bool {
		return m.namespaces.Has(u.Namespace) && !u.Status.ScanRequestTime.IsZero()
	})
}

func (m *monorepo) listWaiting(ctx context.Context) sets.Set[client.ObjectKey] {
	var updates candorv1alpha1.ImageUpdateList
	Expect(cluster.Client.List(ctx, &updates)).To(Succeed())

	waiting := sets.New[client.ObjectKey]()
	for i := range updates.Items {
		if u := &updates.Items[i]; m.namespaces.Has(u.Namespace) && u.Status.PullRequest != nil && u.Status.PullRequest.Wait != nil {
			waiting.Insert(client.ObjectKeyFromObject(u))
		}
	}
	return waiting
}

// readCPUTime includes the fake servers and the spec itself, but not the renderer or the API server.
func readCPUTime() time.Duration {
	var usage syscall.Rusage
	Expect(syscall.Getrusage(syscall.RUSAGE_SELF, &usage)).To(Succeed())
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func countReconciliations() int {
	return int(suite.Sum(metrics.Registry, "controller_runtime_reconcile_total"))
}

// measure adds the expense of an event to the report.
func (m *monorepo) measure(ctx context.Context, name string, event func()) expense {
	By(name)
	waiting := m.listWaiting(ctx)
	requests.Reset()
	m.lists.Store(0)
	git, gitWrites, rendered := m.git.Requests(), m.git.Writes(), renderer.Count()
	cpuTime, reconciliations := readCPUTime(), countReconciliations()

	event()

	cpuTime, reconciliations = readCPUTime()-cpuTime, countReconciliations()-reconciliations
	e := expense{
		api: kube.Counts{}, git: m.git.Requests() - git, gitWrites: m.git.Writes() - gitWrites, lists: int(m.lists.Load()),
		rendered: int(renderer.Count() - rendered),
	}
	for _, r := range requests.Requests() {
		if m.namespaces.Has(r.Namespace) && r.Verb != "watch" {
			e.api[r.Key()]++
		}
		if key := (client.ObjectKey{Namespace: r.Namespace, Name: r.Name}); r.Resource == "imageupdates/status" && waiting.Has(key) {
			e.waiting = append(e.waiting, key)
		}
	}
	e.statusWrites = e.api["update imageupdates/status"] + e.api["patch imageupdates/status"]

	AddReportEntry(name, fmt.Sprintf("API server: %d, of which %d write an ImageUpdate's status; Git: %d, of which %d write and %d list "+
		"pull requests; renderings: %d; reconciliations: %d; CPU time: %.1f s\n%v",
		e.api.Total(), e.statusWrites, e.git, e.gitWrites, e.lists, e.rendered, reconciliations, cpuTime.Seconds(), e.api))
	return e
}

var _ = DescribeTable("A monorepo costs what has changed", Label("scenario"), func(ctx SpecContext, teamCount, imageCount *int) {
	const poll = 15 * time.Minute
	teams, ownImages, start := *teamCount, *imageCount, clock.Now()

	SetDefaultEventuallyTimeout(busyTimeout * time.Duration(1+teams/60)) // the manager settles only after it has searched all images
	DeferCleanup(SetDefaultEventuallyTimeout, busyTimeout)
	m := newMonorepo(ctx)

	running.Stop()
	running = nil
	for range teams {
		m.git.Commit("main", m.addTeam(ctx, ownImages))
	}

	m.measure(ctx, "Arrival", func() {
		restart(ctx, nil)
		m.awaitSearches(ctx, 2*teams*(1+ownImages))
		m.awaitOpen(ctx, teams)
		m.pass(ctx, time.Minute, maxScanStep)
	})

	followed := m.measure(ctx, "The sidecar runs in staging, and production follows", func() {
		for _, t := range m.stagings {
			number := t.readUpdate(ctx, m.sidecar).PullRequest.Number
			m.git.UpdateByRebase(number)
			Expect(m.git.Squash(number)).To(BeTrue())
			t.rollOutImage(ctx, m.fix)
			t.runPod(ctx, 0, m.fix, podReady)
		}
		m.pass(ctx, maxScanStep, maxScanStep)
		m.awaitOpen(ctx, teams)
	})

	By("opening a second pull request for each team, and letting the watch for checks end")
	m.pass(ctx, time.Hour, time.Hour) // 30 teams have used up this hour's pace
	mergePatch(ctx, &candorv1alpha1.OperatingPolicy{Name: candorv1alpha1.OperatingPolicyName}, `{"spec": {"pullRequestRateLimit": {"maxPullRequests": 1000}}}`)
	mergePatch(ctx, m.policy.DeepCopy(), `{"spec": {"fixes": {"pullRequestBudget": {"maxPullRequests": 2}}}}`)
	m.awaitOpen(ctx, 2*teams)

	// The periodic searches are six hours apart. One long step makes them due, so that none falls into the next events.
	rest := clock.Now().Truncate(6 * time.Hour).Add(12*time.Hour + poll).Sub(clock.Now())
	if clock.Since(start)+rest > 20*time.Hour { // hundreds of teams take so long that the daily scans must be due too
		rest += 6 * time.Hour
	}
	m.pass(ctx, rest, rest)
	m.awaitOpen(ctx, 2*teams)
	m.pass(ctx, poll, 5*time.Minute)

	idle := m.measure(ctx, "Idle hour", func() { m.pass(ctx, time.Hour, 5*time.Minute) })
	round := m.measure(ctx, "Idle half hour", func() { m.pass(ctx, 2*poll, 5*time.Minute) })

	unrelated := m.measure(ctx, "Half hour with an unrelated commit", func() {
		m.git.Commit("main", map[string]string{"docs/notes.md": "A note\n", "teams/0/README.md": "The first team\n"})
		m.pass(ctx, 2*poll, 5*time.Minute)
	})

	overlay := m.measure(ctx, "Half hour with a commit to one overlay", func() {
		const file = "teams/0/production/kustomization.yaml"
		m.git.Commit("main", map[string]string{file: m.git.File("main", file) + "commonAnnotations: {tier: gold}\n"})
		m.pass(ctx, 2*poll, 5*time.Minute)
	})

	m.pass(ctx, 5*time.Minute, 5*time.Minute) // the restart falls between two checks
	restarted := m.measure(ctx, "Restart", func() {
		restart(ctx, nil)
		running.Settle(ctx)
	})
	resumed := m.measure(ctx, "Half hour after the restart", func() { m.pass(ctx, 2*poll, 5*time.Minute) })

	rescanned := m.measure(ctx, "Half hour with an unchanged rescan", func() {
		for _, t := range m.productions {
			t.run(ctx, m.sidecar.Repository, m.sidecar)
		}
		m.pass(ctx, 2*poll, 5*time.Minute)
	})

	Expect(followed.lists).To(BeNumerically("<=", teams+8+teams/2), "each searches for its own branch, and shares the other lists")
	Expect(idle.rendered + idle.gitWrites).To(BeZero())
	Expect(idle.checkWrites()).To(BeNumerically("<=", 6*2*teams), "only the tags of the ready pull requests are confirmed")

	Expect(unrelated.rendered).To(BeZero())
	Expect(unrelated.git - round.git).To(BeNumerically("<=", 10))
	Expect(unrelated.checkWrites()).To(Equal(round.checkWrites()))
	Expect(overlay.rendered).To(And(BeNumerically(">", 0), BeNumerically("<=", 2+ownImages)), "one pull request tries each tag of its overlay")

	Expect(restarted.git).To(BeNumerically("<=", 1), "only the policy's access is tested")
	Expect(restarted.lists+restarted.rendered+restarted.statusWrites).To(BeZero(), "no check is due")
	Expect(resumed.lists-round.lists).To(BeNumerically("<=", 2), "the outcomes of other clusters are listed once for all teams")

	for _, e := range []expense{resumed, rescanned} {
		Expect(e.rendered + e.gitWrites).To(BeZero())
		Expect(e.checkWrites()).To(BeNumerically("<=", round.checkWrites()))
	}

	searched := slices.Concat(idle.waiting, round.waiting, unrelated.waiting, overlay.waiting, resumed.waiting, rescanned.waiting)
	Expect(sets.New(searched...)).To(HaveLen(len(searched)), "a waiting proposal is written once a day, after its search")
	Expect(len(searched)).To(BeNumerically("<=", m.listWaiting(ctx).Len()/2), "these events cover less than a sixth of a day")
}, Entry("for two teams", new(2), new(1)), Entry("for many teams", Label("long"), monorepoTeams, monorepoImages))
