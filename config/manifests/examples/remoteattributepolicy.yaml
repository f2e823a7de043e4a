apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: RemoteAttributePolicy
metadata:
  name: linux
spec:
  selector:
    matchers:
    - collector.os="linux"
  attributes:
    platform: linux
  priority: 10
