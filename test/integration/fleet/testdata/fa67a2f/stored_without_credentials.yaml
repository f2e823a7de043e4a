# A Pipeline in the form that commit fa67a2f stored if it had no credentials. Never update this file.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: no-credentials
spec:
  contents: "logging {\n  level = \"info\"\n}\n"
  matchers: ['env="prod"']
  enabled: true
  configType: Alloy
  adoptionPolicy: IfUnmanaged
status:
  conditions:
  - type: Ready
    status: "False"
    reason: NoCredentials
    message: >-
      no credentials of Fleet Management are configured: create the Secret candor-fleet beside the manager, with base-url, username
      and password
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "False"
    reason: NoCredentials
    message: >-
      no credentials of Fleet Management are configured: create the Secret candor-fleet beside the manager, with base-url, username
      and password
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
