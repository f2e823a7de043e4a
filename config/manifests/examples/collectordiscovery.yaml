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
