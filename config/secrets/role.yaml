# The Secrets that a ClusterSignalPolicy can use without further setup.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: secrets-role
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [candor-git, candor-registry, candor-sinks]
  verbs: [get]
