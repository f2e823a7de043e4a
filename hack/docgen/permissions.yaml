# The purpose of each of the manager's permissions, in the form "<API group>/<resource> <verbs>: <purpose>". If two roles have the same
# permission, prefix the key with the role name. The purposes of the permissions that only providers need are generated.
/pods get,list,watch: Find the workload that owns a Pod referenced in a report, check which images run before a problem is resolved, and notice rollbacks.
/replicationcontrollers get,list,watch: Find the DeploymentConfig that a report belongs to, and the revisions that have replicas.
apps/deployments get,list,watch: Find the Knative Service that a report belongs to, and check whether a Finding's workload still exists.
apps/daemonsets get,list,watch: Check whether a Finding's workload and container still exist, and read the workload's selector.
apps/statefulsets get,list,watch: Check whether a Finding's workload and container still exist, and read the workload's selector.
batch/cronjobs get,list,watch: Check whether a Finding's workload and container still exist, and which images need a report.
apps/replicasets get,list,watch: Find the Deployment that a report belongs to, and the revisions that have replicas.
batch/jobs get,list,watch: Find the CronJob that a report belongs to, and the Jobs that are running.
kustomize.toolkit.fluxcd.io/kustomizations get: Find the files in Git that deploy a workload, if fixes are enabled.
helm.toolkit.fluxcd.io/helmreleases get,list: Find the chart and values that deploy a workload, and the other releases that share its version, if fixes are enabled.
source.toolkit.fluxcd.io/externalartifacts get: Find the generator of an artifact that Flux deploys.
source.extensions.fluxcd.io/artifactgenerators get: Find the GitRepository and directory from which an artifact is copied.
source.toolkit.fluxcd.io/gitrepositories get: Find the repository and branch that Flux deploys.
source.toolkit.fluxcd.io/helmrepositories get: Find the repository of a HelmRelease's chart.
source.toolkit.fluxcd.io/ocirepositories get: Find the repository and version of a HelmRelease's chart.
argoproj.io/applications get: Find the sources that Argo CD deploys a workload from, if fixes are enabled.
argoproj.io/applicationsets get: Find the template that generates an Application.
apps.openshift.io/deploymentconfigs get: Read the labels and annotations that name a DeploymentConfig's origin, and whether it has gone back from an update.
argoproj.io/rollouts get: Read the labels and annotations that name a Rollout's origin, and whether it has rejected an update.
flagger.app/canaries get: Read whether Flagger has rejected an update.
operators.coreos.com/subscriptions list: Name the Subscription and channel of a vulnerable operator, if fixes are enabled.
packages.operators.coreos.com/packagemanifests list: Name the channel that has a newer version of a vulnerable operator.
operators.coreos.com/installplans get: Name the InstallPlan that awaits approval for a vulnerable operator.
events.k8s.io/events create,patch: Record events on custom resources and on the manager's pod.
openreports.io/reports create,delete,get,list,update,watch: Read reports for the openreports provider. Publish Findings if --enable-openreports-controller is set.
apiextensions.k8s.io/customresourcedefinitions get,list,watch: Detect when the CRDs for reports and Pipelines are installed, so that Candor can start watching those resources.
candor.dev/findings create,delete,get,list,patch,watch: Create and update Findings, and delete them when they exceed --finding-retention or --max-closed-findings.
candor.dev/findings/status patch,update: Report the state of Findings and record which notifications were sent.
candor.dev/signalpolicies get,list,watch: Determine which problems become Findings.
candor.dev/signalpolicies/status update: Report the status.
candor.dev/clustersignalpolicies get,list,watch: Determine which problems become Findings.
candor.dev/clustersignalpolicies/status update: Report the status.
candor.dev/operatingpolicies get,list,watch: Read the settings for LLM explanations, exploit data and Suppressions.
candor.dev/operatingpolicies/status update: Report the status, and count pull requests against the budgets.
candor.dev/explanations create,delete,get,list,patch,watch: Create an Explanation for each LLM request, copy its status to an annotation for backups, and delete unused Explanations.
candor.dev/explanations/status update: Record LLM requests and their responses.
candor.dev/imageupdates create,delete,get,list,patch,watch: Keep an ImageUpdate for each vulnerable image if fixes are enabled. With OLM, probe the admission policy with a dry run.
candor.dev/imageupdates/status patch,update: Record scans, pull requests and notifications.
candor.dev/ledgers get: Include the LLM usage that a Ledger resource records in the budgets.
candor.dev/suppressions get,list,patch,watch: Determine which Findings are suppressed, and record the creation time in an annotation.
candor.dev/suppressions/status update: Report the status.
candor.dev/clustersuppressions get,list,patch,watch: Determine which Findings are suppressed, and record the creation time in an annotation.
candor.dev/clustersuppressions/status update: Report the status.
candor.dev/vexsources get,list,watch: Determine which vulnerabilities are suppressed.
candor.dev/vexsources/status update: Store the last valid OpenVEX document, and report the status.
coordination.k8s.io/leases create: Create the manager's leases.
coordination.k8s.io/leases get,update: Acquire, renew and release the leader election lease. Store the OperatingPolicy's last mode.
/events create,patch: Record which replica became the leader.
/secrets get: Read the credentials for Git, registries and the sinks of ClusterSignalPolicies.
batch/jobs create,delete: Request scans of newer images. An admission policy allows only Jobs that cannot start. With OLM, this Role is in admission.yaml.
/secrets get,update,watch: Store the webhook certificate.
admissionregistration.k8s.io/validatingwebhookconfigurations get,update,watch: Inject the CA bundle into the webhook configuration.
authentication.k8s.io/tokenreviews create: Authenticate clients of the metrics endpoint.
metrics-auth-role authorization.k8s.io/subjectaccessreviews create: Authorize clients of the metrics endpoint.
authorization.k8s.io/subjectaccessreviews create: Check the permissions of users who create discoveries, ExternalAttributeSyncs and read-only copies of pipelines.
/namespaces get: Identify the cluster by the UID of the kube-system namespace.
/namespaces get,list,watch: Match namespace labels against namespace selectors.
fleetmanagement.grafana.com/pipelines create,delete,get,list,patch,watch: Read Pipelines, set finalizers, and update read-only copies. Create and delete Pipelines for a PipelineDiscovery.
fleetmanagement.grafana.com/pipelines/status update: Report the status.
fleetmanagement.grafana.com/collectors create,delete,get,list,patch,watch: Read Collectors and set finalizers. Create and delete Collectors for a CollectorDiscovery.
fleetmanagement.grafana.com/collectors/status update: Report the status.
fleetmanagement.grafana.com/remoteattributepolicies get,list,watch: Determine which attributes to set on the selected collectors.
fleetmanagement.grafana.com/remoteattributepolicies/status update: Report the status.
fleetmanagement.grafana.com/pipelinediscoveries get,list,watch: Determine which pipelines to import.
fleetmanagement.grafana.com/pipelinediscoveries/status update: Report the status.
fleetmanagement.grafana.com/collectordiscoveries get,list,watch: Determine which collectors to import.
fleetmanagement.grafana.com/collectordiscoveries/status update: Report the status.
fleetmanagement.grafana.com/externalattributesyncs get,list,watch: Determine which sources to fetch attributes from. Reading a source's Secret requires a Role in the Secret's namespace.
fleetmanagement.grafana.com/externalattributesyncs/status update: Report the status of ExternalAttributeSyncs and store the fetched attributes.
fleetmanagement.grafana.com/tenantpolicies get,list,watch: Determine each tenant's limits.
fleetmanagement.grafana.com/tenantpolicies/status update: Report the status.
