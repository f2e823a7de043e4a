apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata:
  name: accepted
spec:
  vulnerabilityIDs: [CVE-2099-0001]
  category: AcceptedRisk
  reason: We accept the risk of this vulnerability.
