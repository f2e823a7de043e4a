# Creates a read-only Pipeline for each pipeline in Fleet Management. Use a dedicated namespace to keep these Pipelines separate from your
# own.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: PipelineDiscovery
metadata:
  name: stack
spec:
  pollInterval: 5m
  importMode: ReadOnly # with Adopt, you can change the pipelines by editing the new Pipelines
  policy:
    onPipelineRemoved: Keep # if a pipeline is removed, Keep marks the Pipeline as stale, and Delete deletes it
