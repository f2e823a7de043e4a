# The release file shared-page.yaml. It cannot know the cluster's domain, so OpenShift chooses the Route's host, and there is no ConsoleLink.
resources:
- ../../ui

patches:
- target: {kind: Route}
  patch: |-
    - {op: remove, path: /spec/host}
- target: {kind: ConsoleLink}
  patch: |-
    $patch: delete
    apiVersion: console.openshift.io/v1
    kind: ConsoleLink
    metadata:
      name: any
