apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: serving-cert
  namespace: system
spec:
  # config/default-certmanager fills in the Service's name and namespace.
  dnsNames:
  - SERVICE_NAME.SERVICE_NAMESPACE.svc
  - SERVICE_NAME.SERVICE_NAMESPACE.svc.cluster.local
  privateKey:
    rotationPolicy: Always
  issuerRef:
    kind: Issuer
    name: webhook-issuer
  secretName: webhook-server-cert
