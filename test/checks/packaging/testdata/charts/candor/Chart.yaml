# A stand-in for the Candor v0.1.0 chart, which installs the CRDs as templates.
apiVersion: v2
name: candor
version: 0.1.0
