{{- if .Values.crd.enabled }}
{{- range $path, $content := .Files.Glob "files/crds/*.yaml" }}
{{- $crd := toString $content | fromYaml }}
{{- /* If crd.keep is false, install the Fleet Management CRDs even if fleet.enabled is false. Otherwise, disabling fleet in an
  existing release would delete the CRDs and all Pipelines. */}}
{{- if or $.Values.fleet.enabled (not $.Values.crd.keep) (ne $crd.spec.group "fleetmanagement.grafana.com") }}
---
apiVersion: {{ $crd.apiVersion }}
kind: {{ $crd.kind }}
metadata:
  name: {{ $crd.metadata.name }}
  labels:
    {{- include "candor.labels" $ | nindent 4 }}
  annotations:
    {{- toYaml $crd.metadata.annotations | nindent 4 }}
    {{- if $.Values.crd.keep }}
    helm.sh/resource-policy: keep
    {{- end }}
spec:
  {{- toYaml $crd.spec | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
