# A namespace can allow Candor to create Jobs, so that Trivy Operator scans newer images. Without this policy, an attacker with the
# manager's token could run code as any ServiceAccount in such a namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: scan-jobs-policy
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [batch]
      apiVersions: [v1]
      operations: [CREATE, DELETE]
      resources: [jobs]
  matchConditions:
  - name: candor # change the expression if you rename the manager's ServiceAccount
    expression: >-
      request.userInfo.username.matches('^system:serviceaccount:[^:]+:candor-controller-manager$')
  variables:
  - name: job
    expression: "request.operation == 'DELETE' ? oldObject : object"
  validations:
  - expression: >-
      variables.job.metadata.name.startsWith('candor-scan-') && variables.job.spec.parallelism == 0
    message: Candor can only create and delete Jobs named candor-scan-* with a parallelism of 0
  - expression: request.operation == 'DELETE' || object.spec.suspend # Kueue resumes the Jobs that it admits
    message: Candor can only create suspended Jobs
