apiVersion: v2
name: candor
description: Turns security scanner reports into stable Findings, and manages Grafana Fleet Management with custom resources
type: application
version: 0.5.0
appVersion: v0.5.0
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
