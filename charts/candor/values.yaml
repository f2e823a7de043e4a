# `make manifests` generates values.schema.json and the table in README.md from this file. Each value with a comment gets a row in the
# table. For a map, add a comment either to the map itself or to each of its keys. If the comment is on the map itself, the schema allows
# arbitrary keys.

# Prefix for all resource names. Defaults to the release name. If the release name does not contain `candor`, the chart appends
# `-candor`.
fullnameOverride: ""

# Cluster name shown in notifications and on the shared page. Set this value if several clusters send notifications to the same channel.
clusterName: ""

signals:
  # Run the `candor.dev` controllers, which create Findings.
  enabled: true

fleet:
  # Install the `fleetmanagement.grafana.com` CRDs and run their controllers.
  enabled: true

image:
  # Image repository for the manager.
  repository: ghcr.io/candor-dev/candor
  # Image tag. Defaults to the chart's `appVersion`.
  tag: ""
  # Image digest, such as `sha256:…`. Overrides the tag.
  digest: ""
  # Image pull policy, such as `IfNotPresent`. If empty, the Kubernetes default applies.
  pullPolicy: ""

# Secrets with credentials for pulling the image.
imagePullSecrets: []

llm:
  # Secret that stores the LLM service API keys in `anthropic-api-key` and `openai-api-key`. You can create the Secret later.
  existingSecret: candor-llm

exploitData:
  # ConfigMap holding the files referenced by the OperatingPolicy's `spec.exploitData`. You can create the ConfigMap later.
  configMap: candor-exploit-data

fleetManagement:
  # URL of the Fleet Management API. If set, the chart creates a Secret with the credentials.
  baseUrl: ""
  # ID of the Grafana Cloud stack.
  username: ""
  # Grafana Cloud access policy token. Helm stores this value in the release history, so prefer `existingSecret`.
  password: ""
  # Secret with the Fleet Management credentials. Defaults to `candor-fleet`. You can create the Secret later. Ignored if `baseUrl` is
  # set.
  existingSecret: ""
  existingSecretKeys:
    # Key in `existingSecret` that contains the URL.
    baseUrl: base-url
    # Key in `existingSecret` that contains the username.
    username: username
    # Key in `existingSecret` that contains the password.
    password: password
  # Maximum requests per second to the Fleet Management API. If 0, the manager uses its default of 3.
  apiRatePerSecond: 0
  # Maximum burst of requests to the Fleet Management API. If 0, the manager uses its default of 50.
  apiRateBurst: 0

controllers:
  pipeline:
    # Manage Pipelines.
    enabled: true
  collector:
    # Manage Collector attributes. Required by `remoteAttributePolicy`, `externalAttributeSync` and `collectorDiscovery`.
    enabled: true
  remoteAttributePolicy:
    # Report which Collectors a RemoteAttributePolicy selects. The policy's attributes are applied even if this controller is disabled.
    enabled: true
  externalAttributeSync:
    # Fetch attributes from HTTP servers and databases.
    enabled: true
  collectorDiscovery:
    # Import collectors from Fleet Management as Collector resources.
    enabled: true
  pipelineDiscovery:
    # Import pipelines from Fleet Management as Pipeline resources.
    enabled: true
  tenantPolicy:
    # Enforce TenantPolicies.
    enabled: true

fixes:
  # Allow the `spec.fixes` of ClusterSignalPolicies. In the release's namespace, Candor can then create Jobs that cannot start, and read the
  # Secrets `candor-git` and `candor-registry`.
  enabled: true

openReports:
  # Publish each namespace's open Findings as an OpenReports Report for tools such as Policy Reporter.
  enabled: false

receiver:
  # Accept signals from other tools over HTTPS.
  enabled: true

ui:
  # Run the shared page, which shows each user what Kubernetes RBAC lets them list.
  enabled: false
  # Address of the page, such as `https://candor.example.com`. Notifications, alerts and pull requests link to it.
  url: ""
  # OpenID Connect issuer that the API server trusts. Required unless `openShift` is true.
  issuerUrl: ""
  # Sign in with OpenShift's OAuth server instead of an issuer, and create a Route and a ConsoleLink.
  openShift: false
  # Secret with the key `cookie-secret`. For an issuer, it also has `client-id`, `client-secret` and optionally `ca.crt`.
  existingSecret: candor-ui
  # Resource requests and limits. The chart sets `GOMEMLIMIT` to 80% of the memory limit.
  resources:
    requests:
      cpu: 10m
      memory: 128Mi
    limits:
      memory: 768Mi
  # Node selector for the pod.
  nodeSelector: {}
  # Tolerations for the pod.
  tolerations: []
  proxy:
    # Image of the proxy that signs users in. Defaults to oauth2-proxy, or to OpenShift's oauth-proxy.
    image: ""
    # Additional flags for the proxy, such as `--scope=openid email groups`.
    args: []

webhook:
  certManager:
    # Use cert-manager to issue the webhook certificate. If false, the manager creates and renews the certificate.
    enabled: false
    # Issuer of the webhook certificate. By default, the chart creates an Issuer with its own CA.
    issuerRef: {}

metrics:
  # Serve Prometheus metrics and create a Service for the metrics endpoint.
  enabled: true
  # Port for the metrics endpoint.
  port: 8443
  # Serve metrics over HTTPS to clients with permission to read `/metrics`. If false, any client can read the metrics over HTTP.
  secure: true
  # Export series for each open vulnerability, for alerts and a dashboard across clusters.
  vulnerabilities: false

prometheus:
  # Create a ServiceMonitor. Requires Prometheus Operator.
  enabled: false
  # Labels to add to the ServiceMonitor.
  labels: {}

alerts:
  # Create a PrometheusRule with alerts. Requires Prometheus Operator.
  enabled: false
  # Create a PrometheusRule with the rules for all clusters. Set this only where the central Prometheus runs.
  clusters: false
  # Labels to add to the PrometheusRule.
  labels: {}

grafana:
  dashboards:
    # Create a ConfigMap with the dashboard, which the Grafana sidecar loads.
    enabled: false
    # Create a ConfigMap with the dashboard for all clusters. Set this only where the central Grafana runs.
    clusters: false

networkPolicy:
  # Deny all incoming traffic except webhook requests, metrics requests from namespaces labeled `metrics: enabled`, and signals from
  # namespaces labeled `signals: enabled`.
  enabled: false
  egress:
    # Restrict outgoing traffic to DNS, to TCP ports 443 and 6443, and to the agents that provide a cloud identity.
    enabled: false

crd:
  # Install and upgrade the CRDs.
  enabled: true
  # Keep the CRDs and all custom resources when the release is uninstalled.
  keep: true

rbac:
  helpers:
    # Create user-facing ClusterRoles. The roles for `candor.dev` are aggregated into the standard `view`, `edit` and `admin` roles.
    enabled: true

serviceAccount:
  # Create a ServiceAccount.
  create: true
  # Name of the ServiceAccount. Defaults to the resource name prefix followed by `-controller-manager`.
  name: ""
  # Annotations to add to the ServiceAccount.
  annotations: {}

podDisruptionBudget:
  # Create a PodDisruptionBudget. Only useful with more than one replica.
  enabled: false
  # Maximum number of replicas that can be unavailable during a voluntary disruption.
  maxUnavailable: 1

manager:
  # Number of replicas. One replica is active, and the others are on standby.
  replicas: 1
  # Additional flags for the manager.
  args: []
  # Additional environment variables, in the same format as a container's `env`. The flag reference lists the variable for each flag.
  env: []
  # Additional environment variables, as a map of names to values.
  envOverrides: {}
  # Resource requests and limits. The manager derives its memory target from the memory limit.
  resources:
    requests:
      cpu: 10m
      memory: 128Mi
    limits:
      cpu: 500m
      memory: 512Mi
  # Update strategy for the Deployment.
  strategy: {}
  # Time in seconds that a terminating pod is given to finish in-flight requests.
  terminationGracePeriodSeconds: 300
  # Priority class for the pods.
  priorityClassName: ""
  # Node selector for the pods.
  nodeSelector: {}
  # Tolerations for the pods.
  tolerations: []
  # Affinity rules for the pods.
  affinity: {}
  # Topology spread constraints for the pods. Constraints without a `labelSelector` select the manager's pods.
  topologySpreadConstraints: []
  # Labels to add to the Deployment.
  labels: {}
  # Annotations to add to the Deployment.
  annotations: {}
  pod:
    # Labels to add to the pods.
    labels: {}
    # Annotations to add to the pods.
    annotations: {}
  # Security context for the pods.
  podSecurityContext:
    runAsNonRoot: true
    seccompProfile:
      type: RuntimeDefault
  # Security context for the container.
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop: [ALL]
  # Additional volumes for the pods.
  extraVolumes: []
  # Additional volume mounts for the container.
  extraVolumeMounts: []
