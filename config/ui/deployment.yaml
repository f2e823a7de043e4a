apiVersion: apps/v1
kind: Deployment
metadata:
  name: candor-ui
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
      serviceAccountName: candor-ui
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: ui
        image: controller:latest
        command: [/candor-ui]
        env:
        # GOMEMLIMIT is 80% of the memory limit.
        - name: GOMEMLIMIT
          value: 614MiB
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
        resources:
          requests: {cpu: 10m, memory: 128Mi}
          limits: {memory: 768Mi}
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
      - name: proxy
        image: registry.redhat.io/openshift4/ose-oauth-proxy-rhel9:v4.20
        args:
        - --upstream=http://127.0.0.1:8080
        - --upstream-timeout=2m # the page sends no header until an export is complete
        - --skip-provider-button=true
        - --pass-basic-auth=false
        - --request-logging=false
        - --provider=openshift
        - --openshift-service-account=candor-ui
        - --http-address=
        - --https-address=:4180
        - --tls-cert=/etc/proxy/tls.crt
        - --tls-key=/etc/proxy/tls.key
        - --pass-access-token=true
        - --cookie-expire=12h # shorter than the default lifetime of OpenShift's tokens
        env:
        - name: OAUTH2_PROXY_COOKIE_SECRET
          valueFrom:
            secretKeyRef: {name: candor-ui, key: cookie-secret}
        ports:
        - name: proxy
          containerPort: 4180
        readinessProbe:
          httpGet: {path: /oauth/healthz, port: proxy, scheme: HTTPS}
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
          secretName: candor-ui-cert
