# Accepts signals from other tools, such as Falco with falcosidekick. The "signals" Secret holds the key or token that senders authenticate
# with.
# A Role must allow Candor to read the Secret: see docs/guides/findings/receive.md.
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata:
  name: signals
spec:
  providers:
  - webhook
  minSeverity: MEDIUM
  webhookReceiver:
    secretRef:
      name: signals
    maxFindings: 200
    staleAfterHours: 72
