// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package reader determines which reports describe what a workload is running. The manager and the kubectl plugin both use it, so they
// agree about rollouts.
//
// The result is the union of the reports about the revisions that are running or about to run, and a Gap if that union may be incomplete.
//
// Pods are compared with reports by digest and tag. Repositories are not compared, because the scanner and the runtime can spell the same
// repository differently, for example with a mirror.
package reader

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Cluster gives a Reader access to workloads and reports.
type Cluster interface {
	// Object returns a resource of one of the ObjectKinds. The boolean is false if the resource does not exist.
	Object(ctx context.Context, namespace string, resource Ref) (Object, bool, error)
	// Owned returns the Objects with the given Owner. The caller may reorder the result.
	Owned(ctx context.Context, namespace string, owner Ref) ([]Object, error)
	// PodController returns ControllerOf a pod. The boolean is false if the pod does not exist.
	PodController(ctx context.Context, namespace, pod string) (Ref, bool, error)
	// PodLifetime returns LifetimeOf a pod, or the zero value if the pod does not exist.
	PodLifetime(ctx context.Context, namespace, pod string) (Lifetime, error)
	// Exists reports whether a workload of one of the findings.WorkloadKinds is known to exist.
	Exists(ctx context.Context, namespace string, workload Ref) (bool, error)
	// LacksContainer reports whether a resource's pod template is known not to have the container.
	LacksContainer(ctx context.Context, namespace string, resource Ref, container string) (bool, error)
	// Reports returns the reports about all containers of a resource. An unusable report has no entries and is partial.
	Reports(ctx context.Context, reportType findings.ReportType, namespace string, resource Ref) ([]findings.Report, error)
	// ReportedPods returns the sorted names of the pods that the reports refer to. It can omit a pod if none of the pod's OwnerNames is
	// the name of one of the owners.
	ReportedPods(ctx context.Context, reportType findings.ReportType, namespace string, owners iter.Seq[Ref]) ([]string, error)
}

// Reader reads the current reports from a Cluster.
type Reader struct{ Cluster Cluster }

// View is what the reports show about an identity.
type View struct {
	// Report has the entries of all revisions that count. It is nil if none of them has a usable report.
	Report *findings.Report
	// Latest is the most recently scanned part of Report. It is nil for combined reports.
	Latest *findings.Report
	// Gap is set if Report may lack entries of a revision that counts.
	Gap *Gap
	// IsContainerRemoved is true if no revision that counts has the container.
	IsContainerRemoved bool
	// HasPodRevisions is true if a custom resource controls the scanned pods directly.
	HasPodRevisions bool
	// HasReplicas is true if one of the workload's revisions has replicas.
	HasReplicas bool
	// IdleRevisions lists the names of the ReplicaSets and ReplicationControllers that do not count, newest first.
	IdleRevisions []string
	// Workload is set if the identity names a pod or revision of this other workload. The other fields are then empty.
	Workload Ref
	// FormerWorkloads lists the revisions that earlier versions of Candor treated as workloads, newest first.
	FormerWorkloads []Ref

	id findings.Identity
	// parts holds the reports that Report is made of, oldest revision first.
	parts []findings.Report
	// running holds the ReplicaSets and ReplicationControllers that have replicas, newest first.
	running []Ref
	// controllers holds the workload and all of its revisions, mapped to whether they count.
	controllers map[Ref]bool
	lifetime    Lifetime
}

// Gap is a reason why the absence of an entry from the reports does not prove that the problem was fixed.
type Gap struct {
	// Message describes the cause and the next step.
	Message string
	// IsStillRunning is true if the image or revision that had the entries is known to be running. Other gaps expire.
	IsStillRunning bool
	// IsUnscanned is true if a revision or pod has no report at all, so it can still have any of the entries.
	IsUnscanned bool
	// MissingReport is set by CheckOrigins.
	MissingReport Origin
}

// Read returns what the reports of the given type currently show about id.
func (r Reader) Read(ctx context.Context, reportType findings.ReportType, id findings.Identity) (View, error) {
	self := Ref{id.Kind, id.Name}
	workload, exists, err := r.Resolve(ctx, id.Namespace, self)
	switch {
	case err != nil || !exists && self.Kind != PodKind:
		return View{}, err
	case !exists:
		return r.readDeletedPod(ctx, reportType, id)
	case workload != self:
		return View{Workload: workload}, nil
	}
	revisions, err := r.listRevisions(ctx, id.Namespace, workload, true)
	if err != nil {
		return View{}, err
	}
	v := View{id: id, controllers: map[Ref]bool{workload: true}}
	for _, revision := range slices.Backward(revisions) {
		v.controllers[revision.Ref] = revision.counts
		v.HasReplicas = v.HasReplicas || revision.HasReplicas
		switch isScalable := revision.Kind == replicaSetKind || revision.Kind == replicationControllerKind; {
		case isScalable && !revision.counts:
			v.IdleRevisions = append(v.IdleRevisions, revision.Name)
		case isScalable && revision.HasReplicas:
			v.running = append(v.running, revision.Ref)
		}
		if revision.Kind == DeploymentKind || revision.Kind == replicationControllerKind {
			v.FormerWorkloads = append(v.FormerWorkloads, revision.Ref)
		}
	}
	if reportType.IsCombined {
		err = r.addAllReports(ctx, &v, reportType, revisions)
	} else {
		err = r.addRevisionReports(ctx, &v, reportType, revisions)
	}
	if err == nil {
		err = r.addPodReports(ctx, &v, reportType, revisions)
	}
	v.merge(reportType)
	return v, err
}

// readDeletedPod returns the events about a pod that no longer exists. Other entries ended with the pod.
func (r Reader) readDeletedPod(ctx context.Context, reportType findings.ReportType, id findings.Identity) (View, error) {
	v, pod := View{id: id}, Ref{PodKind, id.Name}
	if err := r.addReports(ctx, &v, reportType, pod, false); err != nil || len(v.parts) == 0 {
		return View{}, err
	}
	if workload, err := r.ResolveDeletedPod(ctx, id.Namespace, id.Name); err != nil || workload != pod {
		return View{Workload: workload}, err
	}
	v.merge(reportType)
	return v, nil
}

// addAllReports adds the reports of tools that choose for themselves which resources to report on. A revision without a report is a gap only
// if a newer revision has one.
func (r Reader) addAllReports(ctx context.Context, v *View, reportType findings.ReportType, revisions []revision) error {
	var unreported Ref
	for _, revision := range revisions {
		reports, err := r.Cluster.Reports(ctx, reportType, v.id.Namespace, revision.Ref)
		if err != nil {
			return err
		}
		switch isReported := v.add(reportType, reports, revision.counts); {
		case !revision.counts || revision.Kind == DeploymentKind:
		case !isReported:
			unreported = revision.Ref
		case unreported != Ref{}:
			v.Gap = unreportedRevision(unreported)
		}
	}
	return r.addReports(ctx, v, reportType, Ref{v.id.Kind, v.id.Name}, true)
}

// addRevisionReports adds the reports of a scanner that reports either on a workload or on each of its revisions.
func (r Reader) addRevisionReports(ctx context.Context, v *View, reportType findings.ReportType, revisions []revision) error {
	workload := Ref{v.id.Kind, v.id.Name}
	resources, err := r.listScannedResources(ctx, v.id, reportType, revisions)
	if err != nil {
		return err
	}
	isWorkloadScanned, hasContainer, wasRemoved := false, false, false
	for i, resource := range resources {
		reports, err := r.Cluster.Reports(ctx, reportType, v.id.Namespace, resource)
		if err != nil {
			return err
		}
		// A Knative Service has the same kind and name as a core Service, whose report says nothing about the revisions.
		_, hasPodTemplate := findings.WorkloadKinds[workload.Kind]
		isAboutPods := hasPodTemplate && len(reports) > 0 || slices.ContainsFunc(reports, isAboutContainer)
		isWorkloadScanned = isWorkloadScanned || resource == workload && isAboutPods
		if v.add(reportType, reports, true) {
			hasContainer = true
			continue
		}
		if isExpected := (resource == workload) == isWorkloadScanned; !isExpected {
			continue
		}
		isRemoved := false
		if len(reports) > 0 { // other containers have reports
			if isRemoved, err = r.Cluster.LacksContainer(ctx, v.id.Namespace, resource, v.id.Container); err != nil {
				return err
			}
		}
		switch isOld := resource != workload && i < len(resources)-1; {
		case isRemoved:
			wasRemoved = true
		case isOld:
			hasContainer = true
			v.Gap = unreportedRevision(resource)
		default:
			hasContainer = true
			v.Gap = cmp.Or(v.Gap, missingReport(reportType, resource))
		}
	}
	v.IsContainerRemoved = wasRemoved && !hasContainer
	return nil
}

// listScannedResources returns the workload and the revisions that count. A scanner reports either on the Deployment of a Knative Revision
// or on that Deployment's ReplicaSets.
func (r Reader) listScannedResources(
	ctx context.Context, id findings.Identity, reportType findings.ReportType, revisions []revision,
) ([]Ref, error) {
	resources, scanned := []Ref{{id.Kind, id.Name}}, Ref{}
	for _, revision := range revisions {
		if !revision.counts || revision.Owner == scanned {
			continue
		}
		if revision.Kind == DeploymentKind {
			reports, err := r.Cluster.Reports(ctx, reportType, id.Namespace, revision.Ref)
			if err != nil {
				return nil, err
			}
			if !slices.ContainsFunc(reports, isAboutContainer) {
				continue
			}
			scanned = revision.Ref
		}
		resources = append(resources, revision.Ref)
	}
	return resources, nil
}

func isAboutContainer(report findings.Report) bool { return report.Subject.Container != "" }

func unreportedRevision(revision Ref) *Gap {
	format := "%s still has replicas, and the scanner no longer reports on it. Complete or roll back the rollout."
	if revision.Kind == jobKind {
		format = "%s is still running, and the scanner no longer reports on it. Wait until it finishes."
	}
	return &Gap{IsStillRunning: true, Message: fmt.Sprintf(format, revision)}
}

func missingReport(reportType findings.ReportType, resource Ref) *Gap {
	return &Gap{IsUnscanned: true, Message: fmt.Sprintf("%s has no usable %s. Check the scanner's log.", resource, reportType.Kind.Kind)}
}

// addPodReports adds the reports about the workload's pods, and notes whether the workload has finished.
func (r Reader) addPodReports(ctx context.Context, v *View, reportType findings.ReportType, revisions []revision) error {
	pods, err := r.Cluster.ReportedPods(ctx, reportType, v.id.Namespace, maps.Keys(v.controllers))
	if err != nil {
		return err
	}
	workload, first := Ref{v.id.Kind, v.id.Name}, len(v.parts)
	var existing []string
	for _, name := range pods {
		pod := Ref{PodKind, name}
		controller, exists, err := r.findPodOwner(ctx, v.id.Namespace, name)
		if err != nil {
			return err
		}
		counts, belongs := v.controllers[controller]
		if !exists {
			belongs = inferWorkload(name) == workload || slices.ContainsFunc(podControllerKinds, func(kind string) bool {
				_, isController := v.controllers[Ref{kind, controllerName(name)}]
				return isController
			})
		}
		if !belongs || pod == workload {
			continue
		}
		if exists {
			existing = append(existing, name)
		}
		v.HasPodRevisions = v.HasPodRevisions || counts && !reportType.IsCombined
		if err := r.addReports(ctx, v, reportType, pod, counts); err != nil {
			return err
		}
	}
	// Pod names can be random, and must not decide which repository the Finding names.
	slices.SortStableFunc(v.parts[first:], func(a, b findings.Report) int { return cmp.Compare(a.Artifact.Repository, b.Artifact.Repository) })

	v.lifetime, err = r.readLifetime(ctx, v, revisions, existing)
	return err
}

func (r Reader) addReports(ctx context.Context, v *View, reportType findings.ReportType, resource Ref, counts bool) error {
	reports, err := r.Cluster.Reports(ctx, reportType, v.id.Namespace, resource)
	v.add(reportType, reports, counts)
	return err
}

// add adds those reports about one resource that describe v's container, and reports whether there were any. If the resource does not
// count, only its events are added.
func (v *View) add(reportType findings.ReportType, reports []findings.Report, counts bool) bool {
	var matching []findings.Report
	for _, report := range reports {
		if !counts {
			report.Entries, report.IsPartial = slices.DeleteFunc(slices.Clone(report.Entries), func(e findings.Entry) bool { return !e.IsEvent }), false
			report.Content = findings.Content{}
		}
		if report.Subject.Container == v.id.Container && (counts || len(report.Entries) > 0) {
			matching = append(matching, report)
		}
	}
	if len(matching) > 1 && !reportType.IsCombined {
		matching = []findings.Report{slices.MaxFunc(matching, compareScanTimes)}
	}
	for _, report := range matching {
		if report.IsPartial {
			v.Gap = cmp.Or(v.Gap, &Gap{Message: fmt.Sprintf(
				"%s %s is incomplete or invalid. See status.omitted in the SignalPolicy.", reportType.Kind.Kind, report.Name)})
		}
		if !report.IsPartial || len(report.Entries) > 0 {
			v.parts = append(v.parts, report)
		}
	}
	return len(matching) > 0
}

func compareScanTimes(a, b findings.Report) int {
	return cmp.Or(a.Updated.Compare(b.Updated), cmp.Compare(b.Name, a.Name))
}

// merge sets Report and Latest. Entries of older revisions are preferred, so that a new package version changes a Finding only when the
// old version has stopped running.
func (v *View) merge(reportType findings.ReportType) {
	if len(v.parts) == 0 {
		v.Gap = nil
		return
	}
	v.IsContainerRemoved = false
	if reportType.IsCombined {
		v.Report = new(findings.CombineReports(v.id, v.parts))
		return
	}
	merged, hasSeveralRepositories := v.parts[0], false
	for _, part := range v.parts[1:] {
		isOtherRepository, count := len(merged.Entries) > 0 && part.Artifact.Repository != merged.Artifact.Repository, len(merged.Entries)
		if len(part.Entries) > 0 && (len(merged.Entries) == 0 || part.Entries[0].Rank > merged.Entries[0].Rank) {
			merged.Artifact, merged.EndOfLifeOS = part.Artifact, part.EndOfLifeOS
		}
		entries := slices.Clone(part.Entries)
		for i := range entries {
			entries[i].Message = strings.ReplaceAll(entries[i].Message, part.Subject.Name, merged.Subject.Name)
		}
		merged.Entries, merged.Content = findings.MergeEntries(merged.Entries, entries), findings.Content{}
		hasSeveralRepositories = hasSeveralRepositories || isOtherRepository && len(merged.Entries) > count
	}
	if hasSeveralRepositories { // a Suppression for one image must not hide the entries of another
		merged.Artifact = candorv1alpha1.Artifact{}
	}
	v.Report, v.Latest = &merged, new(slices.MaxFunc(v.parts, compareScanTimes))
}

// Unreported returns the ReplicaSets and ReplicationControllers that have replicas but no usable report, newest first.
func (v View) Unreported() []Ref {
	return slices.DeleteFunc(slices.Clone(v.running), func(revision Ref) bool {
		return slices.ContainsFunc(v.parts, func(r findings.Report) bool { return Ref{r.Subject.Kind, r.Subject.Name} == revision })
	})
}

// HasRevisions reports whether the workload has ReplicaSets, Jobs or other revisions.
func (v View) HasRevisions() bool { return len(v.controllers) > 1 }

// CanHavePods is false if the workload is known not to exist.
func (v View) CanHavePods() bool { return len(v.controllers) > 0 }

// HasOwnEntries reports whether the resource itself has a problem, as opposed to its containers, pods and revisions.
func (v View) HasOwnEntries() bool {
	return slices.ContainsFunc(v.parts, func(r findings.Report) bool {
		return r.Subject.Kind == v.id.Kind && !isAboutContainer(r) && len(r.Entries) > 0
	})
}

// Reports returns the reports that Report is made of, oldest revision first.
func (v View) Reports() []findings.Report { return v.parts }
