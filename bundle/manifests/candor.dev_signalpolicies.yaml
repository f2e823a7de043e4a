apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/name: candor
  name: signalpolicies.candor.dev
spec:
  group: candor.dev
  names:
    categories:
    - candor
    kind: SignalPolicy
    listKind: SignalPolicyList
    plural: signalpolicies
    shortNames:
    - sigpol
    singular: signalpolicy
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.openFindings
      name: Open
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .status.conditions[?(@.type=="Notifying")].status
      name: Notifying
      type: string
    - jsonPath: .status.conditions[?(@.type=="GitAvailable")].status
      name: Git
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.providers
      name: Providers
      priority: 1
      type: string
    - jsonPath: .spec.minSeverity
      name: Min severity
      priority: 1
      type: string
    - jsonPath: .status.findings
      name: Findings
      priority: 1
      type: integer
    - jsonPath: .status.overdueFindings
      name: Overdue
      priority: 1
      type: integer
    - jsonPath: .status.budget.callsLeft
      name: Calls left
      priority: 1
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          SignalPolicy defines which problems in its namespace become Findings. It also configures explanations and notifications for those
          Findings. If several SignalPolicies select the same provider, Candor applies the least restrictive of their filters.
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
            description: spec selects the problems that become Findings.
            properties:
              budget:
                description: |-
                  budget limits the namespace's LLM usage. If several SignalPolicies in the namespace set a budget, all of the budgets apply. If no
                  SignalPolicy sets a budget, the OperatingPolicy's defaultNamespaceBudget applies. Omitted fields also take their values from
                  defaultNamespaceBudget.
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
              deadlines:
                description: |-
                  deadlines defines the number of days allowed to resolve Findings of each severity. If several SignalPolicies select a Finding, the
                  earliest deadline applies.
                properties:
                  criticalDays:
                    description: criticalDays is the deadline in days for entries
                      with severity CRITICAL. If unset, these entries have no deadline.
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                  exploitedDays:
                    description: |-
                      exploitedDays is the deadline in days for vulnerabilities with known exploits. The period starts no earlier
                      than the date when the vulnerability was added to the KEV catalog. If the deadline for the entry's severity is earlier, that
                      deadline applies instead.
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                  highDays:
                    description: highDays is the deadline in days for entries with
                      severity HIGH. If unset, these entries have no deadline.
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                  lowDays:
                    description: lowDays is the deadline in days for entries with
                      severity LOW. If unset, these entries have no deadline.
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                  mediumDays:
                    description: mediumDays is the deadline in days for entries with
                      severity MEDIUM. If unset, these entries have no deadline.
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                  startWhen:
                    description: |-
                      startWhen determines when the deadline for an entry's severity starts. With FixAvailable, a vulnerability without a fixed version has
                      no deadline unless it has known exploits. Defaults to FirstSeen.
                    enum:
                    - FirstSeen
                    - FixAvailable
                    type: string
                type: object
              enrichment:
                description: enrichment is deprecated. Use explanations instead.
                properties:
                  enabled:
                    description: enabled is deprecated. Instead of false, set explanations.mode
                      to Disabled.
                    type: boolean
                  sharing:
                    description: sharing is deprecated. Use explanations.sharing instead.
                    enum:
                    - Cluster
                    - Namespace
                    - None
                    type: string
                type: object
              explanations:
                description: explanations contains the settings for LLM explanations.
                  Candor generates explanations only if a model is configured.
                properties:
                  mode:
                    default: Active
                    description: |-
                      mode controls whether requests are sent to the LLM. In Active mode, Candor sends them. In Audit mode, Candor records the requests in
                      Explanations but does not send them. In Disabled mode, Candor does not create Explanations. Defaults to Active.
                    enum:
                    - Active
                    - Audit
                    - Disabled
                    type: string
                  sharing:
                    default: Cluster
                    description: |-
                      sharing is the scope within which Findings with identical content share an explanation. With Cluster, explanations are shared across
                      all namespaces. With Namespace, they are shared within one namespace. With None, they are not shared. Requests for shared
                      explanations do not include workload, container or namespace names. Defaults to Cluster.
                    enum:
                    - Cluster
                    - Namespace
                    - None
                    type: string
                type: object
              exploitedMinSeverity:
                description: |-
                  exploitedMinSeverity is the minimum severity for vulnerabilities with known exploits. To include these vulnerabilities even if their
                  severity is below minSeverity, set this field to a lower value than minSeverity. This field takes effect only if spec.exploitData.kev
                  is set in the OperatingPolicy. Defaults to minSeverity.
                enum:
                - LOW
                - MEDIUM
                - HIGH
                - CRITICAL
                type: string
              fixes:
                description: fixes configures the search for images that remove vulnerabilities.
                  It requires the trivy or rhacs provider.
                properties:
                  after:
                    description: |-
                      after makes the namespace's updates wait until staging has run the version. Only the namespaces that share a ClusterSignalPolicy with
                      this one can be staging.
                    properties:
                      clusters:
                        description: |-
                          clusters lists the staging clusters by their CANDOR_CLUSTER_NAME. Such a cluster writes the result of an update into its merged pull
                          request, so both clusters need the mode PullRequest and the same repository.
                        items:
                          maxLength: 253
                          minLength: 1
                          type: string
                        maxItems: 8
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                      hours:
                        description: hours is the time for which staging must have
                          run a version. Defaults to 24.
                        format: int32
                        maximum: 2160
                        minimum: 0
                        type: integer
                      namespaceSelector:
                        description: namespaceSelector selects the staging namespaces
                          in this cluster by their labels.
                        properties:
                          matchExpressions:
                            description: matchExpressions is a list of label selector
                              requirements. The requirements are ANDed.
                            items:
                              description: |-
                                A label selector requirement is a selector that contains values, a key, and an operator that
                                relates the key and values.
                              properties:
                                key:
                                  description: key is the label key that the selector
                                    applies to.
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
                    type: object
                    x-kubernetes-validations:
                    - message: set namespaceSelector, clusters or both
                      rule: has(self.namespaceSelector) || has(self.clusters)
                  merge:
                    description: merge lets Candor merge its own routine pull requests.
                      It requires after. If this field is unset, Candor merges nothing.
                    properties:
                      namespaceSelector:
                        description: |-
                          namespaceSelector selects the namespaces whose pull requests Candor can merge. A ClusterSignalPolicy requires this field. In a
                          SignalPolicy, it defaults to the policy's namespace.
                        properties:
                          matchExpressions:
                            description: matchExpressions is a list of label selector
                              requirements. The requirements are ANDed.
                            items:
                              description: |-
                                A label selector requirement is a selector that contains values, a key, and an operator that
                                relates the key and values.
                              properties:
                                key:
                                  description: key is the label key that the selector
                                    applies to.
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
                      schedule:
                        description: |-
                          schedule is a cron expression that matches each minute in which Candor can merge. Defaults to "* 9-14 * * MON-THU", which is from
                          09:00 to 14:59, Monday to Thursday.
                        maxLength: 128
                        type: string
                      scope:
                        description: scope is Patch or Minor, and is the largest update
                          that Candor merges. Defaults to Patch.
                        enum:
                        - Patch
                        - Minor
                        type: string
                      timeZone:
                        description: timeZone is the time zone of the schedule, such
                          as "Europe/Berlin". Defaults to UTC.
                        maxLength: 64
                        type: string
                    type: object
                  mode:
                    description: |-
                      mode is Disabled, Suggest or PullRequest. With Suggest, Candor lists the tags of vulnerable images, has the scanner scan newer
                      ones, and records the results in ImageUpdates. With PullRequest, Candor also opens pull requests in spec.gitOpsRepo. Defaults to
                      Disabled.
                    enum:
                    - Disabled
                    - Suggest
                    - PullRequest
                    type: string
                  registrySecretRef:
                    description: |-
                      registrySecretRef refers to a Secret of type kubernetes.io/dockerconfigjson or kubernetes.io/dockercfg that Candor uses to list
                      tags. A Role in the namespace must allow Candor to get the Secret. If this field is unset, or the Secret has no credentials for a
                      registry, Candor uses those pull Secrets of the workload that it is allowed to get.
                    properties:
                      name:
                        description: name is the name of the Secret.
                        maxLength: 253
                        type: string
                    type: object
                  rules:
                    description: rules lists the images and charts that Candor ignores,
                      the minimum age of new images, and the conventions for pull
                      requests.
                    properties:
                      branchPrefix:
                        description: |-
                          branchPrefix starts the names of new branches, such as "deps/" or "OPS-12-". Defaults to "candor/". Clusters that share a
                          repository must use the same prefix.
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: write letters, digits, hyphens and underscores,
                            separated by single slashes, such as deps/
                          rule: self.matches('^([A-Za-z0-9_][A-Za-z0-9_-]*/?)*$')
                      ignore:
                        description: |-
                          ignore lists the images and charts that get no proposal, such as "postgres", "ghcr.io/shop/*" or "cert-manager". Each item is the name
                          of a chart, or of an image without a tag. A name without a registry matches in every registry. "*" matches any characters but "/", and
                          a final "/**" matches all longer names. Findings are not affected.
                        items:
                          maxLength: 256
                          type: string
                          x-kubernetes-validations:
                          - message: write the lowercase name of a chart or an image,
                              such as postgres or ghcr.io/shop/*, without a scheme,
                              tag or digest
                            rule: self.matches('^([a-z0-9*.-]+:[0-9]+/)?[a-z0-9_.*-]+(/[a-z0-9_.*-]+)*$')
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      labels:
                        description: labels lists the labels for new pull requests.
                          On Gitea, the labels must exist, and the token needs the
                          scope write:issue.
                        items:
                          maxLength: 50
                          type: string
                          x-kubernetes-validations:
                          - message: write one label in each entry, without commas
                              or surrounding spaces
                            rule: self.matches('^[^,[:space:]]([^,[:cntrl:]]*[^,[:space:]])?$')
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      minimumAgeHours:
                        description: |-
                          minimumAgeHours is the age that an image must have before Candor proposes it, unless it removes an exploited vulnerability. The age
                          counts from when Candor first saw the digest, or from a credible build date if the digest was there at the first search. An
                          automatic merge never relies on a build date. Defaults to 72 in a policy with fixes.merge, and otherwise to 0.
                        format: int32
                        maximum: 2160
                        minimum: 0
                        type: integer
                      signOff:
                        description: |-
                          signOff is the identity in the Signed-off-by line of new commits, such as "Candor <candor@example.com>". It is also their author,
                          unless a GitHub App makes them.
                        maxLength: 256
                        type: string
                        x-kubernetes-validations:
                        - message: write a name and an email address, such as Candor
                            <candor@example.com>
                          rule: self.matches('^[^<>[:space:]][^<>[:cntrl:]]* <[^<>@[:space:]]+@[^<>@[:space:]]+>$')
                      titlePrefix:
                        description: titlePrefix starts the title and the commit message
                          of new pull requests, such as "fix(deps):".
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: write the prefix on one line
                          rule: '!self.matches(''[[:cntrl:]]'')'
                    type: object
                  scope:
                    description: |-
                      scope is Patch or Minor. With Patch, 1.27.1 can become 1.27.5. With Minor, it can also become 1.28.0. Candor never changes the major
                      version in a tag. Defaults to Patch.
                    enum:
                    - Patch
                    - Minor
                    type: string
                type: object
              gitOpsRepo:
                description: gitOpsRepo is the Git repository for pull requests. Candor
                  contacts it only if fixes.mode is PullRequest.
                properties:
                  baseBranch:
                    default: main
                    description: |-
                      baseBranch is the target branch for pull requests. Defaults to "main". It applies even if Flux or Argo CD deploys another branch of this
                      repository.
                    maxLength: 253
                    type: string
                  host:
                    description: |-
                      host is the URL of a self-hosted server, such as "https://git.example.com". Defaults to github.com or gitlab.com. The OperatingPolicy's
                      spec.allowedGitHosts must include the host.
                    maxLength: 2048
                    pattern: ^https?://
                    type: string
                  maxOpenPullRequests:
                    description: |-
                      maxOpenPullRequests is the maximum number of open pull requests for the namespace. Defaults to 5.
                      If this field is unset, fixes for exploited vulnerabilities have a limit of 10, or 20 in the week after the KEV catalog added them.
                    format: int32
                    maximum: 100
                    minimum: 1
                    type: integer
                  omitVulnerabilities:
                    description: |-
                      omitVulnerabilities controls whether pull requests omit the IDs, packages and severities of vulnerabilities. If it is unset,
                      Candor omits them unless the Git server reports the repository as private or internal. False includes them even in a public repository.
                    type: boolean
                  owner:
                    description: owner is the user or organization that owns the repository.
                    maxLength: 253
                    type: string
                  path:
                    description: path is the location of one file in the repository.
                    maxLength: 1024
                    type: string
                  paths:
                    description: |-
                      paths lists the files and directories that Candor can change. If no Flux or Argo CD resource in the cluster deploys a workload from
                      this repository, Candor also searches them for the workload. Defaults to path, or to the whole repository if path is unset.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  provider:
                    description: provider is github, gitlab or gitea. Use gitea for
                      Forgejo. Defaults to github.
                    enum:
                    - github
                    - gitlab
                    - gitea
                    type: string
                  repo:
                    description: repo is the name of the repository.
                    maxLength: 253
                    type: string
                  secretRef:
                    description: |-
                      secretRef refers to the Secret whose "token" key holds the access token. For a GitHub App, use the keys "githubAppID" and
                      "githubAppPrivateKey" instead. A Role in the namespace must allow Candor to get the Secret.
                    properties:
                      name:
                        description: name is the name of the Secret.
                        maxLength: 253
                        type: string
                    type: object
                  yamlPath:
                    description: yamlPath is the dot-separated path to an image tag
                      in the file that path names.
                    maxLength: 1024
                    type: string
                required:
                - owner
                - repo
                - secretRef
                type: object
              ignoreUnfixed:
                description: |-
                  ignoreUnfixed controls whether Candor excludes vulnerabilities for which no fixed version is available. This field has no effect on
                  failed checks or exposed secrets.
                type: boolean
              minSeverity:
                default: HIGH
                description: minSeverity is the minimum severity an entry must have
                  to be included in a Finding. Defaults to HIGH.
                enum:
                - LOW
                - MEDIUM
                - HIGH
                - CRITICAL
                type: string
              onlyFixable:
                description: onlyFixable is deprecated. Use ignoreUnfixed instead.
                type: boolean
              providers:
                description: |-
                  providers lists the types of reports to read, such as "trivy", "trivy/config" or "webhook". Unknown providers are reported in the
                  Ready condition.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              pullRequestBudget:
                description: |-
                  pullRequestBudget limits the number of pull requests that Candor opens for the namespace. Defaults to 1 per 24 hours.
                  Without maxPullRequests, fixes for exploits have a limit of 2, and no limit in the week after the KEV catalog added them.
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
              sinks:
                description: sinks lists the destinations for notifications.
                items:
                  description: Sink is a destination for notifications.
                  properties:
                    alerts:
                      description: alerts configures the CandorFinding alerts of a
                        sink whose type is Alertmanager.
                      properties:
                        lifetimeHours:
                          description: |-
                            lifetimeHours is how long an alert keeps firing while Candor is down. Defaults to half an hour. The alert of a Stale Finding keeps
                            firing for this time too, but for at least 24 hours.
                          format: int32
                          maximum: 2160
                          minimum: 1
                          type: integer
                        tickets:
                          description: |-
                            tickets prepares the alerts for a receiver that keeps tickets, such as Jira. It adds the labels owner and image, which changes the
                            identity of existing alerts, and the annotations upgrade and tag. When a Finding changes, Candor also sends the resolved alert
                            CandorFindingChanged, which makes Alertmanager update the ticket.
                          type: boolean
                      type: object
                    email:
                      description: email sets the sender and the recipients. It is
                        required if type is Email.
                      properties:
                        from:
                          description: |-
                            from is the address of the sender, without a name: write candor@example.com, not "Candor <candor@example.com>". Mails show the
                            name Candor. The address's domain is also the name in the EHLO command.
                          maxLength: 254
                          minLength: 3
                          pattern: ^[-\w#$&'*+/=?^{|}~]+(\.[-\w#$&'*+/=?^{|}~]+)*@[A-Za-z0-9]+((\.|-+)[A-Za-z0-9]+)*$
                          type: string
                        tls:
                          description: |-
                            tls is Required or Disabled. Defaults to Required, so that an smtp:// server must offer STARTTLS. Disabled cannot be combined with a
                            password or with smtps://.
                          enum:
                          - Required
                          - Disabled
                          type: string
                        to:
                          description: to lists the recipients. Write one address
                            in each item, without a name.
                          items:
                            description: EmailAddress is an address without a display
                              name, such as team@example.com.
                            maxLength: 254
                            minLength: 3
                            pattern: ^[-\w#$&'*+/=?^{|}~]+(\.[-\w#$&'*+/=?^{|}~]+)*@[A-Za-z0-9]+((\.|-+)[A-Za-z0-9]+)*$
                            type: string
                          maxItems: 20
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: set
                      required:
                      - from
                      - to
                      type: object
                    events:
                      description: |-
                        events lists the types of events to send. If empty, all events except EntriesFixed and Suppressed are sent. The chat and Email
                        sinks of a ClusterSignalPolicy then also receive Suppressed. If a chat or Email sink lists Digest, its daily summary names the
                        changes to Findings that the other listed events do not cover.
                      items:
                        description: EventType is a type of event that Candor sends
                          notifications about.
                        enum:
                        - Created
                        - Escalated
                        - Recurred
                        - Resolved
                        - SuppressionEnded
                        - Exploited
                        - DueSoon
                        - Overdue
                        - BudgetExhausted
                        - Digest
                        - NewEntries
                        - FixAvailable
                        - EntriesFixed
                        - UpdateProposed
                        - Suppressed
                        - RolloutFailed
                        type: string
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: set
                    headersKey:
                      description: |-
                        headersKey is the key whose value contains additional HTTP headers, one per line, in the form "Name: value". The key must be
                        in the Secret that urlSecretRef refers to.
                      maxLength: 253
                      minLength: 1
                      pattern: ^[-._a-zA-Z0-9]+$
                      type: string
                    mention:
                      description: |-
                        mention is added to the messages of a Slack sink that announce a new exploit, or a failed rollout outside staging. Write up to five
                        mentions in Slack's syntax, separated by spaces: `<!here>`, `<!channel>`, `<!subteam^GROUP_ID>` or `<@USER_ID>`.
                      maxLength: 200
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: write up to five of <!here>, <!channel>, <!subteam^GROUP_ID>
                          and <@USER_ID>, separated by spaces; Slack ignores a plain
                          @name
                        rule: self.matches('^(<(!here|!channel|!subteam\\^\\w+|@&?[-.\\w]+)>(
                          |$)){1,5}$')
                    minSeverity:
                      description: |-
                        minSeverity is the minimum severity a Finding must have to trigger a notification to this sink. Defaults to the SignalPolicy's
                        spec.minSeverity.
                      enum:
                      - LOW
                      - MEDIUM
                      - HIGH
                      - CRITICAL
                      type: string
                    name:
                      description: name identifies the sink within the SignalPolicy.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: the name webhook is reserved for spec.webhook
                        rule: self != 'webhook'
                    otherOwners:
                      description: |-
                        otherOwners limits the sink to the Findings whose owner no sink in this policy lists, in addition to those that owners and unowned
                        select. Use it to notice a new team or a misspelled label.
                      type: boolean
                    owners:
                      description: |-
                        owners limits the sink to the Findings of these owners. It requires spec.ownerLabel in the OperatingPolicy. If owners, unowned and
                        otherOwners are all unset, the sink receives the Findings of all owners and those without an owner.
                      items:
                        maxLength: 63
                        pattern: ^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                        type: string
                      maxItems: 32
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: set
                    signingKeyFrom:
                      description: signingKeyFrom is deprecated. Use signingKeySecretRef
                        instead.
                      properties:
                        key:
                          description: key is the key to read from the Secret's data.
                            Defaults to "url" for urlSecretRef and "secret" for signingKeySecretRef.
                          maxLength: 253
                          type: string
                        name:
                          description: name is the name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    signingKeySecretRef:
                      description: |-
                        signingKeySecretRef refers to the Secret that contains the signing key. By default, Candor reads the key "secret". If
                        signingKeySecretRef is set, Candor signs each request's timestamp and body with HMAC-SHA256 and sends the signature in a header.
                      properties:
                        key:
                          description: key is the key to read from the Secret's data.
                            Defaults to "url" for urlSecretRef and "secret" for signingKeySecretRef.
                          maxLength: 253
                          type: string
                        name:
                          description: name is the name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    tokenKey:
                      description: |-
                        tokenKey is the key whose value contains a bearer token for the Authorization header. The key must be in the Secret that
                        urlSecretRef refers to, so that only users who can edit that Secret can choose where the token is sent.
                      maxLength: 253
                      minLength: 1
                      pattern: ^[-._a-zA-Z0-9]+$
                      type: string
                    type:
                      description: 'type is the protocol of the sink: Webhook, Slack,
                        Teams, Email, Alertmanager or CloudEvents.'
                      enum:
                      - Webhook
                      - Slack
                      - Teams
                      - Alertmanager
                      - CloudEvents
                      - Email
                      type: string
                    unowned:
                      description: unowned limits the sink to the Findings that have
                        no owner, in addition to those that owners and otherOwners
                        select.
                      type: boolean
                    url:
                      description: |-
                        url is the URL of the sink. If the URL contains credentials, use urlSecretRef instead. The URL of an Email sink starts with
                        smtp:// or smtps://.
                      maxLength: 2048
                      minLength: 1
                      type: string
                    urlFrom:
                      description: urlFrom is deprecated. Use urlSecretRef instead.
                      properties:
                        key:
                          description: key is the key to read from the Secret's data.
                            Defaults to "url" for urlSecretRef and "secret" for signingKeySecretRef.
                          maxLength: 253
                          type: string
                        name:
                          description: name is the name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    urlSecretRef:
                      description: |-
                        urlSecretRef refers to the Secret that contains the URL. By default, Candor reads the key "url". An Email sink logs in with
                        the keys "username" and "password", if the Secret has them.
                      properties:
                        key:
                          description: key is the key to read from the Secret's data.
                            Defaults to "url" for urlSecretRef and "secret" for signingKeySecretRef.
                          maxLength: 253
                          type: string
                        name:
                          description: name is the name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - name
                  - type
                  type: object
                  x-kubernetes-validations:
                  - message: set exactly one of url and urlSecretRef; use urlSecretRef
                      if the URL contains a secret
                    rule: has(self.url) != (has(self.urlSecretRef) || has(self.urlFrom))
                  - message: tokenKey and headersKey require urlSecretRef; store the
                      URL in the same Secret as the credentials
                    rule: '!has(self.url) || !(has(self.tokenKey) || has(self.headersKey))'
                maxItems: 8
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              unknownSeverity:
                default: Ignore
                description: |-
                  unknownSeverity is the severity to assume for entries with no reported severity. Defaults to Ignore, which excludes these entries.
                  The values Low and High are deprecated. Use LOW and HIGH instead.
                enum:
                - Ignore
                - LOW
                - MEDIUM
                - HIGH
                - CRITICAL
                - Low
                - High
                type: string
              webhook:
                description: |-
                  webhook is an endpoint that receives each notification as a JSON document. If the endpoint's URL contains credentials, use spec.sinks
                  instead.
                properties:
                  url:
                    description: url is the URL of the endpoint.
                    maxLength: 2048
                    type: string
                required:
                - url
                type: object
              webhookReceiver:
                description: |-
                  webhookReceiver configures the HTTPS endpoint that accepts signals from other tools. To enable the endpoint, also add "webhook" to
                  spec.providers.
                properties:
                  maxFindings:
                    default: 1000
                    description: |-
                      maxFindings limits the number of open Findings created from signals sent to this SignalPolicy. Signals that would exceed the limit
                      are rejected. Defaults to 1000.
                    format: int32
                    maximum: 100000
                    minimum: 1
                    type: integer
                  secretRef:
                    description: |-
                      secretRef refers to the Secret used to authenticate senders. A sender must either sign each signal with the value of the "secret" key
                      or present the value of the "token" key. The Secret must contain at least one of the two keys, and each value must be at least 16
                      bytes long.
                    properties:
                      name:
                        description: name is the name of the Secret.
                        maxLength: 253
                        type: string
                    type: object
                  staleAfter:
                    description: staleAfter is deprecated. Use staleAfterHours instead.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: must be 0s or at least 1h
                      rule: duration(self) == duration('0s') || duration(self) >=
                        duration('1h')
                  staleAfterHours:
                    default: 168
                    description: |-
                      staleAfterHours is the number of hours after which a Finding becomes Stale unless its signal is received again. Defaults to 168 (7
                      days).
                    format: int32
                    maximum: 8784
                    minimum: 1
                    type: integer
                required:
                - secretRef
                type: object
            required:
            - providers
            type: object
          status:
            description: status is the current state of the SignalPolicy.
            properties:
              budget:
                description: budget is the namespace's LLM usage. This field is unset
                  if no model is configured, and in a ClusterSignalPolicy.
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
                  conditions contains the Ready and ProviderAvailable conditions, and may also contain Notifying, Receiving, ReceiverFull,
                  BudgetExhausted, MemoryLimitReached, FieldsWithoutEffect, FixesBlocked, GitAvailable and InstallationIncomplete.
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
              coverage:
                description: |-
                  coverage counts the running containers and those with a current vulnerability report. This field is set only if the policy selects
                  the coverage provider. New containers and missing reports are counted after the manager's --evidence-grace.
                properties:
                  containers:
                    description: containers is the number of running containers, including
                      init containers and those of CronJobs that are not suspended.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  coveredContainers:
                    description: coveredContainers is the number of containers whose
                      image has a usable vulnerability report that is at most 7 days
                      old.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  skippedNamespaces:
                    description: |-
                      skippedNamespaces is the number of namespaces that are not counted, because their name starts with kube- or openshift- and they have
                      no vulnerability report.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  suppressedContainers:
                    description: suppressedContainers is the number of containers
                      that are not covered, and whose Finding is suppressed.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              findings:
                description: findings is the number of Findings that the SignalPolicy
                  selects, including those that are no longer open.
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
              omitted:
                description: |-
                  omitted counts the problems in the selected providers' reports that Candor could not rate, read or store. Entries that minSeverity or
                  ignoreUnfixed excludes are not counted. Counts decrease with a delay of 5 minutes, because scanners delete reports during a rescan.
                items:
                  description: Omission counts reported problems that are not in any
                    Finding for the same reason.
                  properties:
                    count:
                      description: count is the number of omitted entries. A report
                        that cannot be read at all counts as one.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    example:
                      description: example describes one of the omitted entries or
                        reports.
                      maxLength: 1024
                      type: string
                    packages:
                      description: packages lists up to 10 packages whose entries
                        in an image are all unrated, so that no Finding shows them
                        as vulnerable.
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 10
                      type: array
                      x-kubernetes-list-type: atomic
                    reason:
                      description: |-
                        reason is Unrated, NotEvaluated, NotScanned, Malformed, NoResourceName, OtherNamespace, TooManyResources, NamespaceLimit,
                        ClusterLimit or Rejected.
                      maxLength: 64
                      minLength: 1
                      type: string
                    remedy:
                      description: remedy describes how to include the omitted entries.
                      maxLength: 256
                      type: string
                  required:
                  - count
                  - reason
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - reason
                x-kubernetes-list-type: map
              openFindings:
                description: openFindings is the number of selected Findings that
                  are open and not suppressed.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              outages:
                description: outages lists the times during which no manager ran,
                  oldest first. This field is internal to Candor.
                items:
                  description: TimeSpan is a part of the past.
                  properties:
                    endTime:
                      description: endTime is the first second after the span. This
                        field is unset if the span has not ended.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    startTime:
                      description: startTime is the first second of the span.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                  required:
                  - startTime
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              overdueFindings:
                description: overdueFindings is the number of open Findings whose
                  status.dueTime has passed.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              pendingExplanations:
                description: pendingExplanations is the number of pending Explanations
                  for this SignalPolicy's open Findings.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              reports:
                description: reports has the state of each selected provider that
                  reads reports. A change can take two hours to appear.
                items:
                  description: ProviderReports describes one provider's reports in
                    the namespaces of a policy.
                  properties:
                    provider:
                      description: provider is a value from spec.providers.
                      maxLength: 63
                      minLength: 1
                      type: string
                    state:
                      description: |-
                        state is None if there is no report. It is Outdated or PartlyOutdated if all or some scans have expired or are older than 7 days,
                        BelowMinSeverity if spec.minSeverity excludes all results, and otherwise Current.
                      maxLength: 32
                      minLength: 1
                      type: string
                  required:
                  - provider
                  - state
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - provider
                x-kubernetes-list-type: map
              sinks:
                description: sinks contains the state of each notification sink.
                items:
                  description: SinkStatus is the current state of a notification sink.
                  properties:
                    alarms:
                      description: alarms lists the failed rollouts that the sink
                        has received, and whose end it has yet to receive. This field
                        is internal to Candor.
                      items:
                        description: Alarm is a workload that has failed with an update,
                          or is down with it. An Alarm without a name stands for several
                          workloads.
                        properties:
                          down:
                            description: down is true if none of the workload's Pods
                              works.
                            type: boolean
                          kind:
                            description: kind is the kind of the workload.
                            maxLength: 63
                            type: string
                          name:
                            description: name is the name of the workload.
                            maxLength: 253
                            type: string
                          namespace:
                            description: namespace is the namespace of the workload.
                            maxLength: 63
                            type: string
                          revertNotified:
                            description: revertNotified is true if the sink has received
                              the pull request that goes back from Candor's own merge.
                            type: boolean
                          staging:
                            description: staging is true if the workload is in staging.
                            type: boolean
                          startTime:
                            description: startTime is the time since which the workload
                              is down, or else the time of its failure.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                          stuckPod:
                            description: stuckPod is a Pod that Kubernetes does not
                              replace, although the workload has another version now.
                            maxLength: 253
                            type: string
                          version:
                            description: version names the image or the chart with
                              its version, as in "nginx 1.27.5".
                            maxLength: 512
                            type: string
                        required:
                        - startTime
                        type: object
                      maxItems: 512
                      type: array
                      x-kubernetes-list-type: atomic
                    announcements:
                      description: |-
                        announcements lists the changes that a chat or Email sink has received at once in the last 7 days, oldest first. The list outlasts
                        deleted Findings. If it is full, Candor drops the oldest items, and can repeat their changes.
                      items:
                        description: Announcement records that a sink has received
                          the same change for some vulnerabilities or failed checks.
                        properties:
                          change:
                            description: change is the type of change, such as New
                              or Fixed.
                            maxLength: 64
                            minLength: 1
                            type: string
                          fixable:
                            description: fixable is true if the message reported that
                              a fix is available.
                            type: boolean
                          ids:
                            description: ids lists the vulnerabilities or checks.
                              The format is internal to Candor.
                            maxLength: 32768
                            minLength: 1
                            type: string
                          severity:
                            description: severity is the severity in the message.
                            enum:
                            - LOW
                            - MEDIUM
                            - HIGH
                            - CRITICAL
                            type: string
                          time:
                            description: time is the time of the message.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                        required:
                        - change
                        - ids
                        - time
                        type: object
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: atomic
                    budgetExhaustedTime:
                      description: |-
                        budgetExhaustedTime is the time when the LLM budget was exhausted. The value comes from the latest BudgetExhausted notification for
                        this sink. This field is internal to Candor.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    checksStartTime:
                      description: checksStartTime is the time from which a chat or
                        Email sink is notified of the fix and the deadline of each
                        failed check.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    concernsHash:
                      description: concernsHash identifies what was overdue, exploited
                        or unscanned in that summary. This field is internal to Candor.
                      maxLength: 64
                      minLength: 1
                      type: string
                    conditions:
                      description: conditions contains the Ready condition of the
                        sink.
                      items:
                        description: Condition contains details for one aspect of
                          the current state of this API Resource.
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
                            description: status of the condition, one of True, False,
                              Unknown.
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
                    deadlinesTime:
                      description: deadlinesTime is the time up to which a chat or
                        Email sink has been notified of the deadlines of vulnerabilities.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    deferredMails:
                      description: |-
                        deferredMails lists the mails that wait for recipients with a temporary failure, oldest first. If the list is full, or the mails of
                        all sinks exceed 256 KiB, a notice replaces the oldest ones.
                      items:
                        description: DeferredMail is a mail that some recipients still
                          have to get.
                        properties:
                          content:
                            description: content is the mail with its headers, compressed
                              with gzip. If it is unset, the recipients get a notice
                              that they have missed mails.
                            format: byte
                            maxLength: 349528
                            minLength: 1
                            type: string
                          to:
                            description: to lists these recipients.
                            items:
                              description: EmailAddress is an address without a display
                                name, such as team@example.com.
                              maxLength: 254
                              minLength: 3
                              pattern: ^[-\w#$&'*+/=?^{|}~]+(\.[-\w#$&'*+/=?^{|}~]+)*@[A-Za-z0-9]+((\.|-+)[A-Za-z0-9]+)*$
                              type: string
                            maxItems: 20
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - to
                        type: object
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                    deletedNamespacesTime:
                      description: |-
                        deletedNamespacesTime is the time up to which a Webhook or CloudEvents sink of a ClusterSignalPolicy has been notified of deleted
                        namespaces. This field is unset until a namespace is deleted.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    exploitsStartTime:
                      description: exploitsStartTime is the time from which an Alertmanager
                        sink receives an alert for each new exploit.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    fixesStartTime:
                      description: fixesStartTime is the time from which a chat or
                        Email sink that receives Resolved is notified of each fixed
                        vulnerability.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    greetingTime:
                      description: |-
                        greetingTime is the time when a new chat or email sink accepted the message "Candor is connected". This field is unset if the
                        sink's first message was its summary.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    lastDigest:
                      description: lastDigest is deprecated. Candor moves the value
                        to lastDigestTime.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    lastDigestTime:
                      description: lastDigestTime is the time when the most recent
                        daily summary or daily message was sent to the sink, or omitted
                        on a quiet day.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    lastOverviewTime:
                      description: |-
                        lastOverviewTime is the time when a chat or Email sink last received its initial summary or a daily summary. The next reminder is
                        due seven summary intervals later.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    linksStartTime:
                      description: linksStartTime is never read. This field is internal
                        to Candor.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    name:
                      description: name is the name of the sink. The sink defined
                        by spec.webhook is named "webhook".
                      maxLength: 63
                      type: string
                    notifiedSteps:
                      description: |-
                        notifiedSteps records the state in which a chat or Email sink has received the steps of up to 256 image updates. This field is
                        internal to Candor.
                      maxLength: 4096
                      minLength: 1
                      type: string
                    refusedRecipients:
                      description: refusedRecipients lists the recipients of an Email
                        sink who did not get the last mail, although the others did.
                      items:
                        description: RefusedRecipient is a recipient for whom the
                          mail server did not accept a mail.
                        properties:
                          address:
                            description: address is an entry of the sink's email.to.
                            maxLength: 254
                            minLength: 3
                            pattern: ^[-\w#$&'*+/=?^{|}~]+(\.[-\w#$&'*+/=?^{|}~]+)*@[A-Za-z0-9]+((\.|-+)[A-Za-z0-9]+)*$
                            type: string
                          cause:
                            description: |-
                              cause is what the server objects to: Client, Greeting, Sender, Unverified, Login, Policy, Greylisting, Recipient, Mailbox, Size or
                              Content. It is unset if the reply does not show a cause.
                            maxLength: 64
                            minLength: 1
                            type: string
                          code:
                            description: code is the SMTP reply code. A code below
                              500 is a temporary failure.
                            format: int32
                            maximum: 999
                            minimum: 100
                            type: integer
                          enhancedCode:
                            description: enhancedCode is the enhanced status code
                              in the server's reply, such as 5.1.1, if the reply has
                              one.
                            maxLength: 16
                            minLength: 1
                            type: string
                        required:
                        - address
                        - code
                        type: object
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                    startTime:
                      description: |-
                        startTime is the creation time of the policy, if the sink was created together with it. The initial summary does not replace the
                        later changes to the entries of older Findings, so recreating a policy loses none of them.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    summarisedAt:
                      description: summarisedAt is deprecated. Candor moves the value
                        to summaryTime.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    summaryTime:
                      description: |-
                        summaryTime is the time when Candor sent the initial summary of existing Findings to the sink. Candor sends individual notifications
                        only for Findings that have changed since then.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    suppressedEventsStartTime:
                      description: |-
                        suppressedEventsStartTime is the time from which the sink receives Suppressed events. Entries that were suppressed earlier are not
                        announced. This field is internal to Candor.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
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
