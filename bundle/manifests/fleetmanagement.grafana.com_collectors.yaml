apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/name: candor
  name: collectors.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names:
    categories:
    - candor
    - fleet-management
    kind: Collector
    listKind: CollectorList
    plural: collectors
    shortNames:
    - fmcol
    singular: collector
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.id
      name: ID
      type: string
    - jsonPath: .status.collectorType
      name: Type
      type: string
    - jsonPath: .status.registered
      name: Registered
      type: boolean
    - jsonPath: .status.health
      name: Health
      type: string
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
        description: Collector sets remote attributes on a collector in Grafana Fleet
          Management and reports the collector's state.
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
            description: spec identifies the collector and defines its settings.
            properties:
              conflictPolicy:
                default: Overwrite
                description: |-
                  conflictPolicy defines what happens if another client has set a remote attribute to a different value. With Overwrite, Candor
                  replaces the other client's value. With Skip, Candor keeps the other client's value. With Fail, Candor leaves all of the collector's
                  attributes unchanged. Defaults to Overwrite.
                enum:
                - Overwrite
                - Skip
                - Fail
                type: string
              enabled:
                description: |-
                  enabled controls whether the collector receives remote configuration. If unset, Candor keeps the collector's current setting in Fleet
                  Management.
                type: boolean
              id:
                description: id is the ID of the collector in Fleet Management. This
                  field is immutable.
                maxLength: 512
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: id must not be blank
                  rule: self.matches('\\S')
                - message: 'id cannot be changed: create a new Collector'
                  rule: self == oldSelf
              name:
                description: name is the name of the collector in Grafana. If unset,
                  Candor does not change the name.
                maxLength: 253
                type: string
              releasePolicy:
                default: Restore
                description: |-
                  releasePolicy defines what happens to a remote attribute that is no longer set by any resource. With Restore, Candor reverts the
                  attribute to its original value. With Remove, Candor deletes the attribute. Defaults to Restore.
                enum:
                - Restore
                - Remove
                type: string
              remoteAttributes:
                additionalProperties:
                  type: string
                description: |-
                  remoteAttributes are attributes that Candor sets on the collector. They take precedence over attributes from a RemoteAttributePolicy.
                  Keys can be up to 100 characters long. The maximum value length is set by --attribute-value-max, which defaults to 150 characters.
                maxProperties: 100
                type: object
                x-kubernetes-validations:
                - message: an attribute key must not be empty
                  rule: self.all(k, size(k) > 0)
                - message: an attribute key must be at most 100 characters long
                  rule: self.all(k, size(k) <= 100)
                - message: keys must not start with "collector.", which is reserved
                    for Fleet Management
                  rule: self.all(k, !k.startsWith('collector.'))
                - message: an attribute value must be at most 1024 characters long
                  rule: self.all(k, size(self[k]) <= 1024)
            required:
            - id
            type: object
          status:
            description: status is the state of the collector in Fleet Management.
            properties:
              attributeOwners:
                description: attributeOwners shows which resource sets each attribute
                  in effectiveRemoteAttributes.
                items:
                  description: AttributeOwner identifies the resource that sets a
                    remote attribute.
                  properties:
                    key:
                      description: key is the name of the remote attribute, such as
                        "team".
                      maxLength: 1024
                      minLength: 1
                      type: string
                    ownerKind:
                      description: ownerKind is the kind of resource that sets the
                        attribute.
                      maxLength: 64
                      minLength: 1
                      type: string
                    ownerName:
                      description: ownerName is the namespace and name of the resource
                        that sets the attribute.
                      maxLength: 512
                      type: string
                    pendingValue:
                      description: |-
                        pendingValue is set while Candor changes the attribute. Until the result is known, the attribute can have either value or
                        pendingValue, and Candor treats both as its own.
                      maxLength: 1024
                      type: string
                    previousValue:
                      description: previousValue is the value that the attribute had
                        before Candor replaced it. Candor can restore this value later.
                      maxLength: 1024
                      type: string
                    value:
                      description: value is the value of the remote attribute, as
                        specified by the owning resource.
                      maxLength: 1024
                      type: string
                  required:
                  - key
                  - ownerKind
                  - ownerName
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-map-keys:
                - key
                x-kubernetes-list-type: map
              collectorType:
                description: 'collectorType identifies the software that the collector
                  runs: Alloy, OpenTelemetryCollector or Unspecified.'
                maxLength: 64
                type: string
              conditions:
                description: conditions contains the Ready and Synced conditions,
                  and may also contain AttributesInvalid and Drifted.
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
              configError:
                description: configError is the error reported by the collector when
                  it rejects its configuration.
                maxLength: 512
                type: string
              createdAt:
                description: createdAt is the time when the collector was created
                  in Fleet Management.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              effectiveRemoteAttributes:
                additionalProperties:
                  type: string
                description: effectiveRemoteAttributes are the remote attributes that
                  Candor sets, merged from all resources that apply to the collector.
                maxProperties: 256
                type: object
              enabled:
                description: enabled is true if remote configuration is enabled for
                  the collector.
                type: boolean
              health:
                description: |-
                  health is the health of the collector in Fleet Management, for example "healthy", "warning" or "error". This field is unset if the
                  Grafana Cloud stack does not support version 2 of the Fleet Management API.
                maxLength: 64
                type: string
              lastPing:
                description: |-
                  lastPing is the time when the collector last contacted Fleet Management. To avoid unnecessary writes, this field can lag
                  by up to two days.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              localAttributes:
                additionalProperties:
                  type: string
                description: localAttributes are the attributes that the collector
                  reports. At most 256 attributes are listed.
                maxProperties: 256
                type: object
              markedInactiveAt:
                description: markedInactiveAt is the time when Fleet Management marked
                  the collector as inactive.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              name:
                description: name is the name of the collector in Grafana.
                maxLength: 1024
                type: string
              observedGeneration:
                description: observedGeneration is the most recent generation observed
                  by the controller.
                format: int64
                minimum: 0
                type: integer
              otherRemoteAttributes:
                additionalProperties:
                  type: string
                description: otherRemoteAttributes are the remote attributes that
                  other clients have set. At most 256 attributes are listed.
                maxProperties: 256
                type: object
              registered:
                description: registered is true if the collector is registered in
                  Fleet Management.
                type: boolean
              updatedAt:
                description: |-
                  updatedAt is the time when the collector was last updated in Fleet Management. Candor refreshes this field whenever it refreshes
                  lastPing.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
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
