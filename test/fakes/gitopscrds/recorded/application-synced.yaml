apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  generation: 10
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
    automated: {}
status:
  controllerNamespace: argocd
  health:
    lastTransitionTime: '2026-12-31T08:39:25Z'
    status: Healthy
  operationState:
    finishedAt: '2026-12-31T08:39:24Z'
    message: successfully synced (all tasks run)
    operation:
      initiatedBy:
        automated: true
      retry:
        limit: 5
      sync:
        revision: 7021d57e133f565eb867da19b4e63fce599e8995
    phase: Succeeded
    startedAt: '2026-12-31T08:39:23Z'
    syncResult:
      resources:
      - group: apps
        hookPhase: Running
        images:
        - registry.test/shop/web:1.0.0
        kind: Deployment
        message: deployment.apps/web created
        name: web
        namespace: shop
        status: Synced
        syncPhase: Sync
        version: v1
      revision: 7021d57e133f565eb867da19b4e63fce599e8995
      source:
        path: web
        repoURL: https://git.test/shop/deploy.git
        targetRevision: main
  reconciledAt: '2026-12-31T08:39:24Z'
  resourceHealthSource: appTree
  resources:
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
    revision: 7021d57e133f565eb867da19b4e63fce599e8995
    status: Synced
