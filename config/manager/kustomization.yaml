resources:
- manager.yaml
- metrics_service.yaml

images:
- name: controller
  newName: ghcr.io/candor-dev/candor
  newTag: v0.16.0
