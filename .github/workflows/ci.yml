name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  make:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        target: [lint, vulncheck, site, verify, verify-tools, bundle-validate, test, test-checks, test-race, test-long, test-release, test-openapi, e2e-kind, e2e-kind-trivy, e2e-kind-guide]
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
        fetch-depth: 0 # verify, test-checks and e2e-kind need earlier commits
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
      with:
        go-version: "1.27"
        check-latest: true
        cache: false
    - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: |
          ~/.cache/candor
          ~/.cache/go-build
          ~/go/pkg/mod
        key: ${{ matrix.target }}-${{ hashFiles('go.mod', '**/go.sum') }}
        restore-keys: ${{ matrix.target }}-
    - if: matrix.target == 'bundle-validate'
      run: make allow-user-namespaces
    - if: contains(fromJSON('["test", "test-checks", "test-race", "test-long"]'), matrix.target)
      run: make test-programs
    - run: make ${{ matrix.target }}
