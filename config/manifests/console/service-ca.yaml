# OpenShift fills this ConfigMap with the CA of its internal services.
apiVersion: v1
kind: ConfigMap
metadata:
  name: candor-openshift-service-ca
  annotations:
    service.beta.openshift.io/inject-cabundle: "true"
