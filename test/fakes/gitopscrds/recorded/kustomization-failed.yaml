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
  targetNamespace: shop
status:
  conditions:
  - lastTransitionTime: '2026-12-31T08:54:09Z'
    message: Detecting drift for revision main@sha1:54e9f40499c60487f4fcf10cb0733eaf6da91f92 with a timeout of 9m30s
    observedGeneration: 1
    reason: ProgressingWithRetry
    status: 'True'
    type: Reconciling
  - lastTransitionTime: '2026-12-31T08:54:09Z'
    message: 'Service/shop/web dry-run failed (Invalid): Service "web" is invalid: [spec.ports[0].port: Invalid value: 80000: must be between
      1 and 65535, inclusive, spec.ports[0].targetPort: Invalid value: 80000: must be between 1 and 65535, inclusive]

      '
    observedGeneration: 1
    reason: ReconciliationFailed
    status: 'False'
    type: Ready
  history:
  - digest: sha256:4462a0c04c3f0dae07d6d866f08da729a31e6e1066e66f4b825a0bb11f22654a
    firstReconciled: '2026-12-31T08:54:09Z'
    lastReconciled: '2026-12-31T08:54:09Z'
    lastReconciledDuration: 384.158904ms
    lastReconciledStatus: ReconciliationFailed
    metadata:
      revision: main@sha1:54e9f40499c60487f4fcf10cb0733eaf6da91f92
    totalReconciliations: 1
  - digest: sha256:7afb183350e32a3500e600be3b27616e0dea6467ad2bd93caca11adc95f36d6d
    firstReconciled: '2026-12-31T08:53:59Z'
    lastReconciled: '2026-12-31T08:53:59Z'
    lastReconciledDuration: 546.924829ms
    lastReconciledStatus: ReconciliationSucceeded
    metadata:
      revision: main@sha1:2476cfe85132d6b29183a83a2eed2c9785a6dec3
    totalReconciliations: 1
  inventory:
    entries:
    - id: shop_web_apps_Deployment
      v: v1
  lastAppliedRevision: main@sha1:2476cfe85132d6b29183a83a2eed2c9785a6dec3
  lastAttemptedRevision: main@sha1:54e9f40499c60487f4fcf10cb0733eaf6da91f92
  observedGeneration: 1
