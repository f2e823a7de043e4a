apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  generation: 19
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
    lastTransitionTime: '2026-12-31T08:40:01Z'
    status: Healthy
  operationState:
    finishedAt: '2026-12-31T08:39:58Z'
    message: successfully synced (all tasks run)
    operation:
      initiatedBy:
        automated: true
      retry:
        limit: 5
      sync:
        revision: 4a843641756929e7e4d2cccced7339364884d849
    phase: Succeeded
    startedAt: '2026-12-31T08:39:58Z'
    syncResult:
      resources:
      - group: apps
        hookPhase: Running
        images:
        - registry.test/shop/web:1.0.1
        kind: Deployment
        message: deployment.apps/web configured
        name: web
        namespace: shop
        status: Synced
        syncPhase: Sync
        version: v1
      revision: 4a843641756929e7e4d2cccced7339364884d849
      source:
        path: web
        repoURL: https://git.test/shop/deploy.git
        targetRevision: main
  reconciledAt: '2026-12-31T08:39:58Z'
  resourceHealthSource: appTree
  resources:
  - group: apps
    kind: Deployment
    name: web
    namespace: shop
    status: OutOfSync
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
    revision: 4a843641756929e7e4d2cccced7339364884d849
    status: OutOfSync
