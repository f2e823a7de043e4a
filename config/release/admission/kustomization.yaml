# The release file admission.yaml. It names no namespace, so "kubectl apply -n" selects the manager's.
resources:
- ../../records
- fleet_access_policy.yaml
- fleet_access_policy_binding.yaml
- ../../scan-jobs
- ../../fixes/rbac

# The policy that limits the Jobs is created before the Role that allows them.
sortOptions:
  order: fifo

patches:
- target: {kind: Role|RoleBinding}
  patch: |-
    - {op: remove, path: /metadata/namespace}
- target: {kind: RoleBinding}
  patch: |-
    - {op: replace, path: /subjects/0, value: {kind: ServiceAccount, name: candor-controller-manager}}
