apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata: {name: self-monitoring}
spec:
  name: self_monitoring
  contents: prometheus.exporter.self "alloy" { }
  matchers: [collector.os=linux]
  enabled: true
  configType: Alloy
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Collector
metadata: {name: edge-1}
spec:
  id: edge-1.example.com
  remoteAttributes: {environment: production}
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: RemoteAttributePolicy
metadata: {name: linux}
spec:
  selector: {matchers: [collector.os=linux]}
  attributes: {team: platform}
  priority: 10
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: ExternalAttributeSync
metadata: {name: inventory}
spec:
  source:
    kind: HTTP
    http: {url: "https://inventory.example.com/hosts", method: GET}
  schedule: 10m
  selector: {matchers: [collector.os=linux]}
  mapping: {collectorIDField: hostname, attributeFields: {region: region}, requiredKeys: [hostname]}
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: CollectorDiscovery
metadata: {name: linux}
spec:
  pollInterval: 5m
  selector: {matchers: [collector.os=linux]}
  policy: {onCollectorRemoved: Keep, onConflict: Skip}
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: PipelineDiscovery
metadata: {name: all}
spec:
  pollInterval: 5m
  importMode: ReadOnly
  selector: {configType: Alloy, enabled: true}
  policy: {onPipelineRemoved: Keep}
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: TenantPolicy
metadata: {name: billing}
spec:
  subjects: [{kind: Group, name: billing}]
  requiredMatchers: [team=billing]
