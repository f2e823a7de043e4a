# The bundle examples from config/manifests/examples in commit fa67a2f. Never update this file.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Collector
metadata:
  name: edge-42
spec:
  id: edge-42.example.com
  remoteAttributes:
    team: payments
  conflictPolicy: Overwrite
  releasePolicy: Restore
status:
  observedGeneration: 1
  registered: true
  collectorType: Alloy
  lastPing: "2026-11-30T09:00:00Z"
  localAttributes:
    collector.os: linux
    hostname: edge-42
  effectiveRemoteAttributes:
    team: payments
  attributeOwners:
  - key: team
    ownerKind: Collector
    ownerName: observability/edge-42
    value: payments
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: 1 remote attribute is as it is asked for.
    lastTransitionTime: "2026-11-30T09:00:00Z"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: CollectorDiscovery
metadata:
  name: linux
spec:
  pollInterval: 5m
  selector:
    matchers:
    - collector.os="linux"
  includeInactive: false
  policy:
    onCollectorRemoved: Keep
status:
  observedGeneration: 1
  lastSyncTime: "2026-11-30T09:00:00Z"
  lastSuccessTime: "2026-11-30T09:00:00Z"
  collectorsObserved: 42
  collectorsManaged: 42
  staleCollectors: [edge-7.example.com]
  staleTotal: 1
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: 42 of 42 collectors in scope have a Collector of this discovery.
    lastTransitionTime: "2026-11-30T09:00:00Z"
---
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
    - collector.os="linux"
  mapping:
    collectorIDField: fqdn
    attributeFields:
      owner: owner
      datacenter: site
    requiredKeys: [owner]
  onDuplicate: Last
  suspend: false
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
    message: 2 attributes for 1 collector, from 120 records.
    lastTransitionTime: "2026-11-30T09:00:00Z"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: node-logs
spec:
  matchers:
  - collector.os="linux"
  - environment=~"staging|production"
  enabled: true
  configType: Alloy
  adoptionPolicy: IfUnmanaged
  contents: |
    local.file_match "system" {
      path_targets = [{"__path__" = "/var/log/*.log"}]
    }

    loki.source.file "system" {
      targets    = local.file_match.system.targets
      forward_to = [loki.write.cloud.receiver]
    }

    loki.write "cloud" {
      endpoint {
        url = sys.env("LOKI_URL")
      }
    }
status:
  observedGeneration: 1
  id: "1001"
  syncedName: node-logs
  createdAt: "2026-11-30T09:00:00Z"
  updatedAt: "2026-11-30T09:00:00Z"
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: The pipeline stands in Fleet Management as the spec says.
    lastTransitionTime: "2026-11-30T09:00:00Z"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: PipelineDiscovery
metadata:
  name: stack
spec:
  pollInterval: 5m
  importMode: ReadOnly
  policy:
    onPipelineRemoved: Keep
status:
  observedGeneration: 1
  lastSyncTime: "2026-11-30T09:00:00Z"
  lastSuccessTime: "2026-11-30T09:00:00Z"
  pipelinesObserved: 3
  pipelinesManaged: 2
  conflicts:
  - pipelineID: "1001"
    crName: node-logs
    reason: NotOwnedByDiscovery
  conflictsTotal: 1
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: "2 of 3 pipelines in scope have a Pipeline of this discovery. 1 conflict is in the way: see status.conflicts."
    lastTransitionTime: "2026-11-30T09:00:00Z"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: RemoteAttributePolicy
metadata:
  name: region
spec:
  selector:
    matchers:
    - collector.os="linux"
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
    message: The selector matches 1 collector.
    lastTransitionTime: "2026-11-30T09:00:00Z"
---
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
  allowedAttributes:
  - key: region
    value: eu-.*
  - key: team
    value: payments
  allowedCollectors:
  - collector.ID=~"payments-.*"
status:
  observedGeneration: 1
  boundSubjectCount: 1
  matchedNamespaces: 2
  conditions:
  - type: Ready
    status: "True"
    reason: Valid
    message: Binds 1 subject in 2 namespaces, and all that is stored there.
    lastTransitionTime: "2026-11-30T09:00:00Z"
