# The default installation. The manager creates its own webhook certificate. To use cert-manager instead, install
# config/default-certmanager.
namespace: candor-system
namePrefix: candor-

labels:
- pairs:
    app.kubernetes.io/name: candor

resources:
- ../crd
- ../rbac
- ../manager
- ../webhook
- ../own-certificate
- ../scan-jobs
- ../fixes/rbac
- ../secrets
- ../records

patches:
- path: manager_certificate_patch.yaml

replacements:
- source: {kind: Secret, name: webhook-own-cert, fieldPath: metadata.name}
  targets:
  - select: {kind: Deployment, name: controller-manager}
    fieldPaths: ["spec.template.spec.containers.[name=manager].env.[name=CANDOR_WEBHOOK_CERT_SECRET].value"]
- source: {kind: Service, name: webhook-service, fieldPath: metadata.name}
  targets:
  - select: {kind: Deployment, name: controller-manager}
    fieldPaths: ["spec.template.spec.containers.[name=manager].env.[name=CANDOR_WEBHOOK_SERVICE].value"]
- source: {kind: ValidatingWebhookConfiguration, name: validating-webhook-configuration, fieldPath: metadata.name}
  targets:
  - select: {kind: Deployment, name: controller-manager}
    fieldPaths: ["spec.template.spec.containers.[name=manager].env.[name=CANDOR_WEBHOOK_CONFIGURATION].value"]
