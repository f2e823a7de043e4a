apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: candor
  name: candor-pipelinediscovery-editor-role
rules:
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - pipelinediscoveries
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
  - pipelinediscoveries/status
  verbs:
  - get
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - pipelinediscoveries/stack
  verbs:
  - create
  - delete
  - update
