# The samples and the documented manifests of commit fa67a2f. Never update this file.
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata: {name: default}
spec:
  budget: {maxCalls: 200, maxCostMicros: 2000000, maxTokens: 1000000, windowSeconds: 86400}
  mode: Active
  model:
    name: claude-haiku-4-5
    prices: {inputMicros: 1000000, outputMicros: 5000000}
    provider: Anthropic
  namespaceBudget: {maxCalls: 50, windowSeconds: 86400}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default}
spec:
  minSeverity: HIGH
  providers: [trivy, trivy/config, trivy/rbac]
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: signals}
spec:
  minSeverity: MEDIUM
  providers: [webhook]
  webhookReceiver:
    maxFindings: 200
    secretRef: {name: signals}
    staleAfter: 72h
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: told}
spec:
  minSeverity: HIGH
  providers: [trivy]
  sinks:
  - events: [Created, Escalated, Recurred, Resolved]
    minSeverity: CRITICAL
    name: slack
    type: Slack
    urlFrom: {name: slack}
  - name: alerts
    type: Alertmanager
    urlFrom: {name: alerts}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: accepted}
spec: {fingerprint: 2956b2fb2ef85c218ca818283a6dd377fa53d7aa87e76c782fc46fcb62b0de49, reason: This code never runs here.}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: not-affected}
spec:
  expiresAt: '2099-12-31T00:00:00Z'
  imageRepositories: [registry.example.com/team-a/*]
  packages: [curl]
  reason: The SOCKS5 proxy of curl is never used.
  state: NotAffected
  vulnerabilityIDs: [CVE-2023-38545]
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default, namespace: team-a}
spec:
  providers: [trivy, trivy/config]
  sinks:
  - events: [Created, Escalated, Recurred, Resolved]
    minSeverity: CRITICAL
    name: slack
    type: Slack
    urlFrom: {name: slack}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: rules, namespace: team-a}
spec:
  minSeverity: MEDIUM
  providers: [openreports, policyreport]
  unknownSeverity: High
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default, namespace: team-a}
spec:
  minSeverity: HIGH
  onlyFixable: false
  providers: [trivy, trivy/config]
  unknownSeverity: Ignore
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default, namespace: team-a}
spec:
  minSeverity: MEDIUM
  providers: [webhook]
  webhookReceiver:
    maxFindings: 1000
    secretRef: {name: signals}
    staleAfter: 168h
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: web-curl, namespace: team-a}
spec: {expiresAt: '2027-03-31T00:00:00Z', fingerprint: 3a9600e1b230074bfd98067813cd8440ed73fa8456effab6dc8ae92305582082, reason: The curl binary
    is never run.}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: curl-socks5, namespace: team-a}
spec:
  expiresAt: '2027-03-31T00:00:00Z'
  imageRepositories: [registry.example.com/team-a/*]
  packages: [curl]
  reason: The SOCKS5 proxy of curl is never used.
  state: NotAffected
  vulnerabilityIDs: [CVE-2023-38545]
