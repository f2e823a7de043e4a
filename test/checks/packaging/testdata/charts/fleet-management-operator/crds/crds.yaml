apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: collectors.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names: {kind: Collector, listKind: CollectorList, plural: collectors, singular: collector}
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: collectordiscoveries.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names: {kind: CollectorDiscovery, listKind: CollectorDiscoveryList, plural: collectordiscoveries, singular: collectordiscovery}
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: externalattributesyncs.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names: {kind: ExternalAttributeSync, listKind: ExternalAttributeSyncList, plural: externalattributesyncs, singular: externalattributesync}
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pipelines.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names: {kind: Pipeline, listKind: PipelineList, plural: pipelines, singular: pipeline}
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pipelinediscoveries.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names: {kind: PipelineDiscovery, listKind: PipelineDiscoveryList, plural: pipelinediscoveries, singular: pipelinediscovery}
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: remoteattributepolicies.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names: {kind: RemoteAttributePolicy, listKind: RemoteAttributePolicyList, plural: remoteattributepolicies, singular: remoteattributepolicy}
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenantpolicies.fleetmanagement.grafana.com
spec:
  group: fleetmanagement.grafana.com
  names: {kind: TenantPolicy, listKind: TenantPolicyList, plural: tenantpolicies, singular: tenantpolicy}
  scope: Cluster
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources: {status: {}}
