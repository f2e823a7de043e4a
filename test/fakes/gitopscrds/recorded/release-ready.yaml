apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  generation: 1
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
      version: 2.3.0
  install:
    disableWait: true
  interval: 10m
  upgrade:
    disableWait: true
  values:
    replicas: 2
status:
  conditions:
  - lastTransitionTime: '2026-12-31T08:53:55Z'
    message: Helm install succeeded for release shop/web.v1 with chart web@2.3.0
    observedGeneration: 1
    reason: InstallSucceeded
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-31T08:53:55Z'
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
    configDigest: sha256:e3e28ba0ad9ff6f4205af6251eb1639148ee162e2552b6819b251d59235d92dd
    digest: sha256:b3c5e06b92ee484b9598cef9db1afa1ab4b55b3844f300b0317eec70da1764e1
    firstDeployed: '2026-12-31T08:53:55Z'
    lastDeployed: '2026-12-31T08:53:55Z'
    name: web
    namespace: shop
    status: deployed
    version: 1
  inventory:
    entries:
    - id: shop_web_apps_Deployment
      v: v1
  lastAttemptedConfigDigest: sha256:e3e28ba0ad9ff6f4205af6251eb1639148ee162e2552b6819b251d59235d92dd
  lastAttemptedGeneration: 1
  lastAttemptedReleaseAction: install
  lastAttemptedReleaseActionDuration: 301.233695ms
  lastAttemptedRevision: 2.3.0
  observedGeneration: 1
  storageNamespace: shop
