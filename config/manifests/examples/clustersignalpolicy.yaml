apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata:
  name: platform
spec:
  providers: [trivy, trivy/config, trivy/rbac, coverage]
  minSeverity: HIGH
  exploitedMinSeverity: LOW
  deadlines: {exploitedDays: 3, criticalDays: 7, highDays: 30}
  explanations: null
  fixes: {pullRequestBudget: null}
