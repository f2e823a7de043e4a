# Trivy 0.70.0 found these results in a small test image, with a made-up database. They are in the form of Trivy Operator's reports.
apiVersion: aquasecurity.github.io/v1alpha1
kind: VulnerabilityReport
metadata:
  name: statefulset-web-app
  namespace: shop
  labels:
    trivy-operator.resource.kind: StatefulSet
    trivy-operator.resource.name: web
    trivy-operator.resource.namespace: shop
    trivy-operator.container.name: app
report:
  updateTimestamp: "2026-11-30T06:00:00Z"
  registry: {server: registry.example.com}
  artifact:
    repository: shop/web
    tag: debian-testing
    digest: sha256:c56d48cf2101a697b243c75741bcf204e439cfee955945fc3e4ed38dbc34241b
  os:
    family: debian
    name: "forky/sid"
  scanner: {name: Trivy, vendor: Aqua Security, version: 0.70.0}
  summary: {criticalCount: 0, highCount: 1, mediumCount: 0, lowCount: 0, noneCount: 0, unknownCount: 0}
  vulnerabilities:
  - vulnerabilityID: CVE-2030-1003
    resource: shop-cart
    installedVersion: "1.0.0"
    fixedVersion: "1.0.1"
    severity: HIGH
    title: "shop-cart: a discount applies twice"
    packagePURL: pkg:npm/shop-cart@1.0.0
    target: "Node.js"
    packagePath: app/node_modules/shop-cart/package.json
