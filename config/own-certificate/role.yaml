apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: own-certificate-role
  namespace: system
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [webhook-own-cert]
  verbs: [get, update, watch]
