# Sets attributes on all selected Collectors in this namespace. Attributes in a Collector's spec take precedence.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: RemoteAttributePolicy
metadata:
  name: region
spec:
  selector:
    matchers:
    - collector.os="linux"
    - hostname=~"edge-.*" # must match the whole value
  attributes:
    region: eu-central-1
    environment: production
  priority: 10 # policies with a higher priority take precedence
