apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fixes-rolebinding
  namespace: system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: fixes-role
subjects:
- kind: ServiceAccount
  name: controller-manager
  namespace: system
