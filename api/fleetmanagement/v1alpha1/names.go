// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Finalizers for resources that may require cleanup in Fleet Management.
const (
	PipelineFinalizer  = "pipeline.fleetmanagement.grafana.com/finalizer"
	CollectorFinalizer = "collector.fleetmanagement.grafana.com/finalizer"
)

// AnnotationRetry triggers a reconciliation whenever its value changes. The annotation works on any resource in this API group.
const AnnotationRetry = "fleetmanagement.grafana.com/retry"

// Annotations set on a Pipeline by users or by a PipelineDiscovery.
const (
	// AnnotationImportMode controls whether an imported Pipeline copies (ImportModeReadOnly) or manages (ImportModeAdopt) the pipeline in
	// Fleet Management. If the annotation has any other value, Candor does not apply the Pipeline.
	AnnotationImportMode = "fleetmanagement.grafana.com/import-mode"
	ImportModeReadOnly   = "read-only"
	ImportModeAdopt      = "adopt"
	// AnnotationPipelineID is the ID of the Fleet Management pipeline that the Pipeline copies or adopts. It adopts only a pipeline that
	// has the name in spec.name. To manage a different pipeline, change both. Candor then deletes the previous pipeline only if Candor had
	// created it. If a new Pipeline differs from the pipeline, Candor overwrites the pipeline only if spec.driftPolicy is Correct.
	AnnotationPipelineID = "fleetmanagement.grafana.com/fleet-pipeline-id"
	// AnnotationExportedVersion identifies the read-only copy from which a manifest was exported. It has the copy's status.updatedAt, a
	// slash, and the first two digits of status.syncedHash. A new Pipeline overwrites only that version of the pipeline, and otherwise
	// reports the difference as drift.
	AnnotationExportedVersion = "fleetmanagement.grafana.com/exported-version"
	// AnnotationNameScope overrides --pipeline-name-scope for one Pipeline. Valid values are NameScopeNamespace and NameScopeNone.
	AnnotationNameScope = "fleetmanagement.grafana.com/name-scope"
	// AnnotationDryRun requests a dry run when set to "true": Fleet Management validates the pipeline but does not store it. If the value
	// is neither "true" nor "false", Candor does not apply the Pipeline.
	AnnotationDryRun = "fleetmanagement.grafana.com/dry-run"
	// AnnotationSkipRemoteDelete skips the cleanup in Fleet Management when a Pipeline or Collector is deleted. Any value other than
	// "false" enables this behavior.
	AnnotationSkipRemoteDelete = "fleetmanagement.grafana.com/skip-remote-delete"
)

// Labels and annotations that a PipelineDiscovery or CollectorDiscovery sets on the resources it creates. Owner references are not used
// because the resources must outlive the PipelineDiscovery or CollectorDiscovery.
const (
	LabelPipelineDiscoveryName      = "fleetmanagement.grafana.com/pipeline-discovery-name"
	LabelPipelineDiscoveryNamespace = "fleetmanagement.grafana.com/pipeline-discovery-namespace"
	// AnnotationPipelineDiscoveredBy is the namespace and name of the PipelineDiscovery, separated by a slash.
	AnnotationPipelineDiscoveredBy = "fleetmanagement.grafana.com/pipeline-discovered-by"
	// AnnotationPipelineStale is "true" if the pipeline was deleted in Fleet Management.
	AnnotationPipelineStale = "fleetmanagement.grafana.com/pipeline-discovery-stale"

	LabelCollectorDiscoveryName      = "fleetmanagement.grafana.com/discovery-name"
	LabelCollectorDiscoveryNamespace = "fleetmanagement.grafana.com/discovery-namespace"
	// AnnotationCollectorDiscoveredBy is the namespace and name of the CollectorDiscovery, separated by a slash.
	AnnotationCollectorDiscoveredBy = "fleetmanagement.grafana.com/discovered-by"
	// AnnotationCollectorID is the exact ID of the collector in Fleet Management.
	AnnotationCollectorID = "fleetmanagement.grafana.com/fleet-collector-id"
	// AnnotationCollectorStale is "true" if the collector was deleted in Fleet Management.
	AnnotationCollectorStale = "fleetmanagement.grafana.com/discovery-stale"
)

// Annotations that users set on a PipelineDiscovery, CollectorDiscovery, ExternalAttributeSync or RemoteAttributePolicy.
const (
	// AnnotationApproveRemoval approves a mass removal. The value is the approval token from the condition message. Each token is valid for
	// only one removal.
	AnnotationApproveRemoval = "fleetmanagement.grafana.com/approve-removal"
	// AnnotationFetchNow triggers a fetch whenever its value changes.
	AnnotationFetchNow = "fleetmanagement.grafana.com/fetch-now"
	// DryRunRedacted is an AnnotationDryRun value for ExternalAttributeSyncs. The value has the same effect as "true", but also hides the
	// attribute values in status.sample.
	DryRunRedacted = "redacted"
)

// LabelExternalSource marks Secrets for use by ExternalAttributeSyncs. The documentation uses this label in examples of
// --external-source-secret-label-selector.
const LabelExternalSource = "fleetmanagement.grafana.com/external-source"

// Name scopes determine how pipeline names are prefixed in Fleet Management. NameScopeNone adds no prefix, NameScopeNamespace adds the
// namespace, and NameScopeCluster adds both the cluster ID and the namespace.
const (
	NameScopeNone      = "none"
	NameScopeNamespace = "namespace"
	NameScopeCluster   = "cluster"
)
