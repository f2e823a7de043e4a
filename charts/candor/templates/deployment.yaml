{{- if not (or .Values.signals.enabled .Values.fleet.enabled) }}
{{- fail "Set signals.enabled or fleet.enabled to true." }}
{{- end }}
{{- $controllers := .Files.Get "files/controllers.yaml" | fromYaml }}
{{- $receiver := and .Values.receiver.enabled .Values.signals.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "candor.fullname" . }}-controller-manager
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
    control-plane: controller-manager
    {{- with .Values.manager.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.manager.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  replicas: {{ .Values.manager.replicas }}
  {{- with .Values.manager.strategy }}
  strategy:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "candor.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "candor.selectorLabels" . | nindent 8 }}
        {{- with .Values.manager.pod.labels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: manager
        {{- with .Values.manager.pod.annotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "candor.serviceAccountName" . }}
      terminationGracePeriodSeconds: {{ .Values.manager.terminationGracePeriodSeconds }}
      enableServiceLinks: false # otherwise, a Service named candor-… would inject CANDOR_… variables
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.manager.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.manager.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.manager.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.manager.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.manager.topologySpreadConstraints }}
      topologySpreadConstraints:
      {{- range . }}
      - {{ merge . (dict "labelSelector" (dict "matchLabels" (include "candor.selectorLabels" $ | fromYaml))) | toYaml | nindent 8 | trim }}
      {{- end }}
      {{- end }}
      {{- with .Values.manager.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
      - name: manager
        image: {{ include "candor.image" . }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        args:
        - --leader-elect
        - --health-probe-bind-address=:8081
        - --metrics-bind-address={{ if .Values.metrics.enabled }}:{{ .Values.metrics.port }}{{ else }}0{{ end }}
        {{- if not .Values.metrics.secure }}
        - --metrics-secure=false
        {{- end }}
        {{- with .Values.manager.args }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        env:
        - name: GOMAXPROCS
          valueFrom:
            resourceFieldRef:
              resource: limits.cpu
              divisor: "1"
        {{- if dig "limits" "memory" "" .Values.manager.resources }}
        - name: CONTAINER_MEMORY_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.memory
              divisor: "1"
        {{- end }}
        - name: CANDOR_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CANDOR_POD_UID
          valueFrom:
            fieldRef:
              fieldPath: metadata.uid
        {{- if .Values.webhook.certManager.enabled }}
        - name: CANDOR_WEBHOOK_CERT_PATH
          value: /tmp/k8s-webhook-server/serving-certs
        {{- else }}
        - name: CANDOR_WEBHOOK_CERT_SECRET
          value: {{ include "candor.fullname" . }}-webhook-own-cert
        - name: CANDOR_WEBHOOK_SERVICE
          value: {{ include "candor.webhookServiceName" . }}
        - name: CANDOR_WEBHOOK_CONFIGURATION
          value: {{ include "candor.fullname" . }}-validating-webhook-configuration
        {{- end }}
        {{- with .Values.clusterName }}
        - name: CANDOR_CLUSTER_NAME
          value: {{ . | quote }}
        {{- end }}
        {{- if (.Values.ui).enabled }}
        - name: CANDOR_UI_URL
          value: {{ .Values.ui.url | quote }}
        {{- end }}
        {{- if $receiver }}
        - name: CANDOR_SIGNAL_RECEIVER_PORT
          value: "9444"
        {{- end }}
        {{- if .Values.metrics.vulnerabilities }}
        {{- if not (and .Values.metrics.enabled .Values.signals.enabled) }}
        {{- fail "metrics.vulnerabilities requires metrics.enabled and signals.enabled" }}
        {{- end }}
        - name: CANDOR_VULNERABILITY_METRICS
          value: "true"
        {{- end }}
        {{- if not .Values.signals.enabled }}
        {{- range $controllers.signals }}
        - name: {{ . }}
          value: "false"
        {{- end }}
        {{- else if .Values.openReports.enabled }}
        - name: CANDOR_ENABLE_OPENREPORTS_CONTROLLER
          value: "true"
        {{- end }}
        {{- if not .Values.fleet.enabled }}
        {{- range $controllers.fleet }}
        - name: {{ . }}
          value: "false"
        {{- end }}
        {{- else }}
        {{- range $name, $variable := dict
          "pipeline" "CANDOR_ENABLE_PIPELINE_CONTROLLER"
          "collector" "CANDOR_ENABLE_COLLECTOR_CONTROLLER"
          "remoteAttributePolicy" "CANDOR_ENABLE_POLICY_CONTROLLER"
          "externalAttributeSync" "CANDOR_ENABLE_EXTERNAL_SYNC_CONTROLLER"
          "collectorDiscovery" "CANDOR_ENABLE_COLLECTOR_DISCOVERY_CONTROLLER"
          "pipelineDiscovery" "CANDOR_ENABLE_PIPELINE_DISCOVERY_CONTROLLER" }}
        {{- if not (get $.Values.controllers $name).enabled }}
        - name: {{ $variable }}
          value: "false"
        {{- end }}
        {{- end }}
        {{- if not .Values.controllers.tenantPolicy.enabled }}
        - name: CANDOR_ENABLE_TENANT_POLICY_ENFORCEMENT
          value: "false"
        {{- end }}
        {{- with .Values.fleetManagement.apiRatePerSecond }}
        - name: CANDOR_FLEET_API_RPS
          value: {{ . | quote }}
        {{- end }}
        {{- with .Values.fleetManagement.apiRateBurst }}
        - name: CANDOR_FLEET_API_BURST
          value: {{ . | quote }}
        {{- end }}
        {{- end }}
        {{- with .Values.manager.env }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- range $name, $value := .Values.manager.envOverrides }}
        - name: {{ $name }}
          value: {{ $value | quote }}
        {{- end }}
        ports:
        - name: health
          containerPort: 8081
        {{- if .Values.metrics.enabled }}
        - name: metrics
          containerPort: {{ .Values.metrics.port }}
        {{- end }}
        - name: webhook-server
          containerPort: 9443
        {{- if $receiver }}
        - name: signals
          containerPort: 9444
        {{- end }}
        volumeMounts:
        - name: llm-keys
          mountPath: /etc/candor/llm
          readOnly: true
        - name: fleet-credentials
          mountPath: /etc/candor/fleet
          readOnly: true
        - name: rhacs-credentials
          mountPath: /etc/candor/rhacs
          readOnly: true
        - name: exploit-data
          mountPath: /etc/candor/exploit-data
          readOnly: true
        - name: settings
          mountPath: /etc/candor/settings
          readOnly: true
        - name: cluster-ca
          mountPath: /etc/candor/cluster-ca
          readOnly: true
        - name: metrics-cert
          mountPath: /etc/candor/metrics-cert
          readOnly: true
        {{- if .Values.webhook.certManager.enabled }}
        - name: webhook-certs
          mountPath: /tmp/k8s-webhook-server/serving-certs
          readOnly: true
        {{- end }}
        {{- with .Values.manager.extraVolumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        terminationMessagePolicy: FallbackToLogsOnError
        {{- with .Values.manager.securityContext }}
        securityContext:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          initialDelaySeconds: 15
          periodSeconds: 20
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          initialDelaySeconds: 5
          periodSeconds: 10
        {{- with .Values.manager.resources }}
        resources:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      volumes:
      - name: llm-keys
        secret:
          secretName: {{ .Values.llm.existingSecret }}
          optional: true
      - name: fleet-credentials
        secret:
          secretName: {{ include "candor.fleetSecretName" . }}
          optional: true
          {{- $keys := .Values.fleetManagement.existingSecretKeys }}
          {{- if and (not .Values.fleetManagement.baseUrl) (ne "base-url username password" (printf "%s %s %s" $keys.baseUrl $keys.username $keys.password)) }}
          items:
          - key: {{ $keys.baseUrl }}
            path: base-url
          - key: {{ $keys.username }}
            path: username
          - key: {{ $keys.password }}
            path: password
          {{- end }}
      - name: settings
        configMap:
          name: candor-settings
          optional: true
      - name: cluster-ca
        projected:
          sources:
          - configMap: {name: candor-trusted-ca, optional: true}
          - configMap: {name: candor-service-ca, optional: true}
      - name: metrics-cert
        secret:
          secretName: candor-metrics-cert
          optional: true
      - name: rhacs-credentials
        secret:
          secretName: candor-rhacs
          optional: true
      - name: exploit-data
        configMap:
          name: {{ .Values.exploitData.configMap }}
          optional: true
      {{- if .Values.webhook.certManager.enabled }}
      - name: webhook-certs
        secret:
          secretName: webhook-server-cert
      {{- end }}
      {{- with .Values.manager.extraVolumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
