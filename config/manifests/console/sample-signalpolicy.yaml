apiVersion: console.openshift.io/v1
kind: ConsoleYAMLSample
metadata:
  name: candor-signalpolicy
spec:
  targetResource: {apiVersion: candor.dev/v1alpha1, kind: SignalPolicy}
  title: Track severe vulnerabilities
  description: Creates Findings for the HIGH and CRITICAL vulnerabilities and the unscanned containers in this project.
  yaml: |
    apiVersion: candor.dev/v1alpha1
    kind: SignalPolicy
    metadata:
      name: default
    spec:
      # To track failed checks too, add trivy/config and trivy/rbac.
      providers: [trivy, coverage]
      minSeverity: HIGH
