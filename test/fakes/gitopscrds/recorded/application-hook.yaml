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
    automated:
      prune: true
      selfHeal: true
status:
  controllerNamespace: argocd
  health:
    lastTransitionTime: '2026-12-31T08:39:23Z'
    status: Progressing
  operationState:
    finishedAt: '2026-12-31T08:39:23Z'
    message: successfully synced (all tasks run)
    operation:
      initiatedBy:
        automated: true
      retry:
        limit: 5
      sync:
        prune: true
        revision: f3f04c165c34b6fed5ae5217f69345f66b70bb1b
    phase: Succeeded
    startedAt: '2026-12-31T08:39:20Z'
    syncResult:
      resources:
      - group: batch
        hookPhase: Succeeded
        hookType: PreSync
        images:
        - registry.test/shop/web:1.0.0
        kind: Job
        message: job.batch/migrate created
        name: migrate
        namespace: shop
        syncPhase: PreSync
        version: v1
      - group: apps
        hookPhase: Running
        images:
        - registry.test/shop/web:1.0.1
        kind: Deployment
        message: deployment.apps/web created
        name: web
        namespace: shop
        status: Synced
        syncPhase: Sync
        version: v1
      revision: f3f04c165c34b6fed5ae5217f69345f66b70bb1b
      source:
        path: web
        repoURL: https://git.test/shop/deploy.git
        targetRevision: main
  reconciledAt: '2026-12-31T08:39:19Z'
  resourceHealthSource: appTree
  resources:
  - group: apps
    kind: Deployment
    name: web
    namespace: shop
    status: Synced
    version: v1
  - group: batch
    hook: true
    kind: Job
    name: migrate
    namespace: shop
    requiresPruning: true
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
    revision: f3f04c165c34b6fed5ae5217f69345f66b70bb1b
    status: Synced
