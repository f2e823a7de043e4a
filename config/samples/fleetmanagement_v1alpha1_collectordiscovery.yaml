# Creates a Collector for each selected collector in Fleet Management so that RemoteAttributePolicies can set attributes on those
# collectors.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: CollectorDiscovery
metadata:
  name: linux
spec:
  selector: # an empty selector selects all collectors in the stack
    matchers: # all matchers must match
    - collector.os="linux"
  pollInterval: 5m
  policy:
    onCollectorRemoved: Keep # if a collector is removed, Keep marks the Collector as stale, and Delete deletes it
