apiVersion: aquasecurity.github.io/v1alpha1
kind: ConfigAuditReport
metadata:
  annotations:
    trivy-operator.aquasecurity.github.io/report-ttl: 24h0m0s
  creationTimestamp: "2026-11-30T00:55:45Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: trivy-operator
    plugin-config-hash: 9f85fb657
    resource-spec-hash: 794c9df7d9
    trivy-operator.resource.kind: Service
    trivy-operator.resource.name: kube-dns
    trivy-operator.resource.namespace: kube-system
  name: service-kube-dns
  namespace: kube-system
  ownerReferences:
  - apiVersion: v1
    blockOwnerDeletion: false
    controller: true
    kind: Service
    name: kube-dns
report:
  checks:
  - category: Kubernetes Security Check
    checkID: no-user-pods-in-system-namespace
    description: ensure that user resources are not placed in kube-system namespace
    messages:
    - Service 'kube-dns' should not be set with 'kube-system' namespace
    remediation: Deploy the user resources into a designated namespace which is not
      kube-system.
    severity: MEDIUM
    success: false
    title: User resources should not be placed in kube-system namespace
  scanner:
    name: Trivy
    vendor: Aqua Security
    version: dev
  summary:
    criticalCount: 0
    highCount: 0
    lowCount: 0
    mediumCount: 1
  updateTimestamp: "2026-11-30T00:55:45Z"
