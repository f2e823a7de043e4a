apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pipeline-viewer-role
# This role is not bound by default or aggregated into the standard roles, because pipeline contents can be confidential.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [pipelines, pipelines/status]
  verbs: [get, list, watch]
