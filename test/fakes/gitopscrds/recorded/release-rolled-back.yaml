apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  generation: 2
  name: web
  namespace: shop
spec:
  chart:
    spec:
      chart: web
      reconcileStrategy: ChartVersion
      sourceRef:
        kind: HelmRepository
        name: web
      version: 2.3.1
  install:
    disableWait: true
  interval: 10m
  upgrade:
    remediation:
      remediateLastFailure: true
      retries: 0
    timeout: 20s
status:
  conditions:
  - lastTransitionTime: '2026-12-31T08:54:40Z'
    message: Failed to upgrade after 1 attempt(s)
    observedGeneration: 2
    reason: RetriesExceeded
    status: 'True'
    type: Stalled
  - lastTransitionTime: '2026-12-31T08:54:40Z'
    message: Helm rollback to previous release shop/web.v1 with chart web@2.3.0 succeeded
    observedGeneration: 2
    reason: RollbackSucceeded
    status: 'False'
    type: Ready
  - lastTransitionTime: '2026-12-31T08:54:35Z'
    message: 'Helm upgrade failed for release shop/web with chart web@2.3.1: timeout waiting for: [Deployment/shop/web status: ''InProgress'']'
    observedGeneration: 2
    reason: UpgradeFailed
    status: 'False'
    type: Released
  - lastTransitionTime: '2026-12-31T08:54:40Z'
    message: Helm rollback to previous release shop/web.v1 with chart web@2.3.0 succeeded
    observedGeneration: 2
    reason: RollbackSucceeded
    status: 'True'
    type: Remediated
  failures: 1
  helmChart: shop/shop-web
  history:
  - action: rollback
    apiVersion: v2
    appVersion: 1.0.0
    chartName: web
    chartVersion: 2.3.0
    configDigest: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
    digest: sha256:93ae7c4e3223a81ee2fc3abb7776518284c9bfecfa53008bed2e1b27275e1a6a
    firstDeployed: '2026-12-31T08:54:02Z'
    lastDeployed: '2026-12-31T08:54:35Z'
    name: web
    namespace: shop
    status: deployed
    version: 3
  - action: upgrade
    apiVersion: v2
    appVersion: 1.0.1
    chartName: web
    chartVersion: 2.3.1
    configDigest: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
    digest: sha256:308d41ba330ede4439a1299d11303d22de7e100f14c1b48bbff1e336b3960d18
    firstDeployed: '2026-12-31T08:54:02Z'
    lastDeployed: '2026-12-31T08:54:15Z'
    name: web
    namespace: shop
    status: failed
    version: 2
  - action: rollback
    apiVersion: v2
    appVersion: 1.0.0
    chartName: web
    chartVersion: 2.3.0
    configDigest: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
    digest: sha256:8cf320d7dfd8e7b774206084dd6eba13f62f77dff224af5ad1c94925f359408d
    firstDeployed: '2026-12-31T08:54:02Z'
    lastDeployed: '2026-12-31T08:54:02Z'
    name: web
    namespace: shop
    status: superseded
    version: 1
  inventory:
    entries:
    - id: shop_web_apps_Deployment
      v: v1
  lastAttemptedConfigDigest: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
  lastAttemptedGeneration: 2
  lastAttemptedReleaseAction: upgrade
  lastAttemptedReleaseActionDuration: 20.383762761s
  lastAttemptedRevision: 2.3.1
  observedGeneration: 2
  storageNamespace: shop
  upgradeFailures: 1
