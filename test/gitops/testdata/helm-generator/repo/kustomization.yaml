generators:
- helm.yaml
