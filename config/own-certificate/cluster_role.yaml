apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: own-certificate-role
rules:
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  resourceNames: [validating-webhook-configuration]
  verbs: [get, update, watch]
