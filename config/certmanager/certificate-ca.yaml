# The CA outlives the webhook certificate so that the API server trusts a renewed certificate immediately.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ca-cert
  namespace: system
spec:
  isCA: true
  commonName: candor-webhook-ca
  duration: 87600h
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef:
    kind: Issuer
    name: selfsigned-issuer
  secretName: webhook-ca-cert
