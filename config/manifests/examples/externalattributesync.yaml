apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: ExternalAttributeSync
metadata:
  name: cmdb
spec:
  source:
    kind: HTTP
    http:
      url: https://cmdb.example.com/api/v1/hosts
      method: GET
      recordsPath: data.hosts
    secretRef:
      name: cmdb
  schedule: 15m
  selector:
    matchers:
    - collector.ID=~".+"
  mapping:
    collectorIDField: fqdn
    attributeFields:
      owner: owner
      datacenter: site
    requiredKeys: [owner]
  onDuplicate: Last
  paused: false
  allowEmptyResults: false
  maxShrinkPercent: 25
