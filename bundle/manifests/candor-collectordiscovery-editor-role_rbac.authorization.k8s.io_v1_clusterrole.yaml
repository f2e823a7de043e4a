apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: candor
  name: candor-collectordiscovery-editor-role
rules:
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - collectordiscoveries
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
  - collectordiscoveries/status
  verbs:
  - get
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - collectordiscoveries/stack
  verbs:
  - create
  - delete
  - update
