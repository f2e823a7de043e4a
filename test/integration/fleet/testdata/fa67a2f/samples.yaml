# The samples from config/samples in commit fa67a2f. Never update this file.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Collector
metadata:
  name: edge-42
spec:
  id: edge-42.example.com
  remoteAttributes:
    environment: production
    team: payments
  releasePolicy: Restore
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: CollectorDiscovery
metadata:
  name: linux
spec:
  selector:
    matchers:
    - collector.os="linux"
  pollInterval: 5m
  policy:
    onCollectorRemoved: Keep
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
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: node-logs
spec:
  matchers:
  - collector.os="linux"
  - environment=~"staging|production"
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
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: RemoteAttributePolicy
metadata:
  name: region
spec:
  selector:
    matchers:
    - collector.os="linux"
    - hostname=~"edge-.*"
  attributes:
    region: eu-central-1
    environment: production
  priority: 10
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
  namespaceSelector:
    matchLabels:
      team: payments
  requiredMatchers:
  - team="payments"
  allowedAttributes:
  - key: region
    value: eu-.*
  - key: team
    value: payments
  allowedCollectors:
  - collector.ID=~"payments-.*"
