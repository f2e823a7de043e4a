// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/validation"
	"github.com/candor-dev/candor/test/support/match"
)

// rejectedBy specifies whether a resource is rejected by both the CRD and the webhook, by the webhook only, or by neither.
type rejectedBy string

const (
	neither rejectedBy = "neither"
	both    rejectedBy = "both"
	// webhookOnly means that only the webhook rejects the resource. It applies to rules that a CRD cannot express, such as those that need
	// a parser.
	webhookOnly rejectedBy = "only the webhook"
)

// The CRDs must reject the same resources as the webhook, except where a rule cannot be expressed in a CRD.
var _ = Describe("The CRDs and the webhook", func() {
	DescribeTable("a Pipeline is rejected by", expectRejection("Pipeline"), describeEntry,
		Entry(nil, neither, `{contents: "loki.echo \"a\" { }"}`),
		Entry(nil, neither, `{contents: "logging { }", name: Team/Logs_v2, matchers: ["a=b"], enabled: false, paused: true, source: {type: Git, namespace: infra}}`),
		Entry(nil, neither, `{contents: "logging { }", configType: Alloy, source: {type: Kubernetes, namespace: x}, adoptionPolicy: Never, deletionPolicy: Orphan, driftPolicy: Warn}`),
		Entry(nil, neither, `{contents: "{receivers: {a: }, exporters: {b: }, service: {pipelines: {logs: {receivers: [a], exporters: [b]}}}}", configType: OpenTelemetryCollector}`),
		Entry(nil, neither, `{contents: "logging { }", source: {}}`),
		Entry(nil, neither, `{contents: "logging { }", source: {type: Unspecified, namespace: ""}}`),
		Entry(nil, both, `{contents: ""}`),
		Entry(nil, both, `{contents: " \n\t"}`),
		Entry(nil, both, `{contents: "receivers:\n  otlp: {}\n"}`),
		Entry(nil, both, `{contents: "# logs\n\nservice:\n  pipelines: {}\n", configType: Alloy}`),
		Entry(nil, both, `{contents: "logging { }", configType: Vector}`),
		Entry(nil, both, `{contents: "logging { }", name: `+strings.Repeat("x", 254)+`}`),
		Entry(nil, both, `{contents: "logging { }", matchers: [""]}`),
		Entry(nil, both, `{contents: "logging { }", matchers: [a=`+strings.Repeat("x", 199)+`]}`),
		Entry(nil, both, `{contents: "logging { }", matchers: [`+strings.Repeat("a=b, ", 101)+`]}`),
		Entry(nil, both, `{contents: "logging { }", source: {type: Git}}`),
		Entry(nil, both, `{contents: "logging { }", source: {type: Terraform, namespace: ""}}`),
		Entry(nil, both, `{contents: "logging { }", source: {type: Grafana, namespace: " "}}`),
		Entry(nil, both, `{contents: "logging { }", source: {namespace: infra}}`),
		Entry(nil, both, `{contents: "logging { }", source: {type: Unspecified, namespace: infra}}`),
		Entry(nil, both, `{contents: "logging { }", source: {type: Ansible, namespace: infra}}`),
		Entry(nil, webhookOnly, `{contents: "invalid {{{"}`),
		Entry(nil, neither, `{contents: "logging { }\nlogging { }"}`),
		Entry(nil, webhookOnly, `{contents: "other:\n  key: 1\n"}`),
		Entry(nil, neither, `{contents: "service: {}", configType: OpenTelemetryCollector}`),
		Entry(nil, webhookOnly, `{contents: "logging { }", name: my logs}`),
		Entry(nil, webhookOnly, `{contents: "logging { }", matchers: ["a==b"]}`),
		Entry(nil, webhookOnly, `{contents: "`+strings.Repeat("/", 600_000)+`\nlogging { }"}`),
	)

	DescribeTable("a Collector is rejected by", expectRejection("Collector"), describeEntry,
		Entry(nil, neither, `{id: edge-1}`),
		Entry(nil, neither, `{id: edge-1, name: Edge 1, enabled: false, remoteAttributes: {team: a, empty: "", collector: x, `+strings.Repeat("k", 100)+`: x}}`),
		Entry(nil, both, `{id: ""}`),
		Entry(nil, both, `{id: " "}`),
		Entry(nil, both, `{id: edge-1, remoteAttributes: {"": x}}`),
		Entry(nil, both, `{id: edge-1, remoteAttributes: {collector.os: x}}`),
		Entry(nil, both, `{id: edge-1, remoteAttributes: {`+strings.Repeat("k", 101)+`: x}}`),
		Entry(nil, both, `{id: edge-1, remoteAttributes: {k: `+strings.Repeat("v", 1025)+`}}`),
		Entry(nil, both, `{id: edge-1, remoteAttributes: `+attributesYAML(101)+`}`),
		Entry(nil, webhookOnly, `{id: edge-1, remoteAttributes: {k: `+strings.Repeat("v", 151)+`}}`),
	)

	DescribeTable("a RemoteAttributePolicy is rejected by", expectRejection("RemoteAttributePolicy"), describeEntry,
		Entry(nil, neither, `{selector: {matchers: ['os=~"linux|darwin"'], collectorIDs: [a], includeRemoteAttributes: true}, attributes: {team: a}, priority: -5}`),
		Entry(nil, neither, `{selector: {collectorIDs: [a]}, attributes: `+attributesYAML(100)+`}`),
		Entry(nil, both, `{selector: {}, attributes: {team: a}}`),
		Entry(nil, both, `{selector: {matchers: [], collectorIDs: []}, attributes: {team: a}}`),
		Entry(nil, both, `{selector: {collectorIDs: [a]}, attributes: {}}`),
		Entry(nil, both, `{selector: {collectorIDs: [a, ""]}, attributes: {team: a}}`),
		Entry(nil, both, `{selector: {collectorIDs: [a, " "]}, attributes: {team: a}}`),
		Entry(nil, both, `{selector: {collectorIDs: [`+strings.Repeat("a, ", 1001)+`]}, attributes: {team: a}}`),
		Entry(nil, both, `{selector: {matchers: [""]}, attributes: {team: a}}`),
		Entry(nil, both, `{selector: {matchers: [`+strings.Repeat("a=b, ", 101)+`]}, attributes: {team: a}}`),
		Entry(nil, both, `{selector: {collectorIDs: [a]}, attributes: {collector.os: x}}`),
		Entry(nil, both, `{selector: {collectorIDs: [a]}, attributes: {`+strings.Repeat("k", 101)+`: x}}`),
		Entry(nil, both, `{selector: {collectorIDs: [a]}, attributes: `+attributesYAML(101)+`}`),
		Entry(nil, webhookOnly, `{selector: {matchers: [a]}, attributes: {team: a}}`),
		Entry(nil, webhookOnly, `{selector: {matchers: ['a=~"("']}, attributes: {team: a}}`),
		Entry(nil, webhookOnly, `{selector: {collectorIDs: [a]}, attributes: {k: `+strings.Repeat("v", 151)+`}}`),
	)

	It("do not allow changes to spec.id", func(ctx SpecContext) {
		c := &fleetmanagementv1alpha1.Collector{Spec: fleetmanagementv1alpha1.CollectorSpec{ID: "edge-1"}}
		c.Namespace, c.Name = "default", "example"
		Expect(cluster.Client.Create(ctx, c)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { Expect(cluster.Client.Delete(ctx, c)).To(Succeed()) })
		changed := c.DeepCopy()
		changed.Spec.ID = "edge-2"
		Expect(cluster.Client.Update(ctx, changed)).To(MatchError(ContainSubstring("spec.id: Invalid value")))
		_, errs := validation.Collector(c, changed, validation.Options{})
		Expect(errs).To(ConsistOf(HaveField("Field", "spec.id")))
	})

	It("accept the samples without dropping fields", func(ctx SpecContext) {
		files, err := filepath.Glob("../../../config/samples/fleetmanagement_*.yaml")
		Expect(err).NotTo(HaveOccurred())
		Expect(files).To(HaveLen(7))
		for _, file := range files {
			text, err := os.ReadFile(file) //nolint:gosec // a file in the repository
			Expect(err).NotTo(HaveOccurred())
			var object unstructured.Unstructured
			Expect(yaml.Unmarshal(text, &object.Object)).To(Succeed())
			if object.GetKind() != "TenantPolicy" {
				object.SetNamespace("default")
			}
			Expect(cluster.Client.Create(ctx, &object, client.DryRunAll, client.FieldValidation("Strict"))).To(Succeed(), file)
		}
	})
})

func describeEntry(want rejectedBy, spec string) string { return fmt.Sprintf("%s: %.120s", want, spec) }

// expectRejection returns the test function for a DescribeTable. The function builds a resource from a YAML spec and checks that the CRD
// and the webhook each accept or reject the resource as expected.
func expectRejection(kind string) func(SpecContext, rejectedBy, string) {
	return func(ctx SpecContext, want rejectedBy, spec string) {
		var object unstructured.Unstructured
		Expect(yaml.Unmarshal([]byte("spec: "+spec), &object.Object)).To(Succeed())
		object.SetGroupVersionKind(fleetmanagementv1alpha1.GroupVersion.WithKind(kind))
		object.SetName("example")
		if kind != "TenantPolicy" {
			object.SetNamespace("default")
		}
		webhook := validate(kind, object.Object)
		crd := cluster.Client.Create(ctx, &object, client.DryRunAll, client.FieldValidation("Strict"))
		switch want {
		case neither:
			Expect(crd).NotTo(HaveOccurred())
			Expect(webhook).To(BeEmpty())
		case both:
			Expect(crd).To(HaveOccurred())
			Expect(webhook).NotTo(BeEmpty())
		case webhookOnly:
			Expect(crd).NotTo(HaveOccurred())
			Expect(webhook).NotTo(BeEmpty())
		}
	}
}

// validate runs the webhook's validation on the given object, using the default options.
func validate(kind string, object map[string]any) field.ErrorList {
	GinkgoHelper()
	o := validation.Options{MaxPipelineBytes: 512 << 10, AttributeValueMax: 150}
	var errs field.ErrorList
	switch kind {
	case "Pipeline":
		_, errs = validation.Pipeline(nil, convert[fleetmanagementv1alpha1.Pipeline](object), o)
	case "Collector":
		_, errs = validation.Collector(nil, convert[fleetmanagementv1alpha1.Collector](object), o)
	case "RemoteAttributePolicy":
		_, errs = validation.RemoteAttributePolicy(nil, convert[fleetmanagementv1alpha1.RemoteAttributePolicy](object), o)
	case "PipelineDiscovery":
		_, errs = validation.PipelineDiscovery(nil, convert[fleetmanagementv1alpha1.PipelineDiscovery](object))
	case "CollectorDiscovery":
		_, errs = validation.CollectorDiscovery(nil, convert[fleetmanagementv1alpha1.CollectorDiscovery](object))
	case "ExternalAttributeSync":
		_, errs = validation.ExternalAttributeSync(nil, convert[fleetmanagementv1alpha1.ExternalAttributeSync](object), o)
	case "TenantPolicy":
		_, errs = validation.TenantPolicy(nil, convert[fleetmanagementv1alpha1.TenantPolicy](object), o)
	default:
		Fail("no such kind: " + kind)
	}
	return errs
}

func convert[T any](object map[string]any) *T {
	GinkgoHelper()
	into := new(T)
	Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(object, into)).To(Succeed())
	return into
}

func attributesYAML(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "k%d: v, ", i)
	}
	return "{" + b.String() + "}"
}

var _ = Describe("The CRDs and webhooks for discoveries, ExternalAttributeSyncs and TenantPolicies", func() {
	DescribeTable("a PipelineDiscovery is rejected by", expectRejection("PipelineDiscovery"), describeEntry,
		Entry(nil, neither, `{}`),
		Entry(nil, neither, `{pollInterval: 1m, selector: {configType: Alloy, enabled: false}, targetNamespace: team-b, importMode: Adopt, policy: {onPipelineRemoved: Delete}}`),
		Entry(nil, neither, `{pollInterval: "", targetNamespace: ""}`),
		Entry(nil, neither, `{pollInterval: "+.5h30.5m"}`),
		Entry(nil, both, `{pollInterval: 59s}`),
		Entry(nil, both, `{pollInterval: -5m}`),
		Entry(nil, both, `{pollInterval: "300"}`),
		Entry(nil, both, `{pollInterval: soon}`),
		Entry(nil, both, `{pollInterval: "5m "}`),
		Entry(nil, both, `{pollInterval: 99999999999999h}`),
		Entry(nil, both, `{targetNamespace: Team-B}`),
		Entry(nil, both, `{targetNamespace: team.b}`),
		Entry(nil, both, `{targetNamespace: -b}`),
		Entry(nil, both, `{targetNamespace: `+strings.Repeat("x", 64)+`}`),
		Entry(nil, both, `{selector: {configType: Vector}}`),
		Entry(nil, both, `{importMode: Take}`),
		Entry(nil, both, `{policy: {onPipelineRemoved: Forget}}`),
	)

	DescribeTable("a CollectorDiscovery is rejected by", expectRejection("CollectorDiscovery"), describeEntry,
		Entry(nil, neither, `{}`),
		Entry(nil, neither, `{pollInterval: 1h, selector: {matchers: ['os=~"a|b"'], collectorIDs: [a]}, targetNamespace: b, includeInactive: true, policy: {onCollectorRemoved: Delete, onConflict: Skip}}`),
		Entry(nil, both, `{pollInterval: 1s}`),
		Entry(nil, both, `{targetNamespace: "b "}`),
		Entry(nil, both, `{selector: {matchers: [""]}}`),
		Entry(nil, both, `{selector: {matchers: [`+strings.Repeat("a=b, ", 101)+`]}}`),
		Entry(nil, both, `{selector: {matchers: [a=`+strings.Repeat("x", 199)+`]}}`),
		Entry(nil, both, `{selector: {collectorIDs: [a, " "]}}`),
		Entry(nil, both, `{selector: {collectorIDs: [`+strings.Repeat("a, ", 1001)+`]}}`),
		Entry(nil, both, `{selector: {collectorIDs: [`+strings.Repeat("x", 513)+`]}}`),
		Entry(nil, both, `{policy: {onCollectorRemoved: Forget}}`),
		Entry(nil, both, `{policy: {onConflict: Overwrite}}`),
		Entry(nil, webhookOnly, `{selector: {matchers: ["a==b"]}}`),
	)

	const (
		server = `kind: HTTP, http: {url: "https://a.example.com"}`
		rest   = `selector: {matchers: [a=b]}, mapping: {collectorIDField: id, attributeFields: {a: b}}`
	)
	specWithSource := func(source string) string { return `{source: {` + source + `}, schedule: 1h, ` + rest + `}` }
	specWithSchedule := func(schedule string) string {
		return `{source: {` + server + `}, schedule: ` + schedule + `, ` + rest + `}`
	}
	specWithMapping := func(mapping string) string {
		return `{source: {` + server + `}, schedule: 1h, selector: {matchers: [a=b]}, mapping: {` + mapping + `}}`
	}
	DescribeTable("an ExternalAttributeSync is rejected by", expectRejection("ExternalAttributeSync"), describeEntry,
		Entry(nil, neither, specWithSource(server)),
		Entry(nil, neither, specWithSource(`kind: HTTP, http: {url: "HTTPS://a.example.com/?q=1", method: POST, recordsPath: data.items}, secretRef: {name: cm.db}`)),
		Entry(nil, neither, specWithSource(`kind: HTTP, http: {url: "http://a.example.com"}`)),
		Entry(nil, neither, specWithSource(`kind: SQL, sql: {driver: mysql, query: "SELECT 1"}, secretRef: {name: db, namespace: default}`)),
		Entry(nil, both, specWithSource(`kind: LDAP, http: {url: "https://a.example.com"}`)),
		Entry(nil, both, specWithSource(`kind: HTTP`)),
		Entry(nil, both, specWithSource(`kind: HTTP, sql: {driver: mysql, query: "SELECT 1"}, secretRef: {name: db}`)),
		Entry(nil, both, specWithSource(`kind: SQL, sql: {driver: mysql, query: "SELECT 1"}`)),
		Entry(nil, both, specWithSource(`kind: SQL, sql: {query: "SELECT 1"}, secretRef: {name: db}`)),
		Entry(nil, both, specWithSource(`kind: SQL, sql: {driver: oracle, query: "SELECT 1"}, secretRef: {name: db}`)),
		Entry(nil, both, specWithSource(`kind: SQL, sql: {driver: mysql}, secretRef: {name: db}`)),
		Entry(nil, both, specWithSource(`kind: SQL, sql: {driver: mysql, query: " "}, secretRef: {name: db}`)),
		Entry(nil, both, specWithSource(server+`, secretRef: {}`)),
		Entry(nil, both, specWithSource(server+`, secretRef: {name: CMDB}`)),
		Entry(nil, both, specWithSource(server+`, secretRef: {name: a..b}`)),
		Entry(nil, both, specWithSource(`kind: HTTP, http: {url: ""}`)),
		Entry(nil, both, specWithSource(`kind: HTTP, http: {url: "ftp://a.example.com"}`)),
		Entry(nil, both, specWithSource(`kind: HTTP, http: {url: "https:///hosts"}`)),
		Entry(nil, both, specWithSource(`kind: HTTP, http: {url: "http://a.example.com"}, secretRef: {name: cmdb}`)),
		Entry(nil, both, specWithSource(`kind: HTTP, http: {url: "https://a.example.com", method: PUT}`)),
		Entry(nil, both, specWithSource(`kind: HTTP, http: {url: "https://a.example.com", recordsPath: a..b}`)),
		Entry(nil, both, specWithSource(`kind: HTTP, http: {url: "https://a.example.com", recordsPath: .}`)),
		Entry(nil, neither, specWithSource(`kind: HTTP, http: {url: "https://a.example.com", pagination: None}`)),
		Entry(nil, neither, specWithSource(`kind: HTTP, http: {url: "https://a.example.com", pagination: Auto, nextPagePath: next}`)),
		Entry(nil, both, specWithSource(`kind: HTTP, http: {url: "https://a.example.com", pagination: None, nextPagePath: next}`)),
		Entry(nil, webhookOnly, specWithSource(`kind: HTTP, http: {url: "https://me@a.example.com"}`)),
		Entry(nil, webhookOnly, specWithSource(`kind: HTTP, http: {url: "https://a.example.com", caCertificates: none}`)),
		Entry(nil, webhookOnly, specWithSource(server+`, secretRef: {name: cmdb, namespace: other}`)),
		Entry(nil, neither, specWithSchedule(`"*/5 * * * *"`)),
		Entry(nil, neither, specWithSchedule(`30s, timeZone: ""`)),
		Entry(nil, both, specWithSchedule(`""`)),
		Entry(nil, both, specWithSchedule(`" "`)),
		Entry(nil, neither, specWithSchedule(`10s`)),
		Entry(nil, both, specWithSchedule(`0s`)),
		Entry(nil, webhookOnly, specWithSchedule(`-10m`)),
		Entry(nil, webhookOnly, specWithSchedule(`hourly`)),
		Entry(nil, webhookOnly, specWithSchedule(`"@every 1h"`)),
		Entry(nil, webhookOnly, specWithSchedule(`"0 * * * *", timeZone: Mars/Olympus`)),
		Entry(nil, both, specWithMapping(`collectorIDField: " ", attributeFields: {a: b}`)),
		Entry(nil, both, specWithMapping(`collectorIDField: id, attributeFields: {}`)),
		Entry(nil, both, specWithMapping(`collectorIDField: id, attributeFields: {collector.os: b}`)),
		Entry(nil, both, specWithMapping(`collectorIDField: id, attributeFields: {`+strings.Repeat("k", 101)+`: b}`)),
		Entry(nil, both, specWithMapping(`collectorIDField: id, attributeFields: {a: ""}`)),
		Entry(nil, both, specWithMapping(`collectorIDField: id, attributeFields: {a: `+strings.Repeat("x", 1025)+`}`)),
		Entry(nil, both, specWithMapping(`collectorIDField: id, attributeFields: `+attributesYAML(101))),
		Entry(nil, both, specWithMapping(`collectorIDField: id, attributeFields: {a: b}, requiredKeys: [" "]`)),
		Entry(nil, both, specWithMapping(`collectorIDField: id, attributeFields: {a: b}, requiredKeys: [`+strings.Repeat("a, ", 101)+`]`)),
		Entry(nil, both, specWithSchedule(`1h, onDuplicate: Merge`)),
		Entry(nil, both, specWithSchedule(`1h, maxShrinkPercent: 101`)),
		Entry(nil, both, `{source: {`+server+`}, schedule: 1h, selector: {}, mapping: {collectorIDField: id, attributeFields: {a: b}}}`),
	)

	DescribeTable("a TenantPolicy is rejected by", expectRejection("TenantPolicy"), describeEntry,
		Entry(nil, neither, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b]}`),
		Entry(nil, neither, `{subjects: [{kind: ServiceAccount, name: a, namespace: b}, {kind: Group, name: c, apiGroup: rbac.authorization.k8s.io}], requiredMatchers: ['a="b"'],
			namespaceSelector: {matchLabels: {a: b}}, allowedAttributes: [{key: a, valuePattern: 'b|c'}, {key: d}], collectorMatchers: ['os!=windows']}`),
		Entry(nil, both, `{subjects: [], requiredMatchers: [a=b]}`),
		Entry(nil, both, `{subjects: [{kind: Team, name: ann}], requiredMatchers: [a=b]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ""}], requiredMatchers: [a=b]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann, namespace: b}], requiredMatchers: [a=b]}`),
		Entry(nil, both, `{subjects: [{kind: ServiceAccount, name: a}], requiredMatchers: [a=b]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann}], requiredMatchers: []}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann}], requiredMatchers: [""]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann}], requiredMatchers: [`+strings.Repeat("a=b, ", 101)+`]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b], allowedAttributes: [{key: ""}]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b], allowedAttributes: [{key: collector.os}]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b], allowedAttributes: [{key: `+strings.Repeat("k", 101)+`}]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b], allowedAttributes: [{key: a, valuePattern: `+strings.Repeat("x", 1025)+`}]}`),
		Entry(nil, both, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b], collectorMatchers: [""]}`),
		Entry(nil, webhookOnly, `{subjects: [{kind: User, name: " "}], requiredMatchers: [a=b]}`),
		Entry(nil, webhookOnly, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a==b]}`),
		Entry(nil, webhookOnly, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b], allowedAttributes: [{key: a, valuePattern: "("}]}`),
		Entry(nil, webhookOnly, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b], collectorMatchers: [a]}`),
		Entry(nil, webhookOnly, `{subjects: [{kind: User, name: ann}], requiredMatchers: [a=b], namespaceSelector: {matchExpressions: [{key: a, operator: Is}]}}`),
	)

	It("accept 100 conflicts in the status of a CollectorDiscovery", func(ctx SpecContext) {
		d := exampleCollectorDiscovery(newEnvironment(ctx).namespace, "", nil, nil)
		cluster.Create(ctx, d)
		for _, id := range collectorNames(100) {
			conflict := fleetmanagementv1alpha1.CollectorConflict{CollectorID: id, CRName: id, Reason: fleetmanagementv1alpha1.ConflictNotOwned}
			d.Status.Conflicts = append(d.Status.Conflicts, conflict)
		}
		Expect(cluster.Client.Status().Update(ctx, d)).To(Succeed())
	})

	It("do not allow changes to targetNamespace", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		collectors, pipelines := exampleCollectorDiscovery(env.namespace, "", nil, nil), examplePipelineDiscovery(env.namespace, "team-b")
		cluster.Create(ctx, collectors, pipelines)
		Expect(cluster.Client.Patch(ctx, collectors, mergePatch(`{"spec": {"targetNamespace": "team-b"}}`))).To(MatchError(match.Substrings("spec: Invalid value", "targetNamespace")))
		Expect(cluster.Client.Patch(ctx, pipelines, mergePatch(`{"spec": {"targetNamespace": null}}`))).To(MatchError(match.Substrings("spec: Invalid value", "targetNamespace")))
		Expect(cluster.Client.Patch(ctx, pipelines, mergePatch(`{"spec": {"pollInterval": "1h"}}`))).To(Succeed())
	})
})
