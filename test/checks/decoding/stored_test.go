// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decoding

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/suite"
)

func TestStoredObjects(t *testing.T) { suite.Run(t, "Stored objects") }

const badStatus = `{"status": {"conditions": [{"type": "Ready", "status": "True", "reason": "Set", "message": "",
	"lastTransitionTime": "2027-03-31t00:00:00z"}]}}`

func newObject(apiVersion, kind, namespace, name, spec string) *unstructured.Unstructured {
	GinkgoHelper()
	o := &unstructured.Unstructured{}
	Expect(yaml.Unmarshal(fmt.Appendf(nil, "{apiVersion: %s, kind: %s, metadata: {namespace: %q, name: %s}, spec: %s}",
		apiVersion, kind, namespace, name, spec), o)).To(Succeed())
	return o
}

func newSuppression(name, expiresAt string) *unstructured.Unstructured {
	return newObject("candor.dev/v1alpha1", "Suppression", "faulty", name,
		fmt.Sprintf("{reason: reviewed, packages: [curl], expiresAt: %q}", expiresAt))
}

func mergePatch(text string) client.Patch { return client.RawPatch(types.MergePatchType, []byte(text)) }

var _ = Describe("A manager that starts with undecodable objects", Ordered, func() {
	var (
		cluster *suite.Cluster
		manager *suite.Manager
		log     = gbytes.NewBuffer()
		crds    []*apiextensionsv1.CustomResourceDefinition
	)
	installCRD := func(ctx context.Context, crd *apiextensionsv1.CustomResourceDefinition) {
		stored := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: crd.Name}}
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(stored), stored)).To(Succeed())
		patch := client.MergeFrom(stored.DeepCopy())
		stored.Spec.Versions = crd.Spec.Versions
		Expect(cluster.Client.Patch(ctx, stored, patch)).To(Succeed())
	}
	// store creates an object under a CRD without validation, and then restores the CRD.
	store := func(ctx context.Context, crd *apiextensionsv1.CustomResourceDefinition, objects ...*unstructured.Unstructured) {
		open := crd.DeepCopy()
		open.Spec.Versions[0].Subresources, open.Spec.Versions[0].SelectableFields = nil, nil
		open.Spec.Versions[0].Schema.OpenAPIV3Schema = &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)}
		installCRD(ctx, open)
		// Until the API server uses the open CRD, it accepts some of the objects but drops their status.
		Eventually(func() (map[string]any, error) {
			probe := objects[0].DeepCopy()
			probe.Object["unknown"] = true
			err := cluster.Client.Create(ctx, probe, client.DryRunAll)
			return probe.Object, err
		}).Should(HaveKey("unknown"))
		for _, o := range objects {
			Eventually(func() error { return cluster.Client.Create(ctx, o) }).Should(Succeed())
		}
		installCRD(ctx, crd)
	}
	withBadStatus := func(o *unstructured.Unstructured) *unstructured.Unstructured {
		Expect(yaml.Unmarshal([]byte(badStatus), &o.Object)).To(Succeed())
		o.SetLabels(map[string]string{"stored": "true"})
		return o
	}
	rejectsBadTimes := func(ctx context.Context) error {
		return cluster.Client.Create(ctx, newSuppression("new", "2027-03-31t00:00:00z"), client.DryRunAll)
	}

	BeforeAll(func(ctx SpecContext) {
		GinkgoWriter.TeeTo(log)
		cluster, crds = suite.Start(ctx), readCRDs(Default)
		for _, namespace := range []string{"faulty", "paused", "bystander"} {
			cluster.CreateNamespace(ctx, namespace)
		}
		for _, crd := range crds {
			kind := kindOf(crd)
			inNamespace := func(namespace, name, spec string) *unstructured.Unstructured {
				return newObject(kind.GroupVersion().String(), kind.Kind, namespace, name, spec)
			}
			switch kind.Kind {
			case "Suppression":
				store(ctx, crd, newSuppression("bad", "2027-03-31t00:00:00z"), newSuppression("unwanted", "2027-03-31t00:00:00z"))
			case "SignalPolicy":
				store(ctx, crd, withBadStatus(inNamespace("faulty", "bad", "{providers: [trivy]}")),
					inNamespace("paused", "bad", "{providers: [trivy], deadlines: {lowDays: 1.0000000001}}"))
			case "OperatingPolicy":
				store(ctx, crd, withBadStatus(inNamespace("", candorv1alpha1.OperatingPolicyName, "{mode: "+string(candorv1alpha1.ModeAudit)+"}")))
			default:
				store(ctx, crd, withBadStatus(inNamespace("faulty", "bad", "{}")))
			}
		}
		Eventually(rejectsBadTimes).WithContext(ctx).Should(HaveOccurred())
		certificates, _, port, err := cluster.InstallWebhooks(ctx, filepath.Join("..", "..", "..", "config", "webhook", "manifests.yaml"))
		Expect(err).NotTo(HaveOccurred())
		Expect(cluster.InstallTrivyCRDs(ctx, "vulnerabilityreports")).To(Succeed())
		options := suite.NewOptions()
		options.WebhookCertPath, options.WebhookPort = certificates, port
		suite.EnableOnly(options, app.ControllerNames()[candorv1alpha1.GroupVersion.Group]...)
		manager = cluster.StartManager(ctx, options, app.Dependencies{})
		DeferCleanup(manager.Stop)
	})

	It("creates Findings in other namespaces", func(ctx SpecContext) {
		cluster.Create(ctx, builder.Policy("bystander", "default", []string{"trivy"}), builder.StatefulSet("bystander", "db"),
			builder.VulnerabilityReport("bystander", "StatefulSet", "db", "app", builder.Vulnerabilities(1, "CRITICAL")))
		Eventually(func() ([]candorv1alpha1.Finding, error) {
			var findings candorv1alpha1.FindingList
			err := cluster.Client.List(ctx, &findings, client.InNamespace("bystander"))
			return findings.Items, err
		}).Should(HaveLen(1))
	})

	It("lists every kind and logs its undecodable object", func(ctx SpecContext) {
		for _, crd := range crds {
			list, err := app.NewScheme().New(kindOf(crd).GroupVersion().WithKind(crd.Spec.Names.ListKind))
			Expect(err).NotTo(HaveOccurred())
			Expect(manager.Cache.List(ctx, list.(client.ObjectList))).To(Succeed())
			Expect(string(log.Contents())).
				To(MatchRegexp(`"%s"=\{[^}]*\} "namespace"="\w*" "name"="\w+" "field"="(spec|status)\.`, crd.Spec.Names.Kind))
		}
	})

	It("keeps policies with an undecodable status in force", func(ctx SpecContext) {
		var tenantPolicies fleetmanagementv1alpha1.TenantPolicyList
		Expect(manager.Cache.List(ctx, &tenantPolicies)).To(Succeed())
		Expect(tenantPolicies.Items).To(HaveLen(1))
		var operatingPolicy candorv1alpha1.OperatingPolicy
		Expect(manager.Cache.Get(ctx, client.ObjectKey{Name: candorv1alpha1.OperatingPolicyName}, &operatingPolicy)).To(Succeed())
		Expect(operatingPolicy.Spec.Mode).To(Equal(candorv1alpha1.ModeAudit))
		By("rewriting the status")
		Eventually(func() error {
			return cluster.Client.Get(ctx, client.ObjectKey{Namespace: "faulty", Name: "bad"}, &candorv1alpha1.SignalPolicy{})
		}).Should(Succeed())
	})

	It("fails the reads that depend on a policy with an undecodable spec, until the policy is corrected", func(ctx SpecContext) {
		list := func() error {
			return manager.Cache.List(ctx, &candorv1alpha1.SignalPolicyList{}, client.InNamespace("paused"))
		}
		failure := MatchError(ContainSubstring("spec.deadlines.lowDays in SignalPolicy paused/bad"))
		Expect(list()).To(failure)
		Expect(manager.Cache.Get(ctx, client.ObjectKey{Namespace: "paused", Name: "bad"}, &candorv1alpha1.SignalPolicy{})).To(failure)
		policy := newObject("candor.dev/v1alpha1", "SignalPolicy", "paused", "bad", "{}")
		Expect(cluster.Client.Patch(ctx, policy, mergePatch(`{"spec": {"deadlines": {"lowDays": 1}}}`))).To(Succeed())
		Eventually(list).Should(Succeed())
	})

	It("lets users correct and delete the objects", func(ctx SpecContext) {
		bad, unwanted := newSuppression("bad", ""), newSuppression("unwanted", "")
		Eventually(func() error {
			return cluster.Client.Patch(ctx, bad, mergePatch(`{"metadata": {"labels": {"a": "b"}}}`), client.DryRunAll)
		}).Should(MatchError(ContainSubstring("cannot decode spec.expiresAt in Suppression faulty/bad")), "the webhook must be running")
		Expect(cluster.Client.Patch(ctx, bad, mergePatch(`{"spec": {"expiresAt": "2999-03-31T00:00:00Z"}}`))).To(Succeed())
		Eventually(func(g Gomega) {
			var corrected candorv1alpha1.Suppression
			g.Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(bad), &corrected)).To(Succeed())
			g.Expect(meta.FindStatusCondition(corrected.Status.Conditions, "Ready")).NotTo(BeNil())
		}).Should(Succeed())

		Expect(cluster.Client.Delete(ctx, unwanted, client.PropagationPolicy(metav1.DeletePropagationForeground))).To(Succeed())
		Expect(cluster.Client.Patch(ctx, unwanted, mergePatch(`{"metadata": {"finalizers": null}}`))).To(Succeed())
		Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(unwanted), unwanted)).To(MatchError(apierrors.IsNotFound, "not found"))
	})

	It("still validates an object with an undecodable status", func(ctx SpecContext) {
		pipeline := newObject("fleetmanagement.grafana.com/v1alpha1", "Pipeline", "faulty", "bad", "{}")
		Expect(cluster.Client.Patch(ctx, pipeline, mergePatch(`{"spec": {"contents": "invalid {{{"}}`))).
			To(MatchError(ContainSubstring("spec.contents: Invalid value")))
		Expect(cluster.Client.Patch(ctx, pipeline, mergePatch(`{"spec": {"contents": "logging { }"}}`))).To(Succeed())
	})

	It("rejects new invalid times with an example", func(ctx SpecContext) {
		for _, value := range []string{"2027-03-31", "2027-03-31t00:00:00z", "2027-02-30T00:00:00Z", ""} {
			err := cluster.Client.Create(ctx, newSuppression("new", value), client.DryRunAll)
			GinkgoWriter.Println(err)
			Expect(err).To(MatchError(And(ContainSubstring("spec.expiresAt"), ContainSubstring("for example 2027-03-31T00:00:00Z"))))
		}
		for _, value := range []string{"2027-03-31T00:00:00Z", "2027-03-31T00:00:00,5+24:00", "0000-02-29T00:00:00Z"} {
			Expect(cluster.Client.Create(ctx, newSuppression("new", value), client.DryRunAll)).To(Succeed())
		}
	})
})
