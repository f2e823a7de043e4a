apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: candor
  name: candor-tenantpolicy-editor-role
rules:
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - tenantpolicies
  verbs:
  - create
  - delete
  - deletecollection
  - get
  - list
  - patch
  - update
  - watch
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - tenantpolicies/status
  verbs:
  - get
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - tenantpolicies/stack
  verbs:
  - create
  - delete
  - update
