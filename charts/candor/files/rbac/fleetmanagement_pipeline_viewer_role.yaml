apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pipeline-viewer-role
# Not bound by default, and not aggregated into the standard roles: pipeline contents can be confidential.
rules:
- apiGroups: [fleetmanagement.grafana.com]
  resources: [pipelines, pipelines/status]
  verbs: [get, list, watch]
