apiVersion: candor.dev/v1alpha1
kind: SignalPolicy
metadata: {name: default}
spec:
  providers: [trivy]
  minSeverity: HIGH
  budget: {maxCalls: 20, windowSeconds: 86400}
  webhook: {url: "https://hooks.example.com/candor"}
---
apiVersion: candor.dev/v1alpha1
kind: Suppression
metadata: {name: accepted}
spec:
  fingerprint: "0000000000000000000000000000000000000000000000000000000000000000"
  reason: The service is not exposed.
---
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata: {name: default}
spec:
  mode: Audit
  pullRequestRateLimit: {maxPullRequests: 2, windowSeconds: 86400}
---
apiVersion: candor.dev/v1alpha1
kind: Finding
metadata: {name: trivy-web}
spec:
  source: {provider: trivy, kind: VulnerabilityReport, name: replicaset-web-1-web, refKind: ReplicaSet, refName: web-1}
  severity: HIGH
  summary: 3 HIGH vulnerabilities
