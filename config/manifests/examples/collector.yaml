apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Collector
metadata:
  name: edge-42
spec:
  id: edge-42.example.com
  remoteAttributes:
    team: payments
  conflictPolicy: Overwrite
  releasePolicy: Restore
