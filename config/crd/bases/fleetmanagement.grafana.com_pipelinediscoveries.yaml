---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: pipelinediscoveries.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names:
    categories:
    - candor
    - fleet-management
    kind: PipelineDiscovery
    listKind: PipelineDiscoveryList
    plural: pipelinediscoveries
    shortNames:
    - fmpd
    singular: pipelinediscovery
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.pollInterval
      name: Poll
      type: string
    - jsonPath: .spec.importMode
      name: Mode
      type: string
    - jsonPath: .status.pipelinesObserved
      name: Observed
      type: integer
    - jsonPath: .status.pipelinesManaged
      name: Managed
      type: integer
    - jsonPath: .status.conflictsTotal
      name: Conflicts
      type: integer
    - jsonPath: .status.lastSyncTime
      name: Last Sync
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          PipelineDiscovery imports existing pipelines from Fleet Management by creating a Pipeline resource for each one. If you delete the
          PipelineDiscovery, the Pipelines it created are kept.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec defines which pipelines Candor imports from Fleet Management.
            properties:
              importMode:
                default: ReadOnly
                description: |-
                  importMode defines how pipelines are imported. With ReadOnly, each new Pipeline is a read-only copy of a pipeline in Fleet
                  Management. With Adopt, each new Pipeline manages its pipeline. Defaults to ReadOnly.
                enum:
                - Adopt
                - ReadOnly
                type: string
              maxShrinkPercent:
                default: 20
                description: |-
                  maxShrinkPercent is the maximum percentage of imported Pipelines that Candor can delete or mark as stale in a single sync without
                  approval. Candor can remove up to five Pipelines without approval, unless this field is 0 or Fleet Management returns no pipelines.
                  If this field is 100, approval is never required. Defaults to 20.
                format: int32
                maximum: 100
                minimum: 0
                type: integer
              policy:
                default: {}
                description: policy defines how Candor handles pipelines that have
                  been deleted from Fleet Management.
                properties:
                  onPipelineRemoved:
                    default: Keep
                    description: |-
                      onPipelineRemoved defines what happens to a Pipeline resource when its pipeline is deleted in Fleet Management. With Delete, Candor
                      deletes the resource. With Keep, Candor marks the resource as stale. However, if the resource manages the pipeline and uses the
                      Correct drift policy, Candor recreates the pipeline instead. A pipeline that stops matching the selector does not count as removed.
                      Defaults to Keep.
                    enum:
                    - Keep
                    - Delete
                    type: string
                type: object
              pollInterval:
                default: 5m
                description: pollInterval is the interval between checks for new and
                  removed pipelines. The minimum is 1m. Defaults to 5m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: pollInterval must be a duration of at least 1m, for example
                    5m
                  rule: self == '' || self.matches('^\\+?(([0-9]+\\.?[0-9]*|\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+$')
                    && duration(self) >= duration('1m')
              selector:
                description: selector specifies which pipelines to import from Fleet
                  Management. If unset, all pipelines are selected.
                properties:
                  configType:
                    description: configType selects pipelines by configuration language.
                      If unset, both Alloy and OpenTelemetry Collector pipelines are
                      selected.
                    enum:
                    - Alloy
                    - OpenTelemetryCollector
                    type: string
                  enabled:
                    description: |-
                      enabled filters pipelines by state. If true, only enabled pipelines are selected. If false, only disabled pipelines are selected. If
                      unset, both are selected.
                    type: boolean
                type: object
              targetNamespace:
                description: |-
                  targetNamespace is the namespace in which Candor creates Pipelines. This field is immutable. Defaults to the PipelineDiscovery's
                  namespace.
                maxLength: 63
                pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$
                type: string
            type: object
            x-kubernetes-validations:
            - message: 'targetNamespace cannot be changed: create a new discovery'
              rule: '(has(self.targetNamespace) ? self.targetNamespace : '''') ==
                (has(oldSelf.targetNamespace) ? oldSelf.targetNamespace : '''')'
          status:
            description: status describes the result of the last check for new and
              removed pipelines.
            properties:
              conditions:
                description: conditions contains the Ready, Synced and TruncatedConflicts
                  conditions, plus RemovalSuspended while a removal is awaiting approval.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              conflicts:
                description: conflicts lists the pipelines that Candor cannot import.
                  The list is sorted alphabetically and limited to 100 items.
                items:
                  description: PipelineConflict describes a pipeline that Candor cannot
                    import.
                  properties:
                    crName:
                      description: crName is the name that Candor would have given
                        the Pipeline resource.
                      maxLength: 253
                      type: string
                    pipelineID:
                      description: pipelineID is the ID of the pipeline in Fleet Management.
                      maxLength: 512
                      minLength: 1
                      type: string
                    reason:
                      description: 'reason is the cause of the conflict: NotOwnedByDiscovery,
                        OwnedByOtherDiscovery or NameSanitizationFailed.'
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - pipelineID
                  - reason
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - pipelineID
                x-kubernetes-list-type: map
              conflictsTotal:
                description: conflictsTotal is the number of pipelines that Candor
                  cannot import.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              lastSuccessTime:
                description: |-
                  lastSuccessTime is the time when Candor last polled Fleet Management successfully. To avoid unnecessary writes, this field can lag by
                  up to 30 minutes.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              lastSyncTime:
                description: |-
                  lastSyncTime is the time when Candor last polled Fleet Management. To avoid unnecessary writes, this field can lag by up to 30
                  minutes.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              observedGeneration:
                description: observedGeneration is the most recent generation observed
                  by the controller.
                format: int64
                minimum: 0
                type: integer
              outOfScope:
                description: outOfScope is the number of imported pipelines that no
                  longer match the selector.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              pipelinesManaged:
                description: pipelinesManaged is the number of selected pipelines
                  whose Pipeline resource is managed by this PipelineDiscovery.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              pipelinesObserved:
                description: pipelinesObserved is the number of selected pipelines.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              stalePipelines:
                description: |-
                  stalePipelines lists the IDs of removed pipelines whose Pipeline resources are marked as stale. The list is sorted alphabetically and
                  limited to 100 items.
                items:
                  maxLength: 512
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              staleTotal:
                description: staleTotal is the number of removed pipelines whose Pipeline
                  resource is marked as stale.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
