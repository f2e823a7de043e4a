apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-fleet-management-operator
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: fleet-management-operator, control-plane: controller-manager}
  template:
    metadata:
      labels: {app.kubernetes.io/name: fleet-management-operator, control-plane: controller-manager}
    spec:
      containers:
      - name: manager
        image: example.com/operator:v1
