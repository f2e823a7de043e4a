{{- if .Values.signals.enabled }}
{{- $prefix := include "candor.fullname" . }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $prefix }}-secrets-role
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [{{ if (.Values.fixes).enabled }}candor-git, candor-registry, {{ end }}candor-sinks]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $prefix }}-secrets-rolebinding
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $prefix }}-secrets-role
subjects:
- kind: ServiceAccount
  name: {{ include "candor.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
{{- end }}
