apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: till}
spec:
  chartRef: {kind: OCIRepository, name: service}
  values:
    version: 3.8.0
    unused: 3.8.0
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: service}
spec: {url: "oci://charts.example.com/service", ref: {tag: 3.8.0}}
