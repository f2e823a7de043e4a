apiVersion: v2
name: candor
description: >-
  Candor is a Kubernetes operator that follows a new CVE from your scanner's report to its fix. It sends one message, and opens a
  pull request for an image that a scan has shown to be better. It can merge routine fixes itself, into staging first. When the
  next scan confirms the fix, Candor records the CVE as resolved. It also manages Grafana Fleet Management pipelines as custom resources.
type: application
version: 0.16.0
appVersion: v0.16.0
kubeVersion: ">=1.30.0-0"
home: https://github.com/candor-dev/candor
icon: https://raw.githubusercontent.com/candor-dev/candor/main/docs/icon.svg
sources:
- https://github.com/candor-dev/candor
keywords: [security, vulnerabilities, trivy, grafana, alloy]
maintainers:
- name: The Candor Authors
  url: https://github.com/candor-dev/candor
annotations:
  artifacthub.io/category: security
  artifacthub.io/license: Apache-2.0
