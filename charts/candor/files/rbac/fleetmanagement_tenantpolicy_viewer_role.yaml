apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tenantpolicy-viewer-role
# This role is not bound by default or aggregated into the standard roles, because TenantPolicies reveal every tenant's restrictions.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [tenantpolicies, tenantpolicies/status]
  verbs: [get, list, watch]
