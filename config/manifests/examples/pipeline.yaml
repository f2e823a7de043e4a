apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: node-logs
spec:
  name: node_logs
  matchers:
  - collector.os="linux"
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
