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
    timeout: 20s
status:
  conditions:
  - lastTransitionTime: '2026-12-31T08:54:37Z'
    message: Failed to upgrade after 1 attempt(s)
    observedGeneration: 2
    reason: RetriesExceeded
    status: 'True'
    type: Stalled
  - lastTransitionTime: '2026-12-31T08:54:37Z'
    message: 'Helm upgrade failed for release shop/web with chart web@2.3.1: timeout waiting for: [Deployment/shop/web status: ''InProgress'']'
    observedGeneration: 2
    reason: UpgradeFailed
    status: 'False'
    type: Ready
  - lastTransitionTime: '2026-12-31T08:54:37Z'
    message: 'Helm upgrade failed for release shop/web with chart web@2.3.1: timeout waiting for: [Deployment/shop/web status: ''InProgress'']'
    observedGeneration: 2
    reason: UpgradeFailed
    status: 'False'
    type: Released
  failures: 1
  helmChart: shop/shop-web
  history:
  - action: upgrade
    apiVersion: v2
    appVersion: 1.0.1
    chartName: web
    chartVersion: 2.3.1
    configDigest: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
    digest: sha256:746ba03908f0ca7db060f94829b95d1b8799a6ed404318c8a4fdc1add7ce1869
    firstDeployed: '2026-12-31T08:54:02Z'
    lastDeployed: '2026-12-31T08:54:16Z'
    name: web
    namespace: shop
    status: failed
    version: 2
  - apiVersion: v2
    appVersion: 1.0.0
    chartName: web
    chartVersion: 2.3.0
    configDigest: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
    digest: sha256:0b45d7cbeb84d92da053559c24b15697f6fde2f009b31bf37617ec63ae1388cb
    firstDeployed: '2026-12-31T08:54:02Z'
    lastDeployed: '2026-12-31T08:54:02Z'
    name: web
    namespace: shop
    status: deployed
    version: 1
  inventory:
    entries:
    - id: shop_web_apps_Deployment
      v: v1
  lastAttemptedConfigDigest: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
  lastAttemptedGeneration: 2
  lastAttemptedReleaseAction: upgrade
  lastAttemptedReleaseActionDuration: 20.284897392s
  lastAttemptedRevision: 2.3.1
  observedGeneration: 2
  storageNamespace: shop
  upgradeFailures: 1
