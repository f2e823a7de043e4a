// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// runsOnlyInAddOns is false if a team's workload has the same image, because that one needs the search.
func runsOnlyInAddOns(ctx context.Context, get getter, u *candorv1alpha1.ImageUpdate) (bool, error) {
	if imageupdate.HasDeployer(u) {
		return false, nil
	}

	hasAddOn := false
	for _, c := range u.Spec.Containers {
		kind, isWorkload := findings.WorkloadKinds[c.Kind]
		if !isWorkload {
			return false, nil
		}

		switch workload, err := get(ctx, kind, u.Namespace, c.Name); {
		case err != nil:
			return false, ignoreProblem(err)
		case workload == nil: // a static Pod ends with its node
		case !isAddOn(workload):
			return false, nil
		default:
			hasAddOn = true
		}
	}
	return hasAddOn, nil
}

// isAddOn reports whether the cluster's provider has marked a workload as its own. The namespace is no evidence, because teams deploy to
// kube-system too.
func isAddOn(workload metav1.Object) bool {
	labels := workload.GetLabels()
	annotations := workload.GetAnnotations()
	isEKS := func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == "eks" }

	switch {
	case labels["kubernetes.azure.com/managedby"] == "aks", slices.ContainsFunc(workload.GetManagedFields(), isEKS):
		return true
	case isDeployedByTool(workload): // teams copy the remaining labels from the providers' manifests
		return false
	case labels["addonmanager.kubernetes.io/mode"] != "": // GKE and AKS
		return true
	case labels["eks.amazonaws.com/component"] != "", labels["k8s-app"] == "aws-node": // EKS installs these with the cluster
		return true
	default:
		isStaticPod := annotations[corev1.MirrorPodAnnotationKey] != ""
		return isStaticPod && slices.Contains([]string{"node", "control-plane"}, labels["tier"])
	}
}

// isDeployedByTool reports whether Helm, Argo CD or Flux tracks a workload, possibly from another cluster.
func isDeployedByTool(workload metav1.Object) bool {
	marks := []string{"meta.helm.sh/release-name", "argocd.argoproj.io/tracking-id", "argocd.argoproj.io/instance", "kustomize.toolkit.fluxcd.io/name"}
	return slices.ContainsFunc(marks, func(key string) bool { return workload.GetAnnotations()[key] != "" || workload.GetLabels()[key] != "" })
}
