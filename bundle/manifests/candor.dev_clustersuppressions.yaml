apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/name: candor
  name: clustersuppressions.candor.dev
spec:
  group: candor.dev
  names:
    categories:
    - candor
    kind: ClusterSuppression
    listKind: ClusterSuppressionList
    plural: clustersuppressions
    shortNames:
    - csuppr
    singular: clustersuppression
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .status.findings
      name: Findings
      type: integer
    - jsonPath: .status.expirationTime
      name: Expires
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.category
      name: Category
      priority: 1
      type: string
    - jsonPath: .spec.reason
      name: Reason
      priority: 1
      type: string
    - jsonPath: .status.exampleFinding
      name: Example
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ClusterSuppression is a Suppression for all namespaces, or for those that match a selector. Its name and reason appear in the Findings
          that it suppresses.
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
            description: spec selects the namespaces, and the Findings or individual
              entries to suppress.
            properties:
              category:
                description: 'category is the result of triage: FalsePositive, AcceptedRisk
                  or NotAffected. The category determines the status in an OpenVEX
                  export.'
                enum:
                - FalsePositive
                - AcceptedRisk
                - NotAffected
                type: string
              expiresAt:
                description: |-
                  expiresAt is the time when the Suppression expires. If unset, the Suppression does not expire unless the OperatingPolicy sets a
                  maximum age.
                type: string
                x-kubernetes-validations:
                - message: must be a date and time with a time zone, for example 2027-03-31T00:00:00Z
                  rule: self.matches(r'^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$')
                    && timestamp(self.substring(0, 19).replace('0000', '2000') + 'Z').getFullYear()
                    > 0
              fingerprint:
                description: |-
                  fingerprint selects the Finding whose status.fingerprint matches this value. If the Finding's content changes, the Suppression no
                  longer matches.
                maxLength: 64
                minLength: 1
                type: string
              imageRepositories:
                description: |-
                  imageRepositories selects entries by image repository, such as library/nginx. You can omit the registry. A pattern such as
                  quay.io/prometheus/* selects all repositories under that path.
                items:
                  maxLength: 512
                  minLength: 1
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              justification:
                description: |-
                  justification is the OpenVEX justification for an export, such as vulnerable_code_not_in_execute_path. If category is unset, a
                  justification implies NotAffected. If category is AcceptedRisk, the justification is ignored.
                enum:
                - component_not_present
                - vulnerable_code_not_present
                - vulnerable_code_not_in_execute_path
                - vulnerable_code_cannot_be_controlled_by_adversary
                - inline_mitigations_already_exist
                type: string
              namespaceSelector:
                description: namespaceSelector selects namespaces by their labels.
                  If unset, all namespaces are selected.
                properties:
                  matchExpressions:
                    description: matchExpressions is a list of label selector requirements.
                      The requirements are ANDed.
                    items:
                      description: |-
                        A label selector requirement is a selector that contains values, a key, and an operator that
                        relates the key and values.
                      properties:
                        key:
                          description: key is the label key that the selector applies
                            to.
                          type: string
                        operator:
                          description: |-
                            operator represents a key's relationship to a set of values.
                            Valid operators are In, NotIn, Exists and DoesNotExist.
                          type: string
                        values:
                          description: |-
                            values is an array of string values. If the operator is In or NotIn,
                            the values array must be non-empty. If the operator is Exists or DoesNotExist,
                            the values array must be empty. This array is replaced during a strategic
                            merge patch.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  matchLabels:
                    additionalProperties:
                      type: string
                    description: |-
                      matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                      map is equivalent to an element of matchExpressions, whose key field is "key", the
                      operator is "In", and the values array contains only "value". The requirements are ANDed.
                    type: object
                type: object
                x-kubernetes-map-type: atomic
              packages:
                description: |-
                  packages selects entries by package name, such as openssl, or by name and installed version, such as openssl@3.0.1-r0. A package
                  URL such as pkg:npm/lodash also selects the type, and pkg:npm/* selects all packages of that type.
                items:
                  maxLength: 256
                  minLength: 1
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              reason:
                description: reason explains why the problem is suppressed. This text
                  appears in the Suppressed condition of each suppressed Finding.
                maxLength: 1024
                minLength: 1
                type: string
              state:
                description: state is deprecated. Use category instead.
                enum:
                - FalsePositive
                - AcceptedRisk
                - NotAffected
                type: string
              untilFixAvailable:
                description: |-
                  untilFixAvailable selects only vulnerabilities in packages for which no fixed version is reported. When a fix is published, the entry
                  is no longer suppressed. Defaults to false.
                type: boolean
              vulnerabilityIDs:
                description: vulnerabilityIDs selects entries by vulnerability or
                  check ID, such as CVE-2024-1234.
                items:
                  maxLength: 256
                  minLength: 1
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              workload:
                description: workload selects the Findings for a specific workload.
                properties:
                  kind:
                    description: kind is the kind of the workload, such as Deployment.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: name is the name of the workload.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - kind
                - name
                type: object
            required:
            - reason
            type: object
            x-kubernetes-validations:
            - message: use category instead of state
              rule: '!has(self.state)'
            - message: reason must not be blank
              rule: self.reason.trim().size() > 0
            - message: set at least one of fingerprint, vulnerabilityIDs, packages,
                imageRepositories and workload
              rule: has(self.fingerprint) || has(self.vulnerabilityIDs) || has(self.packages)
                || has(self.imageRepositories) || has(self.workload)
          status:
            description: status is the current state of the ClusterSuppression.
            properties:
              conditions:
                description: conditions contains the Ready and Expired conditions.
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
              exampleFinding:
                description: exampleFinding is the name of one of the suppressed Findings.
                  In a ClusterSuppression, the format is NAMESPACE/NAME.
                maxLength: 253
                type: string
              expirationTime:
                description: |-
                  expirationTime is the time when the Suppression expires. This is either spec.expiresAt or the time when the Suppression reaches the
                  maximum age set in the OperatingPolicy, whichever comes first.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              findings:
                description: findings is the number of Findings that are fully or
                  partially suppressed.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              ignoredProviders:
                description: |-
                  ignoredProviders lists the providers on whose Findings the Suppression has no effect, because a ClusterSignalPolicy sets
                  spec.ignoreSuppressions. This field is unset for a ClusterSuppression.
                items:
                  maxLength: 63
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: observedGeneration is the most recent generation observed
                  by the controller.
                format: int64
                minimum: 0
                type: integer
              recentReasons:
                description: |-
                  recentReasons holds the latest values of a ClusterSuppression's spec.reason, oldest first, because Findings record only their
                  digests. This field is internal to Candor.
                items:
                  maxLength: 1024
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: metadata.name must be at most 128 characters
          rule: self.metadata.name.size() <= 128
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
