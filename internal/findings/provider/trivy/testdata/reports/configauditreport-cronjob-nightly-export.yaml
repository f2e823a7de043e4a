apiVersion: aquasecurity.github.io/v1alpha1
kind: ConfigAuditReport
metadata:
  annotations:
    trivy-operator.aquasecurity.github.io/report-ttl: 24h0m0s
  creationTimestamp: '2026-11-30T06:00:00Z'
  generation: 1
  labels:
    app.kubernetes.io/managed-by: trivy-operator
    resource-spec-hash: 7f65d98b75
    trivy-operator.resource.kind: CronJob
    trivy-operator.resource.name: nightly-export
    trivy-operator.resource.namespace: shop
    plugin-config-hash: 9f85fb657
  name: cronjob-nightly-export
  namespace: shop
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: false
    controller: true
    kind: CronJob
    name: nightly-export
    uid: 5f0c2a4e-7a1b-4c1e-9d55-3f1f6a0b7c01
report:
  checks:
  - category: Kubernetes Security Check
    checkID: KSV001
    description: A process can gain more privileges than its parent.
    messages:
    - Container 'export' of CronJob 'nightly-export' should set 'securityContext.allowPrivilegeEscalation' to false
    remediation: Set securityContext.allowPrivilegeEscalation to false.
    severity: MEDIUM
    success: false
    title: Privilege escalation is allowed
  - category: Kubernetes Security Check
    checkID: KSV003
    description: A container keeps the default capabilities of the runtime.
    messages:
    - Container 'export' of CronJob 'nightly-export' should add 'ALL' to 'securityContext.capabilities.drop'
    remediation: Drop ALL, and add what the container needs.
    severity: LOW
    success: false
    title: Capabilities are not dropped
  - category: Kubernetes Security Check
    checkID: KSV014
    description: A process can change the files of its image.
    messages:
    - Container 'export' of CronJob 'nightly-export' should set 'securityContext.readOnlyRootFilesystem' to true
    remediation: Set securityContext.readOnlyRootFilesystem to true.
    severity: HIGH
    success: false
    title: The root file system is writable
  - category: Kubernetes Security Check
    checkID: KSV017
    description: A privileged container has full access to its node.
    messages:
    - Container 'export' is not privileged
    remediation: Set securityContext.privileged to false.
    severity: HIGH
    success: true
    title: The container is privileged
  scanner:
    name: Trivy
    vendor: Aqua Security
    version: 0.66.0
  summary:
    criticalCount: 0
    highCount: 1
    mediumCount: 1
    lowCount: 1
  updateTimestamp: '2026-11-30T06:00:00Z'
