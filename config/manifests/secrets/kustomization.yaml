# hack/bundle.sh adds these resources as files of their own, which OLM creates in the operator's namespace. operator-sdk would move the Role
# to the ClusterServiceVersion, whose permissions OLM grants in all namespaces.
namePrefix: candor-

labels:
- pairs:
    app.kubernetes.io/name: candor

resources:
- ../../secrets

patches:
- target: {kind: RoleBinding}
  patch: |-
    - {op: replace, path: /subjects/0/name, value: candor-controller-manager}
