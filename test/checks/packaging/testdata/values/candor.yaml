manager:
  replicas: 2
  args: [--leader-elect]
  env:
  - name: CANDOR_DIGEST_INTERVAL
    value: 12h
  envOverrides: {HTTPS_PROXY: "http://proxy:3128"}
  resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {cpu: 500m, memory: 1Gi}}
  affinity: {}
  nodeSelector: {kubernetes.io/os: linux}
  terminationGracePeriodSeconds: 10
crd: {enabled: true, keep: false}
metrics: {enabled: true, port: 8443, secure: true}
prometheus: {enabled: true}
networkPolicy: {enabled: true}
rbac: {helpers: {enabled: true}}
global: {}
