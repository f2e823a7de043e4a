apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/name: candor
  name: findings.candor.dev
spec:
  group: candor.dev
  names:
    categories:
    - candor
    kind: Finding
    listKind: FindingList
    plural: findings
    shortNames:
    - fnd
    singular: finding
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.severity
      name: Severity
      type: string
    - jsonPath: .status.verificationOutcome
      name: Outcome
      type: string
    - jsonPath: .status.conditions[?(@.type=="Suppressed")].status
      name: Suppressed
      type: string
    - jsonPath: .spec.evidence.exploited[0].id
      name: Exploited
      type: string
    - jsonPath: .status.dueTime
      name: Due
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.source.kind
      name: Kind
      priority: 1
      type: string
    - jsonPath: .spec.source.name
      name: Workload
      priority: 1
      type: string
    - jsonPath: .spec.source.container
      name: Container
      priority: 1
      type: string
    - jsonPath: .spec.history.bySeverity[?(@.severity=="CRITICAL")].open
      name: Critical
      priority: 1
      type: integer
    - jsonPath: .spec.history.bySeverity[?(@.severity=="HIGH")].open
      name: High
      priority: 1
      type: integer
    - jsonPath: .spec.evidence.epssPercentile
      name: EPSS
      priority: 1
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Explained")].reason
      name: Explained
      priority: 1
      type: string
    - jsonPath: .spec.summary
      name: Summary
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          Finding is a problem that a scanner or another tool has reported in a container, a workload or another resource. A Finding keeps its name
          across rescans and rollouts. Candor creates and updates Findings, and reverts any changes that other clients make to the spec.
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
            description: spec describes the problem as it was last reported.
            properties:
              earlierDigests:
                description: |-
                  earlierDigests lists the images other than evidence.artifact that had selected entries, newest first. While a pod runs one of them
                  without a report, the Finding is not resolved. This field is internal to Candor.
                items:
                  maxLength: 160
                  type: string
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              evidence:
                description: evidence contains the reported entries, such as vulnerabilities
                  or failed checks.
                properties:
                  artifact:
                    description: artifact is the scanned container image. If several
                      revisions are running, it is the oldest image with the most
                      severe entry.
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
                        description: repository is the name of the image without the
                          registry or tag.
                        maxLength: 256
                        type: string
                      tag:
                        description: tag is the image tag. This field is unset for
                          images that are referenced by digest.
                        maxLength: 128
                        type: string
                    type: object
                  bySeverity:
                    description: bySeverity contains the number of entries for each
                      severity.
                    properties:
                      critical:
                        description: critical is the number of entries with severity
                          CRITICAL.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      high:
                        description: high is the number of entries with severity HIGH.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      low:
                        description: low is the number of entries with severity LOW.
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
                        description: unknown is the number of entries without a severity.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                    type: object
                  canonicalDigest:
                    description: |-
                      canonicalDigest is the digest of the entries in their canonical spelling. It lets the fingerprint stay the same when a scanner
                      changes the spelling of a check's ID, such as KSV001 to KSV-0001, or reorders fixed versions. Unset if equal to digest. This field is
                      internal to Candor.
                    maxLength: 64
                    type: string
                  digest:
                    description: |-
                      digest is the hex-encoded SHA-256 digest of all entries, without their messages. It keeps its value while canonicalDigest or
                      versionlessDigest does.
                    maxLength: 64
                    type: string
                  epssPercentile:
                    description: |-
                      epssPercentile is the highest EPSS percentile of the unsuppressed vulnerabilities, rounded down to 90, 95 or 99. For example, 95
                      means that a vulnerability is among the 5% most likely to be exploited in the next 30 days. This field is unset if the percentile is
                      below 90 or unknown.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                  events:
                    description: events is the number of entries that are events.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  exploited:
                    description: |-
                      exploited lists up to 250 unsuppressed vulnerabilities that have known exploits. The most recent additions to the KEV catalog come
                      first. An empty list does not guarantee that no exploits exist. To check whether the exploit data is up to date, see the
                      OperatingPolicy's ExploitDataAvailable condition.
                    items:
                      description: ExploitedVulnerability is a vulnerability in CISA's
                        Known Exploited Vulnerabilities (KEV) catalog.
                      properties:
                        dateAdded:
                          description: dateAdded is the date when the vulnerability
                            was added to the KEV catalog, such as 2021-12-10.
                          maxLength: 10
                          type: string
                        dueDate:
                          description: dueDate is the date by which US federal agencies
                            must fix the vulnerability.
                          maxLength: 10
                          type: string
                        id:
                          description: id is the ID of the vulnerability, such as
                            CVE-2021-44228.
                          maxLength: 64
                          minLength: 1
                          type: string
                        ransomware:
                          description: ransomware is true if the vulnerability is
                            known to be used in ransomware attacks.
                          type: boolean
                      required:
                      - id
                      type: object
                    maxItems: 250
                    type: array
                    x-kubernetes-list-map-keys:
                    - id
                    x-kubernetes-list-type: map
                  exploitedTotal:
                    description: |-
                      exploitedTotal is the number of unsuppressed vulnerabilities that have known exploits. This field is set only if the exploited field
                      does not list all of them.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  fixable:
                    description: fixable is the number of entries for which a fixed
                      version is available.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  muted:
                    description: muted is deprecated. Candor moves the value to suppressed.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  mutedBy:
                    description: mutedBy is deprecated. Candor moves the value to
                      suppressedBy.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  suppressed:
                    description: suppressed is the number of entries matched by Suppressions.
                      These entries are still included in the total and digest fields.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  suppressedBy:
                    description: |-
                      suppressedBy lists the names of up to 32 Suppressions that match at least one entry, or fewer if the names are long. Other kinds are
                      listed as ClusterSuppression/NAME and VEXSource/NAME, and exceptions in RHACS as RHACS/Deferral and RHACS/FalsePositive.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  suppressedExploited:
                    description: |-
                      suppressedExploited lists up to 250 vulnerabilities that have known exploits and are suppressed, either in every package or with the
                      whole Finding. The most recent additions to the KEV catalog come first.
                    items:
                      description: SuppressedExploit is a suppressed vulnerability
                        that has known exploits.
                      properties:
                        dateAdded:
                          description: dateAdded is the date when the vulnerability
                            was added to the KEV catalog, such as 2021-12-10.
                          maxLength: 10
                          type: string
                        dueDate:
                          description: dueDate is the date by which US federal agencies
                            must fix the vulnerability.
                          maxLength: 10
                          type: string
                        exploitedTime:
                          description: |-
                            exploitedTime is the time when Candor learned that the Suppression hides an exploited vulnerability in this Finding. This field is
                            unset if the exploit was known before the vulnerability was suppressed.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        id:
                          description: id is the ID of the vulnerability, such as
                            CVE-2021-44228.
                          maxLength: 64
                          minLength: 1
                          type: string
                        ransomware:
                          description: ransomware is true if the vulnerability is
                            known to be used in ransomware attacks.
                          type: boolean
                        suppressedBy:
                          description: |-
                            suppressedBy names a Suppression that matches the vulnerability. Other kinds have the form ClusterSuppression/NAME, VEXSource/NAME or
                            RHACS/EXCEPTION.
                          maxLength: 272
                          minLength: 1
                          type: string
                      required:
                      - id
                      - suppressedBy
                      type: object
                    maxItems: 250
                    type: array
                    x-kubernetes-list-type: atomic
                  suppressedExploitedTotal:
                    description: |-
                      suppressedExploitedTotal is the number of suppressed vulnerabilities that have known exploits. This field is unset if no entry is
                      suppressed, or if Candor has not compared the suppressed entries with the KEV catalog.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  top:
                    description: top lists up to 25 of the most severe entries. If
                      the entries are large, Candor lists fewer of them to limit the
                      size of the Finding.
                    items:
                      description: Entry is a vulnerability in a package, a secret
                        in a file, a failed check, or a signal from another tool.
                      properties:
                        event:
                          description: event is true if the entry describes something
                            that happened, such as a Falco event. Events are never
                            resolved.
                          type: boolean
                        fixed:
                          description: fixed is deprecated. Candor moves the value
                            to fixedVersion.
                          maxLength: 64
                          type: string
                        fixedVersion:
                          description: |-
                            fixedVersion contains the package versions that fix the vulnerability, as the scanner reported them. The value can be one version, a
                            list or a range. This field is unset if no fix is available.
                          maxLength: 64
                          type: string
                        id:
                          description: id is the ID of the vulnerability, check or
                            signal, such as CVE-2024-1234 or KSV014.
                          maxLength: 64
                          type: string
                        installed:
                          description: installed is deprecated. Candor moves the value
                            to installedVersion.
                          maxLength: 64
                          type: string
                        installedVersion:
                          description: installedVersion is the installed version of
                            the package.
                          maxLength: 64
                          type: string
                        message:
                          description: message describes the failed check, the type
                            of exposed secret, or the received signal. This field
                            is unset for vulnerabilities.
                          maxLength: 256
                          type: string
                        package:
                          description: package is the name of the vulnerable package,
                            or the path of the file that contains the exposed secret.
                          maxLength: 128
                          type: string
                        severity:
                          description: 'severity is the severity that the scanner
                            reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                          maxLength: 16
                          type: string
                      required:
                      - id
                      - severity
                      type: object
                    maxItems: 25
                    type: array
                    x-kubernetes-list-type: atomic
                  total:
                    description: total is the number of entries.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  unsuppressedSeverity:
                    description: |-
                      unsuppressedSeverity is the highest severity of the unsuppressed entries. This field is set only if some, but not all, entries are
                      suppressed.
                    enum:
                    - LOW
                    - MEDIUM
                    - HIGH
                    - CRITICAL
                    type: string
                  urgent:
                    description: |-
                      urgent lists up to 10 unsuppressed vulnerabilities, most urgent first: those with known exploits, then those that are at least HIGH and
                      have a fix, then the others. Each group is sorted by severity, and then starts with the newest CVE ID. An LLM request contains these
                      vulnerabilities.
                    items:
                      description: UrgentVulnerability is one of the vulnerabilities
                        to address first.
                      properties:
                        exploited:
                          description: exploited is true if the vulnerability has
                            known exploits.
                          type: boolean
                        id:
                          description: id is the ID of the vulnerability, such as
                            CVE-2021-44228.
                          maxLength: 64
                          minLength: 1
                          type: string
                        noFix:
                          description: noFix is true if the package has no version
                            that fixes the vulnerability.
                          type: boolean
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
                        title:
                          description: title is the beginning of the scanner's title
                            for the vulnerability.
                          maxLength: 256
                          type: string
                      required:
                      - id
                      - severity
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  versionlessDigest:
                    description: |-
                      versionlessDigest is the digest of the entries without their installed versions. It lets the fingerprint stay the same when a new
                      version of a package has the same vulnerabilities. This field is unset if no entry has an installed version. This field is internal
                      to Candor.
                    maxLength: 64
                    type: string
                  worstUnmuted:
                    description: worstUnmuted is deprecated. Candor moves the value
                      to unsuppressedSeverity.
                    enum:
                    - LOW
                    - MEDIUM
                    - HIGH
                    - CRITICAL
                    type: string
                required:
                - digest
                - total
                type: object
              history:
                description: history records when each vulnerability, check or signal
                  appeared, changed and was fixed.
                properties:
                  bySeverity:
                    description: bySeverity summarizes the open and closed fields,
                      most severe first. This field is internal to Candor.
                    items:
                      description: SeverityHistory summarizes the unsuppressed entries
                        of one severity.
                      properties:
                        changeTime:
                          description: changeTime is the latest time when an open
                            or held entry appeared, got a higher rating, became exploited
                            or stopped being suppressed.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        deadlineStartTime:
                          description: deadlineStartTime is the earliest time from
                            which the deadline of an open entry is calculated.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixAvailableTime:
                          description: fixAvailableTime is the latest fixAvailableTime
                            of an open or held entry.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixDeadlineStartTime:
                          description: fixDeadlineStartTime is like deadlineStartTime,
                            for deadlines that start when a fix is available.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixedTime:
                          description: fixedTime is the latest time when an entry
                            was fixed.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        heldUntilTime:
                          description: |-
                            heldUntilTime is the time until which notifications count an entry with this severity, although the latest scan of an unchanged image
                            has lowered its rating or lacks it.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        open:
                          description: open is the number of open entries.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        severity:
                          description: severity is the severity of the entries.
                          enum:
                          - LOW
                          - MEDIUM
                          - HIGH
                          - CRITICAL
                          type: string
                      required:
                      - severity
                      type: object
                    maxItems: 4
                    type: array
                    x-kubernetes-list-type: atomic
                  changeTime:
                    description: changeTime is the time of the latest change to the
                      history. It increases by at least one second with each change.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  closed:
                    description: |-
                      closed lists the entries that were closed in the 125 days before changeTime, or within --finding-retention if that is longer. At
                      the size limit, the oldest are removed first.
                    items:
                      description: EntryGroup lists entries that have the same history.
                      properties:
                        change:
                          description: |-
                            change is the most recent change: New, Returned or Escalated. This field is unset for entries that a wider SignalPolicy brought in, for
                            entries that were known from another Finding, and for entries that are older than the history.
                          maxLength: 64
                          type: string
                        changeTime:
                          description: changeTime is the time of the most recent change.
                            A change to a suppressed entry takes effect when the suppression
                            ends.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        closedTime:
                          description: closedTime is the time when the entry was closed.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        deadlineStartTime:
                          description: |-
                            deadlineStartTime is the time from which the deadline is calculated, if it differs from firstSeenTime. When a suppression ends, this
                            time moves forward by the duration of the suppression.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        deployedTime:
                          description: |-
                            deployedTime is the time of the deployment or rollback that brought an exploited entry into the workload. This field is unset if a
                            rescan added the entry to an existing Finding.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        dueTime:
                          description: dueTime is the deadline that the entry had
                            when it was closed. This field is set only for closed
                            entries that had a deadline.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        earlierStates:
                          description: |-
                            earlierStates holds up to 30 states that the entry had within the retention period, so that an export can describe a past period. The
                            format is internal to Candor.
                          maxLength: 4608
                          type: string
                        exception:
                          description: exception is set if an exception that was approved
                            in RHACS suppresses the entry. The value is Deferral or
                            FalsePositive.
                          maxLength: 64
                          type: string
                        exploited:
                          description: exploited is true if the entry was known to
                            be exploited when it was closed. This field is unset for
                            open entries.
                          type: boolean
                        exploitedDate:
                          description: |-
                            exploitedDate is the date when the entry was added to the KEV catalog, such as 2021-12-10. This field is set only together with
                            exploited.
                          maxLength: 10
                          type: string
                        exploitedTime:
                          description: |-
                            exploitedTime is the time when Candor learned that the entry has known exploits. This field can be unset if that was before the entry
                            appeared.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        firstSeenTime:
                          description: |-
                            firstSeenTime is the time when Candor first saw the entry. An entry that returns keeps this time, unless it was fixed more than
                            7 days earlier.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixAvailableTime:
                          description: |-
                            fixAvailableTime is the time when a fixed version was first reported, or the end of the suppression during which it was reported.
                            This field is unset if a fix was available from the start.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixDeadlineStartTime:
                          description: fixDeadlineStartTime is like deadlineStartTime
                            for a deadline that starts at fixAvailableTime.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixedBy:
                          description: |-
                            fixedBy is the image that brought the fix, with its tag, or with its digest if it has no tag or if only the digest changed. This
                            field is set only if the outcome is Resolved, and if the report named an image.
                          maxLength: 1024
                          type: string
                        ids:
                          description: ids is a space-separated list of IDs. Within
                            an ID, a space is written as %20 and a percent sign as
                            %25.
                          maxLength: 196608
                          minLength: 1
                          type: string
                        loweredFrom:
                          description: |-
                            loweredFrom is the rating that a scan of an unchanged image has lowered at loweredTime. If that rating returns within 7 days, the
                            entry has not escalated.
                          enum:
                          - LOW
                          - MEDIUM
                          - HIGH
                          - CRITICAL
                          type: string
                        loweredTime:
                          description: loweredTime is the time when the severity was
                            lowered from loweredFrom.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        noFix:
                          description: noFix is true for a vulnerability that has
                            no fixed version in any package.
                          type: boolean
                        noFixTime:
                          description: |-
                            noFixTime is the time when a scan of an unchanged image stopped listing the fixed version. If the version is listed again within 7
                            days, the dates of the fix stay the same.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        openedTime:
                          description: |-
                            openedTime is the time when the entry appeared or returned. This field is set only if changeTime does not hold this time: if change
                            is Escalated, or if a recreated workload has inherited the entry.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        outcome:
                          description: |-
                            outcome is the reason why the entry was closed. Only Resolved means that the entry was fixed. OutOfPolicy means that the entry is no
                            longer selected, WorkloadGone that the workload has ended, and Stale that the entry disappeared without proof or from an unchanged
                            package.
                          maxLength: 64
                          type: string
                        rating:
                          description: rating is the scanner's highest rating in the
                            other packages. This field is set only together with unrated.
                          enum:
                          - LOW
                          - MEDIUM
                          - HIGH
                          - CRITICAL
                          type: string
                        ratingTimes:
                          description: ratingTimes holds the times when the entry
                            reached each rating.
                          minProperties: 1
                          properties:
                            critical:
                              description: critical is the time when the rating reached
                                CRITICAL.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            high:
                              description: high is the time when the rating reached
                                HIGH.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            low:
                              description: low is the time when an unrated entry was
                                rated.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            medium:
                              description: medium is the time when the rating reached
                                MEDIUM.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            unrated:
                              description: unrated is the time when the entry lost
                                its rating in some package.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                          type: object
                        returnedSoon:
                          description: returnedSoon is true if the entry has returned
                            within 7 days after it was closed.
                          type: boolean
                        severity:
                          description: severity is the highest severity of the entry
                            in any package.
                          enum:
                          - LOW
                          - MEDIUM
                          - HIGH
                          - CRITICAL
                          type: string
                        suppressed:
                          description: suppressed is true if Suppressions match the
                            entry in every package.
                          type: boolean
                        suppressionTime:
                          description: suppressionTime is the time when the suppressed
                            field last changed.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        unconfirmed:
                          description: |-
                            unconfirmed is true if the entry has left with its image, but the scanner may not have read the new image's system packages. This
                            field is set only if the outcome is Stale.
                          type: boolean
                        unrated:
                          description: unrated is true if the severity comes from
                            a policy, because the scanner has not rated the entry
                            in some package.
                          type: boolean
                      required:
                      - firstSeenTime
                      - ids
                      - severity
                      type: object
                    maxItems: 4096
                    type: array
                    x-kubernetes-list-type: atomic
                  digest:
                    description: digest is a hash of the open entries and their state.
                      This field is internal to Candor.
                    maxLength: 64
                    type: string
                  exceptions:
                    description: exceptions lists the rules that have suppressed entries,
                      as they were at that time. This field is internal to Candor.
                    items:
                      description: AppliedException is one version of a Suppression,
                        ClusterSuppression or VEX statement, with the time for which
                        it matched some entries.
                      properties:
                        endTime:
                          description: endTime is the first second after the span.
                            This field is unset if the span has not ended.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        expirationTime:
                          description: expirationTime is the time when this version
                            of the rule was going to expire.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        ids:
                          description: ids is a space-separated list of the entries'
                            IDs. This field is unset if the rule covered the whole
                            Finding.
                          maxLength: 196608
                          type: string
                        reason:
                          description: reason is the rule's reason, as far as the
                            readers of the Finding may see it.
                          maxLength: 1024
                          type: string
                        reasonDigest:
                          description: reasonDigest identifies the reason of a cluster-scoped
                            rule for users who can read that rule.
                          maxLength: 64
                          type: string
                        rule:
                          description: |-
                            rule is the name of a Suppression, or KIND/NAME for another kind. If this field is unset, the item stands for the items that
                            exceeded the size limit.
                          maxLength: 320
                          type: string
                        startTime:
                          description: startTime is the first second of the span.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        untilFixAvailable:
                          description: untilFixAvailable is true if this version of
                            the rule was going to end for each entry when a fix is
                            available.
                          type: boolean
                      required:
                      - startTime
                      type: object
                    maxItems: 4096
                    type: array
                    x-kubernetes-list-type: atomic
                  exceptionsDigest:
                    description: exceptionsDigest is a hash of the exceptions that
                      still apply. This field is internal to Candor.
                    maxLength: 64
                    type: string
                  exploitedStartTime:
                    description: |-
                      exploitedStartTime is the earliest time from which the deadline of an entry in evidence.exploited is calculated. This field is
                      internal to Candor.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  omitted:
                    description: omitted is the number of open entries that exceed
                      the size limit. The least severe entries are omitted first.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  open:
                    description: open lists all selected entries, including those
                      that evidence.top omits.
                    items:
                      description: EntryGroup lists entries that have the same history.
                      properties:
                        change:
                          description: |-
                            change is the most recent change: New, Returned or Escalated. This field is unset for entries that a wider SignalPolicy brought in, for
                            entries that were known from another Finding, and for entries that are older than the history.
                          maxLength: 64
                          type: string
                        changeTime:
                          description: changeTime is the time of the most recent change.
                            A change to a suppressed entry takes effect when the suppression
                            ends.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        closedTime:
                          description: closedTime is the time when the entry was closed.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        deadlineStartTime:
                          description: |-
                            deadlineStartTime is the time from which the deadline is calculated, if it differs from firstSeenTime. When a suppression ends, this
                            time moves forward by the duration of the suppression.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        deployedTime:
                          description: |-
                            deployedTime is the time of the deployment or rollback that brought an exploited entry into the workload. This field is unset if a
                            rescan added the entry to an existing Finding.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        dueTime:
                          description: dueTime is the deadline that the entry had
                            when it was closed. This field is set only for closed
                            entries that had a deadline.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        earlierStates:
                          description: |-
                            earlierStates holds up to 30 states that the entry had within the retention period, so that an export can describe a past period. The
                            format is internal to Candor.
                          maxLength: 4608
                          type: string
                        exception:
                          description: exception is set if an exception that was approved
                            in RHACS suppresses the entry. The value is Deferral or
                            FalsePositive.
                          maxLength: 64
                          type: string
                        exploited:
                          description: exploited is true if the entry was known to
                            be exploited when it was closed. This field is unset for
                            open entries.
                          type: boolean
                        exploitedDate:
                          description: |-
                            exploitedDate is the date when the entry was added to the KEV catalog, such as 2021-12-10. This field is set only together with
                            exploited.
                          maxLength: 10
                          type: string
                        exploitedTime:
                          description: |-
                            exploitedTime is the time when Candor learned that the entry has known exploits. This field can be unset if that was before the entry
                            appeared.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        firstSeenTime:
                          description: |-
                            firstSeenTime is the time when Candor first saw the entry. An entry that returns keeps this time, unless it was fixed more than
                            7 days earlier.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixAvailableTime:
                          description: |-
                            fixAvailableTime is the time when a fixed version was first reported, or the end of the suppression during which it was reported.
                            This field is unset if a fix was available from the start.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixDeadlineStartTime:
                          description: fixDeadlineStartTime is like deadlineStartTime
                            for a deadline that starts at fixAvailableTime.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        fixedBy:
                          description: |-
                            fixedBy is the image that brought the fix, with its tag, or with its digest if it has no tag or if only the digest changed. This
                            field is set only if the outcome is Resolved, and if the report named an image.
                          maxLength: 1024
                          type: string
                        ids:
                          description: ids is a space-separated list of IDs. Within
                            an ID, a space is written as %20 and a percent sign as
                            %25.
                          maxLength: 196608
                          minLength: 1
                          type: string
                        loweredFrom:
                          description: |-
                            loweredFrom is the rating that a scan of an unchanged image has lowered at loweredTime. If that rating returns within 7 days, the
                            entry has not escalated.
                          enum:
                          - LOW
                          - MEDIUM
                          - HIGH
                          - CRITICAL
                          type: string
                        loweredTime:
                          description: loweredTime is the time when the severity was
                            lowered from loweredFrom.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        noFix:
                          description: noFix is true for a vulnerability that has
                            no fixed version in any package.
                          type: boolean
                        noFixTime:
                          description: |-
                            noFixTime is the time when a scan of an unchanged image stopped listing the fixed version. If the version is listed again within 7
                            days, the dates of the fix stay the same.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        openedTime:
                          description: |-
                            openedTime is the time when the entry appeared or returned. This field is set only if changeTime does not hold this time: if change
                            is Escalated, or if a recreated workload has inherited the entry.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        outcome:
                          description: |-
                            outcome is the reason why the entry was closed. Only Resolved means that the entry was fixed. OutOfPolicy means that the entry is no
                            longer selected, WorkloadGone that the workload has ended, and Stale that the entry disappeared without proof or from an unchanged
                            package.
                          maxLength: 64
                          type: string
                        rating:
                          description: rating is the scanner's highest rating in the
                            other packages. This field is set only together with unrated.
                          enum:
                          - LOW
                          - MEDIUM
                          - HIGH
                          - CRITICAL
                          type: string
                        ratingTimes:
                          description: ratingTimes holds the times when the entry
                            reached each rating.
                          minProperties: 1
                          properties:
                            critical:
                              description: critical is the time when the rating reached
                                CRITICAL.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            high:
                              description: high is the time when the rating reached
                                HIGH.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            low:
                              description: low is the time when an unrated entry was
                                rated.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            medium:
                              description: medium is the time when the rating reached
                                MEDIUM.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                            unrated:
                              description: unrated is the time when the entry lost
                                its rating in some package.
                              format: date-time
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                              type: string
                          type: object
                        returnedSoon:
                          description: returnedSoon is true if the entry has returned
                            within 7 days after it was closed.
                          type: boolean
                        severity:
                          description: severity is the highest severity of the entry
                            in any package.
                          enum:
                          - LOW
                          - MEDIUM
                          - HIGH
                          - CRITICAL
                          type: string
                        suppressed:
                          description: suppressed is true if Suppressions match the
                            entry in every package.
                          type: boolean
                        suppressionTime:
                          description: suppressionTime is the time when the suppressed
                            field last changed.
                          format: date-time
                          pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                          type: string
                        unconfirmed:
                          description: |-
                            unconfirmed is true if the entry has left with its image, but the scanner may not have read the new image's system packages. This
                            field is set only if the outcome is Stale.
                          type: boolean
                        unrated:
                          description: unrated is true if the severity comes from
                            a policy, because the scanner has not rated the entry
                            in some package.
                          type: boolean
                      required:
                      - firstSeenTime
                      - ids
                      - severity
                      type: object
                    maxItems: 4096
                    type: array
                    x-kubernetes-list-type: atomic
                  policyGaps:
                    description: policyGaps lists the times during which no policy
                      selected the Finding, oldest first. This field is internal to
                      Candor.
                    items:
                      description: TimeSpan is a part of the past.
                      properties:
                        endTime:
                          description: endTime is the first second after the span.
                            This field is unset if the span has not ended.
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
                  reopenedAsNew:
                    description: |-
                      reopenedAsNew is true if all entries were closed, and none of them was among the entries that opened the Finding again. This field is
                      internal to Candor.
                    type: boolean
                  startTime:
                    description: startTime is the time when Candor first detected
                      the problem.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  total:
                    description: total is the number of open entries, including those
                      that are suppressed or omitted.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                required:
                - startTime
                type: object
              missingReport:
                description: |-
                  missingReport is set if the Finding is waiting for a deleted report while other tools still report on the workload. This field is
                  internal to Candor.
                properties:
                  name:
                    description: name is the name of the report.
                    maxLength: 253
                    minLength: 1
                    type: string
                  resource:
                    description: resource is the workload or revision that the results
                      are about.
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
                - name
                - resource
                type: object
              observed:
                description: |-
                  observed is the state of the problem when Candor last checked the reports: StillPresent, Resolved, WorkloadGone, Stale,
                  OutOfPolicy or Replaced. An empty value is equivalent to StillPresent. If the problem is no longer present, the other fields keep
                  their last reported values.
                maxLength: 64
                type: string
              observedReason:
                description: observedReason explains spec.observed if the latest report
                  alone does not, for example because an old revision is still running.
                maxLength: 1024
                type: string
              replacedDigest:
                description: |-
                  replacedDigest is the digest of the image whose replacement resolved the Finding. If a pod runs that image again, the Finding recurs.
                  This field is internal to Candor.
                maxLength: 160
                type: string
              replacedRevisions:
                description: |-
                  replacedRevisions lists the ReplicaSets or ReplicationControllers that had no replicas when the Finding was resolved, newest first. If
                  one of them runs again without a report, the Finding becomes stale. This field is internal to Candor.
                items:
                  maxLength: 253
                  type: string
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              replaces:
                description: |-
                  replaces lists revisions of the workload that had their own Findings for this problem, newest first. This Finding continues their
                  history, and their Suppressions apply to it.
                items:
                  description: WorkloadReference refers to a workload in the same
                    namespace.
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
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              selection:
                description: |-
                  selection records the SignalPolicy settings that selected the entries, so that a wider policy does not cause notifications about old
                  entries. The format is internal to Candor.
                maxLength: 1024
                type: string
              severity:
                description: severity is the highest severity among all entries, including
                  suppressed ones.
                enum:
                - LOW
                - MEDIUM
                - HIGH
                - CRITICAL
                type: string
              source:
                description: source identifies the affected resource.
                properties:
                  clusterScoped:
                    description: clusterScoped is true if the resource has no namespace.
                      The Finding is then in the manager's --cluster-resource-namespace.
                    type: boolean
                  container:
                    description: container is the name of the container, if the report
                      applies to a single container.
                    maxLength: 253
                    type: string
                  kind:
                    description: kind is the kind of the workload or other audited
                      resource.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: name is the name of the workload or other audited
                      resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  provider:
                    description: provider identifies the type of report, such as "trivy".
                      SignalPolicies select reports by provider.
                    maxLength: 63
                    minLength: 1
                    type: string
                  refKind:
                    description: refKind is the kind of the report. For the webhook
                      provider, the value is "WebhookEvent/" followed by the name
                      of the SignalPolicy.
                    maxLength: 266
                    type: string
                  refName:
                    description: |-
                      refName is the name of the report. If the report's name changes with each rollout, the workload's name is used instead. For the
                      webhook provider, refName is the signal ID.
                    maxLength: 253
                    type: string
                required:
                - kind
                - name
                - provider
                - refKind
                - refName
                type: object
                x-kubernetes-validations:
                - message: provider, kind, name and container are immutable
                  rule: self.provider == oldSelf.provider && self.kind == oldSelf.kind
                    && self.name == oldSelf.name && has(self.container) == has(oldSelf.container)
                    && (!has(self.container) || self.container == oldSelf.container)
              summary:
                description: summary describes the problem in one line. Candor never
                  uses an LLM to write the summary.
                maxLength: 1024
                type: string
              tracking:
                description: tracking holds the facts that Candor needs to interpret
                  later reports. This field is internal to Candor.
                properties:
                  checkSet:
                    description: checkSet identifies the checks that the scanner ran
                      when it last reported the failures, if its reports name them.
                    maxLength: 64
                    type: string
                  digests:
                    description: digests lists the images in which the entries were
                      last reported. This field is unset if that is only evidence.artifact.
                    items:
                      maxLength: 160
                      type: string
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  end:
                    description: end describes how the workload ended. This field
                      is set when the outcome becomes WorkloadGone.
                    properties:
                      late:
                        description: late is true if the workload had stopped running
                          long before the Finding ended. Chat and email are not notified
                          of such an end.
                        type: boolean
                      reason:
                        description: reason is Deleted, ContainerRemoved, NoPods or
                          Finished.
                        maxLength: 64
                        minLength: 1
                        type: string
                      runDigest:
                        description: |-
                          runDigest is a hash of the entries and Suppressions of a workload that ended soon without a fix. Findings with the same hash, image
                          repository and owner are the first to be deleted.
                        maxLength: 64
                        type: string
                    required:
                    - reason
                    type: object
                  failedBy:
                    description: |-
                      failedBy is Pods or Resource, depending on which of them fails the checks of a custom resource. If this field is unset, the Pods do
                      if source.refName equals source.name.
                    maxLength: 64
                    type: string
                  imageIDs:
                    description: |-
                      imageIDs lists the images that the pods ran under the tag of evidence.artifact when it was reported. This field is unset if no pod
                      ran at that time.
                    items:
                      description: ImageID connects the name by which a node knows
                        an image with the scanner's. The two can differ, as on CRI-O.
                      properties:
                        id:
                          description: id is the digest in the imageID of a container's
                            status.
                          maxLength: 160
                          minLength: 1
                          type: string
                        scannedDigest:
                          description: scannedDigest is the digest in the report about
                            that container, if the report had one.
                          maxLength: 160
                          type: string
                      required:
                      - id
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  images:
                    description: |-
                      images lists the images that the container has run without another one beside them, latest first. This field is unset if only
                      evidence.artifact is known.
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
                    maxItems: 6
                    type: array
                    x-kubernetes-list-type: atomic
                  inheritedFrom:
                    description: |-
                      inheritedFrom is the name of a Finding for the same image repository. It is set if all entries were already known from such Findings
                      when this Finding was created.
                    maxLength: 253
                    type: string
                  installedPackages:
                    description: |-
                      installedPackages holds hashes of the installed packages and of the vulnerabilities in each. It is set when the evidence changes. The
                      format is internal to Candor.
                    maxLength: 32768
                    type: string
                  packageHashes:
                    description: packageHashes holds a hash of the packages and versions
                      of each vulnerability that has no CVE ID. The format is internal
                      to Candor.
                    maxLength: 8192
                    type: string
                  renamedIDs:
                    description: renamedIDs lists the IDs that have replaced another
                      ID for the same flaw, newest first.
                    items:
                      description: RenamedID records that a scanner reports a flaw
                        under another ID, such as a GHSA that was assigned a CVE.
                      properties:
                        formerID:
                          description: formerID is the previous ID. Its Suppressions
                            apply to the current ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        id:
                          description: id is the current ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                      required:
                      - formerID
                      - id
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  repository:
                    description: |-
                      repository is the last image repository that the evidence named, with its registry. This field is set only while the evidence names
                      none, because the entries come from several repositories.
                    maxLength: 1024
                    type: string
                  rollbacks:
                    description: |-
                      rollbacks lists the times when the container returned to an image that another one had replaced, newest first. An item ends when
                      the container has moved to its from image again.
                    items:
                      description: Rollback records that a container has returned
                        to an image that another one had replaced.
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
                      required:
                      - time
                      type: object
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  ruleProofs:
                    description: |-
                      ruleProofs records what fixes the rules that fail only for Pods, and those of a tool without passes if another tool reports passes for
                      the same resource. The format is internal to Candor.
                    maxLength: 8192
                    type: string
                  runStartTime:
                    description: |-
                      runStartTime is the time when the workload was created. This field is set only for a Job, a Pod or a custom resource that may be
                      a run. Below the limit of closed Findings, Candor deletes no Finding early without this field.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  scoredRatings:
                    description: scoredRatings holds the highest rating of each vulnerability
                      that has a score but no severity. The format is internal to
                      Candor.
                    maxLength: 8192
                    type: string
                  system:
                    description: system describes the operating system in which vulnerable
                      packages were last reported.
                    properties:
                      family:
                        description: family is the name of the distribution, such
                          as "debian".
                        maxLength: 256
                        minLength: 1
                        type: string
                      major:
                        description: major is the release up to its first dot, such
                          as "12".
                        maxLength: 256
                        type: string
                      unfixed:
                        description: unfixed is true if a vulnerability in one of
                          the system's packages had no fixed version.
                        type: boolean
                    required:
                    - family
                    type: object
                  unconfirmedRemoval:
                    description: |-
                      unconfirmedRemoval is true if the Finding has lost entries since it last opened, to an image whose report has no entry for a system
                      package. The scanner may not have read those packages, so the removed entries have the outcome Stale, and count as no fix.
                    type: boolean
                  unfixedRules:
                    description: unfixedRules records the rules that were closed without
                      a fix, so that a later pass fixes them. The format is internal
                      to Candor.
                    maxLength: 8192
                    type: string
                  unscanned:
                    description: unscanned is true if the Finding has no current report,
                      and stays open because a pod runs the image.
                    type: boolean
                type: object
              upgradePlan:
                description: |-
                  upgradePlan lists the most effective package upgrades. This field is unset if no unsuppressed vulnerability has a fix and the base
                  image is still supported. The plan is not part of the fingerprint.
                properties:
                  endOfLifeOS:
                    description: |-
                      endOfLifeOS is the operating system of the base image, such as "debian 9.13". This field is set only if the scanner reports that the
                      operating system no longer receives security updates.
                    maxLength: 64
                    type: string
                  hash:
                    description: hash lets Candor detect that the plan is outdated.
                      The format is internal to Candor.
                    maxLength: 64
                    type: string
                  steps:
                    description: |-
                      steps lists up to 5 upgrades, sorted by known exploits, severity and number of vulnerabilities. To list all upgrades, run
                      "kubectl candor fix".
                    items:
                      description: |-
                        UpgradeStep is the upgrade of one package, or of several operating system packages that have the same versions and vulnerabilities.
                        The scanner's report does not show whether the new version has other vulnerabilities.
                      properties:
                        ecosystem:
                          description: ecosystem is the type in the package URL, such
                            as "deb" or "npm". This field is unset if the type is
                            missing or unsupported.
                          maxLength: 16
                          type: string
                        exploited:
                          description: exploited is the number of the step's vulnerabilities
                            that have known exploits.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        files:
                          description: |-
                            files lists up to 2 files in the image that contain the package. This field is unset for a package of the operating system, and if
                            the scanner reports no paths.
                          items:
                            maxLength: 160
                            type: string
                          maxItems: 2
                          type: array
                          x-kubernetes-list-type: atomic
                        installedVersion:
                          description: installedVersion is the installed version of
                            the packages.
                          maxLength: 64
                          type: string
                        omittedFiles:
                          description: omittedFiles is the number of files that the
                            files field omits.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        omittedPackages:
                          description: omittedPackages is the number of packages that
                            the packages field omits.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        packages:
                          description: packages lists the names of up to 3 packages
                            to upgrade.
                          items:
                            maxLength: 128
                            type: string
                          maxItems: 3
                          type: array
                          x-kubernetes-list-type: atomic
                        reportedVersions:
                          description: |-
                            reportedVersions contains the fixed versions as the scanner reported them, separated by semicolons. This field is set only if the
                            versions cannot be compared.
                          maxLength: 128
                          type: string
                        sameMajorVersion:
                          description: |-
                            sameMajorVersion is the best upgrade within the installed major version. This field is set only if targetVersion has another major
                            version and such an upgrade exists.
                          maxLength: 64
                          type: string
                        sameMajorVulnerabilities:
                          description: sameMajorVulnerabilities is the number of vulnerabilities
                            that an upgrade to sameMajorVersion removes.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        severity:
                          description: 'severity is the highest severity of the step''s
                            vulnerabilities: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.'
                          maxLength: 16
                          type: string
                        targetVersion:
                          description: |-
                            targetVersion is the lowest reported version that removes the step's vulnerabilities. This field is unset if the versions cannot be
                            compared.
                          maxLength: 64
                          type: string
                        vulnerabilities:
                          description: vulnerabilities is the number of vulnerabilities
                            that the upgrade removes from the packages. Each ID counts
                            once.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      required:
                      - packages
                      - severity
                      - vulnerabilities
                      type: object
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  totalSteps:
                    description: totalSteps is the number of upgrades, including those
                      that the steps field omits.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              wasResolved:
                description: |-
                  wasResolved is true if the Finding was resolved, but the reports no longer prove that, or no policy selects it. This field is
                  internal to Candor.
                type: boolean
            required:
            - severity
            - source
            - summary
            type: object
          status:
            description: status is the current state of the problem.
            properties:
              clusterPolicies:
                description: clusterPolicies lists the ClusterSignalPolicies that
                  apply to the Finding's resource and provider, in alphabetical order.
                items:
                  maxLength: 253
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: conditions contains the Verified, Suppressed and Explained
                  conditions. A Finding with a deadline also has the Overdue condition.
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
              deadlineStartTime:
                description: |-
                  deadlineStartTime is the time since which the Finding has been open, if it differs from firstSeenTime. When a suppression ends, this
                  time moves forward by the duration of the suppression. Each entry has its own deadline, which starts as recorded in spec.history.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              deadlines:
                description: |-
                  deadlines lists the deadlines of each policy that selects the Finding, preceded by the deadlines that applied earlier. Users who
                  cannot read the policies can calculate the due time of each entry from this field.
                items:
                  description: AppliedDeadlines records when a policy's deadlines
                    applied to a Finding.
                  properties:
                    criticalDays:
                      description: criticalDays is the deadline in days for entries
                        with severity CRITICAL. If unset, these entries have no deadline.
                      format: int32
                      maximum: 3650
                      minimum: 1
                      type: integer
                    endTime:
                      description: endTime is the time when the deadlines ceased to
                        apply. This field is unset for current deadlines.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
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
                      description: mediumDays is the deadline in days for entries
                        with severity MEDIUM. If unset, these entries have no deadline.
                      format: int32
                      maximum: 3650
                      minimum: 1
                      type: integer
                    startTime:
                      description: startTime is the time when the deadlines began
                        to apply. This field is unset if they applied from the start.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    startWhen:
                      description: |-
                        startWhen determines when the deadline for an entry's severity starts. With FixAvailable, a vulnerability without a fixed version has
                        no deadline unless it has known exploits. Defaults to FirstSeen.
                      enum:
                      - FirstSeen
                      - FixAvailable
                      type: string
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              dueTime:
                description: |-
                  dueTime is the earliest deadline of the unsuppressed entries, according to spec.deadlines in the SignalPolicies. This field is unset
                  if there is no deadline, or if the Finding is suppressed or no longer open.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              enrichedFingerprint:
                description: |-
                  enrichedFingerprint is the fingerprint of the content for which the hypotheses were generated. If this value differs from
                  status.fingerprint, the hypotheses are outdated.
                maxLength: 64
                type: string
              explanation:
                description: explanation identifies the Explanation for the Finding's
                  current content.
                properties:
                  inputsHash:
                    description: |-
                      inputsHash is a hash of the fingerprint, the sharing mode and the model settings. When this hash changes, Candor checks whether the
                      Finding needs another Explanation. This field is internal to Candor.
                    maxLength: 64
                    minLength: 1
                    type: string
                  name:
                    description: name is the name of the Explanation.
                    maxLength: 63
                    minLength: 1
                    type: string
                  newsHash:
                    description: |-
                      newsHash is like inputsHash, but covers only the image's name, its end of life and spec.evidence.urgent instead of the fingerprint.
                      While this hash is unchanged, the Finding keeps its Explanation. This field is set only for vulnerabilities. This field is internal
                      to Candor.
                    maxLength: 64
                    type: string
                required:
                - inputsHash
                - name
                type: object
              exploitedDate:
                description: |-
                  exploitedDate is the most recent dateAdded in spec.evidence.exploited. A later date causes an Exploited event. Slack and Teams are
                  notified of each newly exploited vulnerability instead.
                maxLength: 10
                type: string
              fingerprint:
                description: |-
                  fingerprint identifies the Finding's current content. To suppress the Finding until its content changes, copy this value to
                  spec.fingerprint in a Suppression.
                maxLength: 64
                type: string
              firstSeen:
                description: firstSeen is deprecated. Candor moves the value to firstSeenTime.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              firstSeenTime:
                description: firstSeenTime is the time when Candor first detected
                  the problem.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              formerOutcome:
                description: formerOutcome is deprecated. Candor moves the value to
                  previousOutcome.
                maxLength: 64
                type: string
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
              lastChangeTime:
                description: lastChangeTime is the time when the Finding's outcome,
                  severity, suppression state, known exploits or deadline state last
                  changed.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              merges:
                description: |-
                  merges lists the latest pull requests that have given the container a proposed image, oldest first. Candor adds each when it deletes
                  the ImageUpdate that has recorded it.
                items:
                  description: DeployedMerge is a merged pull request, with the image
                    that it has given a container.
                  properties:
                    digest:
                      description: digest is the digest of the image.
                      maxLength: 160
                      type: string
                    merger:
                      description: merger is Candor, or Person for a user or another
                        tool.
                      maxLength: 64
                      minLength: 1
                      type: string
                    tag:
                      description: tag is the tag of the image.
                      maxLength: 128
                      type: string
                    url:
                      description: url is the address of the pull request.
                      maxLength: 2048
                      minLength: 1
                      type: string
                  required:
                  - merger
                  - url
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              notified:
                description: notified is deprecated. Candor moves the value to notifiedStates.
                  This field is internal to Candor.
                items:
                  description: DeprecatedNotification is an event that was sent, or
                    was about to be sent, to a sink.
                  properties:
                    at:
                      description: at is the time of the event.
                      format: date-time
                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                      type: string
                    before:
                      description: before is the Finding's severity before an escalation.
                      enum:
                      - LOW
                      - MEDIUM
                      - HIGH
                      - CRITICAL
                      type: string
                    event:
                      description: event is the type of the event.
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
                    sink:
                      description: sink has the form POLICY/SINK.
                      maxLength: 320
                      type: string
                    state:
                      description: state is Pending, Sent or Failed.
                      maxLength: 16
                      type: string
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              notifiedStates:
                additionalProperties:
                  description: |-
                    NotifiedState is the part of a Finding's state that triggers notifications: its outcome, severity, recurrences, suppression,
                    known exploits, deadline and the time of the latest change to its entries. The format is internal to Candor.
                  maxLength: 192
                  type: string
                description: |-
                  notifiedStates records the Finding state that was last delivered to each sink, either in a notification or in a summary. The keys
                  have the form POLICY/SINK, or are hashes for a ClusterSignalPolicy. An empty value means that no delivery has been confirmed. This
                  field is internal to Candor.
                maxProperties: 256
                type: object
              previousOutcome:
                description: |-
                  previousOutcome is the outcome that Candor restores when a SignalPolicy selects the problem again. This field is set only while
                  verificationOutcome is OutOfPolicy, or while a resolved Finding is Stale. This field is internal to Candor.
                maxLength: 64
                type: string
              previousState:
                description: |-
                  previousState is the state of the Finding before the change at lastChangeTime. If notifiedStates lacks a sink, Candor
                  assumes that the sink was last notified about this state. This field is internal to Candor.
                maxLength: 192
                type: string
              retention:
                description: |-
                  retention describes how long Candor keeps the Findings in this namespace, and which of them it has deleted sooner. Exports and
                  statistics use this field to report whether a past period is complete.
                properties:
                  evictedUntilTime:
                    description: |-
                      evictedUntilTime is set if the namespace has exceeded --max-closed-findings. Findings that ended up to this time can be missing.
                      Candor sets this field in only one of the remaining Findings at a time, so the latest value in the namespace applies.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  expiredUntilTime:
                    description: expiredUntilTime is set if the period has changed.
                      Findings that ended before this time may have been deleted.
                    format: date-time
                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                    type: string
                  periodSeconds:
                    description: |-
                      periodSeconds is the time for which Candor keeps a Finding that is no longer open, as --finding-retention sets it. The value 0 means
                      indefinitely.
                    format: int64
                    minimum: 0
                    type: integer
                required:
                - periodSeconds
                type: object
              severity:
                description: |-
                  severity is the highest severity of the unsuppressed entries. If every entry is suppressed, this field holds the highest severity
                  among all entries.
                enum:
                - LOW
                - MEDIUM
                - HIGH
                - CRITICAL
                type: string
              shownSeverity:
                description: shownSeverity is deprecated. Candor moves the value to
                  severity.
                enum:
                - LOW
                - MEDIUM
                - HIGH
                - CRITICAL
                type: string
              since:
                description: since is deprecated. Candor moves the value to lastChangeTime.
                format: date-time
                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$
                type: string
              state:
                description: |-
                  state summarizes verificationOutcome and the Suppressed condition. While the problem is present, the state is Open or Suppressed.
                  Otherwise, it equals verificationOutcome, such as Resolved or Stale.
                maxLength: 64
                type: string
              timesRecurred:
                description: timesRecurred is the number of times the problem has
                  reappeared after it was resolved or its workload was deleted.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              verificationOutcome:
                description: |-
                  verificationOutcome is the current state of the problem: StillPresent, Recurred, Resolved, WorkloadGone, Stale,
                  OutOfPolicy or Replaced.
                maxLength: 64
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
