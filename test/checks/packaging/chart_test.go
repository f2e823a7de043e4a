// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package packaging tests the release script and the Helm chart in charts/candor.
//
// The tests compare the chart's Deployment with the one in config/manager. They are outside the main module, because Helm has hundreds of
// dependencies.
package packaging

import (
	"cmp"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/chart/common"
	chartv2 "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	releasev1 "helm.sh/helm/v4/pkg/release/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/test/support/match"
)

const (
	root      = "../../.."
	chartDir  = root + "/charts/candor"
	release   = "candor"
	namespace = "candor-system"
)

type values = map[string]any

// objects holds a manifest's objects, keyed by kind and name.
type objects map[string]map[string]any

func (o objects) deployment() map[string]any { return o["Deployment candor-controller-manager"] }

func loadChart(t *testing.T, dir string) *chartv2.Chart {
	t.Helper()
	c, err := loader.Load(dir)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return c
}

func parseValues(t *testing.T, text string) values {
	t.Helper()
	v := values{}
	NewWithT(t).Expect(yaml.Unmarshal([]byte(text), &v)).To(Succeed())
	return v
}

func render(t *testing.T, v values) (objects, error) {
	t.Helper()
	install := action.NewInstall(action.NewConfiguration(action.ConfigurationSetLogger(slog.NewTextHandler(io.Discard, nil))))
	install.DryRunStrategy, install.ReleaseName, install.Namespace = action.DryRunClient, release, namespace
	install.KubeVersion = &common.KubeVersion{Version: "v1.30.0", Major: "1", Minor: "30"}
	rendered, err := install.Run(loadChart(t, chartDir), v)
	if err != nil {
		return nil, err
	}
	return splitManifest(t, rendered.(*releasev1.Release).Manifest), nil
}

func mustRender(t *testing.T, text string) objects {
	t.Helper()
	rendered, err := render(t, parseValues(t, text))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return rendered
}

// Most manifests contain the same large CRDs, so each document is parsed once and each directory is built once.
var (
	parsedDocuments = map[string]map[string]any{}
	builtManifests  = map[string]string{}
)

func parseDocument(t *testing.T, document string) map[string]any {
	t.Helper()
	object, isParsed := parsedDocuments[document]
	if !isParsed {
		NewWithT(t).Expect(yaml.Unmarshal([]byte(document), &object)).To(Succeed(), document)
		parsedDocuments[document] = object
	}
	return runtime.DeepCopyJSON(object)
}

func buildManifest(t *testing.T, dir string) string {
	t.Helper()
	if manifest, isBuilt := builtManifests[dir]; isBuilt {
		return manifest
	}
	builtManifests[dir] = buildDirectory(t, filepath.Join(root, "config", dir))
	return builtManifests[dir]
}

func buildDirectory(t *testing.T, path string) string {
	t.Helper()
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), path)
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), path)
	text, err := built.AsYaml()
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), path)
	return string(text)
}

func splitManifest(t *testing.T, manifest string) objects {
	t.Helper()
	all := objects{}
	for _, document := range strings.Split("\n"+manifest, "\n---\n") {
		object := unstructured.Unstructured{Object: parseDocument(t, document)}
		if len(object.Object) > 0 {
			key := object.GetKind() + " " + object.GetName()
			NewWithT(t).Expect(all).NotTo(HaveKey(key))
			all[key] = object.Object
		}
	}
	return all
}

func TestTenantPoliciesAreEnforcedUnlessAValueDisablesThat(t *testing.T) {
	const variable = "CANDOR_ENABLE_TENANT_POLICY_ENFORCEMENT"
	g := NewWithT(t)
	g.Expect(managerEnv(mustRender(t, ""))).NotTo(HaveKey(variable), "a variable would override the settings ConfigMap")
	g.Expect(managerEnv(mustRender(t, "controllers: {tenantPolicy: {enabled: false}}"))).To(HaveKeyWithValue(variable, "false"))
}

// kustomize builds the given directories under config/ and merges the resulting objects.
func kustomize(t *testing.T, dirs ...string) objects {
	t.Helper()
	all := objects{}
	for _, dir := range dirs {
		for key, object := range splitManifest(t, buildManifest(t, dir)) {
			all[key] = object
		}
	}
	return all
}

// normalize prepares the objects so that the rendered chart can be compared with the manifests in config/. It drops the Namespace, strips
// labels and annotations, and sorts lists by name.
func (o objects) normalize() objects {
	compared := objects{}
	for key, object := range o {
		if object["kind"] == "Namespace" {
			continue
		}
		metadata := object["metadata"].(map[string]any)
		delete(metadata, "labels")
		delete(metadata, "annotations")
		sortByName(object)
		compared[key] = object
	}
	return compared
}

// sortByName recursively sorts every list in a value by the "name" field of the list items.
func sortByName(value any) {
	switch v := value.(type) {
	case map[string]any:
		for _, field := range v {
			sortByName(field)
		}
	case []any:
		nameOf := func(item any) string {
			named, _ := item.(map[string]any)
			text, _ := named["name"].(string)
			return text
		}
		slices.SortStableFunc(v, func(a, b any) int { return cmp.Compare(nameOf(a), nameOf(b)) })
		for _, item := range v {
			sortByName(item)
		}
	}
}

func TestChartInstallsWhatKustomizeInstalls(t *testing.T) {
	for values, dirs := range map[string][]string{
		"":                        {"default"},
		"fleet: {enabled: false}": {"signals"},
		"webhook: {certManager: {enabled: true}}":                 {"default-certmanager"},
		"networkPolicy: {enabled: true, egress: {enabled: true}}": {"default", "network-policy", "network-policy/egress"},
		"{prometheus: {enabled: true}, alerts: {enabled: true}}":  {"default", "prometheus"},
		"grafana: {dashboards: {enabled: true}}":                  {"default", "grafana"},
	} {
		t.Run(cmp.Or(values, "default values"), func(t *testing.T) {
			got, want := mustRender(t, values).normalize(), kustomize(t, dirs...).normalize()
			g := NewWithT(t)
			for key, object := range want {
				g.Expect(got).To(HaveKey(key))
				g.Expect(got[key]).To(BeComparableTo(object), key)
			}
			g.Expect(got).To(HaveLen(len(want)))
		})
	}
}

func TestChartPassesLint(t *testing.T) {
	for _, text := range []string{"", "{fleet: {enabled: false}, webhook: {certManager: {enabled: true}}}"} {
		result := action.NewLint().Run([]string{chartDir}, parseValues(t, text))
		NewWithT(t).Expect(result.Errors).To(BeEmpty())
	}
}

func TestUnknownValuesAreRejected(t *testing.T) {
	for _, text := range []string{"replicas: 2", "manager: {replica: 2}", "fleetManagement: {url: https://fleet.example.com}"} {
		_, err := render(t, parseValues(t, text))
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("additional properties")), text)
	}
}

func TestSignalsOrFleetMustBeEnabled(t *testing.T) {
	_, err := render(t, parseValues(t, "{signals: {enabled: false}, fleet: {enabled: false}}"))
	NewWithT(t).Expect(err).To(MatchError(match.Substrings("signals.enabled", "fleet.enabled")))
}

// The files in testdata/values were written for other projects' charts. docs/operations/migrate-*.md promise that users can reuse their
// existing values when they migrate.
func TestValuesFromOtherChartsAreAccepted(t *testing.T) {
	read := func(t *testing.T, file string) objects {
		text, err := os.ReadFile("testdata/values/" + file)
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		return mustRender(t, string(text))
	}
	t.Run("fleet-management-operator", func(t *testing.T) {
		g, rendered := NewWithT(t), read(t, "fleet-management-operator.yaml")
		g.Expect(rendered["Secret candor-fleet-credentials"]).To(HaveKeyWithValue("stringData", values{
			"base-url": "https://fleet-management-prod-001.grafana.net", "username": "123456", "password": "token",
		}))
		g.Expect(managerEnv(rendered)).To(And(
			HaveKeyWithValue("CANDOR_FLEET_API_RPS", "5"),
			HaveKeyWithValue("CANDOR_FLEET_API_BURST", "20"),
			HaveKeyWithValue("CANDOR_ENABLE_EXTERNAL_SYNC_CONTROLLER", "false"),
			Not(HaveKey("CANDOR_ENABLE_TENANT_POLICY_ENFORCEMENT")),
			Not(HaveKey("CANDOR_ENABLE_COLLECTOR_CONTROLLER")),
		))
		g.Expect(rendered).To(HaveKey("PrometheusRule candor-controller-manager-rules"))
		g.Expect(rendered["Certificate candor-serving-cert"]["spec"]).To(HaveKeyWithValue("issuerRef", values{"kind": "ClusterIssuer", "name": "company-ca"}))
		g.Expect(rendered).NotTo(HaveKey("Issuer candor-webhook-issuer"))
	})
	t.Run("candor", func(t *testing.T) {
		g, rendered := NewWithT(t), read(t, "candor.yaml")
		g.Expect(managerEnv(rendered)).To(And(
			HaveKeyWithValue("CANDOR_DIGEST_INTERVAL", "12h"), HaveKeyWithValue("HTTPS_PROXY", "http://proxy:3128"), Not(HaveKey("GOMEMLIMIT")),
		))
		containers, _, _ := unstructured.NestedSlice(rendered.deployment(), "spec", "template", "spec", "containers")
		g.Expect(containers[0]).To(And(
			HaveKeyWithValue("resources", HaveKeyWithValue("limits", HaveKeyWithValue("memory", "1Gi"))),
			HaveKeyWithValue("env", ContainElement(HaveKeyWithValue("name", "CONTAINER_MEMORY_LIMIT"))),
		))
		g.Expect(rendered).To(HaveKey("ServiceMonitor candor-controller-manager-metrics-monitor"))
		g.Expect(rendered).To(HaveKey("NetworkPolicy candor-allow-metrics-traffic"))
		for key, object := range rendered {
			if object["kind"] == "CustomResourceDefinition" {
				g.Expect(object["metadata"].(map[string]any)["annotations"]).NotTo(HaveKey("helm.sh/resource-policy"), key)
			}
		}
	})
}

// managerEnv returns the manager's environment variables, skipping those that use valueFrom.
func managerEnv(rendered objects) map[string]string {
	containers, _, _ := unstructured.NestedSlice(rendered.deployment(), "spec", "template", "spec", "containers")
	variables := map[string]string{}
	for _, item := range containers[0].(map[string]any)["env"].([]any) {
		if variable := item.(map[string]any); variable["value"] != nil {
			variables[variable["name"].(string)] = variable["value"].(string)
		}
	}
	return variables
}

func TestExistingSecretKeysAreMapped(t *testing.T) {
	rendered := mustRender(t, "fleetManagement: {existingSecret: grafana, existingSecretKeys: {password: token}}")
	volumes, _, _ := unstructured.NestedSlice(rendered.deployment(), "spec", "template", "spec", "volumes")
	NewWithT(t).Expect(volumes).To(ContainElement(HaveKeyWithValue("secret", And(
		HaveKeyWithValue("secretName", "grafana"),
		HaveKeyWithValue("items", ContainElement(Equal(values{"key": "token", "path": "password"}))),
	))))
}

func TestExistingSecretKeysDoNotApplyToInlineCredentials(t *testing.T) {
	rendered := mustRender(t, `fleetManagement: {baseUrl: "https://fleet.example.com", username: "1", password: secret,
		existingSecret: grafana, existingSecretKeys: {password: token}}`)
	volumes, _, _ := unstructured.NestedSlice(rendered.deployment(), "spec", "template", "spec", "volumes")
	NewWithT(t).Expect(volumes).To(ContainElement(HaveKeyWithValue("secret", And(
		HaveKeyWithValue("secretName", "candor-fleet-credentials"), Not(HaveKey("items")),
	))))
}

func TestReplicasAreSpreadAndProtected(t *testing.T) {
	g := NewWithT(t)
	rendered := mustRender(t, `{podDisruptionBudget: {enabled: true}, manager: {replicas: 2, priorityClassName: high,
		topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}]}}`)
	selector := values{"matchLabels": values{"app.kubernetes.io/name": "candor", "control-plane": "controller-manager"}}
	g.Expect(rendered["PodDisruptionBudget candor-controller-manager"]["spec"]).To(HaveKeyWithValue("selector", selector))
	pod, _, _ := unstructured.NestedMap(rendered.deployment(), "spec", "template", "spec")
	g.Expect(pod).To(And(HaveKeyWithValue("priorityClassName", "high"),
		HaveKeyWithValue("topologySpreadConstraints", ConsistOf(HaveKeyWithValue("labelSelector", selector)))))
}

// The kubelet gives the files to root:root, and the image runs in group 65532. OpenShift rejects a fixed fsGroup.
func TestMountedFilesAreReadableByAnyUser(t *testing.T) {
	for name, installed := range map[string]objects{"chart": mustRender(t, ""), "kustomize": kustomize(t, "default")} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			volumes, _, err := unstructured.NestedSlice(installed.deployment(), "spec", "template", "spec", "volumes")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(yaml.Marshal(volumes)).To(And(ContainSubstring("candor-llm"), Not(MatchRegexp(`(?i)mode:`))))
		})
	}
}
