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
  model: null
  pullRequestRateLimit: null
