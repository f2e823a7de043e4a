apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: candor
  name: candor-collector-editor-role
rules:
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - collectors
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
  - collectors/status
  verbs:
  - get
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - collectors/stack
  verbs:
  - create
  - delete
  - update
