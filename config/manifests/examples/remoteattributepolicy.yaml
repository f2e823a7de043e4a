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
  appliedCount: 1
  matchedCollectorIDs: [edge-42.example.com]
  conditions:
  - type: Ready
    status: "True"
    reason: Matched
    message: The attributes are set on 1 of 1 collector.
    lastTransitionTime: "2026-11-30T09:00:00Z"
