apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: collector-viewer-role
# This role is not bound by default or aggregated into the standard roles.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [collectors, collectors/status]
  verbs: [get, list, watch]
