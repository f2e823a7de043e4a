# Creates Findings for all HIGH and CRITICAL problems that Trivy Operator reports in this namespace, and for unscanned containers.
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
