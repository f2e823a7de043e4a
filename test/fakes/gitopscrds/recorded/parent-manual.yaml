apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  generation: 9
  name: root
  namespace: argocd
spec:
  destination:
    namespace: argocd
    server: https://kubernetes.default.svc
  project: default
  source:
    path: apps
    repoURL: https://git.test/shop/deploy.git
    targetRevision: main
status:
  controllerNamespace: argocd
  health:
    lastTransitionTime: '2026-12-31T08:39:24Z'
    status: Healthy
  operationState:
    finishedAt: '2026-12-31T08:39:25Z'
    message: successfully synced (all tasks run)
    operation:
      initiatedBy:
        username: admin
      retry: {}
      sync: {}
    phase: Succeeded
    startedAt: '2026-12-31T08:39:24Z'
    syncResult:
      resources:
      - group: argoproj.io
        hookPhase: Running
        kind: Application
        message: application.argoproj.io/shop created
        name: web
        namespace: argocd
        status: Synced
        syncPhase: Sync
        version: v1alpha1
      revision: f71f3ecba73cb5d3400478195512436e650f2c26
      source:
        path: apps
        repoURL: https://git.test/shop/deploy.git
        targetRevision: main
  reconciledAt: '2026-12-31T08:39:26Z'
  resourceHealthSource: appTree
  resources:
  - group: argoproj.io
    kind: Application
    name: web
    namespace: argocd
    status: Synced
    version: v1alpha1
  sourceType: Directory
  sync:
    comparedTo:
      destination:
        namespace: argocd
        server: https://kubernetes.default.svc
      source:
        path: apps
        repoURL: https://git.test/shop/deploy.git
        targetRevision: main
    revision: f71f3ecba73cb5d3400478195512436e650f2c26
    status: Synced
