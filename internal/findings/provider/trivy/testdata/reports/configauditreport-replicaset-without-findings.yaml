apiVersion: aquasecurity.github.io/v1alpha1
kind: ConfigAuditReport
metadata:
  annotations:
    trivy-operator.aquasecurity.github.io/report-ttl: 24h0m0s
  creationTimestamp: '2026-11-30T06:00:00Z'
  generation: 1
  labels:
    app.kubernetes.io/managed-by: trivy-operator
    resource-spec-hash: 7d58c6f9b
    trivy-operator.resource.kind: ReplicaSet
    trivy-operator.resource.name: basket-7d58c6f9b
    trivy-operator.resource.namespace: shop
    plugin-config-hash: 9f85fb657
  name: replicaset-basket-7d58c6f9b
  namespace: shop
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: false
    controller: true
    kind: ReplicaSet
    name: basket-7d58c6f9b
    uid: 5f0c2a4e-7a1b-4c1e-9d55-3f1f6a0b7c01
report:
  checks: []
  scanner:
    name: Trivy
    vendor: Aqua Security
    version: 0.66.0
  summary:
    criticalCount: 0
    highCount: 0
    mediumCount: 0
    lowCount: 0
  updateTimestamp: '2026-11-30T06:00:00Z'
