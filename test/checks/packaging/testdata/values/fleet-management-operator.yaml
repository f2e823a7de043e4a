fleetManagement:
  baseUrl: https://fleet-management-prod-001.grafana.net
  username: "123456"
  password: token
  apiRatePerSecond: 5
  apiRateBurst: 20
controllers:
  pipeline: {enabled: true}
  collector: {enabled: true}
  remoteAttributePolicy: {enabled: true}
  externalAttributeSync: {enabled: false}
  collectorDiscovery: {enabled: false}
  pipelineDiscovery: {enabled: false}
  tenantPolicy: {enabled: true}
webhook:
  certManager:
    enabled: true
    issuerRef: {kind: ClusterIssuer, name: company-ca}
metrics: {enabled: true, port: 8080, secure: false}
networkPolicy: {enabled: true}
alerts: {enabled: true, labels: {prometheus: main}}
grafana: {dashboards: {enabled: true}}
