# Configuration for the documentation site. `make site` builds the site and checks all links.
site_name: Candor
site_url: https://candor-dev.github.io/candor/
site_description: Follows a new CVE from your scanner's report to its fix, and manages Grafana Fleet Management with custom resources
repo_url: https://github.com/candor-dev/candor
edit_uri: edit/main/docs/
docs_dir: docs
site_dir: dist/site
strict: true

theme:
  name: material
  logo: icon.svg
  favicon: icon.svg
  features:
  - content.action.edit
  - content.code.copy
  - navigation.footer
  - navigation.indexes
  - navigation.sections
  - navigation.tabs
  - navigation.top
  - search.highlight
  - search.suggest
  - toc.follow
  font: false
  palette:
  - media: "(prefers-color-scheme: light)"
    scheme: default
    primary: teal
    toggle: {icon: material/weather-night, name: Switch to dark mode}
  - media: "(prefers-color-scheme: dark)"
    scheme: slate
    primary: teal
    toggle: {icon: material/weather-sunny, name: Switch to light mode}

extra:
  version:
    provider: mike

plugins:
- search

hooks:
- hack/site/repository_links.py

markdown_extensions:
- admonition
- attr_list
- tables
- toc:
    permalink: true
    slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
- pymdownx.highlight
- pymdownx.superfences:
    custom_fences:
    - name: mermaid
      class: mermaid
      format: !!python/name:pymdownx.superfences.fence_code_format

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

# Each of the following pages is linked from its directory's index page.
not_in_nav: |
  /runbooks/Candor*.md
  /project/readme.md

# The tests in test/docs apply the examples in the order that the pages are listed here.
nav:
- Home: README.md
- Get started:
  - Preview without installing: get-started/preview.md
  - Install with Helm: operations/install.md
  - Install with OLM: operations/olm.md
  - Get your first pull request: get-started/setup.md
  - Act on a message: get-started/message.md
  - Tutorial on a test cluster: get-started/findings.md
  - How Candor works: concepts/overview.md
  - Comparison with alternatives: concepts/comparison.md
- Triage:
  - Select problems with a policy: guides/findings/policies.md
  - Set deadlines: guides/findings/deadlines.md
  - Put exploited vulnerabilities first: guides/findings/prioritize.md
  - Find what to fix with the kubectl plugin: guides/findings/kubectl-plugin.md
  - Search the installed packages: guides/findings/installed-packages.md
  - Respond to a new exploit: guides/findings/new-exploit.md
  - Suppress a Finding: guides/findings/suppress.md
  - Import an ignore file: guides/findings/import-ignore-file.md
  - Apply an OpenVEX document: guides/findings/vex.md
  - Export your decisions as OpenVEX: guides/findings/vex-export.md
  - Explain Findings with an LLM: guides/findings/explain.md
  - Limit the cost of explanations: guides/findings/llm-budget.md
- Fix:
  - Find better images: guides/findings/image-updates.md
  - Connect Candor to Git: guides/findings/git.md
  - Review and merge a pull request: guides/findings/pull-requests.md
  - Update staging first: guides/findings/staging.md
  - Let Candor merge routine fixes: guides/findings/merge.md
  - Fix images that you build yourself: guides/findings/own-images.md
  - Give Candor access to a private registry: guides/findings/private-registries.md
  - Use a cloud identity for your registry: guides/findings/cloud-identity.md
  - Enable fixes in one namespace: guides/findings/namespace-fixes.md
  - Use an Argo CD in another cluster: guides/findings/argocd-hub.md
- Notify and report:
  - Send notifications: guides/findings/notify.md
  - Send notifications by email: guides/findings/notify-email.md
  - Send alerts to Alertmanager: guides/findings/notify-alertmanager.md
  - Send events to a webhook: guides/findings/notify-webhook.md
  - Send each team its Findings: guides/findings/owners.md
  - Open Jira tickets: guides/findings/jira.md
  - Get one alert for many clusters: guides/findings/clusters.md
  - Browse the Findings on a web page: guides/findings/ui.md
  - Share the page with your teams: guides/findings/shared-page.md
  - Export a report for an audit: guides/findings/export.md
  - Publish Findings to Policy Reporter: guides/findings/policy-reporter.md
- Scanners:
  - Trivy Operator: guides/findings/trivy.md
  - Find containers that are not scanned: guides/findings/unscanned.md
  - RHACS: guides/findings/openshift-scanners.md
  - Compliance Operator: guides/findings/compliance-operator.md
  - Kyverno and other policy engines: guides/findings/openreports.md
  - Receive signals: guides/findings/receive.md
  - Receive events from Falco: guides/findings/falco.md
  - Enable the receiver with OLM: guides/findings/enable-receiver.md
- Fleet Management:
  - Tutorial: get-started/fleet-management.md
  - Enable Fleet Management with OLM: operations/olm-fleet.md
  - Import pipelines and collectors: guides/fleet/discovery.md
  - Move pipelines to Git: guides/fleet/move-to-git.md
  - Create a pipeline: guides/fleet/pipelines.md
  - Roll out a pipeline change: guides/fleet/rollout.md
  - Make Flux or Argo CD wait for a pipeline: guides/fleet/health-checks.md
  - Stop a pipeline in an emergency: guides/fleet/stop.md
  - Rename or move a Pipeline: guides/fleet/rename.md
  - Set attributes on many collectors: guides/fleet/set-attributes.md
  - Copy attributes from an inventory: guides/fleet/attributes.md
  - Manage collectors whose ID changes: guides/fleet/changing-ids.md
  - Share a stack between teams: guides/fleet/tenancy.md
  - Let a team set attributes: guides/fleet/team-attributes.md
- Operations:
  - Troubleshooting: operations/troubleshooting.md
  - Change a setting: operations/settings.md
  - Change the manager's Pod: operations/manager-pod.md
  - Trust a private CA: operations/private-cas.md
  - Allow Candor to read a Secret: operations/allow-secret.md
  - Upgrade: operations/upgrade.md
  - Downgrade: operations/downgrade.md
  - Install from OpenShift's console: operations/olm-console.md
  - Install with OLM v1: operations/olm-v1.md
  - Install in a disconnected cluster: operations/olm-disconnected.md
  - Use OpenShift's services: operations/openshift.md
  - Send Findings to OpenShift's Alertmanager: operations/openshift-alertmanager.md
  - Deploy policies with Argo CD: operations/argocd.md
  - Monitor Candor: operations/monitoring.md
  - Runbooks: runbooks/README.md
  - Security model: operations/security.md
  - Hardening: operations/hardening.md
  - Replace the webhook certificate: operations/certificates.md
  - Back up and restore: operations/backup.md
  - Migrate from fleet-management-operator: operations/migrate-fleet.md
  - Migrate from the other Candor: operations/migrate-candor.md
  - Uninstall: operations/uninstall.md
- Rules:
  - Findings: reference/findings.md
  - Candidates and verdicts: reference/image-updates.md
  - Pull requests: reference/pull-requests.md
  - Rollouts: reference/rollouts.md
  - Notifications: reference/notification-rules.md
  - Scanners and the receiver: reference/scanners.md
  - Plugin, pages and exports: reference/views.md
  - Preview: reference/preview.md
  - Fleet Management: reference/fleet-management.md
  - Installation: reference/installation.md
- Reference:
  - Custom resources: reference/api.md
  - Conditions and events: reference/conditions.md
  - Providers: reference/providers.md
  - Notification payloads: reference/notifications.md
  - Plugin commands: reference/kubectl-plugin.md
  - Flags: reference/flags.md
  - Metrics: reference/metrics.md
  - Permissions: reference/rbac.md
  - Figures: reference/figures.md
  - Tested products and versions: reference/tested.md
- Project:
  - Changelog: project/changelog.md
  - Security policy: project/security-policy.md
  - Contributing: project/contributing.md
  - Tests: project/tests.md
  - Tools and libraries: project/tools.md
  - Architecture: architecture.md
  - Releases: packaging.md
