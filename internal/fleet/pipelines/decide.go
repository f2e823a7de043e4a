// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package pipelines determines which changes are needed to bring Fleet Management in line with a Pipeline. It does not send any requests.
//
// A pipeline is either created or updated by ID, because an upsert would overwrite any pipeline that has the same name. The pipeline's
// metadata records the cluster, namespace and name of the Pipeline. IDs are valid only within a stack, so status.stack records the stack.
//
// A pipeline is inherited from a migration or an adoption until it first matches the spec. By default, Candor overwrites such a pipeline
// only after the spec has changed.
package pipelines

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// Action is the next step in applying a Pipeline.
type Action int

// Values of Decision.Action.
const (
	// None means that the pipeline is in sync, or that the drift policy leaves other clients' changes in place.
	None Action = iota
	Create
	Update
	// Wait means that the spec cannot currently be applied.
	Wait
	// Follow means that another cluster's pipeline differs from the spec, but a change may still be on its way to one of the clusters.
	Follow
)

const (
	// maxUndoneCorrections is the number of times that another client can undo a correction before Candor pauses drift correction.
	maxUndoneCorrections = 3
	// A correction counts as undone if the pipeline drifts again within the undo window, which is the longer of minUndoWindow and
	// undoWindowChecks*CheckInterval. Each pause lasts a quarter of that window.
	undoWindowChecks = 12
	minUndoWindow    = time.Hour
)

// Live provides access to the pipelines in Fleet Management.
type Live interface {
	Get(id string) (fleetclient.Pipeline, bool)
	Named(name string) []fleetclient.Pipeline
	// OwnedBy returns the pipelines that belong to the given owner. Use Owner.String to format the argument.
	OwnedBy(owner string) []fleetclient.Pipeline
}

// Input holds the data that Decide uses to choose the next step.
type Input struct {
	Pipeline *fleetmanagementv1alpha1.Pipeline
	// Name is the Pipeline's RemoteName.
	Name string
	// Cluster is the ID of this cluster. RetiredClusters contains the IDs of clusters that no longer exist.
	Cluster         string
	RetiredClusters []string
	// DriftPolicy is the default for spec.driftPolicy.
	DriftPolicy fleetmanagementv1alpha1.DriftPolicy
	// DeletedBy is the name of the PipelineDiscovery that will delete the Pipeline if the live pipeline disappears, or empty if there is
	// none.
	DeletedBy string
	// CheckInterval is the interval at which all pipelines are listed.
	CheckInterval time.Duration
	Now           time.Time
	Live          Live
	// ManagerOf returns the namespace and name of another Pipeline in this cluster that manages the given live pipeline, or an empty string
	// if there is none.
	ManagerOf func(fleetclient.Pipeline) string
}

// Decision describes the next step for a Pipeline.
type Decision struct {
	Action Action
	// Reason and Message explain the decision in an event or a condition. If Reason is empty, there is nothing to report.
	Reason, Message string
	// Write is the pipeline to create or update.
	Write fleetclient.Pipeline
	// Live is the pipeline in Fleet Management that the Pipeline manages or is adopting, if any. Adopted is true if Live predates the
	// Pipeline.
	Live    *fleetclient.Pipeline
	Adopted bool
	// IsShared is true if Write adopts a pipeline that another tool can still overwrite or delete.
	IsShared bool
	// IsInherited is true if the pipeline is still inherited, and differs from the spec. IsFirstMatch is true if it was inherited, and
	// matches the spec.
	IsInherited, IsFirstMatch bool
	// Elsewhere is the new value of status.managedElsewhere.
	Elsewhere *fleetmanagementv1alpha1.ManagedElsewhere
	// Duplicates lists the IDs of extra pipelines that Candor created for this Pipeline, such as those left over from an interrupted
	// rename. The caller must delete these pipelines.
	Duplicates []string
	// Drifted lists the fields that another client changed. Drift is the new value of status.drift.
	Drifted []string
	Drift   *fleetmanagementv1alpha1.PipelineDrift
	// RetryAfter is the time until the next attempt, or zero if no attempt is scheduled.
	RetryAfter time.Duration
}

// Decide compares a Pipeline with its live state in Fleet Management and returns the next step. If two Pipelines claim the same name, the
// one that already manages the live pipeline keeps the name.
func Decide(in Input) Decision { return in.blockAdoption(in.decide()) }

func (in Input) decide() Decision {
	want, managed := Desired(in.Pipeline, in.Name), Managed(in)
	d := Decision{Drift: in.Pipeline.Status.Drift}
	if len(managed) > 0 {
		d.Live, d.Adopted = &managed[0], in.existedBefore(managed[0])
		for _, other := range managed[1:] {
			if !in.existedBefore(other) {
				d.Duplicates = append(d.Duplicates, other.ID)
			}
		}
	}
	if d.Live == nil || d.Live.Name != want.Name {
		if named := in.Live.Named(want.Name); len(named) > 0 {
			return in.resolveName(d, want, named[0])
		}
	}
	switch {
	case d.Live == nil && in.Pipeline.Status.ID != "" && in.isApplied(want):
		return in.handleDrift(d, want, []string{fieldPipeline})
	case d.Live == nil && in.isUnappliedExport(want):
		return in.awaitExported(d, want)
	case d.Live == nil && IsAwaitingChange(in.pendingRename(), in.Now):
		return in.awaitRename(d, want)
	case d.Live == nil:
		return in.write(d, want, fleetmanagementv1alpha1.EventCreated, "Created pipeline %q.", want.Name)
	}
	fields := Diff(want, *d.Live)
	if in.clearsSource() && d.Live.Source != nil {
		fields = append(fields, fieldSource)
	}
	switch {
	case len(fields) == 0:
		d.IsFirstMatch = in.isInherited(want, d.Live)
		return d
	case in.isInherited(want, d.Live):
		return in.handleDrift(d, want, fields)
	case in.clearsSource() && slices.Equal(fields, []string{fieldSource}):
		return in.clearSource(d, want)
	case in.isApplied(want):
		return in.handleDrift(d, want, fields)
	case d.Live.Name != want.Name:
		return in.write(d, want, fleetmanagementv1alpha1.EventRenamed, "Renamed the pipeline from %q to %q.", d.Live.Name, want.Name)
	default:
		return in.write(d, want, fleetmanagementv1alpha1.EventUpdated, "Updated the pipeline: %s.", strings.Join(fields, ", "))
	}
}

// Managed returns the live pipelines that in.Pipeline manages. If there are several, the caller should keep the first one. Managed normally
// identifies pipelines by their ownership metadata. Pipelines created by rknightion/fleet-management-operator lack this
// metadata, so they are identified by status.id instead.
//
// AnnotationPipelineID selects a live pipeline to adopt only if that pipeline is named in.Name, because users copy a manifest with its
// annotations to start a new pipeline.
//
// The result never contains a pipeline that Grafana manages.
func Managed(in Input) []fleetclient.Pipeline {
	managed := in.Live.OwnedBy(in.owner().String())
	id, imported := in.Pipeline.Status.ID, in.Pipeline.Annotations[fleetmanagementv1alpha1.AnnotationPipelineID]
	if live, exists := in.Live.Get(id); exists && !in.isOwned(live) {
		managed = append(managed, live)
	}
	if live, exists := in.Live.Get(imported); exists && imported != id && !in.isOwned(live) && live.Name == in.Name && in.ManagerOf(live) == "" {
		managed = append(managed, live)
	}
	managed = slices.DeleteFunc(managed, IsGrafanaManaged)
	rank := func(p fleetclient.Pipeline) int {
		switch {
		case p.Name == in.Name:
			return 0
		case p.ID == id:
			return 1
		default:
			return 2
		}
	}
	slices.SortStableFunc(managed, func(a, b fleetclient.Pipeline) int { return cmp.Compare(rank(a), rank(b)) })
	return managed
}

// ShouldOrphan reports whether the live pipeline should remain in Fleet Management when in.Pipeline is deleted.
func ShouldOrphan(in Input, live fleetclient.Pipeline) bool {
	switch {
	case IsMirror(in.Pipeline), CheckAnnotation(in.Pipeline, fleetmanagementv1alpha1.AnnotationImportMode, ImportModes...) != nil:
		return true
	case in.mayBeCopied(live):
		return true
	case in.Pipeline.Spec.DeletionPolicy != "":
		return in.Pipeline.Spec.DeletionPolicy == fleetmanagementv1alpha1.DeletionOrphan
	default:
		return in.existedBefore(live)
	}
}

// mayBeCopied reports whether only an annotation has ever linked in.Pipeline to a live pipeline with another name. Earlier versions stored
// such a pipeline's ID in the status.
func (in Input) mayBeCopied(live fleetclient.Pipeline) bool {
	isAnnotated := live.ID == in.Pipeline.Annotations[fleetmanagementv1alpha1.AnnotationPipelineID]
	return isAnnotated && in.Pipeline.Status.Inherited && live.Name != in.Name
}

// resolveName handles a name collision with a live pipeline that in.Pipeline does not manage.
func (in Input) resolveName(d Decision, want, named fleetclient.Pipeline) Decision {
	fields, policy := Diff(want, named), cmp.Or(in.Pipeline.Spec.AdoptionPolicy, fleetmanagementv1alpha1.AdoptIfIdentical)
	owner, owned := OwnerOf(named)
	elsewhere := owned && owner.Cluster != in.Cluster && !slices.Contains(in.RetiredClusters, owner.Cluster)
	manager := in.ManagerOf(named)
	// The same source in the spec is an explicit request, and so is IfUnmanaged unless an earlier version stored it as the default.
	isRequested := want.Source != nil && !slices.Contains(fields, fieldSource) ||
		policy != fleetmanagementv1alpha1.AdoptIfIdentical && !in.isAdoptionBlocked()
	switch {
	case IsGrafanaManaged(named):
		return d.nameInUse("Grafana manages a pipeline named %q, and Candor never changes such a pipeline. "+
			"Choose a different spec.name, or set the %s annotation to %s.",
			want.Name, fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly)
	case elsewhere:
		return in.follow(d, want, named)
	case manager != "":
		return d.nameInUse("Pipeline %s already manages a pipeline named %q. To finish a rename or move, delete that Pipeline. "+
			"Otherwise, choose a different spec.name, or set the %s annotation to %s.",
			manager, want.Name, fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly)
	case d.Live != nil:
		return d.nameInUse("Another pipeline named %q already exists. Choose a different spec.name, or delete the other pipeline in Grafana.", want.Name)
	case in.Pipeline.Status.RefusedName != "" && len(fields) > 0:
		return d.nameInUse("Fleet Management refuses the name %q, and a different pipeline already has the name %q. Choose a different spec.name.",
			in.Pipeline.Status.RefusedName, want.Name)
	case policy == fleetmanagementv1alpha1.AdoptNever:
		return d.nameInUse("An unmanaged pipeline named %q already exists, and spec.adoptionPolicy is Never. Choose a different spec.name, or set spec.adoptionPolicy to IfIdentical or IfUnmanaged.", want.Name)
	case !owned && named.Source != nil && !isRequested:
		return d.nameInUse("%s manages a pipeline named %q. Choose a different spec.name, or adopt the pipeline by setting "+
			"spec.adoptionPolicy to IfUnmanaged or spec.source to the pipeline's source.", describeSource(named.Source), want.Name)
	case len(fields) > 0 && in.isUnappliedExport(want):
		return in.adoptExported(d, want, named, fields)
	case policy == fleetmanagementv1alpha1.AdoptIfIdentical && len(fields) > 0:
		return d.nameInUse("An unmanaged pipeline named %q already exists and does not match the spec (differences: %s). Choose a different spec.name, or set spec.adoptionPolicy to IfUnmanaged to overwrite the pipeline.",
			want.Name, strings.Join(fields, ", "))
	}
	d.Live, d.Adopted = &named, in.existedBefore(named)
	return in.write(d, want, fleetmanagementv1alpha1.EventAdopted, "Adopted existing pipeline %q.", want.Name)
}

func (d Decision) nameInUse(format string, args ...any) Decision {
	d.Action, d.Reason, d.Message = Wait, fleetmanagementv1alpha1.ReasonNameInUse, fmt.Sprintf(format, args...)
	return d
}

func (in Input) driftPolicy() fleetmanagementv1alpha1.DriftPolicy {
	return cmp.Or(in.Pipeline.Spec.DriftPolicy, in.DriftPolicy, fleetmanagementv1alpha1.DriftCorrect)
}

// handleDrift applies the drift policy to fields that another client changed.
func (in Input) handleDrift(d Decision, want fleetclient.Pipeline, fields []string) Decision {
	policy := in.driftPolicy()
	d.Drifted = fields

	// Only the spec can permit the loss of an edit that no operator would have reverted when it was made.
	d.IsInherited = in.isInherited(want, d.Live) && in.Pipeline.Spec.DriftPolicy != fleetmanagementv1alpha1.DriftCorrect
	if d.IsInherited { // Ignore would hide that the spec was never sent
		policy = fleetmanagementv1alpha1.DriftWarn
	}

	switch {
	case d.Live == nil && in.DeletedBy != "":
		d.Action, d.Reason, d.RetryAfter = Wait, fleetmanagementv1alpha1.ReasonRemoteDeleted, in.CheckInterval
		d.Message = fmt.Sprintf("Another client deleted pipeline %q. PipelineDiscovery %s will delete this Pipeline.", want.Name, in.DeletedBy)
	case policy == fleetmanagementv1alpha1.DriftCorrect:
		return in.correctDrift(d, want)
	case d.Live == nil:
		d.Action, d.Reason = Wait, fleetmanagementv1alpha1.ReasonRemoteDeleted
		d.Message = fmt.Sprintf("Another client deleted pipeline %q. Delete the Pipeline, or set spec.driftPolicy to Correct to recreate the pipeline.", want.Name)
	case d.IsInherited && in.mayBeCopied(*d.Live): // Correct would rename and overwrite the original
		d.Reason = fleetmanagementv1alpha1.ReasonRemoteModified
		d.Message = fmt.Sprintf("The spec was not sent, because the %s annotation has linked this Pipeline to a pipeline with another name, %q. "+
			"If the manifest is a copy, delete the Pipeline, which keeps that pipeline, and create it again; otherwise, copy the differences (%s) "+
			"from Grafana to the spec.", fleetmanagementv1alpha1.AnnotationPipelineID, d.Live.Name, strings.Join(fields, ", "))
	case d.IsInherited:
		d.Reason = fleetmanagementv1alpha1.ReasonRemoteModified
		d.Message = fmt.Sprintf("The spec was not sent, because the pipeline has differed from it since Candor began to manage it (differences: %s). "+
			"Copy the differences from Grafana to the spec, or set spec.driftPolicy to Correct to overwrite them.", strings.Join(fields, ", "))
	case policy == fleetmanagementv1alpha1.DriftWarn:
		d.Reason = fleetmanagementv1alpha1.ReasonRemoteModified
		d.Message = fmt.Sprintf("Another client changed %s. Set spec.driftPolicy to Correct to restore the pipeline.", strings.Join(fields, ", "))
	default:
		d.Drifted = nil
	}
	return d
}

// correctDrift plans a write that restores the desired pipeline. If another client keeps undoing the corrections, correctDrift pauses drift
// correction instead.
func (in Input) correctDrift(d Decision, want fleetclient.Pipeline) Decision {
	undoWindow := max(minUndoWindow, undoWindowChecks*in.CheckInterval)
	now, undone := metav1.NewTime(in.Now.Truncate(time.Second)), int32(0)
	if last := d.Drift; last != nil && now.Sub(last.DetectedTime.Time) < undoWindow {
		switch {
		case last.RetryTime == nil:
			undone = last.UndoneCorrections + 1
		case now.Before(last.RetryTime):
			return in.pauseCorrections(d)
		default:
			undone = maxUndoneCorrections - 1 // allow one attempt after each pause
		}
	}
	d.Drift = &fleetmanagementv1alpha1.PipelineDrift{DetectedTime: now, Fields: d.Drifted, UndoneCorrections: undone}
	if undone >= maxUndoneCorrections {
		retry := metav1.NewTime(now.Add(undoWindow / 4))
		d.Drift.RetryTime = &retry
		return in.pauseCorrections(d)
	}
	if d.Live == nil {
		return in.write(d, want, fleetmanagementv1alpha1.EventRecreated, "Recreated pipeline %q, which another client had deleted.", want.Name)
	}
	return in.write(d, want, fleetmanagementv1alpha1.EventDriftCorrected, "Restored %s, which another client had changed.", strings.Join(d.Drifted, ", "))
}

func (in Input) pauseCorrections(d Decision) Decision {
	d.Action, d.Reason, d.RetryAfter = Wait, fleetmanagementv1alpha1.ReasonContended, d.Drift.RetryTime.Sub(in.Now)
	d.Message = fmt.Sprintf("Another client keeps reverting Candor's changes to %s. Check which other tools manage the pipeline. Candor will retry at %s.",
		strings.Join(d.Drift.Fields, ", "), d.Drift.RetryTime.UTC().Format(time.RFC3339))
	return d
}

// write turns d into a Create or Update decision. It preserves metadata set by other clients, and the source of an adopted
// pipeline unless the spec replaces or clears that source.
func (in Input) write(d Decision, want fleetclient.Pipeline, reason, format string, args ...any) Decision {
	d.Action, d.Reason, d.Message = Create, reason, fmt.Sprintf(format, args...)
	if d.Live != nil {
		d.Action, want.ID, want.Metadata = Update, d.Live.ID, d.Live.Metadata
	}
	if d.Live != nil && d.Live.Source != nil && d.Adopted {
		if want.Source == nil && !in.clearsSource() {
			want.Source = d.Live.Source
		}
		if d.IsShared = !in.Owns(*d.Live); d.IsShared {
			d.Message += fmt.Sprintf(" %s also manages the pipeline and can overwrite or delete it.", describeSource(d.Live.Source))
		}
	}
	d.Write = withOwner(want, in.owner(), d.Adopted)
	return d
}

// IsNewSpec reports whether p's status does not describe the current spec yet.
func IsNewSpec(p *fleetmanagementv1alpha1.Pipeline) bool {
	return p.Status.ObservedGeneration != p.Generation
}

// clearSource plans a write that changes only the source. The drift policy does not apply, because status.syncedHash does not show whether
// the spec requested the change before.
func (in Input) clearSource(d Decision, want fleetclient.Pipeline) Decision {
	if wasCleared := in.isApplied(want) && in.Pipeline.Status.Source == nil; wasCleared {
		d.Drifted = []string{fieldSource}
		return in.correctDrift(d, want)
	}
	return in.write(d, want, fleetmanagementv1alpha1.EventUpdated, "Cleared the pipeline's source.")
}

// clearsSource reports whether the spec requires a pipeline without a source. A spec that omits the source accepts any.
func (in Input) clearsSource() bool {
	source := in.Pipeline.Spec.Source
	return source != nil && source.Type == fleetmanagementv1alpha1.SourceUnspecified
}

// Owns reports whether the live pipeline's ownership metadata identifies in.Pipeline as the owner.
func (in Input) Owns(live fleetclient.Pipeline) bool {
	owner, _ := OwnerOf(live)
	return owner == in.owner()
}

func (in Input) owner() Owner {
	return Owner{Cluster: in.Cluster, Namespace: in.Pipeline.Namespace, Name: in.Pipeline.Name}
}

// isOwned reports whether the live pipeline has an owner. Owners in retired clusters are ignored.
func (in Input) isOwned(live fleetclient.Pipeline) bool {
	owner, owned := OwnerOf(live)
	return owned && !slices.Contains(in.RetiredClusters, owner.Cluster)
}

// isApplied reports whether the desired pipeline has already been applied. If so, any difference in the live pipeline is drift.
func (in Input) isApplied(want fleetclient.Pipeline) bool {
	return in.Pipeline.Status.SyncedHash == Hash(want)
}

// existedBefore reports whether the live pipeline predates in.Pipeline.
func (in Input) existedBefore(live fleetclient.Pipeline) bool {
	_, owned := OwnerOf(live)
	status := in.Pipeline.Status
	return IsAdopted(live) || status.Adopted && status.ID == live.ID ||
		live.ID == in.Pipeline.Annotations[fleetmanagementv1alpha1.AnnotationPipelineID] || !owned && live.ID != status.ID
}
