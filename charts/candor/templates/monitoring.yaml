{{- $prefix := include "candor.fullname" . }}
{{- if .Values.prometheus.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $prefix }}-controller-manager-metrics-monitor
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
    {{- with .Values.prometheus.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  # The alerts and the dashboard query metrics with the label job="candor".
  jobLabel: app.kubernetes.io/name
  endpoints:
  - path: /metrics
    port: https
    {{- if .Values.metrics.secure }}
    scheme: https
    bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
    tlsConfig:
      # The metrics certificate is self-signed.
      insecureSkipVerify: true
    {{- end }}
  selector:
    matchLabels:
      {{- include "candor.selectorLabels" . | nindent 6 }}
{{- end }}
{{- if .Values.alerts.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $prefix }}-controller-manager-rules
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
    {{- with .Values.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- (.Files.Get "files/alerts.yaml" | fromYaml).spec | toYaml | nindent 2 }}
{{- end }}
{{- if .Values.grafana.dashboards.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $prefix }}-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  candor.json: |
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
{{- if .Values.alerts.clusters }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $prefix }}-clusters-rules
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
    {{- with .Values.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Files.Get "files/clusters-rules.yaml" | fromYaml | toYaml | nindent 2 }}
{{- end }}
{{- if .Values.grafana.dashboards.clusters }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $prefix }}-clusters-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  candor-clusters.json: |
    {{- .Files.Get "files/clusters-dashboard.json" | nindent 4 }}
{{- end }}
