apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  generation: 14
  name: web
  namespace: argocd
spec:
  destination:
    namespace: shop
    server: https://kubernetes.default.svc
  project: default
  source:
    path: web
    repoURL: https://git.test/shop/deploy.git
    targetRevision: main
  syncPolicy:
    automated:
      prune: true
      selfHeal: true
    retry: {}
status:
  conditions:
  - lastTransitionTime: '2026-12-31T08:39:56Z'
    message: 'Failed sync attempt to 6d2da72e4aa7ce8420d998cc096b55ee0c378975: one or more objects failed to apply, reason: Service "web" is invalid:
      [spec.ports[0].port: Invalid value: 80000: must be between 1 and 65535, inclusive, spec.ports[0].targetPort: Invalid value: 80000: must
      be between 1 and 65535, inclusive]'
    type: SyncError
  controllerNamespace: argocd
  health:
    lastTransitionTime: '2026-12-31T08:39:56Z'
    status: Missing
  operationState:
    finishedAt: '2026-12-31T08:39:56Z'
    message: 'one or more objects failed to apply, reason: Service "web" is invalid: [spec.ports[0].port: Invalid value: 80000: must be between
      1 and 65535, inclusive, spec.ports[0].targetPort: Invalid value: 80000: must be between 1 and 65535, inclusive]'
    operation:
      initiatedBy:
        automated: true
      retry: {}
      sync:
        prune: true
        revision: 6d2da72e4aa7ce8420d998cc096b55ee0c378975
    phase: Failed
    startedAt: '2026-12-31T08:39:56Z'
    syncResult:
      resources:
      - group: ''
        hookPhase: Failed
        kind: Service
        message: 'Service "web" is invalid: [spec.ports[0].port: Invalid value: 80000: must be between 1 and 65535, inclusive, spec.ports[0].targetPort:
          Invalid value: 80000: must be between 1 and 65535, inclusive]'
        name: web
        namespace: shop
        status: SyncFailed
        syncPhase: Sync
        version: v1
      revision: 6d2da72e4aa7ce8420d998cc096b55ee0c378975
      source:
        path: web
        repoURL: https://git.test/shop/deploy.git
        targetRevision: main
  reconciledAt: '2026-12-31T08:39:56Z'
  resourceHealthSource: appTree
  resources:
  - kind: Service
    name: web
    namespace: shop
    status: OutOfSync
    syncWave: -1
    version: v1
  - group: apps
    kind: Deployment
    name: web
    namespace: shop
    status: Synced
    version: v1
  sourceHydrator: {}
  sourceType: Directory
  summary: {}
  sync:
    comparedTo:
      destination:
        namespace: shop
        server: https://kubernetes.default.svc
      source:
        path: web
        repoURL: https://git.test/shop/deploy.git
        targetRevision: main
    revision: 6d2da72e4aa7ce8420d998cc096b55ee0c378975
    status: OutOfSync
