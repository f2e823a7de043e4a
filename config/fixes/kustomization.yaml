# Prepares a ClusterSignalPolicy's spec.fixes after an installation with OLM, which would grant the Role in all namespaces. Helm and
# config/default include the same resources.
namespace: candor-system # the manager's namespace

resources:
- rbac
- ../scan-jobs

patches:
- target: {kind: RoleBinding}
  patch: |-
    - {op: replace, path: /subjects/0/name, value: candor-controller-manager}

replacements:
- source: {kind: RoleBinding, fieldPath: metadata.namespace}
  targets:
  - select: {kind: RoleBinding}
    fieldPaths: [subjects.0.namespace]
