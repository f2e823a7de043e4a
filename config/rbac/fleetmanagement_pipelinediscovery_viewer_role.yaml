apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pipelinediscovery-viewer-role
# This role is not bound by default or aggregated into the standard roles.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [pipelinediscoveries, pipelinediscoveries/status]
  verbs: [get, list, watch]
