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
  - name: candor # change the expression if you rename the manager's ServiceAccount
    expression: >-
      oldObject.webhooks.exists(w,
      request.userInfo.username == 'system:serviceaccount:' + w.clientConfig.service.namespace + ':candor-controller-manager')
  validations:
  - expression: >-
      object.webhooks.all(w, oldObject.webhooks.exists(o,
      o.name == w.name && o.rules == w.rules && !has(w.clientConfig.url) && o.clientConfig.service == w.clientConfig.service))
    message: the manager can only update clientConfig.caBundle
