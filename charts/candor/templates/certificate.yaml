{{- $prefix := include "candor.fullname" . }}
{{- if .Values.webhook.certManager.enabled }}
{{- if not .Values.webhook.certManager.issuerRef }}
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $prefix }}-selfsigned-issuer
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  selfSigned: {}
---
# The CA outlives the webhook certificate so that the API server trusts a renewed certificate immediately.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $prefix }}-ca-cert
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  isCA: true
  commonName: candor-webhook-ca
  duration: 87600h
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef:
    kind: Issuer
    name: {{ $prefix }}-selfsigned-issuer
  secretName: webhook-ca-cert
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $prefix }}-webhook-issuer
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  ca:
    secretName: webhook-ca-cert
---
{{- end }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $prefix }}-serving-cert
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  dnsNames:
  - {{ include "candor.webhookServiceName" . }}.{{ .Release.Namespace }}.svc
  - {{ include "candor.webhookServiceName" . }}.{{ .Release.Namespace }}.svc.cluster.local
  privateKey:
    rotationPolicy: Always
  issuerRef:
    {{- .Values.webhook.certManager.issuerRef | default (dict "kind" "Issuer" "name" (printf "%s-webhook-issuer" $prefix)) | toYaml | nindent 4 }}
  secretName: webhook-server-cert
{{- else }}
# The manager creates the certificate, stores it in this Secret and adds the CA to the webhook configuration.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $prefix }}-webhook-own-cert
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
type: Opaque
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $prefix }}-own-certificate-role
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [{{ $prefix }}-webhook-own-cert]
  verbs: [get, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $prefix }}-own-certificate-rolebinding
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "candor.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $prefix }}-own-certificate-role
subjects:
- kind: ServiceAccount
  name: {{ include "candor.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $prefix }}-own-certificate-role
  labels:
    {{- include "candor.labels" . | nindent 4 }}
rules:
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  resourceNames: [{{ $prefix }}-validating-webhook-configuration]
  verbs: [get, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $prefix }}-own-certificate-rolebinding
  labels:
    {{- include "candor.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $prefix }}-own-certificate-role
subjects:
- kind: ServiceAccount
  name: {{ include "candor.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
---
# The manager needs permission to update the webhook configuration, and RBAC cannot restrict that permission to the caBundle field. Without
# this policy, an attacker with the manager's token could register a webhook that receives all Secrets in the cluster.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $prefix }}-own-certificate-policy
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [admissionregistration.k8s.io]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [validatingwebhookconfigurations]
      resourceNames: [{{ $prefix }}-validating-webhook-configuration]
  matchConditions:
  - name: candor
    expression: >-
      oldObject.webhooks.exists(w, request.userInfo.username.startsWith('system:serviceaccount:' + w.clientConfig.service.namespace + ':'))
      && request.userInfo.username.{{ with .Values.serviceAccount.name }}endsWith(':{{ . }}'){{ else }}contains('controller-manager'){{ end }}
  validations:
  - expression: >-
      object.webhooks.all(w, oldObject.webhooks.exists(o,
      o.name == w.name && o.rules == w.rules && !has(w.clientConfig.url) && o.clientConfig.service == w.clientConfig.service))
    message: the manager can only update clientConfig.caBundle
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $prefix }}-own-certificate-policy
  labels:
    {{- include "candor.labels" . | nindent 4 }}
spec:
  policyName: {{ $prefix }}-own-certificate-policy
  validationActions: [Deny]
{{- end }}
