// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// key identifies a resource across namespaces.
type key struct {
	namespace string
	reader.Ref
}

// scope identifies one provider's reports in a namespace.
type scope struct{ provider, namespace string }

// inventory implements reader.Cluster with resources that were listed in advance.
type inventory struct {
	objects map[key]reader.Object
	owned   map[key][]reader.Object
	pods    map[key]corev1.Pod
	// containers holds the container names of each object and pod.
	containers map[key][]string
	// labels holds the labels of the objects and pods that can be workloads.
	labels  map[key]labels.Set
	reports map[scope]map[reader.Ref][]findings.Report
	// unlisted holds the kinds that could not be listed.
	unlisted sets.Set[string]
	// packageURLs and advisories hold the facts in the reports that entries omit.
	packageURLs map[installedPackage]string
	advisories  map[string]Advisory
	// unreadable describes the invalid reports that may refer to any workload.
	unreadable []string
	// checked caches the result of checkCoverage.
	checked []coverage.Container
}

func newInventory() *inventory {
	return &inventory{
		objects: map[key]reader.Object{}, owned: map[key][]reader.Object{}, pods: map[key]corev1.Pod{}, containers: map[key][]string{},
		reports: map[scope]map[reader.Ref][]findings.Report{}, unlisted: sets.New[string](),
		packageURLs: map[installedPackage]string{}, advisories: map[string]Advisory{}, labels: map[key]labels.Set{},
	}
}

func (c *inventory) addObject(resource *unstructured.Unstructured) {
	o := reader.ObjectOf(resource)
	self, owner := key{resource.GetNamespace(), o.Ref}, key{resource.GetNamespace(), o.Owner}
	if slices.Contains(reader.ObjectKinds, o.Kind) {
		c.objects[self], c.owned[owner] = o, append(c.owned[owner], o)
	}
	if o.Owner == (reader.Ref{}) || !slices.Contains(reader.ObjectKinds, o.Kind) {
		c.labels[self] = resource.GetLabels()
	}
	for _, field := range []string{"initContainers", "containers"} {
		value, _, _ := unstructured.NestedFieldNoCopy(resource.Object, "spec", "template", "spec", field)
		items, _ := value.([]any)
		for _, item := range items {
			fields, _ := item.(map[string]any)
			if name, ok := fields["name"].(string); ok {
				c.containers[self] = append(c.containers[self], name)
			}
		}
	}
}

// addPod stores only the fields that the reader uses, because a cluster can have many large pods.
func (c *inventory) addPod(pod *corev1.Pod) {
	self := key{pod.Namespace, reader.Ref{Kind: reader.PodKind, Name: pod.Name}}
	stored := corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: pod.Namespace, Name: pod.Name, OwnerReferences: pod.OwnerReferences, DeletionTimestamp: pod.DeletionTimestamp,
		},
		Status: corev1.PodStatus{Phase: pod.Status.Phase},
	}
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		stored.Spec.Containers = append(stored.Spec.Containers, corev1.Container{Name: container.Name, Image: container.Image})
		c.containers[self] = append(c.containers[self], container.Name)
	}
	for _, s := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		status := corev1.ContainerStatus{Name: s.Name, ImageID: s.ImageID, ContainerID: s.ContainerID}
		stored.Status.ContainerStatuses = append(stored.Status.ContainerStatuses, status)
	}
	if reader.ControllerOf(pod) == (reader.Ref{}) {
		c.labels[self] = pod.Labels
	}
	c.pods[self] = stored
}

func (c *inventory) addReport(provider string, report findings.Report) {
	in, subject := scope{provider, report.Subject.Namespace}, reader.Ref{Kind: report.Subject.Kind, Name: report.Subject.Name}
	if c.reports[in] == nil {
		c.reports[in] = map[reader.Ref][]findings.Report{}
	}
	c.reports[in][subject] = append(c.reports[in][subject], report)
}

// listRunning returns the objects that have replicas, and the pods that have neither finished nor been deleted.
func (c *inventory) listRunning() []key {
	var running []key
	for resource, o := range c.objects {
		if o.HasReplicas && !o.IsTerminating {
			running = append(running, resource)
		}
	}
	for resource := range c.pods {
		phase := c.pods[resource].Status.Phase
		if c.pods[resource].DeletionTimestamp == nil && phase != corev1.PodSucceeded && phase != corev1.PodFailed {
			running = append(running, resource)
		}
	}
	return running
}

// checkCoverage returns the running containers. The first call must follow the last change, and must not be concurrent with others.
func (c *inventory) checkCoverage(ctx context.Context, now time.Time) ([]coverage.Container, error) {
	if c.checked != nil {
		return c.checked, nil
	}
	checker := coverage.Checker{Cluster: c, Now: now, Types: slices.DeleteFunc(SearchedReportTypes(), func(t findings.ReportType) bool {
		return t.Class != findings.ClassVulnerability
	})}
	pods := slices.SortedFunc(maps.Values(c.pods), func(a, b corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	if err := checker.Add(ctx, pods); err != nil {
		return nil, err
	}
	c.checked = append([]coverage.Container{}, checker.Containers()...)
	return c.checked, nil
}

// Object implements reader.Cluster. A resource of an unlisted kind is assumed to be a workload, so that its reports count.
func (c *inventory) Object(_ context.Context, namespace string, resource reader.Ref) (reader.Object, bool, error) {
	o, exists := c.objects[key{namespace, resource}]
	return o, exists || c.unlisted.Has(resource.Kind), nil
}

// Owned implements reader.Cluster.
func (c *inventory) Owned(_ context.Context, namespace string, owner reader.Ref) ([]reader.Object, error) {
	return slices.Clone(c.owned[key{namespace, owner}]), nil
}

// PodController implements reader.Cluster. If pods are unlisted, each pod is assumed to be a workload.
func (c *inventory) PodController(_ context.Context, namespace, name string) (reader.Ref, bool, error) {
	pod, exists := c.pods[key{namespace, reader.Ref{Kind: reader.PodKind, Name: name}}]
	return reader.ControllerOf(&pod), exists || c.unlisted.Has(reader.PodKind), nil
}

// Exists implements reader.Cluster. A DaemonSet or StatefulSet is known only through its pods.
func (c *inventory) Exists(_ context.Context, namespace string, workload reader.Ref) (bool, error) {
	for resource := range c.pods {
		if resource.namespace == namespace && reader.ControllerOf(new(c.pods[resource])) == workload {
			return true, nil
		}
	}
	return false, nil
}

// LacksContainer implements reader.Cluster.
func (c *inventory) LacksContainer(_ context.Context, namespace string, resource reader.Ref, container string) (bool, error) {
	names := c.containers[key{namespace, resource}]
	return len(names) > 0 && !slices.Contains(names, container), nil
}

// Reports implements reader.Cluster.
func (c *inventory) Reports(
	_ context.Context, reportType findings.ReportType, namespace string, resource reader.Ref,
) ([]findings.Report, error) {
	return c.reports[scope{reportType.Provider, namespace}][resource], nil
}

// ReportedPods implements reader.Cluster.
func (c *inventory) ReportedPods(_ context.Context, reportType findings.ReportType, namespace string, _ iter.Seq[reader.Ref]) ([]string, error) {
	var names []string
	for subject := range c.reports[scope{reportType.Provider, namespace}] {
		if subject.Kind == reader.PodKind {
			names = append(names, subject.Name)
		}
	}
	slices.Sort(names)
	return names, nil
}
