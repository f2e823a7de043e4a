// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

// argoApplication has no syncPolicy, so it has Argo CD's default of manual sync. All resources are named after the destination.
const argoApplication = `apiVersion: v1
kind: Secret
metadata: {name: %[1]s, labels: {argocd.argoproj.io/secret-type: repository}}
stringData: {url: "%[2]s", username: "%[3]s", password: "%[4]s"}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: %[1]s}
spec: {sourceRepos: ["%[2]s"], destinations: [{server: "https://kubernetes.default.svc", namespace: %[1]s}]}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %[1]s}
spec:
  project: %[1]s
  source: {repoURL: "%[2]s", targetRevision: main, path: base}
  destination: {server: "https://kubernetes.default.svc", namespace: %[1]s}
`

// Argo CD, Gitea, the registry and the Pods are real. The spec writes the reports, so that it needs no Trivy Operator.
var _ = Describe("An Argo CD Application with manual sync", Label("argocd"), func() {
	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,jobs,vulnerabilityreports,findings", "-o", "wide"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates,applications.argoproj.io", "-o", "yaml"))
		}
		dumpOnFailure(ctx)
	})

	It("gets a pull request, asks for the sync after the merge, and has its Finding resolved by that sync", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_PUSH", "E2E_EXPOSE", "E2E_ARGOCD")
		vulnerable := pushImage(ctx, "cart:1.0.0", "openssl=3.5.3-r0")
		fixed := pushImage(ctx, "cart:1.0.1", "openssl=3.5.4-r0")
		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		gitHost := "http://" + exposeToPods(strings.TrimPrefix(server.URL, "http://"))
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{basePath: fmt.Sprintf(webManifest, vulnerable)})
		install(ctx, "CANDOR_REGISTRY_ALLOW_CIDRS="+privateNetworks, "CANDOR_PULL_REQUEST_POLL_INTERVAL=2s")

		By("deploying a vulnerable image with Argo CD")
		runVariable(ctx, "E2E_ARGOCD")
		namespace := newNamespace(ctx)
		manifests := fmt.Sprintf(argoApplication, namespace, gitHost+"/"+gitea.Owner+"/deploy.git", gitea.Owner, server.Token)
		runWithInput(ctx, manifests, kubectlName(), "-n", "argocd", "apply", "-f", "-")
		cleanup(func(ctx SpecContext) {
			kubectl(ctx, "-n", "argocd", "delete", "applications.argoproj.io,appprojects,secrets", namespace)
		})
		syncApplication(ctx, namespace)
		playScanner(namespace, vulnerable)
		enablePullRequests(ctx, gitHost, server.Token, namespace)

		By("waiting for the pull request, which names the sync")
		command := "argocd app sync argocd/" + namespace
		haveStep := func(state nextstep.State) OmegaMatcher {
			return WithTransform(func(u candorv1alpha1.ImageUpdate) nextstep.Step { return nextstep.Of(&u) },
				And(HaveField("State", state), HaveField("Message", ContainSubstring(command))))
		}
		update := waitForUpdate(ctx, namespace, haveStep(nextstep.Ready))
		Expect(update.Status.Origin).To(And(HaveField("Kind", "Application"), HaveField("Obstacle.Cause", candorv1alpha1.ObstacleManualSync)))
		Eventually(repository.PullRequests).Should(HaveExactElements(HaveField("Body", ContainSubstring(command))))

		By("merging it, which deploys nothing")
		repository.Merge(update.Status.PullRequest.Number)
		waitForUpdate(ctx, namespace, haveStep(nextstep.NeedsPerson))
		finding := findingGetter(namespace, "web")
		Expect(finding(ctx)).To(haveOutcome(candorv1alpha1.OutcomeStillPresent))

		By("syncing the Application")
		syncApplication(ctx, namespace)
		Eventually(finding).WithContext(ctx).WithTimeout(scanTimeout).Should(haveOutcome(candorv1alpha1.OutcomeResolved))
		Expect(kubectl(ctx, "-n", namespace, "get", "deployment/web", "-o", "jsonpath={.spec.template.spec.containers[0].image}")).To(Equal(fixed))
		Expect(finding(ctx)).To(HaveField("Spec.History.Closed", ContainElement(
			And(HaveField("IDs", "CVE-2098-1001"), HaveField("Outcome", candorv1alpha1.OutcomeResolved)))))
	})
})

// syncApplication syncs the latest commit, as argocd app sync does, and waits for the sync's end.
func syncApplication(ctx context.Context, name string) {
	GinkgoHelper()
	application := "applications.argoproj.io/" + name
	read := func(path string) string {
		return kubectl(ctx, "-n", "argocd", "get", application, "-o", "jsonpath={"+path+"}")
	}
	kubectl(ctx, "-n", "argocd", "annotate", application, "argocd.argoproj.io/refresh=normal", "--overwrite")
	Eventually(read).WithArguments(".status.sync.status").Should(Equal("OutOfSync"))
	operation := fmt.Sprintf(`{"operation": {"sync": {"revision": %q}}}`, read(".status.sync.revision"))
	kubectl(ctx, "-n", "argocd", "patch", application, "--type=merge", "--patch", operation)
	Eventually(read).WithArguments(".status.sync.status").Should(Equal("Synced"))
}

// playScanner writes reports for the namespace's ReplicaSets and for Candor's scan Jobs until the spec ends. Only the given image has a
// vulnerability.
func playScanner(namespace, vulnerable string) {
	_, _, vulnerableDigest := imagename.Split(vulnerable)
	scan := func(ctx context.Context, kind schema.GroupVersionKind, owner client.Object, container corev1.Container) error {
		name, tag, digest := imagename.Split(container.Image)
		registry, repository := imagename.CutRegistry(name)
		entries := []any{}
		if digest == vulnerableDigest {
			entries = append(entries, builder.Vulnerability("CVE-2098-1001", "openssl", "CRITICAL"))
		}
		report := builder.VulnerabilityReport(owner.GetNamespace(), kind.Kind, owner.GetName(), container.Name, entries)
		fields := report.Object["report"].(map[string]any)
		fields["registry"] = map[string]any{"server": registry}
		fields["os"] = map[string]any{"family": "alpine"}
		fields["artifact"] = map[string]any{"repository": repository, "tag": tag, "digest": digest}
		report.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, kind)})
		if replicas, isReplicaSet := owner.(*appsv1.ReplicaSet); isReplicaSet && *replicas.Spec.Replicas == 0 {
			return client.IgnoreNotFound(cluster.Delete(ctx, report))
		}
		return client.IgnoreAlreadyExists(cluster.Create(ctx, report))
	}
	scanAll := func(ctx context.Context) {
		var replicaSets appsv1.ReplicaSetList
		var jobs batchv1.JobList
		errs := []error{cluster.List(ctx, &replicaSets, client.InNamespace(namespace)), cluster.List(ctx, &jobs, client.InNamespace(system))}
		for _, r := range replicaSets.Items {
			errs = append(errs, scan(ctx, appsv1.SchemeGroupVersion.WithKind("ReplicaSet"), &r, r.Spec.Template.Spec.Containers[0]))
		}
		for _, j := range jobs.Items {
			errs = append(errs, scan(ctx, batchv1.SchemeGroupVersion.WithKind("Job"), &j, j.Spec.Template.Spec.Containers[0]))
		}
		if err := errors.Join(errs...); err != nil && ctx.Err() == nil {
			GinkgoWriter.Println("The scanner will retry:", err)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	DeferCleanup(cancel)
	go wait.UntilWithContext(ctx, scanAll, time.Second)
}
