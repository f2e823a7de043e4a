// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suite

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// CachedVersions returns the versions of all resources in the given lists, and reports whether the manager's cache contains exactly those
// versions. Each list must have the type that the manager caches.
func (m *Manager) CachedVersions(ctx context.Context, lists ...client.ObjectList) (versions string, isCurrent bool) {
	GinkgoHelper()
	return m.compareVersions(ctx, m.Cache, lists...)
}

// hasCurrentResources is like HasCurrentRevisions for the Namespaces, and the custom resources that the Findings controllers read.
func (m *Manager) hasCurrentResources(ctx context.Context, resources ...string) bool {
	GinkgoHelper()
	lists := []client.ObjectList{
		&candorv1alpha1.FindingList{}, &candorv1alpha1.SignalPolicyList{}, &candorv1alpha1.SuppressionList{},
		&candorv1alpha1.OperatingPolicyList{}, &candorv1alpha1.ExplanationList{}, &candorv1alpha1.ClusterSignalPolicyList{},
		&candorv1alpha1.ClusterSuppressionList{}, &candorv1alpha1.VEXSourceList{},
		MetadataList(corev1.SchemeGroupVersion.WithKind("NamespaceList")),
	}
	lists = slices.DeleteFunc(lists, func(list client.ObjectList) bool { return !isAmong(m.itemKind(list), resources) })
	_, isCurrent := m.CachedVersions(ctx, lists...)
	return isCurrent
}

// HasCurrentRevisions reports whether the manager's cache contains the current versions of all resources that can be revisions. To compare
// only some kinds, pass their resources, such as "replicasets".
func (m *Manager) HasCurrentRevisions(ctx context.Context, resources ...string) bool {
	GinkgoHelper()
	for _, kind := range reader.ObjectKinds {
		if !isAmong(findings.WorkloadKinds[kind], resources) {
			continue
		}
		stored := m.storedVersions(ctx, findings.WorkloadKinds[kind])
		objects, err := cache.ListCachedObjects(ctx, m.manager.GetCache(), reportstore.ObjectType(kind))
		cached := map[client.ObjectKey]string{}
		for _, o := range objects {
			cached[client.ObjectKeyFromObject(o)] = o.GetResourceVersion()
		}
		if err != nil || !maps.Equal(stored, cached) {
			return false
		}
	}
	return true
}

// IsWatching reports whether the manager caches a provider's reports.
func (m *Manager) IsWatching(provider string) bool {
	source := m.manager.Providers.Sources[provider]
	return source != nil && source.Indexer() != nil
}

// HasCurrentReports reports whether the manager's caches contain the current versions of all reports that a policy selects. To
// compare only some kinds, pass their resources.
func (m *Manager) HasCurrentReports(ctx context.Context, resources ...string) bool {
	GinkgoHelper()
	providers, policies := m.manager.Providers, cache.LoadCachedPolicies(ctx, m.Cache, metav1.NamespaceAll).All()
	for _, reportType := range providers.ReportTypes.Watched() {
		if !m.IsWatching(reportType.Provider) {
			state, _ := providers.State(reportType.Provider)
			if _, isSelected := policy.FilterFor(policies, reportType.Provider); isSelected && state.Err == nil && state.Phase >= crdgate.Idle {
				return false
			}
			continue
		}
		if !isAmong(reportType.Kind, resources) {
			continue
		}
		stored := m.storedVersions(ctx, reportType.Kind)
		reports, err := providers.ListAll(ctx, reportType)
		cached := map[client.ObjectKey]string{}
		for _, report := range reports {
			cached[client.ObjectKeyFromObject(report)] = report.GetResourceVersion()
		}
		if err != nil || !maps.Equal(stored, cached) {
			return false
		}
	}
	return true
}

func (m *Manager) compareVersions(ctx context.Context, cache client.Reader, lists ...client.ObjectList) (versions string, isCurrent bool) {
	GinkgoHelper()
	for _, cached := range lists {
		kind, err := m.cluster.Client.GroupVersionKindFor(cached)
		Expect(err).NotTo(HaveOccurred())
		stored := MetadataList(kind)
		Expect(m.cluster.Client.List(ctx, stored)).To(Succeed())
		err = cache.List(ctx, cached, client.UnsafeDisableDeepCopy)
		existing := resourceVersions(stored)
		if err != nil || !maps.Equal(existing, resourceVersions(cached)) { // the cache returns an error until it is started
			return "", false
		}
		versions += fmt.Sprintf(" %s %v", kind.Kind, existing)
	}
	return versions, true
}

// isAmong reports whether a kind is one of the resources. An empty list stands for all resources.
func isAmong(kind schema.GroupVersionKind, resources []string) bool {
	resource, _ := meta.UnsafeGuessKindToResource(kind)
	return len(resources) == 0 || slices.Contains(resources, resource.Resource)
}

func (m *Manager) itemKind(list client.ObjectList) schema.GroupVersionKind {
	GinkgoHelper()
	kind, err := m.cluster.Client.GroupVersionKindFor(list)
	Expect(err).NotTo(HaveOccurred())
	return kind.GroupVersion().WithKind(strings.TrimSuffix(kind.Kind, "List"))
}

// storedVersions returns the resourceVersion of each resource of a kind on the API server.
func (m *Manager) storedVersions(ctx context.Context, kind schema.GroupVersionKind) map[client.ObjectKey]string {
	GinkgoHelper()
	stored := MetadataList(kind.GroupVersion().WithKind(kind.Kind + "List"))
	Expect(m.cluster.Client.List(ctx, stored)).To(Succeed())
	return resourceVersions(stored)
}

// MetadataList returns an empty list of metadata. The kind must end in "List".
func MetadataList(kind schema.GroupVersionKind) *metav1.PartialObjectMetadataList {
	return &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind}}
}

// resourceVersions returns the resourceVersion of each resource in a list.
func resourceVersions(list client.ObjectList) map[client.ObjectKey]string {
	GinkgoHelper()
	versions := map[client.ObjectKey]string{}
	Expect(meta.EachListItem(list, func(o runtime.Object) error {
		versions[client.ObjectKeyFromObject(o.(client.Object))] = o.(client.Object).GetResourceVersion()
		return nil
	})).To(Succeed())
	return versions
}
