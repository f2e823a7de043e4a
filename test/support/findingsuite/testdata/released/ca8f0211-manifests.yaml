# The samples and the documented manifests of commit ca8f0211. Never update this file.
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: platform}
spec:
  clusterResources: true
  providers: [trivy, trivy/config, trivy/rbac, coverage]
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
metadata: {name: default}
spec:
  minSeverity: HIGH
  providers: [trivy, trivy/config, trivy/rbac, coverage]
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
  allowedGitHosts: [github.com]
  exploitData:
    epss: {url: 'https://epss.empiricalsecurity.com/epss_scores-current.csv.gz'}
    kev: {url: 'https://www.cisa.gov/sites/default/files/feeds/known_exploited_vulnerabilities.json'}
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: platform}
spec:
  deadlines: {criticalDays: 7, exploitedDays: 3, highDays: 30}
  exploitedMinSeverity: LOW
  fixes:
    mode: Suggest
    rules: {minimumAgeHours: 72}
    scope: Minor
  minSeverity: HIGH
  providers: [trivy, coverage]
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: compliance, namespace: openshift-compliance}
spec:
  minSeverity: MEDIUM
  providers: [compliance]
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: tickets}
spec:
  exploitedMinSeverity: LOW
  providers: [trivy]
  sinks:
  - alerts: {lifetimeHours: 168, tickets: true}
    events: [Created]
    name: jira
    type: Alertmanager
    url: http://alertmanager-operated.monitoring.svc:9093
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: slack, namespace: team-a}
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
metadata: {name: rules, namespace: team-a}
spec:
  minSeverity: MEDIUM
  providers: [openreports, policyreport]
  unknownSeverity: MEDIUM
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: teams}
spec:
  deadlines: {criticalDays: 7, highDays: 30}
  exploitedMinSeverity: LOW
  providers: [trivy]
  sinks:
  - name: payments
    owners: [payments]
    type: Slack
    urlSecretRef: {key: payments, name: candor-sinks}
  - name: search
    owners: [search]
    type: Slack
    urlSecretRef: {key: search, name: candor-sinks}
  - name: platform
    otherOwners: true
    type: Slack
    unowned: true
    urlSecretRef: {key: platform, name: candor-sinks}
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default, namespace: team-a}
spec:
  ignoreUnfixed: false
  minSeverity: HIGH
  providers: [trivy, trivy/config, trivy/rbac, coverage]
  unknownSeverity: Ignore
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: production}
spec:
  clusterResources: true
  namespaceSelector:
    matchLabels: {tier: prod}
  providers: [trivy, trivy/config, trivy/rbac, coverage]
  sinks:
  - name: security
    type: Slack
    urlSecretRef: {key: slack, name: candor-sinks}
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
metadata: {name: curl-socks5, namespace: team-a}
spec:
  category: NotAffected
  expiresAt: '2027-03-31T00:00:00Z'
  imageRepositories: [registry.example.com/team-a/*]
  packages: [curl]
  reason: The SOCKS5 proxy of curl is not used.
  vulnerabilityIDs: [CVE-2023-38545]
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: web-writable-root, namespace: team-a}
spec:
  category: AcceptedRisk
  reason: The server writes its cache to the root file system.
  vulnerabilityIDs: [KSV014]
  workload: {kind: Deployment, name: web}
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSuppression
metadata: {name: zlib-minizip}
spec:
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
