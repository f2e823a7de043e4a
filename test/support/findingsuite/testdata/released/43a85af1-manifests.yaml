# The samples and the documented manifests of commit 43a85af1. Never update this file.
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: platform}
spec:
  clusterResources: true
  minSeverity: HIGH
  providers: [trivy, trivy/config, trivy/rbac]
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSuppression
metadata: {name: zlib-minizip}
spec:
  category: NotAffected
  justification: vulnerable_code_not_present
  reason: The zlib package is built without MiniZip.
  untilFixAvailable: true
  vulnerabilityIDs: [CVE-2023-45853]
---
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata: {name: default}
spec:
  budget: {maxCalls: 200, maxCost: '2.00', maxTokens: 1000000, windowSeconds: 86400}
  defaultNamespaceBudget: {maxCalls: 50, windowSeconds: 86400}
  mode: Active
  model:
    maxConcurrent: 2
    maxOutputTokens: 1024
    name: claude-haiku-4-5
    prices: {inputPerMillionTokens: '1.00', outputPerMillionTokens: '5.00'}
    provider: Anthropic
    timeoutSeconds: 60
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default}
spec:
  minSeverity: HIGH
  providers: [trivy, trivy/config, trivy/rbac]
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: accepted}
spec: {category: NotAffected, fingerprint: 2956b2fb2ef85c218ca818283a6dd377fa53d7aa87e76c782fc46fcb62b0de49, reason: This code never runs here.}
---
apiVersion: candor.dev/v1alpha1
kind: VEXSource
metadata: {name: vendor}
spec:
  imageRepositories: [registry.example.com/vendor/*]
  url: https://vendor.example.com/app.openvex.json
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: platform}
spec:
  clusterResources: true
  providers: [trivy, trivy/config, trivy/rbac]
---
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata: {name: default}
spec:
  budget: {maxCalls: 200, maxCost: '2.00', maxTokens: 1000000}
  defaultNamespaceBudget: {maxCalls: 50}
  mode: Active
  model:
    maxOutputTokens: 4096
    name: claude-haiku-5-5
    prices: {inputPerMillionTokens: '0.10', outputPerMillionTokens: '0.50'}
    provider: Anthropic
    reasoningEffort: Low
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
  model: {maxOutputTokens: 4096, name: claude-haiku-5-5, provider: Anthropic, reasoningEffort: Low}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: fixes}
spec:
  fixes: {mode: Suggest, scope: Minor}
  providers: [trivy]
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: production}
spec:
  clusterResources: true
  deadlines: {criticalDays: 7}
  minSeverity: HIGH
  namespaceSelector:
    matchLabels: {tier: prod}
  providers: [trivy, trivy/config, trivy/rbac]
  sinks:
  - name: security
    type: Slack
    urlSecretRef: {name: slack}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: slack}
spec:
  minSeverity: CRITICAL
  providers: [trivy]
  sinks:
  - name: slack
    type: Slack
    urlSecretRef: {name: slack}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: rules}
spec:
  minSeverity: MEDIUM
  providers: [openreports, policyreport]
  unknownSeverity: HIGH
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: compliance}
spec:
  minSeverity: MEDIUM
  providers: [compliance]
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default}
spec:
  ignoreUnfixed: false
  minSeverity: HIGH
  providers: [trivy, trivy/config, trivy/rbac]
  unknownSeverity: Ignore
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: pull-requests}
spec:
  fixes: {mode: PullRequest}
  gitOpsRepo:
    host: https://git.example.com
    owner: shop
    paths: [apps/web/base, apps/web/production]
    provider: gitea
    repo: deploy
    secretRef: {name: git-token}
  providers: [trivy]
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: signals}
spec:
  minSeverity: MEDIUM
  providers: [webhook]
  webhookReceiver:
    secretRef: {name: signals}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: web-test}
spec: {category: AcceptedRisk, expiresAt: '2027-03-31T00:00:00Z', fingerprint: 3a9600e1b230074bfd98067813cd8440ed73fa8456effab6dc8ae92305582082, reason: This workload runs only in the test environment.}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: curl-socks5}
spec:
  category: NotAffected
  imageRepositories: [registry.example.com/team-a/*]
  justification: vulnerable_code_not_in_execute_path
  packages: [curl]
  reason: The SOCKS5 proxy of curl is not used.
  vulnerabilityIDs: [CVE-2023-38545]
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSuppression
metadata: {name: zlib-minizip}
spec:
  category: AcceptedRisk
  namespaceSelector:
    matchLabels: {tier: test}
  reason: The distribution has not published a fix.
  untilFixAvailable: true
  vulnerabilityIDs: [CVE-2023-45853]
---
apiVersion: candor.dev/v1alpha1
kind: VEXSource
metadata: {name: vendor}
spec:
  configMapRef: {name: vendor-vex, namespace: candor-system}
  imageRepositories: [registry.example.com/vendor/*]
