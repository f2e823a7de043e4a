apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: externalattributesync-viewer-role
# This role is not bound by default or aggregated into the standard roles, because the status contains data from external sources.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [externalattributesyncs, externalattributesyncs/status]
  verbs: [get, list, watch]
