apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  generation: 1
  name: web
  namespace: flux-system
spec:
  force: false
  interval: 10m
  path: ./apps
  prune: true
  retryInterval: 10s
  sourceRef:
    kind: GitRepository
    name: web
status:
  conditions:
  - lastTransitionTime: '2026-12-31T08:53:54Z'
    message: 'Applied revision: main@sha1:c8d3be05e492ed5e3345e548d7b35b09e2274fc1'
    observedGeneration: 1
    reason: ReconciliationSucceeded
    status: 'True'
    type: Ready
  history:
  - digest: sha256:7ca9772b3f6d891bd0def7debd2cef13b01d393eed2c857f170cd98786fd2253
    firstReconciled: '2026-12-31T08:53:54Z'
    lastReconciled: '2026-12-31T08:53:54Z'
    lastReconciledDuration: 508.01655ms
    lastReconciledStatus: ReconciliationSucceeded
    metadata:
      revision: main@sha1:c8d3be05e492ed5e3345e548d7b35b09e2274fc1
    totalReconciliations: 1
  inventory:
    entries:
    - id: shop_web_helm.toolkit.fluxcd.io_HelmRelease
      v: v2
    - id: shop_web_source.toolkit.fluxcd.io_HelmRepository
      v: v1
  lastAppliedRevision: main@sha1:c8d3be05e492ed5e3345e548d7b35b09e2274fc1
  lastAttemptedRevision: main@sha1:c8d3be05e492ed5e3345e548d7b35b09e2274fc1
  observedGeneration: 1
