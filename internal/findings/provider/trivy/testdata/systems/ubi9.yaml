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
    tag: ubi9
    digest: sha256:b3ea55ebfab80bfb0b050fb688c2c243d0be24cce7ad966d2c9800355dc2c876
  os:
    family: redhat
    name: "9.6"
  scanner: {name: Trivy, vendor: Aqua Security, version: 0.70.0}
  summary: {criticalCount: 1, highCount: 2, mediumCount: 0, lowCount: 0, noneCount: 0, unknownCount: 0}
  vulnerabilities:
  - vulnerabilityID: CVE-2030-1002
    resource: libcount
    installedVersion: "2.0-1.el9"
    fixedVersion: ""
    severity: HIGH
    title: "libcount: a negative count causes a crash"
    packagePURL: pkg:rpm/redhat/libcount@2.0-1.el9?arch=x86_64&distro=redhat-9.6
    target: "registry.example.com/shop/web:ubi9 (redhat 9.6)"
  - vulnerabilityID: CVE-2030-1001
    resource: libgreet
    installedVersion: "1.0-1.el9"
    fixedVersion: "1.0-2.el9"
    severity: CRITICAL
    title: "libgreet: a long name overflows a buffer"
    packagePURL: pkg:rpm/redhat/libgreet@1.0-1.el9?arch=x86_64&distro=redhat-9.6
    target: "registry.example.com/shop/web:ubi9 (redhat 9.6)"
  - vulnerabilityID: CVE-2030-1003
    resource: shop-cart
    installedVersion: "1.0.0"
    fixedVersion: "1.0.1"
    severity: HIGH
    title: "shop-cart: a discount applies twice"
    packagePURL: pkg:npm/shop-cart@1.0.0
    target: "Node.js"
    packagePath: app/node_modules/shop-cart/package.json
