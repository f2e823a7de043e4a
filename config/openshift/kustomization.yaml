# Connects an installation in candor-system to OpenShift's CAs and monitoring. Apply this directory instead of config/prometheus.
# Only users of the Alertmanager sink also apply alertmanager-sender.yaml.
labels:
- pairs:
    app.kubernetes.io/name: candor

resources:
- ../prometheus
- certificate-authorities.yaml
- metrics-scraper.yaml

# OpenShift ignores user-defined ServiceMonitors that refer to files.
patches:
- target: {kind: ServiceMonitor}
  patch: |-
    - op: remove
      path: /spec/endpoints/0/bearerTokenFile
    - op: add
      path: /spec/endpoints/0/authorization
      value:
        credentials: {name: candor-metrics-scraper, key: token}
    - op: replace
      path: /spec/endpoints/0/tlsConfig
      value:
        serverName: candor-controller-manager-metrics-service.candor-system.svc
        ca:
          configMap: {name: candor-service-ca, key: service-ca.crt}
