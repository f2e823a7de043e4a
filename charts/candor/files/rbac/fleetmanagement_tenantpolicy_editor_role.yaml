apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tenantpolicy-editor-role
# This role is not bound by default or aggregated into the standard roles, because users with this role can change every tenant's
# restrictions. Do not bind this role to tenants.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [tenantpolicies]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [fleetmanagement.grafana.com]
  resources: [tenantpolicies/status]
  verbs: [get]
# With OLM, the admission policy candor-fleet-access requires this permission.
- apiGroups: [fleetmanagement.grafana.com]
  resources: [tenantpolicies/stack]
  verbs: [create, delete, update]
