apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: candor
  name: candor-remoteattributepolicy-editor-role
rules:
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - remoteattributepolicies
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
  - remoteattributepolicies/status
  verbs:
  - get
- apiGroups:
  - fleetmanagement.grafana.com
  resources:
  - remoteattributepolicies/stack
  verbs:
  - create
  - delete
  - update
