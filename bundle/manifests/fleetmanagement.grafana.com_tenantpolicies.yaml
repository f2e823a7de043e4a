apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/name: candor
  name: tenantpolicies.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names:
    categories:
    - candor
    - fleet-management
    kind: TenantPolicy
    listKind: TenantPolicyList
    plural: tenantpolicies
    shortNames:
    - fmtp
    singular: tenantpolicy
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.boundSubjectCount
      name: Subjects
      type: integer
    - jsonPath: .status.matchedNamespaces
      name: Namespaces
      type: integer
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
          TenantPolicy limits how tenants can use Fleet Management resources. Candor checks the requests of the policy's subjects, and all
          resources in the namespaces that the policy selects.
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
            description: spec defines the tenants and the restrictions that apply
              to them.
            properties:
              allowedAttributes:
                description: |-
                  allowedAttributes are the attributes that the tenant can set through a Collector, RemoteAttributePolicy or ExternalAttributeSync. If
                  unset, all attributes are allowed. If several policies apply, their lists are combined.
                items:
                  description: AllowedAttribute is an attribute that tenants can set.
                  properties:
                    key:
                      description: key is the name of a remote attribute, such as
                        "team". Keys that start with "collector." are reserved for
                        Fleet Management.
                      maxLength: 100
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: key must not start with "collector.", which is reserved
                          for Fleet Management
                        rule: '!self.startsWith(''collector.'')'
                    value:
                      description: |-
                        value is the previous name of valuePattern. If both are set, a value must match both.

                        Deprecated: Use valuePattern.
                      maxLength: 1024
                      type: string
                    valuePattern:
                      description: valuePattern is a regular expression (RE2) that
                        must match the entire value. If unset, all values are allowed.
                      maxLength: 1024
                      type: string
                  required:
                  - key
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              allowedCollectors:
                description: |-
                  allowedCollectors is the previous name of collectorMatchers. If both are set, a collector must satisfy the matchers in both lists.

                  Deprecated: Use collectorMatchers.
                items:
                  maxLength: 200
                  minLength: 1
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              collectorMatchers:
                description: |-
                  collectorMatchers select the collectors on which the tenant can set attributes. A collector must satisfy every matcher. If unset, all
                  collectors are allowed. If several policies apply, at least one of them must allow the collector.
                items:
                  maxLength: 200
                  minLength: 1
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              namespaceSelector:
                description: |-
                  namespaceSelector selects the namespaces that the policy applies to. If set, the policy also applies to existing resources in the
                  selected namespaces, regardless of who created them. If unset, the policy applies to requests made by its subjects in any namespace.
                  Without a selector, the subjects cannot create read-only copies, or use the fleet-pipeline-id annotation or adoptionPolicy
                  IfUnmanaged. They also cannot combine RemoteAttributePolicies or ExternalAttributeSyncs with collectorMatchers, or sync an attribute
                  that has a valuePattern.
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
              requiredMatchers:
                description: |-
                  requiredMatchers restricts the collectors that the tenant can target. Each of the tenant's Pipelines, RemoteAttributePolicies,
                  ExternalAttributeSyncs and CollectorDiscoveries must include at least one of these matchers. If several policies apply, their lists
                  are combined.
                items:
                  maxLength: 200
                  minLength: 1
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              subjects:
                description: subjects are the users, groups and service accounts that
                  the policy applies to. The format is the same as in a RoleBinding.
                items:
                  description: |-
                    Subject contains a reference to the object or user identities a role binding applies to.  This can either hold a direct API object reference,
                    or a value for non-objects such as user and group names.
                  properties:
                    apiGroup:
                      description: |-
                        apiGroup holds the API group of the referenced subject.
                        Defaults to "" for ServiceAccount subjects.
                        Defaults to "rbac.authorization.k8s.io" for User and Group subjects.
                      type: string
                    kind:
                      description: |-
                        kind of object being referenced. Values defined by this API group are "User", "Group", and "ServiceAccount".
                        If the Authorizer does not recognized the kind value, the Authorizer should report an error.
                      type: string
                    name:
                      description: name of the object being referenced.
                      type: string
                    namespace:
                      description: |-
                        namespace of the referenced object.  If the object kind is non-namespace, such as "User" or "Group", and this value is not empty
                        the Authorizer should report an error.
                      type: string
                  required:
                  - kind
                  - name
                  type: object
                  x-kubernetes-map-type: atomic
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: kind must be User, Group or ServiceAccount
                  rule: self.all(s, s.kind in ['User', 'Group', 'ServiceAccount'])
                - message: name must not be empty
                  rule: self.all(s, size(s.name) > 0)
                - message: namespace must be set for a ServiceAccount, and must not
                    be set for a User or Group
                  rule: self.all(s, (s.kind == 'ServiceAccount') == (has(s.__namespace__)
                    && size(s.__namespace__) > 0))
            required:
            - requiredMatchers
            - subjects
            type: object
          status:
            description: status shows whether the policy is valid and where it applies.
            properties:
              boundSubjectCount:
                description: boundSubjectCount is the number of subjects in the policy.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              conditions:
                description: conditions contains the Ready and Valid conditions.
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
              matchedNamespaces:
                description: matchedNamespaces is the number of namespaces that the
                  policy applies to.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              observedGeneration:
                description: observedGeneration is the most recent generation observed
                  by the controller.
                format: int64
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
