# The first policies for Candor, for every installation method. With Trivy Operator, this file works unchanged. After each edit, run:
#   kubectl apply -f setup.yaml
#   kubectl candor check --wait=10m
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata:
  name: default
spec:
  # Candor reads the KEV catalog hourly and the EPSS scores daily, and puts exploited vulnerabilities first.
  exploitData:
    kev:
      url: https://www.cisa.gov/sites/default/files/feeds/known_exploited_vulnerabilities.json
    epss:
      url: https://epss.empiricalsecurity.com/epss_scores-current.csv.gz
  # Candor sends Git tokens only to these servers.
  allowedGitHosts: [github.com]
  # To give each Finding an owner, uncomment "ownerLabel", and name the label that identifies the team on your workloads or namespaces.
  # Lists and reports then show the owner, and a sink with "owners" receives only the Findings of those teams.
  #
  # ownerLabel: team
---
apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata:
  name: platform
spec:
  # Candor creates Findings for vulnerabilities, failed checks and unscanned containers, in all namespaces.
  # With RHACS, create the Secret candor-rhacs, and use [rhacs, coverage].
  providers: [trivy, trivy/config, trivy/rbac, coverage]
  minSeverity: HIGH
  # Candor also selects vulnerabilities of lower severities if they have known exploits.
  exploitedMinSeverity: LOW
  # The days that a team has to fix a problem after Candor first sees it. Replace these examples with the rules of your organization.
  deadlines: {exploitedDays: 3, criticalDays: 7, highDays: 30}

  # For messages, store the URL of a Slack webhook in Candor's namespace, and uncomment "sinks". Teams and Email are other types.
  #   kubectl create secret generic candor-sinks -n candor-system --from-file=slack=url.txt
  #
  # sinks: [{name: chat, type: Slack, urlSecretRef: {name: candor-sinks, key: slack}}]

  # For pull requests, store a token that can write contents and pull requests. Then uncomment "fixes", and name your repository.
  # For another server than github.com, change allowedGitHosts above. If it is self-hosted, also add "provider" (github, gitlab or gitea).
  # With "scope: Minor", Candor also proposes newer minor versions. Without it, Candor proposes only patch versions.
  # Candor proposes a new image only when it is 72 hours old, unless the image removes an exploited vulnerability.
  #   kubectl create secret generic candor-git -n candor-system --from-file=token=token.txt
  #
  # fixes: {mode: PullRequest, scope: Minor, repositories: [github.com/YOU/deploy], rules: {minimumAgeHours: 72}}
