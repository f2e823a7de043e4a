apiVersion: scorecard.operatorframework.io/v1alpha3
kind: Configuration
metadata:
  name: config
stages:
- parallel: true
  tests:
  - entrypoint:
    - scorecard-test
    - basic-check-spec
    image: quay.io/operator-framework/scorecard-test:v1.42.3
    labels:
      suite: basic
      test: basic-check-spec-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - scorecard-test
    - olm-bundle-validation
    image: quay.io/operator-framework/scorecard-test:v1.42.3
    labels:
      suite: olm
      test: olm-bundle-validation-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - scorecard-test
    - olm-crds-have-validation
    image: quay.io/operator-framework/scorecard-test:v1.42.3
    labels:
      suite: olm
      test: olm-crds-have-validation-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - scorecard-test
    - olm-crds-have-resources
    image: quay.io/operator-framework/scorecard-test:v1.42.3
    labels:
      suite: olm
      test: olm-crds-have-resources-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - scorecard-test
    - olm-spec-descriptors
    image: quay.io/operator-framework/scorecard-test:v1.42.3
    labels:
      suite: olm
      test: olm-spec-descriptors-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - scorecard-test
    - olm-status-descriptors
    image: quay.io/operator-framework/scorecard-test:v1.42.3
    labels:
      suite: olm
      test: olm-status-descriptors-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - optional-dependency
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: optional-dependency-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - rbac
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: rbac-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - least-privilege
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: least-privilege-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - examples
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: examples-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - webhooks
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: webhooks-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - images
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: images-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - restricted
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: restricted-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - upgrade
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: upgrade-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - metadata
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: metadata-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - console
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: console-test
    storage:
      spec:
        mountPath: {}
  - entrypoint:
    - candor-scorecard
    - olm-v1
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: olm-v1-test
    storage:
      spec:
        mountPath: {}
storage:
  spec:
    mountPath: {}
