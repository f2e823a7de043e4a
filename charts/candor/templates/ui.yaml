{{- if (.Values.ui).enabled }}
{{- $ui := .Values.ui }}
{{- $name := printf "%s-ui" (include "candor.fullname" .) }}
{{- $url := trimSuffix "/" $ui.url }}
{{- if not .Values.signals.enabled }}
{{- fail "ui.enabled requires signals.enabled." }}
{{- else if not (regexMatch "^https://[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?$" $url) }}
{{- fail "Set ui.url to the page's HTTPS address in lowercase and without a path, such as https://candor.example.com." }}
{{- else if and $ui.openShift (regexMatch ":[0-9]+$" $url) }}
{{- fail "Remove the port from ui.url, because a Route has none." }}
{{- else if and $ui.openShift $ui.issuerUrl }}
{{- fail "Set only one of ui.issuerUrl and ui.openShift." }}
{{- else if not (or $ui.openShift (hasPrefix "https://" $ui.issuerUrl)) }}
{{- fail "Set ui.issuerUrl to the HTTPS address of the issuer that the API server trusts, or set ui.openShift to true." }}
{{- else if not $ui.existingSecret }}
{{- fail "Set ui.existingSecret to the name of the Secret for the proxy." }}
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
  {{- if $ui.openShift }}
  annotations:
    serviceaccounts.openshift.io/oauth-redirectreference.primary: '{"kind":"OAuthRedirectReference","apiVersion":"v1","reference":{"kind":"Route","name":"{{ $name }}"}}'
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
rules:
{{- (.Files.Get "files/ui-role.yaml" | fromYaml).rules | toYaml | nindent 0 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
  {{- if $ui.openShift }}
  annotations:
    service.beta.openshift.io/serving-cert-secret-name: {{ $name }}-cert
  {{- end }}
spec:
  ports:
  - name: {{ ternary "https" "http" $ui.openShift }}
    port: {{ ternary 443 80 $ui.openShift }}
    targetPort: proxy
  selector:
    app.kubernetes.io/name: candor-ui
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: candor-ui
  template:
    metadata:
      labels:
        app.kubernetes.io/name: candor-ui
      annotations:
        kubectl.kubernetes.io/default-container: ui
    spec:
      serviceAccountName: {{ $name }}
      enableServiceLinks: false
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $ui.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $ui.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: ui
        image: {{ include "candor.image" . }}
        {{- with .Values.image.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        command: [/candor-ui]
        {{- $goMemoryLimit := dig "limits" "memory" "" ($ui.resources | default dict) | include "candor.goMemoryLimit" }}
        {{- if or $goMemoryLimit .Values.clusterName }}
        env:
        {{- end }}
        {{- with $goMemoryLimit }}
        - name: GOMEMLIMIT
          value: {{ . }}
        {{- end }}
        {{- with .Values.clusterName }}
        - name: CANDOR_CLUSTER_NAME
          value: {{ quote . }}
        {{- end }}
        ports:
        - name: health
          containerPort: 8081
        livenessProbe:
          httpGet: {path: /healthz, port: health}
          periodSeconds: 20
          timeoutSeconds: 5
        readinessProbe:
          httpGet: {path: /readyz, port: health}
          timeoutSeconds: 5
        {{- with $ui.resources }}
        resources:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
      - name: proxy
        image: {{ $ui.proxy.image | default (ternary "registry.redhat.io/openshift4/ose-oauth-proxy-rhel9:v4.20" "quay.io/oauth2-proxy/oauth2-proxy:v7.15.3" $ui.openShift) }}
        args:
        - --upstream=http://127.0.0.1:8080
        - --upstream-timeout=2m # the page sends no header until an export is complete
        - --skip-provider-button=true
        - --pass-basic-auth=false
        - --request-logging=false
        {{- if $ui.openShift }}
        - --provider=openshift
        - --openshift-service-account={{ $name }}
        - --http-address=
        - --https-address=:4180
        - --tls-cert=/etc/proxy/tls.crt
        - --tls-key=/etc/proxy/tls.key
        - --pass-access-token=true
        - --cookie-expire=12h
        {{- else }}
        - --provider=oidc
        - {{ printf "--oidc-issuer-url=%s" $ui.issuerUrl | quote }}
        - --redirect-url={{ $url }}/oauth2/callback
        - --http-address=:4180
        - --code-challenge-method=S256
        - --email-domain=*
        - --pass-authorization-header=true
        - --cookie-samesite=lax
        - --cookie-refresh=4m # before a token of five minutes expires, but not sooner: the page reviews each new token
        {{- end }}
        {{- with $ui.proxy.args }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        env:
        - name: OAUTH2_PROXY_COOKIE_SECRET
          valueFrom:
            secretKeyRef: {name: {{ $ui.existingSecret | quote }}, key: cookie-secret}
        {{- if not $ui.openShift }}
        - name: OAUTH2_PROXY_CLIENT_ID
          valueFrom:
            secretKeyRef: {name: {{ $ui.existingSecret | quote }}, key: client-id}
        - name: OAUTH2_PROXY_CLIENT_SECRET
          valueFrom:
            secretKeyRef: {name: {{ $ui.existingSecret | quote }}, key: client-secret}
        - name: SSL_CERT_DIR
          value: /etc/ssl/certs:/etc/proxy
        {{- end }}
        ports:
        - name: proxy
          containerPort: 4180
        readinessProbe:
          httpGet: {{ ternary "{path: /oauth/healthz, port: proxy, scheme: HTTPS}" "{path: /ping, port: proxy}" $ui.openShift }}
          timeoutSeconds: 5
        resources:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 128Mi}
        volumeMounts:
        - {name: certificates, mountPath: /etc/proxy, readOnly: true}
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
      volumes:
      - name: certificates
        secret:
          {{- if $ui.openShift }}
          secretName: {{ $name }}-cert
          {{- else }}
          secretName: {{ $ui.existingSecret | quote }}
          optional: true
          items:
          - {key: ca.crt, path: ca.crt}
          {{- end }}
{{- if $ui.openShift }}
---
apiVersion: route.openshift.io/v1
kind: Route
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
  annotations:
    haproxy.router.openshift.io/timeout: 2m
spec:
  host: {{ (urlParse $url).hostname }}
  to: {kind: Service, name: {{ $name }}}
  tls: {termination: reencrypt, insecureEdgeTerminationPolicy: Redirect}
---
apiVersion: console.openshift.io/v1
kind: ConsoleLink
metadata:
  name: {{ $name }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  href: {{ $url }}
  text: Candor
  location: ApplicationMenu
  applicationMenu: {section: Security}
{{- end }}
{{- end }}
