apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: ExternalAttributeSync
metadata:
  name: cmdb
spec:
  source:
    kind: HTTP
    http:
      url: https://cmdb.example.com/api/v1/hosts
      method: GET
      recordsPath: data.hosts
    secretRef:
      name: cmdb
  schedule: 15m
  selector:
    matchers:
    - collector.ID=~".*[.]example[.]com"
  mapping:
    collectorIDField: fqdn
    attributeFields:
      owner: owner
      datacenter: site
    requiredKeys: [owner]
  onDuplicate: Last
  paused: false
  allowEmptyResults: false
  maxShrinkPercent: 25
status:
  observedGeneration: 1
  lastSyncTime: "2026-11-30T09:00:00Z"
  lastSuccessTime: "2026-11-30T09:00:00Z"
  nextSyncTime: "2026-11-30T09:15:00Z"
  recordsSeen: 120
  recordsApplied: 1
  attributesApplied: 2
  ownedKeys:
  - collectorID: edge-42.example.com
    attributes:
      owner: payments
      datacenter: fra-1
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: Synced 2 attributes for 1 collector from 120 records.
    lastTransitionTime: "2026-11-30T09:00:00Z"
