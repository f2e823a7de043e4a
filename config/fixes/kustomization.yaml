# The Role for scan Jobs, and the admission policy that limits it. config/release/admission includes both.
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
