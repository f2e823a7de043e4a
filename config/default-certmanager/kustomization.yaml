# Like config/default, but cert-manager creates and renews the webhook certificate. The manager cannot write any Secrets.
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
- ../certmanager
- ../scan-jobs
- ../fixes/rbac
- ../secrets
- ../records

patches:
- path: manager_webhook_patch.yaml

replacements:
- source: {kind: Service, name: webhook-service, fieldPath: metadata.name}
  targets:
  - select: {kind: Certificate, name: serving-cert}
    fieldPaths: [spec.dnsNames.0, spec.dnsNames.1]
    options: {delimiter: ".", index: 0}
- source: {kind: Service, name: webhook-service, fieldPath: metadata.namespace}
  targets:
  - select: {kind: Certificate, name: serving-cert}
    fieldPaths: [spec.dnsNames.0, spec.dnsNames.1]
    options: {delimiter: ".", index: 1}
- source: {kind: Certificate, name: serving-cert, fieldPath: metadata.namespace}
  targets:
  - select: {kind: ValidatingWebhookConfiguration}
    fieldPaths: ["metadata.annotations.[cert-manager.io/inject-ca-from]"]
    options: {delimiter: /, index: 0, create: true}
- source: {kind: Certificate, name: serving-cert, fieldPath: metadata.name}
  targets:
  - select: {kind: ValidatingWebhookConfiguration}
    fieldPaths: ["metadata.annotations.[cert-manager.io/inject-ca-from]"]
    options: {delimiter: /, index: 1, create: true}
