// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// fieldChange replaces a text in a manifest. refused is the field that the API server refuses to change. It is empty for an accepted change.
type fieldChange struct{ refused, from, to string }

type immutableSample struct {
	apiVersion, kind, name, fields string
	changes                        []fieldChange
}

const (
	samplePod      = "template: {metadata: {labels: {a: b, c: d}}, spec: {containers: [{name: app, image: 'web:1'}]}}"
	sampleWorkload = "selector: {matchLabels: {a: b}}, " + samplePod
	sampleVolume   = "accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, "
	sampleBinding  = "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: first}, subjects: []"
	sampleSchema   = "schema: {openAPIV3Schema: {type: object}}"
	servedVersion  = "{name: v1beta1, served: true, storage: false, " + sampleSchema + "}"
)

var (
	workloadChanges = []fieldChange{{"spec.selector", "matchLabels: {a: b}", "matchLabels: {c: d}"}, {"", "web:1", "web:2"}}
	bindingChanges  = []fieldChange{{"roleRef.name", "first", "second"}, {"", "subjects: []", "subjects: [{kind: User, name: sample}]"}}
)

// The claim needs the StorageClass before it.
var immutableSamples = []immutableSample{
	{"v1", "ConfigMap", "plain", "data: {a: b}", []fieldChange{{"", "a: b", "a: c"}, {"", "data: {a: b}", "immutable: true, data: {a: c}"}}},
	{"v1", "ConfigMap", "fixed", "immutable: true, data: {a: b}, binaryData: {c: YQ==}", []fieldChange{
		{"data", "a: b", "a: c"}, {"binaryData", "YQ==", "Yg=="}, {"immutable", "true", "false"},
	}},
	{"v1", "Secret", "plain", "data: {a: YQ==}", []fieldChange{
		{"type", "data:", "type: example.com/key, data:"}, {"", "data:", "type: Opaque, data:"}, {"", "YQ==", "Yg=="},
	}},
	{"v1", "Secret", "fixed", "immutable: true, data: {a: YQ==}, stringData: {b: c}", []fieldChange{
		{"data", "YQ==", "Yg=="}, {"stringData", "b: c", "b: d"}, {"immutable", "true", "false"},
	}},
	{"v1", "Service", "plain", "spec: {ports: [{port: 80}]}", []fieldChange{{"spec.clusterIP", "ports", "clusterIP: None, ports"}, {"", "80", "81"}}},
	{"v1", "Service", "headless", "spec: {clusterIP: None, ports: [{port: 80}]}", []fieldChange{{"", "clusterIP: None, ", ""}}},
	{"storage.k8s.io/v1", "StorageClass", "sample", "provisioner: example.com/a, allowVolumeExpansion: true", []fieldChange{
		{"provisioner", "com/a", "com/b"},
		{"parameters", "true", "true, parameters: {a: b}"},
		{"reclaimPolicy", "true", "true, reclaimPolicy: Retain"},
		{"volumeBindingMode", "true", "true, volumeBindingMode: WaitForFirstConsumer"},
		{"", "true", "false, reclaimPolicy: Delete, volumeBindingMode: Immediate"},
	}},
	{
		"v1", "PersistentVolumeClaim", "sample",
		"spec: {volumeName: a, storageClassName: sample, accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}, " +
			"status: {phase: Bound, capacity: {storage: 2Gi}}",
		[]fieldChange{
			{"spec.accessModes", "Once", "Many"},
			{"spec.storageClassName", "ClassName: sample", "ClassName: other"},
			{"spec.volumeMode", "volumeName", "volumeMode: Block, volumeName"},
			{"spec.selector", "volumeName", "selector: {matchLabels: {a: b}}, volumeName"},
			{"spec.dataSource", "volumeName", "dataSource: {kind: PersistentVolumeClaim, name: a}, volumeName"},
			{"spec.resources.requests.storage", "2Gi}}}", "900Mi}}}"},
			{"", "2Gi}}}", "10Gi}}}"},
			{"", "2Gi}}}", "2048Mi}}, volumeMode: Filesystem}"},
		},
	},
	{"v1", "PersistentVolume", "host", "spec: {" + sampleVolume + "hostPath: {path: /a}}", []fieldChange{
		{"spec.hostPath", "/a", "/b"}, {"spec.volumeMode", "hostPath", "volumeMode: Block, hostPath"}, {"", "1Gi", "2Gi"},
	}},
	{"v1", "PersistentVolume", "nfs", "spec: {" + sampleVolume + "nfs: {server: nas, path: /a}}", []fieldChange{
		{"spec.nfs", "/a", "/b"}, {"", "/a", "/a, readOnly: false"},
	}},
	{"v1", "PersistentVolume", "csi", "spec: {" + sampleVolume + "csi: {driver: example.com, volumeHandle: a}}", []fieldChange{
		{"spec.csi", "Handle: a", "Handle: b"},
	}},
	{
		"v1", "PersistentVolume", "local",
		"spec: {" + sampleVolume + "local: {path: /a}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}",
		[]fieldChange{{"spec.local", "/a", "/b"}},
	},
	{"apps/v1", "Deployment", "sample", "spec: {" + sampleWorkload + "}", workloadChanges},
	{"apps/v1", "DaemonSet", "sample", "spec: {" + sampleWorkload + "}", workloadChanges},
	{"apps/v1", "ReplicaSet", "sample", "spec: {" + sampleWorkload + "}", workloadChanges},
	{
		"apps/v1", "StatefulSet", "sample",
		"spec: {serviceName: a, " + sampleWorkload +
			", volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}",
		append([]fieldChange{
			{"spec.serviceName", "serviceName: a", "serviceName: b"},
			{"spec.podManagementPolicy", "serviceName", "podManagementPolicy: Parallel, serviceName"},
			{"spec.volumeClaimTemplates", "1Gi", "2Gi"},
			{"", "serviceName", "podManagementPolicy: OrderedReady, serviceName"},
			{"", "{name: data}, spec: {", "{name: data, labels: {}}, apiVersion: v1, kind: PersistentVolumeClaim, spec: {volumeMode: Filesystem, "},
		}, workloadChanges...),
	},
	{"batch/v1", "Job", "sample", "spec: {completions: 1, template: {spec: {restartPolicy: Never, containers: [{name: app, image: 'web:1'}]}}}", []fieldChange{
		{"spec.template", "web:1", "web:2"},
		{"spec.completionMode", "completions", "completionMode: Indexed, completions"},
		{"", "completions", "completionMode: NonIndexed, parallelism: 2, completions"},
	}},
	{"rbac.authorization.k8s.io/v1", "RoleBinding", "sample", sampleBinding, append([]fieldChange{{"roleRef.kind", "ClusterRole", "Role"}}, bindingChanges...)},
	{"rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "sample", sampleBinding, bindingChanges},
	{"storage.k8s.io/v1", "CSIDriver", "sample", "spec: {}", []fieldChange{
		{"spec.attachRequired", "{}", "{attachRequired: false}"},
		{"spec.volumeLifecycleModes", "{}", "{volumeLifecycleModes: [Persistent, Ephemeral]}"},
		{"", "{}", "{attachRequired: true, volumeLifecycleModes: [Persistent], podInfoOnMount: true}"},
	}},
	{"scheduling.k8s.io/v1", "PriorityClass", "sample", "value: 1", []fieldChange{
		{"value", "1", "2"}, {"preemptionPolicy", "1", "1, preemptionPolicy: Never"}, {"", "1", "1, preemptionPolicy: PreemptLowerPriority"},
	}},
	{"networking.k8s.io/v1", "IngressClass", "sample", "spec: {controller: example.com/a}", []fieldChange{{"spec.controller", "/a", "/b"}}},
	{"node.k8s.io/v1", "RuntimeClass", "sample", "handler: first", []fieldChange{{"handler", "first", "second"}}},
	{
		"apiextensions.k8s.io/v1", "CustomResourceDefinition", "samples.example.com",
		"spec: {group: example.com, scope: Namespaced, names: {kind: Sample, plural: samples}, " +
			"versions: [" + servedVersion + ", {name: v1, served: true, storage: true, " + sampleSchema + "}]}",
		[]fieldChange{
			{"spec.scope", "Namespaced", "Cluster"},
			{"spec.names.kind", "Sample", "Other"},
			{"spec.versions", "name: v1,", "name: v2,"},
			{"", servedVersion + ", ", ""},
			{"", "storage: true", "storage: false, " + sampleSchema + "}, {name: v2, served: true, storage: true"},
			{"", "object", "object, description: new"},
		},
	},
}

func (s immutableSample) parse(namespace, fields string) *unstructured.Unstructured {
	manifest := &unstructured.Unstructured{}
	Expect(yaml.Unmarshal([]byte("{"+fields+"}"), &manifest.Object)).To(Succeed())
	manifest.SetAPIVersion(s.apiVersion)
	manifest.SetKind(s.kind)
	manifest.SetNamespace(namespace)
	manifest.SetName(s.name)
	return manifest
}

func findRefusedField(before, after *unstructured.Unstructured) string {
	summarize := func(manifest *unstructured.Unstructured) []render.Object {
		return []render.Object{{Immutable: render.HashImmutable(manifest.Object)}}
	}
	if refusals := render.ListRefusals(summarize(before), summarize(after)); len(refusals) > 0 {
		return refusals[0].Field
	}
	return ""
}

var _ = Describe("The table of immutable fields", func() {
	It("agrees with the API server on each field, its default and the changes that it allows", func(ctx SpecContext) {
		const namespace = "immutable"
		cluster.CreateNamespace(ctx, namespace)
		compared := sets.New[string]()

		for _, sample := range immutableSamples {
			before := sample.parse(namespace, sample.fields)
			live := before.DeepCopy()
			Expect(cluster.Client.Create(ctx, live)).To(Succeed())
			DeferCleanup(func(ctx SpecContext) { Expect(cluster.Client.Delete(ctx, live)).To(Succeed()) })
			if status, hasStatus := before.Object["status"]; hasStatus {
				live.Object["status"] = status
				Expect(cluster.Client.Status().Update(ctx, live)).To(Succeed())
			}

			for _, change := range sample.changes {
				Expect(sample.fields).To(ContainSubstring(change.from))
				after := sample.parse(namespace, strings.Replace(sample.fields, change.from, change.to, 1))
				Expect(findRefusedField(before, after)).To(Equal(change.refused), "%s %v", sample.kind, change)

				want := Succeed()
				if change.refused != "" {
					want = MatchError(apierrors.IsInvalid, "IsInvalid")
				}
				// A CRD is established, and a StorageClass is known to admission, only after a moment.
				update := func() error {
					return cluster.Client.Patch(ctx, after.DeepCopy(), client.MergeFrom(before), client.DryRunAll)
				}
				Eventually(update).Should(want, "%s %v", sample.kind, change)
				compared.Insert(sample.kind + " " + change.refused)
			}
		}

		for _, row := range render.ImmutableKinds {
			for _, field := range row.Fields {
				Expect(compared).To(HaveKey(row.Kind+" "+field), "add a sample for the new field")
			}
		}
	})
})
