apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata:
  name: platform
spec:
  providers: [trivy, trivy/config, trivy/rbac, coverage]
  clusterResources: true
  minSeverity: HIGH
  exploitedMinSeverity: LOW
  deadlines: {exploitedDays: 3, criticalDays: 7, highDays: 30}
status:
  observedGeneration: 1
  namespaces: 12
  clusterResourceNamespace: candor-system
  findings: 31
  openFindings: 24
  conditions:
  - type: Ready
    status: "True"
    reason: Active
    message: Watching VulnerabilityReports. Watching ConfigAuditReports. Watching RbacAssessmentReports.
    lastTransitionTime: "2026-11-30T09:00:00Z"
