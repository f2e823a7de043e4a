// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/proto"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/support/needs"
)

const (
	// fleetKinds lists the Fleet Management kinds in deletion order. The discovery kinds come first because they would otherwise recreate
	// the deleted resources.
	fleetKinds = "pipelinediscoveries.fleetmanagement.grafana.com,collectordiscoveries.fleetmanagement.grafana.com," +
		"externalattributesyncs.fleetmanagement.grafana.com,pipelines.fleetmanagement.grafana.com," +
		"collectors.fleetmanagement.grafana.com,remoteattributepolicies.fleetmanagement.grafana.com"
	tenantPolicies = "tenantpolicies.fleetmanagement.grafana.com"
	// edge is the ID of the collector in config/samples.
	edge = "edge-42.example.com"
	// secretUpdateTimeout is how long to wait for the manager to pick up a new Secret. The kubelet updates Secret volumes only
	// periodically.
	secretUpdateTimeout = 4 * time.Minute
	scrape              = "prometheus.exporter.self \"candor\" { }"
)

var _ = Describe("Candor with Fleet Management", Ordered, func() {
	var (
		fleet     fakeFleet
		namespace string
	)

	BeforeAll(func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG")
		image := os.Getenv("E2E_FLEET_IMG")
		fleet = serveFleet(ctx, newNamespace(ctx), image)
		fleet.put(ctx, "collectors", &collectorv1.Collector{
			Id:               edge,
			LocalAttributes:  map[string]string{"collector.os": "linux", "hostname": "edge-42"},
			RemoteAttributes: map[string]string{"environment": "staging", "floor": "3"},
		})
		install(ctx)
		trustFleet(ctx, fleet)
		namespace = newNamespace(ctx)
		// Delete the resources while the manager is still running so that it can remove their finalizers.
		cleanup(func(ctx SpecContext) { kubectl(ctx, "-n", namespace, "delete", fleetKinds, "--all", "--timeout=1m") })
	})

	AfterEach(dumpOnFailure)

	applyPipeline := func(ctx context.Context, name, contents string) {
		GinkgoHelper()
		runWithInput(ctx, pipelineManifest(name, contents), kubectlName(), "-n", namespace, "apply", "-f", "-")
	}
	waitForReady := func(ctx context.Context, objects ...string) {
		GinkgoHelper()
		for _, object := range objects {
			kubectl(ctx, "-n", namespace, "wait", "--for=condition=Ready", object, "--timeout="+secretUpdateTimeout.String())
		}
	}
	conditionReason := func(ctx context.Context, name, condition string) string {
		GinkgoHelper()
		return kubectl(ctx, "-n", namespace, "get", "pipeline", name, "-o", `jsonpath={.status.conditions[?(@.type=="`+condition+`")].reason}`)
	}
	events := func(ctx context.Context, object string) string {
		GinkgoHelper()
		return kubectl(ctx, "-n", namespace, "get", "events.events.k8s.io", "--field-selector=regarding.name="+object, "-o",
			`jsonpath={range .items[*]}{.regarding.kind} {.type} {.reason}: {.note}{"\n"}{end}`)
	}
	runOnSamples := func(ctx context.Context, verb string, kinds ...string) {
		GinkgoHelper()
		for _, kind := range kinds {
			kubectl(ctx, "-n", namespace, verb, "-f", "config/samples/fleetmanagement_v1alpha1_"+kind+".yaml")
		}
	}

	// waitForTwoLists waits for two more ListPipelines requests and two more ListCollectors requests. The first request of each pair may
	// have started before the latest change, so only the second request is guaranteed to reflect that change.
	waitForTwoLists := func(ctx context.Context, calls int) {
		GinkgoHelper()
		for _, list := range []string{"ListPipelines", "ListCollectors"} {
			By("waiting for two " + list + " requests")
			countLists := func(ctx context.Context) int { return strings.Count(strings.Join(fleet.calls(ctx)[calls:], " "), list) }
			Eventually(countLists).WithContext(ctx).Should(BeNumerically(">=", 2))
		}
	}

	It("rejects invalid Alloy configurations and reports the position of the error", func(ctx SpecContext) {
		Eventually(expectRejection).WithContext(ctx).WithArguments(namespace, pipelineManifest("broken", "invalid {{{")).Should(And(
			ContainSubstring("spec.contents"), MatchRegexp(`line 1, column \d+`)))
		Expect(expectRejection(ctx, namespace, pipelineManifest("yaml", "---\nreceivers:\n  otlp:\n"))).To(And(
			ContainSubstring("spec.contents"), ContainSubstring("YAML"), ContainSubstring("OpenTelemetryCollector")))
	})

	It("makes no API requests without credentials and does not block deletion", func(ctx SpecContext) {
		applyPipeline(ctx, "early", scrape)
		for _, condition := range []string{"Ready", "Synced"} {
			Eventually(conditionReason).WithContext(ctx).WithArguments("early", condition).Should(Equal(fleetmanagementv1alpha1.ReasonNoCredentials))
		}
		Expect(kubectl(ctx, "-n", namespace, "get", "pipeline", "early", "-o", "jsonpath={.metadata.finalizers}")).To(BeEmpty())
		kubectl(ctx, "-n", namespace, "delete", "pipeline", "early", "--timeout=10s")
		Expect(fleet.calls(ctx)).To(BeEmpty())
	})

	It("uses a new Secret without a restart", func(ctx SpecContext) {
		pod := managerPod(ctx)
		runOnSamples(ctx, "apply", "pipeline", "collector", "remoteattributepolicy")
		Eventually(conditionReason).WithContext(ctx).WithArguments("node-logs", "Ready").Should(Equal(fleetmanagementv1alpha1.ReasonNoCredentials))
		kubectl(ctx, "-n", system, "create", "secret", "generic", "candor-fleet", "--from-literal=base-url=https://"+fleet.host(),
			"--from-literal=username="+fleetUser, "--from-literal=password="+fleetPassword)
		waitForReady(ctx, "pipeline/node-logs", "collector/edge-42", "remoteattributepolicy/region")
		expectNoRestart(ctx, pod)
	})

	It("creates the sample pipeline with ownership metadata", func(ctx SpecContext) {
		var p fleetmanagementv1alpha1.Pipeline
		Expect(cluster.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "node-logs"}, &p)).To(Succeed())
		live := fleet.pipeline(ctx, "node_logs")
		Expect(live.GetId()).To(Equal(p.Status.ID))
		Expect(live.GetContents()).To(ContainSubstring("local.file_match.system.targets"))
		Expect(live.GetMatchers()).To(ConsistOf(p.Spec.Matchers))
		Expect(live.GetEnabled()).To(BeTrue())
		var kubeSystem corev1.Namespace
		Expect(cluster.Get(ctx, client.ObjectKey{Name: "kube-system"}, &kubeSystem)).To(Succeed())
		Expect(live.GetMetadata().AsMap()).To(And(
			HaveKeyWithValue("k8s.managed-by", "candor"), HaveKeyWithValue("k8s.cluster", string(kubeSystem.UID)),
			HaveKeyWithValue("k8s.namespace", namespace), HaveKeyWithValue("k8s.name", "node-logs")))
	})

	It("records one event for a new pipeline", func(ctx SpecContext) {
		Eventually(events).WithContext(ctx).WithArguments("node-logs").Should(ContainSubstring("Pipeline Normal Created: "))
		Expect(strings.Count(events(ctx, "node-logs"), " Created: ")).To(Equal(1))
		Expect(kubectl(ctx, "-n", system, "logs", deployment)).NotTo(ContainSubstring("forbidden"))
	})

	It("reverts changes made in Grafana and records an event", func(ctx SpecContext) {
		edited := fleet.pipeline(ctx, "node_logs")
		edited.Contents, edited.Enabled = scrape, proto.Bool(false)
		fleet.put(ctx, "pipelines", edited)
		Eventually(fleet.pipeline).WithContext(ctx).WithArguments("node_logs").Should(And(
			HaveField("GetContents()", ContainSubstring("loki.write")), HaveField("GetEnabled()", true), HaveField("GetId()", edited.GetId())))
		Eventually(events).WithContext(ctx).WithArguments("node-logs").Should(MatchRegexp(`Pipeline \w+ DriftCorrected: .*contents`))
	})

	It("sets attributes from a Collector and a RemoteAttributePolicy", func(ctx SpecContext) {
		Eventually(fleet.attributes).WithContext(ctx).WithArguments(edge).Should(Equal(map[string]string{
			"environment": "production", "team": "payments", "region": "eu-central-1", "floor": "3",
		}))
	})

	It("uses a rotated password without a restart", func(ctx SpecContext) {
		const rotated = "second-token"
		pod := managerPod(ctx)
		fleet.setPassword(ctx, rotated)
		applyPipeline(ctx, "self", scrape)
		Eventually(conditionReason).WithContext(ctx).WithArguments("self", "Synced").Should(Equal(fleetmanagementv1alpha1.ReasonAuthFailed))
		kubectl(ctx, "-n", system, "patch", "secret", "candor-fleet", "--type=merge", "-p", `{"stringData":{"password":"`+rotated+`"}}`)
		waitForReady(ctx, "pipeline/self")
		Expect(fleet.pipeline(ctx, "self").GetContents()).To(Equal(scrape))
		expectNoRestart(ctx, pod)
	})

	It("writes nothing when the manager pod is replaced", func(ctx SpecContext) {
		versions := func() string {
			return kubectl(ctx, "-n", namespace, "get", fleetKinds, "-o", `jsonpath={range .items[*]}{.kind}/{.metadata.name} {.metadata.resourceVersion}{"\n"}{end}`)
		}
		waitForTwoLists(ctx, len(fleet.calls(ctx))) // with the new password, the manager lists the collectors and then updates the Pipelines
		old, before, callsBefore := managerPod(ctx), versions(), len(fleet.calls(ctx))
		kubectl(ctx, "-n", system, "delete", "pod", old.Name)
		waitUntilAvailable(ctx)
		Expect(managerPod(ctx).UID).NotTo(Equal(old.UID))
		waitForTwoLists(ctx, callsBefore)
		Expect(fleet.calls(ctx)[callsBefore:]).To(HaveEach(Or(HavePrefix("List"), HavePrefix("Get"))))
		Expect(versions()).To(Equal(before))
	})

	It("imports collectors and pipelines", func(ctx SpecContext) {
		fleet.put(ctx, "collectors", &collectorv1.Collector{Id: "Edge 7", LocalAttributes: map[string]string{"collector.os": "linux"}})
		fleet.put(ctx, "pipelines", &pipelinev1.Pipeline{Name: "By Hand", Contents: scrape, Enabled: proto.Bool(true)})
		waitForTwoLists(ctx, len(fleet.calls(ctx)))
		runOnSamples(ctx, "apply", "collectordiscovery", "pipelinediscovery")
		waitForReady(ctx, "collectordiscovery/linux", "pipelinediscovery/stack")
		listImported := func(ctx context.Context) string {
			return kubectl(ctx, "-n", namespace, "get", "collectors,pipelines", "-o", `jsonpath={range .items[*]}{.kind} {.spec.id}{.spec.name} {.metadata.annotations.fleetmanagement\.grafana\.com/import-mode}{"\n"}{end}`)
		}
		Eventually(listImported).WithContext(ctx).Should(And(ContainSubstring("Collector Edge 7 \n"), ContainSubstring("Pipeline By Hand read-only\n")))
		Expect(strings.Count(listImported(ctx), edge)).To(Equal(1), "a collector with an existing Collector is not imported again")
		Expect(fleet.pipeline(ctx, "By Hand").GetMetadata().AsMap()).To(BeEmpty(), "a mirror has no ownership metadata")
	})

	It("sets attributes from an inventory and suspends a mass removal", func(ctx SpecContext) {
		fleet.post(ctx, "records", []byte(`[{"id": "Edge 7", "owner": "payments", "rack": 9007199254740993}, {"id": "nobody", "owner": "x", "rack": 1}]`))
		sync := fmt.Sprintf(`{"apiVersion":"fleetmanagement.grafana.com/v1alpha1","kind":"ExternalAttributeSync","metadata":{"name":"cmdb"},"spec":{
			"source":{"kind":"HTTP","http":{"url":"http://%s:8080/records"}},"schedule":"30s","selector":{"matchers":["collector.os=\"linux\""]},
			"mapping":{"collectorIDField":"id","attributeFields":{"owner":"owner","rack":"rack"}}}}`, fleet.host())
		runWithInput(ctx, sync, kubectlName(), "-n", namespace, "apply", "-f", "-")
		waitForReady(ctx, "externalattributesync/cmdb")
		Eventually(fleet.attributes).WithContext(ctx).WithArguments("Edge 7").Should(And(
			HaveKeyWithValue("owner", "payments"), HaveKeyWithValue("rack", "9007199254740993")))
		fleet.post(ctx, "records", []byte("[]"))
		Eventually(func(ctx context.Context) string {
			return kubectl(ctx, "-n", namespace, "get", "externalattributesync", "cmdb", "-o", `jsonpath={.status.conditions[?(@.type=="Stalled")].status}`)
		}).WithContext(ctx).WithTimeout(secretUpdateTimeout).Should(Equal("True"))
		Expect(fleet.attributes(ctx, "Edge 7")).To(HaveKeyWithValue("owner", "payments"))
	})

	It("enforces a TenantPolicy at admission", func(ctx SpecContext) {
		kubectl(ctx, "-n", namespace, "create", "serviceaccount", "tenant")
		for _, kind := range []string{"pipeline", "collector"} {
			kubectl(ctx, "-n", namespace, "create", "rolebinding", "tenant-"+kind, "--clusterrole=candor-"+kind+"-editor-role", "--serviceaccount="+namespace+":tenant")
		}
		runWithInput(ctx, fmt.Sprintf(`{"apiVersion":"fleetmanagement.grafana.com/v1alpha1","kind":"TenantPolicy","metadata":{"name":"e2e"},"spec":{
			"subjects":[{"kind":"ServiceAccount","name":"tenant","namespace":%q}],"requiredMatchers":["team=\"payments\""],
			"allowedAttributes":[{"key":"team","valuePattern":"payments"}]}}`, namespace), kubectlName(), "apply", "-f", "-")
		cleanup(func(ctx SpecContext) { kubectl(ctx, "delete", tenantPolicies, "e2e", "--ignore-not-found") })
		kubectl(ctx, "wait", "--for=condition=Ready", tenantPolicies+"/e2e", "--timeout=1m")
		as := "--as=system:serviceaccount:" + namespace + ":tenant"
		foreignPipeline := fmt.Sprintf(`{"apiVersion":"fleetmanagement.grafana.com/v1alpha1","kind":"Pipeline","metadata":{"name":"foreign"},"spec":{"contents":%q,"matchers":["team=\"others\""]}}`, scrape)
		foreignCollector := `{"apiVersion":"fleetmanagement.grafana.com/v1alpha1","kind":"Collector","metadata":{"name":"taking"},"spec":{"id":"x","remoteAttributes":{"team":"others"}}}`
		Eventually(expectRejection).WithContext(ctx).WithArguments(namespace, foreignPipeline, as).Should(ContainSubstring("TenantPolicy e2e"))
		Expect(expectRejection(ctx, namespace, foreignCollector, as)).To(ContainSubstring("TenantPolicy e2e"))
		runWithInput(ctx, strings.Replace(foreignPipeline, "others", "payments", 1), kubectlName(), "-n", namespace, "create", "--dry-run=server", as, "-f", "-")
	})

	It("restores attributes when the policy and the Collector are deleted", func(ctx SpecContext) {
		runOnSamples(ctx, "delete", "collectordiscovery", "pipelinediscovery", "remoteattributepolicy")
		Eventually(fleet.attributes).WithContext(ctx).WithArguments(edge).Should(Equal(map[string]string{
			"environment": "production", "team": "payments", "floor": "3",
		}))
		runOnSamples(ctx, "delete", "collector")
		Expect(fleet.attributes(ctx, edge)).To(Equal(map[string]string{"environment": "staging", "floor": "3"}))
	})

	It("cleans up the cluster and Fleet Management when the resources are deleted", func(ctx SpecContext) {
		kubectl(ctx, "-n", namespace, "delete", fleetKinds, "--all", "--timeout=1m")
		Expect(kubectl(ctx, "get", fleetKinds, "--all-namespaces", "-o", "name")).To(BeEmpty())
		Expect(fleet.pipelines(ctx)).To(HaveExactElements(HaveField("GetName()", "By Hand")), "the mirrored pipeline is kept")
		Expect(fleet.attributes(ctx, "Edge 7")).To(BeEmpty())
	})

	It("grants access to the Fleet Management resources only through Candor's roles", func(ctx SpecContext) {
		for _, account := range []string{"admin", "viewer", "editor"} {
			kubectl(ctx, "-n", namespace, "create", "serviceaccount", account)
		}
		bind := func(account, role string) {
			kubectl(ctx, "-n", namespace, "create", "rolebinding", account+"-"+role, "--clusterrole="+role, "--serviceaccount="+namespace+":"+account)
		}
		bind("admin", "admin")
		for _, kind := range []string{"pipeline", "collector", "remoteattributepolicy", "pipelinediscovery", "collectordiscovery", "externalattributesync"} {
			var viewer, editor rbacv1.ClusterRole
			for suffix, role := range map[string]*rbacv1.ClusterRole{"viewer": &viewer, "editor": &editor} {
				Expect(cluster.Get(ctx, client.ObjectKey{Name: "candor-" + kind + "-" + suffix + "-role"}, role)).To(Succeed())
				Expect(role.Labels).NotTo(HaveKey(HavePrefix(rbacv1.GroupName+"/aggregate-to-")), role.Name)
				bind(suffix, role.Name)
			}
		}
		for _, kind := range append(strings.Split(fleetKinds, ","), tenantPolicies) {
			for account, verbs := range map[string][]string{"admin": nil, "viewer": {"get"}, "editor": {"get", "create"}} {
				for _, verb := range []string{"get", "create"} {
					want := "no"
					if slices.Contains(verbs, verb) && kind != tenantPolicies {
						want = "yes"
					}
					who := fmt.Sprintf("--as=system:serviceaccount:%s:%s", namespace, account)
					Eventually(canI).WithContext(ctx).WithArguments("-n", namespace, "auth", "can-i", verb, kind, who).Should(Equal(want), "%s %s %s", account, verb, kind)
				}
			}
		}
	})
})

// trustFleet configures the manager to trust fakefleet's certificate and to use short poll intervals. It does not provide credentials.
func trustFleet(ctx context.Context, fleet fakeFleet) {
	GinkgoHelper()
	ca := filepath.Join(GinkgoT().TempDir(), "ca.crt")
	Expect(os.WriteFile(ca, fleet.ca, 0o600)).To(Succeed())
	kubectl(ctx, "-n", system, "create", "configmap", "candor-fleet-ca", "--from-file="+ca)
	kubectl(ctx, "-n", system, "patch", deployment, "--patch-file=test/e2e/testdata/manager-trusts-fakefleet.yaml")
	waitUntilAvailable(ctx)
}

func pipelineManifest(name, contents string) string {
	return fmt.Sprintf(`{"apiVersion":"fleetmanagement.grafana.com/v1alpha1","kind":"Pipeline","metadata":{"name":%q},"spec":{"contents":%q}}`, name, contents)
}

// expectRejection submits a manifest as a dry run, asserts that the API server rejects it and returns the error message.
func expectRejection(ctx context.Context, namespace, manifest string, more ...string) string {
	GinkgoHelper()
	cmd := exec.CommandContext(ctx, kubectlName(), append(more, "-n", namespace, "create", "--dry-run=server", "-f", "-")...)
	cmd.Stdin = strings.NewReader(manifest)
	out, err := cmd.CombinedOutput()
	Expect(err).To(HaveOccurred(), "%s", out)
	return string(out)
}

// expectNoRestart asserts that the manager's pod was neither replaced nor restarted.
func expectNoRestart(ctx context.Context, pod *corev1.Pod) {
	GinkgoHelper()
	now := managerPod(ctx)
	Expect(now.UID).To(Equal(pod.UID))
	Expect(now.Status.ContainerStatuses).To(HaveExactElements(HaveField("RestartCount", int32(0))))
}
