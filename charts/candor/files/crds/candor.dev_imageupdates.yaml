---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: imageupdates.candor.dev
spec:
  group: candor.dev
  names:
    categories:
    - candor
    kind: ImageUpdate
    listKind: ImageUpdateList
    plural: imageupdates
    singular: imageupdate
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.image.tag
      name: Current
      type: string
    - jsonPath: .status.proposal.tag
      name: Proposed
      type: string
    - jsonPath: .status.proposal.removed.total
      name: Removes
      type: integer
    - jsonPath: .status.proposal.added.total
      name: Adds
      type: integer
    - jsonPath: .status.state
      name: State
      type: string
    - jsonPath: .status.pullRequest.url
      name: Pull request
      type: string
    - jsonPath: .status.proposal.chart.version
      name: Chart
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 1
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ImageUpdate records the search for a better version of one running image, for one origin in a namespace. Candor creates ImageUpdates if
          a SignalPolicy or ClusterSignalPolicy sets spec.fixes.mode, and proposes only images that the cluster's scanner has scanned.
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
            description: spec describes the running image.
            properties:
              clusterPolicy:
                description: clusterPolicy is the name of the ClusterSignalPolicy
                  whose spec.fixes applies, or last applied. It is set instead of
                  policy.
                maxLength: 253
                type: string
              containers:
                description: |-
                  containers lists up to 100 containers that run the image and have an open or stale Finding that is not suppressed. If the list is
                  empty, the ImageUpdate is obsolete.
                items:
                  description: AffectedContainer is a container that has a Finding.
                  properties:
                    container:
                      description: container is the name of the container.
                      maxLength: 253
                      type: string
                    finding:
                      description: finding is the name of the Finding.
                      maxLength: 253
                      minLength: 1
                      type: string
                    kind:
                      description: kind is the kind of the workload.
                      maxLength: 63
                      minLength: 1
                      type: string
                    name:
                      description: name is the name of the workload.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - finding
                  - kind
                  - name
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              entriesHash:
                description: entriesHash changes when the Findings' entries, Suppressions
                  or known exploits change. The format is internal to Candor.
                maxLength: 64
                type: string
              fixableHash:
                description: |-
                  fixableHash is like entriesHash, but ignores a vulnerability that has neither a fix nor a known exploit. The format is internal to
                  Candor.
                maxLength: 64
                type: string
              formerContainers:
                description: formerContainers lists the latest containers that have
                  left spec.containers. Their new image can still fail, as in a CronJob's
                  next run.
                items:
                  description: AffectedContainer is a container that has a Finding.
                  properties:
                    container:
                      description: container is the name of the container.
                      maxLength: 253
                      type: string
                    finding:
                      description: finding is the name of the Finding.
                      maxLength: 253
                      minLength: 1
                      type: string
                    kind:
                      description: kind is the kind of the workload.
                      maxLength: 63
                      minLength: 1
                      type: string
                    name:
                      description: name is the name of the workload.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - finding
                  - kind
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              image:
                description: image is the running image, as the scanner reported it.
                properties:
                  digest:
                    description: digest is the image digest, if the scanner reported
                      it.
                    maxLength: 160
                    type: string
                  registry:
                    description: registry is the host name of the registry.
                    maxLength: 256
                    type: string
                  repository:
                    description: repository is the name of the image without the registry
                      or tag.
                    maxLength: 256
                    type: string
                  tag:
                    description: tag is the image tag. This field is unset for images
                      that are referenced by digest.
                    maxLength: 128
                    type: string
                type: object
              owner:
                description: owner is the owner that all Findings of the containers
                  have, or last had. Only that owner's staging decides about the update.
                maxLength: 63
                type: string
              policy:
                description: policy is the name of the SignalPolicy whose spec.fixes
                  applies, or last applied.
                maxLength: 253
                type: string
              provider:
                description: provider is the provider that reported the image and
                  scans its candidates, such as "rhacs". This field is unset for "trivy".
                maxLength: 63
                type: string
              rollbacks:
                description: |-
                  rollbacks lists the images that the containers have run, and have left for an earlier one, newest first. Candor does not recommend
                  these versions again.
                items:
                  description: WorkloadRollback is a Rollback with its workload.
                  properties:
                    from:
                      description: from is the image that the container has left.
                      properties:
                        digest:
                          description: digest is the image digest, if the scanner
                            reported it.
                          maxLength: 160
                          type: string
                        registry:
                          description: registry is the host name of the registry.
                          maxLength: 256
                          type: string
                        repository:
                          description: repository is the name of the image without
                            the registry or tag.
                          maxLength: 256
                          type: string
                        tag:
                          description: tag is the image tag. This field is unset for
                            images that are referenced by digest.
                          maxLength: 128
                          type: string
                      type: object
                    time:
                      description: time is the time when Candor saw the earlier image
                        again.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    workload:
                      description: workload is the kind and the name of the workload,
                        such as "Deployment/web".
                      maxLength: 400
                      minLength: 1
                      type: string
                  required:
                  - time
                  - workload
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              urgency:
                description: |-
                  urgency describes the most urgent unsuppressed vulnerabilities that have a fix. It decides the order of scans. This field is unset if
                  there are none.
                properties:
                  count:
                    description: count is the number of these vulnerabilities.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  epssPercentile:
                    description: epssPercentile is their highest EPSS percentile.
                    format: int32
                    maximum: 100
                    minimum: 1
                    type: integer
                  exploited:
                    description: exploited is true if they have known exploits.
                    type: boolean
                  exploitedDate:
                    description: |-
                      exploitedDate is the latest date on which the KEV catalog added a vulnerability that the update can remove, such as 2021-12-10. For
                      seven days after that date, the update comes before all others.
                    maxLength: 10
                    type: string
                  exploitsHash:
                    description: exploitsHash changes with the exploited vulnerabilities
                      that the update can remove. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  overdue:
                    description: overdue is true if their deadline has passed.
                    type: boolean
                  severity:
                    description: 'severity is their severity: LOW, MEDIUM, HIGH, CRITICAL
                      or UNKNOWN.'
                    maxLength: 16
                    minLength: 1
                    type: string
                required:
                - count
                - severity
                type: object
              urgencyHash:
                description: urgencyHash lets Candor detect that the urgency is outdated.
                  The format is internal to Candor.
                maxLength: 64
                type: string
            required:
            - image
            type: object
          status:
            description: status contains the candidates, their verdicts and the pull
              request.
            properties:
              advice:
                description: |-
                  advice is the next step if there is no proposal, if an operator or OLM manages the workload, or if a better image
                  needs newer CRDs or only a restart.
                properties:
                  action:
                    description: |-
                      action is Rebuild, ChangeBaseImage, DeployBuild, ChangeTag, CopyTag, Restart, AwaitFix, Mitigate, ChangeRelease,
                      ChangeResource, ApproveInstallPlan, UpdateOperator, UpdateInstallation or UpdateAddOn.
                    maxLength: 64
                    minLength: 1
                    type: string
                  digest:
                    description: digest is set if the step is to run the candidate
                      that has this digest, and whose adviceOnly or beyondScope field
                      is true.
                    maxLength: 160
                    type: string
                  message:
                    description: message describes the step, and names the packages
                      or resources.
                    maxLength: 2048
                    minLength: 1
                    type: string
                  needs:
                    description: |-
                      needs names the most urgent changes that the running image needs, such as "zlib 1.3.1 and 2 more packages". This field is unset if
                      there is a better image, or if no package has a fix.
                    maxLength: 1536
                    type: string
                required:
                - action
                - message
                type: object
              candidates:
                description: |-
                  candidates lists the images that Candor compares with the running image. It includes the nearest and the newest release beyond the
                  policy's scope, and the versions that other pull requests set.
                items:
                  description: Candidate is another image in the repository of the
                    running image.
                  properties:
                    added:
                      description: added contains the unsuppressed vulnerabilities
                        of any severity that only the candidate has, or that are more
                        severe in the candidate.
                      properties:
                        bySeverity:
                          description: bySeverity contains the number of vulnerabilities
                            for each severity.
                          properties:
                            critical:
                              description: critical is the number of entries with
                                severity CRITICAL.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            high:
                              description: high is the number of entries with severity
                                HIGH.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            low:
                              description: low is the number of entries with severity
                                LOW.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            medium:
                              description: medium is the number of entries with severity
                                MEDIUM.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            unknown:
                              description: unknown is the number of entries without
                                a severity.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                          type: object
                        exploited:
                          description: exploited is the number of vulnerabilities
                            that have known exploits.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        top:
                          description: top lists up to 20 vulnerabilities, sorted
                            by known exploits and severity.
                          items:
                            description: Vulnerability is a vulnerability in an image.
                            properties:
                              exploited:
                                description: exploited is true if the vulnerability
                                  has known exploits.
                                type: boolean
                              id:
                                description: id is the ID of the vulnerability, such
                                  as CVE-2024-1234.
                                maxLength: 64
                                minLength: 1
                                type: string
                              package:
                                description: package is the name of one of the vulnerable
                                  packages.
                                maxLength: 128
                                type: string
                              severity:
                                description: 'severity is the severity that the scanner
                                  reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                                maxLength: 16
                                minLength: 1
                                type: string
                            required:
                            - id
                            - severity
                            type: object
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        total:
                          description: total is the number of vulnerabilities.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      required:
                      - total
                      type: object
                    addedSuppressed:
                      description: |-
                        addedSuppressed is like added, but contains the vulnerabilities that are suppressed for all containers. The verdict ignores them. A
                        vulnerability that has known exploits counts as added even if it is suppressed.
                      properties:
                        bySeverity:
                          description: bySeverity contains the number of vulnerabilities
                            for each severity.
                          properties:
                            critical:
                              description: critical is the number of entries with
                                severity CRITICAL.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            high:
                              description: high is the number of entries with severity
                                HIGH.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            low:
                              description: low is the number of entries with severity
                                LOW.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            medium:
                              description: medium is the number of entries with severity
                                MEDIUM.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            unknown:
                              description: unknown is the number of entries without
                                a severity.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                          type: object
                        exploited:
                          description: exploited is the number of vulnerabilities
                            that have known exploits.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        top:
                          description: top lists up to 20 vulnerabilities, sorted
                            by known exploits and severity.
                          items:
                            description: Vulnerability is a vulnerability in an image.
                            properties:
                              exploited:
                                description: exploited is true if the vulnerability
                                  has known exploits.
                                type: boolean
                              id:
                                description: id is the ID of the vulnerability, such
                                  as CVE-2024-1234.
                                maxLength: 64
                                minLength: 1
                                type: string
                              package:
                                description: package is the name of one of the vulnerable
                                  packages.
                                maxLength: 128
                                type: string
                              severity:
                                description: 'severity is the severity that the scanner
                                  reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                                maxLength: 16
                                minLength: 1
                                type: string
                            required:
                            - id
                            - severity
                            type: object
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        total:
                          description: total is the number of vulnerabilities.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      required:
                      - total
                      type: object
                    additionsHash:
                      description: additionsHash lets Candor detect that an added
                        vulnerability has other Suppressions or exploits now. The
                        format is internal to Candor.
                      maxLength: 64
                      type: string
                    addsOnlyUnselected:
                      description: |-
                        addsOnlyUnselected is true if the candidate removes no selected vulnerability, and adds only ones that are neither selected by the
                        policy nor exploited. Such a version is no fix, but does not speak against another tool's pull request.
                      type: boolean
                    adviceOnly:
                      description: |-
                        adviceOnly is true for a newer build of an image whose tag has no order. Deploying that build is a release decision, so Candor names
                        it only in status.advice, and never proposes it.
                      type: boolean
                    beyondScope:
                      description: |-
                        beyondScope is true if the policy's fixes.scope excludes the version. Candor never proposes it, and scans it only for an exploited
                        vulnerability or for another tool's pull request.
                      type: boolean
                    buildDates:
                      description: buildDates is set once Candor has read the images
                        from the registry, which it does before a scan.
                      properties:
                        candidateTime:
                          description: candidateTime is the build date of the candidate.
                            This field is unset if one of its images has no credible
                            date.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        runningTime:
                          description: runningTime is the build date of the running
                            image. This field is unset if the image has no credible
                            date.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                      type: object
                    chart:
                      description: |-
                        chart is set if a Helm chart sets the image. tag and digest then describe the image that this version of the chart sets, and the
                        verdict covers all images of the release.
                      properties:
                        currentVersion:
                          description: currentVersion is the version of the chart
                            that is deployed.
                          maxLength: 128
                          minLength: 1
                          type: string
                        entriesHash:
                          description: entriesHash changes when the Findings about
                            another image of the release change. The format is internal
                            to Candor.
                          maxLength: 64
                          type: string
                        harms:
                          description: |-
                            harms lists the resources whose data the version loses, and then those that the API server refuses to change. Such a version
                            needs a review.
                          items:
                            description: Harm is a change to a resource that loses
                              data, or that the API server refuses.
                            properties:
                              field:
                                description: field is the path of the immutable field,
                                  such as spec.selector. It is set if the type is
                                  Refused.
                                maxLength: 128
                                type: string
                              kind:
                                description: kind is the kind of the resource.
                                maxLength: 63
                                minLength: 1
                                type: string
                              name:
                                description: name is the name of the resource.
                                maxLength: 253
                                minLength: 1
                                type: string
                              type:
                                description: type is Deleted, Unmounted or Refused.
                                maxLength: 32
                                minLength: 1
                                type: string
                            required:
                            - kind
                            - name
                            - type
                            type: object
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        images:
                          description: |-
                            images lists the images of the release that the version changes. This field is unset if Candor scans none of them, for example
                            because the version rejects the release's values.
                          items:
                            description: ImageChange is an image that a candidate
                              replaces.
                            properties:
                              from:
                                description: from is the image that the deployed version
                                  sets.
                                properties:
                                  digest:
                                    description: digest is the image digest, if the
                                      scanner reported it.
                                    maxLength: 160
                                    type: string
                                  registry:
                                    description: registry is the host name of the
                                      registry.
                                    maxLength: 256
                                    type: string
                                  repository:
                                    description: repository is the name of the image
                                      without the registry or tag.
                                    maxLength: 256
                                    type: string
                                  tag:
                                    description: tag is the image tag. This field
                                      is unset for images that are referenced by digest.
                                    maxLength: 128
                                    type: string
                                type: object
                              to:
                                description: to is the image that the candidate's
                                  version sets.
                                properties:
                                  digest:
                                    description: digest is the image digest, if the
                                      scanner reported it.
                                    maxLength: 160
                                    type: string
                                  registry:
                                    description: registry is the host name of the
                                      registry.
                                    maxLength: 256
                                    type: string
                                  repository:
                                    description: repository is the name of the image
                                      without the registry or tag.
                                    maxLength: 256
                                    type: string
                                  tag:
                                    description: tag is the image tag. This field
                                      is unset for images that are referenced by digest.
                                    maxLength: 128
                                    type: string
                                type: object
                            required:
                            - from
                            - to
                            type: object
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        name:
                          description: name is the name of the chart.
                          maxLength: 253
                          minLength: 1
                          type: string
                        notCompared:
                          description: notCompared describes other images that the
                            version can change, and that Candor does not scan, such
                            as an image in a ConfigMap.
                          maxLength: 512
                          type: string
                        omittedHarms:
                          description: omittedHarms is the number of further items
                            that do not fit in harms.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        release:
                          description: |-
                            release identifies the release. ImageUpdates that have the same value share one pull request and one notification. The format is
                            internal to Candor.
                          maxLength: 64
                          type: string
                        repository:
                          description: repository is the URL of the chart repository.
                          maxLength: 2048
                          type: string
                        resourcesCompared:
                          description: resourcesCompared is true if Candor has looked
                            for harms. A pull request is not ready to merge before
                            that.
                          type: boolean
                        step:
                          description: step is Patch, Minor, SkipsMinor or Major.
                            It describes the way from currentVersion to version.
                          maxLength: 32
                          type: string
                        version:
                          description: version is the candidate's version of the chart.
                          maxLength: 128
                          minLength: 1
                          type: string
                      required:
                      - currentVersion
                      - name
                      - version
                      type: object
                    commit:
                      description: commit is the start of the commit hash in the image's
                        org.opencontainers.image.revision label. It is set only with
                        adviceOnly.
                      maxLength: 64
                      type: string
                    companions:
                      description: |-
                        companions lists the other images that get the tag from the same value in Git. The verdict covers them too. A new image that the
                        registry does not have is listed without a digest.
                      items:
                        description: ImageChange is an image that a candidate replaces.
                        properties:
                          from:
                            description: from is the image that the deployed version
                              sets.
                            properties:
                              digest:
                                description: digest is the image digest, if the scanner
                                  reported it.
                                maxLength: 160
                                type: string
                              registry:
                                description: registry is the host name of the registry.
                                maxLength: 256
                                type: string
                              repository:
                                description: repository is the name of the image without
                                  the registry or tag.
                                maxLength: 256
                                type: string
                              tag:
                                description: tag is the image tag. This field is unset
                                  for images that are referenced by digest.
                                maxLength: 128
                                type: string
                            type: object
                          to:
                            description: to is the image that the candidate's version
                              sets.
                            properties:
                              digest:
                                description: digest is the image digest, if the scanner
                                  reported it.
                                maxLength: 160
                                type: string
                              registry:
                                description: registry is the host name of the registry.
                                maxLength: 256
                                type: string
                              repository:
                                description: repository is the name of the image without
                                  the registry or tag.
                                maxLength: 256
                                type: string
                              tag:
                                description: tag is the image tag. This field is unset
                                  for images that are referenced by digest.
                                maxLength: 128
                                type: string
                            type: object
                        required:
                        - from
                        - to
                        type: object
                      maxItems: 15
                      type: array
                      x-kubernetes-list-type: atomic
                    confirmedVerdict:
                      description: confirmedVerdict is the verdict without the unconfirmed
                        removals. This field is set only together with unconfirmed.
                      maxLength: 64
                      type: string
                    digest:
                      description: digest is the digest that the tag referred to when
                        Candor checked it.
                      maxLength: 160
                      minLength: 1
                      type: string
                    firstSeenTime:
                      description: firstSeenTime is the time when Candor first saw
                        the digest. For a digest from the first search, it is set
                        only if no build date can be used.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    imageHashes:
                      description: imageHashes identifies the image of each platform
                        if the digest is that of an index. This field is internal
                        to Candor.
                      maxLength: 512
                      type: string
                    message:
                      description: message explains the verdict.
                      maxLength: 512
                      type: string
                    minimumAgeTime:
                      description: |-
                        minimumAgeTime is the time when the candidate reaches the policy's fixes.rules.minimumAgeHours. Candor removes this field at that
                        time. Until then, it proposes the candidate only if that removes an exploited vulnerability.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    missingPlatforms:
                      description: |-
                        missingPlatforms lists the required platforms that only the running image has, such as "linux/arm64". Candor does not scan such a
                        candidate.
                      maxLength: 256
                      type: string
                    platformsHash:
                      description: platformsHash identifies the manager's --required-platforms
                        once they have been checked. The format is internal to Candor.
                      maxLength: 64
                      type: string
                    reason:
                      description: reason is set if the verdict is Unknown. It is
                        ScanFailed, RunningScanFailed, EndOfLife, NotComparable or
                        Unavailable.
                      maxLength: 64
                      type: string
                    remaining:
                      description: remaining contains the selected, unsuppressed vulnerabilities
                        that both images have.
                      properties:
                        bySeverity:
                          description: bySeverity contains the number of vulnerabilities
                            for each severity.
                          properties:
                            critical:
                              description: critical is the number of entries with
                                severity CRITICAL.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            high:
                              description: high is the number of entries with severity
                                HIGH.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            low:
                              description: low is the number of entries with severity
                                LOW.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            medium:
                              description: medium is the number of entries with severity
                                MEDIUM.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            unknown:
                              description: unknown is the number of entries without
                                a severity.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                          type: object
                        exploited:
                          description: exploited is the number of vulnerabilities
                            that have known exploits.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        top:
                          description: top lists up to 20 vulnerabilities, sorted
                            by known exploits and severity.
                          items:
                            description: Vulnerability is a vulnerability in an image.
                            properties:
                              exploited:
                                description: exploited is true if the vulnerability
                                  has known exploits.
                                type: boolean
                              id:
                                description: id is the ID of the vulnerability, such
                                  as CVE-2024-1234.
                                maxLength: 64
                                minLength: 1
                                type: string
                              package:
                                description: package is the name of one of the vulnerable
                                  packages.
                                maxLength: 128
                                type: string
                              severity:
                                description: 'severity is the severity that the scanner
                                  reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                                maxLength: 16
                                minLength: 1
                                type: string
                            required:
                            - id
                            - severity
                            type: object
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        total:
                          description: total is the number of vulnerabilities.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      required:
                      - total
                      type: object
                    removed:
                      description: removed contains the selected, unsuppressed vulnerabilities
                        that only the running image has.
                      properties:
                        bySeverity:
                          description: bySeverity contains the number of vulnerabilities
                            for each severity.
                          properties:
                            critical:
                              description: critical is the number of entries with
                                severity CRITICAL.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            high:
                              description: high is the number of entries with severity
                                HIGH.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            low:
                              description: low is the number of entries with severity
                                LOW.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            medium:
                              description: medium is the number of entries with severity
                                MEDIUM.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            unknown:
                              description: unknown is the number of entries without
                                a severity.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                          type: object
                        exploited:
                          description: exploited is the number of vulnerabilities
                            that have known exploits.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        top:
                          description: top lists up to 20 vulnerabilities, sorted
                            by known exploits and severity.
                          items:
                            description: Vulnerability is a vulnerability in an image.
                            properties:
                              exploited:
                                description: exploited is true if the vulnerability
                                  has known exploits.
                                type: boolean
                              id:
                                description: id is the ID of the vulnerability, such
                                  as CVE-2024-1234.
                                maxLength: 64
                                minLength: 1
                                type: string
                              package:
                                description: package is the name of one of the vulnerable
                                  packages.
                                maxLength: 128
                                type: string
                              severity:
                                description: 'severity is the severity that the scanner
                                  reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                                maxLength: 16
                                minLength: 1
                                type: string
                            required:
                            - id
                            - severity
                            type: object
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        total:
                          description: total is the number of vulnerabilities.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      required:
                      - total
                      type: object
                    removedHashes:
                      description: |-
                        removedHashes identifies all vulnerabilities that a Better or TradeOff candidate removes from spec.image. The format is internal to
                        Candor.
                      maxLength: 65536
                      type: string
                    removesAllFixable:
                      description: |-
                        removesAllFixable is true if the verdict is Better or TradeOff, no removal is unconfirmed, and none of the remaining
                        vulnerabilities has a fix.
                      type: boolean
                    rollback:
                      description: rollback is set if a workload has run the candidate,
                        and has gone back. The version then counts as declined.
                      properties:
                        from:
                          description: from is the image that the container has left.
                          properties:
                            digest:
                              description: digest is the image digest, if the scanner
                                reported it.
                              maxLength: 160
                              type: string
                            registry:
                              description: registry is the host name of the registry.
                              maxLength: 256
                              type: string
                            repository:
                              description: repository is the name of the image without
                                the registry or tag.
                              maxLength: 256
                              type: string
                            tag:
                              description: tag is the image tag. This field is unset
                                for images that are referenced by digest.
                              maxLength: 128
                              type: string
                          type: object
                        time:
                          description: time is the time when Candor saw the earlier
                            image again.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        workload:
                          description: workload is the kind and the name of the workload,
                            such as "Deployment/web".
                          maxLength: 400
                          minLength: 1
                          type: string
                      required:
                      - time
                      - workload
                      type: object
                    rolloutResult:
                      description: |-
                        rolloutResult is set if the candidate has failed in the cluster, or if another namespace of the same ClusterSignalPolicy or
                        another cluster has run it or has taken it back.
                      properties:
                        cluster:
                          description: cluster is the name of the cluster that has
                            written the result into a pull request.
                          maxLength: 253
                          type: string
                        otherNamespace:
                          description: otherNamespace is true if the result is from
                            another namespace or cluster. Only a failure can be from
                            the ImageUpdate's own namespace.
                          type: boolean
                        release:
                          description: release is never set. This field is internal
                            to Candor.
                          maxLength: 64
                          type: string
                        state:
                          description: state is Failed, TakenBack or Running.
                          maxLength: 64
                          minLength: 1
                          type: string
                        time:
                          description: time is the time when the version reached the
                            state. This field is unset if that is unknown.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        url:
                          description: url is the address of the pull request that
                            has the result.
                          maxLength: 2048
                          type: string
                      required:
                      - state
                      type: object
                    runningIn:
                      description: |-
                        runningIn is set if the verdict is based on the report about a workload that already runs the candidate. The two images may then
                        have been scanned with different databases, so Candor opens no pull request.
                      maxLength: 320
                      type: string
                    scanTime:
                      description: scanTime is the start of the earliest scan on which
                        the verdict is based.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    source:
                      description: source is the unverified address of the source
                        code that the image or chart states.
                      maxLength: 256
                      type: string
                    stagingResult:
                      description: stagingResult is set if the policy's fixes.after
                        applies, or if another environment waits for the candidate.
                      properties:
                        alike:
                          description: alike is true if staging has the version under
                            another digest. Its failure counts, but its trial proves
                            nothing.
                          type: boolean
                        cause:
                          description: |-
                            cause is NotDeployed, NotStarted, Crashes, NotSeen, Left, OtherDigest, OtherVersions or InvalidSelector. This field is unset if
                            nothing but time is missing, or if staging has shown nothing.
                          maxLength: 64
                          type: string
                        cluster:
                          description: cluster is the name of the staging cluster
                            that decides the state. This field is unset if a namespace
                            decides it.
                          maxLength: 253
                          type: string
                        deployTime:
                          description: deployTime is the time when Candor first saw
                            the version in staging.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        mayBeOtherTeam:
                          description: mayBeOtherTeam is true if there are several
                            staging environments, and Candor cannot compare the owners
                            of this one and the workload.
                          type: boolean
                        otherNamespace:
                          description: otherNamespace is never set. This field is
                            internal to Candor.
                          type: boolean
                        podTrial:
                          description: podTrial is the trial in the staging namespaces
                            where no ImageUpdate has seen the rollout. This field
                            is internal to Candor.
                          properties:
                            interrupted:
                              description: interrupted is true if repeated crashes,
                                a failed run, a failed rollout or an outage have preceded
                                the trial, or have ended it.
                              type: boolean
                            seenTime:
                              description: seenTime is a time at which Candor has
                                seen the version work. Candor renews it every 6 hours,
                                and when a wait can end.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            startTime:
                              description: startTime is the time since which the version
                                has worked. This field is unset until it works, and
                                after each interruption.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                          type: object
                        release:
                          description: release is never set. This field is internal
                            to Candor.
                          maxLength: 64
                          type: string
                        reviewTime:
                          description: |-
                            reviewTime is the time when the wait ends without a proof, so that the update needs a review. This field is unset if the wait has
                            no such limit.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        state:
                          description: |-
                            state is Pending, MayBeShared, OnTrial, Down or Unknown while the update waits. The update gets no pull request in the states
                            Failed, TakenBack and Declined, and needs a review in the state Unproven. It continues in the states Proven, Absent, Shared and
                            Urgent. In staging itself, the state is Awaited while another update waits.
                          maxLength: 64
                          minLength: 1
                          type: string
                        time:
                          description: time is the earliest time when the trial can
                            end. This field is unset if no trial is under way.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        trial:
                          description: trial is the shortest trial in staging. It
                            stays after staging has moved on.
                          properties:
                            interrupted:
                              description: interrupted is true if repeated crashes,
                                a failed run, a failed rollout or an outage have preceded
                                the trial, or have ended it.
                              type: boolean
                            seenTime:
                              description: seenTime is a time at which Candor has
                                seen the version work. Candor renews it every 6 hours,
                                and when a wait can end.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            startTime:
                              description: startTime is the time since which the version
                                has worked. This field is unset until it works, and
                                after each interruption.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                          type: object
                        url:
                          description: url is the address of staging's pull request.
                          maxLength: 2048
                          type: string
                      required:
                      - state
                      type: object
                    statesOwnVersion:
                      description: statesOwnVersion is true if the image's label for
                        its version equals its tag. Its source is then not that of
                        a base image.
                      type: boolean
                    tag:
                      description: tag is the candidate's tag. It equals spec.image.tag
                        if that tag was pushed again.
                      maxLength: 128
                      minLength: 1
                      type: string
                    unconfirmed:
                      description: |-
                        unconfirmed contains the removed vulnerabilities that may only be hidden, because the scanner may not have checked the candidate's
                        system packages. They do not count when Candor chooses among candidates, and the update needs a review.
                      properties:
                        bySeverity:
                          description: bySeverity contains the number of vulnerabilities
                            for each severity.
                          properties:
                            critical:
                              description: critical is the number of entries with
                                severity CRITICAL.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            high:
                              description: high is the number of entries with severity
                                HIGH.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            low:
                              description: low is the number of entries with severity
                                LOW.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            medium:
                              description: medium is the number of entries with severity
                                MEDIUM.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                            unknown:
                              description: unknown is the number of entries without
                                a severity.
                              format: int32
                              maximum: 2147483647
                              minimum: 0
                              type: integer
                          type: object
                        exploited:
                          description: exploited is the number of vulnerabilities
                            that have known exploits.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        top:
                          description: top lists up to 20 vulnerabilities, sorted
                            by known exploits and severity.
                          items:
                            description: Vulnerability is a vulnerability in an image.
                            properties:
                              exploited:
                                description: exploited is true if the vulnerability
                                  has known exploits.
                                type: boolean
                              id:
                                description: id is the ID of the vulnerability, such
                                  as CVE-2024-1234.
                                maxLength: 64
                                minLength: 1
                                type: string
                              package:
                                description: package is the name of one of the vulnerable
                                  packages.
                                maxLength: 128
                                type: string
                              severity:
                                description: 'severity is the severity that the scanner
                                  reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                                maxLength: 16
                                minLength: 1
                                type: string
                            required:
                            - id
                            - severity
                            type: object
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        total:
                          description: total is the number of vulnerabilities.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      required:
                      - total
                      type: object
                    unreadImages:
                      description: |-
                        unreadImages lists the images of a chart that the verdict does not cover, because the scanner found no operating system and no
                        vulnerabilities in either version.
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 16
                      type: array
                      x-kubernetes-list-type: atomic
                    unsupportedOS:
                      description: unsupportedOS is true if the reason is NotComparable
                        because the scanner has no data for the candidate's operating
                        system.
                      type: boolean
                    urgency:
                      description: urgency describes the most urgent vulnerabilities
                        that the candidate removes. It decides the order of pull requests.
                      properties:
                        count:
                          description: count is the number of these vulnerabilities.
                          format: int32
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        epssPercentile:
                          description: epssPercentile is their highest EPSS percentile.
                          format: int32
                          maximum: 100
                          minimum: 1
                          type: integer
                        exploited:
                          description: exploited is true if they have known exploits.
                          type: boolean
                        exploitedDate:
                          description: |-
                            exploitedDate is the latest date on which the KEV catalog added a vulnerability that the update can remove, such as 2021-12-10. For
                            seven days after that date, the update comes before all others.
                          maxLength: 10
                          type: string
                        exploitsHash:
                          description: exploitsHash changes with the exploited vulnerabilities
                            that the update can remove. The format is internal to
                            Candor.
                          maxLength: 64
                          type: string
                        overdue:
                          description: overdue is true if their deadline has passed.
                          type: boolean
                        severity:
                          description: 'severity is their severity: LOW, MEDIUM, HIGH,
                            CRITICAL or UNKNOWN.'
                          maxLength: 16
                          minLength: 1
                          type: string
                      required:
                      - count
                      - severity
                      type: object
                    verdict:
                      description: verdict is Better, TradeOff, Rejected, Unknown
                        or Skipped. This field is unset while the candidate awaits
                        a scan.
                      maxLength: 64
                      type: string
                  required:
                  - digest
                  - tag
                  type: object
                maxItems: 9
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: |-
                  conditions contains the Ready and RegistryAvailable conditions. If fixes.mode is PullRequest, it also contains the PullRequest
                  condition.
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
              coupling:
                description: coupling describes the images and CRDs that Git deploys
                  together with the image. Candor finds them when it prepares a pull
                  request.
                properties:
                  companions:
                    description: companions lists the other images that get their
                      tag from the same value in Git.
                    items:
                      description: Artifact is a scanned container image.
                      properties:
                        digest:
                          description: digest is the image digest, if the scanner
                            reported it.
                          maxLength: 160
                          type: string
                        registry:
                          description: registry is the host name of the registry.
                          maxLength: 256
                          type: string
                        repository:
                          description: repository is the name of the image without
                            the registry or tag.
                          maxLength: 256
                          type: string
                        tag:
                          description: tag is the image tag. This field is unset for
                            images that are referenced by digest.
                          maxLength: 128
                          type: string
                      type: object
                    maxItems: 15
                    type: array
                    x-kubernetes-list-type: atomic
                  crds:
                    description: |-
                      crds is set if the image or one of its companions is a controller whose CRDs the origin also applies. The value is the API group of
                      the CRDs, or their URL. Candor then opens pull requests only for patch versions.
                    maxLength: 253
                    type: string
                type: object
              endedTags:
                description: endedTags lists the releases beyond the policy's scope
                  whose series has ended, judging by their build dates. Candor does
                  not name them.
                items:
                  maxLength: 128
                  type: string
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              failingWorkloads:
                description: |-
                  failingWorkloads lists the workloads that fail with the vulnerable image, such as "Deployment/web". Their failures do not count
                  against a new version.
                items:
                  maxLength: 320
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              firstSearchTime:
                description: firstSearchTime is the time of the first search in searchedScope.
                  Candor has known a candidate without firstSeenTime since then.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              notifiedDigests:
                additionalProperties:
                  type: string
                description: |-
                  notifiedDigests records the proposal that was last delivered to each sink. The keys are those of a Finding's status.notifiedStates.
                  This field is internal to Candor.
                maxProperties: 256
                type: object
              origin:
                description: |-
                  origin is the Flux or Argo CD resource that deploys the workloads. Candor reads it again when the workloads change, and at least
                  every 6 hours.
                properties:
                  branch:
                    description: branch is the branch that is deployed. This field
                      is unset for the repository's default branch, a tag or a commit.
                    maxLength: 253
                    type: string
                  chart:
                    description: chart is the name of the Helm chart.
                    maxLength: 253
                    type: string
                  chartVersion:
                    description: chartVersion is the version of the Helm chart.
                    maxLength: 128
                    type: string
                  kind:
                    description: kind is Kustomization, HelmRelease or Application.
                      This field is unset if no resource has confirmed that it deploys
                      the workload.
                    maxLength: 63
                    type: string
                  message:
                    description: message explains why the origin cannot get a pull
                      request.
                    maxLength: 1024
                    type: string
                  name:
                    description: name is the name of the resource.
                    maxLength: 253
                    type: string
                  namespace:
                    description: namespace is the namespace of the resource.
                    maxLength: 63
                    type: string
                  obstacle:
                    description: |-
                      obstacle is set if a commit that changes the image is not deployed without a person. This field is unset while a rollout is merely in
                      progress.
                    properties:
                      cause:
                        description: cause is ManualSync, OnlyHooks, OutOfSync, Suspended,
                          Failed, HydrationFailed, RolledBack, NotReady or SyncPaused.
                        maxLength: 64
                        minLength: 1
                        type: string
                      kind:
                        description: |-
                          kind is the kind of the resource that needs a person. That resource is the origin, a resource that the origin depends on, or a
                          Deployment whose rollout has failed.
                        maxLength: 63
                        minLength: 1
                        type: string
                      name:
                        description: name is the name of the resource.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: namespace is the namespace of the resource.
                        maxLength: 63
                        minLength: 1
                        type: string
                    required:
                    - cause
                    - kind
                    - name
                    - namespace
                    type: object
                  path:
                    description: path is the directory in the repository.
                    maxLength: 1024
                    type: string
                  repository:
                    description: repository is the Git repository that defines the
                      workload, such as "github.com/shop/deploy".
                    maxLength: 1024
                    type: string
                type: object
              proposal:
                description: |-
                  proposal is the best candidate whose verdict is Better. While a pull request is open, the proposal changes only if a scan rejects it,
                  or if another candidate removes more exploited or CRITICAL vulnerabilities. This field is unset if the ImageUpdate is obsolete,
                  or if tradeOff is set.
                properties:
                  added:
                    description: added contains the unsuppressed vulnerabilities of
                      any severity that only the candidate has, or that are more severe
                      in the candidate.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  addedSuppressed:
                    description: |-
                      addedSuppressed is like added, but contains the vulnerabilities that are suppressed for all containers. The verdict ignores them. A
                      vulnerability that has known exploits counts as added even if it is suppressed.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  additionsHash:
                    description: additionsHash lets Candor detect that an added vulnerability
                      has other Suppressions or exploits now. The format is internal
                      to Candor.
                    maxLength: 64
                    type: string
                  addsOnlyUnselected:
                    description: |-
                      addsOnlyUnselected is true if the candidate removes no selected vulnerability, and adds only ones that are neither selected by the
                      policy nor exploited. Such a version is no fix, but does not speak against another tool's pull request.
                    type: boolean
                  adviceOnly:
                    description: |-
                      adviceOnly is true for a newer build of an image whose tag has no order. Deploying that build is a release decision, so Candor names
                      it only in status.advice, and never proposes it.
                    type: boolean
                  beyondScope:
                    description: |-
                      beyondScope is true if the policy's fixes.scope excludes the version. Candor never proposes it, and scans it only for an exploited
                      vulnerability or for another tool's pull request.
                    type: boolean
                  buildDates:
                    description: buildDates is set once Candor has read the images
                      from the registry, which it does before a scan.
                    properties:
                      candidateTime:
                        description: candidateTime is the build date of the candidate.
                          This field is unset if one of its images has no credible
                          date.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      runningTime:
                        description: runningTime is the build date of the running
                          image. This field is unset if the image has no credible
                          date.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                    type: object
                  chart:
                    description: |-
                      chart is set if a Helm chart sets the image. tag and digest then describe the image that this version of the chart sets, and the
                      verdict covers all images of the release.
                    properties:
                      currentVersion:
                        description: currentVersion is the version of the chart that
                          is deployed.
                        maxLength: 128
                        minLength: 1
                        type: string
                      entriesHash:
                        description: entriesHash changes when the Findings about another
                          image of the release change. The format is internal to Candor.
                        maxLength: 64
                        type: string
                      harms:
                        description: |-
                          harms lists the resources whose data the version loses, and then those that the API server refuses to change. Such a version
                          needs a review.
                        items:
                          description: Harm is a change to a resource that loses data,
                            or that the API server refuses.
                          properties:
                            field:
                              description: field is the path of the immutable field,
                                such as spec.selector. It is set if the type is Refused.
                              maxLength: 128
                              type: string
                            kind:
                              description: kind is the kind of the resource.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: name is the name of the resource.
                              maxLength: 253
                              minLength: 1
                              type: string
                            type:
                              description: type is Deleted, Unmounted or Refused.
                              maxLength: 32
                              minLength: 1
                              type: string
                          required:
                          - kind
                          - name
                          - type
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      images:
                        description: |-
                          images lists the images of the release that the version changes. This field is unset if Candor scans none of them, for example
                          because the version rejects the release's values.
                        items:
                          description: ImageChange is an image that a candidate replaces.
                          properties:
                            from:
                              description: from is the image that the deployed version
                                sets.
                              properties:
                                digest:
                                  description: digest is the image digest, if the
                                    scanner reported it.
                                  maxLength: 160
                                  type: string
                                registry:
                                  description: registry is the host name of the registry.
                                  maxLength: 256
                                  type: string
                                repository:
                                  description: repository is the name of the image
                                    without the registry or tag.
                                  maxLength: 256
                                  type: string
                                tag:
                                  description: tag is the image tag. This field is
                                    unset for images that are referenced by digest.
                                  maxLength: 128
                                  type: string
                              type: object
                            to:
                              description: to is the image that the candidate's version
                                sets.
                              properties:
                                digest:
                                  description: digest is the image digest, if the
                                    scanner reported it.
                                  maxLength: 160
                                  type: string
                                registry:
                                  description: registry is the host name of the registry.
                                  maxLength: 256
                                  type: string
                                repository:
                                  description: repository is the name of the image
                                    without the registry or tag.
                                  maxLength: 256
                                  type: string
                                tag:
                                  description: tag is the image tag. This field is
                                    unset for images that are referenced by digest.
                                  maxLength: 128
                                  type: string
                              type: object
                          required:
                          - from
                          - to
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      name:
                        description: name is the name of the chart.
                        maxLength: 253
                        minLength: 1
                        type: string
                      notCompared:
                        description: notCompared describes other images that the version
                          can change, and that Candor does not scan, such as an image
                          in a ConfigMap.
                        maxLength: 512
                        type: string
                      omittedHarms:
                        description: omittedHarms is the number of further items that
                          do not fit in harms.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      release:
                        description: |-
                          release identifies the release. ImageUpdates that have the same value share one pull request and one notification. The format is
                          internal to Candor.
                        maxLength: 64
                        type: string
                      repository:
                        description: repository is the URL of the chart repository.
                        maxLength: 2048
                        type: string
                      resourcesCompared:
                        description: resourcesCompared is true if Candor has looked
                          for harms. A pull request is not ready to merge before that.
                        type: boolean
                      step:
                        description: step is Patch, Minor, SkipsMinor or Major. It
                          describes the way from currentVersion to version.
                        maxLength: 32
                        type: string
                      version:
                        description: version is the candidate's version of the chart.
                        maxLength: 128
                        minLength: 1
                        type: string
                    required:
                    - currentVersion
                    - name
                    - version
                    type: object
                  commit:
                    description: commit is the start of the commit hash in the image's
                      org.opencontainers.image.revision label. It is set only with
                      adviceOnly.
                    maxLength: 64
                    type: string
                  companions:
                    description: |-
                      companions lists the other images that get the tag from the same value in Git. The verdict covers them too. A new image that the
                      registry does not have is listed without a digest.
                    items:
                      description: ImageChange is an image that a candidate replaces.
                      properties:
                        from:
                          description: from is the image that the deployed version
                            sets.
                          properties:
                            digest:
                              description: digest is the image digest, if the scanner
                                reported it.
                              maxLength: 160
                              type: string
                            registry:
                              description: registry is the host name of the registry.
                              maxLength: 256
                              type: string
                            repository:
                              description: repository is the name of the image without
                                the registry or tag.
                              maxLength: 256
                              type: string
                            tag:
                              description: tag is the image tag. This field is unset
                                for images that are referenced by digest.
                              maxLength: 128
                              type: string
                          type: object
                        to:
                          description: to is the image that the candidate's version
                            sets.
                          properties:
                            digest:
                              description: digest is the image digest, if the scanner
                                reported it.
                              maxLength: 160
                              type: string
                            registry:
                              description: registry is the host name of the registry.
                              maxLength: 256
                              type: string
                            repository:
                              description: repository is the name of the image without
                                the registry or tag.
                              maxLength: 256
                              type: string
                            tag:
                              description: tag is the image tag. This field is unset
                                for images that are referenced by digest.
                              maxLength: 128
                              type: string
                          type: object
                      required:
                      - from
                      - to
                      type: object
                    maxItems: 15
                    type: array
                    x-kubernetes-list-type: atomic
                  confirmedVerdict:
                    description: confirmedVerdict is the verdict without the unconfirmed
                      removals. This field is set only together with unconfirmed.
                    maxLength: 64
                    type: string
                  digest:
                    description: digest is the digest that the tag referred to when
                      Candor checked it.
                    maxLength: 160
                    minLength: 1
                    type: string
                  firstSeenTime:
                    description: firstSeenTime is the time when Candor first saw the
                      digest. For a digest from the first search, it is set only if
                      no build date can be used.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  imageHashes:
                    description: imageHashes identifies the image of each platform
                      if the digest is that of an index. This field is internal to
                      Candor.
                    maxLength: 512
                    type: string
                  message:
                    description: message explains the verdict.
                    maxLength: 512
                    type: string
                  minimumAgeTime:
                    description: |-
                      minimumAgeTime is the time when the candidate reaches the policy's fixes.rules.minimumAgeHours. Candor removes this field at that
                      time. Until then, it proposes the candidate only if that removes an exploited vulnerability.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  missingPlatforms:
                    description: |-
                      missingPlatforms lists the required platforms that only the running image has, such as "linux/arm64". Candor does not scan such a
                      candidate.
                    maxLength: 256
                    type: string
                  platformsHash:
                    description: platformsHash identifies the manager's --required-platforms
                      once they have been checked. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  reason:
                    description: reason is set if the verdict is Unknown. It is ScanFailed,
                      RunningScanFailed, EndOfLife, NotComparable or Unavailable.
                    maxLength: 64
                    type: string
                  remaining:
                    description: remaining contains the selected, unsuppressed vulnerabilities
                      that both images have.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  removed:
                    description: removed contains the selected, unsuppressed vulnerabilities
                      that only the running image has.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  removedHashes:
                    description: |-
                      removedHashes identifies all vulnerabilities that a Better or TradeOff candidate removes from spec.image. The format is internal to
                      Candor.
                    maxLength: 65536
                    type: string
                  removesAllFixable:
                    description: |-
                      removesAllFixable is true if the verdict is Better or TradeOff, no removal is unconfirmed, and none of the remaining
                      vulnerabilities has a fix.
                    type: boolean
                  rollback:
                    description: rollback is set if a workload has run the candidate,
                      and has gone back. The version then counts as declined.
                    properties:
                      from:
                        description: from is the image that the container has left.
                        properties:
                          digest:
                            description: digest is the image digest, if the scanner
                              reported it.
                            maxLength: 160
                            type: string
                          registry:
                            description: registry is the host name of the registry.
                            maxLength: 256
                            type: string
                          repository:
                            description: repository is the name of the image without
                              the registry or tag.
                            maxLength: 256
                            type: string
                          tag:
                            description: tag is the image tag. This field is unset
                              for images that are referenced by digest.
                            maxLength: 128
                            type: string
                        type: object
                      time:
                        description: time is the time when Candor saw the earlier
                          image again.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      workload:
                        description: workload is the kind and the name of the workload,
                          such as "Deployment/web".
                        maxLength: 400
                        minLength: 1
                        type: string
                    required:
                    - time
                    - workload
                    type: object
                  rolloutResult:
                    description: |-
                      rolloutResult is set if the candidate has failed in the cluster, or if another namespace of the same ClusterSignalPolicy or
                      another cluster has run it or has taken it back.
                    properties:
                      cluster:
                        description: cluster is the name of the cluster that has written
                          the result into a pull request.
                        maxLength: 253
                        type: string
                      otherNamespace:
                        description: otherNamespace is true if the result is from
                          another namespace or cluster. Only a failure can be from
                          the ImageUpdate's own namespace.
                        type: boolean
                      release:
                        description: release is never set. This field is internal
                          to Candor.
                        maxLength: 64
                        type: string
                      state:
                        description: state is Failed, TakenBack or Running.
                        maxLength: 64
                        minLength: 1
                        type: string
                      time:
                        description: time is the time when the version reached the
                          state. This field is unset if that is unknown.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      url:
                        description: url is the address of the pull request that has
                          the result.
                        maxLength: 2048
                        type: string
                    required:
                    - state
                    type: object
                  runningIn:
                    description: |-
                      runningIn is set if the verdict is based on the report about a workload that already runs the candidate. The two images may then
                      have been scanned with different databases, so Candor opens no pull request.
                    maxLength: 320
                    type: string
                  scanTime:
                    description: scanTime is the start of the earliest scan on which
                      the verdict is based.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  source:
                    description: source is the unverified address of the source code
                      that the image or chart states.
                    maxLength: 256
                    type: string
                  stagingResult:
                    description: stagingResult is set if the policy's fixes.after
                      applies, or if another environment waits for the candidate.
                    properties:
                      alike:
                        description: alike is true if staging has the version under
                          another digest. Its failure counts, but its trial proves
                          nothing.
                        type: boolean
                      cause:
                        description: |-
                          cause is NotDeployed, NotStarted, Crashes, NotSeen, Left, OtherDigest, OtherVersions or InvalidSelector. This field is unset if
                          nothing but time is missing, or if staging has shown nothing.
                        maxLength: 64
                        type: string
                      cluster:
                        description: cluster is the name of the staging cluster that
                          decides the state. This field is unset if a namespace decides
                          it.
                        maxLength: 253
                        type: string
                      deployTime:
                        description: deployTime is the time when Candor first saw
                          the version in staging.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      mayBeOtherTeam:
                        description: mayBeOtherTeam is true if there are several staging
                          environments, and Candor cannot compare the owners of this
                          one and the workload.
                        type: boolean
                      otherNamespace:
                        description: otherNamespace is never set. This field is internal
                          to Candor.
                        type: boolean
                      podTrial:
                        description: podTrial is the trial in the staging namespaces
                          where no ImageUpdate has seen the rollout. This field is
                          internal to Candor.
                        properties:
                          interrupted:
                            description: interrupted is true if repeated crashes,
                              a failed run, a failed rollout or an outage have preceded
                              the trial, or have ended it.
                            type: boolean
                          seenTime:
                            description: seenTime is a time at which Candor has seen
                              the version work. Candor renews it every 6 hours, and
                              when a wait can end.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                          startTime:
                            description: startTime is the time since which the version
                              has worked. This field is unset until it works, and
                              after each interruption.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                        type: object
                      release:
                        description: release is never set. This field is internal
                          to Candor.
                        maxLength: 64
                        type: string
                      reviewTime:
                        description: |-
                          reviewTime is the time when the wait ends without a proof, so that the update needs a review. This field is unset if the wait has
                          no such limit.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      state:
                        description: |-
                          state is Pending, MayBeShared, OnTrial, Down or Unknown while the update waits. The update gets no pull request in the states
                          Failed, TakenBack and Declined, and needs a review in the state Unproven. It continues in the states Proven, Absent, Shared and
                          Urgent. In staging itself, the state is Awaited while another update waits.
                        maxLength: 64
                        minLength: 1
                        type: string
                      time:
                        description: time is the earliest time when the trial can
                          end. This field is unset if no trial is under way.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      trial:
                        description: trial is the shortest trial in staging. It stays
                          after staging has moved on.
                        properties:
                          interrupted:
                            description: interrupted is true if repeated crashes,
                              a failed run, a failed rollout or an outage have preceded
                              the trial, or have ended it.
                            type: boolean
                          seenTime:
                            description: seenTime is a time at which Candor has seen
                              the version work. Candor renews it every 6 hours, and
                              when a wait can end.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                          startTime:
                            description: startTime is the time since which the version
                              has worked. This field is unset until it works, and
                              after each interruption.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                        type: object
                      url:
                        description: url is the address of staging's pull request.
                        maxLength: 2048
                        type: string
                    required:
                    - state
                    type: object
                  statesOwnVersion:
                    description: statesOwnVersion is true if the image's label for
                      its version equals its tag. Its source is then not that of a
                      base image.
                    type: boolean
                  tag:
                    description: tag is the candidate's tag. It equals spec.image.tag
                      if that tag was pushed again.
                    maxLength: 128
                    minLength: 1
                    type: string
                  unconfirmed:
                    description: |-
                      unconfirmed contains the removed vulnerabilities that may only be hidden, because the scanner may not have checked the candidate's
                      system packages. They do not count when Candor chooses among candidates, and the update needs a review.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  unreadImages:
                    description: |-
                      unreadImages lists the images of a chart that the verdict does not cover, because the scanner found no operating system and no
                      vulnerabilities in either version.
                    items:
                      maxLength: 128
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  unsupportedOS:
                    description: unsupportedOS is true if the reason is NotComparable
                      because the scanner has no data for the candidate's operating
                      system.
                    type: boolean
                  urgency:
                    description: urgency describes the most urgent vulnerabilities
                      that the candidate removes. It decides the order of pull requests.
                    properties:
                      count:
                        description: count is the number of these vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 1
                        type: integer
                      epssPercentile:
                        description: epssPercentile is their highest EPSS percentile.
                        format: int32
                        maximum: 100
                        minimum: 1
                        type: integer
                      exploited:
                        description: exploited is true if they have known exploits.
                        type: boolean
                      exploitedDate:
                        description: |-
                          exploitedDate is the latest date on which the KEV catalog added a vulnerability that the update can remove, such as 2021-12-10. For
                          seven days after that date, the update comes before all others.
                        maxLength: 10
                        type: string
                      exploitsHash:
                        description: exploitsHash changes with the exploited vulnerabilities
                          that the update can remove. The format is internal to Candor.
                        maxLength: 64
                        type: string
                      overdue:
                        description: overdue is true if their deadline has passed.
                        type: boolean
                      severity:
                        description: 'severity is their severity: LOW, MEDIUM, HIGH,
                          CRITICAL or UNKNOWN.'
                        maxLength: 16
                        minLength: 1
                        type: string
                    required:
                    - count
                    - severity
                    type: object
                  verdict:
                    description: verdict is Better, TradeOff, Rejected, Unknown or
                      Skipped. This field is unset while the candidate awaits a scan.
                    maxLength: 64
                    type: string
                required:
                - digest
                - tag
                type: object
              pullRequest:
                description: pullRequest is the state of the change in Git.
                properties:
                  automaticMerge:
                    description: automaticMerge is the latest merge that Candor has
                      requested. Candor records it before it sends the request.
                    properties:
                      baseCommit:
                        description: baseCommit is the commit of the base branch before
                          the merge.
                        maxLength: 64
                        type: string
                      confirmed:
                        description: confirmed is true once the Git server has shown
                          that the pull request is merged.
                        type: boolean
                      diff:
                        description: diff shows the lines that the merge changes in
                          baseCommit.
                        maxLength: 4096
                        type: string
                      digests:
                        description: digests lists the images that the merge deploys.
                        items:
                          maxLength: 160
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      revertState:
                        description: 'revertState is the state of that pull request:
                          Open, Merged, Declined or Closed.'
                        maxLength: 64
                        type: string
                      revertURL:
                        description: revertURL is the address of the pull request
                          that restores the previous version after a failure. Candor
                          never merges it.
                        maxLength: 2048
                        type: string
                      time:
                        description: time is the time of the request.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      url:
                        description: url is the address of the pull request.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      version:
                        description: version is the tag or the chart version that
                          the pull request sets.
                        maxLength: 128
                        type: string
                    required:
                    - time
                    - url
                    type: object
                  baseBranch:
                    description: baseBranch is the target branch, if Candor took it
                      from the workload's origin.
                    maxLength: 253
                    type: string
                  baseCommit:
                    description: |-
                      baseCommit is the commit of the base branch that Candor last searched, or a later one that has changed nothing that the search has
                      read.
                    maxLength: 64
                    type: string
                  branch:
                    description: branch is the branch that contains the change.
                    maxLength: 253
                    type: string
                  breaksRules:
                    description: |-
                      breaksRules is true if Candor's commit lacks the titlePrefix or the signOff from fixes.rules. If a check fails, Candor then replaces
                      the pull request.
                    type: boolean
                  caveat:
                    description: |-
                      caveat is Rejected, Superseded, Outdated, Conflicting, Withdrawn, Retargeted, Retitled, ChecksFailed, ChangesRequested or
                      ChecksUnreadable. It is set if the open pull request should not be merged as it is, and Candor cannot close, correct or yet replace it.
                    maxLength: 64
                    type: string
                  checks:
                    description: checks is the result of the Git server's checks for
                      the open pull request.
                    properties:
                      changesRequested:
                        description: changesRequested is true if a reviewer has requested
                          changes, and has not approved since.
                        type: boolean
                      commit:
                        description: commit is the commit that the checks are for.
                        maxLength: 64
                        minLength: 1
                        type: string
                      failed:
                        description: failed names the checks that have failed, separated
                          by commas.
                        maxLength: 256
                        type: string
                      hold:
                        description: |-
                          hold is Pending, Approval, Behind, Rule, Queue, Permission, Refused or None. Candor reads the server's rules only for a pull request
                          that it may merge.
                        maxLength: 64
                        type: string
                      holdMessage:
                        description: holdMessage quotes the server's reason for the
                          hold, and gives the remedy.
                        maxLength: 1024
                        type: string
                      holdTime:
                        description: holdTime is the time since which the hold has
                          lasted.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      mergeAttempts:
                        description: mergeAttempts is the number of Candor's requests
                          to merge the commit.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      passed:
                        description: passed is true if at least one check has succeeded.
                        type: boolean
                      pendingTime:
                        description: pendingTime is the time since which Candor has
                          seen a check that has not ended. This field is unset if
                          all have ended.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      startTime:
                        description: startTime is the time when Candor first saw the
                          commit.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      updateTime:
                        description: updateTime is the server's time of the latest
                          change to the pull request when Candor last read its reviews.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      watchEndTime:
                        description: watchEndTime is the time until which Candor reads
                          the checks even if nothing else has changed.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                    required:
                    - commit
                    type: object
                  commentedCaveat:
                    description: commentedCaveat is the caveat that Candor last reported
                      in a comment.
                    maxLength: 64
                    type: string
                  commentedObjection:
                    description: |-
                      commentedObjection identifies the objections that Candor last stated in a comment, because it could not edit the description. The
                      format is internal to Candor.
                    maxLength: 64
                    type: string
                  commit:
                    description: commit is the latest commit of the branch when Candor
                      first saw the pull request, or after the server has updated
                      the branch.
                    maxLength: 64
                    type: string
                  comparisons:
                    description: comparisons lists the open pull requests for staging
                      that Candor has compared with this update's edit.
                    items:
                      description: EditComparison is the result of comparing an update's
                        edit with that of an open pull request for staging.
                      properties:
                        release:
                          description: release identifies the version and its image.
                            The format is internal to Candor.
                          maxLength: 64
                          minLength: 1
                          type: string
                        shared:
                          description: shared is true if both edit the same value.
                          type: boolean
                        url:
                          description: url is the address of staging's pull request.
                            This field is unset if the update may not know it.
                          maxLength: 2048
                          type: string
                      required:
                      - release
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  declinedPullRequests:
                    description: declinedPullRequests has the pull request for each
                      item of declinedTags whose address is known.
                    items:
                      description: DeclinedPullRequest is a pull request that a user
                        has closed or reverted.
                      properties:
                        reverted:
                          description: reverted is true if the pull request was merged,
                            and a user has reverted its change.
                          type: boolean
                        url:
                          description: url is the address of the pull request.
                          maxLength: 2048
                          minLength: 1
                          type: string
                        version:
                          description: version is an item of declinedTags.
                          maxLength: 128
                          minLength: 1
                          type: string
                      required:
                      - url
                      - version
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  declinedTags:
                    description: |-
                      declinedTags lists the tags whose pull requests a user closed or reverted, including those from other tools. Candor does not propose
                      these tags again. If a pull request changed only the digest, the list has that digest instead of the tag.
                    items:
                      maxLength: 128
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  deployerFailedBefore:
                    description: |-
                      deployerFailedBefore is true if Flux or Argo CD was already failing when Candor last saw the pull request open. That failure does
                      not count against the merged version.
                    type: boolean
                  diff:
                    description: diff shows the lines that the pull request changes.
                    maxLength: 4096
                    type: string
                  digest:
                    description: digest is the digest of the image that the pull request
                      proposes.
                    maxLength: 160
                    type: string
                  draft:
                    description: draft is true while the pull request is a draft.
                    type: boolean
                  draftsUnsupported:
                    description: draftsUnsupported is true if the repository has refused
                      a draft. A trade-off then gets no pull request.
                    type: boolean
                  external:
                    description: external is true if a user or another tool opened
                      the pull request.
                    type: boolean
                  inputsHash:
                    description: inputsHash lets Candor detect that the proposal or
                      the settings have changed. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  judgedBranch:
                    description: judgedBranch is the base branch for which Candor
                      has judged the pull request.
                    maxLength: 253
                    type: string
                  judgedCommit:
                    description: |-
                      judgedCommit is the latest commit of a pull request that Candor opened. This field is unset if the pull request may change more than
                      Candor's edit.
                    maxLength: 64
                    type: string
                  judgments:
                    description: judgments has the objection to each open pull request
                      that sets a version for the image, including Candor's own.
                    items:
                      description: PullRequestJudgment is the result for a whole pull
                        request, from all ImageUpdates that list it.
                      properties:
                        cause:
                          description: |-
                            cause is the name and the version of another image or chart in this namespace that has the objection, such as "db 1.2.0". This field
                            is unset if the objection concerns this ImageUpdate's own image, or another namespace.
                          maxLength: 400
                          type: string
                        digest:
                          description: digest is the digest that another tool's pull
                            request pins for this ImageUpdate's image, if it pins
                            one.
                          maxLength: 160
                          type: string
                        endTime:
                          description: endTime is the time when the objection ends,
                            if that is known.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        objection:
                          description: |-
                            objection is the gravest objection to any version in the pull request: Unpublished, Rejected, OtherDigest, Downgrade, OtherUpdate,
                            ScanPending, NeedsCRDs, TooNew, StagingFirst, RolledBack, Declined, RolloutFailed, TakenBack, Unproven, TradeOff, DataLoss,
                            ImmutableField, UnconfirmedRemovals, MajorUpdate, UnknownVersion or None. Conflicts, checks and reviews are in status.pullRequest.caveat.
                          maxLength: 64
                          minLength: 1
                          type: string
                        scanObjection:
                          description: |-
                            scanObjection is the objection from the last complete scan of the version: Unpublished, Rejected, TradeOff, UnconfirmedRemovals or
                            None. It applies until another scan is complete. This field is unset before the first scan.
                          maxLength: 64
                          minLength: 1
                          type: string
                        url:
                          description: url is the address of the pull request.
                          maxLength: 2048
                          minLength: 1
                          type: string
                        version:
                          description: version is the tag or the chart version that
                            the pull request sets for this ImageUpdate's image.
                          maxLength: 128
                          type: string
                      required:
                      - objection
                      - url
                      type: object
                    maxItems: 11
                    type: array
                    x-kubernetes-list-type: atomic
                  lastPrivateTime:
                    description: lastPrivateTime is when the Git server last reported
                      the repository as private or internal. This field is internal
                      to Candor.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  leftAlone:
                    description: |-
                      leftAlone is true if a user has changed or reopened the pull request, or if it was opened for another namespace or cluster. Candor
                      never closes such a pull request.
                    type: boolean
                  mergePlan:
                    description: mergePlan states who merges the pull request. It
                      is set only if the policy has fixes.merge.
                    properties:
                      earliestTime:
                        description: earliestTime is the time before which Candor
                          does not merge. This field is unset if no time holds the
                          merge back.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      merger:
                        description: merger is Candor or Person.
                        maxLength: 64
                        minLength: 1
                        type: string
                      reason:
                        description: |-
                          reason is the first condition that is not met. For a person, it is NotSelected, InvalidSchedule, NotOwn, Unverified,
                          OtherEnvironments, OtherClusters, BeyondScope, TooNew, NeedsReview, FailedBefore, Obstacle, Unproven, StagingInDoubt, NoProbe,
                          VolumeClaim, Unfollowed, AlreadyFailing, Refused, ChecksUnknown or NotDeployed. For Candor, it is Requested, Audit, Paused, Age,
                          Checks, NotReady, Rules, Server, Schedule, Previous, Canary, Confirming or Due.
                        maxLength: 64
                        minLength: 1
                        type: string
                    required:
                    - merger
                    - reason
                    type: object
                  needsComment:
                    description: needsComment is true until Candor has added the result
                      of the scan to an external pull request.
                    type: boolean
                  needsLabels:
                    description: needsLabels is true until Candor has added the labels
                      from fixes.rules to a pull request that it opened.
                    type: boolean
                  nextCheckTime:
                    description: |-
                      nextCheckTime is the time when Candor next contacts the Git server. To check earlier, set the candor.dev/retry annotation to a new
                      value. An update that waits for a staging cluster also reads Git at each poll interval before that time. A check that
                      finds nothing new updates this field only every six hours, so the time can be in the past.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  number:
                    description: number is the number of the pull request.
                    format: int64
                    minimum: 1
                    type: integer
                  originHash:
                    description: originHash lets Candor detect that the workload's
                      Flux or Argo CD resources have changed. The format is internal
                      to Candor.
                    maxLength: 64
                    type: string
                  otherEnvironments:
                    description: |-
                      otherEnvironments is true if the pull request edits a file that other environments can use too. This field is unset until Candor has
                      checked that.
                    type: boolean
                  otherOutcomes:
                    description: otherOutcomes lists what the pull requests of other
                      named clusters show about the candidates.
                    items:
                      description: ClusterOutcome is what a pull request shows about
                        an update in a named cluster.
                      properties:
                        cluster:
                          description: cluster is the name of the cluster.
                          maxLength: 253
                          type: string
                        imageHashes:
                          description: imageHashes identifies the images that the
                            release contains, such as that of each platform. This
                            field is internal to Candor.
                          maxLength: 512
                          type: string
                        left:
                          description: left is true if the workloads no longer have
                            the version, so that the trial cannot grow.
                          type: boolean
                        nameHashes:
                          description: nameHashes identifies the version with the
                            last part of the repository. This field is internal to
                            Candor.
                          maxLength: 64
                          type: string
                        ownerHash:
                          description: ownerHash identifies the owner of the workloads,
                            if they have one. This field is internal to Candor.
                          maxLength: 64
                          type: string
                        release:
                          description: release identifies the digest, and the version
                            of a chart. The format is internal to Candor.
                          maxLength: 64
                          type: string
                        sourceHash:
                          description: sourceHash identifies the directory in Git
                            from which the workloads are deployed. This field is internal
                            to Candor.
                          maxLength: 64
                          type: string
                        state:
                          description: state is Pending, MayBeShared, Running, Down,
                            Failed, TakenBack, Declined or Unknown.
                          maxLength: 64
                          minLength: 1
                          type: string
                        time:
                          description: time is the time when the update reached the
                            state. This field is unset if that is unknown.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        trial:
                          description: trial is set in the state Running.
                          properties:
                            interrupted:
                              description: interrupted is true if repeated crashes,
                                a failed run, a failed rollout or an outage have preceded
                                the trial, or have ended it.
                              type: boolean
                            seenTime:
                              description: seenTime is a time at which Candor has
                                seen the version work. Candor renews it every 6 hours,
                                and when a wait can end.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            startTime:
                              description: startTime is the time since which the version
                                has worked. This field is unset until it works, and
                                after each interruption.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                          type: object
                        url:
                          description: url is the address of the pull request.
                          maxLength: 2048
                          type: string
                      required:
                      - state
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  others:
                    description: |-
                      others lists the open pull requests from users and other tools that name a newer version of the image or its chart. If one of them
                      is the fix, the other fields describe that pull request, and external is true.
                    items:
                      description: OtherPullRequest is an open pull request from a
                        user or another tool, whose text names a newer version of
                        the image or its chart.
                      properties:
                        commentHash:
                          description: commentHash identifies Candor's latest comment.
                            The format is internal to Candor.
                          maxLength: 64
                          type: string
                        commentedVersion:
                          description: commentedVersion is the version and the digest
                            that Candor's latest comment gives a verdict for.
                          maxLength: 289
                          type: string
                        commit:
                          description: commit is the commit whose changes Candor has
                            last read.
                          maxLength: 64
                          type: string
                        contentHash:
                          description: contentHash lets Candor detect that the pull
                            request has changed. The format is internal to Candor.
                          maxLength: 64
                          type: string
                        digest:
                          description: digest is the digest that the pull request
                            pins, if it pins one.
                          maxLength: 160
                          type: string
                        firstSeenTime:
                          description: firstSeenTime is the time when Candor first
                            saw this version and digest in the pull request.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        harmful:
                          description: |-
                            harmful is true if the latest verdict on the version speaks against a merge, or if another update in the same pull request has a
                            graver objection. status.pullRequest.judgments has the objection.
                          type: boolean
                        number:
                          description: number is the number of the pull request.
                          format: int64
                          minimum: 1
                          type: integer
                        placeHash:
                          description: |-
                            placeHash identifies the value in Git that the pull request changes. This field is unset until Candor has found the version in the
                            pull request's files. The format is internal to Candor.
                          maxLength: 64
                          type: string
                        preferred:
                          description: |-
                            preferred is true if a user has closed another pull request for the version, and has left this one open. It is then the fix, even
                            if it is a group.
                          type: boolean
                        scanHash:
                          description: scanHash lets Candor detect that the version
                            has another verdict. The format is internal to Candor.
                          maxLength: 64
                          type: string
                        singleUpdate:
                          description: |-
                            singleUpdate is true if the pull request, at that commit, changes nothing but the version for these workloads. Any other pull request
                            needs a review.
                          type: boolean
                        url:
                          description: url is the address of the pull request.
                          maxLength: 2048
                          type: string
                        version:
                          description: |-
                            version is the tag or the chart version that the pull request sets, which becomes a candidate. This field is unset if Candor has
                            found that the pull request sets no such version for these workloads, for example because it is for another environment.
                          maxLength: 128
                          type: string
                      required:
                      - number
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  outcomes:
                    description: outcomes lists this cluster's merged pull requests,
                      with what it has last written into each.
                    items:
                      description: OwnOutcome is what this cluster has last written
                        into a merged pull request.
                      properties:
                        cluster:
                          description: cluster is the name of the cluster.
                          maxLength: 253
                          type: string
                        imageHashes:
                          description: imageHashes identifies the images that the
                            release contains, such as that of each platform. This
                            field is internal to Candor.
                          maxLength: 512
                          type: string
                        left:
                          description: left is true if the workloads no longer have
                            the version, so that the trial cannot grow.
                          type: boolean
                        nameHashes:
                          description: nameHashes identifies the version with the
                            last part of the repository. This field is internal to
                            Candor.
                          maxLength: 64
                          type: string
                        otherNamespace:
                          description: otherNamespace marks a stored item that belongs
                            in otherOutcomes or comparisons. This field is internal
                            to Candor.
                          type: boolean
                        ownerHash:
                          description: ownerHash identifies the owner of the workloads,
                            if they have one. This field is internal to Candor.
                          maxLength: 64
                          type: string
                        release:
                          description: release identifies the digest, and the version
                            of a chart. The format is internal to Candor.
                          maxLength: 64
                          type: string
                        sourceHash:
                          description: sourceHash identifies the directory in Git
                            from which the workloads are deployed. This field is internal
                            to Candor.
                          maxLength: 64
                          type: string
                        state:
                          description: state is Pending, MayBeShared, Running, Down,
                            Failed, TakenBack, Declined or Unknown.
                          maxLength: 64
                          minLength: 1
                          type: string
                        time:
                          description: time is the time when the update reached the
                            state. This field is unset if that is unknown.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        trial:
                          description: trial is set in the state Running.
                          properties:
                            interrupted:
                              description: interrupted is true if repeated crashes,
                                a failed run, a failed rollout or an outage have preceded
                                the trial, or have ended it.
                              type: boolean
                            seenTime:
                              description: seenTime is a time at which Candor has
                                seen the version work. Candor renews it every 6 hours,
                                and when a wait can end.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            startTime:
                              description: startTime is the time since which the version
                                has worked. This field is unset until it works, and
                                after each interruption.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                          type: object
                        url:
                          description: url is the address of the pull request.
                          maxLength: 2048
                          type: string
                      required:
                      - state
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  placeHash:
                    description: placeHash identifies the value that the pull request
                      changes. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  readsHash:
                    description: |-
                      readsHash lets Candor detect that a commit has changed a file or a directory that the search has read. The format is internal to
                      Candor.
                    maxLength: 4096
                    type: string
                  rendering:
                    description: rendering is set while Candor renders the repository
                      to find the change, and after a restart has interrupted the
                      rendering.
                    properties:
                      interruptions:
                        description: interruptions is the number of consecutive earlier
                          attempts that did not end. Each one doubles the delay.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      process:
                        description: process identifies the run of the manager that
                          started the rendering. The format is internal to Candor.
                        maxLength: 64
                        type: string
                      retryHash:
                        description: retryHash lets Candor detect a new value of the
                          candor.dev/retry annotation. The format is internal to Candor.
                        maxLength: 64
                        type: string
                      retryTime:
                        description: |-
                          retryTime is the earliest time when a restarted manager repeats the rendering. To repeat it earlier, set the candor.dev/retry
                          annotation to a new value.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                    required:
                    - retryTime
                    type: object
                  repository:
                    description: repository is the URL of the repository, if Candor
                      took it from the workload's origin.
                    maxLength: 2048
                    type: string
                  repositoryHash:
                    description: repositoryHash identifies the repository and its
                      base branch. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  risk:
                    description: |-
                      risk is Unverified, OtherNamespaces, OtherClusters, VolumeClaim, NoProbe, Unfollowed or None. It is set only if the policy has
                      fixes.merge.
                    maxLength: 64
                    type: string
                  scanHash:
                    description: scanHash lets Candor detect that the description
                      no longer matches the scan. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  shared:
                    description: shared is true if another ImageUpdate in the cluster
                      manages the pull request.
                    type: boolean
                  state:
                    description: |-
                      state is Reserved, Open, Merged, Reverted, Declined, Closed or Paused. This field is unset if Candor has not tried to open a pull
                      request.
                    maxLength: 64
                    type: string
                  tag:
                    description: tag is the tag of the image that the pull request
                      proposes.
                    maxLength: 128
                    type: string
                  textHash:
                    description: textHash lets Candor detect that a user has edited
                      the title or description. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  title:
                    description: title is the title that Candor gave the pull request.
                    maxLength: 256
                    type: string
                  url:
                    description: url is the address of the pull request.
                    maxLength: 2048
                    type: string
                  verified:
                    description: verified is true if Candor has rendered the manifests,
                      and has seen that the edited value sets the image.
                    type: boolean
                  wait:
                    description: wait is set while the proposal waits for its turn.
                      If a pull request is open, its replacement waits.
                    properties:
                      reason:
                        description: reason is Budget, OpenLimit, MoreUrgent, Scan
                          or Pace.
                        maxLength: 64
                        minLength: 1
                        type: string
                      resetTime:
                        description: |-
                          resetTime is the time when the budgets have room again, if the reason is Budget. This field is unset if more urgent proposals will
                          use that room.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      startTime:
                        description: startTime is the time when the reason last changed.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                    required:
                    - reason
                    - startTime
                    type: object
                type: object
              pullRequestHistory:
                description: pullRequestHistory lists the latest changes to the state
                  of the image's pull requests, oldest first.
                items:
                  description: PullRequestEvent records that a pull request has reached
                    a state.
                  properties:
                    automatic:
                      description: automatic is true if Candor itself has merged the
                        pull request.
                      type: boolean
                    state:
                      description: state is Open, Merged, Reverted, Declined or Closed.
                      maxLength: 64
                      minLength: 1
                      type: string
                    time:
                      description: time is the time when Candor saw the state.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    url:
                      description: url is the address of the pull request.
                      maxLength: 2048
                      minLength: 1
                      type: string
                    version:
                      description: version is the tag or the chart version that the
                        pull request sets.
                      maxLength: 128
                      type: string
                  required:
                  - state
                  - time
                  - url
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              readiness:
                description: |-
                  readiness has the dated evidence for merging the open pull request. This field is unset if the pull request needs a person or has an
                  objection.
                properties:
                  candidateHash:
                    description: candidateHash identifies the images and the scan
                      that were checked. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  checkTime:
                    description: checkTime is the time of the latest check.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  endTime:
                    description: |-
                      endTime is the time after which the pull request is no longer ready, unless another check succeeds. Compare it with your own clock.
                      This field is unset if the pull request is not ready.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  message:
                    description: message is the cause if the latest check has failed.
                    maxLength: 1024
                    type: string
                  stagingCheckTime:
                    description: stagingCheckTime is set if the check has also read
                      staging's Pods and its files in Git, as it does just before
                      an automatic merge.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  stagingDoubtTime:
                    description: stagingDoubtTime is the time since which Git has
                      had an earlier version for staging, or has not shown staging's
                      files.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  troubleInStaging:
                    description: troubleInStaging is true if those Pods have crashed
                      with the version, or do not work with it. Candor then does not
                      merge.
                    type: boolean
                required:
                - checkTime
                type: object
              registryCheck:
                description: registryCheck is the most recent search for candidates.
                properties:
                  buildsMessage:
                    description: buildsMessage explains why the search for a newer
                      build has found none. It is set only for a tag that has no order.
                    maxLength: 1024
                    type: string
                  chartState:
                    description: chartState is Reproduced, Unconfirmed or AwaitingGit.
                      This field is unset if no chart sets the image.
                    maxLength: 64
                    type: string
                  companionsHash:
                    description: |-
                      companionsHash changes with the fixable vulnerabilities of the other images that a tag or chart version replaces. The format is
                      internal to Candor.
                    maxLength: 64
                    type: string
                  fixableHash:
                    description: fixableHash lets Candor detect that the search is
                      older than a vulnerability that has a fix. The format is internal
                      to Candor.
                    maxLength: 64
                    type: string
                  inputsHash:
                    description: inputsHash lets Candor detect that the settings have
                      changed. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  kind:
                    description: kind is Tags, Chart or None.
                    maxLength: 64
                    type: string
                  networkHash:
                    description: networkHash lets Candor detect that the manager has
                      other allowed networks or mirrors. The format is internal to
                      Candor.
                    maxLength: 64
                    type: string
                  newestChartVersion:
                    description: newestChartVersion is the newest version of the chart
                      that is not deprecated and supports the cluster. It can be the
                      deployed one.
                    maxLength: 128
                    type: string
                  nextTime:
                    description: nextTime is the time of the next search. To search
                      earlier, set the candor.dev/retry annotation to a new value.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  partialList:
                    description: partialList is true if the registry does not list
                      the running tag, or lists fewer than 20 tags, as a pull-through
                      cache does.
                    type: boolean
                  pinnedRepositories:
                    description: pinnedRepositories lists the images that the candidate
                      versions of the chart set by digest, so that a moved tag cannot
                      change them.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  releaseHash:
                    description: releaseHash lets Candor detect that the spec of a
                      chart's release or source has changed. The format is internal
                      to Candor.
                    maxLength: 64
                    type: string
                  revisionHash:
                    description: revisionHash lets Candor detect that a chart's release
                      has been deployed again. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  runningTag:
                    description: |-
                      runningTag is the release that the running digest is. It differs from spec.image.tag if a newer tag has that digest. Candidates
                      then follow this tag.
                    maxLength: 128
                    type: string
                  stagingVersion:
                    description: stagingVersion is the newer version that staging
                      had at the time of the search. Another one causes a search at
                      once.
                    maxLength: 128
                    type: string
                  variantTag:
                    description: |-
                      variantTag is a newer tag that differs from the running one in a v, in the number of parts or in the numbers of its suffix, such as
                      3.4.6-alpine3.21 for 3.4.1-alpine3.19. The difference can select another runtime, so the tag is not a candidate.
                    maxLength: 128
                    type: string
                required:
                - nextTime
                type: object
              rendering:
                description: |-
                  rendering is set while Candor renders a release for a search, or staging's files before a merge, and after a restart has interrupted
                  the rendering.
                properties:
                  interruptions:
                    description: interruptions is the number of consecutive earlier
                      attempts that did not end. Each one doubles the delay.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  process:
                    description: process identifies the run of the manager that started
                      the rendering. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  retryHash:
                    description: retryHash lets Candor detect a new value of the candor.dev/retry
                      annotation. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  retryTime:
                    description: |-
                      retryTime is the earliest time when a restarted manager repeats the rendering. To repeat it earlier, set the candor.dev/retry
                      annotation to a new value.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                required:
                - retryTime
                type: object
              rollouts:
                description: rollouts lists the candidates that have reached the containers,
                  and whether they work, oldest first.
                items:
                  description: Rollout is the deployment of a candidate to one container.
                  properties:
                    cause:
                      description: |-
                        cause is the reason for the latest state Failed or Blocked: Crash, Refused, Deadline, Job, Rejected, Deployer, NoNode, NotCreated,
                        Configuration, ImagePull, NoPod, RestOfPod or OldPods.
                      maxLength: 64
                      type: string
                    chartVersion:
                      description: chartVersion is the version of the Helm chart that
                        sets the new image, if a chart sets it.
                      maxLength: 128
                      type: string
                    container:
                      description: container is the container that had the vulnerable
                        image.
                      properties:
                        container:
                          description: container is the name of the container.
                          maxLength: 253
                          type: string
                        finding:
                          description: finding is the name of the Finding.
                          maxLength: 253
                          minLength: 1
                          type: string
                        kind:
                          description: kind is the kind of the workload.
                          maxLength: 63
                          minLength: 1
                          type: string
                        name:
                          description: name is the name of the workload.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - finding
                      - kind
                      - name
                      type: object
                    containerStartTime:
                      description: containerStartTime is the time when Candor first
                        saw that a node had started a container with the version.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    deletionTime:
                      description: deletionTime is the time when Candor saw that the
                        workload of a failed rollout was gone. The failure ends seven
                        days later.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    digest:
                      description: digest is the digest of the new image.
                      maxLength: 160
                      minLength: 1
                      type: string
                    endTime:
                      description: endTime is the time when Candor saw that the workload
                        has left the version.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    failureTime:
                      description: failureTime is the time when Candor saw the rollout
                        fail. It stays if the workload recovers.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    outageTime:
                      description: outageTime is the time since which Candor has seen
                        none of the workload's Pods work. This field is unset if one
                        works.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    readyTime:
                      description: readyTime is the time when all Pods were ready
                        with the version, or when its first run succeeded.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    scaledToZero:
                      description: scaledToZero is true if the workload was scaled
                        to zero after it had failed or was down, and still has no
                        Pods.
                      type: boolean
                    staging:
                      description: |-
                        staging is true if the fixes.after of a policy names the workload's namespace or cluster. This field is unset until the rollout has
                        failed, or its workload is down.
                      type: boolean
                    startTime:
                      description: startTime is the time when Candor first saw the
                        rollout.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    state:
                      description: state is Starting, Blocked, Running or Failed.
                        A failure ends when one of the workload's Pods works with
                        the version.
                      maxLength: 64
                      minLength: 1
                      type: string
                    stuckPod:
                      description: stuckPod is a Pod that does not work with the version,
                        and that its StatefulSet does not replace, although that has
                        another image now.
                      maxLength: 253
                      type: string
                    tag:
                      description: tag is the tag of the new image.
                      maxLength: 128
                      type: string
                    trial:
                      description: trial is the time for which Candor has seen the
                        version work. Candor renews it only if another environment
                        can wait for it.
                      properties:
                        interrupted:
                          description: interrupted is true if repeated crashes, a
                            failed run, a failed rollout or an outage have preceded
                            the trial, or have ended it.
                          type: boolean
                        seenTime:
                          description: seenTime is a time at which Candor has seen
                            the version work. Candor renews it every 6 hours, and
                            when a wait can end.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        startTime:
                          description: startTime is the time since which the version
                            has worked. This field is unset until it works, and after
                            each interruption.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                      type: object
                    workedBefore:
                      description: workedBefore is true unless Candor had seen the
                        workload fail before the rollout began.
                      type: boolean
                  required:
                  - container
                  - digest
                  - startTime
                  - state
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              scan:
                description: scan is the most recent scan of the candidates.
                properties:
                  endTime:
                    description: endTime is the time when the scan completed or timed
                      out.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  fixableHash:
                    description: fixableHash lets Candor detect that only vulnerabilities
                      without a fix have changed. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  inputsHash:
                    description: inputsHash lets Candor detect that the verdicts are
                      outdated. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  job:
                    description: job is the name of the first Job that requests the
                      scan. This field is unset once the Jobs have been deleted.
                    maxLength: 63
                    type: string
                  jobs:
                    description: |-
                      jobs lists the Jobs that request the scan, one for each image that has no recent report. This field is unset once the Jobs have been
                      deleted.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 96
                    type: array
                    x-kubernetes-list-type: atomic
                  namespace:
                    description: namespace is the namespace of the Jobs if a ClusterSignalPolicy
                      applies. Otherwise, they are in the ImageUpdate's namespace.
                    maxLength: 63
                    type: string
                  provider:
                    description: provider is the value of spec.provider when the scan
                      started.
                    maxLength: 63
                    type: string
                  renewal:
                    description: renewal is true if the scan only repeats a week-old
                      one for the proposal or the trade-off.
                    type: boolean
                  requests:
                    description: requests identifies the images in a running scan
                      that needs no Jobs. The format is internal to Candor.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 96
                    type: array
                    x-kubernetes-list-type: atomic
                  startTime:
                    description: startTime is the time when the scan started.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                required:
                - startTime
                type: object
              scanRequestTime:
                description: |-
                  scanRequestTime is the time since which the candidates have been waiting for a scan or being scanned. This field is unset once they
                  have verdicts, and while their scan is blocked.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              searchedScope:
                description: |-
                  searchedScope is the widest scope in which a search has succeeded: Patch or Minor. A digest that a later search in this scope finds is
                  new, whatever its build date.
                maxLength: 16
                type: string
              state:
                description: |-
                  state is Scanning, Proposed, TradeOff, PullRequestOpen, Merged, RolloutFailed, RolloutBlocked, Declined, TooNew, StagingFirst,
                  NoBetterImage, NoCandidates, Ignored, Unknown or Obsolete.
                maxLength: 64
                type: string
              tradeOff:
                description: |-
                  tradeOff is the best candidate whose verdict is TradeOff. It is set instead of proposal if no candidate is Better, or if it removes
                  more exploited vulnerabilities. A person must decide, so its pull request is a draft.
                properties:
                  added:
                    description: added contains the unsuppressed vulnerabilities of
                      any severity that only the candidate has, or that are more severe
                      in the candidate.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  addedSuppressed:
                    description: |-
                      addedSuppressed is like added, but contains the vulnerabilities that are suppressed for all containers. The verdict ignores them. A
                      vulnerability that has known exploits counts as added even if it is suppressed.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  additionsHash:
                    description: additionsHash lets Candor detect that an added vulnerability
                      has other Suppressions or exploits now. The format is internal
                      to Candor.
                    maxLength: 64
                    type: string
                  addsOnlyUnselected:
                    description: |-
                      addsOnlyUnselected is true if the candidate removes no selected vulnerability, and adds only ones that are neither selected by the
                      policy nor exploited. Such a version is no fix, but does not speak against another tool's pull request.
                    type: boolean
                  adviceOnly:
                    description: |-
                      adviceOnly is true for a newer build of an image whose tag has no order. Deploying that build is a release decision, so Candor names
                      it only in status.advice, and never proposes it.
                    type: boolean
                  beyondScope:
                    description: |-
                      beyondScope is true if the policy's fixes.scope excludes the version. Candor never proposes it, and scans it only for an exploited
                      vulnerability or for another tool's pull request.
                    type: boolean
                  buildDates:
                    description: buildDates is set once Candor has read the images
                      from the registry, which it does before a scan.
                    properties:
                      candidateTime:
                        description: candidateTime is the build date of the candidate.
                          This field is unset if one of its images has no credible
                          date.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      runningTime:
                        description: runningTime is the build date of the running
                          image. This field is unset if the image has no credible
                          date.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                    type: object
                  chart:
                    description: |-
                      chart is set if a Helm chart sets the image. tag and digest then describe the image that this version of the chart sets, and the
                      verdict covers all images of the release.
                    properties:
                      currentVersion:
                        description: currentVersion is the version of the chart that
                          is deployed.
                        maxLength: 128
                        minLength: 1
                        type: string
                      entriesHash:
                        description: entriesHash changes when the Findings about another
                          image of the release change. The format is internal to Candor.
                        maxLength: 64
                        type: string
                      harms:
                        description: |-
                          harms lists the resources whose data the version loses, and then those that the API server refuses to change. Such a version
                          needs a review.
                        items:
                          description: Harm is a change to a resource that loses data,
                            or that the API server refuses.
                          properties:
                            field:
                              description: field is the path of the immutable field,
                                such as spec.selector. It is set if the type is Refused.
                              maxLength: 128
                              type: string
                            kind:
                              description: kind is the kind of the resource.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: name is the name of the resource.
                              maxLength: 253
                              minLength: 1
                              type: string
                            type:
                              description: type is Deleted, Unmounted or Refused.
                              maxLength: 32
                              minLength: 1
                              type: string
                          required:
                          - kind
                          - name
                          - type
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      images:
                        description: |-
                          images lists the images of the release that the version changes. This field is unset if Candor scans none of them, for example
                          because the version rejects the release's values.
                        items:
                          description: ImageChange is an image that a candidate replaces.
                          properties:
                            from:
                              description: from is the image that the deployed version
                                sets.
                              properties:
                                digest:
                                  description: digest is the image digest, if the
                                    scanner reported it.
                                  maxLength: 160
                                  type: string
                                registry:
                                  description: registry is the host name of the registry.
                                  maxLength: 256
                                  type: string
                                repository:
                                  description: repository is the name of the image
                                    without the registry or tag.
                                  maxLength: 256
                                  type: string
                                tag:
                                  description: tag is the image tag. This field is
                                    unset for images that are referenced by digest.
                                  maxLength: 128
                                  type: string
                              type: object
                            to:
                              description: to is the image that the candidate's version
                                sets.
                              properties:
                                digest:
                                  description: digest is the image digest, if the
                                    scanner reported it.
                                  maxLength: 160
                                  type: string
                                registry:
                                  description: registry is the host name of the registry.
                                  maxLength: 256
                                  type: string
                                repository:
                                  description: repository is the name of the image
                                    without the registry or tag.
                                  maxLength: 256
                                  type: string
                                tag:
                                  description: tag is the image tag. This field is
                                    unset for images that are referenced by digest.
                                  maxLength: 128
                                  type: string
                              type: object
                          required:
                          - from
                          - to
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      name:
                        description: name is the name of the chart.
                        maxLength: 253
                        minLength: 1
                        type: string
                      notCompared:
                        description: notCompared describes other images that the version
                          can change, and that Candor does not scan, such as an image
                          in a ConfigMap.
                        maxLength: 512
                        type: string
                      omittedHarms:
                        description: omittedHarms is the number of further items that
                          do not fit in harms.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      release:
                        description: |-
                          release identifies the release. ImageUpdates that have the same value share one pull request and one notification. The format is
                          internal to Candor.
                        maxLength: 64
                        type: string
                      repository:
                        description: repository is the URL of the chart repository.
                        maxLength: 2048
                        type: string
                      resourcesCompared:
                        description: resourcesCompared is true if Candor has looked
                          for harms. A pull request is not ready to merge before that.
                        type: boolean
                      step:
                        description: step is Patch, Minor, SkipsMinor or Major. It
                          describes the way from currentVersion to version.
                        maxLength: 32
                        type: string
                      version:
                        description: version is the candidate's version of the chart.
                        maxLength: 128
                        minLength: 1
                        type: string
                    required:
                    - currentVersion
                    - name
                    - version
                    type: object
                  commit:
                    description: commit is the start of the commit hash in the image's
                      org.opencontainers.image.revision label. It is set only with
                      adviceOnly.
                    maxLength: 64
                    type: string
                  companions:
                    description: |-
                      companions lists the other images that get the tag from the same value in Git. The verdict covers them too. A new image that the
                      registry does not have is listed without a digest.
                    items:
                      description: ImageChange is an image that a candidate replaces.
                      properties:
                        from:
                          description: from is the image that the deployed version
                            sets.
                          properties:
                            digest:
                              description: digest is the image digest, if the scanner
                                reported it.
                              maxLength: 160
                              type: string
                            registry:
                              description: registry is the host name of the registry.
                              maxLength: 256
                              type: string
                            repository:
                              description: repository is the name of the image without
                                the registry or tag.
                              maxLength: 256
                              type: string
                            tag:
                              description: tag is the image tag. This field is unset
                                for images that are referenced by digest.
                              maxLength: 128
                              type: string
                          type: object
                        to:
                          description: to is the image that the candidate's version
                            sets.
                          properties:
                            digest:
                              description: digest is the image digest, if the scanner
                                reported it.
                              maxLength: 160
                              type: string
                            registry:
                              description: registry is the host name of the registry.
                              maxLength: 256
                              type: string
                            repository:
                              description: repository is the name of the image without
                                the registry or tag.
                              maxLength: 256
                              type: string
                            tag:
                              description: tag is the image tag. This field is unset
                                for images that are referenced by digest.
                              maxLength: 128
                              type: string
                          type: object
                      required:
                      - from
                      - to
                      type: object
                    maxItems: 15
                    type: array
                    x-kubernetes-list-type: atomic
                  confirmedVerdict:
                    description: confirmedVerdict is the verdict without the unconfirmed
                      removals. This field is set only together with unconfirmed.
                    maxLength: 64
                    type: string
                  digest:
                    description: digest is the digest that the tag referred to when
                      Candor checked it.
                    maxLength: 160
                    minLength: 1
                    type: string
                  firstSeenTime:
                    description: firstSeenTime is the time when Candor first saw the
                      digest. For a digest from the first search, it is set only if
                      no build date can be used.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  imageHashes:
                    description: imageHashes identifies the image of each platform
                      if the digest is that of an index. This field is internal to
                      Candor.
                    maxLength: 512
                    type: string
                  message:
                    description: message explains the verdict.
                    maxLength: 512
                    type: string
                  minimumAgeTime:
                    description: |-
                      minimumAgeTime is the time when the candidate reaches the policy's fixes.rules.minimumAgeHours. Candor removes this field at that
                      time. Until then, it proposes the candidate only if that removes an exploited vulnerability.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  missingPlatforms:
                    description: |-
                      missingPlatforms lists the required platforms that only the running image has, such as "linux/arm64". Candor does not scan such a
                      candidate.
                    maxLength: 256
                    type: string
                  platformsHash:
                    description: platformsHash identifies the manager's --required-platforms
                      once they have been checked. The format is internal to Candor.
                    maxLength: 64
                    type: string
                  reason:
                    description: reason is set if the verdict is Unknown. It is ScanFailed,
                      RunningScanFailed, EndOfLife, NotComparable or Unavailable.
                    maxLength: 64
                    type: string
                  remaining:
                    description: remaining contains the selected, unsuppressed vulnerabilities
                      that both images have.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  removed:
                    description: removed contains the selected, unsuppressed vulnerabilities
                      that only the running image has.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  removedHashes:
                    description: |-
                      removedHashes identifies all vulnerabilities that a Better or TradeOff candidate removes from spec.image. The format is internal to
                      Candor.
                    maxLength: 65536
                    type: string
                  removesAllFixable:
                    description: |-
                      removesAllFixable is true if the verdict is Better or TradeOff, no removal is unconfirmed, and none of the remaining
                      vulnerabilities has a fix.
                    type: boolean
                  rollback:
                    description: rollback is set if a workload has run the candidate,
                      and has gone back. The version then counts as declined.
                    properties:
                      from:
                        description: from is the image that the container has left.
                        properties:
                          digest:
                            description: digest is the image digest, if the scanner
                              reported it.
                            maxLength: 160
                            type: string
                          registry:
                            description: registry is the host name of the registry.
                            maxLength: 256
                            type: string
                          repository:
                            description: repository is the name of the image without
                              the registry or tag.
                            maxLength: 256
                            type: string
                          tag:
                            description: tag is the image tag. This field is unset
                              for images that are referenced by digest.
                            maxLength: 128
                            type: string
                        type: object
                      time:
                        description: time is the time when Candor saw the earlier
                          image again.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      workload:
                        description: workload is the kind and the name of the workload,
                          such as "Deployment/web".
                        maxLength: 400
                        minLength: 1
                        type: string
                    required:
                    - time
                    - workload
                    type: object
                  rolloutResult:
                    description: |-
                      rolloutResult is set if the candidate has failed in the cluster, or if another namespace of the same ClusterSignalPolicy or
                      another cluster has run it or has taken it back.
                    properties:
                      cluster:
                        description: cluster is the name of the cluster that has written
                          the result into a pull request.
                        maxLength: 253
                        type: string
                      otherNamespace:
                        description: otherNamespace is true if the result is from
                          another namespace or cluster. Only a failure can be from
                          the ImageUpdate's own namespace.
                        type: boolean
                      release:
                        description: release is never set. This field is internal
                          to Candor.
                        maxLength: 64
                        type: string
                      state:
                        description: state is Failed, TakenBack or Running.
                        maxLength: 64
                        minLength: 1
                        type: string
                      time:
                        description: time is the time when the version reached the
                          state. This field is unset if that is unknown.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      url:
                        description: url is the address of the pull request that has
                          the result.
                        maxLength: 2048
                        type: string
                    required:
                    - state
                    type: object
                  runningIn:
                    description: |-
                      runningIn is set if the verdict is based on the report about a workload that already runs the candidate. The two images may then
                      have been scanned with different databases, so Candor opens no pull request.
                    maxLength: 320
                    type: string
                  scanTime:
                    description: scanTime is the start of the earliest scan on which
                      the verdict is based.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  source:
                    description: source is the unverified address of the source code
                      that the image or chart states.
                    maxLength: 256
                    type: string
                  stagingResult:
                    description: stagingResult is set if the policy's fixes.after
                      applies, or if another environment waits for the candidate.
                    properties:
                      alike:
                        description: alike is true if staging has the version under
                          another digest. Its failure counts, but its trial proves
                          nothing.
                        type: boolean
                      cause:
                        description: |-
                          cause is NotDeployed, NotStarted, Crashes, NotSeen, Left, OtherDigest, OtherVersions or InvalidSelector. This field is unset if
                          nothing but time is missing, or if staging has shown nothing.
                        maxLength: 64
                        type: string
                      cluster:
                        description: cluster is the name of the staging cluster that
                          decides the state. This field is unset if a namespace decides
                          it.
                        maxLength: 253
                        type: string
                      deployTime:
                        description: deployTime is the time when Candor first saw
                          the version in staging.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      mayBeOtherTeam:
                        description: mayBeOtherTeam is true if there are several staging
                          environments, and Candor cannot compare the owners of this
                          one and the workload.
                        type: boolean
                      otherNamespace:
                        description: otherNamespace is never set. This field is internal
                          to Candor.
                        type: boolean
                      podTrial:
                        description: podTrial is the trial in the staging namespaces
                          where no ImageUpdate has seen the rollout. This field is
                          internal to Candor.
                        properties:
                          interrupted:
                            description: interrupted is true if repeated crashes,
                              a failed run, a failed rollout or an outage have preceded
                              the trial, or have ended it.
                            type: boolean
                          seenTime:
                            description: seenTime is a time at which Candor has seen
                              the version work. Candor renews it every 6 hours, and
                              when a wait can end.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                          startTime:
                            description: startTime is the time since which the version
                              has worked. This field is unset until it works, and
                              after each interruption.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                        type: object
                      release:
                        description: release is never set. This field is internal
                          to Candor.
                        maxLength: 64
                        type: string
                      reviewTime:
                        description: |-
                          reviewTime is the time when the wait ends without a proof, so that the update needs a review. This field is unset if the wait has
                          no such limit.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      state:
                        description: |-
                          state is Pending, MayBeShared, OnTrial, Down or Unknown while the update waits. The update gets no pull request in the states
                          Failed, TakenBack and Declined, and needs a review in the state Unproven. It continues in the states Proven, Absent, Shared and
                          Urgent. In staging itself, the state is Awaited while another update waits.
                        maxLength: 64
                        minLength: 1
                        type: string
                      time:
                        description: time is the earliest time when the trial can
                          end. This field is unset if no trial is under way.
                        format: date-time
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                        type: string
                      trial:
                        description: trial is the shortest trial in staging. It stays
                          after staging has moved on.
                        properties:
                          interrupted:
                            description: interrupted is true if repeated crashes,
                              a failed run, a failed rollout or an outage have preceded
                              the trial, or have ended it.
                            type: boolean
                          seenTime:
                            description: seenTime is a time at which Candor has seen
                              the version work. Candor renews it every 6 hours, and
                              when a wait can end.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                          startTime:
                            description: startTime is the time since which the version
                              has worked. This field is unset until it works, and
                              after each interruption.
                            format: date-time
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                            type: string
                        type: object
                      url:
                        description: url is the address of staging's pull request.
                        maxLength: 2048
                        type: string
                    required:
                    - state
                    type: object
                  statesOwnVersion:
                    description: statesOwnVersion is true if the image's label for
                      its version equals its tag. Its source is then not that of a
                      base image.
                    type: boolean
                  tag:
                    description: tag is the candidate's tag. It equals spec.image.tag
                      if that tag was pushed again.
                    maxLength: 128
                    minLength: 1
                    type: string
                  unconfirmed:
                    description: |-
                      unconfirmed contains the removed vulnerabilities that may only be hidden, because the scanner may not have checked the candidate's
                      system packages. They do not count when Candor chooses among candidates, and the update needs a review.
                    properties:
                      bySeverity:
                        description: bySeverity contains the number of vulnerabilities
                          for each severity.
                        properties:
                          critical:
                            description: critical is the number of entries with severity
                              CRITICAL.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          high:
                            description: high is the number of entries with severity
                              HIGH.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          low:
                            description: low is the number of entries with severity
                              LOW.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          medium:
                            description: medium is the number of entries with severity
                              MEDIUM.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          unknown:
                            description: unknown is the number of entries without
                              a severity.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      exploited:
                        description: exploited is the number of vulnerabilities that
                          have known exploits.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      top:
                        description: top lists up to 20 vulnerabilities, sorted by
                          known exploits and severity.
                        items:
                          description: Vulnerability is a vulnerability in an image.
                          properties:
                            exploited:
                              description: exploited is true if the vulnerability
                                has known exploits.
                              type: boolean
                            id:
                              description: id is the ID of the vulnerability, such
                                as CVE-2024-1234.
                              maxLength: 64
                              minLength: 1
                              type: string
                            package:
                              description: package is the name of one of the vulnerable
                                packages.
                              maxLength: 128
                              type: string
                            severity:
                              description: 'severity is the severity that the scanner
                                reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                              maxLength: 16
                              minLength: 1
                              type: string
                          required:
                          - id
                          - severity
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: total is the number of vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    required:
                    - total
                    type: object
                  unreadImages:
                    description: |-
                      unreadImages lists the images of a chart that the verdict does not cover, because the scanner found no operating system and no
                      vulnerabilities in either version.
                    items:
                      maxLength: 128
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  unsupportedOS:
                    description: unsupportedOS is true if the reason is NotComparable
                      because the scanner has no data for the candidate's operating
                      system.
                    type: boolean
                  urgency:
                    description: urgency describes the most urgent vulnerabilities
                      that the candidate removes. It decides the order of pull requests.
                    properties:
                      count:
                        description: count is the number of these vulnerabilities.
                        format: int32
                        maximum: 2147483647
                        minimum: 1
                        type: integer
                      epssPercentile:
                        description: epssPercentile is their highest EPSS percentile.
                        format: int32
                        maximum: 100
                        minimum: 1
                        type: integer
                      exploited:
                        description: exploited is true if they have known exploits.
                        type: boolean
                      exploitedDate:
                        description: |-
                          exploitedDate is the latest date on which the KEV catalog added a vulnerability that the update can remove, such as 2021-12-10. For
                          seven days after that date, the update comes before all others.
                        maxLength: 10
                        type: string
                      exploitsHash:
                        description: exploitsHash changes with the exploited vulnerabilities
                          that the update can remove. The format is internal to Candor.
                        maxLength: 64
                        type: string
                      overdue:
                        description: overdue is true if their deadline has passed.
                        type: boolean
                      severity:
                        description: 'severity is their severity: LOW, MEDIUM, HIGH,
                          CRITICAL or UNKNOWN.'
                        maxLength: 16
                        minLength: 1
                        type: string
                    required:
                    - count
                    - severity
                    type: object
                  verdict:
                    description: verdict is Better, TradeOff, Rejected, Unknown or
                      Skipped. This field is unset while the candidate awaits a scan.
                    maxLength: 64
                    type: string
                required:
                - digest
                - tag
                type: object
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
