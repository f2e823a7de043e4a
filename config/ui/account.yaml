apiVersion: v1
kind: ServiceAccount
metadata:
  name: candor-ui
  annotations:
    # Makes the ServiceAccount an OAuth client.
    serviceaccounts.openshift.io/oauth-redirectreference.primary: '{"kind":"OAuthRedirectReference","apiVersion":"v1","reference":{"kind":"Route","name":"candor-ui"}}'
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: candor-ui
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: candor-ui
subjects:
- kind: ServiceAccount
  name: candor-ui
