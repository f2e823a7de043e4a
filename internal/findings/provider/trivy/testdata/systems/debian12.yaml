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
    tag: debian12
    digest: sha256:a5bc287e9102eb10d318dca24281c55559caaf73281ce5b422ace9ce20908b42
  os:
    family: debian
    name: "12.9"
  scanner: {name: Trivy, vendor: Aqua Security, version: 0.70.0}
  summary: {criticalCount: 1, highCount: 2, mediumCount: 0, lowCount: 0, noneCount: 0, unknownCount: 0}
  vulnerabilities:
  - vulnerabilityID: CVE-2030-1002
    resource: libcount
    installedVersion: "2.0-1"
    fixedVersion: ""
    severity: HIGH
    title: "libcount: a negative count causes a crash"
    packagePURL: pkg:deb/debian/libcount@2.0-1?arch=amd64&distro=debian-12.9
    target: "registry.example.com/shop/web:debian12 (debian 12.9)"
  - vulnerabilityID: CVE-2030-1001
    resource: libgreet
    installedVersion: "1.0-1"
    fixedVersion: "1.0-2"
    severity: CRITICAL
    title: "libgreet: a long name overflows a buffer"
    packagePURL: pkg:deb/debian/libgreet@1.0-1?arch=amd64&distro=debian-12.9
    target: "registry.example.com/shop/web:debian12 (debian 12.9)"
  - vulnerabilityID: CVE-2030-1003
    resource: shop-cart
    installedVersion: "1.0.0"
    fixedVersion: "1.0.1"
    severity: HIGH
    title: "shop-cart: a discount applies twice"
    packagePURL: pkg:npm/shop-cart@1.0.0
    target: "Node.js"
    packagePath: app/node_modules/shop-cart/package.json
