# The release file monitoring.yaml. It names no namespace, so "kubectl apply -n" selects the manager's.
resources:
- ../../prometheus
- ../../grafana

patches:
- target: {kind: .*}
  patch: |-
    - {op: remove, path: /metadata/namespace}
