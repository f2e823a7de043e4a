---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: operatingpolicies.candor.dev
spec:
  group: candor.dev
  names:
    categories:
    - candor
    kind: OperatingPolicy
    listKind: OperatingPolicyList
    plural: operatingpolicies
    shortNames:
    - oppol
    singular: operatingpolicy
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.mode
      name: Mode
      type: string
    - jsonPath: .spec.model.name
      name: Model
      priority: 1
      type: string
    - jsonPath: .status.budget.calls
      name: Calls
      priority: 1
      type: integer
    - jsonPath: .status.budget.callsLeft
      name: Calls left
      priority: 1
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .status.conditions[?(@.type=="ExploitDataAvailable")].status
      name: Exploit data
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          OperatingPolicy contains the cluster-wide settings: the LLM configuration, LLM budgets, exploit data sources and Suppression limits. A
          cluster can have only one OperatingPolicy, which must be named "default". Without an OperatingPolicy, the default budgets apply.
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
            description: spec contains the cluster-wide settings.
            properties:
              allowedGitHosts:
                description: |-
                  allowedGitHosts lists the Git servers to which Candor can send tokens and pull requests, such as "github.com" or
                  "git.example.com:8443". If empty, Candor opens no pull requests.
                items:
                  maxLength: 259
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: set
              budget:
                description: budget limits LLM usage across the cluster. Omitted limits
                  default to 200 requests and 1,000,000 tokens per 24 hours.
                properties:
                  maxCalls:
                    description: maxCalls is the maximum number of requests to the
                      LLM.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  maxCost:
                    description: |-
                      maxCost is the maximum cost, in the currency of the OperatingPolicy's spec.model.prices. This limit applies only if prices are
                      configured.
                    maxLength: 16
                    pattern: ^[0-9]{1,9}(\.[0-9]{1,6})?$
                    type: string
                  maxCostMicros:
                    description: maxCostMicros is deprecated. Use maxCost instead.
                    format: int64
                    minimum: 0
                    type: integer
                  maxTokens:
                    description: maxTokens is the maximum number of input and output
                      tokens combined.
                    format: int64
                    minimum: 0
                    type: integer
                  windowSeconds:
                    description: |-
                      windowSeconds is the length of the budget window in seconds. In a SignalPolicy, this field defaults to the OperatingPolicy's
                      defaultNamespaceBudget.windowSeconds. If no window is configured, Candor uses 86400 (24 hours). The maximum is 2678400 (31 days).
                      If you specify a larger value, Candor uses the maximum.
                    format: int32
                    maximum: 2147483647
                    minimum: 60
                    type: integer
                type: object
              defaultNamespaceBudget:
                description: |-
                  defaultNamespaceBudget is the budget for namespaces whose SignalPolicies do not set one. Omitted limits default to 50 requests and
                  250,000 tokens per 24 hours. SignalPolicies can set higher limits. To enforce a limit that SignalPolicies cannot override, use
                  spec.budget.
                properties:
                  maxCalls:
                    description: maxCalls is the maximum number of requests to the
                      LLM.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  maxCost:
                    description: |-
                      maxCost is the maximum cost, in the currency of the OperatingPolicy's spec.model.prices. This limit applies only if prices are
                      configured.
                    maxLength: 16
                    pattern: ^[0-9]{1,9}(\.[0-9]{1,6})?$
                    type: string
                  maxCostMicros:
                    description: maxCostMicros is deprecated. Use maxCost instead.
                    format: int64
                    minimum: 0
                    type: integer
                  maxTokens:
                    description: maxTokens is the maximum number of input and output
                      tokens combined.
                    format: int64
                    minimum: 0
                    type: integer
                  windowSeconds:
                    description: |-
                      windowSeconds is the length of the budget window in seconds. In a SignalPolicy, this field defaults to the OperatingPolicy's
                      defaultNamespaceBudget.windowSeconds. If no window is configured, Candor uses 86400 (24 hours). The maximum is 2678400 (31 days).
                      If you specify a larger value, Candor uses the maximum.
                    format: int32
                    maximum: 2147483647
                    minimum: 60
                    type: integer
                type: object
              exploitData:
                description: |-
                  exploitData configures the sources of data about exploited vulnerabilities. If unset, Findings do not include exploit data or EPSS
                  scores.
                properties:
                  epss:
                    description: epss is the source of FIRST's Exploit Prediction
                      Scoring System (EPSS) scores, in CSV format.
                    properties:
                      file:
                        description: file is the name of a file in the directory specified
                          by the --exploit-data-dir flag.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[A-Za-z0-9_][-A-Za-z0-9_.]*$
                        type: string
                      url:
                        description: url is the URL from which Candor downloads the
                          data. Link-local addresses are rejected.
                        maxLength: 2048
                        minLength: 1
                        pattern: ^https?://[^\s/?#@]+(/[^\s#]*)?$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: set exactly one of url and file
                      rule: has(self.url) != has(self.file)
                  kev:
                    description: |-
                      kev is the source of CISA's Known Exploited Vulnerabilities (KEV) catalog, in JSON or CSV format. Each vulnerability in a custom
                      catalog must include cveID and dateAdded.
                    properties:
                      file:
                        description: file is the name of a file in the directory specified
                          by the --exploit-data-dir flag.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[A-Za-z0-9_][-A-Za-z0-9_.]*$
                        type: string
                      url:
                        description: url is the URL from which Candor downloads the
                          data. Link-local addresses are rejected.
                        maxLength: 2048
                        minLength: 1
                        pattern: ^https?://[^\s/?#@]+(/[^\s#]*)?$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: set exactly one of url and file
                      rule: has(self.url) != has(self.file)
                type: object
              mode:
                default: Active
                description: |-
                  mode controls whether requests are sent to the LLM. In Audit mode, Candor records requests in Explanations but does not send them.
                  It also changes no Git repository, and merges nothing. Switching to Audit takes effect immediately. Defaults to Active.
                enum:
                - Active
                - Audit
                type: string
              model:
                description: |-
                  model configures the LLM used to explain Findings. Defaults to the model set by the manager's --llm-provider and --llm-model flags.
                  If no model is configured, Candor does not generate explanations.
                properties:
                  baseURL:
                    description: |-
                      baseURL is the base URL of the LLM service's API. For OpenAI-compatible servers, the URL usually ends with /v1. Defaults to the
                      provider's public API. Candor rejects link-local addresses and does not follow redirects.
                    maxLength: 1024
                    pattern: ^https?://[^\s/?#@]+(/[^\s?#]*)?$
                    type: string
                  maxConcurrent:
                    default: 2
                    description: maxConcurrent is the maximum number of concurrent
                      requests. Defaults to 2.
                    format: int32
                    maximum: 32
                    minimum: 1
                    type: integer
                  maxOutputTokens:
                    default: 1024
                    description: |-
                      maxOutputTokens is the maximum length of a response in tokens, including the model's reasoning. For reasoning models, set at least
                      4096. Defaults to 1024.
                    format: int32
                    maximum: 16384
                    minimum: 128
                    type: integer
                  name:
                    description: name is the model's name in the provider's API.
                    maxLength: 128
                    minLength: 1
                    type: string
                  prices:
                    description: prices specifies the model's token pricing. If unset,
                      Candor does not calculate costs.
                    properties:
                      inputMicros:
                        description: inputMicros is deprecated. Use inputPerMillionTokens
                          instead.
                        format: int64
                        maximum: 1000000000000
                        minimum: 0
                        type: integer
                      inputPerMillionTokens:
                        description: inputPerMillionTokens is the price of one million
                          input tokens, such as "3.00".
                        maxLength: 16
                        pattern: ^[0-9]{1,9}(\.[0-9]{1,6})?$
                        type: string
                      outputMicros:
                        description: outputMicros is deprecated. Use outputPerMillionTokens
                          instead.
                        format: int64
                        maximum: 1000000000000
                        minimum: 0
                        type: integer
                      outputPerMillionTokens:
                        description: outputPerMillionTokens is the price of one million
                          output tokens, such as "15.00".
                        maxLength: 16
                        pattern: ^[0-9]{1,9}(\.[0-9]{1,6})?$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: inputPerMillionTokens is required
                      rule: has(self.inputPerMillionTokens) || has(self.inputMicros)
                    - message: outputPerMillionTokens is required
                      rule: has(self.outputPerMillionTokens) || has(self.outputMicros)
                  provider:
                    description: |-
                      provider is the LLM API to use: Anthropic or OpenAI. For Ollama, vLLM and other OpenAI-compatible servers, use OpenAI and set
                      baseURL.
                    enum:
                    - Anthropic
                    - OpenAI
                    type: string
                  reasoningEffort:
                    description: |-
                      reasoningEffort controls how much the model reasons before it responds: None, Low, Medium or High. The LLM service rejects values
                      that the model does not support. If unset, the model's default applies.
                    enum:
                    - None
                    - Low
                    - Medium
                    - High
                    type: string
                  structuredOutput:
                    default: JSONSchema
                    description: |-
                      structuredOutput is the response format that Candor requests from the LLM service: JSONSchema, JSONObject or None. Defaults to
                      JSONSchema. For Anthropic, JSONObject has the same effect as JSONSchema.
                    enum:
                    - JSONSchema
                    - JSONObject
                    - None
                    type: string
                  timeoutSeconds:
                    default: 60
                    description: timeoutSeconds is the request timeout in seconds.
                      Defaults to 60.
                    format: int32
                    maximum: 240
                    minimum: 5
                    type: integer
                  tokenLimit:
                    description: tokenLimit is deprecated. Use tokenLimitParameter
                      instead.
                    enum:
                    - MaxCompletionTokens
                    - MaxTokens
                    type: string
                  tokenLimitParameter:
                    default: MaxCompletionTokens
                    description: |-
                      tokenLimitParameter selects the request parameter used to send maxOutputTokens: MaxCompletionTokens (max_completion_tokens) or
                      MaxTokens (max_tokens). Ollama and older servers require MaxTokens. Defaults to MaxCompletionTokens. This field has no effect for
                      Anthropic.
                    enum:
                    - MaxCompletionTokens
                    - MaxTokens
                    type: string
                required:
                - name
                - provider
                type: object
              namespaceBudget:
                description: namespaceBudget is deprecated. Use defaultNamespaceBudget
                  instead.
                properties:
                  maxCalls:
                    description: maxCalls is the maximum number of requests to the
                      LLM.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  maxCost:
                    description: |-
                      maxCost is the maximum cost, in the currency of the OperatingPolicy's spec.model.prices. This limit applies only if prices are
                      configured.
                    maxLength: 16
                    pattern: ^[0-9]{1,9}(\.[0-9]{1,6})?$
                    type: string
                  maxCostMicros:
                    description: maxCostMicros is deprecated. Use maxCost instead.
                    format: int64
                    minimum: 0
                    type: integer
                  maxTokens:
                    description: maxTokens is the maximum number of input and output
                      tokens combined.
                    format: int64
                    minimum: 0
                    type: integer
                  windowSeconds:
                    description: |-
                      windowSeconds is the length of the budget window in seconds. In a SignalPolicy, this field defaults to the OperatingPolicy's
                      defaultNamespaceBudget.windowSeconds. If no window is configured, Candor uses 86400 (24 hours). The maximum is 2678400 (31 days).
                      If you specify a larger value, Candor uses the maximum.
                    format: int32
                    maximum: 2147483647
                    minimum: 60
                    type: integer
                type: object
              ownerLabel:
                description: |-
                  ownerLabel is the key of the label that names the owner of a workload or namespace, such as "team". Candor copies the label's value
                  from each Finding's workload, or else from its Pods or its namespace, to the Finding's label candor.dev/owner. It also sets the
                  label candor.dev/severity. If unset, Findings have neither label.
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: must be the key of a label without a value, such as team
                    or example.com/team
                  rule: self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
              pullRequestRateLimit:
                description: |-
                  pullRequestRateLimit limits the number of pull requests that Candor opens across the cluster. Defaults to 5 per 24 hours.
                  Without maxPullRequests, fixes for exploited vulnerabilities have a limit of 10, or 20 in the week after the KEV catalog added them.
                  The default limits skip the pull requests that Candor merges, and releases that staging has proven.
                properties:
                  maxPullRequests:
                    description: |-
                      maxPullRequests is the maximum number of pull requests per window. One namespace can use half of the cluster's limit, rounded up.
                      If this field is unset, the default limits apply, including those for exploits.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  windowSeconds:
                    default: 86400
                    description: windowSeconds is the length of the budget window
                      in seconds. Defaults to 86400. In a SignalPolicy, at most 31
                      days apply.
                    format: int32
                    maximum: 2147483647
                    minimum: 60
                    type: integer
                type: object
              suppression:
                description: suppression configures how long Suppressions can remain
                  in effect.
                properties:
                  maxDays:
                    description: maxDays is the maximum age of a Suppression or ClusterSuppression
                      in days. Older ones have no effect. If unset, there is no limit.
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                type: object
            type: object
            x-kubernetes-validations:
            - message: 'maxCost requires prices: set spec.model.prices or remove maxCost'
              rule: '!(has(self.budget) && has(self.budget.maxCost) || has(self.defaultNamespaceBudget)
                && has(self.defaultNamespaceBudget.maxCost)) || has(self.model) &&
                has(self.model.prices)'
            - message: 'a cost limit requires prices: set spec.model.prices or remove
                the limit'
              rule: '!(has(self.budget) && has(self.budget.maxCostMicros) || has(self.defaultNamespaceBudget)
                && has(self.defaultNamespaceBudget.maxCostMicros) || has(self.namespaceBudget)
                && (has(self.namespaceBudget.maxCost) || has(self.namespaceBudget.maxCostMicros)))
                || has(self.model) && has(self.model.prices)'
          status:
            description: status is the current state of the OperatingPolicy.
            properties:
              budget:
                description: budget shows the cluster's LLM usage and when the budget
                  resets.
                properties:
                  calls:
                    description: calls is the number of requests made in the budget
                      window.
                    format: int64
                    minimum: 0
                    type: integer
                  callsLeft:
                    description: callsLeft is the number of requests remaining in
                      the budget.
                    format: int64
                    minimum: 0
                    type: integer
                  cost:
                    description: cost is the total cost of the requests made in the
                      budget window. This field is unset if no prices are configured.
                    maxLength: 16
                    pattern: ^[0-9]{1,9}(\.[0-9]{1,6})?$
                    type: string
                  resetTime:
                    description: resetTime is the time when the oldest request in
                      the budget window stops counting against the budget.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  tokens:
                    description: tokens is the number of input and output tokens used
                      in the budget window.
                    format: int64
                    minimum: 0
                    type: integer
                  tokensLeft:
                    description: tokensLeft is the number of tokens remaining in the
                      budget.
                    format: int64
                    minimum: 0
                    type: integer
                type: object
              conditions:
                description: |-
                  conditions contains the Ready condition and may also contain BudgetExhausted, LLMPaused, ExploitDataAvailable and
                  FieldsWithoutEffect.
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
              declinedVersions:
                description: |-
                  declinedVersions lists the versions whose pull requests a user closed or reverted, so that a decline outlasts its ImageUpdate. If the
                  list is full, the namespace with the most items loses its oldest one.
                items:
                  description: DeclinedVersion is a version that a user has declined
                    for a value in Git.
                  properties:
                    namespace:
                      description: namespace is the namespace of the ImageUpdate that
                        recorded the decline.
                      maxLength: 63
                      minLength: 1
                      type: string
                    placeHash:
                      description: placeHash identifies the value in Git. The format
                        is internal to Candor.
                      maxLength: 64
                      minLength: 1
                      type: string
                    reverted:
                      description: reverted is true if the pull request was merged,
                        and a user has reverted its change.
                      type: boolean
                    url:
                      description: url is the address of the pull request. This field
                        is unset if the address is unknown or too long.
                      maxLength: 256
                      type: string
                    version:
                      description: version is a tag, a digest or the version of a
                        chart.
                      maxLength: 128
                      minLength: 1
                      type: string
                  required:
                  - namespace
                  - placeHash
                  - version
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
              exploitedVulnerabilities:
                description: |-
                  exploitedVulnerabilities lists up to 100 vulnerabilities that have known exploits and appear in open, unsuppressed Findings. The most
                  recent additions to the KEV catalog come first.
                items:
                  description: AffectedWorkloads counts the workloads in the cluster
                    that are affected by a vulnerability.
                  properties:
                    id:
                      description: id is the ID of the vulnerability.
                      maxLength: 64
                      minLength: 1
                      type: string
                    workloads:
                      description: workloads is the number of workloads with open
                        Findings that contain the vulnerability.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                  required:
                  - id
                  - workloads
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - id
                x-kubernetes-list-type: map
              exploitedVulnerabilitiesIncomplete:
                description: |-
                  exploitedVulnerabilitiesIncomplete is true if exploitedVulnerabilities may omit vulnerabilities or workloads. This happens if there
                  are more than 100 such vulnerabilities, or if a Finding has more than the 250 that it can list. To list all workloads with a
                  vulnerability, run kubectl candor cve.
                type: boolean
              observedGeneration:
                description: observedGeneration is the most recent generation observed
                  by the controller.
                format: int64
                minimum: 0
                type: integer
              observedMode:
                description: observedMode is the value of spec.mode that is currently
                  in effect.
                maxLength: 64
                type: string
              pullRequestAttempts:
                description: pullRequestAttempts lists the attempts that count against
                  the pull request budgets. This field is internal to Candor.
                items:
                  description: PullRequestAttempt is an attempt to open a pull request.
                  properties:
                    exempt:
                      description: |-
                        exempt is true if the default daily limits do not count the attempt, because Candor merges the pull request, or because staging has
                        proven its release.
                      type: boolean
                    expiryTime:
                      description: expiryTime is the time when the attempt no longer
                        counts against any limit.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    id:
                      description: id identifies the pull request. The format is internal
                        to Candor.
                      maxLength: 64
                      minLength: 1
                      type: string
                    namespace:
                      description: namespace is the namespace of the ImageUpdate.
                      maxLength: 63
                      minLength: 1
                      type: string
                    time:
                      description: time is the time of the attempt.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                  required:
                  - expiryTime
                  - id
                  - namespace
                  - time
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
            type: object
        type: object
        x-kubernetes-validations:
        - message: the name of the OperatingPolicy must be default
          rule: self.metadata.name == 'default'
    served: true
    storage: true
    subresources:
      status: {}
