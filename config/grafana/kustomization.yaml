# A ConfigMap containing the dashboard. Grafana's sidecar loads ConfigMaps with the grafana_dashboard label.
namespace: candor-system

generatorOptions:
  disableNameSuffixHash: true
  labels:
    app.kubernetes.io/name: candor
    grafana_dashboard: "1"

configMapGenerator:
- name: candor-dashboard
  files: [candor.json]
