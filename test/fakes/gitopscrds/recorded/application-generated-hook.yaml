apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  generation: 22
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
    lastTransitionTime: '2026-12-31T08:40:26Z'
    status: Healthy
  operationState:
    finishedAt: '2026-12-31T08:40:25Z'
    message: successfully synced (all tasks run)
    operation:
      initiatedBy:
        automated: true
      retry:
        limit: 5
      sync:
        prune: true
        revision: 2bd013cd4f794eaf56539bad5b27b2ae7c097688
    phase: Succeeded
    startedAt: '2026-12-31T08:40:22Z'
    syncResult:
      resources:
      - group: batch
        hookPhase: Succeeded
        hookType: PreSync
        images:
        - registry.test/shop/web:1.0.1
        kind: Job
        message: job.batch/migrate-2bd013c-presync-1798706422 created
        name: migrate-2bd013c-presync-1798706422
        namespace: shop
        syncPhase: PreSync
        version: v1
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
      revision: 2bd013cd4f794eaf56539bad5b27b2ae7c097688
      source:
        path: web
        repoURL: https://git.test/shop/deploy.git
        targetRevision: main
  reconciledAt: '2026-12-31T08:40:25Z'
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
    name: migrate-2bd013c-presync-1798706422
    namespace: shop
    version: v1
  - group: batch
    hook: true
    kind: Job
    name: migrate-c33b0d7-presync-1798706361
    namespace: shop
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
    revision: 2bd013cd4f794eaf56539bad5b27b2ae7c097688
    status: Synced
