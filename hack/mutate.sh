#!/usr/bin/env bash
# Changes one operator at a time in a package, and shows whether the package's own tests notice: hack/mutate.sh PACKAGE [FILE...]
#
# The package is a path such as ./internal/findings/policy, or the end of one. The files select a sample.
#
#   GREMLINS  is the path of the gremlins program
set -euo pipefail
cd "$(dirname "$0")/.."

fail() {
  echo "$1" >&2
  exit 1
}

name=${1:-}
name=${name#./}
package=$(find api cmd config hack internal test -name '*_test.go' | sed 's|^|./|; s|/[^/]*$||' | sort -u | grep -- "/${name%/}$" || true)
[ -n "$package" ] || fail "PKG=${1:-} matches no package with tests. Use a name such as decide, or a path such as ./internal/findings/decide."
[ -d "$package" ] || fail "PKG=$1 matches several packages. Use one of these paths:"$'\n'"$package"
shift

for file; do
  [[ -f $package/$file && $file != *_test.go ]] || fail "$package has no source file $file. Set FILES to names without a folder."
done

# Gremlins can only exclude files. A slash excludes the packages below this one.
excluded=(--exclude-files /)
if [ $# -gt 0 ]; then
  for file in "$package"/*.go; do
    [[ " $* " == *" ${file##*/} "* ]] || excluded+=(--exclude-files "^${file##*/}$")
  done
fi

# Gremlins expects the status 2 for a mutant that does not compile. Go exits with 1, which would count as a failed test.
wrapper=$(mktemp -d)
trap 'rm -r "$wrapper"' EXIT
cat >"$wrapper/go" <<'END'
#!/usr/bin/env bash
PATH=${PATH#*:}
output=$(go "$@" 2>&1) && exit
echo "$output" >&2
grep -Eq '^FAIL.*\[(build|setup) failed\]$' <<<"$output" && exit 2
exit 1
END
chmod +x "$wrapper/go"

# Gremlins works in copies of the checkout, which share the build cache only with -trimpath. A mutant's time limit is a multiple of the
# time for the unchanged tests, so their result must not come from the cache, and the multiple must leave time to compile.
export GOFLAGS="${GOFLAGS:-} -trimpath -count=1 -short -vet=off"
PATH=$wrapper:$PATH "$GREMLINS" unleash --invert-logical --timeout-coefficient 20 "${excluded[@]}" "$package"
