# The resources that the manager of commit fa67a2f stored, captured at 2026-12-26T07:49:40Z. Never update this file.
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata: {name: default}
spec:
  budget: {maxCalls: 200, maxCostMicros: 2000000, windowSeconds: 86400}
  mode: Active
  model:
    baseURL: http://127.0.0.1:27110/llm
    maxConcurrent: 2
    maxOutputTokens: 1024
    name: mock
    prices: {inputMicros: 1000000, outputMicros: 5000000}
    provider: OpenAI
    structuredOutput: JSONSchema
    timeoutSeconds: 60
    tokenLimit: MaxTokens
  namespaceBudget: {maxCalls: 0, windowSeconds: 86400}
status:
  budget: {calls: 8, callsLeft: 192, costMicros: 11200, nextFree: '2026-12-27T08:00:00Z', tokens: 8000, tokensLeft: 992000}
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: 'The cluster may spend 200 calls, 1,000,000 tokens and a cost of 2.00 in 24 hours.', observedGeneration: 1, reason: WithinBudget, status: 'False', type: BudgetExhausted}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: mock is asked by the protocol of OpenAI., observedGeneration: 1, reason: Active, status: 'True', type: Ready}
  observedGeneration: 1
  observedMode: Active
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default, namespace: capped-fa67a2f}
spec:
  minSeverity: HIGH
  providers: [trivy]
  unknownSeverity: Ignore
status:
  budget: {calls: 0, callsLeft: 0, tokens: 0, tokensLeft: 250000}
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: 'This namespace may spend 0 calls and 250,000 tokens in 24 hours, and has. Findings are explained as the window frees, worst severity first.', observedGeneration: 1, reason: LimitReached, status: 'True', type: BudgetExhausted}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: Watching VulnerabilityReport., observedGeneration: 1, reason: Available, status: 'True', type: ProviderAvailable}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: Watching VulnerabilityReport., observedGeneration: 1, reason: Active, status: 'True', type: Ready}
  findings: 1
  observedGeneration: 1
  open: 1
  waiting: 1
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default, namespace: private-fa67a2f}
spec:
  budget: {maxCalls: 50, windowSeconds: 86400}
  enrichment: {enabled: false, sharing: Cluster}
  minSeverity: HIGH
  providers: [trivy]
  unknownSeverity: Ignore
status:
  budget: {calls: 0, callsLeft: 50, tokens: 0, tokensLeft: 250000}
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: 'This namespace may spend 50 calls and 250,000 tokens in 24 hours.', observedGeneration: 1, reason: WithinBudget, status: 'False', type: BudgetExhausted}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: Watching VulnerabilityReport., observedGeneration: 1, reason: Available, status: 'True', type: ProviderAvailable}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: Watching VulnerabilityReport., observedGeneration: 1, reason: Active, status: 'True', type: Ready}
  findings: 1
  observedGeneration: 1
  open: 1
---
apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default, namespace: shop-fa67a2f}
spec:
  budget: {maxCalls: 50, windowSeconds: 86400}
  minSeverity: HIGH
  providers: [trivy]
  sinks:
  - name: hook
    signingKeyFrom: {name: hook}
    type: Webhook
    urlFrom: {name: hook}
  unknownSeverity: High
status:
  budget: {calls: 8, callsLeft: 42, costMicros: 11200, nextFree: '2026-12-27T08:00:00Z', tokens: 8000, tokensLeft: 242000}
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: 'This namespace may spend 50 calls and 250,000 tokens in 24 hours.', observedGeneration: 1, reason: WithinBudget, status: 'False', type: BudgetExhausted}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: Watching VulnerabilityReport., observedGeneration: 1, reason: Available, status: 'True', type: ProviderAvailable}
  - {lastTransitionTime: '2026-12-26T07:49:01Z', message: 'Sink hook does not take what it is sent, which is tried again. It answers 503 Service Unavailable.', observedGeneration: 1, reason: SinkFailing, status: 'False', type: Notifying}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: Watching VulnerabilityReport., observedGeneration: 1, reason: Active, status: 'True', type: Ready}
  findings: 8
  observedGeneration: 1
  open: 5
  sinks:
  - {lastDigest: '2026-12-26T07:48:41Z', message: It answers 503 Service Unavailable., name: hook, state: Failing, summarisedAt: '2026-12-26T07:48:11Z', type: Webhook}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: by-fingerprint, namespace: shop-fa67a2f}
spec: {fingerprint: d562d14ba884e5d1c759152d15db3d1ff1d1ae0e62aa170d3f6185805e913b6e, reason: Accepted., state: AcceptedRisk}
status:
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:14Z', message: Mutes 1 Finding., observedGeneration: 1, reason: Active, status: 'True', type: Ready}
  finding: trivy-73ec4758d16092c5a632
  muted: 1
  mutedEntries: 4
  observedGeneration: 1
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: by-id, namespace: shop-fa67a2f}
spec:
  reason: Not used.
  state: FalsePositive
  vulnerabilityIDs: [CVE-2025-10000]
  workload: {kind: StatefulSet, name: open}
status:
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:14Z', message: Mutes 1 entry in 1 Finding., observedGeneration: 1, reason: Active, status: 'True', type: Ready}
  finding: trivy-dc42d9d8c2a0378c4794
  muted: 0
  mutedEntries: 1
  observedGeneration: 1
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: open}
  name: trivy-3c4dab6501b7cc18bd37
  namespace: capped-fa67a2f
spec:
  evidence:
    artifact: {repository: team/capped, tag: '1'}
    bySeverity: {high: 1}
    digest: c59ad3b851145506d893f4235eb6a5fe68aaf5e7203c6253937261694e5becb6
    fixable: 1
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: HIGH}
    total: 1
  observed: Present
  severity: HIGH
  source: {container: app, kind: StatefulSet, name: capped, provider: trivy, refKind: VulnerabilityReport, refName: capped}
  summary: '1 HIGH vulnerability in team/capped (container app), 1 fixable: CVE-2025-10000 [evidence c59ad3b851145506]'
status:
  brief: 1 high
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: 'The budget of this namespace (0 calls and 250,000 tokens in 24 hours) does not allow a single call of this size: raise it.', reason: BudgetExhausted, status: 'False', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: The last report shows it., reason: StillPresent, status: 'True', type: Verified}
  explained: Budget
  fingerprint: 6f0b44269c8661768c542881627800692b79c3561dbf1cd5a516bc075609b567
  firstSeen: '2026-12-26T07:48:11Z'
  lastSeen: '2026-12-26T07:48:11Z'
  request: {basis: 8a2327dd793dcf17, bytes: 3678, key: 6e34cd4aeab7a8a392f1c9421b8d43fd04aa0073c221398846f9ec0829fdd671}
  resource: StatefulSet/capped
  severityRank: 3
  shownSeverity: HIGH
  since: '2026-12-26T07:48:11Z'
  verificationOutcome: StillPresent
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: open}
  name: trivy-10dbb2382ade5844f9ab
  namespace: private-fa67a2f
spec:
  evidence:
    artifact: {repository: team/confidential, tag: '1'}
    bySeverity: {critical: 1}
    digest: 111e73c78a4b3e0e6ea2bb0ac555ffca9cdc92da4f62504272d369bdae528cd3
    fixable: 1
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: CRITICAL}
    total: 1
  observed: Present
  severity: CRITICAL
  source: {container: app, kind: StatefulSet, name: confidential, provider: trivy, refKind: VulnerabilityReport, refName: confidential}
  summary: '1 CRITICAL vulnerability in team/confidential (container app), 1 fixable: CVE-2025-10000 [evidence 111e73c78a4b3e0e]'
status:
  brief: 1 critical
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: The last report shows it., reason: StillPresent, status: 'True', type: Verified}
  explained: 'Off'
  fingerprint: 3ee983622f66063697639de67c6626d80ad41e15d49e6b2cc3d433d1bc0f613d
  firstSeen: '2026-12-26T07:48:11Z'
  lastSeen: '2026-12-26T07:48:11Z'
  resource: StatefulSet/confidential
  severityRank: 4
  shownSeverity: CRITICAL
  since: '2026-12-26T07:48:11Z'
  verificationOutcome: StillPresent
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: open}
  name: trivy-1d469affb3035283b480
  namespace: shop-fa67a2f
spec:
  evidence:
    artifact: {repository: team/waiting, tag: '1'}
    bySeverity: {critical: 1}
    digest: 111e73c78a4b3e0e6ea2bb0ac555ffca9cdc92da4f62504272d369bdae528cd3
    fixable: 1
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: CRITICAL}
    total: 1
  observed: Present
  severity: CRITICAL
  source: {container: app, kind: StatefulSet, name: waiting, provider: trivy, refKind: VulnerabilityReport, refName: waiting}
  summary: '1 CRITICAL vulnerability in team/waiting (container app), 1 fixable: CVE-2025-10000 [evidence 111e73c78a4b3e0e]'
status:
  brief: 1 critical
  conditions:
  - {lastTransitionTime: '2026-12-26T07:49:02Z', message: A model has explained this content. It is an opinion and not a fact., reason: Enriched, status: 'True', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:49:00Z', message: The last report shows it., reason: StillPresent, status: 'True', type: Verified}
  enrichedFingerprint: 110a0872ec431baa597cdbddcdbb20f4090cb34181ccc05dae7618db05b74522
  enrichment:
    at: '2026-12-26T07:49:02Z'
    costMicros: 1400
    key: a682cf7fe8aab2ccaf0f5f23bc06372015a09e550ee69e2883f4844f63168521
    model: mock
    promptVersion: '2'
    sharing: Cluster
    usage: {inputTokens: 900, outputTokens: 100}
  explained: 'True'
  fingerprint: 110a0872ec431baa597cdbddcdbb20f4090cb34181ccc05dae7618db05b74522
  firstSeen: '2026-12-26T07:49:00Z'
  hypotheses:
  - {cause: The image is old., confidence: 80, rationale: Old packages., recommendedAction: Notify}
  lastSeen: '2026-12-26T07:49:32Z'
  notified:
  - {at: '2026-12-26T07:49:00Z', attempts: 2, event: Created, fingerprint: 110a0872ec431baa, nextAttempt: '2026-12-26T07:50:32Z', severity: CRITICAL, sink: default/hook, state: Pending}
  request: {basis: ee7892b7f484954f, bytes: 3687, key: a682cf7fe8aab2ccaf0f5f23bc06372015a09e550ee69e2883f4844f63168521}
  resource: StatefulSet/waiting
  severityRank: 4
  shownSeverity: CRITICAL
  since: '2026-12-26T07:49:00Z'
  verificationOutcome: StillPresent
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: open}
  name: trivy-20dfffe93af42c05fb6d
  namespace: shop-fa67a2f
spec:
  evidence:
    artifact: {repository: team/unrated, tag: '1'}
    bySeverity: {unknown: 1}
    digest: 8fbf17be5c1a0ff382e3942c857d8326049261ad40c1919587d2ce8d0d6280de
    fixable: 1
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: UNKNOWN}
    total: 1
  observed: Present
  severity: HIGH
  source: {container: app, kind: StatefulSet, name: unrated, provider: trivy, refKind: VulnerabilityReport, refName: unrated}
  summary: '1 UNKNOWN vulnerability in team/unrated (container app), 1 fixable: CVE-2025-10000 [evidence 8fbf17be5c1a0ff3]'
status:
  brief: 1 unknown
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:13Z', message: A model has explained this content. It is an opinion and not a fact., reason: Enriched, status: 'True', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: The last report shows it., reason: StillPresent, status: 'True', type: Verified}
  enrichedFingerprint: f4e06f43b88d9b5c301a6d7e9fdf92fb32499b7444017af34889fa126e8bf565
  enrichment:
    at: '2026-12-26T07:48:13Z'
    costMicros: 1400
    key: 9e24f3d8da62b15c98f45aa2d75de55c625981a56e50d8b717766c19083a25d2
    model: mock
    promptVersion: '2'
    sharing: Cluster
    usage: {inputTokens: 900, outputTokens: 100}
  explained: 'True'
  fingerprint: f4e06f43b88d9b5c301a6d7e9fdf92fb32499b7444017af34889fa126e8bf565
  firstSeen: '2026-12-26T07:48:11Z'
  hypotheses:
  - {cause: The image is old., confidence: 80, rationale: Old packages., recommendedAction: Notify}
  lastSeen: '2026-12-26T07:48:13Z'
  request: {basis: e7d33967ca5d1a09, bytes: 3685, key: 9e24f3d8da62b15c98f45aa2d75de55c625981a56e50d8b717766c19083a25d2}
  resource: StatefulSet/unrated
  severityRank: 3
  shownSeverity: HIGH
  since: '2026-12-26T07:48:11Z'
  verificationOutcome: StillPresent
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: open}
  name: trivy-264220d5ab5262d6138b
  namespace: shop-fa67a2f
spec:
  evidence:
    artifact: {repository: team/announced, tag: '1'}
    bySeverity: {high: 2}
    digest: 53b841172ca21e85d16b8ed724dffe514845a0687ee7872b75835fc0916936de
    fixable: 2
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: HIGH}
    - {fixed: 6.1.85-1, id: CVE-2025-10001, installed: 6.1.76-1+deb12u1, package: linux-libc-dev1, severity: HIGH}
    total: 2
  observed: Present
  severity: HIGH
  source: {container: app, kind: StatefulSet, name: announced, provider: trivy, refKind: VulnerabilityReport, refName: announced}
  summary: '2 HIGH vulnerabilities in team/announced (container app), 2 fixable: CVE-2025-10000, CVE-2025-10001 [evidence 53b841172ca21e85]'
status:
  brief: 2 high
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:46Z', message: A model has explained this content. It is an opinion and not a fact., reason: Enriched, status: 'True', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:48:44Z', message: The last report shows it., reason: StillPresent, status: 'True', type: Verified}
  enrichedFingerprint: 0e48cffe28777def785a76601ab29ed3cb5474c74d3983db730c55ffb776129c
  enrichment:
    at: '2026-12-26T07:48:46Z'
    costMicros: 1400
    key: 64aa66039e60a88856778dc7d6ba555152e496841b158894642f26df143d7787
    model: mock
    promptVersion: '2'
    sharing: Cluster
    usage: {inputTokens: 900, outputTokens: 100}
  explained: 'True'
  fingerprint: 0e48cffe28777def785a76601ab29ed3cb5474c74d3983db730c55ffb776129c
  firstSeen: '2026-12-26T07:48:44Z'
  hypotheses:
  - {cause: The image is old., confidence: 80, rationale: Old packages., recommendedAction: Notify}
  lastSeen: '2026-12-26T07:48:46Z'
  notified:
  - {at: '2026-12-26T07:48:44Z', event: Created, fingerprint: 0e48cffe28777def, severity: HIGH, sink: default/hook, state: Sent}
  request: {basis: 6b99add706992f0e, bytes: 3821, key: 64aa66039e60a88856778dc7d6ba555152e496841b158894642f26df143d7787}
  resource: StatefulSet/announced
  severityRank: 3
  shownSeverity: HIGH
  since: '2026-12-26T07:48:44Z'
  verificationOutcome: StillPresent
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: ended}
  name: trivy-32c05990a8cb56705cab
  namespace: shop-fa67a2f
spec:
  evidence:
    artifact: {repository: team/fixed, tag: '1'}
    bySeverity: {high: 1}
    digest: c59ad3b851145506d893f4235eb6a5fe68aaf5e7203c6253937261694e5becb6
    fixable: 1
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: HIGH}
    total: 1
  observed: Cleared
  severity: HIGH
  source: {container: app, kind: StatefulSet, name: fixed, provider: trivy, refKind: VulnerabilityReport, refName: fixed}
  summary: '1 HIGH vulnerability in team/fixed (container app), 1 fixable: CVE-2025-10000 [evidence c59ad3b851145506]'
status:
  brief: 1 high
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:13Z', message: A model has explained this content. It is an opinion and not a fact., reason: Enriched, status: 'True', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: A later report does not show it any more., reason: Resolved, status: 'True', type: Verified}
  enrichedFingerprint: eada7b69badd748cd49ef54ef1cbad0d8fbf72a05934f50fea255bc34b6bbd09
  enrichment:
    at: '2026-12-26T07:48:13Z'
    costMicros: 1400
    key: 2a3b8ad610dcd648c56a62667c8e2a35151b0563754549c84cf42b0ad74aa8b4
    model: mock
    promptVersion: '2'
    sharing: Cluster
    usage: {inputTokens: 900, outputTokens: 100}
  explained: 'True'
  fingerprint: eada7b69badd748cd49ef54ef1cbad0d8fbf72a05934f50fea255bc34b6bbd09
  firstSeen: '2026-12-26T07:48:11Z'
  hypotheses:
  - {cause: The image is old., confidence: 80, rationale: Old packages., recommendedAction: Notify}
  lastSeen: '2026-12-26T07:48:45Z'
  notified:
  - {at: '2026-12-26T07:48:44Z', event: Resolved, fingerprint: eada7b69badd748c, severity: HIGH, sink: default/hook, state: Sent}
  request: {basis: 90e0069533fea737, bytes: 3677, key: 2a3b8ad610dcd648c56a62667c8e2a35151b0563754549c84cf42b0ad74aa8b4}
  resource: StatefulSet/fixed
  severityRank: 3
  shownSeverity: HIGH
  since: '2026-12-26T07:48:44Z'
  verificationOutcome: Resolved
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: open}
  name: trivy-73ec4758d16092c5a632
  namespace: shop-fa67a2f
spec:
  evidence:
    artifact: {repository: team/four, tag: '1'}
    bySeverity: {high: 4}
    digest: e2cf416f565580c48c857df125b3eab513089216a595a86c937948dfb6274776
    fixable: 4
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: HIGH}
    - {fixed: 6.1.85-1, id: CVE-2025-10001, installed: 6.1.76-1+deb12u1, package: linux-libc-dev1, severity: HIGH}
    - {fixed: 6.1.85-1, id: CVE-2025-10002, installed: 6.1.76-1+deb12u1, package: linux-libc-dev2, severity: HIGH}
    - {fixed: 6.1.85-1, id: CVE-2025-10003, installed: 6.1.76-1+deb12u1, package: linux-libc-dev3, severity: HIGH}
    total: 4
  observed: Present
  severity: HIGH
  source: {container: app, kind: StatefulSet, name: four, provider: trivy, refKind: VulnerabilityReport, refName: four}
  summary: '4 HIGH vulnerabilities in team/four (container app), 4 fixable: CVE-2025-10000, CVE-2025-10001, CVE-2025-10002 and 1 more ids [evidence e2cf416f565580c4]'
status:
  brief: 4 high
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:14Z', message: A model has explained this content. It is an opinion and not a fact., reason: Enriched, status: 'True', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: The last report shows it., reason: StillPresent, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-26T07:48:14Z', message: 'Muted by Suppression by-fingerprint: Accepted.', reason: Muted, status: 'True', type: Suppressed}
  enrichedFingerprint: d562d14ba884e5d1c759152d15db3d1ff1d1ae0e62aa170d3f6185805e913b6e
  enrichment:
    at: '2026-12-26T07:48:14Z'
    costMicros: 1400
    key: 7484434e0268118474d555e810ced6d7f2d556f4c4d818fbd0dfd8efc1765d8b
    model: mock
    promptVersion: '2'
    sharing: Cluster
    usage: {inputTokens: 900, outputTokens: 100}
  explained: Muted
  fingerprint: d562d14ba884e5d1c759152d15db3d1ff1d1ae0e62aa170d3f6185805e913b6e
  firstSeen: '2026-12-26T07:48:11Z'
  hypotheses:
  - {cause: The image is old., confidence: 80, rationale: Old packages., recommendedAction: Notify}
  lastSeen: '2026-12-26T07:48:14Z'
  request: {basis: afe3ee1410ab464a, bytes: 4096, key: 7484434e0268118474d555e810ced6d7f2d556f4c4d818fbd0dfd8efc1765d8b}
  resource: StatefulSet/four
  severityRank: 3
  shownSeverity: HIGH
  since: '2026-12-26T07:48:11Z'
  verificationOutcome: StillPresent
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: open}
  name: trivy-9651b79a7ac386b64e18
  namespace: shop-fa67a2f
spec:
  evidence:
    artifact: {repository: team/recurred, tag: '1'}
    bySeverity: {high: 1}
    digest: c59ad3b851145506d893f4235eb6a5fe68aaf5e7203c6253937261694e5becb6
    fixable: 1
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: HIGH}
    total: 1
  observed: Present
  severity: HIGH
  source: {container: app, kind: StatefulSet, name: recurred, provider: trivy, refKind: VulnerabilityReport, refName: recurred}
  summary: '1 HIGH vulnerability in team/recurred (container app), 1 fixable: CVE-2025-10000 [evidence c59ad3b851145506]'
status:
  brief: 1 high
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:13Z', message: A model has explained this content. It is an opinion and not a fact., reason: Enriched, status: 'True', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: There are entries again after it had ended (return number 1)., reason: Recurred, status: 'True', type: Verified}
  enrichedFingerprint: 75d12758f23dfc603f8fcbeb27ce35dcba1516f4c0ebe7c14102e6214d1292f6
  enrichment:
    at: '2026-12-26T07:48:13Z'
    costMicros: 1400
    key: ca9f9c4da71a5c28d9141e38769612cdb85c31813dc555ce4ee68a8c8dc5e48a
    model: mock
    promptVersion: '2'
    sharing: Cluster
    usage: {inputTokens: 900, outputTokens: 100}
  explained: 'True'
  fingerprint: 75d12758f23dfc603f8fcbeb27ce35dcba1516f4c0ebe7c14102e6214d1292f6
  firstSeen: '2026-12-26T07:48:11Z'
  hypotheses:
  - {cause: The image is old., confidence: 80, rationale: Old packages., recommendedAction: Notify}
  lastSeen: '2026-12-26T07:48:53Z'
  notified:
  - {at: '2026-12-26T07:48:44Z', event: Resolved, fingerprint: 75d12758f23dfc60, severity: HIGH, sink: default/hook, state: Sent}
  - {at: '2026-12-26T07:48:52Z', event: Recurred, fingerprint: 75d12758f23dfc60, occurrence: 1, severity: HIGH, sink: default/hook, state: Sent}
  request: {basis: 65abe0dc06e1b580, bytes: 3680, key: ca9f9c4da71a5c28d9141e38769612cdb85c31813dc555ce4ee68a8c8dc5e48a}
  resource: StatefulSet/recurred
  severityRank: 3
  shownSeverity: HIGH
  since: '2026-12-26T07:48:52Z'
  timesRecurred: 1
  verificationOutcome: Recurred
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: ended}
  name: trivy-bc849e3878f54ca967b9
  namespace: shop-fa67a2f
spec:
  evidence:
    artifact: {repository: team/gone, tag: '1'}
    bySeverity: {high: 1}
    digest: c59ad3b851145506d893f4235eb6a5fe68aaf5e7203c6253937261694e5becb6
    fixable: 1
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: HIGH}
    total: 1
  observed: OwnerGone
  severity: HIGH
  source: {container: app, kind: StatefulSet, name: gone, provider: trivy, refKind: VulnerabilityReport, refName: gone}
  summary: '1 HIGH vulnerability in team/gone (container app), 1 fixable: CVE-2025-10000 [evidence c59ad3b851145506]'
status:
  brief: 1 high
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:13Z', message: A model has explained this content. It is an opinion and not a fact., reason: Enriched, status: 'True', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: StatefulSet gone does not exist any more., reason: WorkloadGone, status: 'True', type: Verified}
  enrichedFingerprint: ed9b279901cc8deef2ead5bafd8f06856f6a141ecf2ce65ec04865cc3db4fc2e
  enrichment:
    at: '2026-12-26T07:48:13Z'
    costMicros: 1400
    key: d053a8887adfa9e936a1e4b50d95cccd403869cafa987dcdd006325c241e2f08
    model: mock
    promptVersion: '2'
    sharing: Cluster
    usage: {inputTokens: 900, outputTokens: 100}
  explained: 'True'
  fingerprint: ed9b279901cc8deef2ead5bafd8f06856f6a141ecf2ce65ec04865cc3db4fc2e
  firstSeen: '2026-12-26T07:48:11Z'
  hypotheses:
  - {cause: The image is old., confidence: 80, rationale: Old packages., recommendedAction: Notify}
  lastSeen: '2026-12-26T07:48:45Z'
  notified:
  - {at: '2026-12-26T07:48:44Z', event: Resolved, fingerprint: ed9b279901cc8dee, severity: HIGH, sink: default/hook, state: Sent}
  request: {basis: '4211562177593160', bytes: 3676, key: d053a8887adfa9e936a1e4b50d95cccd403869cafa987dcdd006325c241e2f08}
  resource: StatefulSet/gone
  severityRank: 3
  shownSeverity: HIGH
  since: '2026-12-26T07:48:44Z'
  verificationOutcome: WorkloadGone
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  labels: {candor.dev/outcome: open}
  name: trivy-dc42d9d8c2a0378c4794
  namespace: shop-fa67a2f
spec:
  evidence:
    artifact: {repository: team/open, tag: '1'}
    bySeverity: {critical: 1, high: 4}
    digest: ff7216972af1395fb3e5b7948f8eb6fa107e16bd8eef2ee097bace1ef508a50e
    fixable: 5
    muted: 1
    mutedBy: [by-id]
    top:
    - {fixed: 6.1.85-1, id: CVE-2025-10000, installed: 6.1.76-1+deb12u1, package: linux-libc-dev0, severity: CRITICAL}
    - {fixed: 6.1.85-1, id: CVE-2025-10001, installed: 6.1.76-1+deb12u1, package: linux-libc-dev1, severity: HIGH}
    - {fixed: 6.1.85-1, id: CVE-2025-10002, installed: 6.1.76-1+deb12u1, package: linux-libc-dev2, severity: HIGH}
    - {fixed: 6.1.85-1, id: CVE-2025-10003, installed: 6.1.76-1+deb12u1, package: linux-libc-dev3, severity: HIGH}
    - {fixed: 6.1.85-1, id: CVE-2025-10004, installed: 6.1.76-1+deb12u1, package: linux-libc-dev4, severity: HIGH}
    total: 5
    worstUnmuted: HIGH
  observed: Present
  severity: CRITICAL
  source: {container: app, kind: StatefulSet, name: open, provider: trivy, refKind: VulnerabilityReport, refName: open}
  summary: '1 CRITICAL, 4 HIGH vulnerabilities in team/open (container app), 5 fixable: CVE-2025-10000, CVE-2025-10001, CVE-2025-10002 and 2 more ids [evidence ff7216972af1395f]'
status:
  brief: 1 critical, 4 high
  conditions:
  - {lastTransitionTime: '2026-12-26T07:48:13Z', message: A model has explained this content. It is an opinion and not a fact., reason: Enriched, status: 'True', type: Enriched}
  - {lastTransitionTime: '2026-12-26T07:48:11Z', message: The last report shows it., reason: StillPresent, status: 'True', type: Verified}
  enrichedFingerprint: 5e5ee984c17a96cdb2f54de04ed158cfc175872c0d2883766e402efe538605dc
  enrichment:
    at: '2026-12-26T07:48:13Z'
    costMicros: 1400
    key: 8b8e630cfdda2ca52e2394d4bd441c852b9c09fdee2d0e4fb2e499e65d5bc907
    model: mock
    promptVersion: '2'
    sharing: Cluster
    usage: {inputTokens: 900, outputTokens: 100}
  explained: 'True'
  fingerprint: 5e5ee984c17a96cdb2f54de04ed158cfc175872c0d2883766e402efe538605dc
  firstSeen: '2026-12-26T07:48:11Z'
  hypotheses:
  - {cause: The image is old., confidence: 80, rationale: Old packages., recommendedAction: Notify}
  lastSeen: '2026-12-26T07:48:14Z'
  request: {basis: bb66f3100d33a91b, bytes: 4255, key: 8b8e630cfdda2ca52e2394d4bd441c852b9c09fdee2d0e4fb2e499e65d5bc907}
  resource: StatefulSet/open
  severityRank: 4
  shownSeverity: HIGH
  since: '2026-12-26T07:48:11Z'
  verificationOutcome: StillPresent
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: capped}
  name: capped
  namespace: capped-fa67a2f
report:
  artifact: {repository: team/capped, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:48:09Z'
  vulnerabilities:
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev0, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10000}
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: confidential}
  name: confidential
  namespace: private-fa67a2f
report:
  artifact: {repository: team/confidential, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:48:09Z'
  vulnerabilities:
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev0, severity: CRITICAL, title: '', vulnerabilityID: CVE-2025-10000}
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: announced}
  name: announced
  namespace: shop-fa67a2f
report:
  artifact: {repository: team/announced, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:48:44Z'
  vulnerabilities:
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev0, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10000}
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev1, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10001}
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: fixed}
  name: fixed
  namespace: shop-fa67a2f
report:
  artifact: {repository: team/fixed, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:48:44Z'
  vulnerabilities: []
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: four}
  name: four
  namespace: shop-fa67a2f
report:
  artifact: {repository: team/four, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:48:09Z'
  vulnerabilities:
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev0, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10000}
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev1, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10001}
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev2, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10002}
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev3, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10003}
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: open}
  name: open
  namespace: shop-fa67a2f
report:
  artifact: {repository: team/open, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:48:09Z'
  vulnerabilities:
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev0, severity: CRITICAL, title: '', vulnerabilityID: CVE-2025-10000}
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev1, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10001}
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev2, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10002}
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev3, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10003}
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev4, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10004}
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: recurred}
  name: recurred
  namespace: shop-fa67a2f
report:
  artifact: {repository: team/recurred, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:48:52Z'
  vulnerabilities:
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev0, severity: HIGH, title: '', vulnerabilityID: CVE-2025-10000}
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: unrated}
  name: unrated
  namespace: shop-fa67a2f
report:
  artifact: {repository: team/unrated, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:48:09Z'
  vulnerabilities:
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev0, severity: UNKNOWN, title: '', vulnerabilityID: CVE-2025-10000}
---
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  labels: {trivy-operator.container.name: app, trivy-operator.resource.kind: StatefulSet, trivy-operator.resource.name: waiting}
  name: waiting
  namespace: shop-fa67a2f
report:
  artifact: {repository: team/waiting, tag: '1'}
  os: {}
  scanner: {name: Trivy, vendor: Aqua, version: '0'}
  summary: {criticalCount: 0, highCount: 0, lowCount: 0, mediumCount: 0, unknownCount: 0}
  updateTimestamp: '2026-12-26T07:49:00Z'
  vulnerabilities:
  - {fixedVersion: 6.1.85-1, installedVersion: 6.1.76-1+deb12u1, lastModifiedDate: '', publishedDate: '', resource: linux-libc-dev0, severity: CRITICAL, title: '', vulnerabilityID: CVE-2025-10000}
