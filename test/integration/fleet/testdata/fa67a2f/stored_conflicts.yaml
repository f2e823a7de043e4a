# Pipelines that commit fa67a2f left waiting for their names. Never update this file.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: name-in-use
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
  conditions:
  - type: Ready
    status: "False"
    reason: NameInUse
    message: >-
      A pipeline named "name-in-use" exists that is not this object's. It is not taken over, since it differs in contents: make it
      equal, choose another spec.name, or set spec.adoptionPolicy to Always.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "False"
    reason: NameInUse
    message: >-
      A pipeline named "name-in-use" exists that is not this object's. It is not taken over, since it differs in contents: make it
      equal, choose another spec.name, or set spec.adoptionPolicy to Always.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: owned-by-other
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
  conditions:
  - type: Ready
    status: "False"
    reason: OwnedByOther
    message: >-
      A pipeline named "owned-by-other" exists and carries the stamp of the Pipeline team-b/gone, which is gone: choose another
      spec.name, or delete that pipeline in Grafana.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "False"
    reason: OwnedByOther
    message: >-
      A pipeline named "owned-by-other" exists and carries the stamp of the Pipeline team-b/gone, which is gone: choose another
      spec.name, or delete that pipeline in Grafana.
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: duplicate-name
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
    reason: DuplicateName
    message: >-
      the older Pipeline team-b/older asks for the name "duplicate-name" too: choose another spec.name
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "False"
    reason: DuplicateName
    message: >-
      the older Pipeline team-b/older asks for the name "duplicate-name" too: choose another spec.name
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
---
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: Pipeline
metadata:
  name: outage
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
  conditions:
  - type: Ready
    status: "False"
    reason: AuthFailed
    message: >-
      401 Unauthorized
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
  - type: Synced
    status: "False"
    reason: AuthFailed
    message: >-
      401 Unauthorized
    observedGeneration: 1
    lastTransitionTime: "${TIME}"
