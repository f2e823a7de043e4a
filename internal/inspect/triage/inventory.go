// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"
	"sync"
	"time"
	"unique"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/memory/sharedvalue"
)

// key identifies a resource across namespaces.
type key struct {
	namespace string
	reader.Ref
}

// providerNamespace identifies one provider's reports in a namespace.
type providerNamespace struct{ provider, namespace string }

// imageKey identifies one provider's reports about an image.
type imageKey struct{ provider, digest string }

// scanKey identifies a list of entries about an image.
type scanKey struct {
	list   sharedvalue.Key
	digest string
}

// inventory implements coverage.Cluster with resources that were listed in advance, so that packages reader and coverage, which have
// the rules, judge reports as they do in the manager. It makes no requests. Search.Add fills it, with the code in parts.go.
type inventory struct {
	// types holds the SearchedReportTypes, and those that were fetched.
	types   findings.ReportTypes
	objects map[key]reader.Object
	owned   map[key][]reader.Object
	pods    map[key]*corev1.Pod
	// planned holds the pods that CronJobs are going to start.
	planned []corev1.Pod
	// containers holds the container names of each object and pod.
	containers map[key][]string
	// templateImages holds the images of the containers of the objects that can be workloads.
	templateImages map[key][]string
	// labels holds the labels of the objects and pods that can be workloads.
	labels  map[key]labels.Set
	reports map[providerNamespace]map[reader.Ref][]findings.Report
	// kept holds the entries that the reports with equal lists share.
	kept map[scanKey][]findings.Entry
	// images holds the subjects whose reports name each image.
	images map[imageKey][]key
	// listedIn has an element for each kind that could not be listed in all namespaces. It reports whether the kind was listed in one.
	listedIn map[string]func(namespace string) bool
	// packageURLs and advisories hold the facts in the reports that entries omit.
	packageURLs map[installedPackage]string
	advisories  map[string]Advisory
	// described replaces packageURLs for the reports that share their descriptions. It has the lists for each digest.
	described map[string][][]unique.Handle[findings.Description]
	// invalid describes all invalid reports, and unreadable those that may refer to any workload.
	invalid, unreadable []string
	// checked caches the result of checkCoverage.
	checked []coverage.Container
	// checkedViews holds the views that checkCoverage has read.
	checkedViews map[findings.Identity]*reader.View
	// views maps any other findings.Identity to the *reader.View that read has returned for it.
	views sync.Map
	// skipped holds the namespaces that checkCoverage has omitted, and scanned those that it must not omit.
	skipped, scanned sets.Set[string]
}

func newInventory() *inventory {
	return &inventory{
		objects: map[key]reader.Object{}, owned: map[key][]reader.Object{}, pods: map[key]*corev1.Pod{}, containers: map[key][]string{},
		reports: map[providerNamespace]map[reader.Ref][]findings.Report{}, images: map[imageKey][]key{}, listedIn: map[string]func(string) bool{},
		packageURLs: map[installedPackage]string{}, advisories: map[string]Advisory{}, labels: map[key]labels.Set{},
		templateImages: map[key][]string{}, kept: map[scanKey][]findings.Entry{}, types: SearchedReportTypes(), scanned: sets.New[string](),
		described: map[string][][]unique.Handle[findings.Description]{},
	}
}

func (c *inventory) isUnlisted(namespace, kind string) bool {
	isListed, isLimited := c.listedIn[kind]
	return isLimited && !isListed(namespace)
}

func (c *inventory) addReport(provider string, report findings.Report) {
	in := providerNamespace{provider, report.Subject.Namespace}
	subject := reader.Ref{Kind: report.Subject.Kind, Name: report.Subject.Name}
	if c.reports[in] == nil {
		c.reports[in] = map[reader.Ref][]findings.Report{}
	}
	c.reports[in][subject] = append(c.reports[in][subject], report)
	if image := (imageKey{provider, report.Artifact.Digest}); image.digest != "" {
		c.images[image] = append(c.images[image], key{in.namespace, subject})
	}
}

// read returns what the reports show about an identity. It caches the result, so add all Parts before the first call.
func (c *inventory) read(ctx context.Context, reportType findings.ReportType, id findings.Identity) (*reader.View, error) {
	if view := c.checkedViews[id]; view != nil {
		return view, nil
	}
	if view, isKnown := c.views.Load(id); isKnown {
		return view.(*reader.View), nil
	}
	view, err := reader.Reader{Cluster: c}.Read(ctx, reportType, id)
	if err == nil {
		c.views.Store(id, &view)
	}
	return &view, err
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

// belongsToScanner reports whether a resource is one of a scanner's own Jobs, or a pod of one.
func (c *inventory) belongsToScanner(resource key) bool {
	job := resource.Ref
	if pod := c.pods[resource]; pod != nil {
		job = reader.ControllerOf(pod)
	}
	return reportTypes.IsScannerJob(job.Kind, job.Name)
}

// listIdle returns the containers of the workloads that can start pods and have none, as identities without a provider.
func (c *inventory) listIdle(ctx context.Context, running sets.Set[findings.Identity]) (sets.Set[findings.Identity], error) {
	active, idle := sets.New[key](), sets.New[findings.Identity]()
	for id := range running {
		active.Insert(key{id.Namespace, reader.Ref{Kind: id.Kind, Name: id.Name}})
	}
	for resource, containers := range c.containers {
		// A Pod or a Job does not start again. If the Pods are unlisted, their absence does not show that a workload is idle.
		hasEnded := resource.Kind == reader.PodKind || resource.Kind == "Job" || c.objects[resource].IsTerminating
		if hasEnded || c.isUnlisted(resource.namespace, reader.PodKind) {
			continue
		}
		workload, exists, err := reader.Reader{Cluster: c}.Resolve(ctx, resource.namespace, resource.Ref)
		if err != nil {
			return nil, err
		}

		// A revision can have containers that its workload no longer has. It counts only for a custom resource, whose template is unknown.
		_, hasTemplate := findings.WorkloadKinds[workload.Kind]
		isOldTemplate := hasTemplate && workload != resource.Ref
		if !exists || isOldTemplate || active.Has(key{resource.namespace, workload}) {
			continue
		}
		for _, container := range containers {
			idle.Insert(findings.Identity{Namespace: resource.namespace, Kind: workload.Kind, Name: workload.Name, Container: container})
		}
	}
	return idle, nil
}

// templateImage returns the image of a container in its workload's pod template, or an empty string if the template is unknown.
func (c *inventory) templateImage(id findings.Identity) string {
	workload := key{id.Namespace, reader.Ref{Kind: id.Kind, Name: id.Name}}
	images, i := c.templateImages[workload], slices.Index(c.containers[workload], id.Container)
	if i < 0 || i >= len(images) {
		return ""
	}
	return images[i]
}

// checkCoverage returns the containers that run or are planned, outside the skipped namespaces, each with its Cause. The first call
// fills the caches, so it must follow the last Add, and must not be concurrent with other calls. Later calls return the same result and
// ignore their arguments.
func (c *inventory) checkCoverage(
	ctx context.Context, list []candorv1alpha1.Finding, scanners Scanners, now time.Time,
) ([]coverage.Container, error) {
	if c.checked != nil {
		return c.checked, nil
	}
	checker := coverage.Checker{Cluster: c, Now: now, Types: slices.DeleteFunc(slices.Clone(c.types), func(t findings.ReportType) bool {
		isUnused := scanners.UsesOnlyOthers(t.Provider) && !c.hasReportsOf(t.Provider)
		return t.Class != findings.ClassVulnerability || isUnused
	})}
	c.checkedViews = make(map[findings.Identity]*reader.View, len(list))
	checker.Views = c.checkedViews
	checker.Findings = make(map[findings.Identity]*candorv1alpha1.Finding, len(list))
	for i := range list {
		checker.Findings[findings.IdentityOf(&list[i])] = &list[i]
	}
	pods := make([]corev1.Pod, 0, len(c.pods)+len(c.planned))
	for _, pod := range slices.SortedFunc(maps.Values(c.pods), func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) }) {
		pods = append(pods, *pod)
	}
	pods = append(pods, c.planned...)
	c.skipped = c.findSkipped(pods, list, checker.Types)
	pods = slices.DeleteFunc(pods, func(pod corev1.Pod) bool { return c.skipped.Has(pod.Namespace) })
	if err := checker.Add(ctx, pods); err != nil {
		return nil, err
	}
	c.checked = append([]coverage.Container{}, checker.Containers()...)
	return c.checked, nil
}

func (c *inventory) hasReportsOf(provider string) bool {
	for in := range c.reports {
		if in.provider == provider {
			return true
		}
	}
	return false
}

// findSkipped returns the platform's namespaces, such as kube-system, that have neither a scanner's report nor an open Finding about a
// scan. Coverage omits them. If all Pods are in the platform's namespaces, the user has selected those, so none is skipped.
func (c *inventory) findSkipped(pods []corev1.Pod, list []candorv1alpha1.Finding, scanners findings.ReportTypes) sets.Set[string] {
	skipped, hasOthers := sets.New[string](), false
	for i := range pods {
		hasOthers = hasOthers || !coverage.IsPlatformNamespace(pods[i].Namespace)
	}
	if !hasOthers {
		return skipped
	}
	for resource := range c.containers {
		hasReports := func(t findings.ReportType) bool {
			return len(c.reports[providerNamespace{t.Provider, resource.namespace}]) > 0
		}
		if coverage.IsPlatformNamespace(resource.namespace) && !slices.ContainsFunc(scanners, hasReports) {
			skipped.Insert(resource.namespace)
		}
	}
	// The plugin cannot read the reports of all scanners. An open Finding about a scan also shows that a namespace is meant to be scanned.
	for i := range list {
		f := &list[i]
		isAboutAScan := IsUnscanned(f) || HasPackages(f)
		if isAboutAScan && verify.IsOpen(outcomeOf(f)) {
			skipped.Delete(f.Namespace)
		}
	}
	return skipped.Difference(c.scanned)
}

// Object implements reader.Cluster. A resource of an unlisted kind is assumed to be a workload, so that its reports count.
func (c *inventory) Object(_ context.Context, namespace string, resource reader.Ref) (reader.Object, bool, error) {
	o, exists := c.objects[key{namespace, resource}]
	return o, exists || c.isUnlisted(namespace, resource.Kind), nil
}

// Owned implements reader.Cluster.
func (c *inventory) Owned(_ context.Context, namespace string, owner reader.Ref) ([]reader.Object, error) {
	return slices.Clone(c.owned[key{namespace, owner}]), nil
}

// PodController implements reader.Cluster. If pods are unlisted, each pod is assumed to be a workload.
func (c *inventory) PodController(_ context.Context, namespace, name string) (reader.Ref, bool, error) {
	pod, exists := c.pods[key{namespace, reader.Ref{Kind: reader.PodKind, Name: name}}]
	if !exists {
		return reader.Ref{}, c.isUnlisted(namespace, reader.PodKind), nil
	}
	return reader.ControllerOf(pod), true, nil
}

// PodLifetime implements reader.Cluster. A search lists the reports about finished pods too, so an inventory does not keep their times.
func (*inventory) PodLifetime(context.Context, string, string) (reader.Lifetime, error) {
	return reader.Lifetime{}, nil
}

// Exists implements reader.Cluster. It finds a workload only if that directly controls a Pod, as a DaemonSet or StatefulSet does.
func (c *inventory) Exists(_ context.Context, namespace string, workload reader.Ref) (bool, error) {
	for resource := range c.pods {
		if resource.namespace == namespace && reader.ControllerOf(c.pods[resource]) == workload {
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

// TemplateImage implements coverage.Cluster.
func (c *inventory) TemplateImage(_ context.Context, id findings.Identity, _ reader.Ref) (string, error) {
	return c.templateImage(id), nil
}

// Reports implements reader.Cluster.
func (c *inventory) Reports(
	_ context.Context, reportType findings.ReportType, namespace string, resource reader.Ref,
) ([]findings.Report, error) {
	return c.reports[providerNamespace{reportType.Provider, namespace}][resource], nil
}

// ImageReports implements coverage.Cluster.
func (c *inventory) ImageReports(reportType findings.ReportType, digest string) []findings.Report {
	var reports []findings.Report
	for _, subject := range c.images[imageKey{reportType.Provider, digest}] {
		for _, report := range c.reports[providerNamespace{reportType.Provider, subject.namespace}][subject.Ref] {
			if report.Artifact.Digest == digest {
				reports = append(reports, report)
			}
		}
	}
	return reports
}

// ReportedPods implements reader.Cluster.
func (c *inventory) ReportedPods(_ context.Context, reportType findings.ReportType, namespace string, _ iter.Seq[reader.Ref]) ([]string, error) {
	var names []string
	for subject := range c.reports[providerNamespace{reportType.Provider, namespace}] {
		if subject.Kind == reader.PodKind {
			names = append(names, subject.Name)
		}
	}
	slices.Sort(names)
	return names, nil
}
