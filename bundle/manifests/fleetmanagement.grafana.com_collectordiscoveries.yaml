apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/name: candor
  name: collectordiscoveries.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names:
    categories:
    - candor
    - fleet-management
    kind: CollectorDiscovery
    listKind: CollectorDiscoveryList
    plural: collectordiscoveries
    shortNames:
    - fmcd
    singular: collectordiscovery
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.pollInterval
      name: Poll
      type: string
    - jsonPath: .status.collectorsObserved
      name: Observed
      type: integer
    - jsonPath: .status.collectorsManaged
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
          CollectorDiscovery imports existing collectors from Fleet Management by creating a Collector resource for each one. If you delete the
          CollectorDiscovery, the Collectors it created are kept.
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
            description: spec defines which collectors Candor imports from Fleet Management.
            properties:
              includeInactive:
                description: includeInactive controls whether Candor imports collectors
                  that Fleet Management has marked as inactive.
                type: boolean
              maxShrinkPercent:
                default: 20
                description: |-
                  maxShrinkPercent is the maximum percentage of imported Collectors that Candor can delete or mark as stale in a single sync without
                  approval. Candor can remove up to five Collectors without approval, unless this field is 0 or Fleet Management returns no collectors.
                  Inactive collectors count only if this field is 0. If this field is 100, approval is never required. Defaults to 20.
                format: int32
                maximum: 100
                minimum: 0
                type: integer
              policy:
                default: {}
                description: policy defines how Candor handles conflicts and removed
                  collectors.
                properties:
                  onCollectorRemoved:
                    default: Keep
                    description: |-
                      onCollectorRemoved defines what happens to a Collector resource when its collector is removed from Fleet Management. With Keep,
                      Candor marks the resource as stale. With Delete, Candor deletes the resource unless a user has edited its spec. A collector that
                      becomes inactive or stops matching the selector does not count as removed. Defaults to Keep.
                    enum:
                    - Keep
                    - Delete
                    type: string
                  onConflict:
                    default: Skip
                    description: |-
                      onConflict defines what happens if the name of a new Collector is already in use. With Skip, Candor leaves the existing Collector
                      unchanged and reports the conflict in the status.
                    enum:
                    - Skip
                    type: string
                type: object
              pollInterval:
                default: 5m
                description: |-
                  pollInterval is the maximum interval between checks for new and removed collectors, for example 5m. Candor also checks whenever
                  it has listed the collectors (--collector-poll-interval). The minimum is 1m. Defaults to 5m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: pollInterval must be a duration of at least 1m, for example
                    5m
                  rule: self == '' || self.matches('^\\+?(([0-9]+\\.?[0-9]*|\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+$')
                    && duration(self) >= duration('1m')
              selector:
                description: selector specifies which collectors to import from Fleet
                  Management. If unset, all collectors are selected.
                properties:
                  collectorIDs:
                    description: collectorIDs lists the IDs of collectors to select
                      even if they do not satisfy the matchers.
                    items:
                      maxLength: 512
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: an ID must not be blank
                        rule: self.matches('\\S')
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  matchers:
                    description: |-
                      matchers select collectors by their local and remote attributes. Each matcher consists of a key, an operator (=, !=, =~ or !~) and a
                      value. Regular expressions must match the entire value. Missing attributes are treated as empty. A collector must satisfy every
                      matcher.
                    items:
                      maxLength: 200
                      minLength: 1
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              targetNamespace:
                description: |-
                  targetNamespace is the namespace in which Candor creates Collectors. This field is immutable. Defaults to the CollectorDiscovery's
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
            description: status is the result of the last check for new and removed
              collectors.
            properties:
              collectorsManaged:
                description: collectorsManaged is the number of selected collectors
                  that have a Collector resource managed by this CollectorDiscovery.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              collectorsObserved:
                description: collectorsObserved is the number of selected collectors.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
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
                description: conflicts lists up to 100 collectors that Candor cannot
                  import. The list is sorted alphabetically.
                items:
                  description: CollectorConflict describes a collector that Candor
                    cannot import.
                  properties:
                    collectorID:
                      description: collectorID is the ID of the collector in Fleet
                        Management.
                      maxLength: 512
                      minLength: 1
                      type: string
                    crName:
                      description: crName is the name of the Collector resource that
                        has the ID or the name.
                      maxLength: 253
                      type: string
                    crNamespace:
                      description: crNamespace is the namespace of that Collector
                        resource. This field is unset for the discovery's target namespace.
                      maxLength: 63
                      type: string
                    reason:
                      description: 'reason is the cause of the conflict: NotOwnedByDiscovery,
                        OwnedByOtherDiscovery or NameSanitizationFailed.'
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - collectorID
                  - reason
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - collectorID
                x-kubernetes-list-type: map
              conflictsTotal:
                description: conflictsTotal is the number of collectors that Candor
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
                description: outOfScope is the number of imported collectors that
                  are now inactive or no longer match the selector.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              staleCollectors:
                description: |-
                  staleCollectors lists the IDs of up to 100 removed collectors whose Collector resource is marked as stale. The list is sorted
                  alphabetically.
                items:
                  maxLength: 512
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              staleTotal:
                description: staleTotal is the number of removed collectors whose
                  Collector resource is marked as stale.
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
status:
  acceptedNames:
    kind: ""
    plural: ""
  conditions: null
  storedVersions: null
