apiVersion: builtin
kind: HelmChartInflationGenerator
metadata: {name: till}
name: till
valuesInline:
  release: 3.8.0
