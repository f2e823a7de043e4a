// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

var strict = client.FieldValidation(metav1.FieldValidationStrict)

var _ = Describe("The API", func() {
	It("accepts the samples", func(ctx SpecContext) {
		t := NewTeam(ctx)
		files, err := filepath.Glob("../../../config/samples/candor_*.yaml")
		Expect(err).NotTo(HaveOccurred())
		Expect(files).NotTo(BeEmpty())
		for _, file := range files {
			content, err := os.ReadFile(file)
			Expect(err).NotTo(HaveOccurred())
			sample := ParseManifest(string(content))
			if sample.GetKind() != "OperatingPolicy" {
				sample.SetNamespace(t.Name)
				sample.SetName("sample")
			}
			Expect(Cluster.Client.Create(ctx, sample, client.DryRunAll, strict)).To(Succeed(), file)
		}
	})

	It("accepts the ClusterServiceVersion examples", func(ctx SpecContext) {
		csv, err := os.ReadFile("../../../bundle/manifests/candor.clusterserviceversion.yaml")
		Expect(err).NotTo(HaveOccurred())
		var examples []unstructured.Unstructured
		Expect(json.Unmarshal([]byte(ParseManifest(string(csv)).GetAnnotations()["alm-examples"]), &examples)).To(Succeed())
		Expect(filepath.Glob("../../../config/crd/bases/*.yaml")).To(HaveLen(len(examples)))
		t := NewTeam(ctx)
		for _, example := range examples {
			example.SetNamespace(t.Name)
			example.SetName("example-" + example.GetName())
			if example.GetKind() == "OperatingPolicy" {
				example.SetName(candorv1alpha1.OperatingPolicyName)
			}
			Expect(Cluster.Client.Create(ctx, &example, client.DryRunAll, strict)).To(Succeed())
		}
	})

	DescribeTable("accepts manifests from Candor 0.1", func(ctx SpecContext, manifest string) {
		u := ParseManifest(manifest)
		u.SetAPIVersion(candorv1alpha1.GroupVersion.String())
		u.SetNamespace(NewTeam(ctx).Name)
		u.SetName("old")
		if u.GetKind() == "OperatingPolicy" {
			u.SetName(candorv1alpha1.OperatingPolicyName)
		}
		Expect(Cluster.Client.Create(ctx, u, client.DryRunAll, strict)).To(Succeed())
	},
		Entry("SignalPolicy", `{kind: SignalPolicy, spec: {providers: [trivy], minSeverity: HIGH, budget: {maxCalls: 100},
			webhook: {url: "https://hooks.example.com/candor"}, webhookReceiver: {secretRef: {name: receiver}},
			gitOpsRepo: {owner: example, repo: gitops, path: apps/api/values.yaml, yamlPath: image.tag, secretRef: {name: gitops-token}},
			pullRequestBudget: {maxPullRequests: 5}}}`),
		Entry("SignalPolicy that lists a provider twice", `{kind: SignalPolicy, spec: {providers: [trivy, trivy]}}`),
		Entry("SignalPolicy with a 90-day budget window", `{kind: SignalPolicy, spec: {providers: [trivy], budget: {maxCalls: 100, windowSeconds: 7776000}}}`),
		Entry("OperatingPolicy", `{kind: OperatingPolicy, spec: {mode: Audit, pullRequestRateLimit: {maxPullRequests: 5, windowSeconds: 3600}}}`),
		Entry("Finding", `{kind: Finding, spec: {severity: CRITICAL, summary: "3 critical vulnerabilities in ghcr.io/example/api:v1.2.3",
			source: {provider: trivy, kind: Deployment, name: api, refKind: VulnerabilityReport, refName: api-abc123}}}`),
		Entry("Suppression", `{kind: Suppression, spec: {fingerprint: REPLACE_WITH_FINDING_STATUS_FINGERPRINT, reason: accepted until the next base image}}`),
	)

	DescribeTable("rejects an invalid SignalPolicy", func(ctx SpecContext, spec, message string) {
		u := ParseManifest("{apiVersion: candor.dev/v1alpha1, kind: SignalPolicy, metadata: {name: invalid}, spec: " + spec + "}")
		u.SetNamespace(NewTeam(ctx).Name)
		Expect(Cluster.Client.Create(ctx, u, client.DryRunAll, strict)).To(MatchError(ContainSubstring(message)))
	},
		Entry("without providers", "{}", "spec.providers: Required value"),
		Entry("with an empty list of providers", "{providers: []}", "spec.providers in body should have at least 1 items"),
		Entry("with an unknown severity", "{providers: [trivy], minSeverity: SEVERE}", `spec.minSeverity: Unsupported value: "SEVERE"`),
		Entry("with an unknown field", "{providers: [trivy], minimumSeverity: HIGH}", `unknown field "spec.minimumSeverity"`),
		Entry("with a very long URL", "{providers: [trivy], webhook: {url: https://"+strings.Repeat("x", 2048)+"}}", "spec.webhook.url: Too long"),
	)

	DescribeTable("rejects an invalid OperatingPolicy", func(ctx SpecContext, name, spec, message string) {
		u := ParseManifest("{apiVersion: candor.dev/v1alpha1, kind: OperatingPolicy, metadata: {name: " + name + "}, spec: " + spec + "}")
		Expect(Cluster.Client.Create(ctx, u, client.DryRunAll, strict)).To(MatchError(ContainSubstring(message)))
	},
		Entry("with a name other than default", "other", "{}", "default"),
		Entry("without a provider", "default", "{model: {name: m}}", "spec.model.provider: Required value"),
		Entry("with an unknown provider", "default", "{model: {name: m, provider: Ollama}}", `supported values: "Anthropic", "OpenAI"`),
		Entry("with a password in the URL", "default", "{model: {provider: OpenAI, name: m, baseURL: 'https://u:p@models.example/v1'}}", "spec.model.baseURL"),
		Entry("with a query in the URL", "default", "{model: {provider: OpenAI, name: m, baseURL: 'https://models.example/v1?key=k'}}", "spec.model.baseURL"),
		Entry("with a file URL", "default", "{model: {provider: OpenAI, name: m, baseURL: 'file:///etc/passwd'}}", "spec.model.baseURL"),
		Entry("without an output price", "default", "{model: {provider: OpenAI, name: m, prices: {inputMicros: 1}}}", "outputPerMillionTokens is required"),
		Entry("with a deprecated cost limit and no prices", "default", "{namespaceBudget: {maxCostMicros: 1}}", "requires prices"),
		Entry("with an unknown mode", "default", "{mode: Pause}", `supported values: "Active", "Audit"`),
	)

	It("prints tables that fit in 100 columns, apart from a Finding's exploit and deadline", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.Scan(ctx, "storefront", builder.Vulnerabilities(3, "HIGH"))
		t.Scan(ctx, "prometheus-kube-prometheus-stack-prometheus-shard-1", builder.Vulnerabilities(3, "CRITICAL"))
		Settle(ctx)
		t.Apply(ctx, builder.Suppression(t.Name, "accepted-risk", t.Finding(ctx, "storefront")().Status.Fingerprint))
		Settle(ctx)
		for resource, columns := range map[string]string{
			"findings":          "Name Severity Outcome Suppressed Exploited Due Age",
			"signalpolicies":    "",
			"suppressions":      "",
			"explanations":      "Name Subject Findings Tokens Cost Status Age",
			"operatingpolicies": "Name Mode Ready Reason Exploit data Age",
		} {
			header, rows := printTable(ctx, resource, t.Name)
			if columns != "" {
				Expect(strings.Join(header[0], " ")).To(Equal(columns))
			}
			width := 0
			for i, name := range header[0] {
				if name == "Exploited" || name == "Due" {
					continue
				}
				longest := 0
				for _, row := range append(header, rows...) {
					longest = max(longest, len(row[i]))
				}
				width += longest + 3 // kubectl separates columns with three spaces
			}
			Expect(width).To(BeNumerically("<=", 103), resource)
		}
	})

	It("includes every kind except Explanation in the candor category", func() {
		clients, err := discovery.NewDiscoveryClientForConfig(Cluster.Config)
		Expect(err).NotTo(HaveOccurred())
		list, err := clients.ServerResourcesForGroupVersion(candorv1alpha1.GroupVersion.String())
		Expect(err).NotTo(HaveOccurred())
		shortNames := map[string]string{}
		for _, r := range list.APIResources {
			if strings.Contains(r.Name, "/") || r.Name == "ledgers" { // the upgrade specs install the Ledger CRD of an earlier version
				continue
			}
			shortNames[r.Name] = strings.Join(r.ShortNames, " ")
			if r.Name != "explanations" { // there can be thousands of Explanations
				Expect(r.Categories).To(ConsistOf("candor"), r.Name)
			}
		}
		Expect(shortNames).To(Equal(map[string]string{
			"findings": "fnd", "signalpolicies": "sigpol", "suppressions": "suppr", "operatingpolicies": "oppol", "explanations": "expl",
			"clustersignalpolicies": "csigpol", "clustersuppressions": "csuppr", "vexsources": "", "imageupdates": "",
		}))
	})
})

// printTable returns the header and rows that kubectl get would print for the given resource. Every age is replaced with "365d".
func printTable(ctx SpecContext, resource, namespace string) (header, rows [][]string) {
	GinkgoHelper()
	clients, err := discovery.NewDiscoveryClientForConfig(Cluster.Config)
	Expect(err).NotTo(HaveOccurred())
	path := []string{"apis", candorv1alpha1.GroupVersion.String(), "namespaces", namespace, resource}
	if resource == "explanations" || resource == "operatingpolicies" {
		path = []string{"apis", candorv1alpha1.GroupVersion.String(), resource}
	}
	response, err := clients.RESTClient().Get().AbsPath(path...).SetHeader("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io").DoRaw(ctx)
	Expect(err).NotTo(HaveOccurred())
	var table metav1.Table
	Expect(json.Unmarshal(response, &table)).To(Succeed())
	header = make([][]string, 1)
	rows = make([][]string, len(table.Rows))
	for i, column := range table.ColumnDefinitions {
		if column.Priority != 0 {
			continue
		}
		header[0] = append(header[0], column.Name)
		for n, row := range table.Rows {
			cell := "<none>"
			if column.Name == "Age" {
				cell = "365d"
			} else if row.Cells[i] != nil {
				text, err := json.Marshal(row.Cells[i])
				Expect(err).NotTo(HaveOccurred())
				cell = strings.Trim(string(text), `"`)
			}
			rows[n] = append(rows[n], cell)
		}
	}
	return header, rows
}
