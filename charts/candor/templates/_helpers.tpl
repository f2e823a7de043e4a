{{- define "candor.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if contains "candor" .Release.Name -}}
{{- .Release.Name -}}
{{- else -}}
{{- .Release.Name }}-candor
{{- end -}}
{{- end -}}

{{- /* Takes the context and a suffix. A Service's name has at most 63 characters, so only a name that would be invalid is shortened. */ -}}
{{- define "candor.serviceName" -}}
{{- $suffix := last . -}}
{{- include "candor.fullname" (first .) | trunc (sub 62 (len $suffix) | int) }}-{{ $suffix -}}
{{- end -}}

{{- define "candor.webhookServiceName" -}}
{{- include "candor.serviceName" (list . "webhook-service") -}}
{{- end -}}

{{- define "candor.selectorLabels" -}}
app.kubernetes.io/name: candor
control-plane: controller-manager
{{- end -}}

{{- define "candor.labels" -}}
app.kubernetes.io/name: candor
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end -}}

{{- define "candor.serviceAccountName" -}}
{{- .Values.serviceAccount.name | default (printf "%s-controller-manager" (include "candor.fullname" .)) -}}
{{- end -}}

{{- define "candor.image" -}}
{{- .Values.image.repository -}}
{{- if .Values.image.digest -}}
@{{ .Values.image.digest }}
{{- else -}}
:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}
{{- end -}}

{{- define "candor.fleetSecretName" -}}
{{- if .Values.fleetManagement.baseUrl -}}
{{- include "candor.fullname" . }}-fleet-credentials
{{- else -}}
{{- .Values.fleetManagement.existingSecret | default "candor-fleet" -}}
{{- end -}}
{{- end -}}

{{- /* Returns 80% of a memory limit as a GOMEMLIMIT value, or nothing if the limit's unit is not Mi, Gi, M or G. */ -}}
{{- define "candor.goMemoryLimit" -}}
{{- $limit := toString . -}}
{{- range $unit, $mebibytes := dict "Mi" 1.0 "Gi" 1024.0 "M" 0.953674 "G" 953.674 -}}
{{- if regexMatch (printf "^[0-9.]+%s$" $unit) $limit -}}
{{- round (mulf (trimSuffix $unit $limit) $mebibytes 0.8) 0 }}MiB
{{- end -}}
{{- end -}}
{{- end -}}
