// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/types/known/structpb"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/support/match"
)

const (
	strict = client.FieldValidation(metav1.FieldValidationStrict)
	// editedContents differs from the contents of every Pipeline in testdata/fa67a2f.
	editedContents = "example {\n\tlevel = \"debug\"\n}"
)

// readReleased returns the resources in a file in testdata/fa67a2f, with the given variables expanded.
func (env *environment) readReleased(file string, variables map[string]string) []*unstructured.Unstructured {
	GinkgoHelper()
	data, err := os.ReadFile(filepath.Join("testdata", "fa67a2f", file))
	Expect(err).NotTo(HaveOccurred())
	stack := sha256.Sum256([]byte(env.fleet.URL() + "\n" + env.username))
	pairs := []string{
		"${NAMESPACE}", env.namespace, "${STACK}", hex.EncodeToString(stack[:8]),
		"${TIME}", env.clock.Now().Add(-time.Hour).UTC().Format(time.RFC3339),
	}
	for name, value := range variables {
		pairs = append(pairs, "${"+name+"}", value)
	}
	var all []*unstructured.Unstructured
	for document := range strings.SplitSeq(strings.NewReplacer(pairs...).Replace(string(data)), "\n---\n") {
		o := &unstructured.Unstructured{}
		Expect(yaml.Unmarshal([]byte(document), o)).To(Succeed())
		if o.GetKind() != "TenantPolicy" {
			o.SetNamespace(env.namespace)
		}
		all = append(all, o)
	}
	return all
}

// storeReleased creates the resources in a file in testdata/fa67a2f, including their status.
func (env *environment) storeReleased(ctx context.Context, file string, variables map[string]string) []*unstructured.Unstructured {
	GinkgoHelper()
	all := env.readReleased(file, variables)
	for _, o := range all {
		status := o.Object["status"]
		Expect(cluster.Client.Create(ctx, o, strict)).To(Succeed())
		o.Object["status"] = status
		Expect(cluster.Client.Status().Update(ctx, o, strict)).To(Succeed())
	}
	return all
}

// expectUnchangedSpecs asserts that the stored spec of each resource is the same as in the given copy.
func expectUnchangedSpecs(ctx context.Context, objects []*unstructured.Unstructured) {
	GinkgoHelper()
	for _, before := range objects {
		after := before.DeepCopy()
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(after), after)).To(Succeed())
		Expect(after.Object["spec"]).To(Equal(before.Object["spec"]), before.GetName())
	}
}

// addReleasedPipeline adds a pipeline with the contents of the Pipelines in testdata/fa67a2f. Candor no longer sends such contents unless
// Fleet Management already has them.
func (env *environment) addReleasedPipeline(name string, change ...func(*pipelinev1.Pipeline)) string {
	return env.addRemotePipeline(name, slices.Insert(change, 0, setContents("logging {\n\tlevel = \"info\"\n}"))...)
}

func removeMatchers(p *pipelinev1.Pipeline) { p.Matchers = nil }

// setReleasedOwner sets the ownership metadata that commit fa67a2f wrote.
func (env *environment) setReleasedOwner(name string) func(*pipelinev1.Pipeline) {
	return func(p *pipelinev1.Pipeline) {
		setOwner(env.options.Fleet.ClusterID, env.namespace, name)(p)
		p.Metadata.Fields["k8s.uid"] = structpb.NewStringValue("0b7f8f0e-6f5c-4d0b-9d53-3c1f2a7e4b11")
		p.Metadata.Fields["k8s.spec-hash"] = structpb.NewStringValue("6771ea45bc6b910ea7212a5c78c487f4913206a0ae659b0a687740c2ecb442fc")
	}
}

var _ = Describe("An upgrade from fa67a2f", Label("scenario"), func() {
	DescribeTable("accepts the manifests with strict validation, and warns about deprecated names",
		func(ctx SpecContext, file string, want ...string) {
			env := newEnvironment(ctx)
			user := env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
			kinds, deprecated := map[string]bool{}, []string{}
			for _, o := range env.readReleased(file, nil) {
				Expect(user.Create(ctx, o, strict, client.DryRunAll)).To(Succeed(), o.GetKind())
				kinds[o.GetKind()] = true
				for _, warning := range user.NewWarnings() {
					if path, _, found := strings.Cut(warning, ": deprecated; use "); found {
						deprecated = append(deprecated, path)
					}
				}
			}
			Expect(kinds).To(HaveLen(7))
			Expect(deprecated).To(ConsistOf(want))
		},
		Entry("samples", "samples.yaml", "spec.allowedAttributes[0].value", "spec.allowedAttributes[1].value", "spec.allowedCollectors"),
		Entry("bundle examples", "examples.yaml",
			"spec.suspend", "spec.allowedAttributes[0].value", "spec.allowedAttributes[1].value", "spec.allowedCollectors"),
	)

	It("validates the values of deprecated fields", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		user := env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		policy := &unstructured.Unstructured{}
		Expect(yaml.Unmarshal([]byte(`{apiVersion: fleetmanagement.grafana.com/v1alpha1, kind: TenantPolicy, metadata: {name: a}, spec: {
			subjects: [{kind: Group, name: a}], requiredMatchers: [a=b], allowedCollectors: ["a==b"],
			allowedAttributes: [{key: region, valuePattern: "eu-.*", value: "(eu"}]}}`), policy)).To(Succeed())
		err := user.Create(ctx, policy, client.DryRunAll)
		Expect(apierrors.IsInvalid(err)).To(BeTrue())
		Expect(err).To(MatchError(match.Substrings("a==b", "(eu")))
	})

	It("rejects a source that has both names of the CA field", func(ctx SpecContext) {
		sync := &unstructured.Unstructured{}
		Expect(yaml.Unmarshal([]byte(`{apiVersion: fleetmanagement.grafana.com/v1alpha1, kind: ExternalAttributeSync,
			metadata: {name: a, namespace: default}, spec: {schedule: 5m, selector: {matchers: [a=b]},
			mapping: {collectorIDField: id, attributeFields: {team: team}},
			source: {kind: HTTP, http: {url: "https://a.example.com", caBundle: a, caCertificates: b}}}}`), sync)).To(Succeed())
		Expect(cluster.Client.Create(ctx, sync, client.DryRunAll)).To(MatchError(ContainSubstring("set only caCertificates, not caBundle")))
	})

	It("keeps every kind in the candor category", func(ctx SpecContext) {
		for _, kind := range fleetKinds() {
			resource, _ := meta.UnsafeGuessKindToResource(kind)
			crd := &unstructured.Unstructured{}
			crd.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinition"))
			Expect(cluster.Client.Get(ctx, client.ObjectKey{Name: resource.GroupResource().String()}, crd)).To(Succeed())
			categories, _, err := unstructured.NestedStringSlice(crd.Object, "spec", "names", "categories")
			Expect(err).NotTo(HaveOccurred())
			Expect(categories).To(ConsistOf("candor", "fleet-management"), kind.Kind)
		}
	})

	It("writes no pipelines, and still recognizes drift and mirrors", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.options.Fleet.ClusterID = "prod"
		ids := map[string]string{
			"synced":  env.addReleasedPipeline("synced", env.setReleasedOwner("synced")),
			"drifted": env.addReleasedPipeline("drifted", env.setReleasedOwner("drifted"), setContents(editedContents)),
			"deleted": "404",
			"paused":  env.addReleasedPipeline("paused", env.setReleasedOwner("paused")),
			"adopted": env.addReleasedPipeline("adopted"),
			"mirror":  env.addReleasedPipeline("mirror", setContents(editedContents)),
		}
		stored := env.storeReleased(ctx, "stored_pipelines.yaml", ids)
		env.startManager(ctx)
		eventually(env, func() string { return env.getPipeline(ctx, "mirror").Spec.Contents }).Should(Equal(editedContents))
		for range 2 {
			for name, want := range map[string]string{
				"synced": "True/Synced", "drifted": "True/Synced", "deleted": "False/RemoteDeleted", "paused": "True/Synced",
				"adopted": "True/Synced", "mirror": "True/ReadOnly",
			} {
				eventually(env, env.pipelineReady(ctx, name)).Should(Equal(want), name)
				Expect(env.pipelineStatus(ctx, name).ID).To(Equal(ids[name]), name)
			}
			Expect(env.pipelineDrifted(ctx, "drifted")()).To(Equal("True/RemoteModified"))
			Expect(env.fleet.Calls(pipelineWrites...)).To(BeEmpty())
			env.restartManager(ctx)
		}
		expectUnchangedSpecs(ctx, stored[:len(stored)-1]) // the last one is the mirror

		env.patchPipeline(ctx, "synced", `{"spec": {"deletionPolicy": "Orphan"}}`)
		env.deletePipelines(ctx, "synced")
		eventually(env, env.isPipelineDeleted(ctx, "synced")).Should(BeTrue())
		Expect(pipelineMetadata(env.remotePipeline("synced"))).To(BeEmpty(), "all ownership metadata is removed")
	})

	It("does not let a waiting Pipeline overwrite a pipeline until its spec changes", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.options.Fleet.ClusterID = "prod"
		names := []string{"name-in-use", "duplicate-name", "outage", "no-credentials", "owned-by-other"}
		for _, name := range names[:4] {
			env.addReleasedPipeline(name, removeMatchers)
		}
		env.addReleasedPipeline("owned-by-other", removeMatchers, env.setReleasedOwner("gone"))
		env.storeReleased(ctx, "stored_conflicts.yaml", nil)
		env.storeReleased(ctx, "stored_without_credentials.yaml", nil)
		expectWaiting := func() {
			GinkgoHelper()
			for _, name := range names {
				eventually(env, func() string { return env.pipelineMessage(ctx, name) }).
					Should(match.Substrings("upgraded", "matchers", "change the spec"), name)
				Expect(env.pipelineReady(ctx, name)()).To(Equal("False/NameInUse"), name)
			}
			Expect(env.fleet.Calls(pipelineWrites...)).To(BeEmpty())
		}
		env.startManager(ctx)
		expectWaiting()

		By("replacing the conditions with another reason")
		env.stopManager()
		env.removeCredentials()
		env.startManager(ctx)
		for _, name := range names {
			eventually(env, env.pipelineReady(ctx, name)).Should(HaveSuffix("/NoCredentials"), name)
		}
		env.stopManager()
		env.writeCredentials()
		env.startManager(ctx)
		env.reconcilePipelines(names...)
		env.pollPipelines()
		expectWaiting()

		By("changing one spec")
		env.patchPipeline(ctx, "name-in-use", `{"spec": {"adoptionPolicy": "Always"}}`)
		eventually(env, env.pipelineReady(ctx, "name-in-use")).Should(Equal("True/Synced"))
		Expect(env.remotePipeline("name-in-use").GetMatchers()).To(ConsistOf(`env="prod"`))
		Expect(env.fleet.Count(pipelineWrites...)).To(Equal(1))
		p := env.getPipeline(ctx, "name-in-use")
		Expect(p.Spec.AdoptionPolicy).To(BeEquivalentTo("Always"))
		Expect(p.Status.AdoptionBlockedGeneration).To(BeZero())
	})

	It("overwrites a recreated pipeline only if the drift policy is Correct", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.options.Fleet.ClusterID = "prod"
		ids := map[string]string{"synced": "401", "deleted": "402", "paused": "403", "adopted": "404", "mirror": "405"}
		ids["drifted"] = env.addReleasedPipeline("drifted", env.setReleasedOwner("drifted"))
		env.addReleasedPipeline("synced", removeMatchers)
		env.addReleasedPipeline("deleted", removeMatchers)
		env.storeReleased(ctx, "stored_pipelines.yaml", ids)
		env.startManager(ctx)
		eventually(env, func() []string { return env.remotePipeline("synced").GetMatchers() }).Should(ConsistOf(`env="prod"`))
		eventually(env, env.pipelineReady(ctx, "deleted")).Should(Equal("False/NameInUse"))
		Expect(env.remotePipeline("deleted").GetMatchers()).To(BeEmpty())

		By("recreating a pipeline that was synced after the upgrade")
		eventually(env, func() string { return env.pipelineMessage(ctx, "drifted") }).Should(HavePrefix("The spec was applied"))
		env.stopManager()
		Expect(env.fleet.DeletePipeline("drifted")).To(BeTrue())
		env.addReleasedPipeline("drifted", removeMatchers)
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "drifted")).Should(Equal("False/NameInUse"))
		Expect(env.remotePipeline("drifted").GetMatchers()).To(BeEmpty())
	})

	It("does not block a Pipeline that started waiting after the upgrade", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("first", withName("shared"), func(p *fleetmanagementv1alpha1.Pipeline) {
			p.Spec.Contents, p.Spec.DeletionPolicy = editedContents, fleetmanagementv1alpha1.DeletionOrphan
		}))
		env.create(ctx, env.newPipeline("second", withName("shared"), withAdoptionPolicy(fleetmanagementv1alpha1.AdoptIfUnmanaged)))
		eventually(env, env.pipelineReady(ctx, "second")).Should(Equal("False/NameInUse"))
		env.restartManager(ctx)
		env.deletePipelines(ctx, "first")
		eventually(env, env.remoteContents("shared")).Should(Equal(contents))
	})

	It("keeps tenant restrictions, selectors and suspended syncs, and writes no attributes", func(ctx SpecContext) {
		env := newSyncEnvironment(ctx)
		env.enableControllers("collector", "policy", "external-sync", "tenant-policy")
		env.enforceTenantPolicies(ctx)
		env.inventory.respondWith(http.StatusOK, hostRecords(1, "billing"))
		env.addRemoteCollector("edge-0000", nil, map[string]string{"site": "fra", "region": "eu-west", "team": "payments"})
		env.addRemoteCollector("edge-0001", nil, nil)
		env.addRemoteCollector("core-0000", nil, nil)
		stored := env.storeReleased(ctx, "stored_attributes.yaml", map[string]string{
			"URL": env.inventory.URL, "CA": strings.ReplaceAll(env.inventory.caCertificate(), "\n", `\n`),
		})
		DeferCleanup(func(ctx SpecContext) {
			Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, stored[0]))).To(Succeed())
		})
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		eventually(env, env.collectorReady(ctx, "other-collector")).Should(Equal(tenantForbidden))
		eventually(env, env.collectorReady(ctx, "other-region")).Should(HavePrefix("False/"))
		env.advanceClock(untilNextFetch)
		env.restartManager(ctx)
		for _, call := range env.fleetRequests() {
			Expect(call.Procedure).To(Or(HavePrefix("List"), HavePrefix("Get")), "nothing changes in Fleet Management")
		}
		Expect(env.countFetches()).To(BeZero(), "the sync is suspended")
		expectUnchangedSpecs(ctx, stored)

		By("resuming the sync, whose server is trusted only through caBundle")
		patch(ctx, env.newSync("cmdb"), `{"spec": {"suspend": false}}`)
		eventually(env, env.remoteAttributes("edge-0000")).
			Should(Equal(map[string]string{"site": "fra", "region": "eu-west", "team": "billing"}))
	})
})
