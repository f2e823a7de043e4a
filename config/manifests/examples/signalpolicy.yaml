apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata:
  name: default
spec:
  providers:
  - trivy
  - trivy/config
  - trivy/rbac
  - coverage
  minSeverity: HIGH
status:
  observedGeneration: 1
  findings: 1
  openFindings: 1
  conditions:
  - type: Ready
    status: "True"
    reason: Active
    message: Watching VulnerabilityReports. Watching ConfigAuditReports. Watching RbacAssessmentReports.
    lastTransitionTime: "2026-11-30T06:00:00Z"
  - type: ProviderAvailable
    status: "True"
    reason: Available
    message: Watching VulnerabilityReports. Watching ConfigAuditReports. Watching RbacAssessmentReports.
    lastTransitionTime: "2026-11-30T06:00:00Z"
