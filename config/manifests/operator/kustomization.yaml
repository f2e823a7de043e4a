# The resources for an OLM installation. OLM itself creates the namespace and the webhook certificate. operator-sdk converts the webhook
# configuration to webhookdefinitions.
namespace: candor-system
namePrefix: candor-

labels:
- pairs:
    app.kubernetes.io/name: candor

resources:
- ../../crd
- ../../rbac
- ../../manager
- ../../webhook

# The update webhooks normally use matchConditions to skip resources that are being deleted, but OLM does not support matchConditions. With
# "failurePolicy: Ignore", finalizers can still be removed while no replica is available. To catch invalid updates, the controllers also
# validate resources.
patches:
- target: {kind: ValidatingWebhookConfiguration}
  patch: |-
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: any
    webhooks:
    - {name: vcollector-update.fleetmanagement.grafana.com, failurePolicy: Ignore}
    - {name: vcollectordiscovery-update.fleetmanagement.grafana.com, failurePolicy: Ignore}
    - {name: vexternalattributesync-update.fleetmanagement.grafana.com, failurePolicy: Ignore}
    - {name: vpipeline-update.fleetmanagement.grafana.com, failurePolicy: Ignore}
    - {name: vpipelinediscovery-update.fleetmanagement.grafana.com, failurePolicy: Ignore}
    - {name: vremoteattributepolicy-update.fleetmanagement.grafana.com, failurePolicy: Ignore}
    - {name: vtenantpolicy-update.fleetmanagement.grafana.com, failurePolicy: Ignore}

# OLM gives users with the edit role permission to create Fleet Management resources. These resources can affect the whole Grafana Cloud
# stack. The Fleet Management controllers are therefore disabled by default. Variables for single controllers would override the
# settings ConfigMap, which is the only way to enable the controllers with OLM v1.
- target: {kind: Deployment}
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: any
    spec:
      template:
        metadata:
          annotations:
            openshift.io/required-scc: restricted-v2 # otherwise, a broad grant of another SCC could change how the pod runs
        spec:
          containers:
          - name: manager
            env:
            - {name: CANDOR_FLEET_OPT_IN, value: "true"}
# Each release file has a ConfigMap with its version, from which the manager learns whether the file is outdated. See hack/release-files.sh.
- target: {kind: Deployment}
  patch: |-
    - op: add
      path: /spec/template/spec/containers/0/volumeMounts/-
      value: {name: release-files, mountPath: /etc/candor/release-files, readOnly: true}
    - op: add
      path: /spec/template/spec/volumes/-
      value:
        name: release-files
        projected:
          sources:
          - configMap: {name: candor-admission-version, optional: true}
          - configMap: {name: candor-monitoring-version, optional: true}
          - configMap: {name: candor-shared-page-version, optional: true}
# Only the bundle for OpenShift's catalog has the last two ConfigMaps. See hack/console.sh.
- target: {kind: Deployment}
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: any
    spec:
      template:
        spec:
          volumes:
          - name: cluster-ca
            projected:
              sources:
              - configMap: {name: candor-trusted-ca, optional: true}
              - configMap: {name: candor-service-ca, optional: true}
              - configMap:
                  name: candor-openshift-ca
                  optional: true
                  items: [{key: ca-bundle.crt, path: openshift-ca.crt}]
              - configMap:
                  name: candor-openshift-service-ca
                  optional: true
                  items: [{key: service-ca.crt, path: openshift-service-ca.crt}]
