{{- /* The files are copied from config/rbac. This template adds the release prefix to each resource name. */}}
{{- $prefix := include "candor.fullname" . }}
{{- range $path, $content := .Files.Glob "files/rbac/*.yaml" }}
{{- $object := toString $content | fromYaml }}
{{- if or $.Values.rbac.helpers.enabled (not (regexMatch "-(editor|viewer)-role$" $object.metadata.name)) }}
---
apiVersion: {{ $object.apiVersion }}
kind: {{ $object.kind }}
metadata:
  name: {{ $prefix }}-{{ $object.metadata.name }}
  {{- if $object.metadata.namespace }}
  namespace: {{ $.Release.Namespace }}
  {{- end }}
  labels:
    {{- include "candor.labels" $ | nindent 4 }}
    {{- with $object.metadata.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- with $object.rules }}
rules:
{{ toYaml . }}
{{- end }}
{{- with $object.roleRef }}
roleRef:
  apiGroup: {{ .apiGroup }}
  kind: {{ .kind }}
  name: {{ $prefix }}-{{ .name }}
subjects:
- kind: ServiceAccount
  name: {{ include "candor.serviceAccountName" $ }}
  namespace: {{ $.Release.Namespace }}
{{- end }}
{{- end }}
{{- end }}
