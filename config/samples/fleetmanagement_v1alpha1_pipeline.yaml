# Assigns a configuration to all matching collectors. The pipeline in Fleet Management has the same name as this resource unless spec.name
# is set.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: node-logs
spec:
  matchers: # all matchers must match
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
