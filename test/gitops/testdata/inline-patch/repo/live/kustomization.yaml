namespace: retail
resources: [../common]
patches:
  - target: {kind: Deployment}
    patch: |
      - op: replace
        path: /spec/template/spec/containers/0/image
        value: quay.io/acme/till:3.8.0
