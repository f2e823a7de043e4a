// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/memory/sharedvalue"
)

// Part holds what a Search needs from one workload, Pod or report. It applies no policy or rule. It never changes after ShareEntries,
// so several Searches can share it.
type Part interface{ addTo(*Search) }

// Add adds a Part to the inventory. Set s.Keep first, because Add applies it to the entries of a report. Adding a Part again does not
// replace it.
func (s *Search) Add(p Part) { p.addTo(s) }

type objectPart struct {
	namespace  string
	object     reader.Object
	labels     labels.Set
	containers []string
	// images has an element for each container, unless the resource is only a revision.
	images []string
	// planned holds the pod that a CronJob is going to start.
	planned []corev1.Pod
}

// WorkloadKinds lists the kinds that NewObjectPart reads.
var WorkloadKinds = slices.Concat(reader.ObjectKinds, []string{cronJobKind, "DaemonSet", "StatefulSet"})

const cronJobKind = "CronJob"

// ObjectPartFields lists the paths that NewObjectPart needs in addition to the metadata.
var ObjectPartFields = slices.Concat(
	reader.ObjectFields, []string{"spec.suspend", "spec.jobTemplate.spec.template.metadata.labels"},
	sparse.Under("spec.template.spec", "initContainers.name", "initContainers.image", "containers.name", "containers.image"),
	sparse.Under("spec.jobTemplate.spec.template.spec",
		"initContainers.name", "initContainers.image", "containers.name", "containers.image", "os", "nodeSelector",
		"volumes.name", "volumes.image.reference"))

// NewObjectPart reads a resource of one of the WorkloadKinds.
func NewObjectPart(resource *unstructured.Unstructured) Part {
	p := &objectPart{namespace: resource.GetNamespace(), object: reader.ObjectOf(resource)}
	if p.canBeWorkload() {
		p.labels = resource.GetLabels()
	}
	podSpec := []string{"spec", "template", "spec"}
	if p.object.Kind == cronJobKind {
		podSpec = []string{"spec", "jobTemplate", "spec", "template", "spec"}
		var cronJob batchv1.CronJob
		if runtime.DefaultUnstructuredConverter.FromUnstructured(resource.Object, &cronJob) == nil {
			p.planned = coverage.PlannedPods(cronJob)
		}
	}
	for _, field := range []string{"initContainers", "containers"} {
		value, _, _ := unstructured.NestedFieldNoCopy(resource.Object, append(podSpec, field)...)
		items, _ := value.([]any)
		for _, item := range items {
			fields, _ := item.(map[string]any)
			name, _ := fields["name"].(string)
			image, _ := fields["image"].(string)
			p.containers = append(p.containers, name)
			if p.canBeWorkload() {
				p.images = append(p.images, image)
			}
		}
	}
	return p
}

// canBeWorkload is false for a revision: a Deployment, ReplicaSet, ReplicationController or Job (reader.ObjectKinds) that has an owner.
func (p *objectPart) canBeWorkload() bool {
	return p.object.Owner == (reader.Ref{}) || !slices.Contains(reader.ObjectKinds, p.object.Kind)
}

func (p *objectPart) addTo(s *Search) {
	c, o := s.inventory, p.object
	self, owner := key{p.namespace, o.Ref}, key{p.namespace, o.Owner}
	if slices.Contains(reader.ObjectKinds, o.Kind) {
		c.objects[self], c.owned[owner] = o, append(c.owned[owner], o)
	}
	if p.canBeWorkload() {
		c.labels[self] = p.labels
		c.templateImages[self] = p.images
	}
	c.containers[self], c.planned = p.containers, append(c.planned, p.planned...)
}

type podPart struct {
	pod        corev1.Pod
	labels     *labels.Set
	containers []string
}

// podLabels lets the pods of a revision share their labels.
var podLabels sharedvalue.Pool[labels.Set]

// PodPartFields lists the paths that NewPodPart needs in addition to the metadata.
var PodPartFields = []string{
	"metadata.deletionTimestamp", "status.phase", "status.startTime", "spec.os", "spec.nodeSelector",
	"spec.initContainers.imagePullPolicy", "spec.containers.imagePullPolicy",
	"spec.initContainers.name", "spec.initContainers.image", "spec.containers.name", "spec.containers.image",
	"status.initContainerStatuses.name", "status.initContainerStatuses.imageID",
	"status.containerStatuses.name", "status.containerStatuses.imageID",
	"spec.volumes.name", "spec.volumes.image.reference",
}

// NewPodPart keeps only the fields that the reader uses, because a cluster can have many large pods.
func NewPodPart(pod *corev1.Pod) Part {
	p := &podPart{pod: corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: pod.Namespace, Name: pod.Name, OwnerReferences: pod.OwnerReferences, DeletionTimestamp: pod.DeletionTimestamp,
		},
		Status: corev1.PodStatus{Phase: pod.Status.Phase, StartTime: pod.Status.StartTime},
	}}
	if coverage.RunsOnWindows(pod) {
		p.pod.Spec.OS = &corev1.PodOS{Name: corev1.Windows}
	}
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		kept := corev1.Container{Name: container.Name, Image: container.Image, ImagePullPolicy: container.ImagePullPolicy}
		p.pod.Spec.Containers = append(p.pod.Spec.Containers, kept)
		p.containers = append(p.containers, container.Name)
	}
	// Both lists share one array.
	all, initCount := p.pod.Spec.Containers, len(pod.Spec.InitContainers)
	p.pod.Spec.InitContainers, p.pod.Spec.Containers = all[:initCount:initCount], all[initCount:]
	for _, s := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		status := corev1.ContainerStatus{Name: s.Name, ImageID: s.ImageID}
		p.pod.Status.ContainerStatuses = append(p.pod.Status.ContainerStatuses, status)
	}
	p.pod.Spec.Volumes = coverage.ImageVolumes(pod)
	p.labels = podLabels.Share(new(labels.Set(pod.Labels)))
	p.pod.Labels = *p.labels
	return p
}

func (p *podPart) addTo(s *Search) {
	self := key{p.pod.Namespace, reader.Ref{Kind: reader.PodKind, Name: p.pod.Name}}
	// A Pod without a controller is a workload of its own.
	if reader.ControllerOf(&p.pod) == (reader.Ref{}) {
		s.inventory.labels[self] = *p.labels
	}
	s.inventory.pods[self], s.inventory.containers[self] = &p.pod, p.containers
}

type reportPart struct {
	provider string
	reports  []findings.Report
	content  *reportContent
	// invalid describes an invalid report. isUnreadable is true if that report may refer to any workload.
	invalid      string
	isUnreadable bool
}

// ReportPartFields returns the paths that NewReportPart needs in addition to the metadata.
func ReportPartFields(t findings.ReportType) []string {
	if t.Describe == nil {
		return t.Fields
	}
	return slices.Concat(t.Fields, []string{t.List + ".title", t.List + ".score", t.List + ".packagePURL"})
}

// NewReportPart reads a report of one of the SearchedReportTypes. The valid entries of a partly invalid report are searched too.
func NewReportPart(reportType findings.ReportType, object *unstructured.Unstructured) Part {
	p := &reportPart{provider: reportType.Provider, content: &reportContent{}}
	list := takeList(reportType, object)
	if reportType.Describe != nil {
		p.content.Descriptions = slices.Collect(reportType.Describe(object))
	}
	reports, drop := reportType.Read(object)
	switch {
	case drop == nil || drop.Reason == findings.DropOwnReport:
		// The report is valid. Results that Candor itself has published only repeat the Findings, so dropping them loses nothing.
	case drop.Reason == findings.DropScanJob:
		// The report is about a Job that scans an image, not about a workload.
		return p
	default:
		// The report is partly or wholly invalid. If it is about one known resource, package reader names the gap for that container. If it names
		// no resource, or is of a type that several tools share, the invalid part can be about any workload.
		p.isUnreadable = len(reports) == 0 || reportType.IsCombined
		p.invalid = fmt.Sprintf("%s %s/%s (%s)", object.GetKind(), object.GetNamespace(), object.GetName(), drop.Detail)
	}
	// The entries move to the content, so that reports can share them. addTo puts them back.
	for _, report := range reports {
		p.content.Entries, report.Entries = append(p.content.Entries, report.Entries), nil
		report.Passed = nil // no search needs them
		p.reports = append(p.reports, report)
	}
	if drop == nil && list.items != nil {
		p.shareList(list)
	}
	return p
}

func (p *reportPart) addTo(s *Search) {
	if p.invalid != "" {
		s.inventory.invalid = append(s.inventory.invalid, p.invalid)
	}
	if p.isUnreadable {
		s.inventory.unreadable = append(s.inventory.unreadable, p.invalid)
	}
	if p.content.list != (sharedvalue.Key{}) {
		p.addListed(s)
		return
	}

	for _, d := range p.content.Descriptions {
		s.inventory.addDescription(d)
	}
	for i, report := range p.reports {
		report.Entries = s.keep(&report, p.content.Entries[i])
		s.inventory.addReport(p.provider, report)
	}
}

// addListed adds a report whose content has a list key. Only the first report about an image needs any work for each entry.
func (p *reportPart) addListed(s *Search) {
	report := p.reports[0]
	scan := scanKey{p.content.list, report.Artifact.Digest}
	if _, isKnown := s.inventory.kept[scan]; !isKnown {
		for _, shared := range p.content.shared {
			s.inventory.addDescription(shared.Value())
		}
		s.inventory.described[scan.digest] = append(s.inventory.described[scan.digest], p.content.shared)
		s.inventory.kept[scan] = s.keep(&report, p.content.Entries[0])
	}

	report.Entries = s.inventory.kept[scan]
	s.inventory.addReport(p.provider, report)
}

// keep returns those of a report's entries that s needs.
func (s *Search) keep(report *findings.Report, entries []findings.Entry) []findings.Entry {
	// A partial report keeps all entries, because package reader would treat it as unusable if none were left.
	if report.IsPartial || s.Keep == nil {
		return entries
	}
	return s.Keep(entries)
}
