apiVersion: v1
kind: Namespace
metadata:
  name: system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: controller-manager
  namespace: system
  labels:
    control-plane: controller-manager
spec:
  replicas: 1
  selector:
    matchLabels:
      control-plane: controller-manager
      app.kubernetes.io/name: candor
  template:
    metadata:
      labels:
        control-plane: controller-manager
        app.kubernetes.io/name: candor
      annotations:
        kubectl.kubernetes.io/default-container: manager
    spec:
      serviceAccountName: controller-manager
      terminationGracePeriodSeconds: 300
      enableServiceLinks: false # otherwise, a Service named candor-… would inject CANDOR_… variables
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: manager
        image: controller:latest
        args:
        - --leader-elect
        - --health-probe-bind-address=:8081
        - --metrics-bind-address=:8443
        env:
        # By default, Go uses at least two threads, even if the CPU limit is less than one core. A single thread uses less CPU time.
        - name: GOMAXPROCS
          valueFrom:
            resourceFieldRef:
              resource: limits.cpu
              divisor: "1"
        # The manager derives its memory target from the limit, unless GOMEMLIMIT is set.
        - name: CONTAINER_MEMORY_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.memory
              divisor: "1"
        # The manager needs its pod's name and UID to record events on the pod.
        - name: CANDOR_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: CANDOR_POD_UID
          valueFrom:
            fieldRef:
              fieldPath: metadata.uid
        ports:
        - name: health
          containerPort: 8081
        - name: metrics
          containerPort: 8443
        - name: webhook-server
          containerPort: 9443
        volumeMounts:
        # API keys for LLM services. The Secret is optional, and changes to it do not require a restart.
        - name: llm-keys
          mountPath: /etc/candor/llm
          readOnly: true
        # Credentials for Grafana Fleet Management. The Secret is optional, and changes to it do not require a restart.
        - name: fleet-credentials
          mountPath: /etc/candor/fleet
          readOnly: true
        # Address and token of RHACS Central. The Secret is optional, and changes to it do not require a restart.
        - name: rhacs-credentials
          mountPath: /etc/candor/rhacs
          readOnly: true
        # Files referenced by the OperatingPolicy's spec.exploitData. The ConfigMap is optional.
        - name: exploit-data
          mountPath: /etc/candor/exploit-data
          readOnly: true
        # Values for flags. The ConfigMap is optional, and changes to it require a restart.
        - name: settings
          mountPath: /etc/candor/settings
          readOnly: true
        # The cluster's trusted CAs and service CA. The ConfigMaps are optional, and config/openshift creates them.
        - name: cluster-ca
          mountPath: /etc/candor/cluster-ca
          readOnly: true
        # The certificate for the metrics endpoint. The Secret is optional, and OpenShift creates it.
        - name: metrics-cert
          mountPath: /etc/candor/metrics-cert
          readOnly: true
        terminationMessagePolicy: FallbackToLogsOnError # shows the last log lines in kubectl describe pod
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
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
        resources:
          requests:
            cpu: 10m
            memory: 128Mi
          limits:
            cpu: 500m
            memory: 512Mi
      volumes:
      - name: llm-keys
        secret:
          secretName: candor-llm
          optional: true
      - name: fleet-credentials
        secret:
          secretName: candor-fleet
          optional: true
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
          name: candor-exploit-data
          optional: true
