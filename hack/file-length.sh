#!/usr/bin/env bash
# Fails if any .go file has more than 900 lines. Test files and generated files are excluded.
set -euo pipefail
cd "$(dirname "$0")/.."

files=$(find api cmd config hack internal test -name '*.go' ! -name '*_test.go')
failed=0
while IFS= read -r file; do
  lines=$(wc -l <"$file")
  if [ "$lines" -gt 900 ] && ! grep -qE '^// Code generated .* DO NOT EDIT\.$' "$file"; then
    echo "$file has $lines lines, but the limit is 900: split it by topic"
    failed=1
  fi
done <<<"$files"
exit $failed
