// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/triage"
	"github.com/candor-dev/candor/test/builder"
)

// storedResources serves resources that the current CRDs would reject. It counts list requests.
type storedResources struct {
	items []unstructured.Unstructured
	lists int
}

func (s *storedResources) add(kind, name string, content map[string]any) {
	resource := unstructured.Unstructured{Object: content}
	resource.SetGroupVersionKind(candorv1alpha1.GroupVersion.WithKind(kind))
	resource.SetNamespace("team-a")
	resource.SetName(name)
	s.items = append(s.items, resource)
}

func (s *storedResources) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	for _, item := range s.items {
		if item.GetName() == key.Name && item.GroupVersionKind() == into.GetObjectKind().GroupVersionKind() {
			item.DeepCopyInto(into.(*unstructured.Unstructured))
			return nil
		}
	}
	return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
}

func (s *storedResources) List(_ context.Context, into client.ObjectList, _ ...client.ListOption) error {
	s.lists++
	for _, item := range s.items {
		if result, ok := into.(*unstructured.UnstructuredList); ok && result.GetKind() == item.GetKind()+"List" {
			result.Items = append(result.Items, item)
		}
	}
	return nil
}

func (s *storedResources) search(t *testing.T, text string) (*searchResult, error) {
	return searchClusters(t.Context(), []*source{{client: s}}, triage.ParseQuery(text), noon)
}

func TestUndecodableResourcesAreSkippedAndNamed(t *testing.T) {
	g, stored := NewWithT(t), &storedResources{}
	stored.add("Suppression", "bad", map[string]any{"spec": map[string]any{"expiresAt": "2027-03-31t00:00:00z"}})
	stored.add("Suppression", "good", map[string]any{"spec": map[string]any{"expiresAt": "2027-03-31T00:00:00Z"}})
	stored.add("OperatingPolicy", candorv1alpha1.OperatingPolicyName, map[string]any{"spec": map[string]any{"mode": true}})
	stored.add("Finding", "bad", map[string]any{"status": map[string]any{"dueTime": "soon"}})

	l := &loader{client: stored}
	history, _, err := readHistory(t.Context(), l, new(newFinding("web", "HIGH")))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(history.Rules).To(ConsistOf(HaveField("Name", "good")))
	g.Expect(history.OperatingPolicy).To(BeNil())
	g.Expect(l.skipped).To(ConsistOf(
		ContainSubstring("spec.expiresAt in Suppression team-a/bad"), ContainSubstring("spec.mode in OperatingPolicy")))

	result, err := stored.search(t, xz)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Warnings).To(ConsistOf(ContainSubstring("status.dueTime in Finding team-a/bad")))

	_, err = getFinding(t.Context(), &loader{client: stored, namespace: "team-a"}, "bad")
	g.Expect(err).To(MatchError(ContainSubstring("status.dueTime in Finding team-a/bad")))
}

func TestASearchListsEachKindOnce(t *testing.T) {
	g, stored := NewWithT(t), &storedResources{}
	for i := range 50 {
		entries := []any{builder.Vulnerability(xz, "xz", "HIGH")}
		stored.items = append(stored.items, *builder.VulnerabilityReport("team-a", "StatefulSet", fmt.Sprint("db-", i), "app", entries))
	}
	result, err := stored.search(t, xz)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Items).To(HaveLen(50))
	g.Expect(result.Warnings).To(BeEmpty())
	g.Expect(stored.lists).To(Equal(15), "8 kinds of workloads, 3 of reports, 2 of policies, Leases and Findings")
}

func TestASearchCombinesClustersAndDescribesEachVulnerability(t *testing.T) {
	g, entry := NewWithT(t), builder.Vulnerability(xz, "xz", "HIGH")
	entry["title"], entry["score"], entry["primaryLink"] = "xz: backdoor", int64(10), "https://untrusted.example"
	eu := &storedResources{items: []unstructured.Unstructured{*builder.VulnerabilityReport("team-a", "StatefulSet", "db", "app", []any{entry})}}
	result, err := searchClusters(t.Context(), []*source{{context: "eu", client: eu}, {context: "us", client: &storedResources{}, namespace: "typo"}},
		triage.ParseQuery("xz"), noon)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Items).To(ConsistOf(HaveField("Cluster", "eu")))
	g.Expect(result.Warnings).To(ConsistOf(HavePrefix("us: Namespace typo has no workloads")))
	g.Expect(result.Vulnerabilities).To(ConsistOf(HaveField("Advisory",
		triage.Advisory{ID: xz, Title: "xz: backdoor", Score: 10, URL: "https://nvd.nist.gov/vuln/detail/" + xz})))
}

// deniedGets is a user who can only list.
type deniedGets struct{ client.Reader }

func (deniedGets) Get(_ context.Context, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
	return apierrors.NewForbidden(schema.GroupResource{}, key.Name, nil)
}

func TestCoverageTellsAMissingNamespaceFromAnEmptyOne(t *testing.T) {
	g, stored := NewWithT(t), &storedResources{items: make([]unstructured.Unstructured, 1)}
	stored.items[0].SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	stored.items[0].SetName("idle")
	check := func(c client.Reader, namespace string) ([]string, error) {
		return checkNamespace(t.Context(), &loader{client: c, namespace: namespace}, triage.Basis{})
	}
	g.Expect(check(stored, "idle")).To(BeEmpty())
	g.Expect(check(stored, "")).To(BeEmpty())
	g.Expect(check(stored, "idel")).Error().To(MatchError(HavePrefix("namespace idel does not exist")))
	g.Expect(check(deniedGets{stored}, "idel")).To(ConsistOf(HaveSuffix("Check its name.")))
}
