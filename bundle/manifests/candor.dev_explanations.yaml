apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/name: candor
  name: explanations.candor.dev
spec:
  group: candor.dev
  names:
    kind: Explanation
    listKind: ExplanationList
    plural: explanations
    shortNames:
    - expl
    singular: explanation
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.subject
      name: Subject
      type: string
    - jsonPath: .status.findings
      name: Findings
      type: integer
    - jsonPath: .status.tokens
      name: Tokens
      type: integer
    - jsonPath: .status.cost
      name: Cost
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.model
      name: Model
      priority: 1
      type: string
    - jsonPath: .spec.namespace
      name: Namespace
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          Explanation records an LLM request and its response. By default, all Findings with the same content share one Explanation, so Candor
          sends only one request for all of those Findings. If the OperatingPolicy is in Audit mode, Candor creates Explanations but sends no
          requests.

          To view the exact request, run: kubectl get explanation NAME -o jsonpath='{.spec.request}'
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
            description: spec describes the LLM request. It is immutable.
            properties:
              model:
                description: model is the name of the requested model.
                maxLength: 128
                minLength: 1
                type: string
              namespace:
                description: namespace is the namespace whose Findings can use this
                  explanation. If unset, Findings in any namespace can use it.
                maxLength: 63
                type: string
              promptVersion:
                description: promptVersion is the version of the prompt that Candor
                  sends to the LLM.
                maxLength: 16
                minLength: 1
                type: string
              provider:
                description: provider is the LLM API used for the request, such as
                  Anthropic or OpenAI.
                maxLength: 63
                minLength: 1
                type: string
              request:
                description: request is the exact JSON body of the HTTP request. It
                  contains everything that Candor sends to the LLM service, except
                  the API key.
                maxLength: 65536
                minLength: 1
                type: string
              subject:
                description: 'subject summarizes the evidence in the request, such
                  as "library/nginx: 2 critical, 3 high".'
                maxLength: 128
                minLength: 1
                type: string
            required:
            - model
            - promptVersion
            - provider
            - request
            - subject
            type: object
            x-kubernetes-validations:
            - message: spec is immutable
              rule: self == oldSelf
          status:
            default:
              conditions:
              - lastTransitionTime: "1970-01-01T00:00:00Z"
                message: No request has been sent yet.
                reason: Pending
                status: Unknown
                type: Ready
            description: status contains the LLM's response and the cost of the requests.
            properties:
              attempts:
                description: |-
                  attempts lists the requests that count against the budgets, oldest first. A request is omitted if Candor can determine that it was
                  not billed.
                items:
                  description: ExplanationAttempt is a request that was sent, or is
                    about to be sent, to the LLM service.
                  properties:
                    cost:
                      description: |-
                        cost is the amount charged for the attempt's tokens, in the currency of the OperatingPolicy's model prices. This field is unset if no
                        prices are configured.
                      maxLength: 16
                      pattern: ^[0-9]{1,9}(\.[0-9]{1,6})?$
                      type: string
                    deadlineTime:
                      description: |-
                        deadlineTime is the time after which the attempt no longer counts as in progress. This deadline ensures that the attempt ends even if
                        Candor stops before the response arrives.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    message:
                      description: message describes the error if the attempt failed.
                      maxLength: 512
                      type: string
                    namespace:
                      description: namespace is the namespace whose budget is charged
                        for the attempt.
                      maxLength: 63
                      minLength: 1
                      type: string
                    outcome:
                      description: |-
                        outcome is the result of the attempt: Succeeded, or a failure reason such as Timeout or InvalidOutput. This field is unset while the
                        attempt is in progress.
                      maxLength: 64
                      type: string
                    startTime:
                      description: startTime is the time when Candor recorded the
                        attempt, immediately before sending the request.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    tokens:
                      description: |-
                        tokens is the number of billed input and output tokens. While the attempt is in progress, or if the LLM service reported no usage,
                        this field holds the maximum number of tokens that the request could use.
                      format: int64
                      minimum: 0
                      type: integer
                  required:
                  - deadlineTime
                  - namespace
                  - startTime
                  - tokens
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: conditions contains the Ready condition, with the reason
                  Pending, InProgress, Explained or Failed.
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
              cost:
                description: cost is the total cost of the requests in status.attempts,
                  in the currency of the OperatingPolicy's model prices.
                maxLength: 16
                pattern: ^[0-9]{1,9}(\.[0-9]{1,6})?$
                type: string
              findings:
                description: findings is the approximate number of Findings that use
                  this explanation.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              hypotheses:
                description: hypotheses lists the possible causes that the LLM suggested,
                  in the LLM's order.
                items:
                  description: Hypothesis is a likely but unverified cause suggested
                    by an LLM.
                  properties:
                    cause:
                      description: cause describes what is at risk and under which
                        conditions, or the likely cause of an error.
                      maxLength: 300
                      minLength: 1
                      type: string
                    confidence:
                      description: confidence is the LLM's confidence in the hypothesis,
                        as a percentage.
                      format: int32
                      maximum: 100
                      minimum: 0
                      type: integer
                    rationale:
                      description: rationale explains the hypothesis with references
                        to the evidence.
                      maxLength: 1000
                      type: string
                    recommendedAction:
                      description: |-
                        recommendedAction is the next step that the LLM recommends: None, Notify or ProposePullRequest. Candor does not act
                        on this recommendation.
                      maxLength: 64
                      type: string
                  required:
                  - cause
                  - confidence
                  type: object
                maxItems: 3
                type: array
                x-kubernetes-list-type: atomic
              lastRetry:
                description: lastRetry is the most recently processed value of the
                  candor.dev/retry annotation. This field is internal to Candor.
                maxLength: 64
                type: string
              lastUsedTime:
                description: |-
                  lastUsedTime is the time when the last Finding stopped using this explanation. This field is unset while the explanation is in use.
                  Candor deletes the Explanation no later than 31 days after this time.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              model:
                description: model is the name of the model that generated the response,
                  as reported by the LLM service.
                maxLength: 128
                type: string
              tokens:
                description: tokens is the total number of tokens used by the requests
                  in status.attempts.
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
