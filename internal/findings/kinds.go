// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// commonKinds lists the resource kinds that reports and signals usually refer to. The list is not exhaustive.
var commonKinds = []string{
	"ClusterRole", "ClusterRoleBinding", "ConfigMap", "CronJob", "DaemonSet", "Deployment", "DeploymentConfig", "Ingress", "Job", "LimitRange",
	"Namespace", "NetworkPolicy", "Node", "PersistentVolumeClaim", "Pod", "ReplicaSet", "ReplicationController", "ResourceQuota", "Role",
	"RoleBinding", "Rollout", "Secret", "Service", "ServiceAccount", "StatefulSet",
}

// CommonKind returns the correct spelling of a common kind, such as "Deployment" for "deployment". For any other kind, it returns an empty
// string.
func CommonKind(kind string) string {
	if i := slices.IndexFunc(commonKinds, func(common string) bool { return strings.EqualFold(common, kind) }); i >= 0 {
		return commonKinds[i]
	}
	return ""
}

// KindOfResource returns the common kind with the given plural name, such as "Ingress" for "ingresses". For any other name, it returns an
// empty string.
func KindOfResource(resource string) string {
	for _, kind := range commonKinds {
		if plural, _ := meta.UnsafeGuessKindToResource(schema.GroupVersionKind{Kind: kind}); strings.EqualFold(plural.Resource, resource) {
			return kind
		}
	}
	return ""
}
