# Sets remote attributes on a collector in Fleet Management. Pipeline matchers can use these attributes to select the collector.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Collector
metadata:
  name: edge-42
spec:
  id: edge-42.example.com # the id in the collector's remotecfg block
  remoteAttributes:
    environment: production
    team: payments
  releasePolicy: Restore # if you remove an attribute above, Candor restores the value that it replaced
