apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: candor
  name: candor-externalattributesync-editor-role
rules:
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - externalattributesyncs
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
  - externalattributesyncs/status
  verbs:
  - get
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - externalattributesyncs/stack
  verbs:
  - create
  - delete
  - update
