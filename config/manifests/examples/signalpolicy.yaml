apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata:
  name: default
spec:
  providers:
  - trivy
  - coverage
  minSeverity: HIGH
  explanations: null
  gitOpsRepo: null
  pullRequestBudget: null
  webhookReceiver: null
