{{- $prefix := include "candor.fullname" . }}
{{- $settings := list .Values.manager.args .Values.manager.env .Values.manager.envOverrides | toJson }}
{{- $usesGoogleIdentity := regexMatch `(?i)registry.cloud.identity(=|":"|","(value":")?)[^"]*(docker\.pkg\.dev|gcr\.io)` $settings }}
{{- range $path, $content := .Files.Glob "files/network-policy/*.yaml" }}
{{- $policy := toString $content | fromYaml }}
{{- $direction := first $policy.spec.policyTypes }}
{{- if ternary $.Values.networkPolicy.egress.enabled $.Values.networkPolicy.enabled (eq $direction "Egress") }}
{{- /* With GKE's Dataplane V2, Workload Identity has the address that serves the node's credentials elsewhere. */}}
{{- if and (eq $direction "Egress") $usesGoogleIdentity }}
{{- $rule := fromYaml "{to: [{ipBlock: {cidr: 169.254.169.254/32}}], ports: [{port: 80, protocol: TCP}]}" }}
{{- $_ := set $policy.spec "egress" (append $policy.spec.egress $rule) }}
{{- end }}
---
apiVersion: {{ $policy.apiVersion }}
kind: {{ $policy.kind }}
metadata:
  name: {{ $prefix }}-{{ $policy.metadata.name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "candor.labels" $ | nindent 4 }}
spec:
  {{- toYaml $policy.spec | nindent 2 }}
{{- end }}
{{- end }}
