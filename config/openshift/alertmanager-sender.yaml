# A token with which an Alertmanager sink sends to OpenShift's Alertmanager. Apply this file only if you have such a sink.
# The token can also read and silence all of the cluster's alerts, so restrict access to Secrets in candor-system.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: candor-alertmanager-sender
  namespace: candor-system
---
apiVersion: v1
kind: Secret
metadata:
  name: candor-alertmanager-sender
  namespace: candor-system
  annotations:
    kubernetes.io/service-account.name: candor-alertmanager-sender
type: kubernetes.io/service-account-token
stringData:
  url: https://alertmanager-main.openshift-monitoring.svc:9094
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: candor-alertmanager-sender
  namespace: openshift-monitoring
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: monitoring-alertmanager-edit}
subjects:
- {kind: ServiceAccount, name: candor-alertmanager-sender, namespace: candor-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: candor-alertmanager-secret-reader
  namespace: candor-system
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [candor-alertmanager-sender]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: candor-alertmanager-secret-reader
  namespace: candor-system
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: candor-alertmanager-secret-reader}
subjects:
- {kind: ServiceAccount, name: candor-controller-manager, namespace: candor-system}
