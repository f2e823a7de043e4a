// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package v1alpha1 contains the API types of the fleetmanagement.grafana.com group. The types are compatible with manifests for
// fleet-management-operator.
// +kubebuilder:object:generate=true
// +groupName=fleetmanagement.grafana.com
package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

var (
	// GroupVersion is the group and version of the types in this package.
	GroupVersion = schema.GroupVersion{Group: "fleetmanagement.grafana.com", Version: "v1alpha1"}

	// SchemeBuilder collects the functions that register this package's types with a scheme.
	SchemeBuilder = runtime.NewSchemeBuilder(addKnownTypes)

	// AddToScheme adds the types in this package to a scheme.
	AddToScheme = SchemeBuilder.AddToScheme
)

func addKnownTypes(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion,
		&Pipeline{}, &PipelineList{},
		&Collector{}, &CollectorList{},
		&RemoteAttributePolicy{}, &RemoteAttributePolicyList{},
		&PipelineDiscovery{}, &PipelineDiscoveryList{},
		&CollectorDiscovery{}, &CollectorDiscoveryList{},
		&ExternalAttributeSync{}, &ExternalAttributeSyncList{},
		&TenantPolicy{}, &TenantPolicyList{},
	)
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return nil
}
