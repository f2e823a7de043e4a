# The manager needs permission to update the webhook configuration, and RBAC cannot restrict that permission to caBundle. Without this
# policy, an attacker with the manager's token could register a webhook that receives all Secrets in the cluster.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: own-certificate-policy
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [admissionregistration.k8s.io]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [validatingwebhookconfigurations]
      resourceNames: [validating-webhook-configuration]
  matchConditions:
  - name: candor # the manager's ServiceAccount, with any namePrefix or nameSuffix
    expression: >-
      oldObject.webhooks.exists(w, request.userInfo.username.startsWith('system:serviceaccount:' + w.clientConfig.service.namespace + ':'))
      && request.userInfo.username.contains('controller-manager')
  validations:
  - expression: >-
      object.webhooks.all(w, oldObject.webhooks.exists(o,
      o.name == w.name && o.rules == w.rules && !has(w.clientConfig.url) && o.clientConfig.service == w.clientConfig.service))
    message: the manager can only update clientConfig.caBundle
