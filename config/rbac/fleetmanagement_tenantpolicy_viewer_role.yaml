apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tenantpolicy-viewer-role
# Not bound by default, and not aggregated into other roles: TenantPolicies reveal every tenant's restrictions.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [tenantpolicies, tenantpolicies/status]
  verbs: [get, list, watch]
