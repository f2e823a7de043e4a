apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow-webhook-traffic
  namespace: system
spec:
  podSelector:
    matchLabels:
      control-plane: controller-manager
      app.kubernetes.io/name: candor
  policyTypes: [Ingress]
  ingress:
  # Selectors cannot match the API server, so traffic from all sources is allowed.
  - ports:
    - port: 9443
