# OpenShift fills this ConfigMap. It must not be named candor-trusted-ca: OLM would overwrite the CAs that a user has stored there, and OLM v1
# would refuse to install the bundle after openshift.yaml.
apiVersion: v1
kind: ConfigMap
metadata:
  name: candor-openshift-ca
  labels:
    config.openshift.io/inject-trusted-cabundle: "true"
