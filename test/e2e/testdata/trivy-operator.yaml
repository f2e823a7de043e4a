# A package with Trivy Operator's name and CRDs. OLM would install this package if Candor depended on Trivy Operator.
schema: olm.package
name: trivy-operator
defaultChannel: stable
---
schema: olm.channel
package: trivy-operator
name: stable
entries:
- name: trivy-operator.v0.32.0
---
schema: olm.bundle
package: trivy-operator
name: trivy-operator.v0.32.0
image: registry.invalid/trivy-operator-bundle:v0.32.0
properties:
- type: olm.package
  value: {packageName: trivy-operator, version: 0.32.0}
- type: olm.gvk
  value: {group: aquasecurity.github.io, version: v1alpha1, kind: VulnerabilityReport}
- type: olm.gvk
  value: {group: aquasecurity.github.io, version: v1alpha1, kind: ConfigAuditReport}
