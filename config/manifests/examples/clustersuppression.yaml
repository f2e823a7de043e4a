apiVersion: candor.dev/v1alpha1
kind: ClusterSuppression
metadata:
  name: not-affected
spec:
  vulnerabilityIDs: [CVE-2099-0001]
  category: NotAffected
  justification: vulnerable_code_not_present
  reason: Our images are built without the affected feature.
