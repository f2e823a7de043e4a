# Resources for remote attributes as commit fa67a2f stored them. Never update this file.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: TenantPolicy
metadata:
  name: "${NAMESPACE}"
spec:
  subjects: [{kind: Group, name: team-a}]
  namespaceSelector: {matchLabels: {team: "${NAMESPACE}"}}
  requiredMatchers: ['site="fra"']
  allowedAttributes: [{key: region, value: eu-.*}, {key: team}]
  allowedCollectors: ['collector.ID=~"edge-.*"']
status:
  observedGeneration: 1
  boundSubjectCount: 1
  matchedNamespaces: 1
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Collector
metadata:
  name: edge
  finalizers: [collector.fleetmanagement.grafana.com/finalizer]
spec:
  id: edge-0000
status:
  observedGeneration: 1
  registered: true
  attributeOwners:
  - {key: region, ownerKind: RemoteAttributePolicy, ownerName: "${NAMESPACE}/region", value: eu-west}
  - {key: team, ownerKind: ExternalAttributeSync, ownerName: "${NAMESPACE}/cmdb", value: payments}
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Collector
metadata:
  name: other-collector
spec:
  id: core-0000
  remoteAttributes: {region: eu-west}
status:
  observedGeneration: 1
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Collector
metadata:
  name: other-region
spec:
  id: edge-0001
  remoteAttributes: {region: us-east}
status:
  observedGeneration: 1
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: RemoteAttributePolicy
metadata:
  name: region
spec:
  selector: {matchers: ['site="fra"'], includeRemote: true}
  attributes: {region: eu-west}
  priority: 0
status:
  observedGeneration: 1
  matchedCollectorIDs: [edge-0000]
  matchedCount: 1
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: ExternalAttributeSync
metadata:
  name: cmdb
spec:
  source:
    kind: HTTP
    http: {url: "${URL}", method: GET, caBundle: "${CA}"}
  schedule: 10m
  suspend: true
  selector: {matchers: ['site="fra"'], includeRemote: true}
  mapping: {collectorIDField: host, attributeFields: {team: owner}}
status:
  observedGeneration: 1
  lastSyncTime: "${TIME}"
  lastSuccessTime: "${TIME}"
  recordsSeen: 1
  recordsApplied: 1
  attributesApplied: 1
  ownedKeys: [{collectorID: edge-0000, attributes: {team: payments}}]
  conditions:
  - type: Ready
    status: "True"
    reason: Suspended
    message: >-
      spec.suspend is true.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "True"
    reason: Suspended
    message: >-
      spec.suspend is true.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
