apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/name: candor
  name: candor-secrets-rolebinding
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: candor-secrets-role
subjects:
- kind: ServiceAccount
  name: candor-controller-manager
