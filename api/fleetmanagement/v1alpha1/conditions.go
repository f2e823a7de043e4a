// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Condition types. In normal operation, conditions are True. The exceptions are Paused, Drifted, AttributesInvalid, Truncated,
// TruncatedConflicts, RemovalSuspended and Stalled.
const (
	// ConditionReady is True when the resource has been applied without errors. The condition remains True while Fleet Management is
	// temporarily unavailable. Used on all resources.
	ConditionReady = "Ready"
	// ConditionSynced is True when the last synchronization with Fleet Management succeeded. Used on all resources except TenantPolicy.
	ConditionSynced = "Synced"
	// ConditionApplied is True when at least 99% of the collectors that receive the pipeline are running it and no collector has rejected
	// it. Silent collectors count only if more than 10% stopped within 15 minutes after the pipeline changed. The condition is absent
	// while the pipeline is disabled. Used on Pipeline.
	ConditionApplied = "Applied"
	// ConditionPaused is True while spec.paused is blocking changes. The condition is absent otherwise. Used on Pipeline.
	ConditionPaused = "Paused"
	// ConditionDrifted is True when another client has changed the pipeline or collector in Fleet Management and Candor has left the
	// change in place. The condition is absent otherwise. Used on Pipeline and, after a migration, on Collector.
	ConditionDrifted = "Drifted"
	// ConditionValidated is True when Fleet Management has accepted the pipeline in a dry run. The message has the numbers of collectors
	// that the pipeline would reach, gain and lose. The condition is absent unless a dry run is requested. Used on Pipeline.
	ConditionValidated = "Validated"
	// ConditionAttributesInvalid is True while Candor cannot set one or more attributes. The condition is absent otherwise. Used on
	// Collector.
	ConditionAttributesInvalid = "AttributesInvalid"
	// ConditionTruncated is True when status.matchedCollectorIDs or status.ownedKeys is incomplete because the full list exceeds the size
	// limit. Used on RemoteAttributePolicy and ExternalAttributeSync.
	ConditionTruncated = "Truncated"
	// ConditionTruncatedConflicts is True when status.conflicts is incomplete because the full list exceeds the size limit. Used on
	// PipelineDiscovery and CollectorDiscovery.
	ConditionTruncatedConflicts = "TruncatedConflicts"
	// ConditionRemovalSuspended is True while a mass removal of resources is awaiting approval. The condition is absent otherwise. Used on
	// PipelineDiscovery and CollectorDiscovery.
	ConditionRemovalSuspended = "RemovalSuspended"
	// ConditionStalled is True while a mass removal of attributes is awaiting approval. Otherwise, the condition is False on a
	// policy with includeRemoteAttributes, and absent on other resources. Used on ExternalAttributeSync and RemoteAttributePolicy.
	ConditionStalled = "Stalled"
	// ConditionValid is True when the policy is valid. Used on TenantPolicy.
	ConditionValid = "Valid"
)

// Reasons for the Ready and Synced conditions of a Pipeline or Collector.
const (
	// ReasonSynced means that the state in Fleet Management matches the spec.
	ReasonSynced = "Synced"
	// ReasonReadOnly means that the Pipeline is a read-only copy of a pipeline in Fleet Management. If the condition is False,
	// Candor cannot find or copy the original pipeline.
	ReasonReadOnly = "ReadOnly"
	// ReasonSyncFailed means that a request to Fleet Management failed. Candor retries the request.
	ReasonSyncFailed = "SyncFailed"
	// ReasonValidationError means that the spec or an annotation is invalid, that Fleet Management rejected the spec, or that collectors
	// would reject the contents. See the message for details.
	ReasonValidationError = "ValidationError"
	// ReasonDeleteFailed means that Candor could not delete the pipeline or release the attributes in Fleet Management. Candor retries the
	// request.
	ReasonDeleteFailed = "DeleteFailed"
	// ReasonRateLimited means that Fleet Management is rate limiting requests. Candor waits before sending another request.
	ReasonRateLimited = "RateLimited"
	// ReasonAuthFailed means that Fleet Management rejected the credentials, or the credentials lack a required permission. Candor retries
	// every minute and whenever the credentials change.
	ReasonAuthFailed = "AuthFailed"
	// ReasonNoCredentials means that no credentials are configured.
	ReasonNoCredentials = "NoCredentials"
	// ReasonBaseURLWrong means that the configured URL does not point to the Fleet Management API.
	ReasonBaseURLWrong = "BaseURLWrong"
	// ReasonControllerDisabled means that Candor is not applying the Pipeline because the pipeline controller is disabled.
	ReasonControllerDisabled = "ControllerDisabled"
	// ReasonPaused means that Candor is not applying changes because spec.paused is true.
	ReasonPaused = "Paused"
	// ReasonDryRun means that Candor is not applying changes because the dry-run annotation is set.
	ReasonDryRun = "DryRun"
	// ReasonNameInUse means that a pipeline with the same name already exists in Fleet Management and cannot be adopted. See the message
	// for details.
	ReasonNameInUse = "NameInUse"
	// ReasonManagedElsewhere means that a Pipeline in another cluster manages the pipeline. The condition is True if the pipeline matches
	// the spec, and Unknown while Candor waits for both clusters to receive the same change.
	ReasonManagedElsewhere = "ManagedElsewhere"
	// ReasonMirrorEdited means that a user edited a read-only copy. Candor does not apply the change to Fleet Management.
	ReasonMirrorEdited = "MirrorEdited"
	// ReasonNotRegistered means that the collector is not registered in Fleet Management.
	ReasonNotRegistered = "NotRegistered"
	// ReasonDuplicateCollectorID means that another Collector in the cluster has the same spec.id.
	ReasonDuplicateCollectorID = "DuplicateCollectorID"
	// ReasonAttributeConflict means that another client has set an attribute to a different value, and spec.conflictPolicy is Fail.
	ReasonAttributeConflict = "AttributeConflict"
)

// Reasons for the Drifted condition of a Pipeline. RemoteDeleted and Contended are also reasons for Ready and Synced.
const (
	// ReasonRemoteModified means that another client changed the pipeline in Fleet Management, and the drift policy prevents Candor from
	// reverting the change. Applied is false with this reason if the change affects the collectors. Ready and Synced are false with this
	// reason if the pipeline has not matched the spec since a migration or an adoption.
	ReasonRemoteModified = "RemoteModified"
	// ReasonRemoteDeleted means that another client deleted the pipeline in Fleet Management, and the drift policy prevents Candor from
	// recreating it.
	ReasonRemoteDeleted = "RemoteDeleted"
	// ReasonContended means that another client keeps reverting Candor's changes to the pipeline. Candor backs off before reapplying the
	// spec.
	ReasonContended = "Contended"
)

// Reasons for the Applied condition of a Pipeline, in addition to NoMatch and ManagedElsewhere. Applying and CollectorsFailed are also
// reasons for the Ready and Synced conditions of a RemoteAttributePolicy or ExternalAttributeSync.
const (
	// ReasonApplied means that the collectors that receive the pipeline are running it.
	ReasonApplied = "Applied"
	// ReasonApplying means that some collectors have not loaded the pipeline or received the attributes yet. A collector's report about
	// a pipeline counts from 2 minutes after a change.
	ReasonApplying = "Applying"
	// ReasonCollectorsFailed means that one or more collectors are rejecting the pipeline, or that Candor cannot set their attributes. See
	// the message for details.
	ReasonCollectorsFailed = "CollectorsFailed"
	// ReasonErrorsUnattributed means that collectors are rejecting their configuration, but Candor cannot attribute the errors to this
	// pipeline. See status.collectors.unattributedErrors for details.
	ReasonErrorsUnattributed = "ErrorsUnattributed"
	// ReasonStateNotReported means that too few collectors report whether they are running the pipeline. State reporting requires
	// version 2 of the Fleet Management API and Alloy 1.12 or later.
	ReasonStateNotReported = "StateNotReported"
	// ReasonNoMatchers means that the pipeline has no matchers, so Fleet Management might send it to all collectors or to none.
	ReasonNoMatchers = "NoMatchers"
)

// Reasons for the Validated and AttributesInvalid conditions, and for all conditions of a RemoteAttributePolicy.
const (
	// ReasonValid means that Fleet Management accepted the pipeline in a dry run, or the TenantPolicy is valid.
	ReasonValid = "Valid"
	// ReasonAttributesRefused means that some attributes use a reserved key, exceed a length limit or were rejected by Fleet Management.
	ReasonAttributesRefused = "AttributesRefused"
	// ReasonMatched means that the selector matches at least one collector, and Candor has set the attributes.
	ReasonMatched = "Matched"
	// ReasonNoMatch means that the resource does not select any collectors. On an ExternalAttributeSync, this reason can also mean that
	// none of the records match a selected collector.
	ReasonNoMatch = "NoMatch"
	// ReasonListFailed means that Candor could not read the Collectors or TenantPolicies. Candor retries the request.
	ReasonListFailed = "ListFailed"
	// ReasonMatchedIDsTruncated means that the selector matches more than 1,000 collectors.
	ReasonMatchedIDsTruncated = "MatchedIDsTruncated"
	// ReasonNotTruncated means that the list in status.matchedCollectorIDs or status.ownedKeys is complete.
	ReasonNotTruncated = "NotTruncated"
	// ReasonNotStalled means that the policy needs no approval to remove attributes.
	ReasonNotStalled = "NotStalled"
)

// Reasons for the Ready and Synced conditions of a PipelineDiscovery or CollectorDiscovery, in addition to the reasons that a Pipeline uses
// for failed requests.
const (
	// ReasonInvalidConfig means that the spec is invalid.
	ReasonInvalidConfig = "InvalidConfig"
	// ReasonListPipelinesFailed means that Candor could not list the pipelines. Candor retries the request.
	ReasonListPipelinesFailed = "ListPipelinesFailed"
	// ReasonListCollectorsFailed means that Candor could not list the collectors. Candor retries the request.
	ReasonListCollectorsFailed = "ListCollectorsFailed"
	// ReasonUpsertFailed means that Candor could not create some resources, for example because the target namespace does not exist. Candor
	// tries to create them again.
	ReasonUpsertFailed = "UpsertFailed"
	// ReasonStaleProcessingFailed means that Candor could not update or delete the resources whose pipelines or collectors were removed
	// from Fleet Management. Candor tries again.
	ReasonStaleProcessingFailed = "StaleProcessingFailed"
	// ReasonRemovalSuspended means that a mass removal of resources is awaiting approval.
	ReasonRemovalSuspended = "RemovalSuspended"
	// ReasonConflictListTruncated means that a PipelineDiscovery has too many conflicts to list them all in status.conflicts.
	ReasonConflictListTruncated = "ConflictListTruncated"
	// ReasonConflictsTruncated means that a CollectorDiscovery has too many conflicts to list them all in status.conflicts.
	ReasonConflictsTruncated = "ConflictsTruncated"
	// ReasonNoConflictsTruncated means that status.conflicts is complete.
	ReasonNoConflictsTruncated = "NoConflictsTruncated"
)

// Reasons for the conditions of an ExternalAttributeSync, in addition to Paused and DryRun.
const (
	// ReasonSourceFailed means that the external source did not respond, or its response was invalid. Candor retries the request and keeps
	// the existing attributes.
	ReasonSourceFailed = "SourceFailed"
	// ReasonSecretUnreadable means that Candor cannot read the Secret that holds the credentials.
	ReasonSecretUnreadable = "SecretUnreadable"
	// ReasonStalled means that a mass removal of attributes is awaiting approval. Candor keeps the existing attributes.
	ReasonStalled = "Stalled"
	// ReasonInvalidSchedule means that the schedule or its time zone is invalid.
	ReasonInvalidSchedule = "InvalidSchedule"
	// ReasonDuplicateRecords means that multiple records have the same collector ID, and spec.onDuplicate is Fail.
	ReasonDuplicateRecords = "DuplicateRecords"
	// ReasonOwnedKeysTruncated means that there are too many attributes to list in status.ownedKeys.
	ReasonOwnedKeysTruncated = "OwnedKeysTruncated"
)

// Reasons for the conditions of a TenantPolicy, and of resources that violate a TenantPolicy.
const (
	// ReasonParseError means that the policy is invalid. Until the policy is fixed, Candor rejects requests from the policy's subjects and
	// does not apply resources in the selected namespaces.
	ReasonParseError = "ParseError"
	// ReasonNotEnforced means that the policy is valid but has no effect because --enable-tenant-policy-enforcement is false.
	ReasonNotEnforced = "NotEnforced"
	// ReasonTenantForbidden means that the resource's spec violates a TenantPolicy that applies to its namespace.
	ReasonTenantForbidden = "TenantForbidden"
)

// Reasons used only in events.
const (
	// EventCreated reports that Candor created the pipeline.
	EventCreated = "Created"
	// EventUpdated reports that Candor updated the pipeline to match the spec.
	EventUpdated = "Updated"
	// EventAdopted reports that Candor started managing an existing pipeline.
	EventAdopted = "Adopted"
	// EventRecreated reports that Candor recreated a pipeline that another client had deleted.
	EventRecreated = "Recreated"
	// EventRenamed reports that the pipeline was renamed.
	EventRenamed = "Renamed"
	// EventMirrorUpdated reports that Candor updated a read-only copy's spec to match the pipeline in Fleet Management.
	EventMirrorUpdated = "MirrorUpdated"
	// EventDriftCorrected reports that Candor restored fields that another client had changed.
	EventDriftCorrected = "DriftCorrected"
	// EventDeleted reports that Candor deleted the pipeline or released the collector's attributes.
	EventDeleted = "Deleted"
	// EventRemoteNotOwned reports that the Pipeline resource was deleted, but Candor kept the pipeline in Fleet Management because the
	// resource did not manage that pipeline.
	EventRemoteNotOwned = "RemoteNotOwned"
	// EventHandedOver reports that the Pipeline resource was deleted, but Candor kept the pipeline in Fleet Management for another Pipeline
	// with the same name.
	EventHandedOver = "HandedOver"
	// EventResumed reports that the Pipeline is no longer paused.
	EventResumed = "Resumed"
	// EventOrphaned reports that the Pipeline resource was deleted, but Candor kept the pipeline in Fleet Management because of
	// spec.deletionPolicy or the skip-remote-delete annotation.
	EventOrphaned = "Orphaned"
	// EventAttributesUpdated reports the number of attributes that Candor changed because of the Collector's own spec.
	EventAttributesUpdated = "AttributesUpdated"
	// EventAttributesRemoved reports the attributes that an ExternalAttributeSync removes because of its latest records.
	EventAttributesRemoved = "AttributesRemoved"
	// EventAttributeOverwritten reports that Candor overwrote an attribute value set by another client.
	EventAttributeOverwritten = "AttributeOverwritten"
	// EventPipelineDiscovered reports the number of Pipelines that a PipelineDiscovery created.
	EventPipelineDiscovered = "PipelineDiscovered"
	// EventDiscovered reports the number of Collectors that a CollectorDiscovery created.
	EventDiscovered = "Discovered"
	// EventPipelinePruned reports the number of Pipelines that a PipelineDiscovery deleted.
	EventPipelinePruned = "PipelinePruned"
	// EventPruned reports the number of Collectors that a CollectorDiscovery deleted.
	EventPruned = "Pruned"
	// EventPipelineConflict reports that Candor cannot import a pipeline.
	EventPipelineConflict = "PipelineConflict"
	// EventConflict reports that Candor cannot import a collector.
	EventConflict = "Conflict"
	// EventPipelineRebound reports that a pipeline was deleted and recreated with the same name. The Pipeline resource now refers to the
	// new pipeline.
	EventPipelineRebound = "PipelineRebound"
	// EventPriorityTie reports that multiple resources with the same priority set different values for the same attribute.
	EventPriorityTie = "PriorityTie"
)
