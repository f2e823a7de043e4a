// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
)

var _ = Describe("The origin of an ImageUpdate", Label("scenario"), func() {
	It("is the only one, and shares its scans with the others", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.push("1.0.0", "CVE-2099-1")
		t.push("1.0.1")
		deploy := func(name string) {
			kustomization := gitopscrds.New("Kustomization", t.name, name, fmt.Sprintf(
				`{spec: {sourceRef: {kind: GitRepository, name: deploy}}, status: {inventory: {entries: [{id: %s_%s_apps_StatefulSet}]}}}`, t.name, name))
			Eventually(func() error { return cluster.Client.Create(ctx, kustomization) }).Should(Succeed())
			t.run(ctx, name, image, func(s *appsv1.StatefulSet) {
				s.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/name": name, "kustomize.toolkit.fluxcd.io/namespace": t.name}
			})
		}
		proposeFor := func(name string) OmegaMatcher {
			return And(HaveField("Status.State", candorv1alpha1.UpdateProposed), HaveField("Status.Origin.Name", name),
				HaveField("Spec.Containers", ConsistOf(HaveField("Name", name))))
		}
		deploy("cart")
		deploy("search")
		scanned := sets.New[string]()
		awaitSuccess(time.Second, func(g Gomega) {
			var updates candorv1alpha1.ImageUpdateList
			g.Expect(cluster.Client.List(ctx, &updates, client.InNamespace(t.name))).To(Succeed())
			for _, job := range t.jobs(ctx) {
				scanned.Insert(job.Name)
			}
			g.Expect(t.scanJobs(ctx)).To(Succeed())
			g.Expect(updates.Items).To(ConsistOf(proposeFor("cart"), proposeFor("search")))
		})
		Expect(len(scanned)).To(BeNumerically("<=", 2))
	})

	It("is read again after a merge, until the rollout needs no person", func(ctx SpecContext) {
		t := newStore(ctx)
		image := t.registry.Host + "/front:3.0.0"
		t.git.Commit("main", map[string]string{"web/front.yaml": "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: front}\n" +
			"spec:\n  template:\n    spec:\n      containers:\n      - name: app\n        image: " + image + "\n"})
		t.create(ctx, "Application", "web", strings.NewReplacer("https://git.test/shop/deploy.git", "$GIT", "namespace: shop", "namespace: $NAMESPACE",
			"kind: Deployment\n    name: web", "kind: StatefulSet\n    name: front", "automated: {}", "retry: {}",
		).Replace(gitopscrds.Recorded("application-synced")))
		t.run(ctx, "front", t.front, func(s *appsv1.StatefulSet) {
			s.Labels = map[string]string{"argocd.argoproj.io/instance": "web"}
			s.Spec.Template.Spec.Containers[0].Image = image
		})
		t.enable(ctx, candorv1alpha1.FixModePullRequest)
		haveState := func(state nextstep.State) OmegaMatcher { return WithTransform(nextstep.Of, HaveField("State", state)) }
		t.waitUntil(ctx, t.front, time.Second, haveState(nextstep.Ready))
		command := "argocd app sync " + t.name + "/web"
		Expect(t.git.PullRequests()).To(HaveExactElements(HaveField("Body", ContainSubstring(command))))

		t.git.Merge(1)
		t.waitUntil(ctx, t.front, time.Minute, haveState(nextstep.NeedsPerson))
		fence(ctx)
		Expect(runPlugin(ctx, "updates", "-n", t.name)).To(ContainSubstring(command))

		By("starting a sync, which Candor notices before its next request to the Git server")
		application, requests := gitopscrds.New("Application", t.name, "web", "{}"), t.git.Requests()
		running := []byte(`{"status": {"operationState": {"phase": "Running"}}}`)
		Expect(cluster.Client.Patch(ctx, application, client.RawPatch(types.MergePatchType, running))).To(Succeed())
		t.waitUntil(ctx, t.front, 10*time.Second, haveState(nextstep.Waiting))
		Expect(t.git.Requests()).To(Equal(requests))
	})

	It("is shown in the mode Suggest, and not read again during a scan", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		kustomization := gitopscrds.New("Kustomization", t.name, "shop", fmt.Sprintf(`{spec: {path: ./apps/live, sourceRef: {kind: GitRepository, name: deploy}}, `+
			`status: {inventory: {entries: [{id: %s_web_apps_StatefulSet}]}}}`, t.name))
		source := gitopscrds.New("GitRepository", t.name, "deploy", `spec: {url: "https://robot:hunter2@git.test/shop/deploy.git", ref: {branch: live}}`)
		for _, o := range []client.Object{kustomization, source} {
			Eventually(func() error { return cluster.Client.Create(ctx, o) }).Should(Succeed())
		}
		image := t.push("1.0.0", "CVE-2099-1")
		better := t.push("1.0.1")
		t.run(ctx, "web", image, func(s *appsv1.StatefulSet) {
			s.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/name": "shop", "kustomize.toolkit.fluxcd.io/namespace": t.name}
		})
		countReads := func() (n int) {
			for _, r := range requests.Requests() {
				if r.Resource == "kustomizations" && r.Namespace == t.name {
					n++
				}
			}
			return n
		}
		t.expectScans(ctx, image, better)
		reads := countReads()
		Expect(reads).NotTo(BeZero())
		u := t.finish(ctx, image, "1.0.1")
		Expect(u.Status.Origin).To(Equal(&candorv1alpha1.Origin{
			Kind: "Kustomization", Namespace: t.name, Name: "shop", Repository: "git.test/shop/deploy", Branch: "live", Path: "apps/live",
		}))
		Expect(countReads()).To(Equal(reads))
		Expect(runPlugin(ctx, "fix", "statefulset/web", "-n", t.name)).
			To(ContainSubstring("Origin: Kustomization " + t.name + "/shop, repository git.test/shop/deploy, branch live, path apps/live\n"))

		By("removing the workload from the inventory before the next search")
		Expect(cluster.Client.Patch(ctx, kustomization, client.RawPatch(types.MergePatchType, []byte(`{"status": {"inventory": {"entries": []}}}`)))).To(Succeed())
		clock.Step(6 * time.Hour)
		await(0, func() *candorv1alpha1.Origin { return t.finish(ctx, image, "1.0.1").Status.Origin }).
			Should(And(HaveField("Kind", ""), HaveField("Message", ContainSubstring("status.inventory"))))
	})
})
