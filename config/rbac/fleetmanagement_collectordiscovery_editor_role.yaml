apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: collectordiscovery-editor-role
# This role is not bound by default or aggregated into the standard roles, because users with this role can change the whole Fleet
# Management stack.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [collectordiscoveries]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [fleetmanagement.grafana.com]
  resources: [collectordiscoveries/status]
  verbs: [get]
# With OLM, the admission policy candor-fleet-access requires this permission.
- apiGroups: [fleetmanagement.grafana.com]
  resources: [collectordiscoveries/stack]
  verbs: [create, delete, update]
