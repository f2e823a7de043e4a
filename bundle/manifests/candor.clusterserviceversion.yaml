apiVersion: operators.coreos.com/v1alpha1
kind: ClusterServiceVersion
metadata:
  annotations:
    alm-examples: |-
      [
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "SignalPolicy",
          "metadata": {
            "name": "default"
          },
          "spec": {
            "explanations": null,
            "gitOpsRepo": null,
            "minSeverity": "HIGH",
            "providers": [
              "trivy",
              "coverage"
            ],
            "pullRequestBudget": null,
            "webhookReceiver": null
          }
        },
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "Finding",
          "metadata": {
            "name": "web-nginx-trivy-fa8dd5a24c3a"
          },
          "spec": {
            "evidence": {
              "artifact": {
                "registry": "index.docker.io",
                "repository": "library/nginx",
                "tag": "1.25.1"
              },
              "bySeverity": {
                "critical": 1,
                "high": 1
              },
              "digest": "0f8712a36f0a800ea929f7ee8289889c6ea14c378fad17c6782121cdb44bb8fb",
              "fixable": 2,
              "top": [
                {
                  "fixedVersion": "7.88.1-10+deb12u4",
                  "id": "CVE-2023-38545",
                  "installedVersion": "7.88.1-10",
                  "package": "curl",
                  "severity": "CRITICAL"
                },
                {
                  "fixedVersion": "1.52.0-1+deb12u1",
                  "id": "CVE-2023-44487",
                  "installedVersion": "1.52.0-1",
                  "package": "libnghttp2-14",
                  "severity": "HIGH"
                }
              ],
              "total": 2,
              "versionlessDigest": "b7fd78b48319f103ce252e8340d63c1afbb67a46b3a936e3e45c6dd2fea262e7"
            },
            "observed": "StillPresent",
            "severity": "CRITICAL",
            "source": {
              "container": "nginx",
              "kind": "Deployment",
              "name": "web",
              "provider": "trivy",
              "refKind": "VulnerabilityReport",
              "refName": "web"
            },
            "summary": "1 CRITICAL, 1 HIGH vulnerabilities in library/nginx (container nginx), 2 fixable: CVE-2023-38545, CVE-2023-44487 [evidence 0f8712a36f0a800e]"
          }
        },
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "Suppression",
          "metadata": {
            "name": "accepted"
          },
          "spec": {
            "category": "AcceptedRisk",
            "reason": "We accept the risk of this vulnerability.",
            "vulnerabilityIDs": [
              "CVE-2099-0001"
            ]
          }
        },
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "ClusterSignalPolicy",
          "metadata": {
            "name": "platform"
          },
          "spec": {
            "deadlines": {
              "criticalDays": 7,
              "exploitedDays": 3,
              "highDays": 30
            },
            "explanations": {
              "mode": "Disabled"
            },
            "exploitedMinSeverity": "LOW",
            "fixes": {
              "mode": "Suggest",
              "pullRequestBudget": {
                "windowSeconds": 86400
              },
              "rules": {
                "minimumAgeHours": 72
              },
              "scope": "Minor"
            },
            "minSeverity": "HIGH",
            "providers": [
              "trivy",
              "coverage"
            ]
          }
        },
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "ClusterSuppression",
          "metadata": {
            "name": "not-affected"
          },
          "spec": {
            "category": "NotAffected",
            "justification": "vulnerable_code_not_present",
            "reason": "Our images are built without the affected feature.",
            "vulnerabilityIDs": [
              "CVE-2099-0001"
            ]
          }
        },
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "VEXSource",
          "metadata": {
            "name": "vendor"
          },
          "spec": {
            "imageRepositories": [
              "registry.example.com/vendor/*"
            ],
            "url": "https://vendor.example.com/app.openvex.json"
          }
        },
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "OperatingPolicy",
          "metadata": {
            "name": "default"
          },
          "spec": {
            "allowedGitHosts": [
              "github.com"
            ],
            "exploitData": {
              "epss": {
                "url": "https://epss.empiricalsecurity.com/epss_scores-current.csv.gz"
              },
              "kev": {
                "url": "https://www.cisa.gov/sites/default/files/feeds/known_exploited_vulnerabilities.json"
              }
            },
            "mode": "Active",
            "model": null,
            "pullRequestRateLimit": null
          }
        },
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "Explanation",
          "metadata": {
            "name": "e0d53ae1c40b2a9f37c11"
          },
          "spec": {
            "model": "claude-haiku-4-5",
            "promptVersion": "3",
            "provider": "Anthropic",
            "request": "{\"model\":\"claude-haiku-4-5\",\"messages\":[]}",
            "subject": "library/nginx: 1 critical, 1 high"
          }
        },
        {
          "apiVersion": "candor.dev/v1alpha1",
          "kind": "ImageUpdate",
          "metadata": {
            "name": "nginx-3f2a9c1b"
          },
          "spec": {
            "containers": [
              {
                "container": "nginx",
                "finding": "deployment-web-nginx-3f2a9c1b",
                "kind": "Deployment",
                "name": "web"
              }
            ],
            "image": {
              "registry": "index.docker.io",
              "repository": "library/nginx",
              "tag": "1.27.1"
            },
            "policy": "default"
          }
        },
        {
          "apiVersion": "fleetmanagement.grafana.com/v1alpha1",
          "kind": "Pipeline",
          "metadata": {
            "name": "node-logs"
          },
          "spec": {
            "adoptionPolicy": "IfIdentical",
            "configType": "Alloy",
            "contents": "local.file_match \"system\" {\n  path_targets = [{\"__path__\" = \"/var/log/*.log\"}]\n}\n\nloki.source.file \"system\" {\n  targets    = local.file_match.system.targets\n  forward_to = [loki.write.cloud.receiver]\n}\n\nloki.write \"cloud\" {\n  endpoint {\n    url = sys.env(\"LOKI_URL\")\n  }\n}\n",
            "enabled": false,
            "matchers": [
              "collector.os=\"linux\""
            ],
            "name": "node_logs"
          }
        },
        {
          "apiVersion": "fleetmanagement.grafana.com/v1alpha1",
          "kind": "Collector",
          "metadata": {
            "name": "edge-42"
          },
          "spec": {
            "conflictPolicy": "Overwrite",
            "id": "edge-42.example.com",
            "releasePolicy": "Restore",
            "remoteAttributes": {
              "team": "payments"
            }
          }
        },
        {
          "apiVersion": "fleetmanagement.grafana.com/v1alpha1",
          "kind": "RemoteAttributePolicy",
          "metadata": {
            "name": "linux"
          },
          "spec": {
            "attributes": {
              "example": "true"
            },
            "priority": 10,
            "selector": {
              "matchers": [
                "collector.os=\"linux\""
              ]
            }
          }
        },
        {
          "apiVersion": "fleetmanagement.grafana.com/v1alpha1",
          "kind": "PipelineDiscovery",
          "metadata": {
            "name": "stack"
          },
          "spec": {
            "importMode": "ReadOnly",
            "policy": {
              "onPipelineRemoved": "Keep"
            },
            "pollInterval": "5m"
          }
        },
        {
          "apiVersion": "fleetmanagement.grafana.com/v1alpha1",
          "kind": "CollectorDiscovery",
          "metadata": {
            "name": "linux"
          },
          "spec": {
            "includeInactive": false,
            "policy": {
              "onCollectorRemoved": "Keep"
            },
            "pollInterval": "5m",
            "selector": {
              "matchers": [
                "collector.os=\"linux\""
              ]
            }
          }
        },
        {
          "apiVersion": "fleetmanagement.grafana.com/v1alpha1",
          "kind": "ExternalAttributeSync",
          "metadata": {
            "name": "cmdb"
          },
          "spec": {
            "allowEmptyResults": false,
            "mapping": {
              "attributeFields": {
                "datacenter": "site",
                "owner": "owner"
              },
              "collectorIDField": "fqdn",
              "requiredKeys": [
                "owner"
              ]
            },
            "maxShrinkPercent": 25,
            "onDuplicate": "Last",
            "paused": false,
            "schedule": "15m",
            "selector": {
              "matchers": [
                "collector.ID=~\".+\""
              ]
            },
            "source": {
              "http": {
                "method": "GET",
                "recordsPath": "data.hosts",
                "url": "https://cmdb.example.com/api/v1/hosts"
              },
              "kind": "HTTP",
              "secretRef": {
                "name": "cmdb"
              }
            }
          }
        },
        {
          "apiVersion": "fleetmanagement.grafana.com/v1alpha1",
          "kind": "TenantPolicy",
          "metadata": {
            "name": "payments"
          },
          "spec": {
            "namespaceSelector": {
              "matchLabels": {
                "team": "payments"
              }
            },
            "requiredMatchers": [
              "team=\"payments\""
            ],
            "subjects": [
              {
                "apiGroup": "rbac.authorization.k8s.io",
                "kind": "Group",
                "name": "team-payments"
              }
            ]
          }
        }
      ]
    candor.dev/optional-dependencies: '[{"gvks":[{"group":"aquasecurity.github.io","kind":"VulnerabilityReport","version":"v1alpha1"},{"group":"aquasecurity.github.io","kind":"ConfigAuditReport","version":"v1alpha1"},{"group":"aquasecurity.github.io","kind":"RbacAssessmentReport","version":"v1alpha1"},{"group":"aquasecurity.github.io","kind":"ExposedSecretReport","version":"v1alpha1"},{"group":"aquasecurity.github.io","kind":"InfraAssessmentReport","version":"v1alpha1"}],"packageName":"trivy-operator","versionRange":">=0.32.0
      <1.0.0"},{"gvks":[{"group":"compliance.openshift.io","kind":"ComplianceCheckResult","version":"v1alpha1"},{"group":"compliance.openshift.io","kind":"ComplianceScan","version":"v1alpha1"}],"packageName":"compliance-operator","versionRange":">=1.0.0"},{"packageName":"rhacs-operator","versionRange":">=4.5.0"}]'
    capabilities: Basic Install
    categories: Security, Monitoring, Logging & Tracing
    certified: "false"
    containerImage: ghcr.io/candor-dev/candor:v0.16.0
    createdAt: "2026-11-30T00:00:00Z"
    description: Follows a new CVE from your scanner's report to its fix, and manages
      Grafana Fleet Management with custom resources
    features.operators.openshift.io/cnf: "false"
    features.operators.openshift.io/cni: "false"
    features.operators.openshift.io/csi: "false"
    features.operators.openshift.io/disconnected: "false"
    features.operators.openshift.io/fips-compliant: "false"
    features.operators.openshift.io/proxy-aware: "true"
    features.operators.openshift.io/tls-profiles: "false"
    features.operators.openshift.io/token-auth-aws: "false"
    features.operators.openshift.io/token-auth-azure: "false"
    features.operators.openshift.io/token-auth-gcp: "false"
    olm.skipRange: '>=0.0.0 <0.16.0'
    operator.openshift.io/uninstall-message: Before you uninstall Candor, delete all
      Pipelines and Collectors. Only Candor can remove their finalizers. If you delete
      a Subscription, the CRDs and the other custom resources stay in the cluster.
      If you delete a ClusterExtension, OLM v1 deletes all Findings, policies and
      Suppressions.
    operatorframework.io/initialization-resource: '{"apiVersion":"candor.dev/v1alpha1","kind":"ClusterSignalPolicy","metadata":{"name":"platform"},"spec":{"providers":["trivy","coverage"],"minSeverity":"HIGH","exploitedMinSeverity":"LOW","deadlines":{"exploitedDays":3,"criticalDays":7,"highDays":30},"explanations":{"mode":"Disabled"},"fixes":{"mode":"Suggest","scope":"Minor","rules":{"minimumAgeHours":72},"pullRequestBudget":{"windowSeconds":86400}}}}'
    operatorframework.io/suggested-namespace: candor-system
    operators.openshift.io/valid-subscription: '[]'
    operators.operatorframework.io/builder: operator-sdk-v1.42.3
    operators.operatorframework.io/internal-objects: '["explanations.candor.dev"]'
    operators.operatorframework.io/project_layout: go.kubebuilder.io/v4
    repository: https://github.com/candor-dev/candor
    support: https://github.com/candor-dev/candor/issues
  labels:
    operatorframework.io/arch.amd64: supported
    operatorframework.io/arch.arm64: supported
    operatorframework.io/arch.ppc64le: supported
    operatorframework.io/arch.s390x: supported
    operatorframework.io/os.linux: supported
  name: candor.v0.16.0
  namespace: placeholder
spec:
  apiservicedefinitions: {}
  customresourcedefinitions:
    owned:
    - description: |-
        Finding is a problem that a scanner or another tool has reported in a container, a workload or another resource. A Finding keeps its name
        across rescans and rollouts. Candor creates and updates Findings, and reverts any changes that other clients make to the spec.
      displayName: Finding
      kind: Finding
      name: findings.candor.dev
      resources:
      - kind: CronJob
        name: ""
        version: v1
      - kind: DaemonSet
        name: ""
        version: v1
      - kind: Deployment
        name: ""
        version: v1
      - kind: Event
        name: ""
        version: v1
      - kind: Job
        name: ""
        version: v1
      - kind: Pod
        name: ""
        version: v1
      - kind: ReplicaSet
        name: ""
        version: v1
      - kind: StatefulSet
        name: ""
        version: v1
      specDescriptors:
      - description: summary describes the problem in one line. Candor never uses
          an LLM to write the summary.
        displayName: Summary
        path: summary
      - description: severity is the highest severity among all entries, including
          suppressed ones.
        displayName: Severity
        path: severity
      - description: source identifies the affected resource.
        displayName: Source
        path: source
      - description: evidence contains the reported entries, such as vulnerabilities
          or failed checks.
        displayName: Evidence
        path: evidence
      - description: |-
          upgradePlan lists the most effective package upgrades. This field is unset if no unsuppressed vulnerability has a fix and the base
          image is still supported. The plan is not part of the fingerprint.
        displayName: Upgrade plan
        path: upgradePlan
      - description: |-
          observed is the state of the problem when Candor last checked the reports: StillPresent, Resolved, WorkloadGone, Stale,
          OutOfPolicy or Replaced. An empty value is equivalent to StillPresent. If the problem is no longer present, the other fields keep
          their last reported values.
        displayName: Observed
        path: observed
      - description: observedReason explains spec.observed if the latest report alone
          does not, for example because an old revision is still running.
        displayName: Observed reason
        path: observedReason
      - description: |-
          earlierDigests lists the images other than evidence.artifact that had selected entries, newest first. While a pod runs one of them
          without a report, the Finding is not resolved. This field is internal to Candor.
        displayName: Earlier digests
        path: earlierDigests
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: repository is the name of the image without the registry or tag.
        displayName: Image
        path: evidence.artifact.repository
      - description: tag is the image tag. This field is unset for images that are
          referenced by digest.
        displayName: Tag
        path: evidence.artifact.tag
      - description: critical is the number of entries with severity CRITICAL.
        displayName: Critical
        path: evidence.bySeverity.critical
      - description: high is the number of entries with severity HIGH.
        displayName: High
        path: evidence.bySeverity.high
      - description: |-
          exploitedTotal is the number of unsuppressed vulnerabilities that have known exploits. This field is set only if the exploited field
          does not list all of them.
        displayName: Known exploits
        path: evidence.exploitedTotal
      - description: fixable is the number of entries for which a fixed version is
          available.
        displayName: Fixable
        path: evidence.fixable
      - description: suppressed is the number of entries matched by Suppressions.
          These entries are still included in the total and digest fields.
        displayName: Suppressed
        path: evidence.suppressed
      - description: total is the number of entries.
        displayName: Total
        path: evidence.total
      - description: history records when each vulnerability, check or signal appeared,
          changed and was fixed.
        displayName: History
        path: history
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          missingReport is set if the Finding is waiting for a deleted report while other tools still report on the workload. This field is
          internal to Candor.
        displayName: Missing report
        path: missingReport
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          replacedDigest is the digest of the image whose replacement resolved the Finding. If a pod runs that image again, the Finding recurs.
          This field is internal to Candor.
        displayName: Replaced digest
        path: replacedDigest
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          replacedRevisions lists the ReplicaSets or ReplicationControllers that had no replicas when the Finding was resolved, newest first. If
          one of them runs again without a report, the Finding becomes stale. This field is internal to Candor.
        displayName: Replaced revisions
        path: replacedRevisions
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          replaces lists revisions of the workload that had their own Findings for this problem, newest first. This Finding continues their
          history, and their Suppressions apply to it.
        displayName: Replaces
        path: replaces
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          selection records the SignalPolicy settings that selected the entries, so that a wider policy does not cause notifications about old
          entries. The format is internal to Candor.
        displayName: Selection
        path: selection
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: container is the name of the container, if the report applies
          to a single container.
        displayName: Container
        path: source.container
      - description: kind is the kind of the workload or other audited resource.
        displayName: Kind
        path: source.kind
      - description: name is the name of the workload or other audited resource.
        displayName: Name
        path: source.name
      - description: provider identifies the type of report, such as "trivy". SignalPolicies
          select reports by provider.
        displayName: Provider
        path: source.provider
      - description: tracking holds the facts that Candor needs to interpret later
          reports. This field is internal to Candor.
        displayName: Tracking
        path: tracking
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          endOfLifeOS is the operating system of the base image, such as "debian 9.13". This field is set only if the scanner reports that the
          operating system no longer receives security updates.
        displayName: Unsupported operating system
        path: upgradePlan.endOfLifeOS
      - description: totalSteps is the number of upgrades, including those that the
          steps field omits.
        displayName: Upgrades
        path: upgradePlan.totalSteps
      - description: |-
          wasResolved is true if the Finding was resolved, but the reports no longer prove that, or no policy selects it. This field is
          internal to Candor.
        displayName: Was resolved
        path: wasResolved
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      statusDescriptors:
      - description: |-
          state summarizes verificationOutcome and the Suppressed condition. While the problem is present, the state is Open or Suppressed.
          Otherwise, it equals verificationOutcome, such as Resolved or Stale.
        displayName: State
        path: state
      - description: |-
          severity is the highest severity of the unsuppressed entries. If every entry is suppressed, this field holds the highest severity
          among all entries.
        displayName: Severity
        path: severity
      - description: |-
          verificationOutcome is the current state of the problem: StillPresent, Recurred, Resolved, WorkloadGone, Stale,
          OutOfPolicy or Replaced.
        displayName: Outcome
        path: verificationOutcome
      - description: firstSeenTime is the time when Candor first detected the problem.
        displayName: First seen
        path: firstSeenTime
      - description: |-
          dueTime is the earliest deadline of the unsuppressed entries, according to spec.deadlines in the SignalPolicies. This field is unset
          if there is no deadline, or if the Finding is suppressed or no longer open.
        displayName: Due
        path: dueTime
      - description: clusterPolicies lists the ClusterSignalPolicies that apply to
          the Finding's resource and provider, in alphabetical order.
        displayName: Cluster policies
        path: clusterPolicies
      - description: conditions contains the Verified, Suppressed and Explained conditions.
          A Finding with a deadline also has the Overdue condition.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: |-
          fingerprint identifies the Finding's current content. To suppress the Finding until its content changes, copy this value to
          spec.fingerprint in a Suppression.
        displayName: Fingerprint
        path: fingerprint
      - description: hypotheses lists the possible causes that the LLM suggested,
          in the LLM's order.
        displayName: Hypotheses
        path: hypotheses
      - description: cause describes what is at risk and under which conditions, or
          the likely cause of an error.
        displayName: Cause
        path: hypotheses[0].cause
      - description: confidence is the LLM's confidence in the hypothesis, as a percentage.
        displayName: Confidence (%)
        path: hypotheses[0].confidence
      - description: rationale explains the hypothesis with references to the evidence.
        displayName: Rationale
        path: hypotheses[0].rationale
      - description: lastChangeTime is the time when the Finding's outcome, severity,
          suppression state, known exploits or deadline state last changed.
        displayName: Last change
        path: lastChangeTime
      - description: timesRecurred is the number of times the problem has reappeared
          after it was resolved or its workload was deleted.
        displayName: Times recurred
        path: timesRecurred
      version: v1alpha1
    - description: |-
        SignalPolicy defines which problems in its namespace become Findings. It also configures explanations and notifications for those
        Findings. If several SignalPolicies select the same provider, Candor applies the least restrictive of their filters.
      displayName: Signal Policy
      kind: SignalPolicy
      name: signalpolicies.candor.dev
      resources:
      - kind: Event
        name: ""
        version: v1
      - kind: Finding
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: |-
          budget limits the namespace's LLM usage. If several SignalPolicies in the namespace set a budget, all of the budgets apply. If no
          SignalPolicy sets a budget, the OperatingPolicy's defaultNamespaceBudget applies. Omitted fields also take their values from
          defaultNamespaceBudget.
        displayName: LLM budget
        path: budget
      - description: maxCalls is the maximum number of requests to the LLM.
        displayName: Maximum requests
        path: budget.maxCalls
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          maxCost is the maximum cost, in the currency of the OperatingPolicy's spec.model.prices. This limit applies only if prices are
          configured.
        displayName: Maximum cost
        path: budget.maxCost
      - description: maxCostMicros is deprecated. Use maxCost instead.
        displayName: maxCostMicros (deprecated)
        path: budget.maxCostMicros
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: maxTokens is the maximum number of input and output tokens combined.
        displayName: Maximum tokens
        path: budget.maxTokens
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          windowSeconds is the length of the budget window in seconds. In a SignalPolicy, this field defaults to the OperatingPolicy's
          defaultNamespaceBudget.windowSeconds. If no window is configured, Candor uses 86400 (24 hours). The maximum is 2678400 (31 days).
          If you specify a larger value, Candor uses the maximum.
        displayName: Window in seconds
        path: budget.windowSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          deadlines defines the number of days allowed to resolve Findings of each severity. If several SignalPolicies select a Finding, the
          earliest deadline applies.
        displayName: Deadlines
        path: deadlines
      - description: enrichment is deprecated. Use explanations instead.
        displayName: enrichment (deprecated)
        path: enrichment
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: explanations contains the settings for LLM explanations. Candor
          generates explanations only if a model is configured.
        displayName: Explanations
        path: explanations
      - description: |-
          mode controls whether requests are sent to the LLM. In Active mode, Candor sends them. In Audit mode, Candor records the requests in
          Explanations but does not send them. In Disabled mode, Candor does not create Explanations. Defaults to Active.
        displayName: Mode
        path: explanations.mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Active
        - urn:alm:descriptor:com.tectonic.ui:select:Audit
        - urn:alm:descriptor:com.tectonic.ui:select:Disabled
      - description: |-
          sharing is the scope within which Findings with identical content share an explanation. With Cluster, explanations are shared across
          all namespaces. With Namespace, they are shared within one namespace. With None, they are not shared. Requests for shared
          explanations do not include workload, container or namespace names. Defaults to Cluster.
        displayName: Sharing
        path: explanations.sharing
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Cluster
        - urn:alm:descriptor:com.tectonic.ui:select:Namespace
        - urn:alm:descriptor:com.tectonic.ui:select:None
      - description: |-
          exploitedMinSeverity is the minimum severity for vulnerabilities with known exploits. To include these vulnerabilities even if their
          severity is below minSeverity, set this field to a lower value than minSeverity. This field takes effect only if spec.exploitData.kev
          is set in the OperatingPolicy. Defaults to minSeverity.
        displayName: Minimum severity of exploited vulnerabilities
        path: exploitedMinSeverity
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:LOW
        - urn:alm:descriptor:com.tectonic.ui:select:MEDIUM
        - urn:alm:descriptor:com.tectonic.ui:select:HIGH
        - urn:alm:descriptor:com.tectonic.ui:select:CRITICAL
      - description: fixes configures the search for images that remove vulnerabilities.
          It requires the trivy or rhacs provider.
        displayName: Fixes
        path: fixes
      - description: |-
          after makes the namespace's updates wait until staging has run the version. Only the namespaces that share a ClusterSignalPolicy with
          this one can be staging.
        displayName: Update staging first
        path: fixes.after
      - description: |-
          clusters lists the staging clusters by their CANDOR_CLUSTER_NAME. Such a cluster writes the result of an update into its merged pull
          request, so both clusters need the mode PullRequest and the same repository.
        displayName: Staging clusters
        path: fixes.after.clusters
      - description: hours is the time for which staging must have run a version.
          Defaults to 24.
        displayName: Hours in staging
        path: fixes.after.hours
      - description: namespaceSelector selects the staging namespaces in this cluster
          by their labels.
        displayName: Staging namespaces
        path: fixes.after.namespaceSelector
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:selector:core:v1:Namespace
      - description: merge lets Candor merge its own routine pull requests. It requires
          after. If this field is unset, Candor merges nothing.
        displayName: Merge routine fixes
        path: fixes.merge
      - description: |-
          namespaceSelector selects the namespaces whose pull requests Candor can merge. A ClusterSignalPolicy requires this field. In a
          SignalPolicy, it defaults to the policy's namespace.
        displayName: Namespaces to merge for
        path: fixes.merge.namespaceSelector
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:selector:core:v1:Namespace
      - description: |-
          schedule is a cron expression that matches each minute in which Candor can merge. Defaults to "* 9-14 * * MON-THU", which is from
          09:00 to 14:59, Monday to Thursday.
        displayName: Schedule for merges
        path: fixes.merge.schedule
      - description: scope is Patch or Minor, and is the largest update that Candor
          merges. Defaults to Patch.
        displayName: Largest update to merge
        path: fixes.merge.scope
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Patch
        - urn:alm:descriptor:com.tectonic.ui:select:Minor
      - description: timeZone is the time zone of the schedule, such as "Europe/Berlin".
          Defaults to UTC.
        displayName: Time zone of the schedule
        path: fixes.merge.timeZone
      - description: |-
          mode is Disabled, Suggest or PullRequest. With Suggest, Candor lists the tags of vulnerable images, has the scanner scan newer
          ones, and records the results in ImageUpdates. With PullRequest, Candor also opens pull requests in spec.gitOpsRepo. Defaults to
          Disabled.
        displayName: Mode
        path: fixes.mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Disabled
        - urn:alm:descriptor:com.tectonic.ui:select:Suggest
        - urn:alm:descriptor:com.tectonic.ui:select:PullRequest
      - description: |-
          scope is Patch or Minor. With Patch, 1.27.1 can become 1.27.5. With Minor, it can also become 1.28.0. Candor never changes the major
          version in a tag. Defaults to Patch.
        displayName: Scope
        path: fixes.scope
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Patch
        - urn:alm:descriptor:com.tectonic.ui:select:Minor
      - description: gitOpsRepo is the Git repository for pull requests. Candor contacts
          it only if fixes.mode is PullRequest.
        displayName: Git repository
        path: gitOpsRepo
      - description: |-
          ignoreUnfixed controls whether Candor excludes vulnerabilities for which no fixed version is available. This field has no effect on
          failed checks or exposed secrets.
        displayName: Ignore unfixed vulnerabilities
        path: ignoreUnfixed
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: minSeverity is the minimum severity an entry must have to be
          included in a Finding. Defaults to HIGH.
        displayName: Minimum severity
        path: minSeverity
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:LOW
        - urn:alm:descriptor:com.tectonic.ui:select:MEDIUM
        - urn:alm:descriptor:com.tectonic.ui:select:HIGH
        - urn:alm:descriptor:com.tectonic.ui:select:CRITICAL
      - description: onlyFixable is deprecated. Use ignoreUnfixed instead.
        displayName: onlyFixable (deprecated)
        path: onlyFixable
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          providers lists the types of reports to read, such as "trivy", "trivy/config" or "webhook". Unknown providers are reported in the
          Ready condition.
        displayName: Providers
        path: providers
      - description: |-
          pullRequestBudget limits the number of pull requests that Candor opens for the namespace. Defaults to 1 per 24 hours.
          Without maxPullRequests, fixes for exploits have a limit of 2, and no limit in the week after the KEV catalog added them.
          The default limits skip the pull requests that Candor merges, and releases that staging has proven.
        displayName: Pull request budget
        path: pullRequestBudget
      - description: sinks lists the destinations for notifications.
        displayName: Notification sinks
        path: sinks
      - description: signingKeyFrom is deprecated. Use signingKeySecretRef instead.
        displayName: signingKeyFrom (deprecated)
        path: sinks[0].signingKeyFrom
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: urlFrom is deprecated. Use urlSecretRef instead.
        displayName: urlFrom (deprecated)
        path: sinks[0].urlFrom
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          unknownSeverity is the severity to assume for entries with no reported severity. Defaults to Ignore, which excludes these entries.
          The values Low and High are deprecated. Use LOW and HIGH instead.
        displayName: Unknown severity
        path: unknownSeverity
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Ignore
        - urn:alm:descriptor:com.tectonic.ui:select:LOW
        - urn:alm:descriptor:com.tectonic.ui:select:MEDIUM
        - urn:alm:descriptor:com.tectonic.ui:select:HIGH
        - urn:alm:descriptor:com.tectonic.ui:select:CRITICAL
      - description: |-
          webhook is an endpoint that receives each notification as a JSON document. If the endpoint's URL contains credentials, use spec.sinks
          instead.
        displayName: Webhook
        path: webhook
      - description: |-
          webhookReceiver configures the HTTPS endpoint that accepts signals from other tools. To enable the endpoint, also add "webhook" to
          spec.providers.
        displayName: Signal receiver
        path: webhookReceiver
      - description: staleAfter is deprecated. Use staleAfterHours instead.
        displayName: staleAfter (deprecated)
        path: webhookReceiver.staleAfter
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      statusDescriptors:
      - description: budget is the namespace's LLM usage. This field is unset if no
          model is configured, and in a ClusterSignalPolicy.
        displayName: LLM budget
        path: budget
      - description: |-
          conditions contains the Ready and ProviderAvailable conditions, and may also contain Notifying, Receiving, ReceiverFull,
          BudgetExhausted, MemoryLimitReached, FieldsWithoutEffect, FixesBlocked, GitAvailable and InstallationIncomplete.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: |-
          coverage counts the running containers and those with a current vulnerability report. This field is set only if the policy selects
          the coverage provider. New containers and missing reports are counted after the manager's --evidence-grace.
        displayName: Coverage
        path: coverage
      - description: findings is the number of Findings that the SignalPolicy selects,
          including those that are no longer open.
        displayName: Findings
        path: findings
      - description: |-
          omitted counts the problems in the selected providers' reports that Candor could not rate, read or store. Entries that minSeverity or
          ignoreUnfixed excludes are not counted. Counts decrease with a delay of 5 minutes, because scanners delete reports during a rescan.
        displayName: Omitted
        path: omitted
      - description: openFindings is the number of selected Findings that are open
          and not suppressed.
        displayName: Open Findings
        path: openFindings
      - description: overdueFindings is the number of open Findings whose status.dueTime
          has passed.
        displayName: Overdue Findings
        path: overdueFindings
      - description: pendingExplanations is the number of pending Explanations for
          this SignalPolicy's open Findings.
        displayName: Pending Explanations
        path: pendingExplanations
      version: v1alpha1
    - description: |-
        Suppression records a decision to ignore entire Findings or individual entries, such as a single vulnerability. A Suppression applies
        only to Findings in the same namespace. Suppressed entries have no deadline, and sinks are not notified of their changes.
      displayName: Suppression
      kind: Suppression
      name: suppressions.candor.dev
      resources:
      - kind: Event
        name: ""
        version: v1
      - kind: Finding
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: 'category is the result of triage: FalsePositive, AcceptedRisk
          or NotAffected. The category determines the status in an OpenVEX export.'
        displayName: Category
        path: category
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:FalsePositive
        - urn:alm:descriptor:com.tectonic.ui:select:AcceptedRisk
        - urn:alm:descriptor:com.tectonic.ui:select:NotAffected
      - description: |-
          expiresAt is the time when the Suppression expires. If unset, the Suppression does not expire unless the OperatingPolicy sets a
          maximum age.
        displayName: Expires at
        path: expiresAt
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: |-
          fingerprint selects the Finding whose status.fingerprint matches this value. If the Finding's content changes, the Suppression no
          longer matches.
        displayName: Fingerprint
        path: fingerprint
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: |-
          imageRepositories selects entries by image repository, such as library/nginx. You can omit the registry. A pattern such as
          quay.io/prometheus/* selects all repositories under that path.
        displayName: Image repositories
        path: imageRepositories
      - description: |-
          justification is the OpenVEX justification for an export, such as vulnerable_code_not_in_execute_path. If category is unset, a
          justification implies NotAffected. If category is AcceptedRisk, the justification is ignored.
        displayName: Justification
        path: justification
      - description: |-
          packages selects entries by package name, such as openssl, or by name and installed version, such as openssl@3.0.1-r0. A package
          URL such as pkg:npm/lodash also selects the type, and pkg:npm/* selects all packages of that type.
        displayName: Packages
        path: packages
      - description: reason explains why the problem is suppressed. This text appears
          in the Suppressed condition of each suppressed Finding.
        displayName: Reason
        path: reason
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: state is deprecated. Use category instead.
        displayName: state (deprecated)
        path: state
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          untilFixAvailable selects only vulnerabilities in packages for which no fixed version is reported. When a fix is published, the entry
          is no longer suppressed. Defaults to false.
        displayName: Until a fix is available
        path: untilFixAvailable
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: vulnerabilityIDs selects entries by vulnerability or check ID,
          such as CVE-2024-1234.
        displayName: Vulnerability IDs
        path: vulnerabilityIDs
      - description: workload selects the Findings for a specific workload.
        displayName: Workload
        path: workload
      statusDescriptors:
      - description: conditions contains the Ready and Expired conditions.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: exampleFinding is the name of one of the suppressed Findings.
          In a ClusterSuppression, the format is NAMESPACE/NAME.
        displayName: Example
        path: exampleFinding
      - description: |-
          expirationTime is the time when the Suppression expires. This is either spec.expiresAt or the time when the Suppression reaches the
          maximum age set in the OperatingPolicy, whichever comes first.
        displayName: Expires
        path: expirationTime
      - description: findings is the number of Findings that are fully or partially
          suppressed.
        displayName: Findings
        path: findings
      - description: |-
          ignoredProviders lists the providers on whose Findings the Suppression has no effect, because a ClusterSignalPolicy sets
          spec.ignoreSuppressions. This field is unset for a ClusterSuppression.
        displayName: Ignored providers
        path: ignoredProviders
      version: v1alpha1
    - description: |-
        ClusterSignalPolicy acts as an additional SignalPolicy in all namespaces, or in those that match a selector. It can also select problems
        in cluster-scoped resources. Its name appears in the Findings that it selects.
      displayName: Cluster Signal Policy
      kind: ClusterSignalPolicy
      name: clustersignalpolicies.candor.dev
      resources:
      - kind: Finding
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: |-
          builtInRoles controls whether Candor includes the roles and bindings that Kubernetes creates: cluster-admin, admin, edit, view, and
          those whose names start with "system:" or "kubeadm:". In namespaces other than kube-system and kube-public, all Roles are included.
        displayName: Include built-in roles
        path: builtInRoles
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: |-
          clusterResources controls whether Candor also reads the providers' reports about cluster-scoped resources, such as ClusterRoles and
          Nodes. Their Findings are stored in status.clusterResourceNamespace, regardless of namespaceSelector.
        displayName: Include cluster-scoped resources
        path: clusterResources
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: |-
          deadlines defines the number of days allowed to resolve Findings of each severity. If several policies select a Finding, the
          earliest deadline applies.
        displayName: Deadlines
        path: deadlines
      - description: |-
          explanations enables LLM explanations, which count against each namespace's budget. If unset, Findings are explained only where a
          SignalPolicy enables explanations. If set, the most restrictive settings of all policies apply.
        displayName: Explanations
        path: explanations
      - description: |-
          mode controls whether requests are sent to the LLM. In Active mode, Candor sends them. In Audit mode, Candor records the requests in
          Explanations but does not send them. In Disabled mode, Candor does not create Explanations. Defaults to Active.
        displayName: Mode
        path: explanations.mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Active
        - urn:alm:descriptor:com.tectonic.ui:select:Audit
        - urn:alm:descriptor:com.tectonic.ui:select:Disabled
      - description: |-
          sharing is the scope within which Findings with identical content share an explanation. With Cluster, explanations are shared across
          all namespaces. With Namespace, they are shared within one namespace. With None, they are not shared. Requests for shared
          explanations do not include workload, container or namespace names. Defaults to Cluster.
        displayName: Sharing
        path: explanations.sharing
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Cluster
        - urn:alm:descriptor:com.tectonic.ui:select:Namespace
        - urn:alm:descriptor:com.tectonic.ui:select:None
      - description: |-
          exploitedMinSeverity is the minimum severity for vulnerabilities with known exploits. To include these vulnerabilities even if their
          severity is below minSeverity, set this field to a lower value than minSeverity. This field takes effect only if spec.exploitData.kev
          is set in the OperatingPolicy. Defaults to minSeverity.
        displayName: Minimum severity of exploited vulnerabilities
        path: exploitedMinSeverity
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:LOW
        - urn:alm:descriptor:com.tectonic.ui:select:MEDIUM
        - urn:alm:descriptor:com.tectonic.ui:select:HIGH
        - urn:alm:descriptor:com.tectonic.ui:select:CRITICAL
      - description: |-
          fixes configures the search for images that remove vulnerabilities. It requires the trivy or rhacs provider, and does not apply to a
          namespace in which a SignalPolicy sets spec.fixes.
        displayName: Fixes
        path: fixes
      - description: after makes the updates outside staging wait until staging has
          run the version.
        displayName: Update staging first
        path: fixes.after
      - description: |-
          clusters lists the staging clusters by their CANDOR_CLUSTER_NAME. Such a cluster writes the result of an update into its merged pull
          request, so both clusters need the mode PullRequest and the same repository.
        displayName: Staging clusters
        path: fixes.after.clusters
      - description: hours is the time for which staging must have run a version.
          Defaults to 24.
        displayName: Hours in staging
        path: fixes.after.hours
      - description: namespaceSelector selects the staging namespaces in this cluster
          by their labels.
        displayName: Staging namespaces
        path: fixes.after.namespaceSelector
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:selector:core:v1:Namespace
      - description: merge lets Candor merge its own routine pull requests. It requires
          after. If this field is unset, Candor merges nothing.
        displayName: Merge routine fixes
        path: fixes.merge
      - description: |-
          namespaceSelector selects the namespaces whose pull requests Candor can merge. A ClusterSignalPolicy requires this field. In a
          SignalPolicy, it defaults to the policy's namespace.
        displayName: Namespaces to merge for
        path: fixes.merge.namespaceSelector
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:selector:core:v1:Namespace
      - description: |-
          schedule is a cron expression that matches each minute in which Candor can merge. Defaults to "* 9-14 * * MON-THU", which is from
          09:00 to 14:59, Monday to Thursday.
        displayName: Schedule for merges
        path: fixes.merge.schedule
      - description: scope is Patch or Minor, and is the largest update that Candor
          merges. Defaults to Patch.
        displayName: Largest update to merge
        path: fixes.merge.scope
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Patch
        - urn:alm:descriptor:com.tectonic.ui:select:Minor
      - description: timeZone is the time zone of the schedule, such as "Europe/Berlin".
          Defaults to UTC.
        displayName: Time zone of the schedule
        path: fixes.merge.timeZone
      - description: |-
          mode is Disabled, Suggest or PullRequest. With Suggest, Candor lists the tags of vulnerable images, has the scanner scan newer
          ones, and records the results in ImageUpdates. With PullRequest, Candor also opens pull requests in the repository from which Flux or
          Argo CD deploys the workload. Defaults to Disabled.
        displayName: Mode
        path: fixes.mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Disabled
        - urn:alm:descriptor:com.tectonic.ui:select:Suggest
        - urn:alm:descriptor:com.tectonic.ui:select:PullRequest
      - description: |-
          repositories lists the Git repositories that Candor may change, such as "github.com/shop/*". In the path, "*" matches any characters
          but "/", and a final "/**" matches all subgroups. All items must name the same server, which is reached by HTTPS unless they start
          with "http://". The OperatingPolicy's spec.allowedGitHosts must include the server. The mode PullRequest requires this field.
        displayName: Git repositories
        path: fixes.repositories
      - description: |-
          scope is Patch or Minor. With Patch, 1.27.1 can become 1.27.5. With Minor, it can also become 1.28.0. Candor never changes the major
          version in a tag. Defaults to Patch.
        displayName: Scope
        path: fixes.scope
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Patch
        - urn:alm:descriptor:com.tectonic.ui:select:Minor
      - description: |-
          ignoreSuppressions makes Candor ignore namespaced Suppressions for the Findings that this policy selects.
          The setting also affects other policies that select these Findings. ClusterSuppressions and VEXSources still apply.
        displayName: Ignore namespaced Suppressions
        path: ignoreSuppressions
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: |-
          ignoreUnfixed controls whether Candor excludes vulnerabilities for which no fixed version is available. This field has no effect on
          failed checks or exposed secrets.
        displayName: Ignore unfixed vulnerabilities
        path: ignoreUnfixed
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: minSeverity is the minimum severity an entry must have to be
          included in a Finding. Defaults to HIGH.
        displayName: Minimum severity
        path: minSeverity
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:LOW
        - urn:alm:descriptor:com.tectonic.ui:select:MEDIUM
        - urn:alm:descriptor:com.tectonic.ui:select:HIGH
        - urn:alm:descriptor:com.tectonic.ui:select:CRITICAL
      - description: namespaceSelector selects namespaces by their labels. If unset,
          all namespaces are selected.
        displayName: Namespace selector
        path: namespaceSelector
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:selector:core:v1:Namespace
      - description: |-
          providers lists the types of reports to read, such as "trivy" or "trivy/config". The value "webhook" selects the Findings for signals
          that SignalPolicies receive. Unknown providers are reported in the Ready condition.
        displayName: Providers
        path: providers
      - description: |-
          sinks lists the destinations for notifications. Each message covers all selected namespaces. Candor reads the sinks' Secrets from
          status.clusterResourceNamespace.
        displayName: Notification sinks
        path: sinks
      - description: signingKeyFrom is deprecated. Use signingKeySecretRef instead.
        displayName: signingKeyFrom (deprecated)
        path: sinks[0].signingKeyFrom
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: urlFrom is deprecated. Use urlSecretRef instead.
        displayName: urlFrom (deprecated)
        path: sinks[0].urlFrom
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          unknownSeverity is the severity to assume for entries with no reported severity. Defaults to Ignore, which excludes these entries.
          The values Low and High are deprecated. Use LOW and HIGH instead.
        displayName: Unknown severity
        path: unknownSeverity
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Ignore
        - urn:alm:descriptor:com.tectonic.ui:select:LOW
        - urn:alm:descriptor:com.tectonic.ui:select:MEDIUM
        - urn:alm:descriptor:com.tectonic.ui:select:HIGH
        - urn:alm:descriptor:com.tectonic.ui:select:CRITICAL
      statusDescriptors:
      - description: budget is the namespace's LLM usage. This field is unset if no
          model is configured, and in a ClusterSignalPolicy.
        displayName: LLM budget
        path: budget
      - description: |-
          clusterResourceNamespace is the namespace of this policy's Secrets and scan Jobs, and of the Findings about cluster-scoped resources.
          The manager's --cluster-resource-namespace flag sets it, and defaults to the manager's namespace.
        displayName: Cluster resource namespace
        path: clusterResourceNamespace
      - description: |-
          conditions contains the Ready and ProviderAvailable conditions, and may also contain Notifying, Receiving, ReceiverFull,
          BudgetExhausted, MemoryLimitReached, FieldsWithoutEffect, FixesBlocked, GitAvailable and InstallationIncomplete.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: |-
          coverage counts the running containers and those with a current vulnerability report. This field is set only if the policy selects
          the coverage provider. New containers and missing reports are counted after the manager's --evidence-grace.
        displayName: Coverage
        path: coverage
      - description: excludedBuiltInRoles is the number of reported roles and bindings
          that are excluded because spec.builtInRoles is false.
        displayName: Excluded built-in roles
        path: excludedBuiltInRoles
      - description: findings is the number of Findings that the SignalPolicy selects,
          including those that are no longer open.
        displayName: Findings
        path: findings
      - description: namespaces is the number of selected namespaces.
        displayName: Namespaces
        path: namespaces
      - description: |-
          omitted counts the problems in the selected providers' reports that Candor could not rate, read or store. Entries that minSeverity or
          ignoreUnfixed excludes are not counted. Counts decrease with a delay of 5 minutes, because scanners delete reports during a rescan.
        displayName: Omitted
        path: omitted
      - description: openFindings is the number of selected Findings that are open
          and not suppressed.
        displayName: Open Findings
        path: openFindings
      - description: overdueFindings is the number of open Findings whose status.dueTime
          has passed.
        displayName: Overdue Findings
        path: overdueFindings
      - description: pendingExplanations is the number of pending Explanations for
          this SignalPolicy's open Findings.
        displayName: Pending Explanations
        path: pendingExplanations
      version: v1alpha1
    - description: |-
        ClusterSuppression is a Suppression for all namespaces, or for those that match a selector. Its name and reason appear in the Findings
        that it suppresses.
      displayName: Cluster Suppression
      kind: ClusterSuppression
      name: clustersuppressions.candor.dev
      resources:
      - kind: Finding
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: 'category is the result of triage: FalsePositive, AcceptedRisk
          or NotAffected. The category determines the status in an OpenVEX export.'
        displayName: Category
        path: category
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:FalsePositive
        - urn:alm:descriptor:com.tectonic.ui:select:AcceptedRisk
        - urn:alm:descriptor:com.tectonic.ui:select:NotAffected
      - description: |-
          expiresAt is the time when the Suppression expires. If unset, the Suppression does not expire unless the OperatingPolicy sets a
          maximum age.
        displayName: Expires at
        path: expiresAt
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: |-
          fingerprint selects the Finding whose status.fingerprint matches this value. If the Finding's content changes, the Suppression no
          longer matches.
        displayName: Fingerprint
        path: fingerprint
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: |-
          imageRepositories selects entries by image repository, such as library/nginx. You can omit the registry. A pattern such as
          quay.io/prometheus/* selects all repositories under that path.
        displayName: Image repositories
        path: imageRepositories
      - description: |-
          justification is the OpenVEX justification for an export, such as vulnerable_code_not_in_execute_path. If category is unset, a
          justification implies NotAffected. If category is AcceptedRisk, the justification is ignored.
        displayName: Justification
        path: justification
      - description: namespaceSelector selects namespaces by their labels. If unset,
          all namespaces are selected.
        displayName: Namespace selector
        path: namespaceSelector
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:selector:core:v1:Namespace
      - description: |-
          packages selects entries by package name, such as openssl, or by name and installed version, such as openssl@3.0.1-r0. A package
          URL such as pkg:npm/lodash also selects the type, and pkg:npm/* selects all packages of that type.
        displayName: Packages
        path: packages
      - description: reason explains why the problem is suppressed. This text appears
          in the Suppressed condition of each suppressed Finding.
        displayName: Reason
        path: reason
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: state is deprecated. Use category instead.
        displayName: state (deprecated)
        path: state
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          untilFixAvailable selects only vulnerabilities in packages for which no fixed version is reported. When a fix is published, the entry
          is no longer suppressed. Defaults to false.
        displayName: Until a fix is available
        path: untilFixAvailable
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: vulnerabilityIDs selects entries by vulnerability or check ID,
          such as CVE-2024-1234.
        displayName: Vulnerability IDs
        path: vulnerabilityIDs
      - description: workload selects the Findings for a specific workload.
        displayName: Workload
        path: workload
      statusDescriptors:
      - description: conditions contains the Ready and Expired conditions.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: exampleFinding is the name of one of the suppressed Findings.
          In a ClusterSuppression, the format is NAMESPACE/NAME.
        displayName: Example
        path: exampleFinding
      - description: |-
          expirationTime is the time when the Suppression expires. This is either spec.expiresAt or the time when the Suppression reaches the
          maximum age set in the OperatingPolicy, whichever comes first.
        displayName: Expires
        path: expirationTime
      - description: findings is the number of Findings that are fully or partially
          suppressed.
        displayName: Findings
        path: findings
      - description: |-
          ignoredProviders lists the providers on whose Findings the Suppression has no effect, because a ClusterSignalPolicy sets
          spec.ignoreSuppressions. This field is unset for a ClusterSuppression.
        displayName: Ignored providers
        path: ignoredProviders
      version: v1alpha1
    - description: |-
        VEXSource suppresses the vulnerabilities that an OpenVEX document declares not_affected or fixed. It applies to the listed image
        repositories in all namespaces.
      displayName: VEX Source
      kind: VEXSource
      name: vexsources.candor.dev
      resources:
      - kind: ConfigMap
        name: ""
        version: v1
      - kind: Finding
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: allowExploited allows the document to suppress vulnerabilities
          that are in the KEV catalog. Defaults to false.
        displayName: Allow known exploits
        path: allowExploited
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: configMapRef refers to a ConfigMap from which Candor reads the
          document once a minute.
        displayName: ConfigMap
        path: configMapRef
      - description: |-
          imageRepositories lists the repositories to which the document can apply, without tags or digests. A pattern such as
          quay.io/prometheus/* selects all repositories under that path.
        displayName: Image repositories
        path: imageRepositories
      - description: mirrors maps the names of copied images to the names in the document.
          The copies must also be listed in imageRepositories.
        displayName: Mirrors
        path: mirrors
      - description: |-
          url is the URL from which Candor downloads the document once an hour. The document can be up to 2 MiB. Link-local addresses are
          rejected.
        displayName: URL
        path: url
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      statusDescriptors:
      - description: author is the author of the document. Candor does not verify
          the author.
        displayName: Author
        path: author
      - description: conditions contains the Ready condition.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: counts contains the numbers of matched, unmatched and unsupported
          statements.
        displayName: Counts
        path: counts
      - description: |-
          expirationTime is set while the document is missing or invalid. The last valid document applies until this time, which is 30 days
          after the first failure.
        displayName: Expires
        path: expirationTime
      - description: findings is the number of Findings that are fully or partially
          suppressed.
        displayName: Findings
        path: findings
      - description: statements lists the supported statements.
        displayName: Statements
        path: statements
      version: v1alpha1
    - description: |-
        OperatingPolicy contains the cluster-wide settings: the LLM configuration, LLM budgets, exploit data sources and Suppression limits. A
        cluster can have only one OperatingPolicy, which must be named "default". Without an OperatingPolicy, the default budgets apply.
      displayName: Operating Policy
      kind: OperatingPolicy
      name: operatingpolicies.candor.dev
      resources:
      - kind: Event
        name: ""
        version: v1
      - kind: Explanation
        name: ""
        version: v1alpha1
      - kind: SignalPolicy
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: |-
          allowedGitHosts lists the Git servers to which Candor can send tokens and pull requests, such as "github.com" or
          "git.example.com:8443". If empty, Candor opens no pull requests.
        displayName: Allowed Git hosts
        path: allowedGitHosts
      - description: budget limits LLM usage across the cluster. Omitted limits default
          to 200 requests and 1,000,000 tokens per 24 hours.
        displayName: Cluster budget
        path: budget
      - description: maxCalls is the maximum number of requests to the LLM.
        displayName: Maximum requests
        path: budget.maxCalls
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          maxCost is the maximum cost, in the currency of the OperatingPolicy's spec.model.prices. This limit applies only if prices are
          configured.
        displayName: Maximum cost
        path: budget.maxCost
      - description: maxCostMicros is deprecated. Use maxCost instead.
        displayName: maxCostMicros (deprecated)
        path: budget.maxCostMicros
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: maxTokens is the maximum number of input and output tokens combined.
        displayName: Maximum tokens
        path: budget.maxTokens
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          windowSeconds is the length of the budget window in seconds. In a SignalPolicy, this field defaults to the OperatingPolicy's
          defaultNamespaceBudget.windowSeconds. If no window is configured, Candor uses 86400 (24 hours). The maximum is 2678400 (31 days).
          If you specify a larger value, Candor uses the maximum.
        displayName: Window in seconds
        path: budget.windowSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          defaultNamespaceBudget is the budget for namespaces whose SignalPolicies do not set one. Omitted limits default to 50 requests and
          250,000 tokens per 24 hours. SignalPolicies can set higher limits. To enforce a limit that SignalPolicies cannot override, use
          spec.budget.
        displayName: Default namespace budget
        path: defaultNamespaceBudget
      - description: maxCalls is the maximum number of requests to the LLM.
        displayName: Maximum requests
        path: defaultNamespaceBudget.maxCalls
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          maxCost is the maximum cost, in the currency of the OperatingPolicy's spec.model.prices. This limit applies only if prices are
          configured.
        displayName: Maximum cost
        path: defaultNamespaceBudget.maxCost
      - description: maxCostMicros is deprecated. Use maxCost instead.
        displayName: maxCostMicros (deprecated)
        path: defaultNamespaceBudget.maxCostMicros
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: maxTokens is the maximum number of input and output tokens combined.
        displayName: Maximum tokens
        path: defaultNamespaceBudget.maxTokens
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          windowSeconds is the length of the budget window in seconds. In a SignalPolicy, this field defaults to the OperatingPolicy's
          defaultNamespaceBudget.windowSeconds. If no window is configured, Candor uses 86400 (24 hours). The maximum is 2678400 (31 days).
          If you specify a larger value, Candor uses the maximum.
        displayName: Window in seconds
        path: defaultNamespaceBudget.windowSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          exploitData configures the sources of data about exploited vulnerabilities. If unset, Findings do not include exploit data or EPSS
          scores.
        displayName: Exploit data
        path: exploitData
      - description: epss is the source of FIRST's Exploit Prediction Scoring System
          (EPSS) scores, in CSV format.
        displayName: EPSS scores
        path: exploitData.epss
      - description: |-
          kev is the source of CISA's Known Exploited Vulnerabilities (KEV) catalog, in JSON or CSV format. Each vulnerability in a custom
          catalog must include cveID and dateAdded.
        displayName: KEV catalog
        path: exploitData.kev
      - description: |-
          mode controls whether requests are sent to the LLM. In Audit mode, Candor records requests in Explanations but does not send them.
          It also changes no Git repository, and merges nothing. Switching to Audit takes effect immediately. Defaults to Active.
        displayName: Mode
        path: mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Active
        - urn:alm:descriptor:com.tectonic.ui:select:Audit
      - description: |-
          model configures the LLM used to explain Findings. Defaults to the model set by the manager's --llm-provider and --llm-model flags.
          If no model is configured, Candor does not generate explanations.
        displayName: Model
        path: model
      - description: |-
          baseURL is the base URL of the LLM service's API. For OpenAI-compatible servers, the URL usually ends with /v1. Defaults to the
          provider's public API. Candor rejects link-local addresses and does not follow redirects.
        displayName: Base URL
        path: model.baseURL
      - description: maxConcurrent is the maximum number of concurrent requests. Defaults
          to 2.
        displayName: Maximum concurrent requests
        path: model.maxConcurrent
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          maxOutputTokens is the maximum length of a response in tokens, including the model's reasoning. For reasoning models, set at least
          4096. Defaults to 1024.
        displayName: Maximum output tokens
        path: model.maxOutputTokens
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: name is the model's name in the provider's API.
        displayName: Name
        path: model.name
      - description: prices specifies the model's token pricing. If unset, Candor
          does not calculate costs.
        displayName: Prices
        path: model.prices
      - description: inputMicros is deprecated. Use inputPerMillionTokens instead.
        displayName: inputMicros (deprecated)
        path: model.prices.inputMicros
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: outputMicros is deprecated. Use outputPerMillionTokens instead.
        displayName: outputMicros (deprecated)
        path: model.prices.outputMicros
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          provider is the LLM API to use: Anthropic or OpenAI. For Ollama, vLLM and other OpenAI-compatible servers, use OpenAI and set
          baseURL.
        displayName: LLM provider
        path: model.provider
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Anthropic
        - urn:alm:descriptor:com.tectonic.ui:select:OpenAI
      - description: |-
          reasoningEffort controls how much the model reasons before it responds: None, Low, Medium or High. The LLM service rejects values
          that the model does not support. If unset, the model's default applies.
        displayName: Reasoning effort
        path: model.reasoningEffort
      - description: timeoutSeconds is the request timeout in seconds. Defaults to
          60.
        displayName: Timeout in seconds
        path: model.timeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: tokenLimit is deprecated. Use tokenLimitParameter instead.
        displayName: tokenLimit (deprecated)
        path: model.tokenLimit
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: namespaceBudget is deprecated. Use defaultNamespaceBudget instead.
        displayName: namespaceBudget (deprecated)
        path: namespaceBudget
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: maxCalls is the maximum number of requests to the LLM.
        displayName: Maximum requests
        path: namespaceBudget.maxCalls
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          maxCost is the maximum cost, in the currency of the OperatingPolicy's spec.model.prices. This limit applies only if prices are
          configured.
        displayName: Maximum cost
        path: namespaceBudget.maxCost
      - description: maxCostMicros is deprecated. Use maxCost instead.
        displayName: maxCostMicros (deprecated)
        path: namespaceBudget.maxCostMicros
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: maxTokens is the maximum number of input and output tokens combined.
        displayName: Maximum tokens
        path: namespaceBudget.maxTokens
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          windowSeconds is the length of the budget window in seconds. In a SignalPolicy, this field defaults to the OperatingPolicy's
          defaultNamespaceBudget.windowSeconds. If no window is configured, Candor uses 86400 (24 hours). The maximum is 2678400 (31 days).
          If you specify a larger value, Candor uses the maximum.
        displayName: Window in seconds
        path: namespaceBudget.windowSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          ownerLabel is the key of the label that names the owner of a workload or namespace, such as "team". Candor copies the label's value
          from each Finding's workload, or else from its Pods or its namespace, to the Finding's label candor.dev/owner. It also sets the
          label candor.dev/severity. If unset, Findings have neither label.
        displayName: Owner label
        path: ownerLabel
      - description: |-
          pullRequestRateLimit limits the number of pull requests that Candor opens across the cluster. Defaults to 5 per 24 hours.
          Without maxPullRequests, fixes for exploited vulnerabilities have a limit of 10, or 20 in the week after the KEV catalog added them.
          The default limits skip the pull requests that Candor merges, and releases that staging has proven.
        displayName: Pull request limit
        path: pullRequestRateLimit
      - description: suppression configures how long Suppressions can remain in effect.
        displayName: Suppressions
        path: suppression
      - description: maxDays is the maximum age of a Suppression or ClusterSuppression
          in days. Older ones have no effect. If unset, there is no limit.
        displayName: Maximum age in days
        path: suppression.maxDays
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      statusDescriptors:
      - description: budget shows the cluster's LLM usage and when the budget resets.
        displayName: Cluster budget
        path: budget
      - description: |-
          conditions contains the Ready condition and may also contain BudgetExhausted, LLMPaused, ExploitDataAvailable and
          FieldsWithoutEffect.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: |-
          exploitedVulnerabilities lists up to 100 vulnerabilities that have known exploits and appear in open, unsuppressed Findings. The most
          recent additions to the KEV catalog come first.
        displayName: Exploited vulnerabilities
        path: exploitedVulnerabilities
      - description: |-
          exploitedVulnerabilitiesIncomplete is true if exploitedVulnerabilities may omit vulnerabilities or workloads. This happens if there
          are more than 100 such vulnerabilities, or if a Finding has more than the 250 that it can list. To list all workloads with a
          vulnerability, run kubectl candor cve.
        displayName: Exploited vulnerabilities are incomplete
        path: exploitedVulnerabilitiesIncomplete
      - description: observedMode is the value of spec.mode that is currently in effect.
        displayName: Observed mode
        path: observedMode
      - description: pullRequestAttempts lists the attempts that count against the
          pull request budgets. This field is internal to Candor.
        displayName: Pull request attempts
        path: pullRequestAttempts
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      version: v1alpha1
    - description: |-
        Explanation records an LLM request and its response. By default, all Findings with the same content share one Explanation, so Candor
        sends only one request for all of those Findings. If the OperatingPolicy is in Audit mode, Candor creates Explanations but sends no
        requests.

        To view the exact request, run: kubectl get explanation NAME -o jsonpath='{.spec.request}'
      displayName: Explanation
      kind: Explanation
      name: explanations.candor.dev
      resources:
      - kind: Finding
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: model is the name of the requested model.
        displayName: Model
        path: model
      - description: namespace is the namespace whose Findings can use this explanation.
          If unset, Findings in any namespace can use it.
        displayName: Namespace
        path: namespace
      - description: promptVersion is the version of the prompt that Candor sends
          to the LLM.
        displayName: Prompt version
        path: promptVersion
      - description: provider is the LLM API used for the request, such as Anthropic
          or OpenAI.
        displayName: LLM provider
        path: provider
      - description: request is the exact JSON body of the HTTP request. It contains
          everything that Candor sends to the LLM service, except the API key.
        displayName: Request
        path: request
      - description: 'subject summarizes the evidence in the request, such as "library/nginx:
          2 critical, 3 high".'
        displayName: Subject
        path: subject
      statusDescriptors:
      - description: conditions contains the Ready condition, with the reason Pending,
          InProgress, Explained or Failed.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: cost is the total cost of the requests in status.attempts, in
          the currency of the OperatingPolicy's model prices.
        displayName: Cost
        path: cost
      - description: findings is the approximate number of Findings that use this
          explanation.
        displayName: Findings
        path: findings
      - description: hypotheses lists the possible causes that the LLM suggested,
          in the LLM's order.
        displayName: Hypotheses
        path: hypotheses
      - description: cause describes what is at risk and under which conditions, or
          the likely cause of an error.
        displayName: Cause
        path: hypotheses[0].cause
      - description: confidence is the LLM's confidence in the hypothesis, as a percentage.
        displayName: Confidence (%)
        path: hypotheses[0].confidence
      - description: rationale explains the hypothesis with references to the evidence.
        displayName: Rationale
        path: hypotheses[0].rationale
      - description: tokens is the total number of tokens used by the requests in
          status.attempts.
        displayName: Tokens
        path: tokens
      version: v1alpha1
    - description: |-
        ImageUpdate records the search for a better version of one running image, for one origin in a namespace. Candor creates ImageUpdates if
        a SignalPolicy or ClusterSignalPolicy sets spec.fixes.mode, and proposes only images that the cluster's scanner has scanned.
      displayName: Image Update
      kind: ImageUpdate
      name: imageupdates.candor.dev
      resources:
      - kind: Event
        name: ""
        version: v1
      - kind: Job
        name: ""
        version: v1
      specDescriptors:
      - description: clusterPolicy is the name of the ClusterSignalPolicy whose spec.fixes
          applies, or last applied. It is set instead of policy.
        displayName: Cluster signal policy
        path: clusterPolicy
      - description: |-
          containers lists up to 100 containers that run the image and have an open or stale Finding that is not suppressed. If the list is
          empty, the ImageUpdate is obsolete.
        displayName: Containers
        path: containers
      - description: entriesHash changes when the Findings' entries, Suppressions
          or known exploits change. The format is internal to Candor.
        displayName: Entries hash
        path: entriesHash
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: |-
          fixableHash is like entriesHash, but ignores a vulnerability that has neither a fix nor a known exploit. The format is internal to
          Candor.
        displayName: Fixable entries hash
        path: fixableHash
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      - description: image is the running image, as the scanner reported it.
        displayName: Image
        path: image
      - description: repository is the name of the image without the registry or tag.
        displayName: Image
        path: image.repository
      - description: tag is the image tag. This field is unset for images that are
          referenced by digest.
        displayName: Tag
        path: image.tag
      - description: owner is the owner that all Findings of the containers have,
          or last had. Only that owner's staging decides about the update.
        displayName: Owner
        path: owner
      - description: policy is the name of the SignalPolicy whose spec.fixes applies,
          or last applied.
        displayName: Signal policy
        path: policy
      - description: provider is the provider that reported the image and scans its
          candidates, such as "rhacs". This field is unset for "trivy".
        displayName: Provider
        path: provider
      - description: |-
          urgency describes the most urgent unsuppressed vulnerabilities that have a fix. It decides the order of scans. This field is unset if
          there are none.
        displayName: Urgency
        path: urgency
      - description: urgencyHash lets Candor detect that the urgency is outdated.
          The format is internal to Candor.
        displayName: Urgency hash
        path: urgencyHash
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:hidden
      statusDescriptors:
      - description: |-
          advice is the next step if there is no proposal, if an operator or OLM manages the workload, or if a better image
          needs newer CRDs or only a restart.
        displayName: Advice
        path: advice
      - description: |-
          candidates lists the images that Candor compares with the running image. It includes the nearest and the newest release beyond the
          policy's scope, and the versions that other pull requests set.
        displayName: Candidates
        path: candidates
      - description: |-
          conditions contains the Ready and RegistryAvailable conditions. If fixes.mode is PullRequest, it also contains the PullRequest
          condition.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: |-
          origin is the Flux or Argo CD resource that deploys the workloads. Candor reads it again when the workloads change, and at least
          every 6 hours.
        displayName: Origin
        path: origin
      - description: |-
          proposal is the best candidate whose verdict is Better. While a pull request is open, the proposal changes only if a scan rejects it,
          or if another candidate removes more exploited or CRITICAL vulnerabilities. This field is unset if the ImageUpdate is obsolete,
          or if tradeOff is set.
        displayName: Proposal
        path: proposal
      - description: pullRequest is the state of the change in Git.
        displayName: Pull request
        path: pullRequest
      - description: |-
          state is Scanning, Proposed, TradeOff, PullRequestOpen, Merged, RolloutFailed, RolloutBlocked, Declined, TooNew, StagingFirst,
          NoBetterImage, NoCandidates, Ignored, Unknown or Obsolete.
        displayName: State
        path: state
      - description: |-
          tradeOff is the best candidate whose verdict is TradeOff. It is set instead of proposal if no candidate is Better, or if it removes
          more exploited vulnerabilities. A person must decide, so its pull request is a draft.
        displayName: Trade-off
        path: tradeOff
      version: v1alpha1
    - description: Pipeline is a configuration pipeline in Grafana Fleet Management.
        It defines a configuration and selects the collectors that receive it.
      displayName: Pipeline
      kind: Pipeline
      name: pipelines.fleetmanagement.grafana.com
      resources:
      - kind: Event
        name: ""
        version: v1
      specDescriptors:
      - description: |-
          adoptionPolicy defines whether Candor adopts an existing pipeline with the same name. With Never, Candor does not adopt the pipeline.
          With IfIdentical, Candor adopts an unmanaged pipeline only if it matches the spec. With IfUnmanaged, Candor adopts any unmanaged
          pipeline and updates it to match the spec. A pipeline from Git or Terraform requires IfUnmanaged or the same source in the spec.
          Candor never adopts a pipeline that Grafana or another Pipeline resource manages. Always is a deprecated name for IfUnmanaged.
          Defaults to IfIdentical.
        displayName: Adoption policy
        path: adoptionPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Never
        - urn:alm:descriptor:com.tectonic.ui:select:IfIdentical
        - urn:alm:descriptor:com.tectonic.ui:select:IfUnmanaged
      - description: 'configType is the language of the contents field: Alloy or OpenTelemetryCollector
          (YAML). Defaults to Alloy.'
        displayName: Language
        path: configType
      - description: contents is the configuration, in the language specified by configType.
        displayName: Contents
        path: contents
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: |-
          deletionPolicy defines what happens to the pipeline in Fleet Management when the Pipeline is deleted. With Delete, Candor deletes the
          pipeline. With Orphan, Candor keeps it. If unset, pipelines that Candor created are deleted, and adopted pipelines are kept.
        displayName: Deletion policy
        path: deletionPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Delete
        - urn:alm:descriptor:com.tectonic.ui:select:Orphan
      - description: |-
          driftPolicy defines how Candor reacts when another client changes the pipeline in Fleet Management. With Correct, Candor reverts the
          change. With Warn, it sets the Drifted condition. With Ignore, it does nothing. If unset, Candor uses the value of
          --pipeline-drift-policy, which defaults to Correct. If a difference is older than a migration or an adoption, only Correct in this
          field reverts it. Otherwise, Candor reports it as with Warn, and the Pipeline is not ready.
        displayName: Drift policy
        path: driftPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Correct
        - urn:alm:descriptor:com.tectonic.ui:select:Warn
        - urn:alm:descriptor:com.tectonic.ui:select:Ignore
      - description: enabled controls whether collectors receive the configuration.
          Defaults to true.
        displayName: Enabled
        path: enabled
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: |-
          matchers select the collectors that receive the configuration, based on their attributes. Each matcher consists of a key, an
          operator (=, !=, =~ or !~) and a value. A collector must satisfy every matcher. If the list is empty, Fleet Management might select
          all collectors or none, so Candor reports only their errors. To select all collectors, use collector.os=~".*".
        displayName: Matchers
        path: matchers
      - description: |-
          name is the name of the pipeline in Fleet Management. The name must be unique within the stack. If you change this field, Candor
          renames the existing pipeline. Defaults to metadata.name. If you delete a Pipeline, another Pipeline with the same name receives its
          pipeline and overwrites any drift, unless that Pipeline is a preview or a TenantPolicy forbids the matchers.
        displayName: Name
        path: name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: paused stops Candor from creating or updating the pipeline. If
          the Pipeline is deleted, deletionPolicy still applies.
        displayName: Paused
        path: paused
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      statusDescriptors:
      - description: conditions contains the Ready and Synced conditions, and may
          also contain Applied, Paused, Drifted and Validated.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: id is the ID of the pipeline in Fleet Management.
        displayName: Fleet ID
        path: id
      version: v1alpha1
    - description: Collector sets remote attributes on a collector in Grafana Fleet
        Management and reports the collector's state.
      displayName: Collector
      kind: Collector
      name: collectors.fleetmanagement.grafana.com
      resources:
      - kind: Event
        name: ""
        version: v1
      - kind: RemoteAttributePolicy
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: |-
          conflictPolicy defines what happens if another client has set a remote attribute to a different value. With Overwrite, Candor
          replaces the other client's value. With Skip, Candor keeps the other client's value. With Fail, Candor leaves all of the collector's
          attributes unchanged. Defaults to Overwrite.
        displayName: Conflict policy
        path: conflictPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Overwrite
        - urn:alm:descriptor:com.tectonic.ui:select:Skip
        - urn:alm:descriptor:com.tectonic.ui:select:Fail
      - description: id is the ID of the collector in Fleet Management. This field
          is immutable.
        displayName: ID
        path: id
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: |-
          releasePolicy defines what happens to a remote attribute that is no longer set by any resource. With Restore, Candor reverts the
          attribute to its original value. With Remove, Candor deletes the attribute. Defaults to Restore.
        displayName: Release policy
        path: releasePolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Restore
        - urn:alm:descriptor:com.tectonic.ui:select:Remove
      - description: |-
          remoteAttributes are attributes that Candor sets on the collector. They take precedence over attributes from a RemoteAttributePolicy.
          Keys can be up to 100 characters long. The maximum value length is set by --attribute-value-max, which defaults to 150 characters.
        displayName: Remote attributes
        path: remoteAttributes
      statusDescriptors:
      - description: 'collectorType identifies the software that the collector runs:
          Alloy, OpenTelemetryCollector or Unspecified.'
        displayName: Type
        path: collectorType
      - description: conditions contains the Ready and Synced conditions, and may
          also contain AttributesInvalid and Drifted.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: |-
          health is the health of the collector in Fleet Management, for example "healthy", "warning" or "error". This field is unset if the
          Grafana Cloud stack does not support version 2 of the Fleet Management API.
        displayName: Health
        path: health
      - description: registered is true if the collector is registered in Fleet Management.
        displayName: Registered
        path: registered
      version: v1alpha1
    - description: RemoteAttributePolicy sets remote attributes on all collectors
        that match a selector.
      displayName: Remote attribute policy
      kind: RemoteAttributePolicy
      name: remoteattributepolicies.fleetmanagement.grafana.com
      resources:
      - kind: Collector
        name: ""
        version: v1alpha1
      - kind: Event
        name: ""
        version: v1
      specDescriptors:
      - description: |-
          attributes are the remote attributes that Candor sets on the selected collectors. Attributes from a Collector or
          ExternalAttributeSync take precedence. Keys can be up to 100 characters long. The maximum value length is set by
          --attribute-value-max, which defaults to 150 characters.
        displayName: Attributes
        path: attributes
      - description: |-
          priority determines which policy applies if several policies set the same attribute. The highest priority wins. If priorities are
          equal, the policy whose name comes first in alphabetical order wins. Defaults to 0.
        displayName: Priority
        path: priority
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: selector specifies which Collectors in the policy's namespace
          receive the attributes.
        displayName: Selector
        path: selector
      statusDescriptors:
      - description: appliedCount is the number of selected collectors that have all
          of the policy's attributes.
        displayName: Applied
        path: appliedCount
      - description: conditions contains the Ready, Synced and Truncated conditions,
          and may also contain Stalled.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: matchedCount is the number of selected collectors.
        displayName: Matched
        path: matchedCount
      version: v1alpha1
    - description: |-
        PipelineDiscovery imports existing pipelines from Fleet Management by creating a Pipeline resource for each one. If you delete the
        PipelineDiscovery, the Pipelines it created are kept.
      displayName: Pipeline discovery
      kind: PipelineDiscovery
      name: pipelinediscoveries.fleetmanagement.grafana.com
      resources:
      - kind: Event
        name: ""
        version: v1
      - kind: Pipeline
        name: ""
        version: v1alpha1
      specDescriptors:
      - description: |-
          importMode defines how pipelines are imported. With ReadOnly, each new Pipeline is a read-only copy of a pipeline in Fleet
          Management. With Adopt, each new Pipeline manages its pipeline. Defaults to ReadOnly.
        displayName: Import mode
        path: importMode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:ReadOnly
        - urn:alm:descriptor:com.tectonic.ui:select:Adopt
      - description: |-
          maxShrinkPercent is the maximum percentage of imported Pipelines that Candor can delete or mark as stale in a single sync without
          approval. Candor can remove up to five Pipelines without approval, unless this field is 0 or Fleet Management returns no pipelines.
          If this field is 100, approval is never required. Defaults to 20.
        displayName: Max shrink percent
        path: maxShrinkPercent
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: policy defines how Candor handles pipelines that have been deleted
          from Fleet Management.
        displayName: Policy
        path: policy
      - description: |-
          onPipelineRemoved defines what happens to a Pipeline resource when its pipeline is deleted in Fleet Management. With Delete, Candor
          deletes the resource. With Keep, Candor marks the resource as stale. However, if the resource manages the pipeline and uses the
          Correct drift policy, Candor recreates the pipeline instead. A pipeline that stops matching the selector does not count as removed.
          Defaults to Keep.
        displayName: On pipeline removed
        path: policy.onPipelineRemoved
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Keep
        - urn:alm:descriptor:com.tectonic.ui:select:Delete
      - description: pollInterval is the interval between checks for new and removed
          pipelines. The minimum is 1m. Defaults to 5m.
        displayName: Poll interval
        path: pollInterval
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: selector specifies which pipelines to import from Fleet Management.
          If unset, all pipelines are selected.
        displayName: Selector
        path: selector
      - description: configType selects pipelines by configuration language. If unset,
          both Alloy and OpenTelemetry Collector pipelines are selected.
        displayName: Config type
        path: selector.configType
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Alloy
        - urn:alm:descriptor:com.tectonic.ui:select:OpenTelemetryCollector
      - description: |-
          targetNamespace is the namespace in which Candor creates Pipelines. This field is immutable. Defaults to the PipelineDiscovery's
          namespace.
        displayName: Target namespace
        path: targetNamespace
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Namespace
      statusDescriptors:
      - description: conditions contains the Ready, Synced and TruncatedConflicts
          conditions, plus RemovalSuspended while a removal is awaiting approval.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: pipelinesManaged is the number of selected pipelines whose Pipeline
          resource is managed by this PipelineDiscovery.
        displayName: Managed
        path: pipelinesManaged
      - description: pipelinesObserved is the number of selected pipelines.
        displayName: Observed
        path: pipelinesObserved
      version: v1alpha1
    - description: |-
        CollectorDiscovery imports existing collectors from Fleet Management by creating a Collector resource for each one. If you delete the
        CollectorDiscovery, the Collectors it created are kept.
      displayName: Collector discovery
      kind: CollectorDiscovery
      name: collectordiscoveries.fleetmanagement.grafana.com
      resources:
      - kind: Collector
        name: ""
        version: v1alpha1
      - kind: Event
        name: ""
        version: v1
      specDescriptors:
      - description: includeInactive controls whether Candor imports collectors that
          Fleet Management has marked as inactive.
        displayName: Include inactive
        path: includeInactive
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: |-
          maxShrinkPercent is the maximum percentage of imported Collectors that Candor can delete or mark as stale in a single sync without
          approval. Candor can remove up to five Collectors without approval, unless this field is 0 or Fleet Management returns no collectors.
          Inactive collectors count only if this field is 0. If this field is 100, approval is never required. Defaults to 20.
        displayName: Max shrink percent
        path: maxShrinkPercent
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: policy defines how Candor handles conflicts and removed collectors.
        displayName: Policy
        path: policy
      - description: |-
          onCollectorRemoved defines what happens to a Collector resource when its collector is removed from Fleet Management. With Keep,
          Candor marks the resource as stale. With Delete, Candor deletes the resource unless a user has edited its spec. A collector that
          becomes inactive or stops matching the selector does not count as removed. Defaults to Keep.
        displayName: On collector removed
        path: policy.onCollectorRemoved
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Keep
        - urn:alm:descriptor:com.tectonic.ui:select:Delete
      - description: |-
          onConflict defines what happens if the name of a new Collector is already in use. With Skip, Candor leaves the existing Collector
          unchanged and reports the conflict in the status.
        displayName: On conflict
        path: policy.onConflict
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Skip
      - description: |-
          pollInterval is the maximum interval between checks for new and removed collectors, for example 5m. Candor also checks whenever
          it has listed the collectors (--collector-poll-interval). The minimum is 1m. Defaults to 5m.
        displayName: Poll interval
        path: pollInterval
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: selector specifies which collectors to import from Fleet Management.
          If unset, all collectors are selected.
        displayName: Selector
        path: selector
      - description: |-
          targetNamespace is the namespace in which Candor creates Collectors. This field is immutable. Defaults to the CollectorDiscovery's
          namespace.
        displayName: Target namespace
        path: targetNamespace
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Namespace
      statusDescriptors:
      - description: collectorsManaged is the number of selected collectors that have
          a Collector resource managed by this CollectorDiscovery.
        displayName: Managed
        path: collectorsManaged
      - description: collectorsObserved is the number of selected collectors.
        displayName: Observed
        path: collectorsObserved
      - description: conditions contains the Ready, Synced and TruncatedConflicts
          conditions, plus RemovalSuspended while a removal is awaiting approval.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      version: v1alpha1
    - description: |-
        ExternalAttributeSync fetches remote attributes from an HTTP server or a database and sets them on collectors. If you delete the
        ExternalAttributeSync, Candor removes those attributes or restores their previous values.
      displayName: External attribute sync
      kind: ExternalAttributeSync
      name: externalattributesyncs.fleetmanagement.grafana.com
      resources:
      - kind: Collector
        name: ""
        version: v1alpha1
      - kind: Event
        name: ""
        version: v1
      - kind: Secret
        name: ""
        version: v1
      specDescriptors:
      - description: |-
          allowEmptyResults controls what happens when the source returns no records. If this field is true and no records are returned, Candor
          removes all attributes set by this resource without waiting for approval.
        displayName: Allow empty results
        path: allowEmptyResults
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: |-
          mapping defines how records are converted to attributes. Mapped attributes take precedence over those from a Collector or
          RemoteAttributePolicy.
        displayName: Mapping
        path: mapping
      - description: attributeFields maps each attribute key to the record field that
          contains the attribute's value.
        displayName: Attribute fields
        path: mapping.attributeFields
      - description: collectorIDField is the record field that contains the collector
          ID.
        displayName: Collector ID field
        path: mapping.collectorIDField
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: |-
          maxShrinkPercent is the maximum percentage of attributes that Candor can remove in a single sync without approval. The same limit
          applies to the percentage of collectors that can lose all their attributes, and to each attribute key. Removals that affect fewer than
          five collectors require approval only if this field is 0 or if all attributes would be removed, or one key from every collector.
          If this field is 100, approval is never required. Defaults to 25.
        displayName: Max shrink percent
        path: maxShrinkPercent
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: |-
          onDuplicate defines what happens if multiple records have the same collector ID. With Last, Candor uses the last record. With First,
          it uses the first record. With Fail, it rejects all of the fetched records. Defaults to Last.
        displayName: On duplicate
        path: onDuplicate
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Last
        - urn:alm:descriptor:com.tectonic.ui:select:First
        - urn:alm:descriptor:com.tectonic.ui:select:Fail
      - description: paused stops Candor from fetching records. Existing attributes
          are kept.
        displayName: Paused
        path: paused
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: |-
          schedule defines when Candor fetches the records. The value is either an interval, such as "10m", or a five-field cron expression.
          Intervals shorter than 30s are rounded up to 30s.
        displayName: Schedule
        path: schedule
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: selector specifies which Collectors in the namespace can receive
          attributes.
        displayName: Selector
        path: selector
      - description: source is the server or database to fetch records from.
        displayName: Source
        path: source
      - description: method is the HTTP method used to fetch the records. Requests
          have no body. Defaults to GET.
        displayName: Method
        path: source.http.method
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:GET
        - urn:alm:descriptor:com.tectonic.ui:select:POST
      - description: |-
          recordsPath is the path to the list of records in the response, for example "data.items". If unset, the response itself must be the
          list.
        displayName: Records path
        path: source.http.recordsPath
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: |-
          url is the URL to fetch the records from. Provide credentials through secretRef, not in the URL. If secretRef is set, the URL must
          use HTTPS.
        displayName: URL
        path: source.http.url
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'kind is the source type: HTTP or SQL. You must also set the
          corresponding field ("http" or "sql").'
        displayName: Source kind
        path: source.kind
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:HTTP
        - urn:alm:descriptor:com.tectonic.ui:select:SQL
      - description: |-
          secretRef refers to the Secret that holds the credentials. For HTTP, the Secret must contain either a "bearer-token" key or both
          "username" and "password" keys. The token can start with another scheme, as in "Token 0123abcd". For SQL, the Secret must contain a
          "dsn" key. A Role in the namespace must grant Candor the "get" permission on the Secret.
        displayName: Credentials Secret
        path: source.secretRef
      - description: 'driver is the database type: "postgres" or "mysql". Use "mysql"
          for MariaDB.'
        displayName: Driver
        path: source.sql.driver
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:postgres
        - urn:alm:descriptor:com.tectonic.ui:select:mysql
      - description: |-
          query is a single SELECT statement, which Candor runs in a read-only transaction. Each row of the result is a record, and the columns
          are its fields.
        displayName: Query
        path: source.sql.query
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: timeZone is the time zone of the cron expression, for example
          "Europe/Berlin". Defaults to UTC.
        displayName: Time zone
        path: timeZone
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      statusDescriptors:
      - description: |-
          conditions contains the Ready, Synced and Truncated conditions. The Stalled condition is also present while a removal is awaiting
          approval.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: recordsApplied is the number of collectors that have at least
          one of the attributes from their record.
        displayName: Records applied
        path: recordsApplied
      - description: recordsSeen is the number of records returned by the last successful
          fetch.
        displayName: Records seen
        path: recordsSeen
      version: v1alpha1
    - description: |-
        TenantPolicy limits how tenants can use Fleet Management resources. Candor checks the requests of the policy's subjects, and all
        resources in the namespaces that the policy selects.
      displayName: Tenant policy
      kind: TenantPolicy
      name: tenantpolicies.fleetmanagement.grafana.com
      resources:
      - kind: Event
        name: ""
        version: v1
      specDescriptors:
      - description: |-
          allowedAttributes are the attributes that the tenant can set through a Collector, RemoteAttributePolicy or ExternalAttributeSync. If
          unset, all attributes are allowed. If several policies apply, their lists are combined.
        displayName: Allowed attributes
        path: allowedAttributes
      - description: |-
          collectorMatchers select the collectors on which the tenant can set attributes. A collector must satisfy every matcher. If unset, all
          collectors are allowed. If several policies apply, at least one of them must allow the collector.
        displayName: Collector matchers
        path: collectorMatchers
      - description: |-
          namespaceSelector selects the namespaces that the policy applies to. If set, the policy also applies to existing resources in the
          selected namespaces, regardless of who created them. If unset, the policy applies to requests made by its subjects in any namespace.
          Without a selector, the subjects cannot create read-only copies, or use the fleet-pipeline-id annotation or adoptionPolicy
          IfUnmanaged. They also cannot combine RemoteAttributePolicies or ExternalAttributeSyncs with collectorMatchers, or sync an attribute
          that has a valuePattern.
        displayName: Namespace selector
        path: namespaceSelector
      - description: |-
          requiredMatchers restricts the collectors that the tenant can target. Each of the tenant's Pipelines, RemoteAttributePolicies,
          ExternalAttributeSyncs and CollectorDiscoveries must include at least one of these matchers. If several policies apply, their lists
          are combined.
        displayName: Required matchers
        path: requiredMatchers
      - description: subjects are the users, groups and service accounts that the
          policy applies to. The format is the same as in a RoleBinding.
        displayName: Subjects
        path: subjects
      statusDescriptors:
      - description: boundSubjectCount is the number of subjects in the policy.
        displayName: Subjects
        path: boundSubjectCount
      - description: conditions contains the Ready and Valid conditions.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: matchedNamespaces is the number of namespaces that the policy
          applies to.
        displayName: Namespaces
        path: matchedNamespaces
      version: v1alpha1
  description: |
    Candor is a Kubernetes operator that follows a new CVE from your scanner's report to its fix. It sends one message, and opens a
    pull request for an image that a scan has shown to be better. It can merge routine fixes itself, into staging first. When the
    next scan confirms the fix, Candor records the CVE as resolved. It also manages Grafana Fleet Management pipelines as custom resources.

    ## Features

    * **One Finding per container or resource**, across rescans and rollouts. Candor reads reports from Trivy Operator, RHACS, the
      Compliance Operator and Kyverno, and reports containers that no scanner covers.
    * **Messages for each vulnerability**, in Slack, Teams, email, Alertmanager or a webhook, routed to the owning team.
    * **Pull requests** on GitHub, GitLab or Gitea for workloads that Flux or Argo CD deploys. Trivy Operator or RHACS scans
      the fixes. RHACS support has not been tried with a real Central.
    * **Optional automatic merges** of routine fixes, into staging and then, after a trial there, into production.
    * **Priorities and deadlines**, from severity, known exploits and EPSS scores.
    * **Suppressions and VEX** for the risks that you accept, each with a reason.
    * **A web page** that shows each user what Kubernetes RBAC allows, and reports for an audit.
    * **Optional LLM explanations**, within a budget that you set.
    * **Grafana Fleet Management** pipelines and remote attributes from Git, with drift detection.

    ## Before you install

    **If you use Tekton or OpenShift Pipelines**, `kubectl get pipelines` will list Candor's Pipelines instead of yours, even while Fleet
    Management is off. Write `pipelines.tekton.dev` in your commands and scripts.

    ## Get started

    Install the operator with the suggested values, and then take these steps as a cluster administrator. On OpenShift, `oc` can replace
    `kubectl`.

    ### 1. Install a scanner

    Candor does not scan images itself. If the cluster has RHACS,
    [store its address and tokens in a Secret](https://github.com/candor-dev/candor/blob/v0.16.0/docs/guides/findings/openshift-scanners.md#rhacs).
    Otherwise, install [Trivy Operator by Aqua Security](https://github.com/aquasecurity/trivy-operator) with Candor's values:

    ```
    helm install trivy-operator trivy-operator --repo https://aquasecurity.github.io/helm-charts --version 0.36.0 \
      --namespace trivy-system --create-namespace \
      --values https://github.com/candor-dev/candor/releases/download/v0.16.0/trivy-operator-values.yaml
    ```

    If Trivy Operator is already installed, or if you have a proxy, a registry mirror or arm64 nodes, read
    [Trivy Operator](https://github.com/candor-dev/candor/blob/v0.16.0/docs/guides/findings/trivy.md#install) first. The *Community Trivy
    Operator* in OpenShift's catalog is a different product, and Candor does not read its reports.

    ### 2. Apply the admission policies

    An OLM bundle cannot contain these policies, which keep teams from editing their deadlines and from reconfiguring Grafana's collectors.
    Apply them in the operator's namespace. OpenShift's console installs Candor in `candor-system`:

    ```
    kubectl apply -n candor-system -f https://github.com/candor-dev/candor/releases/download/v0.16.0/admission.yaml
    ```

    OperatorHub.io installs Candor in `operators`:

    ```
    kubectl apply -n operators -f https://github.com/candor-dev/candor/releases/download/v0.16.0/admission.yaml
    ```

    ### 3. Create the policies

    The file `setup.yaml` has two policies. The OperatingPolicy downloads the lists of exploited vulnerabilities. The ClusterSignalPolicy
    selects those and the HIGH and CRITICAL ones in all namespaces, and sets deadlines. Candor then reads the registries of vulnerable
    images, and proposes better ones. With RHACS, first download the file, change its `providers` to `[rhacs, coverage]`, and
    [add the token for scans](https://github.com/candor-dev/candor/blob/v0.16.0/docs/guides/findings/openshift-scanners.md#scan-fixes).

    ```
    kubectl apply -f https://github.com/candor-dev/candor/releases/download/v0.16.0/setup.yaml
    ```

    In OpenShift's console, you can instead click *Create ClusterSignalPolicy* and *Create OperatingPolicy*, and accept both forms. With
    RHACS, change the `providers` in the form.

    If Candor cannot reach the internet directly, [set a proxy](https://github.com/candor-dev/candor/blob/v0.16.0/docs/operations/settings.md) and
    [trust its CA](https://github.com/candor-dev/candor/blob/v0.16.0/docs/operations/private-cas.md), or
    [supply the lists as files](https://github.com/candor-dev/candor/blob/v0.16.0/docs/guides/findings/prioritize.md#without-internet-access). On OpenShift, Candor
    gets the cluster's proxy settings, and the bundle in OpenShift's catalog trusts the cluster's CAs.

    ### 4. Check the installation

    Download the archive `kubectl-candor` for your platform from [the release](https://github.com/candor-dev/candor/releases/tag/v0.16.0), and
    extract the program to a directory in your `PATH`. The first command waits for the first scans, and names each problem with its remedy.
    The second lists what to fix first.

    ```
    kubectl candor check --wait=10m
    kubectl candor top -A
    ```

    ### Next steps

    * To [get a Slack message and a pull request](https://github.com/candor-dev/candor/blob/v0.16.0/docs/get-started/setup.md),
      download and edit your own copy of `setup.yaml`. It replaces the settings of both policies, so repeat your earlier changes in it.
    * On OpenShift, apply `openshift.yaml` from the release to get Candor's metrics and alerts.
    * Where the manual names `dist/release-files`, download the file from the release. If Candor is not in `candor-system`,
      [replace that namespace](https://github.com/candor-dev/candor/blob/v0.16.0/docs/operations/olm.md#use-another-namespace) in the commands and files.

    ## Permissions

    Candor does not change workloads. It cannot list Secrets, and can read six Secrets in its own namespace. A Role lets it read
    `candor-git`, `candor-registry` and `candor-sinks`, and its Pod mounts `candor-llm`, `candor-rhacs` and `candor-fleet`. Apart from the
    certificates that its Pod serves, every other Secret needs a Role that you create.
    The [permissions reference](https://github.com/candor-dev/candor/blob/v0.16.0/docs/reference/rbac.md) explains each permission.

    Grafana Fleet Management is off by default, because only the admission policies keep users with the `edit` role from reconfiguring
    a whole stack. [Enable it](https://github.com/candor-dev/candor/blob/v0.16.0/docs/operations/olm-fleet.md) in the
    Subscription or in the settings ConfigMap.
  displayName: Candor
  icon:
  - base64data: PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA2NCA2NCIgcm9sZT0iaW1nIiBhcmlhLWxhYmVsPSJDYW5kb3IiPgogIDxyZWN0IHdpZHRoPSI2NCIgaGVpZ2h0PSI2NCIgcng9IjE0IiBmaWxsPSIjMTQzNjQyIi8+CiAgPHBhdGggZD0iTTQ1IDIxYTE3IDE3IDAgMSAwIDAgMjIiIGZpbGw9Im5vbmUiIHN0cm9rZT0iI2Y0ZjFkZSIgc3Ryb2tlLXdpZHRoPSI3IiBzdHJva2UtbGluZWNhcD0icm91bmQiLz4KICA8Y2lyY2xlIGN4PSIzNSIgY3k9IjMyIiByPSI1IiBmaWxsPSIjZjJhNTQxIi8+Cjwvc3ZnPgo=
    mediatype: image/svg+xml
  install:
    spec:
      clusterPermissions:
      - rules:
        - apiGroups:
          - ""
          resourceNames:
          - kube-system
          resources:
          - namespaces
          verbs:
          - get
        - apiGroups:
          - ""
          resources:
          - namespaces
          - pods
          - replicationcontrollers
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - ""
          - events.k8s.io
          resources:
          - events
          verbs:
          - create
          - patch
        - apiGroups:
          - apiextensions.k8s.io
          resourceNames:
          - clusterconfigauditreports.aquasecurity.github.io
          - clusterinfraassessmentreports.aquasecurity.github.io
          - clusterpolicyreports.wgpolicyk8s.io
          - clusterrbacassessmentreports.aquasecurity.github.io
          - clusterreports.openreports.io
          - clustervulnerabilityreports.aquasecurity.github.io
          - compliancecheckresults.compliance.openshift.io
          - configauditreports.aquasecurity.github.io
          - exposedsecretreports.aquasecurity.github.io
          - infraassessmentreports.aquasecurity.github.io
          - pipelines.fleetmanagement.grafana.com
          - policyreports.wgpolicyk8s.io
          - rbacassessmentreports.aquasecurity.github.io
          - reports.openreports.io
          - vulnerabilityreports.aquasecurity.github.io
          resources:
          - customresourcedefinitions
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - apps
          resources:
          - daemonsets
          - deployments
          - replicasets
          - statefulsets
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - apps.openshift.io
          resources:
          - deploymentconfigs
          verbs:
          - get
        - apiGroups:
          - aquasecurity.github.io
          resources:
          - clusterconfigauditreports
          - clusterinfraassessmentreports
          - clusterrbacassessmentreports
          - clustervulnerabilityreports
          - configauditreports
          - exposedsecretreports
          - infraassessmentreports
          - rbacassessmentreports
          - vulnerabilityreports
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - argoproj.io
          resources:
          - applications
          - applicationsets
          - rollouts
          verbs:
          - get
        - apiGroups:
          - authorization.k8s.io
          resources:
          - subjectaccessreviews
          verbs:
          - create
        - apiGroups:
          - batch
          resources:
          - cronjobs
          - jobs
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - candor.dev
          resources:
          - clustersignalpolicies
          - operatingpolicies
          - signalpolicies
          - vexsources
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - candor.dev
          resources:
          - clustersignalpolicies/status
          - clustersuppressions/status
          - explanations/status
          - operatingpolicies/status
          - signalpolicies/status
          - suppressions/status
          - vexsources/status
          verbs:
          - update
        - apiGroups:
          - candor.dev
          resources:
          - clustersuppressions
          - suppressions
          verbs:
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - candor.dev
          resources:
          - explanations
          - findings
          - imageupdates
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - candor.dev
          resources:
          - findings/status
          - imageupdates/status
          verbs:
          - patch
          - update
        - apiGroups:
          - candor.dev
          resourceNames:
          - default
          resources:
          - ledgers
          verbs:
          - get
        - apiGroups:
          - compliance.openshift.io
          resources:
          - compliancecheckresults
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - compliance.openshift.io
          resources:
          - compliancescans
          verbs:
          - get
        - apiGroups:
          - flagger.app
          resources:
          - canaries
          verbs:
          - get
        - apiGroups:
          - fleetmanagement.grafana.com
          resources:
          - collectordiscoveries
          - externalattributesyncs
          - pipelinediscoveries
          - remoteattributepolicies
          - tenantpolicies
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - fleetmanagement.grafana.com
          resources:
          - collectordiscoveries/status
          - collectors/status
          - externalattributesyncs/status
          - pipelinediscoveries/status
          - pipelines/status
          - remoteattributepolicies/status
          - tenantpolicies/status
          verbs:
          - update
        - apiGroups:
          - fleetmanagement.grafana.com
          resources:
          - collectors
          - pipelines
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - helm.toolkit.fluxcd.io
          resources:
          - helmreleases
          verbs:
          - get
          - list
        - apiGroups:
          - kustomize.toolkit.fluxcd.io
          resources:
          - kustomizations
          verbs:
          - get
        - apiGroups:
          - openreports.io
          resources:
          - clusterreports
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - openreports.io
          resources:
          - reports
          verbs:
          - create
          - delete
          - get
          - list
          - update
          - watch
        - apiGroups:
          - operators.coreos.com
          resources:
          - installplans
          verbs:
          - get
        - apiGroups:
          - operators.coreos.com
          resources:
          - subscriptions
          verbs:
          - list
        - apiGroups:
          - packages.operators.coreos.com
          resources:
          - packagemanifests
          verbs:
          - list
        - apiGroups:
          - source.extensions.fluxcd.io
          resources:
          - artifactgenerators
          verbs:
          - get
        - apiGroups:
          - source.toolkit.fluxcd.io
          resources:
          - externalartifacts
          - gitrepositories
          - helmrepositories
          - ocirepositories
          verbs:
          - get
        - apiGroups:
          - wgpolicyk8s.io
          resources:
          - clusterpolicyreports
          - policyreports
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - authentication.k8s.io
          resources:
          - tokenreviews
          verbs:
          - create
        - apiGroups:
          - authorization.k8s.io
          resources:
          - subjectaccessreviews
          verbs:
          - create
        serviceAccountName: candor-controller-manager
      deployments:
      - label:
          app.kubernetes.io/name: candor
          control-plane: controller-manager
        name: candor-controller-manager
        spec:
          replicas: 1
          selector:
            matchLabels:
              app.kubernetes.io/name: candor
              control-plane: controller-manager
          strategy: {}
          template:
            metadata:
              annotations:
                kubectl.kubernetes.io/default-container: manager
                openshift.io/required-scc: restricted-v2
              labels:
                app.kubernetes.io/name: candor
                control-plane: controller-manager
            spec:
              containers:
              - args:
                - --leader-elect
                - --health-probe-bind-address=:8081
                - --metrics-bind-address=:8443
                env:
                - name: CANDOR_FLEET_OPT_IN
                  value: "true"
                - name: GOMAXPROCS
                  valueFrom:
                    resourceFieldRef:
                      divisor: "1"
                      resource: limits.cpu
                - name: CONTAINER_MEMORY_LIMIT
                  valueFrom:
                    resourceFieldRef:
                      divisor: "1"
                      resource: limits.memory
                - name: CANDOR_POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: CANDOR_POD_UID
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.uid
                image: ghcr.io/candor-dev/candor:v0.16.0
                livenessProbe:
                  httpGet:
                    path: /healthz
                    port: health
                  initialDelaySeconds: 15
                  periodSeconds: 20
                name: manager
                ports:
                - containerPort: 8081
                  name: health
                - containerPort: 8443
                  name: metrics
                - containerPort: 9443
                  name: webhook-server
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: health
                  initialDelaySeconds: 5
                  periodSeconds: 10
                resources:
                  limits:
                    cpu: 500m
                    memory: 512Mi
                  requests:
                    cpu: 10m
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                    - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                - mountPath: /etc/candor/llm
                  name: llm-keys
                  readOnly: true
                - mountPath: /etc/candor/fleet
                  name: fleet-credentials
                  readOnly: true
                - mountPath: /etc/candor/rhacs
                  name: rhacs-credentials
                  readOnly: true
                - mountPath: /etc/candor/exploit-data
                  name: exploit-data
                  readOnly: true
                - mountPath: /etc/candor/settings
                  name: settings
                  readOnly: true
                - mountPath: /etc/candor/cluster-ca
                  name: cluster-ca
                  readOnly: true
                - mountPath: /etc/candor/metrics-cert
                  name: metrics-cert
                  readOnly: true
                - mountPath: /etc/candor/release-files
                  name: release-files
                  readOnly: true
              enableServiceLinks: false
              securityContext:
                runAsNonRoot: true
                seccompProfile:
                  type: RuntimeDefault
              serviceAccountName: candor-controller-manager
              terminationGracePeriodSeconds: 300
              volumes:
              - name: cluster-ca
                projected:
                  sources:
                  - configMap:
                      name: candor-trusted-ca
                      optional: true
                  - configMap:
                      name: candor-service-ca
                      optional: true
                  - configMap:
                      items:
                      - key: ca-bundle.crt
                        path: openshift-ca.crt
                      name: candor-openshift-ca
                      optional: true
                  - configMap:
                      items:
                      - key: service-ca.crt
                        path: openshift-service-ca.crt
                      name: candor-openshift-service-ca
                      optional: true
              - name: llm-keys
                secret:
                  optional: true
                  secretName: candor-llm
              - name: fleet-credentials
                secret:
                  optional: true
                  secretName: candor-fleet
              - configMap:
                  name: candor-settings
                  optional: true
                name: settings
              - name: metrics-cert
                secret:
                  optional: true
                  secretName: candor-metrics-cert
              - name: rhacs-credentials
                secret:
                  optional: true
                  secretName: candor-rhacs
              - configMap:
                  name: candor-exploit-data
                  optional: true
                name: exploit-data
              - name: release-files
                projected:
                  sources:
                  - configMap:
                      name: candor-admission-version
                      optional: true
                  - configMap:
                      name: candor-monitoring-version
                      optional: true
                  - configMap:
                      name: candor-shared-page-version
                      optional: true
      permissions:
      - rules:
        - apiGroups:
          - coordination.k8s.io
          resources:
          - leases
          verbs:
          - create
        - apiGroups:
          - coordination.k8s.io
          resourceNames:
          - manager.candor.dev
          - mode.candor.dev
          resources:
          - leases
          verbs:
          - get
          - update
        serviceAccountName: candor-controller-manager
    strategy: deployment
  installModes:
  - supported: false
    type: OwnNamespace
  - supported: false
    type: SingleNamespace
  - supported: false
    type: MultiNamespace
  - supported: true
    type: AllNamespaces
  keywords:
  - security
  - vulnerabilities
  - findings
  - trivy
  - grafana
  - alloy
  - fleet management
  links:
  - name: Documentation
    url: https://github.com/candor-dev/candor/tree/v0.16.0/docs
  - name: Source
    url: https://github.com/candor-dev/candor
  - name: Trivy Operator (optional)
    url: https://github.com/aquasecurity/trivy-operator
  maintainers:
  - email: maintainers@candor.dev
    name: The Candor Authors
  maturity: alpha
  minKubeVersion: 1.30.0
  provider:
    name: The Candor Authors
    url: https://github.com/candor-dev/candor
  relatedImages:
  - image: ghcr.io/candor-dev/candor:v0.16.0
    name: manager
  - image: registry.redhat.io/openshift4/ose-oauth-proxy-rhel9:v4.20
    name: shared-page-proxy
  version: 0.16.0
  webhookdefinitions:
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vclustersignalpolicy-v1alpha1.candor.dev
    rules:
    - apiGroups:
      - candor.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - clustersignalpolicies
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-candor-dev-v1alpha1-clustersignalpolicy
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vclustersuppression-v1alpha1.candor.dev
    rules:
    - apiGroups:
      - candor.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - clustersuppressions
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-candor-dev-v1alpha1-clustersuppression
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vcollector-update.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - collectors
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-collector
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Fail
    generateName: vcollector-v1alpha1.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - collectors
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-collector
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vcollectordiscovery-update.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - collectordiscoveries
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-collectordiscovery
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Fail
    generateName: vcollectordiscovery-v1alpha1.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - collectordiscoveries
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-collectordiscovery
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vexternalattributesync-update.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - externalattributesyncs
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-externalattributesync
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Fail
    generateName: vexternalattributesync-v1alpha1.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - externalattributesyncs
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-externalattributesync
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: voperatingpolicy-v1alpha1.candor.dev
    rules:
    - apiGroups:
      - candor.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - operatingpolicies
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-candor-dev-v1alpha1-operatingpolicy
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vpipeline-update.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - pipelines
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-pipeline
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Fail
    generateName: vpipeline-v1alpha1.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - pipelines
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-pipeline
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vpipelinediscovery-update.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - pipelinediscoveries
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-pipelinediscovery
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Fail
    generateName: vpipelinediscovery-v1alpha1.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - pipelinediscoveries
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-pipelinediscovery
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vremoteattributepolicy-update.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - remoteattributepolicies
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-remoteattributepolicy
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Fail
    generateName: vremoteattributepolicy-v1alpha1.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - remoteattributepolicies
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-remoteattributepolicy
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vsignalpolicy-v1alpha1.candor.dev
    rules:
    - apiGroups:
      - candor.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - signalpolicies
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-candor-dev-v1alpha1-signalpolicy
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vsuppression-v1alpha1.candor.dev
    rules:
    - apiGroups:
      - candor.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - suppressions
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-candor-dev-v1alpha1-suppression
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Ignore
    generateName: vtenantpolicy-update.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - tenantpolicies
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-tenantpolicy
  - admissionReviewVersions:
    - v1
    containerPort: 443
    deploymentName: candor-controller-manager
    failurePolicy: Fail
    generateName: vtenantpolicy-v1alpha1.fleetmanagement.grafana.com
    rules:
    - apiGroups:
      - fleetmanagement.grafana.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - tenantpolicies
    sideEffects: None
    targetPort: 9443
    timeoutSeconds: 5
    type: ValidatingAdmissionWebhook
    webhookPath: /validate-fleetmanagement-grafana-com-v1alpha1-tenantpolicy
