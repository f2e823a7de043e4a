# Runs the shared page on OpenShift after an installation with OLM. Helm creates the same resources with ui.enabled and ui.openShift.
namespace: candor-system # the manager's namespace

patches:
- target: {kind: ConsoleLink}
  patch: |-
    - {op: replace, path: /spec/href, value: "https://candor.apps.example.com"} # the page's address

resources:
- role.yaml
- account.yaml
- deployment.yaml
- route.yaml

images:
- name: controller
  newName: ghcr.io/candor-dev/candor
  newTag: v0.16.0

replacements:
- source: {kind: ConsoleLink, fieldPath: spec.href, options: {delimiter: /, index: 2}}
  targets:
  - select: {kind: Route}
    fieldPaths: [spec.host]

# Kustomize does not know that a ConsoleLink is cluster-scoped.
transformers:
- |-
  apiVersion: builtin
  kind: PatchTransformer
  metadata: {name: cluster-scope}
  target: {kind: ConsoleLink}
  patch: '[{"op": "remove", "path": "/metadata/namespace"}]'
