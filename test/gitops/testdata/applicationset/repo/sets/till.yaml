apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: till}
spec:
  template:
    spec:
      source:
        repoURL: https://charts.example.com
        chart: till
        targetRevision: 3.8.0
      destination: {name: '{{name}}', namespace: retail}
  generators:
  - clusters: {}
