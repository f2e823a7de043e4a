# Protects Findings and ImageUpdates from edits.
resources:
- admission_policy.yaml
- admission_policy_binding.yaml

configurations:
- kustomizeconfig.yaml
