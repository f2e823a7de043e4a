{{- range $plural, $kind := dict "findings" "Finding" "operatingpolicies" "OperatingPolicy" "signalpolicies" "SignalPolicy" "suppressions" "Suppression" }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: {{ $plural }}.candor.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: candor.dev
  names: {kind: {{ $kind }}, listKind: {{ $kind }}List, plural: {{ $plural }}, singular: {{ lower $kind }}}
  scope: {{ eq $kind "OperatingPolicy" | ternary "Cluster" "Namespaced" }}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources: {status: {}}
{{- end }}
