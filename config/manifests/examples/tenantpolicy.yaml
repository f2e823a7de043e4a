apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: TenantPolicy
metadata:
  name: payments
spec:
  subjects:
  - kind: Group
    apiGroup: rbac.authorization.k8s.io
    name: team-payments
  requiredMatchers:
  - team="payments"
  namespaceSelector:
    matchLabels:
      team: payments
