# The samples and the documented manifests of commit 068a5459. Never update this file.
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata: {name: default}
spec:
  budget: {maxCalls: 200, maxCost: '2.00', maxTokens: 1000000}
  defaultNamespaceBudget: {maxCalls: 50}
  mode: Active
  model:
    name: claude-haiku-4-5
    prices: {inputPerMillionTokens: '1.00', outputPerMillionTokens: '5.00'}
    provider: Anthropic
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
    staleAfterHours: 72
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: notifications}
spec:
  minSeverity: HIGH
  providers: [trivy]
  sinks:
  - events: [Created, Escalated, Recurred, Resolved]
    minSeverity: CRITICAL
    name: slack
    type: Slack
    urlSecretRef: {name: slack}
  - name: alertmanager
    type: Alertmanager
    urlSecretRef: {name: alertmanager}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: accepted}
spec: {category: NotAffected, fingerprint: 2956b2fb2ef85c218ca818283a6dd377fa53d7aa87e76c782fc46fcb62b0de49, reason: This code never runs here.}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: not-affected}
spec:
  category: NotAffected
  expiresAt: '2099-12-31T00:00:00Z'
  imageRepositories: [registry.example.com/team-a/*]
  packages: [curl]
  reason: We never use curl with a SOCKS5 proxy.
  vulnerabilityIDs: [CVE-2023-38545]
---
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata: {name: default}
spec:
  mode: Audit
  model: {baseURL: 'http://ollama.models:11434/v1', maxConcurrent: 1, name: 'qwen2.5:7b', provider: OpenAI, timeoutSeconds: 240, tokenLimitParameter: MaxTokens}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: platform}
spec:
  minSeverity: HIGH
  providers: [trivy, trivy/config, trivy/rbac]
  sinks:
  - {name: alertmanager, type: Alertmanager, url: 'http://alertmanager-main.monitoring:9093'}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: slack, namespace: team-a}
spec:
  minSeverity: CRITICAL
  providers: [trivy]
  sinks:
  - events: [Created, Escalated, Recurred, Resolved]
    name: slack
    type: Slack
    urlSecretRef: {name: slack}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: rules, namespace: team-a}
spec:
  minSeverity: MEDIUM
  providers: [openreports, policyreport]
  unknownSeverity: HIGH
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default, namespace: team-a}
spec:
  ignoreUnfixed: false
  minSeverity: HIGH
  providers: [trivy, trivy/config, trivy/rbac]
  unknownSeverity: Ignore
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: signals, namespace: team-a}
spec:
  minSeverity: MEDIUM
  providers: [webhook]
  webhookReceiver:
    secretRef: {name: signals}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: web-test, namespace: team-a}
spec: {category: AcceptedRisk, expiresAt: '2027-03-31T00:00:00Z', fingerprint: 3a9600e1b230074bfd98067813cd8440ed73fa8456effab6dc8ae92305582082,
  reason: This workload runs only in the test environment.}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: curl-socks5, namespace: team-a}
spec:
  category: NotAffected
  imageRepositories: [registry.example.com/team-a/*]
  packages: [curl]
  reason: The SOCKS5 proxy of curl is not used.
  vulnerabilityIDs: [CVE-2023-38545]
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: pipelines, namespace: fleet}
spec:
  providers: [fleet]
