// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
)

const uiValues = `ui: {enabled: true, url: "https://candor.example.com/", issuerUrl: "https://login.example.com"}`

func TestThePageIsOffByDefault(t *testing.T) {
	g, rendered := NewWithT(t), mustRender(t, `ui: {url: "https://candor.example.com"}`)
	g.Expect(rendered).NotTo(HaveKey(HaveSuffix("candor-ui")))
	g.Expect(managerEnv(rendered)).NotTo(HaveKey("CANDOR_UI_URL"), "nothing links to a page that does not run")
	g.Expect(managerEnv(mustRender(t, uiValues))).To(HaveKeyWithValue("CANDOR_UI_URL", "https://candor.example.com/"))
}

func TestThePageGetsTheNameOfTheCluster(t *testing.T) {
	page := convert[appsv1.Deployment](t, mustRender(t, "{"+uiValues+", clusterName: eu-1}")["Deployment candor-ui"])
	NewWithT(t).Expect(page.Spec.Template.Spec.Containers[0].Env).To(ContainElement(And(
		HaveField("Name", "CANDOR_CLUSTER_NAME"), HaveField("Value", "eu-1"))))
}

func TestTheProxyAndTheRouteWaitForAnExport(t *testing.T) {
	g, onOpenShift := NewWithT(t), mustRender(t, `ui: {enabled: true, openShift: true, url: "https://candor.apps.example.com"}`)
	g.Expect(onOpenShift["Route candor-ui"]["metadata"]).To(HaveKeyWithValue("annotations", HaveKeyWithValue("haproxy.router.openshift.io/timeout", "2m")))

	for _, page := range []map[string]any{onOpenShift["Deployment candor-ui"], mustRender(t, uiValues)["Deployment candor-ui"]} {
		g.Expect(convert[appsv1.Deployment](t, page).Spec.Template.Spec.Containers[1].Args).To(ContainElement("--upstream-timeout=2m"))
	}
}

func TestThePageNamesTheValueThatItLacks(t *testing.T) {
	for text, message := range map[string]string{
		`ui: {enabled: true}`: "Set ui.url",
		`ui: {enabled: true, openShift: true, url: "http://a.example"}`:                          "Set ui.url",
		`ui: {enabled: true, openShift: true, url: "https://a.example/candor"}`:                  "without a path",
		`ui: {enabled: true, url: "https://a.example"}`:                                          "Set ui.issuerUrl",
		`ui: {enabled: true, openShift: true, url: "https://a.example", issuerUrl: "https://b"}`: "only one of",
		`ui: {enabled: true, openShift: true, url: "https://a.example", existingSecret: ""}`:     "Set ui.existingSecret",
		`ui: {enabled: true, openShift: true, url: "https://A.example"}`:                         "in lowercase",
		`ui: {enabled: true, openShift: true, url: "https://a.example:8443"}`:                    "Remove the port",
		`{ui: {enabled: true}, signals: {enabled: false}}`:                                       "requires signals.enabled",
	} {
		_, err := render(t, parseValues(t, text))
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(message)), text)
	}
}

func TestThePageCanOnlyReadAndCannotReadSecrets(t *testing.T) {
	g, role := NewWithT(t), convert[rbacv1.ClusterRole](t, mustRender(t, uiValues)["ClusterRole candor-ui"])
	g.Expect(role.Rules).To(HaveEach(And(
		HaveField("Verbs", ConsistOf("list", "watch")), HaveField("Resources", Not(ContainElement(BeElementOf("*", "secrets", "configmaps")))))))
}

func TestOnlyItsOwnResourcesSelectThePage(t *testing.T) {
	g := NewWithT(t)
	rendered := mustRender(t, "{"+uiValues+", podDisruptionBudget: {enabled: true}, networkPolicy: {enabled: true, egress: {enabled: true}}}")
	selecting := func(deployment string) (keys []string) {
		pod := labels.Set(convert[appsv1.Deployment](t, rendered[deployment]).Spec.Template.Labels)
		for key, object := range rendered {
			for _, path := range [][]string{{"spec", "selector"}, {"spec", "selector", "matchLabels"}, {"spec", "podSelector", "matchLabels"}} {
				if selector, isSet, _ := unstructured.NestedStringMap(object, path...); isSet && labels.SelectorFromSet(selector).Matches(pod) {
					keys = append(keys, key)
				}
			}
		}
		return keys
	}
	g.Expect(selecting("Deployment candor-ui")).To(ConsistOf("Deployment candor-ui", "Service candor-ui"))
	g.Expect(selecting("Deployment candor-controller-manager")).To(HaveEach(Not(HaveSuffix("candor-ui"))))
}

func TestOneDirectoryRunsThePageAfterAnInstallationWithOLM(t *testing.T) {
	g, applied := NewWithT(t), kustomize(t, "ui")
	chart := mustRender(t, `ui: {enabled: true, openShift: true, url: "https://candor.apps.example.com"}`)
	g.Expect(applied).To(And(HaveLen(len(chart)-len(mustRender(t, ""))), HaveKey("Route candor-ui"), HaveKey("ConsoleLink candor-ui")))
	for key, object := range applied {
		g.Expect(chart).To(HaveKey(key))
		delete(chart[key]["metadata"].(map[string]any), "labels")
		g.Expect(chart[key]).To(BeComparableTo(object), key)
	}
}
