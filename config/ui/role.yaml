# What the shared page reads. It checks a user's access with that user's own token, which needs no permission here.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: candor-ui
rules:
- apiGroups: [""]
  resources: [namespaces, pods, replicationcontrollers]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [daemonsets, deployments, replicasets, statefulsets]
  verbs: [list, watch]
- apiGroups: [batch]
  resources: [cronjobs, jobs]
  verbs: [list, watch]
- apiGroups: [candor.dev]
  resources: [clustersignalpolicies, clustersuppressions, findings, imageupdates, operatingpolicies, signalpolicies, suppressions, vexsources]
  verbs: [list, watch]
- apiGroups: [fleetmanagement.grafana.com]
  resources: [pipelines]
  verbs: [list, watch]
- apiGroups: [aquasecurity.github.io]
  resources: [vulnerabilityreports]
  verbs: [list, watch]
- apiGroups: [openreports.io]
  resources: [reports]
  verbs: [list, watch]
- apiGroups: [wgpolicyk8s.io]
  resources: [policyreports]
  verbs: [list, watch]
# The manager's lease shows whether the Findings are current.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [manager.candor.dev]
  verbs: [list, watch]
