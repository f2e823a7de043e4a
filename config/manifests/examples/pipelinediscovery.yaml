apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: PipelineDiscovery
metadata:
  name: stack
spec:
  pollInterval: 5m
  importMode: ReadOnly
  policy:
    onPipelineRemoved: Keep
