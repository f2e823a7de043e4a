apiVersion: candor.dev/v1alpha1
kind: ClusterSuppression
metadata:
  name: not-affected
spec:
  vulnerabilityIDs: [CVE-2099-0001]
  untilFixAvailable: true
  category: NotAffected
  justification: vulnerable_code_not_present
  reason: Our images are built without the affected feature.
status:
  observedGeneration: 1
  findings: 1
  exampleFinding: team-a/web-nginx-trivy-fa8dd5a24c3a
  conditions:
  - type: Ready
    status: "True"
    reason: Active
    message: Matches 1 Finding.
    lastTransitionTime: "2026-11-30T09:00:00Z"
