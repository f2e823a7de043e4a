{{- if and .Values.signals.enabled (.Values.fixes).enabled }}
{{- $prefix := include "candor.fullname" . }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $prefix }}-fixes-role
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
rules:
# The admission policy in scan-jobs.yaml allows only Jobs that cannot start.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $prefix }}-fixes-rolebinding
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $prefix }}-fixes-role
subjects:
- kind: ServiceAccount
  name: {{ include "candor.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
{{- end }}
