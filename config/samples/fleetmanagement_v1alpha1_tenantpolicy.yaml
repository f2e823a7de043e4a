# Restricts which Fleet Management resources a team can create.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: TenantPolicy
metadata:
  name: payments
spec:
  subjects: # Candor checks requests from these users
  - kind: Group
    apiGroup: rbac.authorization.k8s.io
    name: team-payments
  namespaceSelector: # Candor also checks all existing resources in these namespaces
    matchLabels:
      team: payments
  requiredMatchers: # each Pipeline must have at least one of these matchers
  - team="payments"
  allowedAttributes:
  - key: region
    valuePattern: eu-.* # must match the whole value
  - key: team
    valuePattern: payments
  collectorMatchers: # attributes can only be set on collectors that match
  - collector.ID=~"payments-.*"
