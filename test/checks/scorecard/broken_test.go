// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
)

const digest = "ghcr.io/candor-dev/candor@sha256:0f8712a36f0a800ea929f7ee8289889c6ea14c378fad17c6782121cdb44bb8fb"

// Each case starts with a valid bundle and modifies it.
func TestBrokenBundlesFail(t *testing.T) {
	cases := []struct {
		name, check, want string
		change            func(*Bundle)
	}{
		{
			"Trivy Operator as a dependency", "optional-dependency", "olm.package",
			func(b *Bundle) { b.Dependencies = []property{{Type: "olm.package"}} },
		},
		{
			"a Trivy Operator kind as a requirement", "optional-dependency", "olm.gvk.required",
			func(b *Bundle) { b.Properties = append(b.Properties, property{Type: "olm.gvk.required"}) },
		},
		{
			"a constraint, which OLM v1 rejects", "optional-dependency", "olm.constraint",
			func(b *Bundle) { b.Properties = append(b.Properties, property{Type: "olm.constraint"}) },
		},
		{
			"a required CRD", "optional-dependency", "vulnerabilityreports",
			func(b *Bundle) {
				b.CSV.Spec.CustomResourceDefinitions.Required = []operatorsv1alpha1.CRDDescription{{Name: "vulnerabilityreports.aquasecurity.github.io"}}
			},
		},
		{
			"Trivy Operator not listed", "optional-dependency", "not listed",
			func(b *Bundle) { b.Properties = nil; b.CSV.Annotations[optionalAnnotation] = "[]" },
		},
		{
			"different lists", "optional-dependency", "properties of type",
			func(b *Bundle) { b.Properties[0].Value = json.RawMessage(`{"packageName":"trivy-operator"}`) },
		},
		{
			"a ServiceMonitor", "optional-dependency", "ServiceMonitor",
			func(b *Bundle) { b.add("monitoring.coreos.com/v1", "ServiceMonitor", "metrics") },
		},
		{
			"an additional permission", "rbac", `allows "delete nodes"`,
			func(b *Bundle) { b.grant("", "nodes", "delete") },
		},
		{
			"a missing permission", "rbac", `lacks "watch namespaces"`,
			func(b *Bundle) {
				permissions := &b.strategy().ClusterPermissions[0]
				permissions.Rules = slices.DeleteFunc(permissions.Rules, func(rule rbacv1.PolicyRule) bool { return slices.Contains(rule.Resources, "namespaces") })
			},
		},
		{
			"a missing permission for the lease", "rbac", `lacks "create leases.coordination.k8s.io"`,
			func(b *Bundle) { b.strategy().Permissions = nil },
		},
		{
			"permissions for another ServiceAccount", "rbac", "ServiceAccount default",
			func(b *Bundle) { b.strategy().ClusterPermissions[0].ServiceAccountName = "default" },
		},
		{
			"a missing role for reading Findings", "rbac", "lacks ClusterRole candor-finding-viewer-role",
			func(b *Bundle) { b.drop("candor-finding-viewer-role") },
		},
		{
			"a role that is not aggregated", "rbac", "aggregate-to-view=true",
			func(b *Bundle) { b.find("candor-finding-viewer-role").SetLabels(nil) },
		},
		{
			"an additional role", "rbac", "ClusterRole candor-more",
			func(b *Bundle) { b.add("rbac.authorization.k8s.io/v1", "ClusterRole", "candor-more") },
		},
		{
			"an additional binding", "rbac", "ClusterRoleBinding more",
			func(b *Bundle) { b.add("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "more") },
		},
		{"no Role for Secrets", "rbac", "must allow exactly", func(b *Bundle) { b.drop(secretsRole) }},
		{
			"a Role for all Secrets", "least-privilege", `but allows ["get secrets"]`,
			func(b *Bundle) {
				delete(b.find(secretsRole).Object["rules"].([]any)[0].(map[string]any), "resourceNames")
			},
		},
		{
			"a RoleBinding that works in only one namespace", "rbac", "without naming a namespace",
			func(b *Bundle) {
				b.find(secretsRole + "binding").Object["subjects"].([]any)[0].(map[string]any)["namespace"] = "candor-system"
			},
		},
		{
			"a first resource that belongs in a team's namespace", "console", "must contain a ClusterSignalPolicy",
			func(b *Bundle) {
				b.CSV.Annotations[initializationAnnotation] = strings.Replace(b.CSV.Annotations[initializationAnnotation], "Cluster", "", 1)
			},
		},
		{"any verb", "least-privilege", "wildcard", func(b *Bundle) { b.grant("apps", "deployments", "*") }},
		{"any resource", "least-privilege", "wildcard", func(b *Bundle) { b.grant("apps", "*", "get") }},
		{"any group", "least-privilege", "wildcard", func(b *Bundle) { b.grant("*", "deployments", "get") }},
		{"Secrets", "least-privilege", `Secrets: "get secrets"`, func(b *Bundle) { b.grant("", "secrets", "get") }},
		{"privilege escalation", "least-privilege", "escalation", func(b *Bundle) { b.grant("rbac.authorization.k8s.io", "clusterroles", "bind") }},
		{
			"pipelines for all users with the edit role", "least-privilege", "candor-pipeline-editor-role aggregates",
			func(b *Bundle) {
				b.find("candor-pipeline-editor-role").SetLabels(map[string]string{"rbac.authorization.k8s.io/aggregate-to-edit": "true"})
			},
		},
		{
			"TenantPolicies for tenants", "least-privilege", "combines tenantpolicies",
			func(b *Bundle) {
				role := b.find("candor-tenantpolicy-viewer-role")
				rule := map[string]any{
					"apiGroups": []any{"fleetmanagement.grafana.com"}, "resources": []any{"pipelines", "tenantpolicies"}, "verbs": []any{"get"},
				}
				role.Object["rules"] = []any{rule}
			},
		},
		{
			"ConfigMaps in all namespaces", "least-privilege", `"update configmaps"`,
			func(b *Bundle) {
				b.strategy().Permissions[0].Rules = []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"configmaps"}, Verbs: []string{"update"}}}
			},
		},
		{
			"an unknown severity", "examples", "spec.minSeverity: Unsupported",
			func(b *Bundle) { b.editExample("SignalPolicy", "HUGE", "spec", "minSeverity") },
		},
		{
			"an unknown field", "examples", "spec.colour",
			func(b *Bundle) { b.editExample("SignalPolicy", "red", "spec", "colour") },
		},
		{
			"a violation of a CRD validation rule", "examples", "blank",
			func(b *Bundle) { b.editExample("Suppression", " ", "spec", "reason") },
		},
		{
			"an example without a spec", "examples", "for Finding",
			func(b *Bundle) { b.editExample("Finding", nil, "spec") },
		},
		{
			"an invented status", "examples", "has a status",
			func(b *Bundle) { b.editExample("Finding", "Open", "status", "state") },
		},
		{
			"a form that the API server rejects", "console", "spec.model.name: Required",
			func(b *Bundle) { b.editExample("OperatingPolicy", nil, "spec", "model") },
		},
		{
			"a form that enables explanations", "console", "adds spec.explanations",
			func(b *Bundle) { b.editExample("ClusterSignalPolicy", nil, "spec", "explanations") },
		},
		{
			"a first form that adds a field", "console", "adds spec.fixes.pullRequestBudget",
			func(b *Bundle) {
				const budget = `,"pullRequestBudget":{"windowSeconds":86400}`
				b.CSV.Annotations[initializationAnnotation] = strings.Replace(b.CSV.Annotations[initializationAnnotation], budget, "", 1)
			},
		},
		{
			"an example with another project's kind", "examples", "not own",
			func(b *Bundle) { b.editExample("Finding", "Pod", "kind") },
		},
		{
			"a missing webhook", "webhooks", "lacks webhook",
			func(b *Bundle) { b.CSV.Spec.WebhookDefinitions = b.CSV.Spec.WebhookDefinitions[1:] },
		},
		{
			"a different failure policy", "webhooks", "differs",
			func(b *Bundle) {
				for _, webhook := range b.CSV.Spec.WebhookDefinitions {
					*webhook.FailurePolicy = "Ignore"
				}
			},
		},
		{
			"a webhook whose name is too long for a label", "webhooks", "63 characters",
			func(b *Bundle) { b.CSV.Spec.WebhookDefinitions[0].GenerateName = strings.Repeat("w", 64) },
		},
		{
			"a webhook for all API groups", "webhooks", "OLM rejects",
			func(b *Bundle) { b.CSV.Spec.WebhookDefinitions[0].Rules[0].APIGroups = []string{"*"} },
		},
		{
			"a closed port", "webhooks", "port 9999",
			func(b *Bundle) { *b.CSV.Spec.WebhookDefinitions[0].TargetPort = intstr.FromInt32(9999) },
		},
		{
			"a disabled controller", "webhooks", "CANDOR_ENABLE_REPORT_CONTROLLER=false",
			func(b *Bundle) {
				b.container().Env = append(b.container().Env, corev1.EnvVar{Name: "CANDOR_ENABLE_REPORT_CONTROLLER", Value: "false"})
			},
		},
		{
			"an enabled Fleet Management controller", "webhooks", "CANDOR_FLEET_OPT_IN=true",
			func(b *Bundle) {
				b.container().Env = slices.DeleteFunc(b.container().Env, func(v corev1.EnvVar) bool { return v.Name == optIn })
			},
		},
		{"an image that is not in relatedImages", "images", "lacks another:1", func(b *Bundle) { b.container().Image = "another:1" }},
		{
			"an image in a variable that is not in relatedImages", "images", "lacks operand:1",
			func(b *Bundle) {
				b.container().Env = append(b.container().Env, corev1.EnvVar{Name: "RELATED_IMAGE_OPERAND", Value: "operand:1"})
			},
		},
		{
			"an unused image", "images", "contains trivy:1",
			func(b *Bundle) {
				b.CSV.Spec.RelatedImages = append(b.CSV.Spec.RelatedImages, operatorsv1alpha1.RelatedImage{Image: "trivy:1"})
			},
		},
		{
			"support for disconnected clusters with a tag", "images", "has a tag",
			func(b *Bundle) { b.pin("ghcr.io/candor-dev/candor:v0.1.0", "true") },
		},
		{"a digest without support for disconnected clusters", "images", "have a digest", func(b *Bundle) { b.pin(digest, "false") }},
		{"root", "restricted", "runAsNonRoot", func(b *Bundle) { b.pod().SecurityContext.RunAsNonRoot = nil }},
		{"a fixed user", "restricted", "OpenShift assigns", func(b *Bundle) { b.pod().SecurityContext.RunAsUser = new(int64(65532)) }},
		{"any SCC", "restricted", sccAnnotation, func(b *Bundle) { b.strategy().DeploymentSpecs[0].Spec.Template.Annotations = nil }},
		{"a hostPath volume", "restricted", "hostPath", func(b *Bundle) {
			b.pod().Volumes = []corev1.Volume{{Name: "node", VolumeSource: corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/"}}}}
		}},
		{"a writable root file system", "restricted", "readOnlyRootFilesystem", func(b *Bundle) { b.container().SecurityContext.ReadOnlyRootFilesystem = nil }},
		{"no limit", "restricted", "limit for memory", func(b *Bundle) { delete(b.container().Resources.Limits, "memory") }},
		{"a skip range that includes the version itself", "upgrade", "itself", func(b *Bundle) { b.CSV.Annotations[skipRangeAnnotation] = "<=" + b.CSV.Spec.Version.String() }},
		{"a skip range without the earliest versions", "upgrade", "earliest", func(b *Bundle) { b.CSV.Annotations[skipRangeAnnotation] = ">=0.0.5 <" + b.CSV.Spec.Version.String() }},
		{"no skip range", "upgrade", skipRangeAnnotation, func(b *Bundle) { b.CSV.Annotations[skipRangeAnnotation] = "" }},
		{"a name that does not match the version", "upgrade", "named candor.v0.0.9", func(b *Bundle) { b.CSV.Name = "candor.v0.0.9" }},
		{"a replaced version that is newer", "upgrade", "not older", func(b *Bundle) { b.CSV.Spec.Replaces = "candor.v99.0.0" }},
		{"an invalid replaced version", "upgrade", `spec.replaces "candor.vv0.0.9"`, func(b *Bundle) { b.CSV.Spec.Replaces = "candor.vv0.0.9" }},
		{"OpenShift versions that are too old", "metadata", "requires v4.17", func(b *Bundle) { b.Annotations[openshiftAnnotation] = "v4.12" }},
		{"no OpenShift versions", "metadata", openshiftAnnotation, func(b *Bundle) { delete(b.Annotations, openshiftAnnotation) }},
		{"the install mode OwnNamespace", "metadata", "OwnNamespace", func(b *Bundle) { b.CSV.Spec.InstallModes[0].Supported = true }},
		{"a missing architecture", "metadata", "arch.arm64", func(b *Bundle) { delete(b.CSV.Labels, "operatorframework.io/arch.arm64") }},
		{"no FIPS annotation", "metadata", "fips-compliant", func(b *Bundle) { delete(b.CSV.Annotations, featurePrefix+"fips-compliant") }},
		{"another channel", "metadata", "default channel", func(b *Bundle) { b.DefaultChannel = "alpha" }},
		{
			"hidden Findings", "console", "internal-objects",
			func(b *Bundle) {
				b.CSV.Annotations[internalAnnotation] = `["findings.candor.dev","explanations.candor.dev"]`
			},
		},
		{"a form for Explanations", "console", "internal-objects", func(b *Bundle) { b.CSV.Annotations[internalAnnotation] = `[]` }},
		{"another kind first", "console", "first owned", func(b *Bundle) { slices.Reverse(b.CSV.Spec.CustomResourceDefinitions.Owned) }},
		{"Fleet Management in between", "console", "comes after", func(b *Bundle) { slices.Reverse(b.CSV.Spec.CustomResourceDefinitions.Owned[1:]) }},
		{"no state", "console", "status.state", func(b *Bundle) { b.CSV.Spec.CustomResourceDefinitions.Owned[0].StatusDescriptors = nil }},
		{"no status", "console", "status descriptors", func(b *Bundle) { b.CSV.Spec.CustomResourceDefinitions.Owned[1].StatusDescriptors = nil }},
		{"an invalid sample", "console", "spec.colour", func(b *Bundle) { b.addSample("SignalPolicy", "{colour: red}") }},
		{"a sample for another kind", "console", "targetResource", func(b *Bundle) { b.addSample("Suppression", "{providers: [trivy]}") }},
		{"no package", "olm-v1", "package name", func(b *Bundle) { b.Package = "" }},
		{"no install mode", "olm-v1", "AllNamespaces", func(b *Bundle) { b.CSV.Spec.InstallModes = nil }},
		{
			"an API service", "olm-v1", "apiservicedefinitions",
			func(b *Bundle) {
				b.CSV.Spec.APIServiceDefinitions.Owned = make([]operatorsv1alpha1.APIServiceDescription, 1)
			},
		},
		{"a dependency", "olm-v1", "dependencies", func(b *Bundle) { b.Dependencies = []property{{Type: "olm.package"}} }},
		{"a constraint", "olm-v1", "dependencies", func(b *Bundle) { b.Properties = []property{{Type: "olm.constraint"}} }},
		{"an unsupported kind", "olm-v1", "Job migrate", func(b *Bundle) { b.add("batch/v1", "Job", "migrate") }},
		{"a missing CRD", "olm-v1", "lacks the owned CRD", func(b *Bundle) { b.V1CRDs = b.V1CRDs[1:] }},
		{"a duplicate CRD", "olm-v1", "not unique", func(b *Bundle) { b.V1CRDs = append(b.V1CRDs, b.V1CRDs[0]) }},
		{"an invalid name", "olm-v1", "DNS subdomain", func(b *Bundle) { b.CSV.Spec.WebhookDefinitions[0].GenerateName = "Not_Valid" }},
		{"an unknown Deployment", "olm-v1", "Deployment other", func(b *Bundle) { b.CSV.Spec.WebhookDefinitions[0].DeploymentName = "other" }},
		{
			"a webhook for OLM's resources", "olm-v1", "forbids",
			func(b *Bundle) {
				b.CSV.Spec.WebhookDefinitions[0].Rules[0].APIGroups = []string{"olm.operatorframework.io"}
			},
		},
		{
			"a webhook for webhooks", "olm-v1", "forbids",
			func(b *Bundle) {
				rule := &b.CSV.Spec.WebhookDefinitions[0].Rules[0]
				rule.APIGroups, rule.Resources = []string{"admissionregistration.k8s.io"}, []string{"validatingwebhookconfigurations"}
			},
		},
		{"no settings", "olm-v1", "candor-settings", func(b *Bundle) { b.container().VolumeMounts = nil }},
	}
	for _, c := range cases {
		t.Run(c.check+": "+c.name, func(t *testing.T) {
			g, b := NewWithT(t), readBundle(t)
			c.change(b)
			g.Expect(runCheck(b, c.check).errors).To(ContainElement(ContainSubstring(c.want)))
		})
	}
}

func TestReleaseBundlesPassWithoutRemarks(t *testing.T) {
	g, b := NewWithT(t), readBundle(t)
	b.pin(digest, "true")
	b.CSV.Spec.Replaces = "candor.v0.0.9"
	for _, name := range Names() {
		g.Expect(runCheck(b, name)).To(Equal(notes{}), name) // there are no remarks either
	}
}

func runCheck(b *Bundle, name string) notes {
	var n notes
	for _, c := range all {
		if c.name == name {
			c.run(b, &n)
		}
	}
	return n
}

func (b *Bundle) pod() *corev1.PodSpec { return &b.strategy().DeploymentSpecs[0].Spec.Template.Spec }

func (b *Bundle) container() *corev1.Container { return &b.pod().Containers[0] }

func (b *Bundle) pin(image, disconnected string) {
	b.container().Image, b.CSV.Annotations[imageAnnotation] = image, image
	b.CSV.Spec.RelatedImages = []operatorsv1alpha1.RelatedImage{{Name: "manager", Image: image}}
	b.CSV.Annotations[disconnectedAnnotation] = disconnected
}

func (b *Bundle) grant(group, resource, verb string) {
	rules := &b.strategy().ClusterPermissions[0].Rules
	*rules = append(*rules, rbacv1.PolicyRule{APIGroups: []string{group}, Resources: []string{resource}, Verbs: []string{verb}})
}

func (b *Bundle) add(version, kind, name string) {
	object := &unstructured.Unstructured{}
	object.SetAPIVersion(version)
	object.SetKind(kind)
	object.SetName(name)
	b.Objects = append(b.Objects, object)
}

// addSample adds a ConsoleYAMLSample that contains a SignalPolicy with the given spec.
func (b *Bundle) addSample(targetKind, spec string) {
	b.add("console.openshift.io/v1", "ConsoleYAMLSample", "sample")
	b.find("sample").Object["spec"] = map[string]any{
		"targetResource": map[string]any{"apiVersion": "candor.dev/v1alpha1", "kind": targetKind},
		"yaml":           "{apiVersion: candor.dev/v1alpha1, kind: SignalPolicy, metadata: {name: default}, spec: " + spec + "}",
	}
}

func (b *Bundle) find(name string) *unstructured.Unstructured {
	for _, o := range b.Objects {
		if o.GetName() == name {
			return o
		}
	}
	return nil
}

func (b *Bundle) drop(name string) { b.find(name).SetKind("Nothing") }

// editExample sets the field at path in every example of the given kind. If value is nil, the field is removed instead.
func (b *Bundle) editExample(kind string, value any, path ...string) {
	examples, _ := b.Examples()
	for _, object := range examples {
		if object.GetKind() != kind {
			continue
		}
		if value == nil {
			unstructured.RemoveNestedField(object.Object, path...)
		} else if err := unstructured.SetNestedField(object.Object, value, path...); err != nil {
			panic(err)
		}
	}
	raw := make([]map[string]any, 0, len(examples))
	for _, object := range examples {
		raw = append(raw, object.Object)
	}
	text, _ := json.Marshal(raw)
	b.CSV.Annotations[examplesAnnotation] = string(text)
}
