#!/usr/bin/env bash
# Runs a command, and fails if it changes a file that Git does not ignore. Earlier uncommitted changes do not count.
#
#   hack/verify-unchanged.sh COMMAND...
set -euo pipefail

if ! git ls-files --error-unmatch . >/dev/null; then
  echo "Git tracks no files here, so it cannot show what changes. Run this check in a clone." >&2
  exit 1
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -p "$(git rev-parse --git-path index)" "$work/index"

# snapshot prints the ID of a Git tree with the current files. It uses a copy of the index, so it stages nothing.
snapshot() {
  GIT_INDEX_FILE=$work/index git add --all || return # a command substitution ignores "set -e"
  GIT_INDEX_FILE=$work/index git write-tree
}

before=$(snapshot)
"$@"
after=$(snapshot)
[ "$before" != "$after" ] || exit 0
git --no-pager diff "$before" "$after"
echo 'These files were outdated. Review and commit their changes:'
git --no-pager diff --name-only "$before" "$after"
exit 1
