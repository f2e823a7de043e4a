apiVersion: aquasecurity.github.io/v1alpha1
kind: RbacAssessmentReport
metadata:
  annotations:
    trivy-operator.aquasecurity.github.io/report-ttl: 24h0m0s
  creationTimestamp: '2026-11-30T06:00:00Z'
  generation: 1
  labels:
    app.kubernetes.io/managed-by: trivy-operator
    resource-spec-hash: 64f75dd6cd
    trivy-operator.resource.kind: Role
    trivy-operator.resource.name: backup
    trivy-operator.resource.namespace: shop
    plugin-config-hash: 9f85fb657
  name: role-backup
  namespace: shop
  ownerReferences:
  - apiVersion: rbac.authorization.k8s.io/v1
    blockOwnerDeletion: false
    controller: true
    kind: Role
    name: backup
    uid: 5f0c2a4e-7a1b-4c1e-9d55-3f1f6a0b7c01
report:
  checks:
  - category: Kubernetes Security Check
    checkID: KSV113
    description: A ServiceAccount that reads Secrets can use the credentials of another.
    messages:
    - Role 'backup' shouldn't have access to manage secrets in namespace 'shop'
    remediation: Remove the resource secrets from the Role.
    severity: MEDIUM
    success: false
    title: Secrets of the namespace can be read
  - category: Kubernetes Security Check
    checkID: KSV048
    description: A user who creates Pods can use every ServiceAccount of the namespace.
    messages:
    - Role 'backup' should not have access to resources ["pods"] for verbs ["create"]
    remediation: Remove the verb create for pods.
    severity: HIGH
    success: false
    title: Workloads can be created
  scanner:
    name: Trivy
    vendor: Aqua Security
    version: 0.66.0
  summary:
    criticalCount: 0
    highCount: 1
    mediumCount: 1
    lowCount: 0
  updateTimestamp: '2026-11-30T06:00:00Z'
