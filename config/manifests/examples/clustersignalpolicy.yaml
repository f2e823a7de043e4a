apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata:
  name: platform
spec:
  providers: [trivy, trivy/config, trivy/rbac, coverage]
  minSeverity: HIGH
  exploitedMinSeverity: LOW
  deadlines: {exploitedDays: 3, criticalDays: 7, highDays: 30}
  # A server-side apply refuses nulls, so the first policy has values that enable nothing. The budget is the default.
  explanations: {mode: Disabled}
  fixes: {pullRequestBudget: {maxPullRequests: 1}}
