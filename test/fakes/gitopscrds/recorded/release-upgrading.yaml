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
  - lastTransitionTime: '2026-12-31T08:54:16Z'
    message: Running 'upgrade' action with timeout of 20s
    observedGeneration: 2
    reason: Progressing
    status: 'True'
    type: Reconciling
  - lastTransitionTime: '2026-12-31T08:54:16Z'
    message: Running 'upgrade' action with timeout of 20s
    observedGeneration: 2
    reason: Progressing
    status: Unknown
    type: Ready
  - lastTransitionTime: '2026-12-31T08:54:03Z'
    message: Helm install succeeded for release shop/web.v1 with chart web@2.3.0
    observedGeneration: 1
    reason: InstallSucceeded
    status: 'True'
    type: Released
  helmChart: shop/shop-web
  history:
  - action: install
    apiVersion: v2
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
  lastAttemptedReleaseAction: install
  lastAttemptedReleaseActionDuration: 456.362638ms
  lastAttemptedRevision: 2.3.1
  observedGeneration: 1
  storageNamespace: shop
