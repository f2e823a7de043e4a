- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, optional-dependency]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: optional-dependency-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, rbac]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: rbac-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, least-privilege]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: least-privilege-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, examples]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: examples-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, webhooks]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: webhooks-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, images]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: images-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, restricted]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: restricted-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, upgrade]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: upgrade-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, metadata]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: metadata-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, console]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: console-test
- op: add
  path: /stages/0/tests/-
  value:
    entrypoint: [candor-scorecard, olm-v1]
    image: ghcr.io/candor-dev/candor-scorecard:v0.16.0
    labels:
      suite: candor
      test: olm-v1-test
