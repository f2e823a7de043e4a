apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: RemoteAttributePolicy
metadata:
  name: linux
spec:
  selector:
    matchers:
    - collector.os="linux"
  attributes:
    example: "true"
  priority: 10
