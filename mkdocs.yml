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
  - Preview your cluster: get-started/preview.md
  - Findings: get-started/findings.md
  - Your first pull request: get-started/setup.md
  - Fleet Management: get-started/fleet-management.md
- Concepts:
  - How Candor works: concepts/overview.md
  - Findings: concepts/findings.md
  - Comparison with alternatives: concepts/comparison.md
- Findings:
  - Select problems with a policy: guides/findings/policies.md
  - kubectl plugin: guides/findings/kubectl-plugin.md
  - Web page and audit reports: guides/findings/ui.md
  - Shared page: guides/findings/shared-page.md
  - Many clusters: guides/findings/clusters.md
  - Trivy Operator: guides/findings/trivy.md
  - Kyverno and other policy engines: guides/findings/openreports.md
  - Compliance Operator and RHACS: guides/findings/openshift-scanners.md
  - Decide what to fix first: guides/findings/prioritize.md
  - Respond to a new exploit: guides/findings/new-exploit.md
  - Find images that fix vulnerabilities: guides/findings/image-updates.md
  - Open pull requests: guides/findings/pull-requests.md
  - Update Helm charts: guides/findings/chart-updates.md
  - Suppress Findings: guides/findings/suppress.md
  - Send notifications: guides/findings/notify.md
  - Owners and tickets: guides/findings/owners.md
  - Publish Findings to Policy Reporter: guides/findings/policy-reporter.md
  - Receive signals: guides/findings/receive.md
  - Explain Findings with an LLM: guides/findings/explain.md
- Fleet Management:
  - Pipelines and attributes: guides/fleet/pipelines.md
  - Import existing pipelines and collectors: guides/fleet/discovery.md
  - Roll out a pipeline change: guides/fleet/rollout.md
  - Move pipelines to Git: guides/fleet/git.md
  - Attributes from external sources: guides/fleet/attributes.md
  - Tenants: guides/fleet/tenancy.md
- Operations:
  - Install with OLM: operations/olm.md
  - Install and configure: operations/install.md
  - OpenShift's services: operations/openshift.md
  - Webhooks and certificates: operations/webhooks.md
  - Upgrade: operations/upgrade.md
  - Upgrade from older versions: operations/upgrade-older.md
  - Back up and restore: operations/backup.md
  - Migrate from another operator: operations/migrate.md
  - Uninstall: operations/uninstall.md
  - Monitoring: operations/monitoring.md
  - Troubleshooting: operations/troubleshooting.md
  - Security model: operations/security.md
  - Hardening: operations/hardening.md
  - Runbooks: runbooks/README.md
- Reference:
  - Custom resources: reference/api.md
  - Conditions and events: reference/conditions.md
  - Findings and their history: reference/findings.md
  - Urgency, deadlines and exploit data: reference/priorities.md
  - Providers: reference/providers.md
  - Scanners: reference/scanners.md
  - Suppressions and VEX: reference/suppressions.md
  - Notifications: reference/notifications.md
  - Explanations: reference/explanations.md
  - kubectl plugin: reference/kubectl-plugin.md
  - Image updates: reference/image-updates.md
  - Pull requests: reference/pull-requests.md
  - Fleet Management: reference/fleet.md
  - Flags: reference/flags.md
  - Metrics: reference/metrics.md
  - Permissions: reference/rbac.md
  - Figures: reference/figures.md
- Project:
  - Changelog: project/changelog.md
  - Security policy: project/security-policy.md
  - Contributing: project/contributing.md
  - Architecture: architecture.md
  - Releases: packaging.md
