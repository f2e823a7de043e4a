apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/name: candor
  name: candor-secrets-role
rules:
- apiGroups:
  - ""
  resourceNames:
  - candor-git
  - candor-registry
  - candor-sinks
  resources:
  - secrets
  verbs:
  - get
