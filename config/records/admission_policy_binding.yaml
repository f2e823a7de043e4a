apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: records-policy
spec:
  policyName: records-policy
  validationActions: [Deny]
