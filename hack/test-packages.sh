#!/usr/bin/env bash
# Lists the packages for "make test": hack/test-packages.sh [PACKAGE...]. A package is a pattern such as ./internal/fixes/..., or the end
# of a path, such as report. With SKIP_SCENARIOS, the default omits the development tools and the scenarios that need an API server.
set -euo pipefail
cd "$(dirname "$0")/.."

list_tested() { go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' "$@"; }

if [ $# = 0 ]; then
  # The slow packages start first, so that the others fill the time in which they wait.
  printf '%s\n' ./internal/controller/{fleetmanagement,candor/update,candor,candor/report,candor/pullrequest}
  if [ -n "${SKIP_SCENARIOS:-}" ]; then
    list_tested ./{api,cmd,internal}/... ./test/{gitops,integration/history}
  else
    list_tested ./test/integration/... ./... | grep -v /test/demo
  fi
fi
for package; do
  case $package in
  ./*) list_tested "$package" | grep . ;;
  *) list_tested ./... | grep -- "/${package%/}$" ;;
  esac || { echo "PKG=$package matches no package with tests. Use a name such as report, or a path such as ./internal/fixes/..." >&2; exit 1; }
done
