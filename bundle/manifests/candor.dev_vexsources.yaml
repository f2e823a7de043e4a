apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/name: candor
  name: vexsources.candor.dev
spec:
  group: candor.dev
  names:
    categories:
    - candor
    kind: VEXSource
    listKind: VEXSourceList
    plural: vexsources
    singular: vexsource
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .status.counts.matched
      name: Matched
      type: integer
    - jsonPath: .status.counts.unmatched
      name: Unmatched
      type: integer
    - jsonPath: .status.counts.unsupported
      name: Unsupported
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.findings
      name: Findings
      priority: 1
      type: integer
    - jsonPath: .status.author
      name: Author
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          VEXSource suppresses the vulnerabilities that an OpenVEX document declares not_affected or fixed. It applies to the listed image
          repositories in all namespaces.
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
            description: spec locates the document and limits the images to which
              it applies.
            properties:
              allowExploited:
                description: allowExploited allows the document to suppress vulnerabilities
                  that are in the KEV catalog. Defaults to false.
                type: boolean
              configMapRef:
                description: configMapRef refers to a ConfigMap from which Candor
                  reads the document once a minute.
                properties:
                  key:
                    description: key is the key to read from the ConfigMap. You can
                      omit this field if the ConfigMap has only one key.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: name is the name of the ConfigMap.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  namespace:
                    description: namespace is the namespace of the ConfigMap.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - name
                - namespace
                type: object
              imageRepositories:
                description: |-
                  imageRepositories lists the repositories to which the document can apply, without tags or digests. A pattern such as
                  quay.io/prometheus/* selects all repositories under that path.
                items:
                  maxLength: 512
                  pattern: ^[A-Za-z0-9][-\w.]*((:[0-9]+)?((/[-\w.]+)+(/\*)?|/\*))?$
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              mirrors:
                description: mirrors maps the names of copied images to the names
                  in the document. The copies must also be listed in imageRepositories.
                items:
                  description: ImageMirror maps the names of copied images to the
                    names that a VEX document uses.
                  properties:
                    original:
                      description: original replaces the prefix, such as docker.io.
                      maxLength: 512
                      minLength: 1
                      pattern: ^[A-Za-z0-9][-\w.]*(:[0-9]+)?(/[-\w.]+)*$
                      type: string
                    prefix:
                      description: prefix is the registry, path or repository with
                        which the names of the mirrored images start, such as registry.example.com/hub.
                      maxLength: 512
                      minLength: 1
                      pattern: ^[A-Za-z0-9][-\w.]*(:[0-9]+)?(/[-\w.]+)*$
                      type: string
                  required:
                  - original
                  - prefix
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-map-keys:
                - prefix
                x-kubernetes-list-type: map
              url:
                description: |-
                  url is the URL from which Candor downloads the document once an hour. The document can be up to 2 MiB. Link-local addresses are
                  rejected.
                maxLength: 2048
                minLength: 1
                pattern: ^https?://[^\s/?#@]+(/[^\s#]*)?$
                type: string
            required:
            - imageRepositories
            type: object
            x-kubernetes-validations:
            - message: set exactly one of url and configMapRef
              rule: has(self.url) != has(self.configMapRef)
          status:
            description: status is the current state of the VEXSource.
            properties:
              author:
                description: author is the author of the document. Candor does not
                  verify the author.
                maxLength: 128
                type: string
              conditions:
                description: conditions contains the Ready condition.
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
              counts:
                description: counts contains the numbers of matched, unmatched and
                  unsupported statements.
                properties:
                  matched:
                    description: matched is the number of statements that suppress
                      at least one entry in a Finding.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  unmatched:
                    description: unmatched is the number of supported statements that
                      suppress nothing.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  unsupported:
                    description: unsupported is the number of statements that Candor
                      cannot compare with a report. The Ready condition gives an example.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              expirationTime:
                description: |-
                  expirationTime is set while the document is missing or invalid. The last valid document applies until this time, which is 30 days
                  after the first failure.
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
              observedGeneration:
                description: observedGeneration is the most recent generation observed
                  by the controller.
                format: int64
                minimum: 0
                type: integer
              statements:
                description: statements lists the supported statements.
                items:
                  description: VEXStatement is the part of an OpenVEX statement that
                    Candor uses.
                  properties:
                    justification:
                      description: justification is the statement's justification.
                      maxLength: 64
                      type: string
                    products:
                      description: products lists the images and packages that the
                        statement is about.
                      items:
                        description: VEXProduct is an image or a package in an OpenVEX
                          statement. All fields that are set must match.
                        properties:
                          digest:
                            description: digest is the image digest.
                            maxLength: 512
                            type: string
                          image:
                            description: image is the image's repository, or the last
                              part of the repository.
                            maxLength: 512
                            type: string
                          packages:
                            description: packages lists the packages that the statement
                              covers. If unset, the statement covers all packages
                              in the image.
                            items:
                              description: VEXPackage is a package in an OpenVEX statement.
                              properties:
                                name:
                                  description: name is the name of the package as
                                    Trivy reports it.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                type:
                                  description: type is the type of the package URL,
                                    such as deb.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                version:
                                  description: version is the version of the package.
                                    If unset, all versions match.
                                  maxLength: 512
                                  type: string
                              required:
                              - name
                              - type
                              type: object
                            maxItems: 5000
                            type: array
                            x-kubernetes-list-type: atomic
                          program:
                            description: program is the main module of the Go program
                              that the statement is about.
                            maxLength: 512
                            type: string
                          repositoryURL:
                            description: repositoryURL is the image's registry and
                              path.
                            maxLength: 512
                            type: string
                          tag:
                            description: tag is the image tag.
                            maxLength: 512
                            type: string
                        type: object
                      maxItems: 5000
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    reason:
                      description: reason is the beginning of the statement's impact
                        statement or status notes.
                      maxLength: 256
                      type: string
                    status:
                      description: status is not_affected, fixed, affected or under_investigation.
                      maxLength: 32
                      minLength: 1
                      type: string
                    time:
                      description: time is the time when the statement was made. The
                        newest statement about an entry applies.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    vulnerabilityIDs:
                      description: vulnerabilityIDs contains the name of the vulnerability,
                        followed by its aliases.
                      items:
                        maxLength: 512
                        type: string
                      maxItems: 5000
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - products
                  - status
                  - time
                  - vulnerabilityIDs
                  type: object
                maxItems: 5000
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
