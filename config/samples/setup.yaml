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
  # For a dry run, uncomment "mode". Candor then writes nothing to Git, and sends no LLM requests.
  #
  # mode: Audit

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
  # Candor creates Findings for vulnerabilities and unscanned containers, in all namespaces.
  # To track failed checks too, add trivy/config and trivy/rbac. Most clusters fail many checks, and each gets a deadline.
  # With RHACS, create the Secret candor-rhacs, and use [rhacs, coverage].
  providers: [trivy, coverage]
  minSeverity: HIGH
  # Candor also selects vulnerabilities of lower severities if they have known exploits.
  exploitedMinSeverity: LOW
  # The days that a team has to fix a problem after Candor first sees it. Replace these examples with the rules of your organization.
  deadlines: {exploitedDays: 3, criticalDays: 7, highDays: 30}

  # For messages, store the URL of a Slack webhook in Candor's namespace, and uncomment "sinks". Teams and Email are other types.
  #   kubectl create secret generic candor-sinks -n candor-system --from-file=slack=url.txt
  #
  # sinks: [{name: chat, type: Slack, urlSecretRef: {name: candor-sinks, key: slack}}]

  # Candor reads the registries of vulnerable images and charts, has your scanner scan newer versions, and proposes the best one.
  # With RHACS, these scans need the key scanToken in the Secret candor-rhacs, and Central stores their results.
  fixes:
    # Suggest needs no access to Git. The other modes are PullRequest and Disabled, in which Candor contacts no registry.
    mode: Suggest
    # Minor allows 1.27.1 -> 1.28.0. Patch allows only 1.27.1 -> 1.27.5.
    scope: Minor
    # Candor proposes a new image only when it is 72 hours old, unless the image removes an exploited vulnerability.
    rules:
      minimumAgeHours: 72
      # If your repository requires conventional commits, uncomment "titlePrefix".
      #
      # titlePrefix: "fix(deps):"

    # To update production only after staging has run a version for 24 hours, uncomment "after", and label your staging namespaces.
    # If staging is another cluster, use the mode PullRequest, and list its CANDOR_CLUSTER_NAME in "clusters" instead of the selector.
    #   kubectl label namespace shop-staging environment=staging
    #
    # after: {namespaceSelector: {matchLabels: {environment: staging}}, hours: 24}

    # To let Candor merge its own pull requests for patch versions, use the mode PullRequest, and uncomment "after" and "merge".
    # Label staging first, and production later. Candor merges from 09:00 to 14:59, Monday to Thursday.
    #   kubectl label namespace shop-staging candor.dev/merge=true
    #
    # merge: {namespaceSelector: {matchLabels: {candor.dev/merge: "true"}}, timeZone: UTC}

    # For the mode PullRequest, store a token that can write contents and pull requests, and list the repositories that Candor may change.
    # For another server than github.com, change allowedGitHosts above. If it is self-hosted, also set "provider" to github, gitlab or gitea.
    #   kubectl create secret generic candor-git -n candor-system --from-file=token=token.txt
    #
    # repositories: [github.com/YOU/deploy]
    # provider: github
