# The ImageUpdates that the controllers of commit ca8f0211 stored with fixes.after and 24 hours, by situation. Never update this file.

# Production, while a staging namespace has run the version for about two hours.
# Captured at 2026-11-30T14:02:45Z.
onTrial:
  apiVersion: candor.dev/v1alpha1
  kind: ImageUpdate
  metadata: {generation: 1, name: pay-26659409, namespace: team-3}
  spec:
    clusterPolicy: platform-1
    containers:
    - {container: app, finding: pay-app-trivy-5e2face876d5, kind: StatefulSet, name: pay}
    entriesHash: f91a741bd8812dcb
    fixableHash: 3578784df4187fab
    image: {digest: 'sha256:2d5b061b555b6556b92e956473c0666a2e43f2f0dc92b8ae94f5d57c6db3325d', registry: '127.0.0.1:42495', repository: pay, tag: 1.0.0}
    urgency: {count: 1, severity: HIGH}
    urgencyHash: f6bc4d18e7c0115e
  status:
    candidates:
    - added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:172df8afb74bdb65024c8746cfdf522dafe59342b4e66d92eb6927fdab314020
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      rolloutResult: {otherNamespace: true, state: Running, time: '2026-11-30T12:00:30Z'}
      scanTime: '2026-11-30T12:00:15Z'
      source: https://github.com/shop/checkout#1.0.1
      stagingResult: {state: OnTrial, time: '2026-12-01T12:00:30Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/1'}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    conditions:
    - {lastTransitionTime: '2026-11-30T12:00:15Z', message: Candor proposes no image. The Ready condition has the cause., reason: NoProposal, status: 'False', type: PullRequest}
    - {lastTransitionTime: '2026-11-30T12:00:15Z', message: The registry has 1 newer patch or minor version of the tag 1.0.0. The registry lists only 2 tags., reason: TagsListed, status: 'True', type: RegistryAvailable}
    - {lastTransitionTime: '2026-11-30T12:00:30Z', message: 'pay 1.0.0 → 1.0.1 removes 1 vulnerability and adds none. This version runs in staging, and the update waits until 2026-12-01 12:00 UTC. See http://127.0.0.1:43675/shop/deploy/pull/1.', reason: StagingFirst, status: 'True', type: Ready}
    origin:
      kind: Application
      name: pay
      namespace: team-3
      obstacle: {cause: ManualSync, kind: Application, name: pay, namespace: team-3}
      path: production/pay
      repository: 127.0.0.1:43675/shop/deploy
    pullRequest: {inputsHash: e6338313d72949611a14979b, nextCheckTime: '2026-11-30T18:00:30Z', repositoryHash: 2d0207dcf540dde98e13320f}
    registryCheck: {inputsHash: 9f065dccdabca1b7, kind: Tags, networkHash: 9fc11324c12f63f0, nextTime: '2026-11-30T18:00:15Z', partialList: true}
    scan: {endTime: '2026-11-30T12:00:30Z', fixableHash: c2075f1e3af7f5da, inputsHash: 878b74ec298940af, namespace: platform, startTime: '2026-11-30T12:00:30Z'}
    searchedScope: Minor
    state: StagingFirst

# That staging namespace at the same time.
# Captured at 2026-11-30T14:02:45Z.
rolledOut:
  apiVersion: candor.dev/v1alpha1
  kind: ImageUpdate
  metadata: {generation: 2, name: pay-26659409, namespace: team-2}
  spec:
    clusterPolicy: platform-1
    formerContainers:
    - {container: app, finding: pay-app-trivy-16ee29608738, kind: StatefulSet, name: pay}
    image: {digest: 'sha256:2d5b061b555b6556b92e956473c0666a2e43f2f0dc92b8ae94f5d57c6db3325d', registry: '127.0.0.1:42495', repository: pay, tag: 1.0.0}
  status:
    candidates:
    - added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:172df8afb74bdb65024c8746cfdf522dafe59342b4e66d92eb6927fdab314020
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      scanTime: '2026-11-30T12:00:15Z'
      source: https://github.com/shop/checkout#1.0.1
      stagingResult: {state: Awaited}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    conditions:
    - {lastTransitionTime: '2026-11-30T12:00:30Z', message: 'Pull request http://127.0.0.1:43675/shop/deploy/pull/1 was merged.', reason: PullRequestMerged, status: 'True', type: PullRequest}
    - {lastTransitionTime: '2026-11-30T12:00:15Z', message: The registry has 1 newer patch or minor version of the tag 1.0.0. The registry lists only 2 tags., reason: TagsListed, status: 'True', type: RegistryAvailable}
    - {lastTransitionTime: '2026-11-30T12:00:45Z', message: 'The image has no open Findings, or fixes are disabled.', reason: Obsolete, status: 'False', type: Ready}
    origin:
      kind: Application
      name: pay
      namespace: team-2
      obstacle: {cause: ManualSync, kind: Application, name: pay, namespace: team-2}
      path: staging/pay
      repository: 127.0.0.1:43675/shop/deploy
    pullRequest: {baseBranch: main, branch: candor/pay-1.0.1-34fe19e3bd, commit: 0a66cdff367be710de2f799a9a4730602f677396, diff: '--- a/staging/pay/app.yaml

        +++ b/staging/pay/app.yaml

        @@ -9 +9 @@

        -        image: 127.0.0.1:42495/pay:1.0.0

        +        image: 127.0.0.1:42495/pay:1.0.1

        ', digest: 'sha256:172df8afb74bdb65024c8746cfdf522dafe59342b4e66d92eb6927fdab314020', inputsHash: 81c395972a82275d6133f2d9, judgedBranch: main, judgedCommit: 0a66cdff367be710de2f799a9a4730602f677396, lastPrivateTime: '2026-11-30T12:00:30Z', number: 1, originHash: 90eb5dab00e19b854cb640ae, otherEnvironments: false, placeHash: 5f6469e30c018b356727620b, repository: 'http://127.0.0.1:43675/shop/deploy', repositoryHash: 2d0207dcf540dde98e13320f, scanHash: 3cc74148d229399ab6cdd715, state: Merged, tag: 1.0.1, textHash: 1b28f5a9759dbfbc4287df73, title: Update pay to 1.0.1 in staging/pay/app.yaml, url: 'http://127.0.0.1:43675/shop/deploy/pull/1', verified: true}
    pullRequestHistory:
    - {state: Open, time: '2026-11-30T12:00:30Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/1', version: 1.0.1}
    - {state: Merged, time: '2026-11-30T12:00:45Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/1', version: 1.0.1}
    registryCheck: {inputsHash: 9f065dccdabca1b7, kind: Tags, networkHash: 9fc11324c12f63f0, nextTime: '2026-11-30T18:00:15Z', partialList: true}
    rollouts:
    - container: {container: app, finding: pay-app-trivy-16ee29608738, kind: StatefulSet, name: pay}
      containerStartTime: '2026-11-30T12:00:45Z'
      digest: sha256:172df8afb74bdb65024c8746cfdf522dafe59342b4e66d92eb6927fdab314020
      readyTime: '2026-11-30T12:00:30Z'
      startTime: '2026-11-30T12:00:45Z'
      state: Running
      tag: 1.0.1
    scan: {endTime: '2026-11-30T12:00:15Z', fixableHash: c2075f1e3af7f5da, inputsHash: 878b74ec298940af, namespace: platform, startTime: '2026-11-30T12:00:15Z'}
    searchedScope: Minor
    state: Obsolete

# The same production a day later, with its pull request. The source of each 1.0.1 of pay ends with its tag.
# Captured at 2026-12-01T12:03:00Z.
proven:
  apiVersion: candor.dev/v1alpha1
  kind: ImageUpdate
  metadata: {generation: 1, name: pay-26659409, namespace: team-3}
  spec:
    clusterPolicy: platform-1
    containers:
    - {container: app, finding: pay-app-trivy-5e2face876d5, kind: StatefulSet, name: pay}
    entriesHash: f91a741bd8812dcb
    fixableHash: 3578784df4187fab
    image: {digest: 'sha256:2d5b061b555b6556b92e956473c0666a2e43f2f0dc92b8ae94f5d57c6db3325d', registry: '127.0.0.1:42495', repository: pay, tag: 1.0.0}
    urgency: {count: 1, severity: HIGH}
    urgencyHash: f6bc4d18e7c0115e
  status:
    candidates:
    - added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:172df8afb74bdb65024c8746cfdf522dafe59342b4e66d92eb6927fdab314020
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      rolloutResult: {otherNamespace: true, state: Running, time: '2026-11-30T12:00:30Z'}
      scanTime: '2026-12-01T12:02:45Z'
      source: https://github.com/shop/checkout#1.0.1
      stagingResult: {state: Proven, time: '2026-11-30T12:00:30Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/1'}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    conditions:
    - {lastTransitionTime: '2026-12-01T12:03:00Z', message: 'Pull request http://127.0.0.1:43675/shop/deploy/pull/2 is open.', reason: PullRequestOpen, status: 'True', type: PullRequest}
    - {lastTransitionTime: '2026-11-30T12:00:15Z', message: The registry has 1 newer patch or minor version of the tag 1.0.0. The registry lists only 2 tags., reason: TagsListed, status: 'True', type: RegistryAvailable}
    - {lastTransitionTime: '2026-12-01T12:02:45Z', message: pay 1.0.0 → 1.0.1 removes 1 vulnerability and adds none., reason: Proposed, status: 'True', type: Ready}
    origin:
      kind: Application
      name: pay
      namespace: team-3
      obstacle: {cause: ManualSync, kind: Application, name: pay, namespace: team-3}
      path: production/pay
      repository: 127.0.0.1:43675/shop/deploy
    proposal:
      added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:172df8afb74bdb65024c8746cfdf522dafe59342b4e66d92eb6927fdab314020
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      rolloutResult: {otherNamespace: true, state: Running, time: '2026-11-30T12:00:30Z'}
      scanTime: '2026-12-01T12:02:45Z'
      source: https://github.com/shop/checkout#1.0.1
      stagingResult: {state: Proven, time: '2026-11-30T12:00:30Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/1'}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    pullRequest:
      baseBranch: main
      baseCommit: 0a66cdff367be710de2f799a9a4730602f677396
      branch: candor/pay-1.0.1-e3221537f1
      checks: {commit: ac6d1a9ee3e2f85a39a06663bffe3ef2521829ac, watchEndTime: '2026-12-01T13:03:00Z'}
      commit: ac6d1a9ee3e2f85a39a06663bffe3ef2521829ac
      diff: '--- a/production/pay/app.yaml

        +++ b/production/pay/app.yaml

        @@ -9 +9 @@

        -        image: 127.0.0.1:42495/pay:1.0.0

        +        image: 127.0.0.1:42495/pay:1.0.1

        '
      digest: sha256:172df8afb74bdb65024c8746cfdf522dafe59342b4e66d92eb6927fdab314020
      inputsHash: 623b240e71f8a80322032f3a
      judgedBranch: main
      judgedCommit: ac6d1a9ee3e2f85a39a06663bffe3ef2521829ac
      judgments:
      - {objection: None, scanObjection: None, url: 'http://127.0.0.1:43675/shop/deploy/pull/2', version: 1.0.1}
      lastPrivateTime: '2026-12-01T12:03:00Z'
      nextCheckTime: '2026-12-01T12:18:00Z'
      number: 2
      originHash: 8406747055392c4e049012ec
      otherEnvironments: false
      placeHash: 8948eda7089394ddf753e849
      repository: http://127.0.0.1:43675/shop/deploy
      repositoryHash: 2d0207dcf540dde98e13320f
      scanHash: 3cc74148d229399ab6cdd715
      state: Open
      tag: 1.0.1
      textHash: eac5278d8e558eff2b78a205
      title: Update pay to 1.0.1 in production/pay/app.yaml
      url: http://127.0.0.1:43675/shop/deploy/pull/2
      verified: true
    pullRequestHistory:
    - {state: Open, time: '2026-12-01T12:03:00Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/2', version: 1.0.1}
    readiness: {candidateHash: c78ec518dea52077, checkTime: '2026-12-01T12:03:00Z', endTime: '2026-12-01T12:18:00Z'}
    registryCheck: {inputsHash: 9f065dccdabca1b7, kind: Tags, networkHash: 9fc11324c12f63f0, nextTime: '2026-12-01T12:32:45Z', partialList: true}
    scan: {endTime: '2026-12-01T12:02:45Z', fixableHash: c2075f1e3af7f5da, inputsHash: 878b74ec298940af, namespace: platform, startTime: '2026-12-01T12:02:45Z'}
    searchedScope: Minor
    state: PullRequestOpen

# Production, while only the Pods of a staging namespace show the version. They started about two hours earlier.
# Captured at 2026-12-01T14:03:30Z.
onTrialFromPods:
  apiVersion: candor.dev/v1alpha1
  kind: ImageUpdate
  metadata: {generation: 1, name: cart-172917ad, namespace: team-3}
  spec:
    clusterPolicy: platform-1
    containers:
    - {container: app, finding: cart-app-trivy-f5cbb9c6f242, kind: StatefulSet, name: cart}
    entriesHash: f91a741bd8812dcb
    fixableHash: 3578784df4187fab
    image: {digest: 'sha256:dd3347fc36ecd009f52be7705f76e8bdef69d01fc784280bf71565e581bbbd44', registry: '127.0.0.1:42495', repository: cart, tag: 1.0.0}
    urgency: {count: 1, severity: HIGH}
    urgencyHash: f6bc4d18e7c0115e
  status:
    candidates:
    - added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:bb30e73dab5c9b9173d2c234a68e4b49e230e1ac4b730feb2f435347c82b3626
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      scanTime: '2026-12-01T14:03:15Z'
      stagingResult: {state: OnTrial, time: '2026-12-02T12:03:00Z'}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    conditions:
    - {lastTransitionTime: '2026-12-01T14:03:15Z', message: Candor proposes no image. The Ready condition has the cause., reason: NoProposal, status: 'False', type: PullRequest}
    - {lastTransitionTime: '2026-12-01T14:03:15Z', message: The registry has 1 newer patch or minor version of the tag 1.0.0. The registry lists only 2 tags., reason: TagsListed, status: 'True', type: RegistryAvailable}
    - {lastTransitionTime: '2026-12-01T14:03:30Z', message: 'cart 1.0.0 → 1.0.1 removes 1 vulnerability and adds none. This version runs in staging, and the update waits until 2026-12-02 12:03 UTC.', reason: StagingFirst, status: 'True', type: Ready}
    origin:
      kind: Application
      name: cart
      namespace: team-3
      obstacle: {cause: ManualSync, kind: Application, name: cart, namespace: team-3}
      path: production/cart
      repository: 127.0.0.1:43675/shop/deploy
    pullRequest: {inputsHash: 05d6337743e68a68fc60b20e, nextCheckTime: '2026-12-01T20:03:30Z', repositoryHash: 2d0207dcf540dde98e13320f}
    registryCheck: {inputsHash: 9f065dccdabca1b7, kind: Tags, networkHash: 9fc11324c12f63f0, nextTime: '2026-12-01T20:03:15Z', partialList: true}
    scan: {endTime: '2026-12-01T14:03:15Z', fixableHash: befea38b688b14f3, inputsHash: 8d8444ac78676181, namespace: platform, startTime: '2026-12-01T14:03:15Z'}
    searchedScope: Minor
    state: StagingFirst

# Production, which has the same directory in Git as staging, after the comparison with staging's pull request.
# Captured at 2026-12-01T14:04:15Z.
comparedEdits:
  apiVersion: candor.dev/v1alpha1
  kind: ImageUpdate
  metadata: {generation: 1, name: shop-7edc6d3e, namespace: team-3}
  spec:
    clusterPolicy: platform-1
    containers:
    - {container: app, finding: shop-app-trivy-31dafcb63e36, kind: StatefulSet, name: shop}
    entriesHash: f91a741bd8812dcb
    fixableHash: 3578784df4187fab
    image: {digest: 'sha256:3f8dcc9f0b3f6d0d08380c553386508b05371c726d3076f9218cb32b9ecc5ff1', registry: '127.0.0.1:42495', repository: shop, tag: 1.0.0}
    urgency: {count: 1, severity: HIGH}
    urgencyHash: f6bc4d18e7c0115e
  status:
    candidates:
    - added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:c4ec1f1d1ba136ebfb9c5a363658e580c2bd65e4a8b5cf7b2a207960a37ea4a8
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      scanTime: '2026-12-01T14:03:45Z'
      stagingResult: {state: Shared, url: 'http://127.0.0.1:43675/shop/deploy/pull/3'}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    conditions:
    - {lastTransitionTime: '2026-12-01T14:04:15Z', message: 'Pull request http://127.0.0.1:43675/shop/deploy/pull/3 is open. Candor opened it for other workloads that use the same value in Git.', reason: PullRequestOpen, status: 'True', type: PullRequest}
    - {lastTransitionTime: '2026-12-01T14:04:15Z', message: The registry has 1 newer patch or minor version of the tag 1.0.0. The registry lists only 2 tags., reason: TagsListed, status: 'True', type: RegistryAvailable}
    - {lastTransitionTime: '2026-12-01T14:04:15Z', message: shop 1.0.0 → 1.0.1 removes 1 vulnerability and adds none., reason: Proposed, status: 'True', type: Ready}
    origin:
      kind: Application
      name: shop
      namespace: team-3
      obstacle: {cause: ManualSync, kind: Application, name: shop, namespace: team-3}
      path: shared/shop
      repository: 127.0.0.1:43675/shop/deploy
    proposal:
      added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:c4ec1f1d1ba136ebfb9c5a363658e580c2bd65e4a8b5cf7b2a207960a37ea4a8
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      scanTime: '2026-12-01T14:03:45Z'
      stagingResult: {state: Shared, url: 'http://127.0.0.1:43675/shop/deploy/pull/3'}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    pullRequest:
      baseBranch: main
      baseCommit: e10402327d7c3e8c4dd0f674c2cdc104bca84a89
      branch: candor/shop-1.0.1-6a318d2243
      checks: {commit: 82d853d43f0ab74d93e3bc574fa8f06ecb49ac53, watchEndTime: '2026-12-01T15:04:15Z'}
      commit: 82d853d43f0ab74d93e3bc574fa8f06ecb49ac53
      digest: sha256:c4ec1f1d1ba136ebfb9c5a363658e580c2bd65e4a8b5cf7b2a207960a37ea4a8
      inputsHash: a52ec9b4f426fc0fb72053cf
      judgedBranch: main
      judgedCommit: 82d853d43f0ab74d93e3bc574fa8f06ecb49ac53
      judgments:
      - {objection: None, scanObjection: None, url: 'http://127.0.0.1:43675/shop/deploy/pull/3', version: 1.0.1}
      leftAlone: true
      nextCheckTime: '2026-12-01T14:19:15Z'
      number: 3
      originHash: 1bc059a600bd1cf62848be20
      otherEnvironments: false
      outcomes:
      - {otherNamespace: true, release: 87627f229e8a008a, state: Shared, url: 'http://127.0.0.1:43675/shop/deploy/pull/3'}
      placeHash: 8db29728835aada83eb5790c
      repository: http://127.0.0.1:43675/shop/deploy
      repositoryHash: 2d0207dcf540dde98e13320f
      scanHash: 46f24d2c13725806a2e39f23
      shared: true
      state: Open
      tag: 1.0.1
      textHash: a249982ccaf56dfb951bce5c
      title: Update shop to 1.0.1 in shared/shop/app.yaml
      url: http://127.0.0.1:43675/shop/deploy/pull/3
      verified: true
    pullRequestHistory:
    - {state: Open, time: '2026-12-01T14:04:15Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/3', version: 1.0.1}
    readiness: {candidateHash: 0e4cdeafea63de32, checkTime: '2026-12-01T14:04:15Z', endTime: '2026-12-01T14:19:15Z'}
    registryCheck: {inputsHash: 9f065dccdabca1b7, kind: Tags, networkHash: 9fc11324c12f63f0, nextTime: '2026-12-01T20:03:45Z', partialList: true}
    scan: {endTime: '2026-12-01T14:04:15Z', fixableHash: a7b9bbae80199f08, inputsHash: 6591acbbc4945747, namespace: platform, startTime: '2026-12-01T14:04:15Z'}
    searchedScope: Minor
    state: PullRequestOpen

# The cluster staging-eu, which has written its outcome into its merged pull request.
# Captured at 2026-12-01T14:07:00Z.
ownOutcome:
  apiVersion: candor.dev/v1alpha1
  kind: ImageUpdate
  metadata: {generation: 2, name: search-dc6fd470, namespace: team-4}
  spec:
    clusterPolicy: platform-1
    formerContainers:
    - {container: app, finding: search-app-trivy-1bb428a15ff6, kind: StatefulSet, name: search}
    image: {digest: 'sha256:c3ab7b5acb09c7ddd7f16b25b63a2675b1bc343b9680af913fc08a1961c678a8', registry: '127.0.0.1:42495', repository: search, tag: 1.0.0}
  status:
    candidates:
    - added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:2ae632cea4af134ece00251ce2a1b60585e4cbc8003a69e9eb802f780af4e9cd
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      scanTime: '2026-12-01T14:04:30Z'
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    conditions:
    - {lastTransitionTime: '2026-12-01T14:04:45Z', message: 'Pull request http://127.0.0.1:43675/shop/deploy/pull/4 was merged.', reason: PullRequestMerged, status: 'True', type: PullRequest}
    - {lastTransitionTime: '2026-12-01T14:04:30Z', message: The registry has 1 newer patch or minor version of the tag 1.0.0. The registry lists only 2 tags., reason: TagsListed, status: 'True', type: RegistryAvailable}
    - {lastTransitionTime: '2026-12-01T14:05:00Z', message: 'The image has no open Findings, or fixes are disabled.', reason: Obsolete, status: 'False', type: Ready}
    origin:
      kind: Application
      name: search
      namespace: team-4
      obstacle: {cause: ManualSync, kind: Application, name: search, namespace: team-4}
      path: staging-eu/search
      repository: 127.0.0.1:43675/shop/deploy
    pullRequest:
      baseBranch: main
      branch: candor/search-1.0.1-d14fb753e8
      commit: 0fd7575b0e81b00249a15018296a94856c212d76
      diff: '--- a/staging-eu/search/app.yaml

        +++ b/staging-eu/search/app.yaml

        @@ -9 +9 @@

        -        image: 127.0.0.1:42495/search:1.0.0

        +        image: 127.0.0.1:42495/search:1.0.1

        '
      digest: sha256:2ae632cea4af134ece00251ce2a1b60585e4cbc8003a69e9eb802f780af4e9cd
      inputsHash: 4b46fcc5908055ecf76a107b
      judgedBranch: main
      judgedCommit: 0fd7575b0e81b00249a15018296a94856c212d76
      lastPrivateTime: '2026-12-01T14:04:45Z'
      number: 4
      originHash: bce7032a278756ea0deccc0b
      otherEnvironments: false
      outcomes:
      - {cluster: staging-eu, release: 849c47b311d33f76, state: Running, time: '2026-12-01T14:04:45Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/4'}
      placeHash: 6632c3ee2fedccd683f51eea
      repository: http://127.0.0.1:43675/shop/deploy
      repositoryHash: 2d0207dcf540dde98e13320f
      scanHash: d9381156c086ca47b0efd56d
      state: Merged
      tag: 1.0.1
      textHash: 4180c302d1fa0845c092e9db
      title: Update search to 1.0.1 in staging-eu/search/app.yaml
      url: http://127.0.0.1:43675/shop/deploy/pull/4
      verified: true
    pullRequestHistory:
    - {state: Open, time: '2026-12-01T14:04:45Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/4', version: 1.0.1}
    - {state: Merged, time: '2026-12-01T14:05:00Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/4', version: 1.0.1}
    registryCheck: {inputsHash: 9f065dccdabca1b7, kind: Tags, networkHash: 9fc11324c12f63f0, nextTime: '2026-12-01T20:04:30Z', partialList: true}
    rollouts:
    - container: {container: app, finding: search-app-trivy-1bb428a15ff6, kind: StatefulSet, name: search}
      containerStartTime: '2026-12-01T14:05:00Z'
      digest: sha256:2ae632cea4af134ece00251ce2a1b60585e4cbc8003a69e9eb802f780af4e9cd
      readyTime: '2026-12-01T14:04:45Z'
      startTime: '2026-12-01T14:05:00Z'
      state: Running
      tag: 1.0.1
    scan: {endTime: '2026-12-01T14:04:30Z', fixableHash: 0f5bf246b5d43cce, inputsHash: 7c7d012c9f90c629, namespace: platform, startTime: '2026-12-01T14:04:30Z'}
    searchedScope: Minor
    state: Obsolete

# The cluster production-eu, which has read that outcome about two hours later.
# Captured at 2026-12-01T16:07:30Z.
otherClusterOutcome:
  apiVersion: candor.dev/v1alpha1
  kind: ImageUpdate
  metadata: {generation: 1, name: search-dc6fd470, namespace: team-5}
  spec:
    clusterPolicy: platform-1
    containers:
    - {container: app, finding: search-app-trivy-6be67fd6a04c, kind: StatefulSet, name: search}
    entriesHash: f91a741bd8812dcb
    fixableHash: 3578784df4187fab
    image: {digest: 'sha256:c3ab7b5acb09c7ddd7f16b25b63a2675b1bc343b9680af913fc08a1961c678a8', registry: '127.0.0.1:42495', repository: search, tag: 1.0.0}
    urgency: {count: 1, severity: HIGH}
    urgencyHash: f6bc4d18e7c0115e
  status:
    candidates:
    - added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:2ae632cea4af134ece00251ce2a1b60585e4cbc8003a69e9eb802f780af4e9cd
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      rolloutResult: {cluster: staging-eu, otherNamespace: true, state: Running, time: '2026-12-01T14:04:45Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/4'}
      scanTime: '2026-12-01T16:07:15Z'
      stagingResult: {cluster: staging-eu, state: OnTrial, time: '2026-12-02T14:04:45Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/4'}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    conditions:
    - {lastTransitionTime: '2026-12-01T16:07:15Z', message: Candor proposes no image. The Ready condition has the cause., reason: NoProposal, status: 'False', type: PullRequest}
    - {lastTransitionTime: '2026-12-01T16:07:15Z', message: The registry has 1 newer patch or minor version of the tag 1.0.0. The registry lists only 2 tags., reason: TagsListed, status: 'True', type: RegistryAvailable}
    - {lastTransitionTime: '2026-12-01T16:07:15Z', message: 'search 1.0.0 → 1.0.1 removes 1 vulnerability and adds none. This version runs in cluster staging-eu, and the update waits until 2026-12-02 14:04 UTC. See http://127.0.0.1:43675/shop/deploy/pull/4.', reason: StagingFirst, status: 'True', type: Ready}
    origin:
      kind: Application
      name: search
      namespace: team-5
      obstacle: {cause: ManualSync, kind: Application, name: search, namespace: team-5}
      path: production-eu/search
      repository: 127.0.0.1:43675/shop/deploy
    pullRequest:
      inputsHash: 38fcdf348c654abbae12cbd3
      nextCheckTime: '2026-12-01T22:07:30Z'
      outcomes:
      - {cluster: staging-eu, otherNamespace: true, release: 849c47b311d33f76, state: Running, time: '2026-12-01T14:04:45Z', url: 'http://127.0.0.1:43675/shop/deploy/pull/4'}
      repositoryHash: 2d0207dcf540dde98e13320f
    registryCheck: {inputsHash: 9f065dccdabca1b7, kind: Tags, networkHash: 9fc11324c12f63f0, nextTime: '2026-12-01T22:07:15Z', partialList: true}
    scan: {endTime: '2026-12-01T16:07:15Z', fixableHash: 0f5bf246b5d43cce, inputsHash: 7c7d012c9f90c629, namespace: platform, startTime: '2026-12-01T16:07:15Z'}
    searchedScope: Minor
    state: StagingFirst

# The cluster production-eu, which has waited about two hours for a version of which staging-eu shows no sign.
# Captured at 2026-12-01T18:08:00Z.
unknown:
  apiVersion: candor.dev/v1alpha1
  kind: ImageUpdate
  metadata: {generation: 1, name: mail-e09f75db, namespace: team-5}
  spec:
    clusterPolicy: platform-1
    containers:
    - {container: app, finding: mail-app-trivy-4658fddf9740, kind: StatefulSet, name: mail}
    entriesHash: f91a741bd8812dcb
    fixableHash: 3578784df4187fab
    image: {digest: 'sha256:2a4a98ca6a8483113bf2bbd4ecec87997990df06d85c1b3dc64812830ce3614d', registry: '127.0.0.1:42495', repository: mail, tag: 1.0.0}
    urgency: {count: 1, severity: HIGH}
    urgencyHash: f6bc4d18e7c0115e
  status:
    candidates:
    - added: {total: 0}
      buildDates: {candidateTime: '2026-10-30T13:00:00Z', runningTime: '2026-10-30T12:00:00Z'}
      digest: sha256:08f67799b3f01ffcdfb53309801fbe6db05d089c9a0edc22c479429c28a96aec
      message: 1.0.1 removes 1 vulnerability and adds none.
      platformsHash: 44b2cf2c1cc50aa8
      remaining: {total: 0}
      removed:
        bySeverity: {high: 1}
        top:
        - {id: CVE-2099-1, package: openssl, severity: HIGH}
        total: 1
      removedHashes: 1:3i2665R0
      removesAllFixable: true
      scanTime: '2026-12-01T16:07:45Z'
      stagingResult: {state: Unknown, time: '2026-12-08T16:07:45Z'}
      tag: 1.0.1
      urgency: {count: 1, severity: HIGH}
      verdict: Better
    conditions:
    - {lastTransitionTime: '2026-12-01T16:07:45Z', message: Candor proposes no image. The Ready condition has the cause., reason: NoProposal, status: 'False', type: PullRequest}
    - {lastTransitionTime: '2026-12-01T16:07:45Z', message: The registry has 1 newer patch or minor version of the tag 1.0.0. The registry lists only 2 tags., reason: TagsListed, status: 'True', type: RegistryAvailable}
    - {lastTransitionTime: '2026-12-01T16:07:45Z', message: 'mail 1.0.0 → 1.0.1 removes 1 vulnerability and adds none. Staging neither runs this version nor has an update to it. Deploy it there, or the update needs a review from 2026-12-08 16:07 UTC.', reason: StagingFirst, status: 'True', type: Ready}
    origin:
      kind: Application
      name: mail
      namespace: team-5
      obstacle: {cause: ManualSync, kind: Application, name: mail, namespace: team-5}
      path: production-eu/mail
      repository: 127.0.0.1:43675/shop/deploy
    pullRequest: {inputsHash: 44abe7833ca7f4a89edd63d2, nextCheckTime: '2026-12-01T22:08:00Z', repositoryHash: 2d0207dcf540dde98e13320f}
    registryCheck: {inputsHash: 9f065dccdabca1b7, kind: Tags, networkHash: 9fc11324c12f63f0, nextTime: '2026-12-01T22:07:45Z', partialList: true}
    scan: {endTime: '2026-12-01T16:07:45Z', fixableHash: 34df917622ecb14a, inputsHash: f93457e59eeb6285, namespace: platform, startTime: '2026-12-01T16:07:45Z'}
    searchedScope: Minor
    state: StagingFirst
