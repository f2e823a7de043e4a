# Protects Findings and ImageUpdates from edits. An OLM bundle cannot contain these kinds, so apply this directory yourself with OLM.
resources:
- admission_policy.yaml
- admission_policy_binding.yaml

configurations:
- kustomizeconfig.yaml
