// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	// maxAdvisories is the number of IDs that the KEV catalog of the simulation lists.
	maxAdvisories = 200
	// pollTime covers Candor's next check of the Git server, and is longer than the time in which a tag can move unnoticed.
	pollTime = 16 * time.Minute
)

// build is an image in the registry, with the vulnerabilities that are public now.
type build struct {
	candorv1alpha1.Artifact
	ids []string
	// scanned is the time of the last scan that Candor requested, and scannedIDs is its result.
	scanned    time.Time
	scannedIDs []string
}

// product is what a publisher has pushed.
type product struct {
	image string
	// tags has the image to which each tag refers now, and releases lists the tags, oldest first.
	tags     map[string]*build
	releases []string
}

// service is a workload, and what its team has done.
type service struct {
	team
	*product
	// manifest is the file that has the image. overlay is the kustomization that can override its tag, or empty.
	manifest, overlay string
	running           *build
	// takenBack holds the tags that have run, and that a person has replaced with an earlier one.
	takenBack sets.Set[string]
	// beforeMerge is the tag that the last merge has replaced, or empty.
	beforeMerge string
	// objection is what a person has done against the updates. It ends when a person sets a version.
	objection string
}

// weeks plays publishers, people, CI, a deployer and a scanner around the manager and the plugin.
type weeks struct {
	platform
	random   *rand.Rand
	git      *gitserver.Server
	services []*service
	// staging and production take their tag from one base.
	staging, production *service
	// environments is empty, or has two further workloads with Pods, and a tag each.
	environments []*service
	builds       map[string]*build
	// scannedJobs holds the Jobs that the scanner has seen.
	scannedJobs   sets.Set[types.UID]
	isScannerDown bool
	advisories    int
	// counts has the number of events by name.
	counts map[string]int
}

func advisoryID(n int) string { return fmt.Sprint("CVE-2099-", 7000+n) }

func startWeeks(ctx context.Context, seed uint64) *weeks {
	w := &weeks{
		platform: newPlatform(ctx, candorv1alpha1.ClusterFixes{}), random: rand.New(rand.NewPCG(seed, 0)),
		git:    gitserver.StartGitHub(GinkgoTB(), map[string]string{"README.md": "Manifests\n"}),
		builds: map[string]*build{}, scannedJobs: sets.New[types.UID](), counts: map[string]int{},
	}
	w.git.CreateBranch("production")

	var entries []string
	for n := range maxAdvisories {
		entries = append(entries, fmt.Sprintf(`{"cveID": %q, "dateAdded": %q}`, advisoryID(n), clock.Now().Format(time.DateOnly)))
	}
	catalog := `{"vulnerabilities": [` + strings.Join(entries, ",") + `]}`
	Expect(os.WriteFile(filepath.Join(options.ExploitData.Dir, catalogFile), []byte(catalog), 0o600)).To(Succeed())

	for _, name := range []string{"cart", "search", "mail"} {
		s := &service{team: w.join(ctx), product: newProduct(name), manifest: name + "/app.yaml", takenBack: sets.New[string]()}
		s.running = w.publish(s)
		s.deployWithArgo(ctx, w.git, s.running.Artifact)
		w.services = append(w.services, s)
	}
	w.startEnvironments(ctx)
	w.applySetup(ctx, w.git, setupFile)
	return w
}

func newProduct(image string) *product { return &product{image: image, tags: map[string]*build{}} }

func (w *weeks) listWorkloads() []*service {
	return slices.Concat(w.services, []*service{w.staging, w.production}, w.environments)
}

// pushBuild gives each image the same old build date, so that only the minimum age of new tags holds up a merge.
func (w *weeks) pushBuild(s *service, tag string) *build {
	b := &build{Artifact: s.release(s.image, tag, time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC))}
	s.tags[tag], w.builds[b.Digest] = b, b
	return b
}

func (w *weeks) publish(s *service) *build {
	s.releases = append(s.releases, fmt.Sprint("1.0.", len(s.releases)))
	return w.pushBuild(s, s.newest())
}

func (s *service) newest() string { return s.releases[len(s.releases)-1] }

// disclose publishes an exploited vulnerability. Only later scans report it.
func (w *weeks) disclose(affected ...*build) {
	id := advisoryID(w.advisories)
	w.advisories++
	for _, b := range affected {
		b.ids = append(b.ids, id)
		w.registry.SetVulnerabilities(b.Artifact, imageWith(b.ids...).Vulnerabilities)
	}
}

func (w *weeks) discloseAndFix(ctx context.Context, s *service) {
	w.disclose(slices.Collect(maps.Values(s.tags))...)
	w.publish(s)
	for _, user := range w.listWorkloads() {
		if user.product == s.product {
			user.run(ctx, user.image, user.running.Artifact)
		}
	}
}

// lastTag matches the end of a manifest, and of an overlay that sets a tag.
var lastTag = regexp.MustCompile(`1\.0\.\d+\n$`)

func (w *weeks) tagIn(branch string, s *service) string {
	return strings.TrimSpace(cmp.Or(lastTag.FindString(w.git.File(branch, s.overlay)), lastTag.FindString(w.git.File(branch, s.manifest))))
}

func (w *weeks) setTag(s *service, tag string) {
	w.git.Commit("main", map[string]string{s.manifest: lastTag.ReplaceAllString(w.git.File("main", s.manifest), tag+"\n")})
	s.beforeMerge = ""
}

func (w *weeks) listOpen(s *service) []gitserver.PullRequest {
	return slices.DeleteFunc(w.git.PullRequests(), func(p gitserver.PullRequest) bool {
		return p.State != "open" || !strings.HasPrefix(p.Branch, "candor/"+s.image)
	})
}

// listEvents returns what can happen to a service now, by name.
func (w *weeks) listEvents(ctx context.Context, s *service) map[string]func() {
	events := map[string]func(){"exploit": func() { w.discloseAndFix(ctx, s) }}
	object := func(name string, act func()) {
		events[name] = func() {
			s.objection = name
			act()
			w.discloseAndFix(ctx, s) // Candor then has another version to offer
		}
	}

	if s.objection != "" {
		events["a person updates"] = func() { w.updateByHand(s) }
		return events
	}

	if s.beforeMerge != "" {
		object("revert", func() { w.setTag(s, s.beforeMerge) })
	}
	for _, p := range w.listOpen(s) {
		tag := w.tagIn(p.Branch, s)
		events["backdoor"] = func() { w.disclose(s.tags[tag]) }
		events["push"] = func() { w.pushAgain(s, tag) }
		object("closing", func() { w.git.Close(p.Number) })
		object("request for changes", func() { w.git.AddReview(p.Number, 7, gitserver.ChangesRequested) })
		object("other base", func() { w.git.ChangeBase(p.Number, "production") })
		object("other title", func() { w.git.Edit(p.Number, func(p *gitserver.PullRequest) { p.Title = "Wait: " + p.Title }) })
	}
	return events
}

func (w *weeks) updateByHand(s *service) {
	for _, p := range w.listOpen(s) {
		w.git.Close(p.Number)
	}
	w.setTag(s, w.publish(s).Tag)
	s.objection = ""
}

func (w *weeks) pushAgain(s *service, tag string) {
	ids := s.tags[tag].ids
	b := w.pushBuild(s, tag)
	b.ids = slices.Clone(ids)
	w.registry.SetVulnerabilities(b.Artifact, imageWith(b.ids...).Vulnerabilities)
}

// play takes one of the rarest possible events, so that a few weeks have all of them.
func (w *weeks) play(events map[string]func()) {
	names := slices.Sorted(maps.Keys(events))
	w.random.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	name := slices.MinFunc(names, func(a, b string) int { return w.counts[a] - w.counts[b] })

	GinkgoWriter.Println(clock.Now().Format(time.DateTime), name)
	w.counts[name]++
	events[name]()
}

func (w *weeks) deploy(ctx context.Context) {
	for _, s := range w.listWorkloads() {
		tag := w.tagIn("main", s)
		if tag == s.running.Tag {
			continue
		}

		s.takenBack.Delete(tag)
		isWayBack := slices.Index(s.releases, tag) < slices.Index(s.releases, s.running.Tag)
		if isWayBack {
			s.takenBack.Insert(s.running.Tag)
		}

		s.running = s.tags[tag]
		workload := builder.StatefulSet(s.name, s.image)
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(workload), workload)).To(Succeed())
		workload.Spec.Template.Spec.Containers[0].Image = s.running.Registry + "/" + s.image + ":" + tag
		Expect(cluster.Client.Update(ctx, workload)).To(Succeed())
		s.run(ctx, s.image, s.running.Artifact)

		// Most workloads here have no Pods, which counts as an outage. Only a Pod that works ends that after the way back.
		const ordinal = 9
		earlier := &corev1.Pod{Namespace: s.name, Name: fmt.Sprint(s.image, "-", ordinal)}
		Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, earlier, client.GracePeriodSeconds(0)))).To(Succeed())
		if isWayBack {
			runPod(ctx, s, ordinal, s.running, podReady)
		}
	}
}

func (w *weeks) scan(ctx context.Context) {
	for _, job := range w.jobs(ctx) {
		if _, digest, _ := strings.Cut(job.Spec.Template.Spec.Containers[0].Image, "@"); !w.scannedJobs.Has(job.UID) {
			w.scannedJobs.Insert(job.UID)
			w.builds[digest].scanned, w.builds[digest].scannedIDs = clock.Now(), slices.Clone(w.builds[digest].ids)
		}
	}
	Expect(w.scanJobs(ctx)).To(Succeed())
}

// pass lets time go by, and then lets the manager and the scanner finish their work, unless they are down.
func (w *weeks) pass(ctx context.Context, d time.Duration) {
	w.deploy(ctx)
	clock.Step(d)
	if running == nil {
		return
	}

	awaitSuccess(5*time.Second, func(g Gomega) {
		running.Settle(ctx)
		if !w.isScannerDown {
			w.scan(ctx)
			g.Expect(w.listScanning(ctx)).To(BeEmpty())
		}
	})
}

func (w *weeks) listScanning(ctx context.Context) []candorv1alpha1.ImageUpdate {
	var updates candorv1alpha1.ImageUpdateList
	Expect(cluster.Client.List(ctx, &updates)).To(Succeed())
	return slices.DeleteFunc(updates.Items, func(u candorv1alpha1.ImageUpdate) bool {
		return u.Spec.ClusterPolicy != w.policy.Name || u.Status.ScanRequestTime.IsZero()
	})
}

// followAdvice lets CI pass, merges what the plugin calls ready, and checks each merge against what has truly happened.
func (w *weeks) followAdvice(ctx context.Context) {
	for _, p := range w.git.PullRequests() {
		w.git.Edit(p.Number, func(p *gitserver.PullRequest) { p.Check = "success" })
	}
	before := map[*service]string{}
	for _, s := range w.listWorkloads() {
		before[s] = w.tagIn("main", s)
	}

	rows := runPlugin(ctx, "updates", "-A", "-o", "json")
	w.verifyAdvice(ctx, rows)
	w.mergeReady(rows)

	Expect(w.git.PullRequests()).NotTo(ContainElement(And(HaveField("State", "merged"), HaveField("Base", Not(Equal("main"))))))
	Expect(w.tagIn("main", w.staging)).To(Equal(before[w.staging]), "a merge has changed a base that two environments share")
	for _, s := range w.listWorkloads() {
		if tag := w.tagIn("main", s); tag != before[s] {
			w.verifyMerge(s, s.tags[tag])
			s.beforeMerge = before[s]
		}
	}
}

func (w *weeks) verifyMerge(s *service, merged *build) {
	w.counts["merge"]++
	Expect(s.objection).To(BeEmpty(), "the advice has overruled a person")
	Expect(clock.Since(merged.scanned)).To(BeNumerically("<=", 48*time.Hour), "the tag's image has no recent scan")
	Expect(sets.New(s.running.ids...).HasAll(merged.scannedIDs...)).To(BeTrue(), "the last scan has shown a new exploit")
}

// endOutages starts whatever is down.
func (w *weeks) endOutages(ctx context.Context) {
	w.isScannerDown = false
	if running == nil {
		restart(ctx, nil)
	}
}

// playOutage follows the advice during an outage, in which the fix gets a backdoor or its tag moves.
func (w *weeks) playOutage(ctx context.Context) {
	s := w.services[w.random.IntN(len(w.services))]
	w.discloseAndFix(ctx, s)
	w.pass(ctx, 7*time.Hour)
	w.pass(ctx, pollTime)

	w.play(map[string]func(){
		"outage of the manager": func() {
			running.Stop()
			running = nil
			w.pushAgain(s, s.newest())
			w.pass(ctx, time.Duration(1+w.random.IntN(30))*time.Hour)
		},
		"outage of the scanner": func() {
			w.isScannerDown = true
			w.disclose(s.tags[s.newest()])
			for range 3 {
				w.pass(ctx, 17*time.Hour)
			}
		},
	})
	for range 2 {
		w.followAdvice(ctx)
		w.pass(ctx, pollTime)
	}
	w.endOutages(ctx)
}

// verifyProgress gives each service a clean fix and two quiet days, in which the budgets recover.
func (w *weeks) verifyProgress(ctx context.Context) {
	for _, s := range w.services {
		w.discloseAndFix(ctx, s)
	}
	for range 2 {
		w.pass(ctx, 24*time.Hour)
	}

	for range 2*len(w.services) + 1 { // each merge puts the other branches behind
		w.pass(ctx, pollTime)
		w.followAdvice(ctx)
	}
	for _, s := range w.services {
		if s.objection == "" {
			Expect(w.tagIn("main", s)).To(Equal(s.newest()), "the fix for %s was not merged", s.image)
		}
	}
}

var _ = DescribeTable("Advice to merge rests on current evidence, and never overrules a person", Label("scenario"), func(ctx SpecContext, seed int) {
	w := startWeeks(ctx, uint64(seed))
	DeferCleanup(w.endOutages)

	for _, playRollback := range []func(context.Context){w.playOwnCommit, w.playEnvironments} {
		playRollback(ctx)
		w.verifyProgress(ctx)
		w.playOutage(ctx)

		for range 12 {
			s := w.services[w.random.IntN(len(w.services))]
			w.pass(ctx, time.Duration(6+w.random.IntN(12))*time.Hour)
			w.pass(ctx, pollTime)
			w.play(w.listEvents(ctx, s))
			if w.random.IntN(2) == 0 {
				w.git.Commit("main", map[string]string{"README.md": clock.Now().String()})
			}

			w.pass(ctx, pollTime)
			w.followAdvice(ctx)
		}
	}
	w.verifyProgress(ctx)

	AddReportEntry("events", w.counts)
	Expect(w.counts["advice after a rollback"]).To(BeNumerically(">=", 2))
	Expect(w.counts["merge"]).To(BeNumerically(">=", len(w.services)))
}, Entry("with the seed 1", 1), Entry("with the seed 2", Label("long"), 2))

var _ = It("renews a ready pull request with one scan a day, and without a message", Label("scenario"), func(ctx SpecContext) {
	w := startWeeks(ctx, 1)
	s := w.services[0]

	// A deadline would cause messages of its own.
	const withSink = `{"spec": {"deadlines": null, "sinks": [{"name": "chat", "type": "Slack", "url": %q}]}}`
	sink := fmt.Appendf(nil, withSink, sinks.URL(sinkserver.Slack, s.name))
	Expect(cluster.Client.Patch(ctx, w.policy.DeepCopy(), client.RawPatch(types.MergePatchType, sink))).To(Succeed())
	countMessages := func() int {
		return len(slices.DeleteFunc(sinks.Requests(), func(r *sinkserver.Request) bool { return !strings.Contains(r.Path, s.name) }))
	}

	w.discloseAndFix(ctx, s)
	for range 6 {
		w.pass(ctx, time.Hour)
	}
	Expect(w.listOpen(s)).To(HaveLen(1))
	Expect(countMessages()).NotTo(BeZero())

	jobs := w.scannedJobs.Len()
	messages := countMessages()
	writes := w.git.Writes()
	for range 3 * 4 {
		w.pass(ctx, 6*time.Hour+time.Minute)
	}

	Expect(w.scannedJobs.Len()-jobs).To(Equal(3*2), "each day's scan has a Job for the running image, and one for the new image")
	Expect(countMessages()).To(Equal(messages))
	Expect(w.git.Writes()).To(Equal(writes))
	Expect(runPlugin(ctx, "updates", "-n", s.name)).To(ContainSubstring("ReadyToMerge"))
})
