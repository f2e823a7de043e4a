# OpenShift fills both ConfigMaps, and the manager mounts them.
apiVersion: v1
kind: ConfigMap
metadata:
  name: candor-trusted-ca
  namespace: candor-system
  labels:
    config.openshift.io/inject-trusted-cabundle: "true"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: candor-service-ca
  namespace: candor-system
  annotations:
    service.beta.openshift.io/inject-cabundle: "true"
