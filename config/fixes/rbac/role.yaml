# Allows the scans of a ClusterSignalPolicy's spec.fixes.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fixes-role
  namespace: system
rules:
# The admission policy in config/scan-jobs allows only Jobs that cannot start.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [create, delete]
