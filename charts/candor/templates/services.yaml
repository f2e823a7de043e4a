apiVersion: v1
kind: Service
metadata:
  name: {{ include "candor.webhookServiceName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  ports:
  - name: webhooks
    port: 443
    protocol: TCP
    targetPort: 9443
  - name: signals
    port: 9444
    protocol: TCP
    targetPort: 9444
  selector:
    {{- include "candor.selectorLabels" . | nindent 4 }}
{{- if .Values.metrics.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "candor.serviceName" (list . "controller-manager-metrics-service") }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
    control-plane: controller-manager
  annotations:
    service.beta.openshift.io/serving-cert-secret-name: candor-metrics-cert
spec:
  ports:
  - name: https
    port: {{ .Values.metrics.port }}
    targetPort: metrics
  selector:
    {{- include "candor.selectorLabels" . | nindent 4 }}
{{- end }}
