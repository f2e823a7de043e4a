---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: pipelines.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names:
    categories:
    - candor
    - fleet-management
    kind: Pipeline
    listKind: PipelineList
    plural: pipelines
    shortNames:
    - fmp
    singular: pipeline
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.enabled
      name: Enabled
      type: boolean
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .status.collectors.matched
      name: Matched
      type: integer
    - jsonPath: .status.collectors.applied
      name: Applied
      type: integer
    - jsonPath: .status.collectors.failed
      name: Failed
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Drifted")].status
      name: Drifted
      priority: 1
      type: string
    - jsonPath: .spec.paused
      name: Paused
      priority: 1
      type: boolean
    - jsonPath: .spec.configType
      name: Config Type
      priority: 1
      type: string
    - jsonPath: .spec.source.type
      name: Source
      priority: 1
      type: string
    - jsonPath: .status.id
      name: Fleet ID
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Pipeline is a configuration pipeline in Grafana Fleet Management.
          It defines a configuration and selects the collectors that receive it.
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
            description: spec defines the configuration and the collectors that receive
              it.
            properties:
              adoptionPolicy:
                default: IfIdentical
                description: |-
                  adoptionPolicy defines whether Candor adopts an existing pipeline with the same name. With Never, Candor does not adopt the pipeline.
                  With IfIdentical, Candor adopts an unmanaged pipeline only if it matches the spec. With IfUnmanaged, Candor adopts any unmanaged
                  pipeline and updates it to match the spec. A pipeline from Git or Terraform requires IfUnmanaged or the same source in the spec.
                  Candor never adopts a pipeline that Grafana or another Pipeline resource manages. Always is a deprecated name for IfUnmanaged.
                  Defaults to IfIdentical.
                enum:
                - Never
                - IfIdentical
                - IfUnmanaged
                - Always
                type: string
              configType:
                default: Alloy
                description: 'configType is the language of the contents field: Alloy
                  or OpenTelemetryCollector (YAML). Defaults to Alloy.'
                enum:
                - Alloy
                - OpenTelemetryCollector
                type: string
              contents:
                description: contents is the configuration, in the language specified
                  by configType.
                maxLength: 1048576
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: contents must not be blank
                  rule: self.matches('\\S')
              deletionPolicy:
                description: |-
                  deletionPolicy defines what happens to the pipeline in Fleet Management when the Pipeline is deleted. With Delete, Candor deletes the
                  pipeline. With Orphan, Candor keeps it. If unset, pipelines that Candor created are deleted, and adopted pipelines are kept.
                enum:
                - Delete
                - Orphan
                type: string
              driftPolicy:
                description: |-
                  driftPolicy defines how Candor reacts when another client changes the pipeline in Fleet Management. With Correct, Candor reverts the
                  change. With Warn, it sets the Drifted condition. With Ignore, it does nothing. If unset, Candor uses the value of
                  --pipeline-drift-policy, which defaults to Correct. If a difference is older than a migration or an adoption, only Correct in this
                  field reverts it. Otherwise, Candor reports it as with Warn, and the Pipeline is not ready.
                enum:
                - Correct
                - Warn
                - Ignore
                type: string
              enabled:
                default: true
                description: enabled controls whether collectors receive the configuration.
                  Defaults to true.
                type: boolean
              matchers:
                description: |-
                  matchers select the collectors that receive the configuration, based on their attributes. Each matcher consists of a key, an
                  operator (=, !=, =~ or !~) and a value. A collector must satisfy every matcher. If the list is empty, Fleet Management might select
                  all collectors or none, so Candor reports only their errors. To select all collectors, use collector.os=~".*".
                items:
                  maxLength: 200
                  minLength: 1
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              name:
                description: |-
                  name is the name of the pipeline in Fleet Management. The name must be unique within the stack. If you change this field, Candor
                  renames the existing pipeline. Defaults to metadata.name. If you delete a Pipeline, another Pipeline with the same name receives its
                  pipeline and overwrites any drift, unless that Pipeline is a preview or a TenantPolicy forbids the matchers.
                maxLength: 253
                type: string
              paused:
                description: paused stops Candor from creating or updating the pipeline.
                  If the Pipeline is deleted, deletionPolicy still applies.
                type: boolean
              source:
                description: source describes where the pipeline comes from, as shown
                  in Grafana.
                properties:
                  namespace:
                    description: |-
                      namespace groups pipelines from the same source, for example all pipelines in a repository. When a tool syncs the source to Fleet
                      Management, the sync deletes any pipelines in this group that are missing from the source.
                    maxLength: 512
                    type: string
                  type:
                    description: |-
                      type is the kind of source: Git, Terraform or Grafana. If the type is Grafana, the Pipeline is a read-only copy, and
                      Candor never applies it to Fleet Management. With Unspecified, Candor clears the source of an adopted pipeline. The source
                      stays while the drift policy keeps another difference. The value "Kubernetes" is accepted but ignored.
                    enum:
                    - Git
                    - Terraform
                    - Grafana
                    - Kubernetes
                    - Unspecified
                    type: string
                type: object
                x-kubernetes-validations:
                - message: namespace must be set if type is Git, Terraform or Grafana
                  rule: '!(has(self.type) && self.type in [''Git'', ''Terraform'',
                    ''Grafana'']) || (has(self.__namespace__) && self.__namespace__.matches(''\\S''))'
                - message: 'namespace must be empty if type is not set: set type,
                    or remove namespace'
                  rule: (has(self.type) && self.type != 'Unspecified') || !has(self.__namespace__)
                    || size(self.__namespace__) == 0
            required:
            - contents
            type: object
            x-kubernetes-validations:
            - message: 'contents must not be YAML if configType is Alloy: set configType
                to OpenTelemetryCollector'
              rule: '(has(self.configType) && self.configType == ''OpenTelemetryCollector'')
                || !self.contents.substring(0, size(self.contents) < 4096 ? size(self.contents)
                : 4096).matches(''^(\\s|#[^\\n]*\\n)*(receivers|processors|exporters|connectors|extensions|service)\\s*:'')'
          status:
            description: status is the state of the pipeline in Fleet Management.
            properties:
              adopted:
                description: adopted is true if Candor adopted a pipeline that already
                  existed in Fleet Management.
                type: boolean
              adoptionBlockedGeneration:
                description: |-
                  adoptionBlockedGeneration is set if the spec has not changed since Candor was upgraded from a version in which IfUnmanaged did not
                  overwrite pipelines. While this field equals metadata.generation, Candor adopts only an identical pipeline. The exception is a
                  pipeline that another client deleted and recreated, which the Correct drift policy still overwrites. This field is internal to
                  Candor.
                format: int64
                minimum: 0
                type: integer
              collectors:
                description: |-
                  collectors summarizes the state of the collectors that receive the pipeline. Small changes do not trigger a status update, so each
                  count can differ from the actual value by up to 1% of the total.
                properties:
                  applied:
                    description: |-
                      applied is the number of matched collectors that are running their current configuration. This field is unset if no matched collector
                      reports a state. State reporting requires version 2 of the Fleet Management API and Alloy 1.12 or later.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  applying:
                    description: |-
                      applying is the number of matched collectors that have not confirmed their current configuration yet. A collector's report
                      counts from 2 minutes after a change. The change can be to the pipeline or to an attribute in its matchers. Collectors that report
                      only a failed poll are included.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  errors:
                    description: |-
                      errors lists up to three errors that Candor attributes to this pipeline, most frequent first. An error remains after a failed poll
                      and after its collector stops. Candor removes an error when the pipeline changes, when the collector reports another result, or when
                      a new collector runs the pipeline in place of the stopped one. If the collector is deleted or no longer matches, a result from
                      another collector also removes the error. An error with several suspects waits for a stopped collector only until one of
                      them changes.
                    items:
                      description: PipelineError is an error that collectors report
                        for a pipeline.
                      properties:
                        attribution:
                          description: |-
                            attribution names the pipelines that can have caused the error, so that Candor still has them after a restart. This field is
                            internal to Candor.
                          properties:
                            collectorID:
                              description: collectorID is the ID of a collector whose
                                reports have led to the attribution.
                              maxLength: 512
                              type: string
                            pipelineIDs:
                              description: pipelineIDs lists the IDs of the pipelines
                                in Fleet Management.
                              items:
                                maxLength: 512
                                type: string
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            startTime:
                              description: startTime is the time of the first heartbeat
                                with the error.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                          required:
                          - pipelineIDs
                          type: object
                        checksum:
                          description: |-
                            checksum is set if the text is hidden. It is one byte of the text's hash, which distinguishes errors but is too short to confirm a
                            guess of the text. This field is internal to Candor.
                          maxLength: 2
                          type: string
                        collectors:
                          description: collectors is the number of collectors that
                            report the error.
                          format: int32
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        exampleCollectorID:
                          description: exampleCollectorID is the ID of a collector
                            that reports the error.
                          maxLength: 512
                          type: string
                        foreign:
                          description: foreign is true if a pipeline of another namespace
                            can have caused the error. This field is internal to Candor.
                          type: boolean
                        message:
                          description: |-
                            message is the text of the error, as reported by the collectors. If a pipeline of another namespace can be the cause, or if a
                            TenantPolicy applies and another pipeline can be the cause, Candor hides the text.
                          maxLength: 512
                          type: string
                        suspects:
                          description: |-
                            suspects is the number of pipelines that changed just before the collector began to fail, any of which can be the cause. This field
                            is set only if this pipeline is one of several suspects.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      required:
                      - collectors
                      - exampleCollectorID
                      - message
                      type: object
                    maxItems: 3
                    type: array
                    x-kubernetes-list-type: atomic
                  failed:
                    description: |-
                      failed is the number of matched collectors whose configuration failed to load with an error that Candor attributes to this
                      pipeline.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  lost:
                    description: |-
                      lost is the number of silent collectors that stopped within 15 minutes after the pipeline's last change, less the new collectors that
                      run the pipeline in their place. If more than 10% of the collectors are lost, the Applied condition is not True.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  matched:
                    description: matched is the number of collectors that receive
                      the pipeline.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  silent:
                    description: |-
                      silent is the number of matched collectors that have not contacted Fleet Management for 15 minutes. A collector that stopped
                      while loading or rejecting the pipeline keeps that state instead. A rejection counts only until a pipeline that can have caused
                      it changes.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  supersededTime:
                    description: |-
                      supersededTime is the latest heartbeat of the silent collectors whose errors have ended with a change. It keeps those errors from
                      returning after a restart. This field is internal to Candor.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  unattributed:
                    description: |-
                      unattributed is the number of matched collectors whose configuration failed to load with an error that Candor attributes to
                      another pipeline or to none.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  unattributedErrors:
                    description: |-
                      unattributedErrors lists up to three errors that Candor attributes to another pipeline or to none, most frequent first. An error
                      remains after a failed poll. If its collector has stopped, the error remains until one of the collector's pipelines changes, or the
                      collector is replaced or deleted.
                    items:
                      description: PipelineError is an error that collectors report
                        for a pipeline.
                      properties:
                        attribution:
                          description: |-
                            attribution names the pipelines that can have caused the error, so that Candor still has them after a restart. This field is
                            internal to Candor.
                          properties:
                            collectorID:
                              description: collectorID is the ID of a collector whose
                                reports have led to the attribution.
                              maxLength: 512
                              type: string
                            pipelineIDs:
                              description: pipelineIDs lists the IDs of the pipelines
                                in Fleet Management.
                              items:
                                maxLength: 512
                                type: string
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            startTime:
                              description: startTime is the time of the first heartbeat
                                with the error.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                          required:
                          - pipelineIDs
                          type: object
                        checksum:
                          description: |-
                            checksum is set if the text is hidden. It is one byte of the text's hash, which distinguishes errors but is too short to confirm a
                            guess of the text. This field is internal to Candor.
                          maxLength: 2
                          type: string
                        collectors:
                          description: collectors is the number of collectors that
                            report the error.
                          format: int32
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        exampleCollectorID:
                          description: exampleCollectorID is the ID of a collector
                            that reports the error.
                          maxLength: 512
                          type: string
                        foreign:
                          description: foreign is true if a pipeline of another namespace
                            can have caused the error. This field is internal to Candor.
                          type: boolean
                        message:
                          description: |-
                            message is the text of the error, as reported by the collectors. If a pipeline of another namespace can be the cause, or if a
                            TenantPolicy applies and another pipeline can be the cause, Candor hides the text.
                          maxLength: 512
                          type: string
                        suspects:
                          description: |-
                            suspects is the number of pipelines that changed just before the collector began to fail, any of which can be the cause. This field
                            is set only if this pipeline is one of several suspects.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      required:
                      - collectors
                      - exampleCollectorID
                      - message
                      type: object
                    maxItems: 3
                    type: array
                    x-kubernetes-list-type: atomic
                  unhealthy:
                    description: |-
                      unhealthy is the number of applied collectors whose health is "error". The cause can be any of their pipelines, so these collectors
                      do not change the status of the Applied condition.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                required:
                - matched
                type: object
              conditions:
                description: conditions contains the Ready and Synced conditions,
                  and may also contain Applied, Paused, Drifted and Validated.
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
              createdAt:
                description: createdAt is the time when the pipeline was created in
                  Fleet Management.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              drift:
                description: drift describes the most recent change by another client
                  that Candor has corrected or will correct.
                properties:
                  detectedTime:
                    description: detectedTime is the time when Candor detected the
                      change.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  fields:
                    description: fields lists the pipeline fields that the other client
                      changed. If the pipeline was deleted, the list contains "pipeline"
                      instead.
                    items:
                      maxLength: 64
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  retryTime:
                    description: |-
                      retryTime is the time when Candor will next try to correct the drift. This field is set only while Candor is backing off because
                      another client keeps reverting the corrections.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  undoneCorrections:
                    description: undoneCorrections is the number of consecutive corrections
                      that another client has reverted.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              id:
                description: id is the ID of the pipeline in Fleet Management.
                maxLength: 512
                type: string
              inherited:
                description: |-
                  inherited is true from a migration or an adoption until the pipeline first matches the spec. In that time, Candor reverts a
                  difference only if spec.driftPolicy is Correct. This field is internal to Candor.
                type: boolean
              managedElsewhere:
                description: managedElsewhere is set while a Pipeline in another cluster
                  manages the pipeline with this name.
                properties:
                  cluster:
                    description: cluster is the ID of the other cluster.
                    maxLength: 512
                    type: string
                  id:
                    description: id is the ID of the pipeline in Fleet Management.
                    maxLength: 512
                    type: string
                  mismatchTime:
                    description: mismatchTime is the time since which the pipeline
                      has differed from the current spec. This field is unset while
                      they match.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  pipeline:
                    description: pipeline is the namespace and name of the Pipeline
                      in the other cluster.
                    maxLength: 512
                    type: string
                type: object
              observedGeneration:
                description: observedGeneration is the most recent generation observed
                  by the controller.
                format: int64
                minimum: 0
                type: integer
              refusedName:
                description: |-
                  refusedName is the name with the prefix of the name scope, if Fleet Management has refused it. Candor then replaces the dots and other
                  special characters with underscores.
                maxLength: 1024
                type: string
              source:
                description: source describes where the pipeline comes from, as reported
                  by Fleet Management.
                properties:
                  namespace:
                    description: namespace groups pipelines from the same source.
                    maxLength: 512
                    type: string
                  type:
                    description: type is the kind of source, for example Git, Terraform
                      or Grafana. More values may be added in the future.
                    maxLength: 64
                    type: string
                type: object
              stack:
                description: |-
                  stack identifies the Fleet Management stack that the status describes. If the credentials are changed to point to another stack,
                  Candor treats the Pipeline as new and applies it to that stack.
                maxLength: 64
                type: string
              syncedHash:
                description: |-
                  syncedHash is the SHA-256 hash of the pipeline that was last applied. For a read-only copy, it is the hash of the original. This
                  field is internal to Candor.
                maxLength: 64
                type: string
              syncedName:
                description: syncedName is the name of the pipeline in Fleet Management.
                maxLength: 1024
                type: string
              updatedAt:
                description: updatedAt is the time when the pipeline was last changed
                  in Fleet Management.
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
