// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

func overlay(namespace string) string {
	return "namespace: " + namespace + "\nresources: [../base]\nimages:\n- name: web\n  newTag: 1.0.0\n"
}

var overlays = map[string]string{
	"apps/base/web.yaml": deployment("web", "web:1.0.0"), "apps/base/kustomization.yaml": "resources: [web.yaml]\n",
	"apps/east/kustomization.yaml": overlay("east"), "apps/west/kustomization.yaml": overlay("west"),
}

// newClusterFixture returns a fixture with one ClusterSignalPolicy, one Secret and a GitRepository for the overlays.
func newClusterFixture(t *testing.T) *fixture {
	f := newFixture(t)
	f.git.Commit("main", overlays)
	f.Expect(f.Create(f.ctx, &candorv1alpha1.ClusterSignalPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: "all"},
		Spec: candorv1alpha1.ClusterSignalPolicySpec{Providers: []string{"trivy"}, Fixes: &candorv1alpha1.ClusterFixes{
			Mode: candorv1alpha1.FixModePullRequest, Provider: "github", Repositories: []string{f.git.URL + "/shop/*"},
		}},
	})).To(Succeed())
	f.Expect(f.Create(f.ctx, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "candor-system", Name: "candor-git"}, Data: map[string][]byte{"token": []byte(gitserver.Token)},
	})).To(Succeed())
	f.setSource("ssh://git@127.0.0.1:2222/shop/deploy.git", "{branch: main}")
	return f
}

// apply creates or replaces a resource of Flux or Argo CD.
func (f *fixture) apply(kind, namespace, name, fields string) *unstructured.Unstructured {
	_ = f.Delete(f.ctx, gitopscrds.New(kind, namespace, name, "{}"))
	o := gitopscrds.New(kind, namespace, name, fields)
	f.Expect(f.Create(f.ctx, o)).To(Succeed())
	return o
}

func (f *fixture) setSource(url, ref string) {
	f.apply("GitRepository", "flux-system", "deploy", fmt.Sprintf("spec: {url: %q, ref: %s}", url, ref))
}

func (f *fixture) setKustomization(name, path, entry string) {
	f.apply("Kustomization", "flux-system", name, fmt.Sprintf(
		"{spec: {path: %s, sourceRef: {kind: GitRepository, name: deploy}}, status: {inventory: {entries: [{id: %s}]}}}", path, entry))
}

func fluxLabels(controller, namespace, name string) map[string]string {
	return map[string]string{controller + ".toolkit.fluxcd.io/namespace": namespace, controller + ".toolkit.fluxcd.io/name": name}
}

// run creates the Deployment web and its ImageUpdate.
func (f *fixture) run(namespace string, labels, annotations map[string]string) *candorv1alpha1.ImageUpdate {
	f.Expect(f.Create(f.ctx, &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "web", Labels: labels, Annotations: annotations},
	})).To(Succeed())
	return f.addUpdate(namespace, "web")
}

// deploy acts as Flux does for a Kustomization that is named after the namespace.
func (f *fixture) deploy(namespace, path string) *candorv1alpha1.ImageUpdate {
	f.setKustomization(namespace, path, namespace+"_web_apps_Deployment")
	return f.run(namespace, fluxLabels("kustomize", "flux-system", namespace), nil)
}

// expectChange checks that a pull request replaces the tag in the given files, and in none of the others.
func (f *fixture) expectChange(u *candorv1alpha1.ImageUpdate, all map[string]string, changed ...string) {
	want := maps.Clone(all)
	for _, name := range changed {
		want[name] = strings.ReplaceAll(all[name], "1.0.0", "1.0.5")
	}
	for name, content := range want {
		f.ExpectWithOffset(1, f.git.File(u.Status.PullRequest.Branch, name)).To(Equal(content), name)
	}
}

func TestEachOverlayGetsItsOwnPullRequestFromOnePolicy(t *testing.T) {
	f := newClusterFixture(t)
	for i, namespace := range []string{"east", "west"} {
		u := f.deploy(namespace, "./apps/"+namespace)
		f.expect(u, 0, "PullRequestOpen")
		f.expectChange(u, overlays, "apps/"+namespace+"/kustomization.yaml")
		f.Expect(f.git.PullRequests()[i].Title).To(Equal("Update web to 1.0.5 in apps/" + namespace))
		f.Expect(f.git.PullRequests()[i].Body).To(And(
			ContainSubstring("- Origin: Flux Kustomization `flux-system/"+namespace+"`\n"), ContainSubstring("Candor rendered the manifests"),
			Not(MatchRegexp("Other environments|Remaining vuln|Added vuln"))))
	}
}

func TestAChangeToASharedBaseHasAWarning(t *testing.T) {
	f := newClusterFixture(t)
	f.git.Commit("main", map[string]string{"apps/north/kustomization.yaml": "namespace: north\nresources: [../base]\n"})
	u := f.deploy("north", "apps/north")
	f.expect(u, 0, "PullRequestOpen")
	f.expectChange(u, overlays, "apps/base/web.yaml")
	f.Expect(f.git.PullRequests()[0].Body).To(ContainSubstring("Other environments can change too"))
}

func TestOriginsThatAreRefusedGetNoRequest(t *testing.T) {
	for name, c := range map[string]struct {
		change          func(*fixture)
		reason, message string
	}{
		"a forged label": {
			func(f *fixture) { f.setKustomization("east", "apps/east", "west_web_apps_Deployment") }, "OriginNotConfirmed", "status.inventory",
		},
		"no Kustomization": {
			func(f *fixture) {
				f.Expect(f.Delete(f.ctx, f.apply("Kustomization", "flux-system", "east", "{}"))).To(Succeed())
			}, "OriginNotFound", "gitOpsRepo",
		},
		"another owner": {
			func(f *fixture) { f.setSource("git@127.0.0.1:billing/deploy", "{branch: main}") }, "RepositoryNotAllowed", "127.0.0.1/billing/deploy",
		},
		"a path that leaves the owner": {
			func(f *fixture) { f.setSource(f.git.URL+"/shop/../billing", "{branch: main}") }, "OriginNotSupported", "URL",
		},
		"a tag":    {func(f *fixture) { f.setSource(f.git.URL+"/shop/deploy", "{branch: main, tag: v3}") }, "SourcePinned", "spec.ref.tag"},
		"a commit": {func(f *fixture) { f.setSource(f.git.URL+"/shop/deploy", "{commit: abc}") }, "SourcePinned", "spec.ref.commit"},
		"a server without TLS": {func(f *fixture) {
			policy, host := &candorv1alpha1.ClusterSignalPolicy{ObjectMeta: metav1.ObjectMeta{Name: "all"}}, strings.TrimPrefix(f.git.URL, "http://")
			f.edit(policy, func() { policy.Spec.Fixes.Repositories = []string{host + "/shop/*"} })
			f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts = []string{host} })
		}, "GitMisconfigured", "http:// in ClusterSignalPolicy all"},
		"a host that is not allowed": {
			func(f *fixture) { f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts = nil }) }, "GitHostNotAllowed", "allowedGitHosts",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newClusterFixture(t)
			u := f.deploy("east", "apps/east")
			c.change(f)
			f.Expect(f.expect(u, 0, c.reason)).To(ContainSubstring(c.message))
			f.Expect(f.git.Requests()).To(BeZero())
		})
	}
}

func TestRefusalsOfTheExperimentOpenNothing(t *testing.T) {
	for name, c := range map[string]struct{ content, reason, message string }{
		"a remote base":    {"resources: ['https://git.test/shop/base?ref=v1']\n", "RenderFailed", "remote"},
		"a link outside":   {gitserver.LinkPrefix + "../../../kustomization.yaml", "RenderFailed", "link"},
		"another version":  {strings.Replace(overlay("east"), "1.0.0", "0.9.0", 1), "ImageNotInGit", "0.9.0"},
		"the proposed tag": {strings.Replace(overlay("east"), "1.0.0", "1.0.5", 1), "RolloutPending", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newClusterFixture(t)
			f.git.Commit("main", map[string]string{"apps/east/kustomization.yaml": c.content})
			u := f.deploy("east", "apps/east")
			f.Expect(f.expect(u, 0, c.reason)).To(ContainSubstring(c.message))
			f.Expect(f.git.Writes()).To(BeZero())
			f.Expect(f.countCheck(u, c.reason)).To(Equal(cost{requests: 1}))
		})
	}
}

type cost struct{ requests, renderings int }

// costOfOpen counts the branch, the pull request, and the list with other clusters' outcomes. A running manager keeps that list for a whole
// repository, but the fixture restarts before each check.
var costOfOpen = cost{requests: 3}

// countCheck returns the cost of the next check that is due.
func (f *fixture) countCheck(u *candorv1alpha1.ImageUpdate, reason string) cost {
	if pr := u.Status.PullRequest; pr.IsOpen() && pr.Caveat == "" && !pullrequest.IsSettled(*pr) { // the server's checks can still appear
		f.expect(u, time.Hour, reason)
	}
	requests, renderings := f.git.Requests(), f.renderer.Count()
	f.expect(u, poll, reason)
	return cost{f.git.Requests() - requests, int(f.renderer.Count() - renderings)}
}

func TestAnUnchangedRepositoryIsNotRenderedAgain(t *testing.T) {
	f := newClusterFixture(t)
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeAudit })
	u := f.deploy("east", "apps/east")
	f.expect(u, 0, "AuditOnly")
	f.Expect(f.countCheck(u, "AuditOnly")).To(Equal(cost{requests: 1}), "even after a restart")

	f.setKustomization("east", "apps/west", "east_web_apps_Deployment")
	f.Expect(f.countCheck(u, "ImageNotInGit").renderings).NotTo(BeZero(), "the origin has changed")
	f.setKustomization("east", "apps/east", "east_web_apps_Deployment")
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeActive })
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))

	f.running = f.newReconciler()
	f.git.Commit("main", map[string]string{"apps/base/kustomization.yaml": "resources:\n- web.yaml\n"})
	f.expect(u, poll, "PullRequestOpen")
	f.git.Commit("main", map[string]string{"README.md": "text"})
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(cost{requests: 3}), "the head, its root directory, and the open pull requests")
}

func TestAWaitingPullRequestIsNotRenderedAgain(t *testing.T) {
	f := newFixture(t)
	f.running = f.newReconciler()
	f.addNamespace("other")
	f.expect(f.addUpdate("shop", "web"), 0, "PullRequestOpen")
	waiting := f.addUpdate("other", "web")
	f.propose(waiting, "1.0.6")
	f.expect(waiting, 0, "PullRequestConflict")
	f.Expect(f.countCheck(waiting, "PullRequestConflict")).To(Equal(cost{requests: 1}))
}

func TestOnlyTheOriginsFilesOfALargeRepositoryAreRead(t *testing.T) {
	f, others := newClusterFixture(t), map[string]string{}
	for i := range 50_000 {
		others[fmt.Sprintf("teams/%d/%d.yaml", i%100, i)] = "kind: ConfigMap"
	}
	f.git.Commit("main", others)
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeAudit })
	counts := map[string]int{}
	f.git.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if resource := strings.Split(r.URL.Path+"/", "/")[6:]; resource[0] == "git" {
			counts[resource[1]+r.URL.RawQuery]++
		} else {
			counts[resource[0]]++
		}
		next.ServeHTTP(w, r)
	})
	f.expect(f.deploy("east", "apps/east"), 0, "AuditOnly")
	f.Expect(counts).To(Equal(map[string]int{"ref": 1, "trees": 4, "blobs": 3, "pulls": 1, "": 1}), "the empty name is the repository, for its visibility")
}

func TestAPullRequestIsTrackedAfterItsOriginIsGone(t *testing.T) {
	f := newClusterFixture(t)
	u := f.deploy("east", "apps/east")
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.Delete(f.ctx, &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "east", Name: "web"}})).To(Succeed())
	f.expect(u, poll, "OriginNotFound")
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("State", "open")))
	f.propose(u, "")
	f.expect(u, 0, "PullRequestClosed")
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("State", "closed")))
}

func TestAForbiddenOriginClosesNothingUnderASignalPolicy(t *testing.T) {
	f := newClusterFixture(t)
	f.addNamespace("east")
	u := f.deploy("east", "apps/east")
	f.expect(u, 0, "PullRequestOpen")
	f.Client = interceptor.NewClient(f.Client.(client.WithWatch), interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if key.Namespace == "flux-system" {
				return apierrors.NewForbidden(schema.GroupResource{}, key.Name, errors.New("no role"))
			}
			return c.Get(ctx, key, o)
		},
	})
	f.Expect(f.expect(u, poll, "OriginNotFound")).To(ContainSubstring("not allowed"))
	f.expectStates("open")
}

func TestASignalPolicyUsesTheOriginInItsRepository(t *testing.T) {
	for name, c := range map[string]struct {
		url, ref     string
		change       func(*candorv1alpha1.GitOpsRepo)
		reason, want string
	}{
		"the default base branch": {"shop/deploy", "{branch: live}", nil, "PullRequestOpen", "(?s)^main .*Origin: Flux"},
		"another base branch": {
			"shop/deploy", "{branch: live}", func(r *candorv1alpha1.GitOpsRepo) { r.BaseBranch = "next" }, "PullRequestOpen", "(?s)^next .*deploys the branch `live`",
		},
		"a mirror":    {"mirrors/deploy", "{branch: live}", nil, "PullRequestOpen", "(?s)^main .*Origin: `apps/east`"},
		"a tag":       {"shop/deploy", "{tag: v1}", nil, "SourcePinned", ""},
		"other paths": {"shop/deploy", "{branch: live}", func(r *candorv1alpha1.GitOpsRepo) { r.Paths = []string{"apps/base"} }, "ImageNotEditable", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newClusterFixture(t)
			f.git.CreateBranch("live")
			f.git.CreateBranch("next")
			f.setSource(f.git.URL+"/"+c.url, c.ref)
			policy := f.addNamespace("east")
			f.edit(policy, func() {
				if policy.Spec.GitOpsRepo.Paths = []string{"apps"}; c.change != nil {
					c.change(policy.Spec.GitOpsRepo)
				}
			})
			f.expect(f.deploy("east", "apps/east"), 0, c.reason)
			if c.want == "" {
				f.Expect(f.git.Writes()).To(BeZero())
				return
			}
			pull := f.git.PullRequests()[0]
			f.Expect(pull.Base + " " + pull.Body).To(MatchRegexp(c.want))
		})
	}
}

func TestAValueThatYAMLPathNamesIsChangedWithoutARendering(t *testing.T) {
	f := newFixture(t)
	values := map[string]string{"values.yaml": "image:\n  repository: cart\n  tag: 1.0.0\n"}
	f.git.Commit("main", values)
	f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.Path, f.policy.Spec.GitOpsRepo.YAMLPath = "values.yaml", "image.tag" })
	u := f.addUpdate("shop", "cart")
	f.expect(u, 0, "PullRequestOpen")
	f.expectChange(u, values, "values.yaml")
	f.Expect(f.git.PullRequests()[0].Body).To(And(ContainSubstring("not verified"), Not(ContainSubstring("Candor rendered"))))
}

var chart = map[string]string{
	"charts/web/Chart.yaml": "apiVersion: v2\nname: web\nversion: 0.1.0\n", "charts/web/values.yaml": "tag: 1.0.0\n",
	"charts/web/templates/web.yaml": deployment("web", "web:{{ .Values.tag }}"), "charts/web/values-east.yaml": "tag: 1.0.0\n",
}

func TestAHelmReleaseGetsItsValuesChanged(t *testing.T) {
	f, all := newClusterFixture(t), maps.Clone(chart)
	spec := "spec:\n  chart: {spec: {chart: charts/web, sourceRef: {kind: GitRepository, namespace: flux-system, name: deploy}}}\n  values:\n    tag: 1.0.0\n"
	all["releases/web.yaml"] = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {namespace: east, name: web}\n" + spec
	f.git.Commit("main", all)
	f.setKustomization("releases", "releases", "east_web_helm.toolkit.fluxcd.io_HelmRelease")
	release := f.apply("HelmRelease", "east", "web", spec)
	f.edit(release, func() { release.SetLabels(fluxLabels("kustomize", "flux-system", "releases")) })
	u := f.run("east", fluxLabels("helm", "east", "web"), map[string]string{"meta.helm.sh/release-name": "web"})
	f.expect(u, 0, "PullRequestOpen")
	f.expectChange(u, all, "releases/web.yaml")
	f.Expect(f.git.PullRequests()[0].Body).To(ContainSubstring("Origin: Flux HelmRelease `east/web`"))
}

func TestAnApplicationGetsItsValuesFileChanged(t *testing.T) {
	f := newClusterFixture(t)
	f.git.Commit("main", chart)
	setRevision := func(revision string) {
		f.apply("Application", "argocd", "east", fmt.Sprintf(`{spec: {destination: {namespace: east},
  source: {repoURL: "%s/shop/deploy.git", path: charts/web, targetRevision: %s, helm: {valueFiles: [values-east.yaml]}}},
  status: {resources: [{group: apps, kind: Deployment, namespace: east, name: web}]}}`, f.git.URL, revision))
	}
	setRevision("v1.2.0")
	u := f.run("east", nil, map[string]string{"argocd.argoproj.io/tracking-id": "east:apps/Deployment:east/web"})
	f.expect(u, 0, "SourcePinned")
	setRevision("HEAD")
	f.expect(u, poll, "PullRequestOpen")
	f.expectChange(u, chart, "charts/web/values-east.yaml")
	f.Expect(f.git.PullRequests()[0].Body).To(ContainSubstring("Origin: Argo CD Application `argocd/east`"))
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen), "the default branch is recorded")
	f.clock.Step(day)
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(cost{requests: costOfOpen.requests + 5}),
		"and is looked up again the next day, like the visibility, the reviews and both kinds of checks")
}

func TestOnePullRequestChangesSeveralFiles(t *testing.T) {
	f := newClusterFixture(t)
	all := map[string]string{"plain/web.yaml": deployment("web", "web:1.0.0"), "plain/worker.yaml": deployment("worker", "web:1.0.0")}
	f.git.Commit("main", all)
	u := f.run("east", fluxLabels("kustomize", "flux-system", "east"), nil)
	f.apply("Kustomization", "flux-system", "east", `{spec: {path: plain, targetNamespace: east, sourceRef: {kind: GitRepository, name: deploy}},
  status: {inventory: {entries: [{id: east_web_apps_Deployment}, {id: east_worker_apps_Deployment}]}}}`)
	for name, kustomization := range map[string]string{"worker": "east", "stranger": "missing"} {
		f.Expect(f.Create(f.ctx, &appsv1.Deployment{
			ObjectMeta: metav1.ObjectMeta{Namespace: "east", Name: name, Labels: fluxLabels("kustomize", "flux-system", kustomization)},
		})).To(Succeed())
		f.edit(u, func() {
			u.Spec.Containers = append(u.Spec.Containers, candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: name, Container: "app"})
		})
	}
	f.expect(u, 0, "PullRequestOpen")
	f.expectChange(u, all, "plain/web.yaml", "plain/worker.yaml")
}

func TestAnotherOriginOfTheImageWaitsForTheFirst(t *testing.T) {
	f := newClusterFixture(t)
	all := map[string]string{"jobs/worker.yaml": deployment("worker", "web:1.0.0")}
	f.git.Commit("main", all)
	u := f.deploy("east", "apps/east")
	f.editStatus(u, func() {
		u.Status.Origin = &candorv1alpha1.Origin{Kind: "Kustomization", Namespace: "flux-system", Name: "east"}
	})
	f.expect(u, 0, "PullRequestOpen")
	f.setKustomization("jobs", "jobs", "east_worker_apps_Deployment")
	f.Expect(f.Create(f.ctx, &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "east", Name: "worker", Labels: fluxLabels("kustomize", "flux-system", "jobs")},
	})).To(Succeed())
	worker := []candorv1alpha1.AffectedContainer{{Kind: "Deployment", Name: "worker", Container: "app"}}
	f.edit(u, func() { u.Spec.Containers = append(worker, u.Spec.Containers...) })
	f.Expect(f.expect(u, day, "PullRequestOpen")).To(ContainSubstring("/pull/1 "))
	f.git.Merge(1)
	f.expect(u, poll, "PullRequestMerged")
	f.edit(u, func() { u.Spec.Containers = worker })
	f.expect(u, 0, "PullRequestOpen")
	f.expectChange(u, all, "jobs/worker.yaml")
}

func TestATagInAKustomizationsOwnSpecIsChanged(t *testing.T) {
	f, all := newClusterFixture(t), maps.Clone(overlays)
	spec := "spec:\n  path: apps/east\n  sourceRef: {kind: GitRepository, name: deploy}\n  images:\n  - name: web\n    newTag: 1.0.0\n"
	all["cluster/east.yaml"] = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {namespace: flux-system, name: east}\n" + spec
	f.git.Commit("main", all)
	f.setKustomization("root", "cluster", "flux-system_east_kustomize.toolkit.fluxcd.io_Kustomization")
	east := f.apply("Kustomization", "flux-system", "east", spec+"status: {inventory: {entries: [{id: east_web_apps_Deployment}]}}")
	f.edit(east, func() { east.SetLabels(fluxLabels("kustomize", "flux-system", "root")) })
	u := f.run("east", fluxLabels("kustomize", "flux-system", "east"), nil)
	f.expect(u, 0, "PullRequestOpen")
	f.expectChange(u, all, "cluster/east.yaml")
}

func TestAParentThatDeploysHEADCountsOnlyOnTheDefaultBranch(t *testing.T) {
	for branch, reason := range map[string]string{"main": "PullRequestOpen", "live": "ImageNotInGit"} {
		t.Run(branch, func(t *testing.T) {
			f, all := newClusterFixture(t), maps.Clone(overlays)
			spec := fmt.Sprintf("spec:\n  destination: {namespace: east}\n  source: {repoURL: '%s/shop/deploy', path: apps/east, targetRevision: %s, "+
				"kustomize: {images: ['web:1.0.0']}}\n", f.git.URL, branch)
			all["root/east.yaml"] = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: east}\n" + spec
			f.git.Commit("main", all)
			f.git.CreateBranch("live")
			f.apply("Application", "argocd", "root", fmt.Sprintf(`{spec: {source: {repoURL: '%s/shop/deploy.git', path: root, targetRevision: HEAD}},
  status: {resources: [{group: argoproj.io, kind: Application, namespace: argocd, name: east}]}}`, f.git.URL))
			f.apply("Application", "argocd", "east", spec+"metadata: {labels: {argocd.argoproj.io/instance: root}}\n"+
				"status: {resources: [{group: apps, kind: Deployment, namespace: east, name: web}]}")
			f.expect(f.run("east", map[string]string{"argocd.argoproj.io/instance": "east"}, nil), 0, reason)
		})
	}
}

func TestAChartVersionThatAnotherReleaseUsesIsNotEdited(t *testing.T) {
	f := newClusterFixture(t)
	const spec = "spec: {chartRef: {kind: OCIRepository, namespace: flux-system, name: web}}"
	f.apply("OCIRepository", "flux-system", "web", "spec: {url: 'oci://charts.invalid/web', ref: {tag: 1.0.0}}")
	f.setKustomization("releases", "releases", "east_web_helm.toolkit.fluxcd.io_HelmRelease")
	release := f.apply("HelmRelease", "east", "web", spec)
	f.edit(release, func() { release.SetLabels(fluxLabels("kustomize", "flux-system", "releases")) })
	f.apply("HelmRelease", "payroll", "salaries", spec)
	u := f.run("east", fluxLabels("helm", "east", "web"), map[string]string{"meta.helm.sh/release-name": "web"})
	f.editStatus(u, func() {
		u.Status.Proposal.Chart = &candorv1alpha1.ChartUpdate{Name: "web", CurrentVersion: "1.0.0", Version: "1.0.5"}
	})
	f.Expect(f.expect(u, 0, "ChartVersionNotEditable")).To(And(ContainSubstring("a HelmRelease in another namespace"), Not(MatchRegexp("payroll|salaries"))))
	f.Expect(f.renderer.Count()).To(BeZero())
}

func TestAnOlderCommitIsNotBlamedForAMissingApplication(t *testing.T) {
	f := newClusterFixture(t)
	f.running = f.newReconciler()
	f.expect(f.deploy("east", "./apps/east"), 0, "PullRequestOpen")

	f.git.Commit("main", map[string]string{"apps/cart/kustomization.yaml": overlay("cart")})
	u := f.deploy("cart", "./apps/cart")
	_, err := f.running.Reconcile(f.ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(u)})
	f.Expect(err).To(MatchError(ContainSubstring("base branch changed")), "the queue retries an error at once")
	f.expect(u, 0, "PullRequestOpen")
}

func TestARowSaysWhetherItsPullRequestCanChangeOtherEnvironments(t *testing.T) {
	f := newClusterFixture(t)
	f.git.Commit("main", map[string]string{"apps/west/kustomization.yaml": "namespace: west\nresources: [../base]\n"})

	for namespace, want := range map[string]bool{"east": false, "west": true} {
		u := f.deploy(namespace, "./apps/"+namespace)
		f.expect(u, 0, "PullRequestOpen")
		f.Expect(triage.NewUpdateRow(u, nextstep.Of(u)).ChangesOtherEnvironments).To(Equal(want), namespace)

		f.editStatus(u, func() { u.Status.PullRequest.OtherEnvironments = nil }) // as version 0.12.0 stored it
		f.Expect(triage.NewUpdateRow(u, nextstep.Of(u)).ChangesOtherEnvironments).To(BeTrue(), namespace)
		f.expect(u, poll, "PullRequestOpen")
		f.Expect(triage.NewUpdateRow(u, nextstep.Of(u)).ChangesOtherEnvironments).To(Equal(want), namespace)
	}
}
