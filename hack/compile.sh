#!/usr/bin/env bash
# Compiles PACKAGE to OUTPUT, and shows one progress line instead of Go's line for each download.
#
#   hack/compile.sh OUTPUT PACKAGE
set -euo pipefail

title='Compiling Candor (minutes, the first time)'
downloads=0
packages=0

show_progress() {
  [ ! -t 1 ] || printf '\r%s: %d downloads, %d packages' "$title" "$downloads" "$packages"
}

printf '%s' "$title"
# The compiler spends a third of its time collecting garbage, and few packages need this much memory.
GOGC=off GOMEMLIMIT=1GiB go build -v -o "$1" "$2" 2>&1 | {
  messages=
  while IFS= read -r line; do
    case $line in
    'go: downloading '*) downloads=$((downloads + 1)) ;;
    *[[:space:]]*) messages+=$line$'\n' ;;
    *) packages=$((packages + 1)) ;;
    esac
    show_progress
  done
  echo
  printf '%s' "$messages" >&2
}
