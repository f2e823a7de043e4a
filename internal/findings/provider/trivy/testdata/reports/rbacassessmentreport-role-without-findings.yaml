apiVersion: aquasecurity.github.io/v1alpha1
kind: RbacAssessmentReport
metadata:
  annotations:
    trivy-operator.aquasecurity.github.io/report-ttl: 24h0m0s
  creationTimestamp: "2026-11-30T00:55:45Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: trivy-operator
    plugin-config-hash: 9f85fb657
    resource-spec-hash: 64f75dd6cd
    trivy-operator.resource.kind: Role
    trivy-operator.resource.name: extension-apiserver-authentication-reader
    trivy-operator.resource.namespace: kube-system
  name: role-extension-apiserver-authentication-reader
  namespace: kube-system
  ownerReferences:
  - apiVersion: rbac.authorization.k8s.io/v1
    blockOwnerDeletion: false
    controller: true
    kind: Role
    name: extension-apiserver-authentication-reader
report:
  checks: []
  scanner:
    name: Trivy
    vendor: Aqua Security
    version: dev
  summary:
    criticalCount: 0
    highCount: 0
    lowCount: 0
    mediumCount: 0
