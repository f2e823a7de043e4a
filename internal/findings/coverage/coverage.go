// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package coverage determines which running containers a vulnerability scanner has reported on. The manager and the kubectl plugin both
// use it, so they agree about what is not scanned.
//
// A report covers the injected containers with its digest in all namespaces, because sidecars are scanned only where a template names them.
// A user who can write reports can therefore hide an unscanned sidecar in another namespace. With an empty report, "kubectl candor cve -A"
// also finds nothing in that container.
package coverage

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// Provider is the provider of the Findings about containers that are not covered.
const Provider = "coverage"

// Cause is the reason why a container is not covered. Findings store it as the ID of their entry.
type Cause string

// Causes.
const (
	NeverScanned    Cause = "NeverScanned"
	Injected        Cause = "InjectedContainer"
	InitContainer   Cause = "InitContainer"
	NotStarted      Cause = "NotStarted"
	ImageNotScanned Cause = "ImageNotScanned"
	ScanIncomplete  Cause = "ScanIncomplete"
	ReportInvalid   Cause = "ReportInvalid"
	OtherImage      Cause = "OtherImageRunning"
	ReportOutdated  Cause = "ReportOutdated"
	UnsupportedOS   Cause = "UnsupportedOS"
	ImageVolume     Cause = "ImageVolume"
)

// causes is sorted by the distance from being covered, farthest first.
var causes = []Cause{
	NeverScanned, Injected, InitContainer, NotStarted, ImageNotScanned, ScanIncomplete, ReportInvalid, OtherImage, ReportOutdated,
	UnsupportedOS, ImageVolume, "",
}

var descriptions = map[Cause]string{
	NeverScanned: "The container has no vulnerability report. Check that the scanner runs, covers the namespace and can pull the image.",
	Injected: "The image is injected into the Pod, and the scanner reads only pod templates. " +
		"One suspended CronJob with the image covers all Pods: see Scan an injected image in Candor's manual.",
	InitContainer: "By default, RHACS does not report on init containers. " +
		"Enable ROX_INIT_CONTAINER_SUPPORT if your version has it, or scan the image separately and suppress this Finding.",
	NotStarted: "No Pod has run the image yet, and RHACS scans it when the first one starts. " +
		"To have the image of a CronJob scanned before its next run, deploy the image by digest.",
	ImageNotScanned: "RHACS has not scanned the image. Check that it has an integration for the registry, and can pull the image.",
	ScanIncomplete: "RHACS has no vulnerability data for the image's operating system, or for one of its languages. " +
		"Use a base image that it supports.",
	ReportInvalid: "The vulnerability report is invalid or was omitted. See status.omitted in the policy.",
	OtherImage: "A pod runs another image than the scanned one. If a rollout is unfinished, complete or revert it. " +
		"Otherwise, deploy the image by digest.",
	ReportOutdated: "The vulnerability report is outdated. Check that the scanner is running, and can still pull the image.",
	UnsupportedOS: "The scanner cannot check the packages of the image's operating system. " +
		"Use an image with a system that it supports, or follow the publisher's advisories and suppress this Finding.",
	ImageVolume: "The Pod mounts the image as a volume, and the scanner reads only the images of containers. " +
		"Scan the image separately, and suppress this Finding.",
}

// Describe returns the cause and its remedy. The text names no pod, so a rollout does not change it.
func (c Cause) Describe() string { return descriptions[c] }

// Refines reports whether c is a more precise name for a cause that a Finding already has.
func (c Cause) Refines(reported Cause) bool {
	switch reported {
	case NeverScanned:
		return c == InitContainer || c == Injected
	case ReportInvalid:
		return c == ImageNotScanned || c == ScanIncomplete || c == NotStarted
	case ImageNotScanned:
		return c == NotStarted
	default:
		return false
	}
}

// causeOfPartial returns the reason why a partial report does not cover a container in pod.
func causeOfPartial(report findings.Report, pod *corev1.Pod) Cause {
	switch report.ScanGap {
	case findings.NoDigest:
		if reader.HasImage(pod, report.Subject.Container) { // the scanner has missed the start
			return ImageNotScanned
		}
		return NotStarted
	case findings.WholeImage:
		return ImageNotScanned
	case findings.SomePackages:
		return ScanIncomplete
	default:
		return ReportInvalid
	}
}

// needsOwnReport reports whether the scanner should have written a current report about the container's workload. Another workload's report
// cannot stand in, because it gives this one no Finding.
func (c Cause) needsOwnReport() bool {
	return c == NeverScanned || c == ReportInvalid || c == ReportOutdated
}

func (c Cause) isWorseThan(other Cause) bool {
	return slices.Index(causes, c) < slices.Index(causes, other)
}

// Container is a container of a workload. It counts once, however many pods run it.
type Container struct {
	Namespace string `json:"namespace"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Container string `json:"container"`
	// Image is the image of a pod that has the Cause.
	Image string `json:"image"`
	// Digest is the digest that this pod runs, if the container is injected. A scan of the tag can report another one.
	Digest string `json:"digest,omitempty"`
	// Cause is empty if the container is covered in all pods.
	Cause Cause `json:"cause,omitempty"`
	// Since is the creation time of the oldest pod that has the Cause.
	Since time.Time `json:"-"`
	// IsMatchedByTag is true if the container is covered, but a pod runs a digest that no report names.
	IsMatchedByTag bool `json:"matchedByTag,omitempty"`
	// SharedDigests lists the container's images that the reports about other containers describe.
	SharedDigests []string `json:"-"`
}

// Identity returns the identity of a provider's Finding about the container.
func (c Container) Identity(provider string) findings.Identity {
	return findings.Identity{Provider: provider, Namespace: c.Namespace, Kind: c.Kind, Name: c.Name, Container: c.Container}
}

// ImageToScan returns the name under which a scan of the image covers the container.
func (c Container) ImageToScan() string {
	if c.Digest == "" || strings.Contains(c.Image, "@") {
		return c.Image
	}
	return c.Image + "@" + c.Digest
}

// Cluster gives a Checker access to workloads and reports.
type Cluster interface {
	reader.Cluster
	// ImageReports returns the reports about an image, in all namespaces that the caller may read.
	ImageReports(reportType findings.ReportType, digest string) []findings.Report
	// TemplateImage returns a container's image in the pod template of its controller or workload, or an empty string if that is unknown.
	TemplateImage(ctx context.Context, id findings.Identity, controller reader.Ref) (string, error)
}

// Checker checks pods in any number of pages. It keeps one Container for each container of a workload, and no pods.
type Checker struct {
	Cluster Cluster
	// Types lists the types of vulnerability reports. A report of any of them covers a container.
	Types findings.ReportTypes
	// Findings holds the scanners' Findings, which name the images that were scanned before.
	Findings map[findings.Identity]*candorv1alpha1.Finding
	Now      time.Time
	// Views, if set, keeps the views that Add reads.
	Views map[findings.Identity]*reader.View

	containers map[findings.Identity]Container
}

// Add checks the containers and init containers of the pods that have neither finished nor been deleted. It skips the scanners' Jobs.
func (c *Checker) Add(ctx context.Context, pods []corev1.Pod) error {
	if c.containers == nil {
		c.containers = map[findings.Identity]Container{}
	}
	views := c.Views
	if views == nil {
		views = map[findings.Identity]*reader.View{}
	}
	for i := range pods {
		pod := &pods[i]
		if pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed {
			continue
		}
		if controller := reader.ControllerOf(pod); c.Types.IsScannerJob(controller.Kind, controller.Name) {
			continue
		}
		workload, err := c.findWorkload(ctx, pod)
		if err != nil {
			return err
		}
		c.addImageVolumes(pod, workload)
		for _, spec := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			container := Container{
				Namespace: pod.Namespace, Kind: workload.Kind, Name: workload.Name, Container: spec.Name, Image: spec.Image,
				Since: pod.CreationTimestamp.Time,
			}
			if container.Cause, container.IsMatchedByTag, err = c.checkOwnReports(ctx, pod, container, views); err != nil {
				return err
			}
			c.addSharedReports(pod, &container)
			if container.Cause == Injected {
				container.Digest = reader.RunningDigest(pod, spec.Name)
			}
			c.keepWorst(container)
		}
	}
	return nil
}

// Containers returns the containers of all pods so far, sorted by namespace, workload and name.
func (c *Checker) Containers() []Container {
	return slices.SortedFunc(maps.Values(c.containers), func(a, b Container) int {
		return cmp.Or(
			cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Container, b.Container))
	})
}

func (c *Checker) keepWorst(container Container) {
	id := container.Identity("")
	known, isKnown := c.containers[id]
	isOlder := container.Cause == known.Cause && container.Since.Before(known.Since)
	worst := known
	if !isKnown || isOlder || container.Cause.isWorseThan(known.Cause) {
		worst = container
	}
	worst.IsMatchedByTag = worst.Cause == "" && (known.IsMatchedByTag || container.IsMatchedByTag)
	worst.SharedDigests = slices.Compact(slices.Sorted(slices.Values(slices.Concat(known.SharedDigests, container.SharedDigests))))
	c.containers[id] = worst
}

// findWorkload returns the pod itself if it has no controller or has outlived it.
func (c *Checker) findWorkload(ctx context.Context, pod *corev1.Pod) (reader.Ref, error) {
	if controller := reader.ControllerOf(pod); controller != (reader.Ref{}) {
		workload, exists, err := reader.Reader{Cluster: c.Cluster}.Resolve(ctx, pod.Namespace, controller)
		if exists || err != nil {
			return workload, err
		}
	}
	return reader.Ref{Kind: reader.PodKind, Name: pod.Name}, nil
}

// checkOwnReports returns the best result of all report types for a container in one pod, and whether that rests on the tag alone.
func (c *Checker) checkOwnReports(
	ctx context.Context, pod *corev1.Pod, container Container, views map[findings.Identity]*reader.View,
) (best Cause, isMatchedByTag bool, err error) {
	best, isMatchedByDigest := NeverScanned, false
	for _, reportType := range c.Types {
		id := container.Identity(reportType.Provider)
		if views[id] == nil {
			view, err := reader.Reader{Cluster: c.Cluster}.Read(ctx, reportType, id)
			if err != nil {
				return "", false, err
			}
			views[id] = &view
		}
		cause := c.compare(reportType, *views[id], pod, id)
		if cause == NeverScanned {
			if cause, err = c.explainMissingReport(ctx, reportType, pod, id); err != nil {
				return "", false, err
			}
		}
		if best.isWorseThan(cause) {
			best = cause
		}
		if cause == "" && slices.ContainsFunc(reader.Digests(pod, id.Container), views[id].HasScanned) {
			isMatchedByDigest = true
		}
	}
	return best, best == "" && !isMatchedByDigest && reader.HasImage(pod, container.Container), nil
}

// addSharedReports improves the result for a container in one pod with the reports about other containers that have its digest.
func (c *Checker) addSharedReports(pod *corev1.Pod, container *Container) {
	if container.Cause == "" && !container.IsMatchedByTag {
		return
	}
	for _, digest := range reader.Digests(pod, container.Container) {
		for _, reportType := range c.Types {
			reports := c.Cluster.ImageReports(reportType, digest)
			if len(reports) == 0 {
				continue
			}
			container.SharedDigests = append(container.SharedDigests, digest)
			if container.Cause.needsOwnReport() {
				continue
			}
			if cause := c.rate(reports, pod); !cause.isWorseThan(container.Cause) {
				container.Cause = cause
				container.IsMatchedByTag = false
			}
		}
	}
}

// compare checks a container in one pod against the usable reports about its workload.
func (c *Checker) compare(reportType findings.ReportType, view reader.View, pod *corev1.Pod, id findings.Identity) Cause {
	if view.Report == nil {
		return NeverScanned
	}
	digest := reader.RunningDigest(pod, id.Container)
	isRevisionUnreported := view.Gap != nil && slices.Contains(view.Unreported(), reader.ControllerOf(pod))
	if isRevisionUnreported && digest != "" && !slices.ContainsFunc(reader.Digests(pod, id.Container), view.HasScanned) {
		return NeverScanned // another revision's tag says nothing about this one
	}
	if gap := view.CheckPods(reportType, []corev1.Pod{*pod}, candorv1alpha1.Artifact{}, true, scannedDigests(view, c.Findings[id])...); gap != nil {
		if gap.IsUnscanned || isRevisionUnreported || isPlanned(pod) {
			return NeverScanned
		}
		// A node keeps its first digest for an image, even if the tag has since moved to another index with the same image.
		isPulledWithScan := func(image reader.RunningImage) bool { return image.IsPulledWithScan }
		if !slices.ContainsFunc(view.RunningImages(reader.StartedContainers([]corev1.Pod{*pod})), isPulledWithScan) {
			return OtherImage
		}
	}
	return c.rate(prefer(view.Reports(), func(r findings.Report) bool { return digest != "" && r.Artifact.Digest == digest }), pod)
}

// scannedDigests returns the images that f, which may be nil, has had entries for.
func scannedDigests(view reader.View, f *candorv1alpha1.Finding) []string {
	if f == nil || f.Spec.Evidence == nil {
		return nil
	}
	return slices.Concat([]string{f.Spec.Evidence.Artifact.Digest}, view.EarlierImages(&f.Spec), f.Spec.Tracking.Digests)
}

// rate judges the latest of the reports that describe the image of one of pod's containers.
func (c *Checker) rate(reports []findings.Report, pod *corev1.Pod) Cause {
	reports = prefer(reports, func(r findings.Report) bool { return !r.IsPartial })
	switch latest := slices.MaxFunc(reports, func(a, b findings.Report) int { return a.Updated.Compare(b.Updated) }); {
	case latest.IsPartial:
		return causeOfPartial(latest, pod)
	case IsOutdated(latest.Updated, latest.Lifetime, c.Now):
		return ReportOutdated
	case latest.IsOSUnsupported || RunsOnWindows(pod):
		return UnsupportedOS
	default:
		return ""
	}
}

// RunsOnWindows reports whether a pod asks for Windows. The report on such an image looks like that on one without an operating system.
func RunsOnWindows(pod *corev1.Pod) bool {
	if pod.Spec.OS != nil {
		return pod.Spec.OS.Name == corev1.Windows
	}
	return pod.Spec.NodeSelector[corev1.LabelOSStable] == string(corev1.Windows)
}

// prefer returns the matching reports, or all reports if none matches.
func prefer(reports []findings.Report, matches func(findings.Report) bool) []findings.Report {
	if !slices.ContainsFunc(reports, matches) {
		return reports
	}
	return slices.DeleteFunc(slices.Clone(reports), func(r findings.Report) bool { return !matches(r) })
}

func (c *Checker) explainMissingReport(
	ctx context.Context, reportType findings.ReportType, pod *corev1.Pod, id findings.Identity,
) (Cause, error) {
	workload := reader.Ref{Kind: id.Kind, Name: id.Name}
	controller := cmp.Or(reader.ControllerOf(pod), workload)
	cause := NeverScanned
	for _, resource := range []reader.Ref{controller, workload, {Kind: reader.PodKind, Name: pod.Name}} {
		reports, err := c.Cluster.Reports(ctx, reportType, id.Namespace, resource)
		if err != nil {
			return "", err
		}
		if i := slices.IndexFunc(reports, func(r findings.Report) bool { return r.IsPartial && r.Subject.Container == id.Container }); i >= 0 {
			return causeOfPartial(reports[i], pod), nil
		}
		if len(reports) > 0 && c.isOmittedInitContainer(pod, id.Container) {
			cause = InitContainer
		}
	}
	if workload.Kind == reader.PodKind {
		return cause, nil
	}
	isInjected, err := c.isInjected(ctx, id, controller)
	if isInjected {
		return Injected, err
	}
	return cause, err
}

// placeholderImage is the image that Istio replaces with its proxy, as in the templates of its gateways.
const placeholderImage = "auto"

// isInjected reports whether a container gets its image only when the pod is created.
func (c *Checker) isInjected(ctx context.Context, id findings.Identity, controller reader.Ref) (bool, error) {
	if isAdded, err := c.Cluster.LacksContainer(ctx, id.Namespace, controller, id.Container); isAdded || err != nil {
		return isAdded, err
	}

	image, err := c.Cluster.TemplateImage(ctx, id, controller)
	return image == placeholderImage, err
}

// isOmittedInitContainer reports whether a container is an init container, and none of the scanners reports on those.
func (c *Checker) isOmittedInitContainer(pod *corev1.Pod, name string) bool {
	isInit := slices.ContainsFunc(pod.Spec.InitContainers, func(spec corev1.Container) bool { return spec.Name == name })
	return isInit && !slices.ContainsFunc(c.Types, func(t findings.ReportType) bool { return !t.OmitsInitContainers })
}
