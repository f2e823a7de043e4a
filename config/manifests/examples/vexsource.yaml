apiVersion: candor.dev/v1alpha1
kind: VEXSource
metadata:
  name: vendor
spec:
  url: https://vendor.example.com/app.openvex.json
  imageRepositories: [registry.example.com/vendor/*]
