# Sends notifications about critical Findings to Slack, and about all selected Findings to Alertmanager. The URLs are stored in the "slack"
# and "alertmanager" Secrets. A Role must allow Candor to read the Secrets: see docs/guides/findings/notify.md.
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata:
  name: notifications
spec:
  providers:
  - trivy
  minSeverity: HIGH
  sinks:
  - name: slack
    type: Slack
    urlSecretRef:
      name: slack
    minSeverity: CRITICAL
    events:
    - Created
    - Escalated
    - Recurred
    - Resolved
  - name: alertmanager
    type: Alertmanager
    urlSecretRef:
      name: alertmanager
