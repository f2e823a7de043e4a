apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: RemoteAttributePolicy
metadata:
  name: region
spec:
  selector:
    matchers:
    - collector.ID=~".*[.]example[.]com"
  attributes:
    region: eu-central-1
  priority: 10
status:
  observedGeneration: 1
  matchedCount: 1
  matchedCollectorIDs: [edge-42.example.com]
  conditions:
  - type: Ready
    status: "True"
    reason: Matched
    message: Selects 1 collector.
    lastTransitionTime: "2026-11-30T09:00:00Z"
