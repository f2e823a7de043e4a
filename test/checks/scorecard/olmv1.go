// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"strings"

	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
)

// installableKinds lists the kinds that OLM v1 accepts in a bundle.
var installableKinds = []string{
	"ClusterRole", "ClusterRoleBinding", "ClusterServiceVersion", "ConfigMap", "ConsoleCLIDownload", "ConsoleLink", "ConsolePlugin",
	"ConsoleQuickStart", "ConsoleYAMLSample", "CustomResourceDefinition", "NetworkPolicy", "PodDisruptionBudget", "PodMonitor",
	"PriorityClass", "PrometheusRule", "Role", "RoleBinding", "Secret", "Service", "ServiceAccount", "ServiceMonitor", "VerticalPodAutoscaler",
}

// checkOLMv1 checks the rules by which operator-controller v1.11 rejects a bundle. Its own checks are in internal packages, so they cannot
// be imported. checkOLMv1 also checks that users can configure the manager without a Subscription.
func checkOLMv1(b *Bundle, n *notes) {
	spec := b.CSV.Spec
	if b.Package == "" {
		n.errorf("metadata/annotations.yaml has no package name")
	}
	if !slices.Contains(spec.InstallModes, operatorsv1alpha1.InstallMode{Type: operatorsv1alpha1.InstallModeTypeAllNamespaces, Supported: true}) {
		n.errorf("OLM v1 requires the install mode AllNamespaces")
	}
	if len(spec.APIServiceDefinitions.Owned) > 0 {
		n.errorf("OLM v1 does not support spec.apiservicedefinitions.owned")
	}
	hasRequirement := slices.ContainsFunc(b.Properties, func(p property) bool {
		return slices.Contains([]string{"olm.package.required", "olm.gvk.required", "olm.constraint"}, p.Type)
	})
	if hasRequirement || len(b.Dependencies)+len(spec.CustomResourceDefinitions.Required)+len(spec.APIServiceDefinitions.Required) > 0 {
		n.errorf("OLM v1 does not support dependencies: remove them from metadata/ and from the ClusterServiceVersion")
	}
	for _, o := range b.Objects {
		if !slices.Contains(installableKinds, o.GetKind()) {
			n.errorf("OLM v1 does not support the kind of %s %s", o.GetKind(), o.GetName())
		}
	}
	var crds, deployments, webhooks []string
	for _, crd := range b.V1CRDs {
		crds = append(crds, crd.Name)
	}
	for _, crd := range spec.CustomResourceDefinitions.Owned {
		if !slices.Contains(crds, crd.Name) {
			n.errorf("the bundle lacks the owned CRD %s", crd.Name)
		}
	}
	for _, d := range b.strategy().DeploymentSpecs {
		deployments = append(deployments, d.Name)
		if !mountsSettings(d.Spec.Template.Spec) {
			n.errorf("Deployment %s does not mount the optional ConfigMap candor-settings, so users of OLM v1 cannot configure it", d.Name)
		}
	}
	for _, w := range spec.WebhookDefinitions {
		webhooks = append(webhooks, w.GenerateName)
		n.checkWebhookForOLMv1(w, deployments)
	}
	n.checkNames("CRD", crds)
	n.checkNames("Deployment", deployments)
	n.checkNames("webhook", webhooks)
}

func (n *notes) checkNames(kind string, names []string) {
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			n.errorf("the %s name %s is not unique", kind, name)
		}
		if len(validation.IsDNS1123Subdomain(name)) > 0 {
			n.errorf("the %s name %q is not a DNS subdomain", kind, name)
		}
	}
}

func (n *notes) checkWebhookForOLMv1(w operatorsv1alpha1.WebhookDescription, deployments []string) {
	if !slices.Contains(deployments, w.DeploymentName) {
		n.errorf("webhook %s refers to the unknown Deployment %s", w.GenerateName, w.DeploymentName)
	}
	for _, rule := range w.Rules {
		matchesWebhooks := slices.ContainsFunc(rule.Resources, func(r string) bool { return r == "*" || strings.Contains(r, "webhookconfiguration") })
		for _, group := range rule.APIGroups {
			if group == "*" || group == "olm.operatorframework.io" || group == "admissionregistration.k8s.io" && matchesWebhooks {
				n.errorf("webhook %s matches resources in the API group %s, which OLM v1 forbids", w.GenerateName, group)
			}
		}
	}
}

func mountsSettings(pod corev1.PodSpec) bool {
	i := slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool {
		return v.ConfigMap != nil && v.ConfigMap.Name == "candor-settings" && v.ConfigMap.Optional != nil && *v.ConfigMap.Optional
	})
	return i >= 0 && slices.ContainsFunc(pod.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool {
			return m.Name == pod.Volumes[i].Name && m.MountPath == "/etc/candor/settings"
		})
	})
}
