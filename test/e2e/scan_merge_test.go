// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

const (
	// checksSettleTime is how long Candor waits for further checks of a commit before it merges.
	checksSettleTime = 2 * time.Minute
	// mergeTimeout is how long to wait for a pull request to be opened and merged.
	mergeTimeout = 2*scanTimeout + checksSettleTime

	// webappSettings continues webManifest. It takes the packages that the application needs.
	webappSettings = `        command: [/webapp, %s]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
`
	mergeSettings = `{"spec": {
  "sinks": [{"name": "hook", "type": "Webhook", "url": "http://%s:8080/notifications"}],
  "fixes": {
    "rules": {"minimumAgeHours": 0},
    "after": {"namespaceSelector": {"matchLabels": {"environment": "staging"}}, "hours": 0},
    "merge": {"namespaceSelector": {"matchLabels": {"candor.dev/merge": "true"}}, "schedule": "* * * * *"}}}}`
)

// application is an image with two versions, and the namespaces that run it.
type application struct {
	name, vulnerable, fixed string
	staging, production     string
}

var _ = Describe("A ClusterSignalPolicy that enables automatic merges", Label("trivy"), func() {
	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,findings", "-o", "wide"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates", "-o", "yaml"))
		}
		dumpOnFailure(ctx)
	})

	// Both applications share one spec, so that their waits overlap, and so that each merge moves the other's base branch.
	It("fixes a new CVE in staging and then in production, and offers the way back from a version that crashes there", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG", "E2E_PUSH", "E2E_NEAR_REGISTRY", "E2E_EXPOSE", "E2E_FLUX")
		By("pushing two applications, one of whose fixes lacks a package that only production needs")
		publishAdvisories(ctx)
		push := newWebappPusher(ctx)
		sound := application{
			name: "catalog", staging: newNamespace(ctx), production: newNamespace(ctx),
			vulnerable: push("catalog:1.0.0", "openssl=3.5.3-r0", "libpq=17.5-r0"), fixed: push("catalog:1.0.1", "openssl=3.5.4-r0", "libpq=17.5-r0"),
		}
		faulty := application{
			name: "billing", staging: newNamespace(ctx), production: newNamespace(ctx),
			vulnerable: push("billing:2.0.0", "openssl=3.5.3-r0", "libpq=16.9-r0"), fixed: push("billing:2.0.1", "openssl=3.5.4-r0"),
		}
		namespaces := []string{sound.staging, faulty.staging, sound.production, faulty.production}
		kubectl(ctx, "label", "namespace", sound.staging, faulty.staging, "environment=staging")
		kubectl(ctx, slices.Concat([]string{"label", "namespace"}, namespaces, []string{"candor.dev/merge=true"})...)

		By("deploying both to staging and production with Flux")
		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		gitHost := "http://" + exposeToPods(strings.TrimPrefix(server.URL, "http://"))
		files, directories := map[string]string{}, []string{}
		addDirectory := func(directory, namespace, image, requiredPackage string) {
			directories = append(directories, directory)
			files[directory+"/web.yaml"] = fmt.Sprintf(webManifest+webappSettings, image, requiredPackage)
			files[directory+"/kustomization.yaml"] = fmt.Sprintf("namespace: %s\nresources: [web.yaml]\n", namespace)
		}
		for _, a := range []application{sound, faulty} {
			addDirectory(a.name+"-staging", a.staging, a.vulnerable, "openssl")
			addDirectory(a.name+"-production", a.production, a.vulnerable, "libpq")
		}
		repository := server.CreateRepository(GinkgoTB(), "deploy", files)
		flux := newNamespace(ctx)
		deployWithFlux(ctx, flux, gitHost, server.Token, directories...)
		kubectl(ctx, "-n", flux, "patch", "gitrepository/deploy", "--type=merge", "-p", `{"spec": {"interval": "10s"}}`)

		By("enabling merges while no image has a known vulnerability")
		listener := serveFleet(ctx, newNamespace(ctx), os.Getenv("E2E_FLEET_IMG"))
		install(ctx, "CANDOR_REGISTRY_ALLOW_CIDRS="+privateNetworks, "CANDOR_NOTIFICATION_ALLOW_CIDRS="+privateNetworks,
			"CANDOR_PULL_REQUEST_POLL_INTERVAL=10s")
		enablePullRequests(ctx, gitHost, server.Token, namespaces...)
		kubectl(ctx, "patch", "clustersignalpolicy/fixes", "--type=merge", "-p", fmt.Sprintf(mergeSettings, listener.host()))
		for _, namespace := range namespaces {
			kubectl(ctx, "-n", namespace, "rollout", "status", "deployment/web", "--timeout=2m")
			waitForReport(ctx, namespace, "ReplicaSet", replicaSetName(ctx, namespace, "web", 1), "CVE-2098-1000")
		}

		By("publishing a CVE, which the next scans find")
		publishAdvisories(ctx, opensslAdvisory)
		for _, namespace := range namespaces {
			expireReports(ctx, namespace, "ReplicaSet", replicaSetName(ctx, namespace, "web", 1))
		}

		By("waiting for four merges, none of them in production before staging runs the version")
		runCI := newCI(repository)
		Eventually(func() []gitea.PullRequest {
			pulls := runCI()
			for _, a := range []application{sound, faulty} {
				if slices.ContainsFunc(pulls, func(p gitea.PullRequest) bool { return strings.Contains(p.Title, a.name+"-production") }) {
					Expect(readyImages(ctx, a.staging)).To(ConsistOf(a.fixed), "production has a pull request")
				}
			}
			return slices.DeleteFunc(pulls, func(p gitea.PullRequest) bool { return !p.Merged })
		}).WithContext(ctx).WithTimeout(2 * mergeTimeout).WithPolling(2 * time.Second).Should(HaveLen(4))
		Expect(repository.PullRequests()[:4]).To(And(
			HaveEach(HaveField("Body", ContainSubstring("Candor merges this pull request itself"))),
			ContainElements(HaveField("Title", ContainSubstring("catalog-production")), HaveField("Title", ContainSubstring("billing-production")))))

		By("waiting for the alarm, and for the pull request that goes back")
		failed := waitForUpdate(ctx, faulty.production, And(
			HaveField("Status.State", candorv1alpha1.UpdateRolloutFailed),
			HaveField("Status.PullRequest.AutomaticMerge.RevertState", candorv1alpha1.PullRequestOpen)))
		alarms := func(ctx context.Context) (all []sinkAlarm) {
			for _, message := range listener.messages(ctx) {
				all = append(all, message.Alarms...)
			}
			return all
		}
		firing := And(HaveField("State", "Firing"), HaveField("Resource.Namespace", faulty.production), HaveField("Resource.Name", "web"))
		Eventually(alarms).WithContext(ctx).WithPolling(time.Second).Should(HaveExactElements(firing))
		pulls := runCI()
		Expect(pulls).To(HaveLen(5))
		revert := pulls[4]
		Expect(revert.URL).To(Equal(failed.Status.PullRequest.AutomaticMerge.RevertURL))
		Expect(changedLines(repository, revert.Number)).To(HaveExactElements(
			"--- a/billing-production/web.yaml", "+++ b/billing-production/web.yaml",
			"-        image: "+faulty.fixed+" # the storefront", "+        image: "+faulty.vulnerable+" # the storefront"))

		By("checking that Candor does not merge that pull request, although its check has passed")
		Consistently(runCI).WithContext(ctx).WithTimeout(checksSettleTime + 30*time.Second).WithPolling(2 * time.Second).Should(
			And(HaveLen(5), ContainElement(And(HaveField("Number", revert.Number), HaveField("State", "open")))))

		By("checking that the other three namespaces are fixed, and that each merge has one comment with its evidence")
		for namespace, image := range map[string]string{sound.staging: sound.fixed, sound.production: sound.fixed, faulty.staging: faulty.fixed} {
			waitForFinding(ctx, namespace, "web", haveOutcome(candorv1alpha1.OutcomeResolved))
			Expect(readyImages(ctx, namespace)).To(ConsistOf(image))
		}
		Expect(strings.Count(repository.Text(), "meets the conditions for an automatic merge")).To(Equal(4))

		By("merging the pull request that goes back, which ends the alarm")
		repository.Merge(revert.Number)
		waitForUpdate(ctx, faulty.production, And(
			HaveField("Status.State", candorv1alpha1.UpdateDeclined),
			HaveField("Status.PullRequest.AutomaticMerge.RevertState", candorv1alpha1.PullRequestMerged)))
		Eventually(kubectl).WithContext(ctx).WithPolling(time.Second).
			WithArguments("-n", faulty.production, "get", "pods", "-o", "jsonpath={.items[*].spec.containers[0].image}").Should(Equal(faulty.vulnerable))
		Expect(readyImages(ctx, faulty.production)).To(ConsistOf(faulty.vulnerable))
		Eventually(alarms).WithContext(ctx).WithPolling(time.Second).Should(HaveExactElements(firing, HaveField("State", "Ended")))

		By("checking that the version gets no further pull request, even after a restart and another scan")
		kubectl(ctx, "-n", system, "delete", "pod", managerPod(ctx).Name)
		waitUntilAvailable(ctx)
		rescan(ctx, faulty.production)
		// With fixes, Candor would look for the image of waitForManager's Deployment in a public registry.
		withoutFixes := newNamespace(ctx)
		Expect(cluster.Create(ctx, builder.Policy(withoutFixes, "default", []string{"trivy"}))).To(Succeed())
		waitForManager(ctx, withoutFixes)
		Consistently(runCI).WithContext(ctx).WithTimeout(30 * time.Second).WithPolling(2 * time.Second).Should(
			And(HaveLen(5), HaveEach(HaveField("Merged", true))))
		Expect(cluster.Get(ctx, client.ObjectKeyFromObject(failed), failed)).To(Succeed())
		Expect(failed.Status.State).To(Equal(candorv1alpha1.UpdateDeclined))
		Expect(findingGetter(faulty.production, "web")(ctx)).To(haveOutcome(candorv1alpha1.OutcomeStillPresent))
	})
})

// newWebappPusher returns a function like pushImage, whose images also contain test/e2e/webapp as /webapp.
func newWebappPusher(ctx context.Context) func(nameAndTag string, packages ...string) string {
	GinkgoHelper()
	crane, directory := run(ctx, "make", "-s", "tool-crane"), GinkgoT().TempDir()
	layer := filepath.Join(directory, "layer.tar")
	run(ctx, "env", "CGO_ENABLED=0", "go", "build", "-o", directory, "./test/e2e/webapp")
	run(ctx, "tar", "--create", "--file", layer, "--directory", directory, "--mode=755", "webapp")

	return func(nameAndTag string, packages ...string) string {
		GinkgoHelper()
		tagged, _, _ := strings.Cut(pushImage(ctx, nameAndTag, packages...), "@")
		pushed := runVariable(ctx, "E2E_NEAR_REGISTRY", crane, "append", "--insecure", "--base", tagged, "--new_layer", layer, "--new_tag", tagged)
		return tagged + "@" + digestOf(pushed)
	}
}

// newCI returns a function that reports a passed check for each new commit of an open pull request, and returns all pull requests.
func newCI(repository *gitea.Repository) func() []gitea.PullRequest {
	isChecked := map[string]bool{}
	return func() []gitea.PullRequest {
		pulls := repository.PullRequests()
		for _, pull := range pulls {
			if pull.State == "open" && !isChecked[pull.Head.SHA] {
				repository.SetCheck(pull.Head.Ref, "ci", "success")
				isChecked[pull.Head.SHA] = true
			}
		}
		return pulls
	}
}

// readyImages returns the image of each ready pod in a namespace.
func readyImages(ctx context.Context, namespace string) []string {
	GinkgoHelper()
	var pods corev1.PodList
	Expect(cluster.List(ctx, &pods, client.InNamespace(namespace))).To(Succeed())
	var images []string
	for _, pod := range pods.Items {
		if pod.DeletionTimestamp == nil && len(pod.Status.ContainerStatuses) > 0 && pod.Status.ContainerStatuses[0].Ready {
			images = append(images, pod.Spec.Containers[0].Image)
		}
	}
	return images
}
