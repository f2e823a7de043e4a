# Signs the CA.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: selfsigned-issuer
  namespace: system
spec:
  selfSigned: {}
---
# Signs the webhook certificate with the CA. This Issuer is applied last because its name sorts after "selfsigned-issuer". If it were
# applied earlier, cert-manager would back off while the CA's Secret is missing, which would slow down the installation.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: webhook-issuer
  namespace: system
spec:
  ca:
    secretName: webhook-ca-cert
