apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: externalattributesync-editor-role
# This role is not bound by default or aggregated into the standard roles, because users with this role can change the whole Fleet
# Management stack. Only the manager can change the status, because Candor restores collector attributes from the status.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [externalattributesyncs]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [fleetmanagement.grafana.com]
  resources: [externalattributesyncs/status]
  verbs: [get]
# With OLM, the admission policy candor-fleet-access requires this permission.
- apiGroups: [fleetmanagement.grafana.com]
  resources: [externalattributesyncs/stack]
  verbs: [create, delete, update]
