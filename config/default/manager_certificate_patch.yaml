apiVersion: apps/v1
kind: Deployment
metadata:
  name: controller-manager
  namespace: system
spec:
  template:
    spec:
      containers:
      - name: manager
        env: # kustomization.yaml fills in the placeholders
        - name: CANDOR_WEBHOOK_CERT_SECRET
          value: SECRET_NAME
        - name: CANDOR_WEBHOOK_SERVICE
          value: SERVICE_NAME
        - name: CANDOR_WEBHOOK_CONFIGURATION
          value: CONFIGURATION_NAME
        - name: CANDOR_SIGNAL_RECEIVER_PORT
          value: "9444"
        ports:
        - name: signals
          containerPort: 9444
