# Limits the Jobs that the manager can create.
resources:
- admission_policy.yaml
- admission_policy_binding.yaml

configurations:
- kustomizeconfig.yaml
