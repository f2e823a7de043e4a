apiVersion: candor.dev/v1alpha1
kind: Finding
metadata:
  name: web-nginx-trivy-fa8dd5a24c3a
spec:
  source:
    provider: trivy
    kind: Deployment
    name: web
    container: nginx
    refKind: VulnerabilityReport
    refName: web
  severity: CRITICAL
  summary: "1 CRITICAL, 1 HIGH vulnerabilities in library/nginx (container nginx), 2 fixable: CVE-2023-38545, CVE-2023-44487 [evidence 0f8712a36f0a800e]"
  observed: StillPresent
  evidence:
    digest: 0f8712a36f0a800ea929f7ee8289889c6ea14c378fad17c6782121cdb44bb8fb
    versionlessDigest: b7fd78b48319f103ce252e8340d63c1afbb67a46b3a936e3e45c6dd2fea262e7
    total: 2
    fixable: 2
    bySeverity:
      critical: 1
      high: 1
    top:
    - id: CVE-2023-38545
      severity: CRITICAL
      package: curl
      installedVersion: 7.88.1-10
      fixedVersion: 7.88.1-10+deb12u4
    - id: CVE-2023-44487
      severity: HIGH
      package: libnghttp2-14
      installedVersion: 1.52.0-1
      fixedVersion: 1.52.0-1+deb12u1
    artifact:
      registry: index.docker.io
      repository: library/nginx
      tag: 1.25.1
