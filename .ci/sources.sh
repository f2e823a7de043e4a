# Functions for .ci/full that list the files which a stage can read. A stage reads all files, unless list_sources names an exception.

for_contributors=(CONTRIBUTING.md hack/README.md test/README.md)
documentation=(docs ':(glob)*.md' mkdocs.yml "${for_contributors[@]}")
# The programs and manifests that other stages build do not depend on these files.
unit_and_integration_tests=('api/*_test.go' 'cmd/*_test.go' 'internal/*_test.go' test/integration)

# list_files PATHSPEC...: prints the mode, checksum and name of each file as it is now, even if it is uncommitted or untracked.
list_files() (
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  git ls-files -z --cached --others --exclude-per-directory=.gitignore -- "$@" >"$work/names" &&
    GIT_INDEX_FILE=$work/index git update-index --add --remove --info-only -z --stdin <"$work/names" &&
    GIT_INDEX_FILE=$work/index git ls-files --stage
)

# list_files_except PATHSPEC...
list_files_except() {
  local path excluded=()
  for path; do
    case $path in
    ':('*) excluded+=(":(exclude,${path#:(}") ;;
    *) excluded+=(":(exclude)$path") ;;
    esac
  done
  list_files . "${excluded[@]}"
}

# list_named_pages: prints the pages whose names are in the unit and integration tests, which follow some guides.
list_named_pages() {
  local pages
  pages=$(git grep --untracked -ohE 'docs/[[:alnum:]/_-]+\.md' -- "${unit_and_integration_tests[@]}" test/bench test/support | sort -u) || true
  [ -z "$pages" ] || list_files $pages
}

# list_sources STAGE
list_sources() {
  case $1 in
  test-openapi) list_files_except "${documentation[@]}" ;;
  verify-tools) list_files .ci Makefile hack/tools ;;
  # Pages link to other files, whose content does not matter.
  site) list_files .ci Makefile hack/site hack/relocate.sh "${documentation[@]}" && list_files . | cut -f 2 ;;
  test-long | test-race) list_files_except "${documentation[@]}" test/e2e test/checks && list_named_pages ;;
  bundle-validate | test-release) list_files_except "${unit_and_integration_tests[@]}" ;;
  # These stages follow the guides. The references have no steps.
  olm | scan | upgrade | e2e | trivy | guide) list_files_except "${unit_and_integration_tests[@]}" docs/reference "${for_contributors[@]}" ;;
  argocd) list_files_except "${unit_and_integration_tests[@]}" "${documentation[@]}" ;;
  *) list_files . ;;
  esac
}
