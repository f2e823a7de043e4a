apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata:
  name: default
spec:
  mode: Active
  allowedGitHosts: [github.com]
  exploitData:
    kev:
      url: https://www.cisa.gov/sites/default/files/feeds/known_exploited_vulnerabilities.json
    epss:
      url: https://epss.empiricalsecurity.com/epss_scores-current.csv.gz
status:
  observedGeneration: 1
  observedMode: Active
  conditions:
  - type: Ready
    status: "True"
    reason: Active
    message: No model is configured, so Findings will not be explained.
    lastTransitionTime: "2026-06-01T00:10:00Z"
    observedGeneration: 1
