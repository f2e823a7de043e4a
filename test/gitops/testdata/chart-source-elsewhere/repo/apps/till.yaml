apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: till}
spec: {chartRef: {kind: OCIRepository, name: till}}
