#!/usr/bin/env bash
# Lists the packages for "make test": hack/test-packages.sh [PACKAGE...]. A package is a pattern such as ./internal/fixes/..., or the end
# of a path, such as report.
set -euo pipefail
cd "$(dirname "$0")/.."

list_tested() { go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' "$1"; }

if [ $# = 0 ]; then
  # The slow packages start first, so that the others fill the time in which they wait.
  printf '%s\n' ./internal/controller/{fleetmanagement,candor/update,candor,candor/report,candor/pullrequest} ./test/integration/{tickets,clusters}
  list_tested ./... | grep -v /test/demo
fi
for package; do
  case $package in
  ./*) list_tested "$package" | grep . ;;
  *) list_tested ./... | grep -- "/${package%/}$" ;;
  esac || { echo "PKG=$package matches no package with tests. Use a name such as report, or a path such as ./internal/fixes/..." >&2; exit 1; }
done
