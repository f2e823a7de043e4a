name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/ci.yml

  publish:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
      with:
        go-version: "1.27"
        check-latest: true
        cache: false
    - uses: docker/login-action@4907a6ddec9925e35a0a9e82d7399ccc52663121 # v4.1.0
      with:
        registry: ghcr.io
        username: ${{ github.actor }}
        password: ${{ github.token }}
    - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
    - uses: anchore/sbom-action/download-syft@e22c389904149dbc22b58101806040fa8d37a610 # v0.24.0
    - id: grype
      uses: anchore/scan-action/download-grype@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
    - id: release
      run: make release TAG="$GITHUB_REF_NAME"
      env:
        PROXY_IMG: ${{ vars.PROXY_IMG }}
        GRYPE: ${{ steps.grype.outputs.cmd }}
    - run: make sign
    - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
      with:
        subject-name: ${{ steps.release.outputs.image }}
        subject-digest: ${{ steps.release.outputs.digest }}
        push-to-registry: true
    - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
      with:
        subject-path: dist/release/*.tar.gz
    - run: make github-release
      env:
        GH_TOKEN: ${{ github.token }}

  site:
    needs: publish
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GIT_COMMITTER_NAME: github-actions[bot]
      GIT_COMMITTER_EMAIL: 41898282+github-actions[bot]@users.noreply.github.com
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        fetch-depth: 0 # also fetch the gh-pages branch, which holds the earlier versions
    - run: make site-publish

  # Opens a pull request in each community catalog once a maintainer approves the job. The environment provides the CATALOG_TOKEN secret and
  # the CATALOG_AUTHOR variable. The variable holds the name and email address for the sign-off, such as "Ada Lovelace <ada@example.com>".
  catalogs:
    needs: publish
    runs-on: ubuntu-24.04
    environment: catalogs
    strategy:
      fail-fast: false
      matrix:
        repository: [k8s-operatorhub/community-operators, redhat-openshift-ecosystem/community-operators-prod]
    env:
      GH_TOKEN: ${{ secrets.CATALOG_TOKEN }}
      AUTHOR: ${{ vars.CATALOG_AUTHOR }}
      REPOSITORY: ${{ matrix.repository }}
      PROXY_IMG: ${{ vars.PROXY_IMG }}
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
      with:
        go-version: "1.27"
        check-latest: true
        cache: false
    - run: make catalog-pull-request
