apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: node-logs
spec:
  name: node_logs
  matchers:
  - collector.os="linux"
  - environment=~"staging|production"
  enabled: false
  configType: Alloy
  adoptionPolicy: IfIdentical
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
  syncedName: node_logs
  createdAt: "2026-11-30T09:00:00Z"
  updatedAt: "2026-11-30T09:00:00Z"
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: The spec was applied to pipeline 1001.
    lastTransitionTime: "2026-11-30T09:00:00Z"
