apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  generation: 2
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
  suspend: true
  targetNamespace: shop
status:
  conditions:
  - lastTransitionTime: '2026-12-31T08:53:56Z'
    message: 'Applied revision: main@sha1:93a29e8576d72429ba925af8d943cdd1b55b0038'
    observedGeneration: 1
    reason: ReconciliationSucceeded
    status: 'True'
    type: Ready
  history:
  - digest: sha256:5c496f14407680e9b4bd8ae400b8c26dd5ff6d4fe9b571744620983098f43907
    firstReconciled: '2026-12-31T08:53:56Z'
    lastReconciled: '2026-12-31T08:53:56Z'
    lastReconciledDuration: 912.381932ms
    lastReconciledStatus: ReconciliationSucceeded
    metadata:
      revision: main@sha1:93a29e8576d72429ba925af8d943cdd1b55b0038
    totalReconciliations: 1
  inventory:
    entries:
    - id: shop_web_apps_Deployment
      v: v1
  lastAppliedRevision: main@sha1:93a29e8576d72429ba925af8d943cdd1b55b0038
  lastAttemptedRevision: main@sha1:93a29e8576d72429ba925af8d943cdd1b55b0038
  observedGeneration: 2
