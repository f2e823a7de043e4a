{{- $prefix := include "candor.fullname" . }}
{{- $configuration := .Files.Get "files/webhooks.yaml" | fromYaml }}
apiVersion: {{ $configuration.apiVersion }}
kind: {{ $configuration.kind }}
metadata:
  name: {{ $prefix }}-{{ $configuration.metadata.name }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
  {{- if .Values.webhook.certManager.enabled }}
  annotations:
    cert-manager.io/inject-ca-from: {{ .Release.Namespace }}/{{ $prefix }}-serving-cert
  {{- end }}
webhooks:
{{- range $configuration.webhooks }}
{{- if ternary $.Values.signals.enabled $.Values.fleet.enabled (hasSuffix ".candor.dev" .name) }}
{{- $_ := set .clientConfig.service "name" (include "candor.webhookServiceName" $) }}
{{- $_ := set .clientConfig.service "namespace" $.Release.Namespace }}
- {{ toYaml . | nindent 2 | trim }}
{{- end }}
{{- end }}
