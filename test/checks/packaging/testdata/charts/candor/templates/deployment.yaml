apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-controller-manager
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: candor, control-plane: controller-manager}
  template:
    metadata:
      labels: {app.kubernetes.io/name: candor, control-plane: controller-manager}
    spec:
      containers:
      - name: manager
        image: example.com/candor:v0.1.0
