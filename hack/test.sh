#!/usr/bin/env bash
# Runs the tests for "make test" and "make test-unit": hack/test.sh [PACKAGE...]
#
# A package is a pattern such as ./internal/fixes/..., or the end of a path, such as report. A controller's package also selects
# that controller's specs, which are in the files test/integration/*/NAME_*.go.
#
#   FOCUS           selects the Go tests by name if it starts with Test, and otherwise the specs
#   SKIP_SCENARIOS  omits the scenarios, the suite "manager" and the development tools
#   SKIP_SPECS      omits the tests that need an API server
#   ONLY_CONCURRENT selects the four suites, and the packages with goroutines or locks
#   TESTFLAGS       has further flags for "go test"
set -euo pipefail
cd "$(dirname "$0")/.."

# These packages are the slowest. They start first, so that none of them is left to run alone at the end.
controller_suites=(./test/integration/{findings,fleet,fixes})
suites=("${controller_suites[@]}" ./test/integration/manager)
slow=(./internal/{controller/candor/pullrequest,inspect/plugin,fixes/forge,fixes/manifest})

list_tested() { go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' "$@" | sed "s|^$(go list -m)|.|"; }
list_with_specs() { grep -rl --include '*_test.go' 'suite\.Run(' ./test/integration | xargs -n 1 dirname; }
list_specs_of() { find "${suites[@]}" -maxdepth 1 -name "$(basename "$1")_*.go" ! -path '*/fleet/*' ! -path '*/manager/*'; }

# list_concurrent: prints the packages that start goroutines, even if only in their tests, or that have channels, locks or atomic values.
list_concurrent() {
  {
    grep -rlE --include '*.go' '^[[:space:]]*go (func|[[:alnum:]_.]+)\(|\.Go\(' ./{api,cmd,internal,test/fakes,test/kube}
    grep -rlE --include '*.go' --exclude '*_test.go' '"sync(/atomic)?"|"golang.org/x/sync/|make\(chan ' ./{api,cmd,internal,test/fakes,test/kube}
  } | sed 's|/[^/]*$||' | sort -u
}

list_default() {
  if [ -n "${ONLY_CONCURRENT:-}" ]; then
    printf '%s\n' "${suites[@]}"
    list_tested $(list_concurrent)
  elif [ -n "${SKIP_SCENARIOS:-}" ]; then
    printf '%s\n' "${controller_suites[@]}"
    list_tested ./{api,cmd,internal}/... ./test/{gitops,integration/history}
  else
    printf '%s\n' "${suites[@]}" "${slow[@]}"
    list_tested ./test/integration/... ./... | grep -v /test/demo
  fi
}

# select_package PACKAGE: adds to packages and spec_files. It fails if nothing matches.
select_package() {
  local found controller files=
  if [[ $1 == ./* ]]; then
    found=$(list_tested "$1")
  else
    found=$(list_tested ./... | grep -- "/${1%/}$" || true)
    files=$(list_specs_of "$1")
  fi
  for controller in $(sed -n 's|^./internal/controller/candor/||p' <<<"$found"); do files+=$'\n'$(list_specs_of "$controller"); done
  [[ $found != *./internal/controller/fleetmanagement* ]] || found+=$'\n'./test/integration/fleet
  packages+=$found$'\n'
  spec_files+=$files$'\n'
  [[ $found$files == *[![:space:]]* ]]
}

# Without an API server, its tests would skip themselves.
[ -n "${SKIP_SPECS:-}" ] || : "${KUBEBUILDER_ASSETS:?is not set. Run make test}"

packages= spec_files=
[ $# -gt 0 ] || packages=$(list_default)
for package; do
  package=${package/#$(go list -m)/.} # as in the output of go test
  [[ $package != [!.]*/... ]] || package=./$package
  select_package "$package" && continue
  echo "PKG=$package matches no package with tests. Use a name such as report, or a path such as ./internal/fixes/..." >&2
  exit 1
done

flags=()
case ${FOCUS:-} in
'') ;;
Test*) flags=(-run="$FOCUS") spec_files= ;;
*)
  flags=(-v -ginkgo.focus="$FOCUS")
  packages=$(grep -Fx "$(list_with_specs)" <<<"$packages" || true)
  ;;
esac
[ -z "${SKIP_SPECS:-}" ] || packages=$(grep -Fxv "$(list_with_specs)" <<<"$packages" || true) spec_files=

log=$(mktemp) failed=
trap 'rm -f "$log"' EXIT

# go_test PACKAGES [FLAG...]: the suites often wait for their servers, so more packages run at once than there are cores. On a busy
# machine, a suite needs more than Go's default of ten minutes.
go_test() {
  [[ $1 == *[![:space:]]* ]] || return 0
  go test -short -p 6 -timeout 1h ${TESTFLAGS:-} $1 ${flags[@]+"${flags[@]}"} "${@:2}" 2>&1 | tee -a "$log" || failed=true
}

go_test "$packages"
go_test "$(for file in $spec_files; do dirname "$file"; done | sort -u)" $(for file in $spec_files; do echo "-ginkgo.focus-file=${file#.}"; done)

if [ -n "$failed" ]; then
  printf '\nThese tests FAILED:\n'
  grep -E '^(FAIL\s|panic:|\s*--- FAIL|\s*\[FAIL\])' "$log"
  exit 1
fi
case ${FOCUS:-} in
'' | Test*) grep -qv 'no tests to run' "$log" ;;
*) grep -q 'Ran [1-9][0-9]* of' "$log" ;;
esac || {
  echo "No test matches PKG='$*' FOCUS='${FOCUS:-}'."
  [[ ${FOCUS:-Test} == Test* ]] || echo "A FOCUS that does not start with Test selects specs, which test-unit omits."
  exit 1
}
[ -z "${SKIP_SCENARIOS:-}" ] || echo 'To also run the scenarios and the tests of the development tools, add ALL=true.'
