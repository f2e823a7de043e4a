apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: candor-fleet-access
spec:
  policyName: candor-fleet-access
  validationActions: [Deny]
