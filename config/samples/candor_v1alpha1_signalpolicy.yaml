# Creates Findings for all HIGH and CRITICAL problems that Trivy Operator reports in this namespace.
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata:
  name: default
spec:
  providers:
  - trivy
  - trivy/config
  - trivy/rbac
  minSeverity: HIGH
