apiVersion: aquasecurity.github.io/v1alpha1
kind: ExposedSecretReport
metadata:
  annotations:
    trivy-operator.aquasecurity.github.io/report-ttl: 24h0m0s
  creationTimestamp: '2026-11-30T06:00:00Z'
  generation: 1
  labels:
    app.kubernetes.io/managed-by: trivy-operator
    resource-spec-hash: 6c9f7b8d4
    trivy-operator.resource.kind: ReplicaSet
    trivy-operator.resource.name: checkout-6c9f7b8d4
    trivy-operator.resource.namespace: shop
    trivy-operator.container.name: web
  name: replicaset-checkout-6c9f7b8d4-web
  namespace: shop
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: false
    controller: true
    kind: ReplicaSet
    name: checkout-6c9f7b8d4
    uid: 5f0c2a4e-7a1b-4c1e-9d55-3f1f6a0b7c01
report:
  artifact:
    repository: shop/checkout
    tag: 2.14.1
  registry:
    server: index.docker.io
  scanner:
    name: Trivy
    vendor: Aqua Security
    version: 0.66.0
  secrets:
  - category: AWS
    match: aws_access_key_id = ********************
    ruleID: aws-access-key-id
    severity: CRITICAL
    target: /app/config/aws.ini
    title: AWS Access Key ID
  - category: AsymmetricPrivateKey
    match: '-----BEGIN RSA PRIVATE KEY-----**********'
    ruleID: private-key
    severity: HIGH
    target: /app/tls/server.key
    title: Asymmetric Private Key
  summary:
    criticalCount: 1
    highCount: 1
    mediumCount: 0
    lowCount: 0
  updateTimestamp: '2026-11-30T06:00:00Z'
