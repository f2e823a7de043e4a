version: "2"

run:
  timeout: 30m
  build-tags: [e2e]
  allow-parallel-runners: true

linters:
  default: none
  enable:
  - copyloopvar
  - depguard
  - errcheck
  - errorlint
  - forbidigo
  - funlen
  - ginkgolinter
  - gocritic
  - govet
  - importas
  - ineffassign
  - misspell
  - nolintlint
  - revive
  - staticcheck
  - unparam
  - unused
  settings:
    # A layer must not import the layers above it. docs/architecture.md lists the layers.
    depguard:
      rules:
        api:
          list-mode: strict
          files: ["${base-path}/api/**", "!$test"]
          allow: [$gostd, k8s.io/api/, k8s.io/apimachinery]
        kit:
          files: ["${base-path}/internal/{egress,formats,lifecycle,memory,watch}/**", "${base-path}/internal/app/{metricsauth,webhookcert}/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/api, desc: the shared packages must not depend on the API types}
          - {pkg: github.com/candor-dev/candor/internal/app, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/controller, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/cluster, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/webhook, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/findings, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/fixes, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/notify, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/inspect, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/fleet, desc: lower layers must not import higher layers}
        findings-below-fixes:
          files: ["${base-path}/internal/findings/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/fixes, desc: lower layers must not import higher layers}
        fixes-below-notify:
          files: ["${base-path}/internal/{findings,fixes}/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/notify, desc: lower layers must not import higher layers}
        notify-below-inspect:
          files: ["${base-path}/internal/{findings,fixes,notify}/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/inspect, desc: lower layers must not import higher layers}
        inspect:
          files: ["${base-path}/internal/inspect/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/app, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/controller, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/cluster, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/webhook, desc: lower layers must not import higher layers}
        triage-below-health:
          files: ["${base-path}/internal/inspect/triage/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/inspect/health, desc: lower layers must not import higher layers}
        domains-below-migrate:
          files: ["${base-path}/internal/{findings,fixes,notify,fleet,inspect/triage,inspect/health}/**", "!$test"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/migrate, desc: "migrate accesses the cluster, so only controllers call it"}
        findings:
          files: ["${base-path}/internal/{findings,fixes,notify,inspect/triage}/**", "${base-path}/cmd/candor-render/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/inspect/load, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/api/fleetmanagement, desc: the domains are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/fleet, desc: the domains are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/app, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/controller, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/cluster, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/webhook, desc: lower layers must not import higher layers}
          - {pkg: sigs.k8s.io/controller-runtime, desc: domain packages must not access the cluster}
        health:
          files: ["${base-path}/internal/inspect/health/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/inspect/load, desc: lower layers must not import higher layers}
          - {pkg: sigs.k8s.io/controller-runtime, desc: domain packages must not access the cluster}
        fleet:
          files: ["${base-path}/internal/fleet/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/api/candor, desc: the domains are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/findings, desc: the domains are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/fixes, desc: the domains are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/notify, desc: the domains are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/inspect, desc: the domains are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/app, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/controller, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/cluster, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/webhook, desc: lower layers must not import higher layers}
          - {pkg: sigs.k8s.io/controller-runtime, desc: domain packages must not access the cluster}
        cluster:
          files: ["${base-path}/internal/cluster/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/app, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/controller, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/webhook, desc: lower layers must not import higher layers}
        controllers-and-their-tests:
          files: ["${base-path}/internal/controller/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/app, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/test/support/suite, desc: specs that start a manager belong in test/integration}
          - {pkg: github.com/candor-dev/candor/test/support/findingsuite, desc: specs that start a manager belong in test/integration}
        controllers:
          files: ["${base-path}/internal/controller/**", "!$test"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/webhook, desc: controllers and webhooks must only share domain packages}
        webhooks:
          files: ["${base-path}/internal/webhook/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/internal/app, desc: lower layers must not import higher layers}
          - {pkg: github.com/candor-dev/candor/internal/controller, desc: controllers and webhooks must only share domain packages}
          - {pkg: github.com/candor-dev/candor/internal/cluster, desc: controllers and webhooks must only share domain packages}
        shells-candor:
          files: ["${base-path}/internal/{controller,webhook}/candor/**", "${base-path}/internal/cluster/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/api/fleetmanagement, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/fleet, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/controller/fleetmanagement, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/webhook/fleetmanagement, desc: the API groups are independent of each other}
        shells-fleetmanagement:
          files: ["${base-path}/internal/{controller,webhook}/fleetmanagement/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/api/candor, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/findings, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/fixes, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/notify, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/inspect, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/controller/candor, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/cluster, desc: the API groups are independent of each other}
          - {pkg: github.com/candor-dev/candor/internal/webhook/candor, desc: the API groups are independent of each other}
        fleet-sdk:
          files: ["!${base-path}/internal/fleet/client/**", "!$test", "!${base-path}/test/**"]
          deny:
          - {pkg: github.com/grafana/fleet-management-api, desc: only fleet/client sends requests to Fleet Management}
        sql-drivers:
          files: ["!${base-path}/internal/fleet/source/sql/**", "!${base-path}/test/**"]
          deny:
          - {pkg: github.com/jackc/pgx, desc: only source/sql opens databases}
          - {pkg: github.com/go-sql-driver/mysql, desc: only source/sql opens databases}
        metrics:
          files: ["!**/metrics.go", "!$test", "!${base-path}/test/**"]
          deny:
          - {pkg: github.com/prometheus/client_golang, desc: metrics belong in files named metrics.go}
        test:
          files: ["!$test", "!${base-path}/test/**"]
          deny:
          - {pkg: github.com/candor-dev/candor/test, desc: only tests use test/}
    forbidigo:
      analyze-types: true
      forbid:
      - {pkg: ^time$, pattern: ^time\.(Now|Since|Until|After)$, msg: "clock: take the clock you are given"}
      - {pkg: ^k8s\.io/apimachinery/pkg/apis/meta/v1$, pattern: ^v1\.Now$, msg: "clock: take the clock you are given"}
      - {pkg: ^net/http$, pattern: ^http\.(Client|DefaultClient|Get|Head|Post|PostForm)$, msg: "http: egress makes HTTP clients"}
      - {pkg: ^sigs\.k8s\.io/controller-runtime/pkg/client$, pattern: ^client\.SubResource(Writer|Client)\.(Update|Patch|Apply)$, msg: "status: lifecycle writes it"}
      - {pkg: ^k8s\.io/apimachinery/pkg/api/meta$, pattern: ^meta\.SetStatusCondition$, msg: "status: lifecycle writes it"}
      - {pkg: ^os$, pattern: ^os\.Exit$, msg: "exit: only a main ends the process"}
      - {pkg: ^os$, pattern: ^os\.(Getenv|LookupEnv|Environ)$, msg: "environment: app/options.go reads it"}
    funlen:
      lines: 120
      statements: -1
    gocritic:
      disabled-checks: [exitAfterDefer]
    importas:
      no-unaliased: true
      alias:
      - {pkg: "k8s.io/api/(core|apps|batch|rbac|events|coordination)/v1", alias: "${1}v1"}
      - {pkg: k8s.io/api/admissionregistration/v1, alias: admissionregistrationv1}
      - {pkg: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1, alias: apiextensionsv1}
      - {pkg: k8s.io/apimachinery/pkg/api/errors, alias: apierrors}
      - {pkg: k8s.io/apimachinery/pkg/apis/meta/v1, alias: metav1}
      - {pkg: sigs.k8s.io/controller-runtime, alias: ctrl}
      - {pkg: "github.com/candor-dev/candor/api/(\\w+)/(v\\w+)", alias: "${1}${2}"}
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
      - name: blank-imports
      - name: context-as-argument
      - name: error-return
      - name: error-strings
      - name: exported
      - name: indent-error-flow
      - name: package-comments
      - name: unreachable-code
      - name: unused-parameter
      - name: var-naming
    staticcheck:
      dot-import-whitelist: [github.com/onsi/ginkgo/v2, github.com/onsi/gomega, github.com/candor-dev/candor/test/support/findingsuite]
  exclusions:
    generated: strict
    presets: [std-error-handling]
    rules:
    - {linters: [forbidigo], path: "_test\\.go$|^test/"}
    - {linters: [forbidigo], path: "^(cmd/|internal/app/[^/]+$)", text: "clock:"}
    - {linters: [forbidigo], path: "^internal/egress/[^/]+$", text: "http:"}
    # Passing an HTTP client to another function is allowed.
    - {linters: [forbidigo], source: '\*http\.Client\b', text: "http:"}
    - {linters: [forbidigo], path: "^internal/(lifecycle/[^/]+$|controller/candor/(exploitdata/|explain/\\w*|notification/)controller\\.go$|controller/candor/pullrequest/store\\.go$)", text: "status:"}
    - {linters: [forbidigo], path: ^(cmd|hack)/, text: "exit:"}
    - {linters: [forbidigo], path: "^(hack/|internal/app/options\\.go$)", text: "environment:"}
    - {linters: [funlen, unparam], path: _test\.go$}

formatters:
  enable: [gci, gofumpt]
  settings:
    gci:
      sections: [standard, default, prefix(github.com/candor-dev/candor)]
  exclusions:
    generated: strict
    paths: [cmd/main.go] # gci would remove the marker for Operator SDK

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
