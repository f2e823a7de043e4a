// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
	"github.com/candor-dev/candor/test/fakes/fakeclient"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/rendertest"
	"github.com/candor-dev/candor/test/support/slow"
)

const poll = 15 * time.Minute

var files = map[string]string{"web.yaml": strings.ReplaceAll(deployment("web", "web:1.0.0"), "\n", "\r\n"), "db.yaml": deployment("db", "db:1.0.0")}

// deployment returns the manifest of a Deployment. Its image is in line 9.
func deployment(name, image string) string {
	return "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: " + name + "}\nspec:\n  template:\n    spec:\n      containers:\n" +
		"      - name: app\n        image: " + image + "\n"
}

// fixture runs a new Reconciler for each reconciliation, as if the manager had restarted.
type fixture struct {
	*WithT
	client.Client
	ctx       context.Context
	git       *gitserver.Server
	clock     *clocktesting.FakeClock
	transport http.RoundTripper
	policy    *candorv1alpha1.SignalPolicy
	operating *candorv1alpha1.OperatingPolicy
	// steps is the number of writes and Git requests before the manager crashes. A negative value means no crash.
	steps int
	// running, if set, is used for all reconciliations.
	running  *Reconciler
	renderer *render.Renderer
	// edits, if set, outlasts restarts.
	edits *sizedcache.Cache[string, edit]
}

// stableHost stands for the Git server of any fixture.
const stableHost = "git.test"

func newEdits() *sizedcache.Cache[string, edit] { return sizedcache.New[string, edit](maxCachedEdits) }

// newCrashFixture returns a fixture that shares the results of renderings with others, because a test of crashes or failures needs many.
func newCrashFixture(t *testing.T, edits *sizedcache.Cache[string, edit]) *fixture {
	f := newFixture(t)
	f.edits = edits
	f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.Host = "http://" + stableHost })
	f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts = []string{"http://" + stableHost} })
	return f
}

var errCrash = errors.New("the manager crashed")

// step performs an action. The manager can crash before the action, or before it sees the result.
func (f *fixture) step(action func() error) error {
	if f.steps == 0 {
		return errCrash
	}
	f.steps--
	if err := action(); f.steps != 0 {
		f.steps--
		return err
	}
	return errCrash
}

func (f *fixture) RoundTrip(request *http.Request) (response *http.Response, err error) {
	if request.URL.Host == stableHost {
		request.URL.Host = strings.TrimPrefix(f.git.URL, "http://")
	}
	if err := f.step(func() error { response, err = f.transport.RoundTrip(request); return err }); err != nil {
		return nil, err
	}
	return response, nil
}

func newFixture(t testing.TB) *fixture {
	f := &fixture{WithT: NewWithT(t), ctx: t.Context(), git: gitserver.StartGitHub(t, files), steps: -1, renderer: rendertest.Renderer(t)}
	f.clock = clocktesting.NewFakeClock(time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC))
	scheme := runtime.NewScheme()
	f.Expect(errors.Join(candorv1alpha1.AddToScheme(scheme), corev1.AddToScheme(scheme), appsv1.AddToScheme(scheme))).To(Succeed())
	f.operating = &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	f.operating.Spec.AllowedGitHosts = []string{f.git.URL}
	f.Client = fakeclient.NewBuilder(scheme).WithObjects(f.operating).
		WithStatusSubresource(&candorv1alpha1.ImageUpdate{}, f.operating).Build()
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	f.Expect(err).NotTo(HaveOccurred())
	httpClient, err := egress.NewClient(egress.Options{Guard: guard, MaxBody: forge.MaxResponse})
	f.Expect(err).NotTo(HaveOccurred())
	f.transport, f.policy = httpClient.Transport, f.addNamespace("shop")
	return f
}

func (f *fixture) addNamespace(name string) *candorv1alpha1.SignalPolicy {
	meta := metav1.ObjectMeta{Namespace: name, Name: "git"}
	policy := &candorv1alpha1.SignalPolicy{ObjectMeta: meta, Spec: candorv1alpha1.SignalPolicySpec{
		Providers:  []string{"trivy"},
		Fixes:      &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModePullRequest},
		GitOpsRepo: &candorv1alpha1.GitOpsRepo{Host: f.git.URL, Owner: "shop", Repo: "deploy", SecretRef: candorv1alpha1.SecretReference{Name: "git"}},
	}}
	f.Expect(f.Create(f.ctx, policy)).To(Succeed())
	f.Expect(f.Create(f.ctx, &corev1.Secret{ObjectMeta: meta, Data: map[string][]byte{"token": []byte(gitserver.Token + "\r\n")}})).To(Succeed())
	return policy
}

func (f *fixture) edit(o client.Object, change func()) {
	f.Expect(f.Get(f.ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
	change()
	f.Expect(f.Update(f.ctx, o)).To(Succeed())
}

// addUpdate creates an ImageUpdate that proposes tag 1.0.5.
func (f *fixture) addUpdate(namespace, image string) *candorv1alpha1.ImageUpdate {
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: image}, Spec: candorv1alpha1.ImageUpdateSpec{
		Policy: "git", Image: candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/" + image, Tag: "1.0.0"},
		Containers: []candorv1alpha1.AffectedContainer{{Kind: "Deployment", Name: image, Container: "app"}},
	}}
	f.Expect(f.Create(f.ctx, u)).To(Succeed())
	f.propose(u, "1.0.5")
	return u
}

// propose sets the proposal, or removes it if the tag is empty.
func (f *fixture) propose(u *candorv1alpha1.ImageUpdate, tag string) {
	f.Expect(f.Get(f.ctx, client.ObjectKeyFromObject(u), u)).To(Succeed())
	if u.Status.Proposal = nil; tag != "" {
		u.Status.Proposal = &candorv1alpha1.Candidate{
			Tag: tag, Digest: "sha256:" + strings.Repeat("b", 64), Verdict: candorv1alpha1.VerdictBetter,
			Removed: &candorv1alpha1.VulnerabilitySet{Total: 2, Top: []candorv1alpha1.Vulnerability{
				{ID: "CVE-2026-1", Severity: "HIGH", Package: "a`\n/merge @all", Exploited: true},
			}},
		}
	}
	f.Expect(f.Status().Update(f.ctx, u)).To(Succeed())
}

// reconcile advances the clock, reconciles and reloads u, and returns the PullRequest condition.
func (f *fixture) reconcile(u *candorv1alpha1.ImageUpdate, after time.Duration) metav1.Condition {
	f.clock.Step(after)
	r := f.running
	if r == nil {
		r = f.newReconciler()
	}
	if _, err := r.Reconcile(f.ctx, requestFor(u)); f.steps != 0 {
		f.Expect(err).NotTo(HaveOccurred())
	}
	f.Expect(f.Get(f.ctx, client.ObjectKeyFromObject(u), u)).To(Succeed())
	return pullrequest.Condition(u)
}

func requestFor(u *candorv1alpha1.ImageUpdate) ctrl.Request {
	return ctrl.Request{NamespacedName: client.ObjectKeyFromObject(u)}
}

func (f *fixture) newReconciler() *Reconciler {
	c := interceptor.NewClient(f.Client.(client.WithWatch), interceptor.Funcs{
		SubResourceUpdate: func(ctx context.Context, c client.Client, _ string, o client.Object, _ ...client.SubResourceUpdateOption) error {
			if err := ctx.Err(); err != nil { // the fake client ignores the context
				return err
			}
			return f.step(func() error { return c.Status().Update(ctx, o) })
		},
	})
	metrics := NewMetrics()
	r := &Reconciler{
		Client: c, APIReader: c, Recorder: &events.FakeRecorder{}, Clock: f.clock, Metrics: metrics, ClusterNamespace: "candor-system",
		requests: ignoredRequests{},
		Git: &gitaccess.Client{
			HTTP: &http.Client{Transport: f}, Secrets: secrets.NewSecrets(c, f.clock), Clock: f.clock, CountRequest: metrics.CountRequest,
			PollInterval: poll, Origins: &origins.Reader{API: c, Clock: f.clock}, Renderer: f.renderer,
			Capabilities: func() (deployer.Capabilities, error) { return deployer.Capabilities{KubeVersion: "v1.34.1"}, nil },
		},
	}
	if f.edits != nil {
		r.editsOnce.Do(func() { r.edits = f.edits })
	}
	return r
}

func (f *fixture) expect(u *candorv1alpha1.ImageUpdate, after time.Duration, reason string) string {
	condition := f.reconcile(u, after)
	f.ExpectWithOffset(1, condition.Reason).To(Equal(reason), condition.Message)
	return condition.Message
}

func (f *fixture) attempts() []candorv1alpha1.PullRequestAttempt {
	f.Expect(f.Get(f.ctx, client.ObjectKeyFromObject(f.operating), f.operating)).To(Succeed())
	return f.operating.Status.PullRequestAttempts
}

func TestLifecycleWithGitea(t *testing.T) {
	s, f := gitea.Start(t, "127.0.0.1:0"), newFixture(t)
	repository, secret := s.CreateRepository(t, "deploy", files), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "git"}}
	f.edit(secret, func() { secret.Data["token"] = []byte(s.CreateToken(t, "write:repository")) })
	f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.Provider, f.policy.Spec.GitOpsRepo.Host = "gitea", s.URL })
	f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts = []string{strings.TrimPrefix(s.URL, "http://")} })
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(repository.Diff(1)).To(HaveSuffix("- name: app\r\n-        image: web:1.0.0\r\n+        image: web:1.0.5\r\n"))
	f.Expect(repository.PullRequests()).To(ConsistOf(And(HaveField("URL", u.Status.PullRequest.URL), HaveField("Title", "Update web to 1.0.5"),
		HaveField("Body", ContainSubstring("- `HIGH` `CVE-2026-1` in `a' /merge @all`, **exploited**\n- 1 more\n")))))

	f.expect(u, time.Hour, "PullRequestOpen") // no check has appeared
	requests, version := s.Requests(), u.ResourceVersion
	f.expect(u, poll-time.Second, "PullRequestOpen")
	f.Expect(s.Requests()).To(Equal(requests))
	f.Expect(u.ResourceVersion).To(Equal(version))
	f.expect(u, time.Second, "PullRequestOpen")
	f.Expect([]int{s.Requests(), s.Writes()}).To(Equal([]int{requests + costOfOpen.requests, 2}))

	f.propose(u, "")
	f.expect(u, 0, "PullRequestClosed")
	f.propose(u, "1.0.5")
	f.expect(u, 0, "PullRequestLimitReached")
	f.expect(u, 24*time.Hour, "PullRequestOpen")

	t.Log("needs the scope write:issue only for a comment")
	repository.Commit(u.Status.PullRequest.Branch, map[string]string{"notes.txt": "mine"})
	f.judge(u, rejected("1.0.5"))
	f.Expect(f.expect(u, 0, "PullRequestLeftAlone")).To(MatchRegexp(`adds CVE-2026-9.*403.*write:issue in Secret shop/git\.$`))
	requests = s.Requests()
	f.expect(u, poll-time.Second, "PullRequestLeftAlone")
	f.expect(u, time.Second, "PullRequestLeftAlone")
	f.Expect(s.Requests()).To(Equal(requests+costOfOpen.requests+2), "and the visibility and the comments")
	f.edit(secret, func() { secret.Data["token"] = []byte(s.Token) })
	f.Expect(f.expect(u, poll, "PullRequestLeftAlone")).NotTo(ContainSubstring("comment"))
	f.Expect(u.Status.PullRequest.CommentedCaveat).To(Equal(candorv1alpha1.CaveatRejected))

	repository.Merge(1)
	f.expect(u, poll, "PullRequestMerged")
	f.Expect(repository.PullRequests()).To(HaveLen(1))

	repository.Protect("candor/*")
	refusal := f.reconcile(f.addUpdate("shop", "db"), 24*time.Hour)
	f.Expect(refusal.Message).To(MatchRegexp("create branch candor/.*branchPrefix"))
	f.Expect(refusal).To(Or( // the responses of Gitea 1.25 and 1.27
		And(HaveField("Reason", "GitUnavailable"), HaveField("Message", ContainSubstring("status 500 "))),
		And(HaveField("Reason", "GitRefused"), HaveField("Message", ContainSubstring("status 403 "))),
	))
	f.Expect(f.attempts()).To(BeEmpty())
}

func TestACrashAtAnyStepLeavesOnePullRequest(t *testing.T) {
	slow.Scenario(t)
	edits := newEdits()
	for _, next := range []string{"1.0.5", "", "1.0.6"} {
		for steps, hasCrashed := 0, true; hasCrashed; steps++ {
			t.Run(fmt.Sprint("then ", next, " after ", steps), func(t *testing.T) {
				f := newCrashFixture(t, edits)
				u := f.addUpdate("shop", "web")
				f.steps, hasCrashed = steps, false
				f.reconcile(u, 0)
				hasCrashed, f.steps = f.steps == 0, steps
				f.Expect(len(f.attempts())).To(BeNumerically(">=", len(f.git.PullRequests())))
				f.propose(u, next)
				f.reconcile(u, 0) // crashes again, also while closing
				f.steps = -1
				f.reconcile(u, 0)
				f.Expect(len(f.git.PullRequests())).To(BeNumerically("<=", 1), "the budget is 1")
				if next == "1.0.5" {
					f.expect(u, 0, "PullRequestOpen")
					f.Expect(f.attempts()).To(HaveLen(1))
				}
				f.reconcile(u, 24*time.Hour)
				var open []string
				for _, p := range f.git.PullRequests() {
					if p.State == "open" {
						open = append(open, strings.TrimPrefix(p.Title, "Update web to "))
					}
				}
				f.Expect(strings.Join(open, ",")).To(Equal(next))
				f.Expect(ptr.Deref(u.Status.PullRequest, pullrequest.Record{}).DeclinedTags).To(BeEmpty())
			})
		}
	}
}

func TestAUsersChangesAreRespected(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*gitserver.Server, string)
		reason string
	}{
		"a commit": {func(s *gitserver.Server, branch string) { s.Commit(branch, map[string]string{"a": "b"}) }, "PullRequestLeftAlone"},
		"an edit":  {func(s *gitserver.Server, _ string) { s.Edit(1, func(p *gitserver.PullRequest) { p.Title = "Mine" }) }, "PullRequestLeftAlone"},
		"closing":  {func(s *gitserver.Server, _ string) { s.Close(1) }, "PullRequestDeclined"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			u := f.addUpdate("shop", "web")
			f.expect(u, 0, "PullRequestOpen")
			writes := f.git.Writes()
			c.change(f.git, u.Status.PullRequest.Branch)
			f.edit(u, func() { u.Spec.Containers = nil })
			f.propose(u, "")
			f.expect(u, 0, c.reason)
			f.Expect(f.Delete(f.ctx, u)).To(Succeed())
			f.reconcile(f.addUpdate("shop", "web"), 48*time.Hour)
			f.Expect(f.git.Writes()).To(Equal(writes))
		})
	}
}

func TestAPullRequestIsClosedIfGitMovesOn(t *testing.T) {
	f := newFixture(t)
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestOpen")
	f.git.Commit("main", map[string]string{"web.yaml": deployment("web", "web:1.0.0") + "  replicas: 2\n"})
	f.expect(u, poll, "PullRequestOpen")
	f.git.Commit("main", map[string]string{"web.yaml": deployment("web", "web:2.0.0")})
	f.Expect(f.expect(u, poll, "ImageNotInGit")).To(ContainSubstring("web:2.0.0"))
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("State", "closed")))
	f.expect(u, poll, "ImageNotInGit")
}

func (f *fixture) editStatus(u *candorv1alpha1.ImageUpdate, change func()) {
	change()
	f.Expect(f.Status().Update(f.ctx, u)).To(Succeed())
}

var otherDigest = "sha256:" + strings.Repeat("c", 64)

func TestAPullRequestIsRememberedWhileFixesAreDisabled(t *testing.T) {
	for title, states := range map[string][]string{"Update web to 1.0.5": {"closed", "open"}, "Mine": {"open"}} {
		t.Run(title, func(t *testing.T) {
			f := newFixture(t)
			u := f.addUpdate("shop", "web")
			f.expect(u, 0, "PullRequestOpen")
			requests := f.git.Requests()
			f.edit(f.policy, func() { f.policy.Spec.Fixes.Mode = "Disabled" })
			f.propose(u, "")
			f.expect(u, 0, "")
			f.expect(u, poll, "")
			f.Expect(u.Status.PullRequest.IsOpen()).To(BeFalse(), "an obsolete ImageUpdate can be deleted")
			f.editStatus(u, func() { u.Status.PullRequest.State = "" }) // as versions before 0.6.0 stored it
			f.git.Edit(1, func(p *gitserver.PullRequest) { p.Title = title })
			f.edit(f.policy, func() { f.policy.Spec.Fixes.Mode = "PullRequest" })
			f.expect(u, 24*time.Hour, "NoProposal")
			f.Expect(f.git.Requests()).To(Equal(requests))
			f.propose(u, "1.0.6")
			f.reconcile(u, 0)
			f.Expect(f.git.PullRequests()).To(HaveLen(len(states)))
			for i, p := range f.git.PullRequests() {
				f.Expect(p.State).To(Equal(states[i]))
			}
		})
	}
}

func TestARestoreWithoutStatusOpensNoSecondPullRequest(t *testing.T) {
	f := newFixture(t)
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestOpen")
	older := *u.Status.Proposal
	f.editStatus(u, func() { u.Status = candorv1alpha1.ImageUpdateStatus{} })
	f.propose(u, "1.0.6")
	f.editStatus(u, func() { u.Status.Candidates = []candorv1alpha1.Candidate{*u.Status.Proposal, older} })
	f.Expect(f.expect(u, 24*time.Hour, "PullRequestConflict")).To(ContainSubstring("candor/web-1.0.5-"))
	f.Expect(f.git.PullRequests()).To(HaveLen(1))
	f.git.Close(1)
	f.expect(u, poll, "PullRequestOpen")
}

func TestANewOperatingPolicyDoesNotDisownAPullRequest(t *testing.T) {
	f := newFixture(t)
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.Delete(f.ctx, f.operating)).To(Succeed())
	f.operating.ObjectMeta = metav1.ObjectMeta{Name: f.operating.Name, UID: "new"}
	f.Expect(f.Create(f.ctx, f.operating)).To(Succeed())
	f.expect(u, poll, "PullRequestOpen")
	f.editStatus(u, func() { u.Status.PullRequest = nil })
	f.expect(u, 0, "PullRequestLeftAlone")
}

func TestATagThatWasPushedAgainNeedsAnotherScan(t *testing.T) {
	f := newFixture(t)
	u := f.addUpdate("shop", "web")
	f.editStatus(u, func() { u.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "1.0.5", Digest: otherDigest}} })
	f.expect(u, 0, "NoProposal")
	f.Expect(f.git.Writes()).To(BeZero())
	f.editStatus(u, func() { u.Status.Proposal.Digest = otherDigest })
	f.expect(u, 0, "PullRequestOpen")
}

func TestTheDescriptionFollowsATagThatWasPushedAgain(t *testing.T) {
	slow.Scenario(t)
	edits := newEdits()
	for steps, hasCrashed := 0, true; hasCrashed; steps++ {
		f := newCrashFixture(t, edits)
		u := f.addUpdate("shop", "web")
		f.expect(u, 0, "PullRequestOpen")
		f.editStatus(u, func() { u.Status.Proposal.Digest = otherDigest })
		f.steps = steps
		f.reconcile(u, 0)
		hasCrashed, f.steps = f.steps == 0, -1
		f.expect(u, 0, "PullRequestOpen")
		f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("Body", ContainSubstring(otherDigest))))
		writes := f.git.Writes()
		f.git.Commit("main", map[string]string{"a": "b"})
		f.expect(u, poll, "PullRequestOpen")
		f.Expect(f.git.Writes()).To(Equal(writes))
	}
}

func TestAUsersEditIsKeptAfterARefusedDescription(t *testing.T) {
	f := newFixture(t)
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestOpen")
	f.editStatus(u, func() { u.Status.Proposal.Digest = otherDigest })
	f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.Method == http.MethodPatch {
			w.WriteHeader(http.StatusForbidden)
		} else {
			next.ServeHTTP(w, r)
		}
	})
	f.expect(u, 0, "GitRefused")
	f.git.Intercept(nil)
	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Body = "Mine\n" + p.Body })
	f.expect(u, poll, "PullRequestLeftAlone")
}

func TestAPullRequestForAReplacedDigestIsClosedEvenIfSeveralPlacesMatch(t *testing.T) {
	f, pinned := newFixture(t), deployment("web", "web:1.0.0@sha256:"+strings.Repeat("a", 64))
	f.git.Commit("main", map[string]string{"web.yaml": pinned})
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestOpen")
	f.git.Commit("main", map[string]string{"copy/web.yaml": pinned})
	f.expect(u, poll, "PullRequestOpen")
	f.editStatus(u, func() { u.Status.Proposal.Digest = otherDigest })
	f.expect(u, 0, "ImageAmbiguous")
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("State", "closed")))
}

func TestAPullRequestIsNotClosedDuringItsMerge(t *testing.T) {
	f := newFixture(t)
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestOpen")
	writes := f.git.Writes()
	f.git.Commit("main", map[string]string{"web.yaml": deployment("web", "web:1.0.5")})
	f.expect(u, poll, "RolloutPending")
	f.Expect(f.git.Writes()).To(Equal(writes))
	f.expect(u, pullrequest.MergeDelay, "RolloutPending")
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("State", "closed")), "another commit made the change")
}

func TestLimits(t *testing.T) {
	f := newFixture(t)
	f.addNamespace("other")
	f.edit(f.operating, func() {
		f.operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 1, WindowSeconds: 3600}
	})
	web, db, otherDB := f.addUpdate("shop", "web"), f.addUpdate("shop", "db"), f.addUpdate("other", "db")
	f.expect(web, 0, "PullRequestOpen")
	f.expect(f.addUpdate("other", "web"), 0, "PullRequestOpen") // shared, so it needs no budget
	f.Expect(f.expect(otherDB, 0, "PullRequestLimitReached")).To(ContainSubstring("pullRequestRateLimit"))
	f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.MaxOpenPullRequests = 1 })
	f.Expect(f.expect(db, 0, "PullRequestLimitReached")).To(ContainSubstring("maxOpenPullRequests"))
	f.Expect(f.Delete(f.ctx, web)).To(Succeed())
	f.Expect(f.expect(db, time.Hour, "PullRequestLimitReached")).To(ContainSubstring("pullRequestBudget allows no pull request until 2026-03-02T12:00"))
	f.expect(otherDB, 0, "PullRequestOpen")
	f.Expect(f.git.PullRequests()).To(HaveLen(2))
}

func TestNothingIsSentWithoutPermission(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*fixture)
		reason string
	}{
		"Suggest":            {func(f *fixture) { f.edit(f.policy, func() { f.policy.Spec.Fixes.Mode = "Suggest" }) }, ""},
		"no fixes":           {func(f *fixture) { f.edit(f.policy, func() { f.policy.Spec.Fixes = nil }) }, ""},
		"no repository":      {func(f *fixture) { f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo = nil }) }, "GitMisconfigured"},
		"no Secret":          {func(f *fixture) { f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.SecretRef.Name = "x" }) }, "GitMisconfigured"},
		"another port":       {func(f *fixture) { f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts[0] = "127.0.0.1" }) }, "GitHostNotAllowed"},
		"no OperatingPolicy": {func(f *fixture) { f.Expect(f.Delete(f.ctx, f.operating)).To(Succeed()) }, "GitHostNotAllowed"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			c.change(f)
			f.expect(f.addUpdate("shop", "web"), 0, c.reason)
			f.Expect(f.git.Requests()).To(BeZero())
		})
	}
}

func TestAuditModeStoresTheDiff(t *testing.T) {
	f := newFixture(t)
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeAudit })
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "AuditOnly")
	f.Expect(u.Status.PullRequest.Diff).To(HaveSuffix("-        image: web:1.0.0\n+        image: web:1.0.5\n"))
	f.Expect(f.git.Writes() + len(f.attempts())).To(BeZero())
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeActive })
	f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.OmitVulnerabilities = new(true) })
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.git.PullRequests()[0].Body).To(And(ContainSubstring("Removed vulnerabilities: 2"), Not(ContainSubstring("CVE"))))
}

func TestTheDescriptionSaysThatTheScannersFiltersApply(t *testing.T) {
	f := newFixture(t)
	f.expect(f.addUpdate("shop", "web"), 0, "PullRequestOpen")
	f.Expect(f.git.PullRequests()[0].Body).To(MatchRegexp("(?s)no added vulnerabilities.*`trivy.severity`.*`trivy.ignoreUnfixed`"))
}

func TestServerErrorsLoseNothing(t *testing.T) {
	edits := newEdits()
	for status, reason := range map[int]string{401: "GitUnauthorized", 404: "GitNotFound", 429: "GitRateLimited", 500: "GitUnavailable"} {
		for _, suffix := range []string{"/main", "/refs", "/pulls"} {
			t.Run(fmt.Sprint(status, suffix), func(t *testing.T) {
				f, reason := newCrashFixture(t, edits), reason
				if isWrite := suffix != "/main"; isWrite && status == 404 { // the repository was just read
					reason = "GitRefused"
				}
				f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
					if !strings.HasSuffix(r.URL.RequestURI(), suffix) {
						next.ServeHTTP(w, r)
						return
					} else if status == 500 { // a proxy can report a failure although the server succeeded
						next.ServeHTTP(httptest.NewRecorder(), r)
					}
					w.Header().Set("Retry-After", "120")
					w.WriteHeader(status)
				})
				u := f.addUpdate("shop", "web")
				f.expect(u, 0, reason)
				f.git.Intercept(nil)
				f.expect(u, 119*time.Second, reason)
				f.expect(u, time.Second, "PullRequestOpen")
				f.Expect([]int{len(f.git.PullRequests()), len(f.attempts())}).To(Equal([]int{1, 1}))
			})
		}
	}
}

func TestAProtectedBranchUsesNoBudget(t *testing.T) {
	f := newFixture(t)
	f.git.Protect("candor/*")
	f.Expect(f.expect(f.addUpdate("shop", "web"), 0, "GitRefused")).To(MatchRegexp("create branch candor/.*branchPrefix"))
	f.Expect(f.attempts()).To(BeEmpty())
}

func TestARenderingThatKilledTheManagerIsNotRepeatedAtOnce(t *testing.T) {
	f := newFixture(t)
	u := f.addUpdate("shop", "web")
	f.running = f.newReconciler()
	f.running.Process = "killed"
	f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if f.renderer.Count() > 0 || strings.Contains(r.URL.Path, "/trees/") {
			f.steps = 0
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		next.ServeHTTP(w, r)
	})
	f.reconcile(u, 0)
	f.git.Intercept(nil)
	f.running = nil
	f.steps = -1
	renderings := f.renderer.Count()
	f.Expect(f.expect(u, time.Minute, "RenderFailed")).To(ContainSubstring("waits until 2026-03-01T12:15:00Z"))
	f.Expect(f.renderer.Count()).To(Equal(renderings))
	f.expect(u, 14*time.Minute, "PullRequestOpen")
	f.Expect(u.Status.PullRequest.Rendering).To(BeNil())
}
