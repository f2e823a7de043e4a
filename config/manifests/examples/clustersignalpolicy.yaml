apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata:
  name: platform
spec:
  providers: [trivy, trivy/config, trivy/rbac, coverage]
  minSeverity: HIGH
  exploitedMinSeverity: LOW
  deadlines: {exploitedDays: 3, criticalDays: 7, highDays: 30}
  # The form would otherwise enable explanations, and set a budget that leaves no room for exploits.
  explanations: {mode: Disabled}
  fixes: {mode: Suggest, scope: Minor, rules: {minimumAgeHours: 72}, pullRequestBudget: null}
