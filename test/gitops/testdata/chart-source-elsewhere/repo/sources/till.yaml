apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: till}
spec: {url: 'oci://charts.example.com/till', ref: {tag: 3.8.0}}
