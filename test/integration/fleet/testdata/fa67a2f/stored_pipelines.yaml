# Pipelines as commit fa67a2f stored them. The hashes were computed by that commit. Never update this file.
# A variable that is named after a pipeline stands for the pipeline's ID.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: synced
  finalizers: [pipeline.fleetmanagement.grafana.com/finalizer]
spec:
  contents: "logging {\n  level = \"info\"\n}\n"
  matchers: ['env="prod"']
  enabled: true
  configType: Alloy
  adoptionPolicy: IfUnmanaged
status:
  observedGeneration: 1
  stack: "${STACK}"
  id: "${synced}"
  syncedName: synced
  syncedHash: 6771ea45bc6b910ea7212a5c78c487f4913206a0ae659b0a687740c2ecb442fc
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${synced} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${synced} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: drifted
  finalizers: [pipeline.fleetmanagement.grafana.com/finalizer]
spec:
  contents: "logging {\n  level = \"info\"\n}\n"
  matchers: ['env="prod"']
  enabled: true
  configType: Alloy
  adoptionPolicy: IfUnmanaged
  driftPolicy: Warn
status:
  observedGeneration: 1
  stack: "${STACK}"
  id: "${drifted}"
  syncedName: drifted
  syncedHash: f37f21641af201b40ce7bef52bd118c30fc8d945dc0ac72792a63aff6fc20253
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${drifted} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${drifted} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: deleted
  finalizers: [pipeline.fleetmanagement.grafana.com/finalizer]
spec:
  contents: "logging {\n  level = \"info\"\n}\n"
  matchers: ['env="prod"']
  enabled: true
  configType: Alloy
  adoptionPolicy: IfUnmanaged
  driftPolicy: Warn
status:
  observedGeneration: 1
  stack: "${STACK}"
  id: "${deleted}"
  syncedName: deleted
  syncedHash: 321053fbde3fbeeafdabb0a9c65e6a6474e8af5e97db57ab0f38ec0c6c40b1b2
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${deleted} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${deleted} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: paused
  finalizers: [pipeline.fleetmanagement.grafana.com/finalizer]
spec:
  contents: "logging {\n  level = \"info\"\n}\n"
  matchers: ['env="prod"']
  enabled: true
  configType: Alloy
  adoptionPolicy: IfUnmanaged
  paused: true
status:
  observedGeneration: 1
  stack: "${STACK}"
  id: "${paused}"
  syncedName: paused
  syncedHash: 14922b563321fc55717302edc6127960c66c7d45522458ec81ce723b7400d138
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${paused} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${paused} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: adopted
  annotations:
    fleetmanagement.grafana.com/fleet-pipeline-id: "${adopted}"
  finalizers: [pipeline.fleetmanagement.grafana.com/finalizer]
spec:
  contents: "logging {\n  level = \"info\"\n}\n"
  matchers: ['env="prod"']
  enabled: true
  configType: Alloy
  adoptionPolicy: Always
  deletionPolicy: Orphan
status:
  observedGeneration: 1
  stack: "${STACK}"
  id: "${adopted}"
  syncedName: adopted
  syncedHash: 53a4e0d439465fd0dfb6ff252025ab5972b302a4223e024e87dffc711bae3aae
  adopted: true
  conditions:
  - type: Ready
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${adopted} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "True"
    reason: Synced
    message: >-
      Pipeline ${adopted} stands in Fleet Management as the spec asks for.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: mirror
  annotations:
    fleetmanagement.grafana.com/fleet-pipeline-id: "${mirror}"
    fleetmanagement.grafana.com/import-mode: read-only
  finalizers: [pipeline.fleetmanagement.grafana.com/finalizer]
spec:
  contents: "logging {\n  level = \"info\"\n}\n"
  matchers: ['env="prod"']
  enabled: true
  configType: Alloy
  adoptionPolicy: IfUnmanaged
status:
  observedGeneration: 1
  stack: "${STACK}"
  id: "${mirror}"
  syncedName: mirror
  syncedHash: ea30e360d466d2a2cdbb19b93582b550e685352ece0f5a7bde574eb98a4403c3
  adopted: true
  conditions:
  - type: Ready
    status: "True"
    reason: ReadOnly
    message: >-
      The spec shows pipeline ${mirror}.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "True"
    reason: ReadOnly
    message: >-
      The spec shows pipeline ${mirror}.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
