// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestOnlyAProvidersMarkMakesAWorkloadAnAddOn(t *testing.T) {
	const (
		gke    = "labels: {addonmanager.kubernetes.io/mode: Reconcile}"
		helm   = "annotations: {meta.helm.sh/release-name: dns}"
		static = "annotations: {kubernetes.io/config.mirror: a1}"
	)
	for name, test := range map[string]struct {
		// workloads holds the metadata of each workload.
		workloads []string
		origin    *candorv1alpha1.Origin
		want      bool
	}{
		"GKE":                    {workloads: []string{gke}, want: true},
		"GKE's kube-proxy":       {workloads: []string{"deleted", static + ", labels: {tier: node}"}, want: true},
		"AKS":                    {workloads: []string{helm + ", labels: {kubernetes.azure.com/managedby: aks}"}, want: true},
		"an add-on of EKS":       {workloads: []string{"managedFields: [{manager: eks}]"}, want: true},
		"the defaults of EKS":    {workloads: []string{"labels: {eks.amazonaws.com/component: coredns}", "labels: {k8s-app: aws-node}"}, want: true},
		"a team's manifest":      {workloads: []string{"labels: {k8s-app: autoscaler}"}},
		"a team's static Pod":    {workloads: []string{static}},
		"a team's chart":         {workloads: []string{gke + ", " + helm}},
		"a remote Argo CD":       {workloads: []string{gke + ", annotations: {argocd.argoproj.io/tracking-id: dns}"}},
		"a copy in Git":          {workloads: []string{gke}, origin: &candorv1alpha1.Origin{Kind: "Kustomization"}},
		"an image that both run": {workloads: []string{gke, helm}},
		"a deleted workload":     {workloads: []string{"deleted"}},
	} {
		u := &candorv1alpha1.ImageUpdate{}
		u.Namespace = "kube-system"
		u.Status.Origin = test.origin
		for _, metadata := range test.workloads {
			u.Spec.Containers = append(u.Spec.Containers, candorv1alpha1.AffectedContainer{Kind: "Pod", Name: metadata})
		}

		get := func(_ context.Context, _ schema.GroupVersionKind, _, metadata string) (*unstructured.Unstructured, error) {
			if metadata == "deleted" {
				return nil, nil
			}
			workload := &unstructured.Unstructured{}
			return workload, yaml.Unmarshal([]byte("metadata: {"+metadata+"}"), &workload.Object)
		}
		NewWithT(t).Expect(runsOnlyInAddOns(t.Context(), get, u)).To(Equal(test.want), name)
	}
}
