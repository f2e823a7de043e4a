// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

const (
	previous = "0.0.9"
	current  = "0.1.0"
	// packageDir is the directory for the bundles and catalogs.
	packageDir   = "dist/e2e"
	subscription = "subscription.operators.coreos.com/candor"
	// installStep is the heading in olm.md under which a user applies olmFile.
	installStep = "2. Install the operator"
	olmFile     = "dist/release-files/olm.yaml"
	// admissionFile is written by "make release-files".
	admissionFile = "dist/release-files/admission.yaml"
)

// scorecardResult is the result of one test in the output of "operator-sdk scorecard".
type scorecardResult struct {
	Name, State         string
	Errors, Suggestions []string
}

var _ = Describe("Candor installed with OLM", Ordered, Label("olm"), func() {
	var (
		namespace string
		web       *appsv1.ReplicaSet
		finding   func(context.Context) (*candorv1alpha1.Finding, error)
		pod       types.UID
		// approve is the command from the advice.
		approve string
	)

	BeforeAll(func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_CATALOG")
		createBundle(ctx, previous, "")
		subscribe(ctx, previous)
		namespace = newNamespace(ctx)
		finding = findingGetter(namespace, "web")
	})

	AfterEach(dumpOLMOnFailure)

	It("runs without Trivy Operator and reports the missing CRD", func(ctx SpecContext) {
		Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy"}))).To(Succeed())
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=ProviderAvailable=false", "signalpolicy/default", "--timeout=1m")
		Expect(kubectl(ctx, "-n", namespace, "get", "signalpolicy", "default", "-o", "jsonpath={.status.conditions}")).To(
			ContainSubstring("https://github.com/aquasecurity/trivy-operator"))
		Expect(kubectl(ctx, "get", "subscriptions.operators.coreos.com", "-A", "-o", "name")).NotTo(ContainSubstring("trivy"))
		pod = managerPod(ctx).UID
	})

	It("reads reports after the CRD is installed, without a restart", func(ctx SpecContext) {
		installReportCRD(ctx)
		web = deploy(ctx, namespace, "web")
		applyReport(ctx, web, builder.Vulnerabilities(3, "HIGH"))
		Eventually(finding).WithContext(ctx).Should(haveOutcome(candorv1alpha1.OutcomeStillPresent))
		Expect(managerPod(ctx).UID).To(Equal(pod))
		Expect(managerPod(ctx).Status.ContainerStatuses).To(HaveExactElements(HaveField("RestartCount", int32(0))))
	})

	It("has the permissions in the ClusterServiceVersion, and access to only three Secrets in its own namespace", func(ctx SpecContext) {
		who := "--as=system:serviceaccount:" + system + ":candor-controller-manager"
		for _, verb := range []string{"get", "list", "watch"} {
			Expect(canI(ctx, "auth", "can-i", verb, "secrets", "--all-namespaces", who)).To(Equal("no"))
		}
		expectAccessToOwnSecrets(ctx, system)
		Expect(kubectl(ctx, "-n", system, "logs", deployment)).NotTo(ContainSubstring("forbidden"))
	})

	It("reports that the record is unprotected", func(ctx SpecContext) {
		Eventually(installationProblem).WithContext(ctx).WithArguments(namespace, "signalpolicy/default").Should(
			And(HavePrefix("RecordUnprotected: "), MatchRegexp(`kubectl apply -n `+system+` -f https://github.com/[^/]+/[^/]+/releases/download/v`)))
	})

	It("serves its webhooks with OLM's certificate", func(ctx SpecContext) {
		Eventually(triggerWarning).WithContext(ctx).WithArguments(namespace).Should(ContainSubstring(unknownProvider))
		Expect(kubectl(ctx, "-n", system, "logs", deployment)).To(ContainSubstring("/tmp/k8s-webhook-server/serving-certs"))
	})

	It("lets the guide's administrator change Pipelines, but no user with the role edit or admin", func(ctx SpecContext) {
		const (
			team     = "restricted-team"
			pipeline = `{"apiVersion": "fleetmanagement.grafana.com/v1alpha1", "kind": "Pipeline", "metadata": {"name": "logs"},
				"spec": {"contents": "prometheus.exporter.self \"logs\" { }"}}`
		)
		kubectl(ctx, "create", "namespace", team)
		kubectl(ctx, "-n", team, "create", "rolebinding", "jane", "--clusterrole=edit", "--user=jane")
		kubectl(ctx, "-n", team, "create", "rolebinding", "omar", "--clusterrole=admin", "--user=omar")
		try := func(args string) string {
			return runWithInput(ctx, pipeline, "bash", "-c", `"$0" -n "$1" $2 -f - 2>&1 || true`, kubectlName(), team, args)
		}
		beCreated, beDenied := ContainSubstring("/logs created"), ContainSubstring("ValidatingAdmissionPolicy 'candor-fleet-access'")
		Eventually(try).WithArguments("create --dry-run=server --as=jane").Should(beCreated)

		By("applying admission.yaml")
		applyAdmissionFile(ctx)
		Eventually(try).WithArguments("create --dry-run=server --as=jane").Should(beDenied)
		Eventually(try).WithArguments("create --dry-run=server --as=omar").Should(beDenied)
		Expect(try("create --dry-run=server --as=jane --as-group=fleet-admins")).To(beDenied)
		Expect(try("create --dry-run=server --as=system:serviceaccount:" + system + ":candor-controller-manager")).To(beCreated)
		Expect(try("create --dry-run=server")).To(beCreated)

		By("granting the permission as the guide does")
		cleanup(func(ctx SpecContext) {
			kubectl(ctx, "delete", "clusterrolebinding", "candor-fleet-admins", "--ignore-not-found")
		})
		runShell(ctx, documentedScripts("olm-fleet", "1. Grant access")[0])
		Eventually(try).WithArguments("create --as=ines --as-group=fleet-admins").Should(beCreated)
		Expect(run(ctx, "bash", "-euc", documentedScripts("olm-fleet", "2. Review the existing resources")[0])).To(ContainSubstring(team))
		Expect(try("label team=a --as=jane")).To(beDenied)
		Expect(try("delete --as=jane")).To(beDenied)

		By("checking that the policy does not block namespace deletion")
		kubectl(ctx, "delete", "namespace", team, "--timeout=2m")
		kubectl(ctx, "-n", system, "delete", "-f", admissionFile) // the next specs expect it to be missing, even with E2E_KEEP
	})

	It("names an operator's Subscription and the InstallPlan that awaits approval, and approves nothing", func(ctx SpecContext) {
		policy := builder.Policy(system, "advice", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest}
		})
		Expect(cluster.Create(ctx, policy)).To(Succeed())
		replicaSet := managerPod(ctx).OwnerReferences[0]
		report := builder.VulnerabilityReport(system, "ReplicaSet", replicaSet.Name, "manager", builder.Vulnerabilities(1, "HIGH"), builder.Tag(""))
		report.SetOwnerReferences([]metav1.OwnerReference{replicaSet})
		Expect(cluster.Create(ctx, report)).To(Succeed())
		advice := func(ctx context.Context) string {
			kubectl(ctx, "-n", system, "annotate", "imageupdates", "--all", "--overwrite", candorv1alpha1.AnnotationRetry+"="+rand.Text())
			return kubectl(ctx, "-n", system, "get", "imageupdates", "-o", `jsonpath={.items[*].status.advice.message}`)
		}
		channel := kubectl(ctx, "-n", system, "get", subscription, "-o", "jsonpath={.spec.channel}")
		Eventually(advice).WithContext(ctx).Should(MatchRegexp("OLM .* Subscription candor from .*" + channel + ".*no newer version"))

		By("offering a new version")
		setApproval(ctx, "Manual")
		createBundle(ctx, current, previous)
		serveCatalog(ctx, previous, current)
		Eventually(advice).WithContext(ctx).WithTimeout(5 * time.Minute).Should(ContainSubstring("awaits approval and installs candor.v" + current))
		_, approve, _ = strings.Cut(advice(ctx), "run: ")
		Expect(getCSVField(ctx, current, "{.metadata.name}")).To(BeEmpty())

		By("running the policy's remedy twice")
		blocked := func(ctx context.Context) string {
			return kubectl(ctx, "-n", system, "get", "signalpolicy/advice", "-o", `jsonpath={.status.conditions[?(@.type=="FixesBlocked")].message}`)
		}
		_, grant, _ := strings.Cut(blocked(ctx), "run: ")
		runShell(ctx, grant)
		runShell(ctx, grant)
		Expect(canI(ctx, "auth", "can-i", "delete", "jobs", "-n", system, "--as=system:serviceaccount:"+system+":candor-controller-manager")).To(Equal("yes"))
		kubectl(ctx, "-n", system, "delete", "signalpolicy/advice", "role/candor-scan", "rolebinding/candor-scan")
	})

	It("keeps all Findings unchanged during an upgrade", func(ctx SpecContext) {
		before, err := finding(ctx)
		Expect(err).NotTo(HaveOccurred())
		runShell(ctx, approve)
		waitForCSV(ctx, current)
		setApproval(ctx, "Automatic")
		waitUntilAvailable(ctx)
		Expect(managerPod(ctx).UID).NotTo(Equal(pod))

		By("waiting until the new version has processed all resources")
		applyReport(ctx, deploy(ctx, namespace, "fence"), builder.Vulnerabilities(1, "CRITICAL"))
		Eventually(findingGetter(namespace, "fence")).WithContext(ctx).Should(haveOutcome(candorv1alpha1.OutcomeStillPresent))
		Consistently(finding).WithContext(ctx).WithTimeout(5 * time.Second).Should(HaveField("ResourceVersion", before.ResourceVersion))
	})

	It("passes the scorecard tests in the cluster", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_SCORECARD")
		flags := os.Getenv("E2E_SCORECARD")
		sdk := run(ctx, "make", "-s", "tool-operator-sdk")
		out := run(ctx, "bash", "-c", `"$1" scorecard "$2" -n "$3" -o json -w 3m --pod-security restricted `+flags, "bash", sdk, filepath.Join(packageDir, current), namespace)
		var list struct {
			Items []struct {
				Status struct{ Results []scorecardResult }
			}
		}
		Expect(json.Unmarshal([]byte(out), &list)).To(Succeed())
		var configuration struct{ Stages []struct{ Tests []any } }
		readYAML("bundle/tests/scorecard/config.yaml", &configuration)
		Expect(list.Items).To(HaveLen(len(configuration.Stages[0].Tests)))
		onlyAboutStatus := Or(BeEmpty(), HaveEach(ContainSubstring("does not have status spec"))) // the examples have none on purpose
		for _, test := range list.Items {
			Expect(test.Status.Results).To(HaveEach(And(HaveField("State", "pass"), HaveField("Suggestions", onlyAboutStatus))), "%v", test)
		}
	})

	It("is rejected in an OperatorGroup with two namespaces", func(ctx SpecContext) {
		kubectl(ctx, "-n", system, "patch", "operatorgroup", "candor", "--type=merge", "-p", `{"spec":{"targetNamespaces":["default","olm"]}}`)
		Eventually(getCSVField).WithContext(ctx).WithArguments(current, "{.status.reason} {.status.message}").Should(
			And(ContainSubstring("UnsupportedOperatorGroup"), ContainSubstring("MultiNamespace")))
		kubectl(ctx, "-n", system, "patch", "operatorgroup", "candor", "--type=json", "-p", `[{"op":"remove","path":"/spec/targetNamespaces"}]`)
		waitForCSV(ctx, current)
	})

	It("accepts resources while a controller is disabled in the Subscription", func(ctx SpecContext) {
		before := managerPod(ctx).UID
		kubectl(ctx, "-n", system, "patch", "subscription.operators.coreos.com", "candor", "--type=merge", "-p",
			`{"spec":{"config":{"env":[{"name":"CANDOR_ENABLE_SUPPRESSION_CONTROLLER","value":"false"}]}}}`)
		Eventually(func(ctx context.Context) types.UID { return managerPod(ctx).UID }).WithContext(ctx).ShouldNot(Equal(before))
		waitUntilAvailable(ctx)
		Expect(kubectl(ctx, "-n", system, "logs", deployment)).To(ContainSubstring("--enable-suppression-controller=false"))
		Expect(cluster.Create(ctx, builder.Suppression(namespace, "accepted", strings.Repeat("0", 64)))).To(Succeed())
		Eventually(triggerWarning).WithContext(ctx).WithArguments(namespace).Should(ContainSubstring(unknownProvider))
	})

	It("enables Fleet Management from the settings ConfigMap, unless the Subscription sets the same variable", func(ctx SpecContext) {
		logs := func() string { return kubectl(ctx, "-n", system, "logs", managerPod(ctx).Name) }
		Expect(logs()).To(ContainSubstring("--enable-pipeline-controller=false"))
		kubectl(ctx, "-n", system, "create", "configmap", "candor-settings", "--from-literal=CANDOR_ENABLE_SUPPRESSION_CONTROLLER=true")
		changeSettings(ctx, system, `CANDOR_ENABLE_PIPELINE_CONTROLLER: "true"`)
		Eventually(func() []corev1.PodCondition { return managerPod(ctx).Status.Conditions }).Should(
			ContainElement(And(HaveField("Type", corev1.PodReady), HaveField("Status", corev1.ConditionTrue))))
		Expect(logs()).To(And(
			MatchRegexp(`Controller enabled.*"pipeline"`), ContainSubstring("--enable-collector-controller=false"),
			ContainSubstring("--enable-suppression-controller=false"), MatchRegexp(`Ignoring a key.*CANDOR_ENABLE_SUPPRESSION_CONTROLLER`),
		))
		waitForCSV(ctx, current)
	})

	It("fails the check while the Pipeline controller runs without the admission policy", func(ctx SpecContext) {
		installPlugin(ctx)
		// Other parts fail too, because the cluster has no scanner.
		check := func(ctx context.Context) string {
			return run(ctx, "bash", "-c", `"$0" candor check 2>&1 || true`, kubectlName())
		}
		Expect(check(ctx)).To(And(MatchRegexp(`(?m)^Fleet Management +failed `), ContainSubstring("candor-fleet-access")))

		applyAdmissionFile(ctx)
		Expect(check(ctx)).To(MatchRegexp(`(?m)^Fleet Management +unused `))
	})

	It("reports the required Kubernetes version on an older cluster", func(ctx SpecContext) {
		const future = "9.0.0"
		createBundle(ctx, future, current)
		run(ctx, "sed", "-i", "s/minKubeVersion: .*/minKubeVersion: 99.0.0/", filepath.Join(packageDir, future, "manifests", "candor.clusterserviceversion.yaml"))
		serveCatalog(ctx, previous, current, future)
		Eventually(getCSVField).WithContext(ctx).WithArguments(future, "{.status.reason} {.status.requirementStatus[*].message}").WithTimeout(2 * time.Minute).Should(
			And(ContainSubstring("RequirementsNotMet"), ContainSubstring("minKubeVersion"), ContainSubstring("99.0.0")))
		Expect(getCSVField(ctx, current, "{.metadata.name}")).NotTo(BeEmpty(), "the current version is kept")
	})

	It("keeps the Findings until the documented uninstall procedure deletes the CRDs", func(ctx SpecContext) {
		commands := documentedScripts("uninstall", "Uninstall with OLM")
		runShell(ctx, commands[0])
		// To detect a manager that ignores SIGTERM, the timeout must be shorter than the termination grace period (300 seconds).
		Eventually(func(g Gomega) {
			var pods corev1.PodList
			g.Expect(cluster.List(ctx, &pods)).To(Succeed())
			g.Expect(pods.Items).NotTo(ContainElement(HaveField("Namespace", system)))
		}).WithTimeout(4 * time.Minute).Should(Succeed())
		_, err := finding(ctx)
		Expect(err).NotTo(HaveOccurred())
		runShell(ctx, commands[1])
		Expect(exists(ctx, "config/crd/bases")).To(BeFalse())
		Expect(kubectl(ctx, "get", "namespace", system, "--ignore-not-found")).To(BeEmpty())
	})
})

// applyAdmissionFile applies this version's admission.yaml until the end of the spec.
func applyAdmissionFile(ctx context.Context) {
	GinkgoHelper()
	run(ctx, "make", "release-files")
	cleanup(func(ctx SpecContext) { kubectl(ctx, "-n", system, "delete", "--ignore-not-found", "-f", admissionFile) })
	kubectl(ctx, "-n", system, "apply", "-f", admissionFile)
}

// expectAccessToOwnSecrets checks that OLM has created the bundle's Role in the manager's namespace, and has not widened it.
func expectAccessToOwnSecrets(ctx context.Context, namespace string) {
	GinkgoHelper()
	canGet := func(namespace, secret, manager string) string {
		return canI(ctx, "auth", "can-i", "get", "secret/"+secret, "-n", namespace, "--as=system:serviceaccount:"+manager+":candor-controller-manager")
	}
	for _, secret := range []string{"candor-git", "candor-registry", "candor-sinks"} {
		Expect(canGet(namespace, secret, namespace)).To(Equal("yes"), secret)
		Expect(canGet("default", secret, namespace)).To(Equal("no"), secret)
	}
	Expect(canGet(namespace, "other", namespace)).To(Equal("no"))
	Expect(canGet(namespace, "candor-git", "default")).To(Equal("no"))
}

// installationProblem returns the reason and the message of a policy's InstallationIncomplete condition, or "" if it is absent.
func installationProblem(ctx context.Context, namespace, policy string) string {
	GinkgoHelper()
	return kubectl(ctx, "-n", namespace, "get", policy, "-o",
		`jsonpath={range .status.conditions[?(@.type=="InstallationIncomplete")]}{.reason}: {.message}{end}`)
}

func dumpOLMOnFailure(ctx SpecContext) {
	if CurrentSpecReport().Failed() {
		GinkgoWriter.Println(kubectl(ctx, "-n", system, "get", "subscriptions,installplans,clusterserviceversions", "-o", "yaml"))
	}
	dumpOnFailure(ctx)
}

// subscribe installs the bundle for a version as the documentation describes, and registers a cleanup that uninstalls Candor.
func subscribe(ctx context.Context, version string) {
	GinkgoHelper()
	Expect(exists(ctx, reportCRD)).To(BeFalse(), "the cluster must not contain the VulnerabilityReport CRD")
	deleteLater(reportCRD)
	deleteLater("config/crd/bases")
	cleanup(func(ctx SpecContext) {
		kubectl(ctx, "-n", "olm", "delete", "catalogsource", "candor-e2e", "--ignore-not-found")
	})
	serveCatalog(ctx, version)
	cleanup(func(ctx SpecContext) { // in case a spec fails before the uninstall steps run
		kubectl(ctx, "-n", system, "delete", "subscription.operators.coreos.com,clusterserviceversion", "--all", "--timeout=2m")
		kubectl(ctx, "delete", "namespace", system, "--ignore-not-found", "--timeout=3m")
		// OLM can run an InstallPlan several times. Deleting the plan does not stop a run in progress, which would create the roles again.
		kubectl(ctx, "-n", "olm", "delete", "pod", "-l", "app=catalog-operator", "--timeout=2m")
		kubectl(ctx, "delete", "clusterrole", "-l", "olm.managed=true,app.kubernetes.io/name=candor")
	})
	manifests := filepath.Join(GinkgoT().TempDir(), "olm.yaml")
	catalog := strings.NewReplacer("source: candor", "source: candor-e2e", "sourceNamespace: "+system, "sourceNamespace: olm")
	Expect(os.WriteFile(manifests, []byte(catalog.Replace(readWithoutKinds("config/release/olm.yaml", "CatalogSource"))), 0o600)).To(Succeed())
	script := withoutCommands(documentedScripts("olm", installStep)[0], []string{"admission.yaml"})
	runShell(ctx, strings.Replace(script, olmFile, manifests, 1))
	runShell(ctx, documentedScripts("olm", "Troubleshooting")[0])
	waitForCSV(ctx, version)
}

// readWithoutKinds returns the manifests in a file, except those of the given kinds. The path is relative to the module root.
func readWithoutKinds(file string, kinds ...string) string {
	GinkgoHelper()
	content, err := os.ReadFile(filepath.Join("../..", file))
	Expect(err).NotTo(HaveOccurred())
	manifests := slices.DeleteFunc(strings.Split(string(content), "---\n"), func(manifest string) bool {
		return slices.ContainsFunc(kinds, func(kind string) bool { return strings.Contains(manifest, "\nkind: "+kind+"\n") })
	})
	return strings.Join(manifests, "---\n")
}

// createBundle creates the bundle for a version. The replaces argument is the previous version, or empty for the first version.
func createBundle(ctx context.Context, version, replaces string) {
	GinkgoHelper()
	By("creating the bundle for " + version)
	run(ctx, "make", "-s", "bundle", "BUNDLE="+filepath.Join(packageDir, version), "IMG="+image, "SCORECARD_IMG="+os.Getenv("E2E_SCORECARD_IMG"),
		"VERSION="+version, "PREVIOUS_VERSION="+replaces)
}

// serveCatalog creates a CatalogSource that offers the given Candor versions, which must be in ascending order. The catalog also offers
// Trivy Operator so that tests can check that OLM does not install it as a dependency.
func serveCatalog(ctx context.Context, versions ...string) {
	GinkgoHelper()
	var dirs []string
	for _, v := range versions {
		dirs = append(dirs, filepath.Join(packageDir, v))
	}
	dir := filepath.Join(packageDir, "catalog-"+versions[len(versions)-1])
	run(ctx, "make", "-s", "catalog", "BUNDLES="+strings.Join(dirs, " "), "CATALOG="+dir)
	trivy := filepath.Join(dir, "trivy-operator")
	run(ctx, "mkdir", "-p", trivy)
	run(ctx, "cp", "test/e2e/testdata/trivy-operator.yaml", trivy)
	By("creating a catalog with " + strings.Join(versions, " and "))
	absolute, err := filepath.Abs(filepath.Join("../..", dir))
	Expect(err).NotTo(HaveOccurred())
	runVariable(ctx, "E2E_CATALOG", "candor-e2e", absolute)
}

// getCSVField evaluates a JSONPath expression against the ClusterServiceVersion for the given version. If that resource does not exist, the
// result is empty.
func getCSVField(ctx context.Context, version, path string) string {
	GinkgoHelper()
	return kubectl(ctx, "-n", system, "get", "clusterserviceversion", "candor.v"+version, "--ignore-not-found", "-o", "jsonpath="+path)
}

func setApproval(ctx context.Context, approval string) {
	GinkgoHelper()
	kubectl(ctx, "-n", system, "patch", subscription, "--type=merge", "-p", `{"spec":{"installPlanApproval":"`+approval+`"}}`)
}

func waitForCSV(ctx context.Context, version string) {
	GinkgoHelper()
	Eventually(getCSVField).WithContext(ctx).WithArguments(version, "{.status.phase}").WithTimeout(5 * time.Minute).Should(Equal("Succeeded"))
}

// canI returns the answer of "kubectl auth can-i". It ignores the exit code, which is nonzero when the answer is "no". It also omits the
// explanation, which appears while OLM has deleted an old version's Role but not yet its RoleBinding.
func canI(ctx context.Context, args ...string) string {
	GinkgoHelper()
	output := run(ctx, "bash", append([]string{"-c", `"$0" "$@" || true`, kubectlName()}, args...)...)
	answer, _, _ := strings.Cut(output, " - ")
	return answer
}
