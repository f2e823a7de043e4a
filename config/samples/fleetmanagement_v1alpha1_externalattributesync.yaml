# Fetches data about collectors from an inventory system and stores the data in remote attributes. A Role must allow Candor to read the
# Secret:
# see docs/guides/fleet/attributes.md.
apiVersion: fleetmanagement.grafana.com/v1alpha1
kind: ExternalAttributeSync
metadata:
  name: cmdb
spec:
  source:
    kind: HTTP
    http:
      url: https://cmdb.example.com/api/v1/hosts
      recordsPath: data.hosts # {"data": {"hosts": [{"fqdn": "edge-42.example.com", "owner": "payments", …}]}}
    secretRef:
      name: cmdb # contains bearer-token, or username and password
  schedule: 15m # an interval or a cron expression
  selector: # selects Collectors in this namespace
    matchers:
    - collector.os="linux"
  mapping:
    collectorIDField: fqdn
    attributeFields: # maps attribute keys to record fields
      owner: owner
      datacenter: site
    requiredKeys: [owner] # records without these fields are ignored
