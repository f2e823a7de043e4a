// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
	corev1 "k8s.io/api/core/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/gitea"
)

const (
	managerAccount = system + ":candor-controller-manager"
	asManager      = "--as=system:serviceaccount:" + managerAccount
	// zlibAdvisory affects only the images that contain zlib.
	zlibAdvisory = "CVE-2098-1005 zlib - CRITICAL 9.8 zlib: a crafted archive runs code"

	manifestPath = "apps/web.yaml"
	webManifest  = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: nginx
        image: %s # the storefront
`
	// The long intervals leave it to the test when Flux fetches the repository.
	fluxManifests = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: deploy}
spec: {url: "%s", ref: {branch: main}, secretRef: {name: flux}, interval: 1h}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps}
spec: {sourceRef: {kind: GitRepository, name: deploy}, path: ./apps, targetNamespace: %s, prune: false, interval: 1h, retryInterval: 5s}
`
	jobManifest = `apiVersion: batch/v1
kind: Job
metadata: {name: candor-scan-example}
spec:
  suspend: %t
  parallelism: %d
  template:
    spec: {restartPolicy: Never, containers: [{name: app, image: "%s"}]}
`
)

var _ = Describe("A SignalPolicy that enables pull requests", Label("trivy", "scan"), func() {
	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,jobs,vulnerabilityreports,findings", "-o", "wide"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates", "-o", "yaml"))
		}
		dumpOnFailure(ctx)
	})

	It("opens one pull request for the image that a scan has proven, and records the fix after the merge", func(ctx SpecContext) {
		if os.Getenv("E2E_PUSH_LARGE") == "" || os.Getenv("E2E_EXPOSE") == "" || os.Getenv("E2E_FLUX") == "" {
			Skip("E2E_PUSH_LARGE, E2E_EXPOSE or E2E_FLUX is not set")
		}
		By("pushing a vulnerable image, a fixed one, one that adds a CRITICAL vulnerability, and a new major version")
		publishAdvisories(ctx, opensslAdvisory, curlAdvisory, zlibAdvisory)
		vulnerable := pushLargeImage(ctx, "shop:1.0.0", "openssl=3.5.3-r0", "curl=8.14.1-r0")
		fixed := pushLargeImage(ctx, "shop:1.0.1", "openssl=3.5.4-r0", "curl=8.15.0-r0")
		pushLargeImage(ctx, "shop:1.0.2", "openssl=3.5.4-r0", "curl=8.15.0-r0", "zlib=1.3.1-r2")
		pushImage(ctx, "shop:2.0.0", "openssl=3.6.0-r0", "curl=8.17.0-r0")

		By("starting Gitea")
		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{manifestPath: fmt.Sprintf(webManifest, vulnerable)})
		gitHost := "http://" + exposeToPods(strings.TrimPrefix(server.URL, "http://"))

		install(ctx)
		kubectl(ctx, "-n", system, "set", "env", deployment,
			"CANDOR_REGISTRY_ALLOW_CIDRS="+privateNetworks, "CANDOR_PULL_REQUEST_POLL_INTERVAL=2s", "CANDOR_LEADER_ELECTION_RETRY_PERIOD=2s")
		namespace := newNamespace(ctx)
		jobs, pods := watchField(namespace, "jobs", ".metadata.uid"), watchField(namespace, "pods", ".metadata.ownerReferences[*].kind")
		findings := watchField(namespace, "findings", ".spec.source.name")
		deployWithFlux(ctx, namespace, gitHost, server.Token)
		waitUntilAvailable(ctx)
		managerPod(ctx) // the previous pod cannot reach the registry, so it must not see the policy
		enablePullRequests(ctx, namespace, gitHost, server.Token)
		// The scan's Job fails some of the least severe configuration checks.
		Expect(cluster.Create(ctx, builder.Policy(namespace, "config", []string{"trivy/config"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.MinSeverity = candorv1alpha1.SeverityLow
		}))).To(Succeed())

		By("allowing scans with the commands in the ImageUpdate's condition")
		update := waitForUpdate(ctx, namespace, HaveField("Status.Conditions", ContainElement(And(
			HaveField("Type", candorv1alpha1.ConditionReady), HaveField("Reason", candorv1alpha1.ReasonScanForbidden)))))
		_, commands, _ := strings.Cut(apimeta.FindStatusCondition(update.Status.Conditions, candorv1alpha1.ConditionReady).Message, "run: ")
		runShell(ctx, commands)
		Eventually(canI).WithContext(ctx).WithArguments("auth", "can-i", "create", "jobs", "-n", namespace, asManager).
			Should(Equal("yes"))
		// Any change causes a check. The retry annotation would also repeat a scan that has just started.
		kubectl(ctx, "-n", namespace, "annotate", "imageupdate", update.Name, "refreshed=true")

		By("checking that the permission does not allow a Job that can start a pod")
		for _, job := range []string{fmt.Sprintf(jobManifest, false, 0, fixed), fmt.Sprintf(jobManifest, true, 1, fixed)} {
			Expect(expectRejection(ctx, namespace, job, asManager)).
				To(ContainSubstring("Candor can only create"))
		}

		By("waiting for the pull request")
		update = waitForUpdate(ctx, namespace, HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
		Expect(update.Status.Candidates).To(ConsistOf(
			And(HaveField("Tag", "1.0.1"), HaveField("Verdict", candorv1alpha1.VerdictBetter),
				HaveField("Removed.Top", HaveExactElements(HaveField("ID", "CVE-2098-1001"), HaveField("ID", "CVE-2098-1002"))),
				HaveField("Added.Total", BeZero())),
			And(HaveField("Tag", "1.0.2"), HaveField("Verdict", candorv1alpha1.VerdictRejected),
				HaveField("Added.Top", HaveExactElements(And(HaveField("ID", "CVE-2098-1005"), HaveField("Severity", "CRITICAL")))))))
		pulls := repository.PullRequests()
		Expect(pulls).To(HaveExactElements(And(
			HaveField("State", "open"), HaveField("Title", "Update shop to 1.0.1"), HaveField("URL", update.Status.PullRequest.URL),
			HaveField("Body", And(ContainSubstring("CVE-2098-1001"), ContainSubstring("CVE-2098-1002"))))))
		Expect(regexp.MustCompile(`(?m)^[-+].*`).FindAllString(repository.Diff(pulls[0].Number), -1)).To(HaveExactElements(
			"--- a/"+manifestPath, "+++ b/"+manifestPath,
			"-        image: "+vulnerable+" # the storefront", "+        image: "+fixed+" # the storefront"))
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", namespace, "get", "jobs", "-o", "name").Should(BeEmpty())
		writes := server.Writes()

		By("restarting the manager, and scanning the workload again")
		kubectl(ctx, "-n", system, "delete", "pod", managerPod(ctx).Name)
		waitForGitCheck(ctx, namespace)
		rescan(ctx, namespace)
		waitForReport(ctx, namespace, "ReplicaSet", replicaSetName(ctx, namespace, "web", 1), "CVE-2098-1000", "CVE-2098-1001", "CVE-2098-1002")
		waitForGitCheck(ctx, namespace)
		Consistently(func(g Gomega) {
			g.Expect(jobs()).To(HaveLen(3), "Jobs")
			g.Expect(server.Writes()).To(Equal(writes), "writes to Gitea")
		}).WithContext(ctx).WithTimeout(5 * time.Second).Should(Succeed())
		Expect(repository.PullRequests()).To(Equal(pulls))

		By("merging the pull request, which does not change the Finding")
		repository.Merge(pulls[0].Number)
		waitForUpdate(ctx, namespace, HaveField("Status.PullRequest.State", candorv1alpha1.PullRequestMerged))
		finding := findingGetter(namespace, "web")
		Expect(finding(ctx)).To(haveOutcome(candorv1alpha1.OutcomeStillPresent))

		By("notifying Flux of the merge, as a webhook does")
		kubectl(ctx, "-n", namespace, "annotate", "gitrepository/deploy", "reconcile.fluxcd.io/requestedAt=merged")
		Eventually(finding).WithContext(ctx).WithTimeout(scanTimeout).Should(haveOutcome(candorv1alpha1.OutcomeResolved))
		Expect(finding(ctx)).To(HaveField("Spec.History", And(HaveField("Open", BeEmpty()), HaveField("Closed", ConsistOf(
			And(HaveField("IDs", "CVE-2098-1001"), HaveField("Outcome", candorv1alpha1.OutcomeResolved)),
			And(HaveField("IDs", "CVE-2098-1002"), HaveField("Outcome", candorv1alpha1.OutcomeResolved)))))))
		Expect(kubectl(ctx, "-n", namespace, "get", "deployment/web", "-o", "jsonpath={.spec.template.spec.containers[0].image}")).To(Equal(fixed))
		waitForUpdate(ctx, namespace, HaveField("Status.State", candorv1alpha1.UpdateObsolete))

		By("checking that each image had one Job, which had no pod and no Finding, and that there was one pull request")
		Eventually(listFindings).WithContext(ctx).WithArguments(namespace).WithTimeout(scanTimeout).
			Should(ContainElement(HaveField("Spec.Source.Provider", "trivy/config")))
		Expect(jobs()).To(HaveLen(3))
		Expect(pods()).To(ConsistOf("ReplicaSet"))
		Expect(findings()).To(ConsistOf("web"))
		Expect(server.Writes()).To(Equal(writes))
		Expect(repository.PullRequests()).To(HaveExactElements(HaveField("Merged", true)))
	})
})

// pushLargeImage is like pushImage, but the scan takes longer than Trivy waits for the lock of its cache.
func pushLargeImage(ctx context.Context, nameAndTag string, packages ...string) string {
	GinkgoHelper()
	return runVariable(ctx, "E2E_PUSH_LARGE", append([]string{nameAndTag, "musl=1.2.5-r10"}, packages...)...)
}

// deployWithFlux makes Flux apply the repository "deploy", and waits until its Deployment runs.
func deployWithFlux(ctx context.Context, namespace, host, token string) {
	GinkgoHelper()
	runVariable(ctx, "E2E_FLUX")
	Expect(cluster.Create(ctx, &corev1.Secret{
		ObjectMeta: meta(namespace, "flux"), StringData: map[string]string{"username": gitea.Owner, "password": token},
	})).To(Succeed())
	manifests := fmt.Sprintf(fluxManifests, host+"/"+gitea.Owner+"/deploy.git", namespace)
	runWithInput(ctx, manifests, kubectlName(), "-n", namespace, "apply", "-f", "-")
	kubectl(ctx, "-n", namespace, "wait", "--for=condition=Ready", "gitrepository/deploy", "kustomization/apps", "--timeout=2m")
	kubectl(ctx, "-n", namespace, "rollout", "status", "deployment/web", "--timeout=2m")
}

// enablePullRequests allows a Gitea server, and creates a SignalPolicy that opens pull requests in its repository "deploy".
func enablePullRequests(ctx context.Context, namespace, host, token string) {
	GinkgoHelper()
	Expect(cluster.Create(ctx, &candorv1alpha1.OperatingPolicy{
		ObjectMeta: meta("", candorv1alpha1.OperatingPolicyName), Spec: candorv1alpha1.OperatingPolicySpec{AllowedGitHosts: []string{host}},
	})).To(Succeed())
	secret := &corev1.Secret{ObjectMeta: meta(namespace, "git"), StringData: map[string]string{"token": token}}
	Expect(cluster.Create(ctx, secret)).To(Succeed())
	kubectl(ctx, "-n", namespace, "create", "role", "candor-secrets", "--verb=get", "--resource=secrets", "--resource-name=git")
	kubectl(ctx, "-n", namespace, "create", "rolebinding", "candor-secrets", "--role=candor-secrets", "--serviceaccount="+managerAccount)
	Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModePullRequest, Scope: candorv1alpha1.UpdateScopeMinor}
		p.Spec.GitOpsRepo = &candorv1alpha1.GitOpsRepo{
			Provider: candorv1alpha1.GitProviderGitea, Host: host, Owner: gitea.Owner, Repo: "deploy",
			SecretRef: candorv1alpha1.SecretReference{Name: "git"},
		}
	}))).To(Succeed())
}

// waitForUpdate waits until the namespace has exactly one ImageUpdate, which satisfies the matcher, and returns the ImageUpdate.
func waitForUpdate(ctx context.Context, namespace string, matcher OmegaMatcher) *candorv1alpha1.ImageUpdate {
	GinkgoHelper()
	var list candorv1alpha1.ImageUpdateList
	Eventually(func(g Gomega) {
		list = candorv1alpha1.ImageUpdateList{}
		g.Expect(cluster.List(ctx, &list, client.InNamespace(namespace))).To(Succeed())
		g.Expect(list.Items).To(HaveExactElements(matcher))
	}).WithContext(ctx).WithTimeout(scanTimeout).Should(Succeed())
	return &list.Items[0]
}

// waitForGitCheck waits until the manager has checked the namespace's open pull request again.
func waitForGitCheck(ctx context.Context, namespace string) {
	GinkgoHelper()
	isOpen := HaveField("Status.PullRequest.State", candorv1alpha1.PullRequestOpen)
	last := waitForUpdate(ctx, namespace, isOpen).Status.PullRequest.NextCheckTime.Time
	waitForUpdate(ctx, namespace, And(isOpen, HaveField("Status.PullRequest.NextCheckTime.Time", BeTemporally(">", last))))
}

// watchField watches a resource type until the spec ends. The returned function lists the distinct values that a field has had, including
// those of deleted resources.
func watchField(namespace, resource, path string) func() []string {
	GinkgoHelper()
	cmd := exec.Command(kubectlName(), "-n", namespace, "get", resource, "--watch", "-o", `jsonpath={`+path+`}{"\n"}`)
	session, err := gexec.Start(cmd, gbytes.NewBuffer(), GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { session.Kill().Wait(time.Minute) })
	return func() []string {
		GinkgoHelper()
		Expect(session).NotTo(gexec.Exit(), "the watch of %s has ended", resource)
		return slices.Compact(slices.Sorted(strings.FieldsSeq(string(session.Out.Contents()))))
	}
}

// exposeToPods runs the command in E2E_EXPOSE until the spec ends. It returns the address at which pods reach a local address.
func exposeToPods(local string) string {
	GinkgoHelper()
	cmd := exec.Command("bash", "-euo", "pipefail", "-c", os.Getenv("E2E_EXPOSE"), "bash", local)
	cmd.Dir, cmd.Stderr = "../..", os.Stderr
	stdin, err := cmd.StdinPipe()
	Expect(err).NotTo(HaveOccurred())
	stdout, err := cmd.StdoutPipe()
	Expect(err).NotTo(HaveOccurred())
	Expect(cmd.Start()).To(Succeed())
	DeferCleanup(func() {
		Expect(stdin.Close()).To(Succeed())
		Expect(cmd.Wait()).To(Succeed())
	})
	address, err := bufio.NewReader(stdout).ReadString('\n')
	Expect(err).NotTo(HaveOccurred(), "E2E_EXPOSE printed no address")
	return strings.TrimSpace(address)
}
