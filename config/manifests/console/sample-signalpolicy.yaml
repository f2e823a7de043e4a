apiVersion: console.openshift.io/v1
kind: ConsoleYAMLSample
metadata:
  name: candor-signalpolicy
spec:
  targetResource: {apiVersion: candor.dev/v1alpha1, kind: SignalPolicy}
  title: Track severe problems
  description: Creates Findings for the HIGH and CRITICAL problems that Trivy Operator reports in this project.
  yaml: |
    apiVersion: candor.dev/v1alpha1
    kind: SignalPolicy
    metadata:
      name: default
    spec:
      providers: [trivy, trivy/config, trivy/rbac, coverage]
      minSeverity: HIGH
