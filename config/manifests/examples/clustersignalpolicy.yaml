apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata:
  name: platform
spec:
  providers: [trivy, coverage]
  minSeverity: HIGH
  exploitedMinSeverity: LOW
  deadlines: {exploitedDays: 3, criticalDays: 7, highDays: 30}
  # The form adds both objects, and a server-side apply refuses nulls. These values enable nothing, and keep the default limits.
  explanations: {mode: Disabled}
  fixes: {mode: Suggest, scope: Minor, rules: {minimumAgeHours: 72}, pullRequestBudget: {windowSeconds: 86400}}
