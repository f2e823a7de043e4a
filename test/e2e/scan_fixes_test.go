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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

const (
	managerAccount = system + ":candor-controller-manager"
	asManager      = "--as=system:serviceaccount:" + managerAccount
	// zlibAdvisory affects only the images that contain zlib.
	zlibAdvisory = "CVE-2098-1005 zlib - CRITICAL 9.8 zlib: a crafted archive runs code"

	// Production deploys the image of the base. Staging pins the same image in its overlay.
	basePath, stagingPath = "base/web.yaml", "staging/kustomization.yaml"

	productionOverlay = "namespace: %s\nresources: [../base]\n"
	stagingOverlay    = productionOverlay + "images:\n- name: %s\n  newTag: %s\n  digest: %s\n"

	webManifest = `apiVersion: apps/v1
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
	fluxSource = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: deploy}
spec: {url: "%s", ref: {branch: main}, secretRef: {name: flux}, interval: 1h}
`
	fluxKustomization = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: %[1]s}
spec: {sourceRef: {kind: GitRepository, name: deploy}, path: ./%[1]s, prune: false, interval: 1h, retryInterval: 5s}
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

var _ = Describe("A ClusterSignalPolicy that enables pull requests", Label("trivy", "scan"), func() {
	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,jobs,vulnerabilityreports,findings", "-o", "wide"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates", "-o", "yaml"))
		}
		dumpOnFailure(ctx)
	})

	It("opens a pull request for each overlay with the image that a scan has proven, records the fix, and accepts a rollback", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_PUSH_LARGE", "E2E_EXPOSE", "E2E_FLUX")
		By("pushing a vulnerable image, a fixed one, one that adds a CRITICAL vulnerability, and a new major version")
		publishAdvisories(ctx, opensslAdvisory, curlAdvisory, zlibAdvisory)
		vulnerable := pushLargeImage(ctx, "shop:1.0.0", "openssl=3.5.3-r0", "curl=8.14.1-r0")
		fixed := pushLargeImage(ctx, "shop:1.0.1", "openssl=3.5.4-r0", "curl=8.15.0-r0")
		pushLargeImage(ctx, "shop:1.0.2", "openssl=3.5.4-r0", "curl=8.15.0-r0", "zlib=1.3.1-r2")
		pushImage(ctx, "shop:2.0.0", "openssl=3.6.0-r0", "curl=8.17.0-r0")

		By("starting Gitea")
		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		gitHost := "http://" + exposeToPods(strings.TrimPrefix(server.URL, "http://"))

		install(ctx, "CANDOR_REGISTRY_ALLOW_CIDRS="+privateNetworks, "CANDOR_PULL_REQUEST_POLL_INTERVAL=2s")

		By("deploying two overlays of one base with Flux")
		flux, staging, production := newNamespace(ctx), newNamespace(ctx), newNamespace(ctx)
		namespaces := []string{staging, production}
		name, vulnerableDigest, _ := strings.Cut(vulnerable, ":1.0.0@")
		_, fixedDigest, _ := strings.Cut(fixed, "@")
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{
			basePath:                        fmt.Sprintf(webManifest, vulnerable),
			"base/kustomization.yaml":       "resources: [web.yaml]\n",
			stagingPath:                     fmt.Sprintf(stagingOverlay, staging, name, "1.0.0", vulnerableDigest),
			"production/kustomization.yaml": fmt.Sprintf(productionOverlay, production),
		})
		jobs, podOwners := watchField(system, "jobs", ".metadata.uid"), watchField(system, "pods", ".metadata.ownerReferences[*].kind")
		teamJobs := []func() []string{watchField(staging, "jobs", ".metadata.uid"), watchField(production, "jobs", ".metadata.uid")}
		findings, systemFindings := watchField(staging, "findings", ".spec.source.name"), watchField(system, "findings", ".spec.source.kind")
		deployWithFlux(ctx, flux, gitHost, server.Token, "staging", "production")
		for _, namespace := range namespaces {
			kubectl(ctx, "-n", namespace, "rollout", "status", "deployment/web", "--timeout=2m")
		}
		own := builder.Policy(staging, "own", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest}
		})
		Expect(cluster.Create(ctx, own)).To(Succeed())
		enablePullRequests(ctx, gitHost, server.Token, namespaces...)
		// The scan's Job fails some of the least severe configuration checks.
		Expect(cluster.Create(ctx, builder.ClusterPolicy("config", []string{"trivy/config"}, func(s *candorv1alpha1.ClusterSignalPolicySpec) {
			s.NamespaceSelector, s.MinSeverity = selectNamespaces(system, staging), candorv1alpha1.SeverityLow
		}))).To(Succeed())

		By("checking that a namespace's own SignalPolicy wins, and removing it")
		update := waitForUpdate(ctx, staging, HaveField("Status.Conditions", ContainElement(And(
			HaveField("Type", candorv1alpha1.ConditionReady), HaveField("Reason", candorv1alpha1.ReasonScanForbidden)))))
		Expect(update.Spec.Policy).To(Equal(own.Name))
		Expect(cluster.Delete(ctx, own)).To(Succeed())
		waitForUpdate(ctx, staging, HaveField("Spec.ClusterPolicy", "fixes"))
		checkScanPermission(ctx, update, fixed)

		By("waiting for the pull requests")
		expectPullRequest(ctx, repository, staging, "staging", "Update shop to 1.0.1 in staging", "--- a/"+stagingPath, "+++ b/"+stagingPath,
			"-  newTag: 1.0.0", "-  digest: "+vulnerableDigest, "+  newTag: 1.0.1", "+  digest: "+fixedDigest)
		expectPullRequest(ctx, repository, production, "production", "Update shop to 1.0.1 in "+basePath, "--- a/"+basePath, "+++ b/"+basePath,
			"-        image: "+vulnerable+" # the storefront", "+        image: "+fixed+" # the storefront")
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", system, "get", "jobs", "-o", "name").Should(BeEmpty())
		pulls, writes := repository.PullRequests(), server.Writes()
		Expect(pulls).To(HaveLen(2))

		By("restarting the manager, and scanning a workload again")
		kubectl(ctx, "-n", system, "delete", "pod", managerPod(ctx).Name)
		waitForGitChecks(ctx, server)
		rescan(ctx, staging)
		waitForReport(ctx, staging, "ReplicaSet", replicaSetName(ctx, staging, "web", 1), "CVE-2098-1000", "CVE-2098-1001", "CVE-2098-1002")
		waitForGitChecks(ctx, server)
		Consistently(func(g Gomega) {
			g.Expect(jobs()).To(HaveLen(3), "Jobs")
			g.Expect(server.Writes()).To(Equal(writes), "writes to Gitea")
		}).WithContext(ctx).WithTimeout(5 * time.Second).Should(Succeed())
		Expect(repository.PullRequests()).To(Equal(pulls))

		By("merging the pull requests, which does not change the Findings")
		for _, pull := range pulls {
			repository.Merge(pull.Number)
		}
		for _, namespace := range namespaces {
			waitForUpdate(ctx, namespace, HaveField("Status.PullRequest.State", candorv1alpha1.PullRequestMerged))
			Expect(findingGetter(namespace, "web")(ctx)).To(haveOutcome(candorv1alpha1.OutcomeStillPresent))
		}

		By("notifying Flux of the merges, as a webhook does")
		kubectl(ctx, "-n", flux, "annotate", "gitrepository/deploy", "reconcile.fluxcd.io/requestedAt=merged")
		for _, namespace := range namespaces {
			finding := findingGetter(namespace, "web")
			Eventually(finding).WithContext(ctx).WithTimeout(scanTimeout).Should(haveOutcome(candorv1alpha1.OutcomeResolved))
			Expect(finding(ctx)).To(HaveField("Spec.History", And(HaveField("Open", BeEmpty()), HaveField("Closed", ConsistOf(
				And(HaveField("IDs", "CVE-2098-1001"), HaveField("FixedBy", name+":1.0.1")),
				And(HaveField("IDs", "CVE-2098-1002"), HaveField("Outcome", candorv1alpha1.OutcomeResolved)))))))
			Expect(kubectl(ctx, "-n", namespace, "get", "deployment/web", "-o", "jsonpath={.spec.template.spec.containers[0].image}")).To(Equal(fixed))
			waitForUpdate(ctx, namespace, HaveField("Status.State", candorv1alpha1.UpdateObsolete))
			Expect(kubectl(ctx, "-n", namespace, "get", "signalpolicies,secrets,roles,rolebindings", "-o", "name")).To(BeEmpty())
		}

		By("checking that each image had one Job in the cluster, which had no pod and no Finding, and that there were two pull requests")
		Eventually(listFindings).WithContext(ctx).WithArguments(staging).WithTimeout(scanTimeout).
			Should(ContainElement(HaveField("Spec.Source.Provider", "trivy/config")))
		Expect(jobs()).To(HaveLen(3))
		Expect(slices.Concat(teamJobs[0](), teamJobs[1]())).To(BeEmpty())
		Expect(podOwners()).To(ConsistOf("ReplicaSet"))
		Expect(findings()).To(ConsistOf("web"))
		Expect(systemFindings()).NotTo(ContainElement(BeElementOf("Job", "ClusterSignalPolicy")))
		Expect(server.Writes()).To(Equal(writes))
		Expect(repository.PullRequests()).To(And(HaveLen(2), HaveEach(HaveField("Merged", true))))

		By("setting the old tag in production's overlay, which must lead to no further pull request")
		repository.Commit("main", map[string]string{
			"production/kustomization.yaml": fmt.Sprintf(stagingOverlay, production, name, "1.0.0", vulnerableDigest),
		})
		kubectl(ctx, "-n", flux, "annotate", "--overwrite", "gitrepository/deploy", "reconcile.fluxcd.io/requestedAt=rolled-back")
		waitForUpdate(ctx, production, And(
			HaveField("Status.State", candorv1alpha1.UpdateDeclined),
			HaveField("Status.Conditions", ContainElement(And(
				HaveField("Reason", candorv1alpha1.ReasonPullRequestDeclined),
				HaveField("Message", HavePrefix("Deployment/web went back from shop 1.0.1")))))))
		Expect(repository.PullRequests()).To(HaveLen(2))
	})
})

// checkScanPermission runs the commands in the condition of an ImageUpdate whose scans are forbidden, and undoes them. Neither that
// permission nor the installation's may allow a Job that can start a pod.
func checkScanPermission(ctx context.Context, update *candorv1alpha1.ImageUpdate, image string) {
	GinkgoHelper()
	_, commands, _ := strings.Cut(apimeta.FindStatusCondition(update.Status.Conditions, candorv1alpha1.ConditionReady).Message, "run: ")
	runShell(ctx, commands)
	for _, namespace := range []string{update.Namespace, system} {
		Eventually(canI).WithContext(ctx).WithArguments("auth", "can-i", "create", "jobs", "-n", namespace, asManager).Should(Equal("yes"))
		for _, job := range []string{fmt.Sprintf(jobManifest, false, 0, image), fmt.Sprintf(jobManifest, true, 1, image)} {
			Expect(expectRejection(ctx, namespace, job, asManager)).To(ContainSubstring("Candor can only create"))
		}
	}
	kubectl(ctx, "-n", update.Namespace, "delete", "role,rolebinding", "candor-scan")
}

// expectPullRequest waits for a namespace's pull request, and checks its verdicts, its origin, its title and the changed lines.
func expectPullRequest(ctx context.Context, repository *gitea.Repository, namespace, overlay, title string, lines ...string) {
	GinkgoHelper()
	update := waitForUpdate(ctx, namespace, HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
	Expect(update.Status.Candidates).To(ConsistOf(
		And(HaveField("Tag", "2.0.0"), HaveField("Verdict", candorv1alpha1.VerdictSkipped)),
		And(HaveField("Tag", "1.0.1"), HaveField("Verdict", candorv1alpha1.VerdictBetter),
			HaveField("Removed.Top", HaveExactElements(HaveField("ID", "CVE-2098-1001"), HaveField("ID", "CVE-2098-1002"))),
			HaveField("Added.Total", BeZero())),
		And(HaveField("Tag", "1.0.2"), HaveField("Verdict", candorv1alpha1.VerdictRejected),
			HaveField("Added.Top", HaveExactElements(And(HaveField("ID", "CVE-2098-1005"), HaveField("Severity", "CRITICAL")))))))
	Expect(update.Status.Origin).To(And(HaveField("Kind", "Kustomization"), HaveField("Name", overlay), HaveField("Path", overlay)))
	number := update.Status.PullRequest.Number
	Expect(repository.PullRequests()).To(ContainElement(And(
		HaveField("Number", number), HaveField("State", "open"), HaveField("Title", title),
		HaveField("URL", update.Status.PullRequest.URL), HaveField("Body", And(ContainSubstring("CVE-2098-1001"), ContainSubstring("CVE-2098-1002"),
			ContainSubstring(update.Status.Origin.Namespace+"/"+overlay))))))
	Expect(changedLines(repository, number)).To(Equal(lines))
}

// changedLines returns the lines of a pull request's diff that name a file, or that are removed or added.
func changedLines(repository *gitea.Repository, number int64) []string {
	return regexp.MustCompile(`(?m)^[-+].*`).FindAllString(repository.Diff(number), -1)
}

// pushLargeImage is like pushImage, but the scan takes longer than Trivy waits for the lock of its cache.
func pushLargeImage(ctx context.Context, nameAndTag string, packages ...string) string {
	GinkgoHelper()
	return runVariable(ctx, "E2E_PUSH_LARGE", append([]string{nameAndTag, "musl=1.2.5-r10"}, packages...)...)
}

// deployWithFlux makes Flux apply directories of the repository "deploy". Each has a Kustomization of the same name in the namespace.
func deployWithFlux(ctx context.Context, namespace, host, token string, directories ...string) {
	GinkgoHelper()
	runVariable(ctx, "E2E_FLUX")
	Expect(cluster.Create(ctx, &corev1.Secret{
		ObjectMeta: meta(namespace, "flux"), StringData: map[string]string{"username": gitea.Owner, "password": token},
	})).To(Succeed())
	manifests := []string{fmt.Sprintf(fluxSource, host+"/"+gitea.Owner+"/deploy.git")}
	for _, directory := range directories {
		manifests = append(manifests, fmt.Sprintf(fluxKustomization, directory))
	}
	runWithInput(ctx, strings.Join(manifests, "---\n"), kubectlName(), "-n", namespace, "apply", "-f", "-")
	kubectl(ctx, "-n", namespace, "wait", "--for=condition=Ready", "gitrepositories,kustomizations", "--all", "--timeout=2m")
}

// enablePullRequests creates all that the pull requests for some namespaces need: the OperatingPolicy, which allows a Gitea server, a Secret,
// and the ClusterSignalPolicy "fixes".
func enablePullRequests(ctx context.Context, host, token string, namespaces ...string) {
	GinkgoHelper()
	Expect(cluster.Create(ctx, &candorv1alpha1.OperatingPolicy{
		ObjectMeta: meta("", candorv1alpha1.OperatingPolicyName), Spec: candorv1alpha1.OperatingPolicySpec{AllowedGitHosts: []string{host}},
	})).To(Succeed())
	Expect(cluster.Create(ctx, &corev1.Secret{
		ObjectMeta: meta(system, candorv1alpha1.DefaultGitSecret), StringData: map[string]string{"token": token},
	})).To(Succeed())
	Expect(cluster.Create(ctx, builder.ClusterPolicy("fixes", []string{"trivy"}, func(s *candorv1alpha1.ClusterSignalPolicySpec) {
		s.NamespaceSelector, s.Fixes = selectNamespaces(namespaces...), &candorv1alpha1.ClusterFixes{
			Mode: candorv1alpha1.FixModePullRequest, Scope: candorv1alpha1.UpdateScopeMinor,
			Provider: candorv1alpha1.GitProviderGitea, Repositories: []string{host + "/" + gitea.Owner + "/*"},
		}
	}))).To(Succeed())
}

func selectNamespaces(names ...string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
		{Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpIn, Values: names},
	}}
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

// waitForGitChecks waits until the manager has checked the open pull requests several times. A check that finds nothing new writes no
// status, so only the Git server shows it.
func waitForGitChecks(ctx context.Context, server *gitea.Server) {
	GinkgoHelper()
	const requests = 12
	Eventually(server.Requests).WithContext(ctx).WithTimeout(scanTimeout).Should(BeNumerically(">=", server.Requests()+requests))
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
